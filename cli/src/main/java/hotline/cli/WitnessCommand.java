package hotline.cli;

import hotline.cli.client.FileException;
import hotline.cli.command.ExitCode;
import hotline.cli.command.ServerOptions;
import hotline.cli.print.QuantityText;
import hotline.cli.setup.NodeSettings;
import hotline.node.config.NodeConfig;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.witness.WitnessNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * The {@code hotline witness} command, which cosigns a line's checkpoints until the process is
 * stopped.
 */
@Command(
    footer = "hotline witness --data seal",
    name = "witness",
    description = {
      "Runs a witness until it is stopped. A witness stores only hashes, and cosigns checkpoints.",
      "Its data folder must have joined the line as a guest, and the terms must name it with its"
          + " cosigner key."
    })
final class WitnessCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private NodeSettings settings;
  @Mixin private ServerOptions serverOptions;

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      defaultValue = "${env:HOTLINE_DATA}",
      description =
          "The folder for the witness's keys and checkpoints (or HOTLINE_DATA). Nothing else may use it.")
  private Path dataFolder = Path.of("");

  @Override
  public Integer call() {
    try {
      NodeConfig config = settings.loadConfig(dataFolder);
      serverOptions.run(() -> {
        WitnessNode node = WitnessNode.start(config, InstantSource.system(), new SecureRandom());
        long entryCount = node.witness().lastCosignedSize(Log.RECORD);
        return new ServerOptions.RunningServer(node, () -> printReadyMessage(node, entryCount));
      });
      return ExitCode.SUCCESS;
    } catch (IOException e) {
      throw new FileException(e);
    }
  }

  private void printReadyMessage(WitnessNode node, long entryCount) {
    PrintWriter out = spec.commandLine().getOut();
    out.println("ready at port " + node.port());
    out.println("key   " + node.witness().verifierKey());
    out.println("has cosigned " + QuantityText.formatCount(entryCount, "entries", "entry"));
    out.flush();
  }
}
