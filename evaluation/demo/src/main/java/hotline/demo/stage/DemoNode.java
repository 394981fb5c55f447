package hotline.demo.stage;

import hotline.casebook.guide.FramedPages;
import hotline.cli.command.ExitCode;
import hotline.cli.command.ServerOptions;
import hotline.cli.setup.PartyFolder;
import hotline.console.Console;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.wiring.Node;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import picocli.CommandLine;

/**
 * The main class of the demo's nodes. It runs a node as {@code hotline up} does, except that the
 * demo's guide page may frame the console. It is not a command of {@code hotline}, so that no
 * option of an ordinary node can allow framing.
 */
public final class DemoNode {
  private DemoNode() {}

  /**
   * Runs a node until standard input is closed.
   *
   * @param args the data folder, and the port of the guide page
   */
  public static void main(String[] args) throws IOException {
    Locale.setDefault(Locale.ROOT);
    Path data = Path.of(args[0]);
    int guidePort = Integer.parseInt(args[1]);
    NodeConfig config =
        PartyFolder.open(NodeConfigFile.readFrom(data).toNodeConfig(data)).settings();
    CommandLine.populateCommand(new ServerOptions(), "--until-input-ends")
        .run(() -> {
          Node node = Node.start(config, api -> new FramedPages(new Console(api), guidePort));
          return new ServerOptions.RunningServer(
              node::close,
              () -> System.out.println(NodeProcess.READY_LINE_PREFIX + node.address()));
        });
    System.exit(ExitCode.SUCCESS);
  }
}
