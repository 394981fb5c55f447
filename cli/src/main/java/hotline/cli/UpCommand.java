package hotline.cli;

import hotline.cli.client.FileException;
import hotline.cli.command.ExitCode;
import hotline.cli.command.ServerOptions;
import hotline.cli.print.Output;
import hotline.cli.setup.NodeSettings;
import hotline.cli.setup.PartyFolder;
import hotline.node.account.Accounts;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.succession.LineSwitch;
import hotline.node.wiring.Node;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code hotline up} command, which runs a party's node until the process is stopped. */
@Command(
    footer = "hotline up --data north",
    name = "up",
    description = {
      "Runs this party's node until it is stopped. SIGHUP reloads the settings and certificates.",
      "The first run creates the party's keys and writes a commented settings file."
    })
public final class UpCommand implements Callable<Integer> {
  /**
   * The prefix of the output line that announces that the server is ready and gives its address.
   */
  static final String READY_LINE_PREFIX = "ready ";

  @Spec private CommandSpec spec;
  @Mixin private NodeSettings settings;
  @Mixin private ServerOptions serverOptions;

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      defaultValue = "${env:HOTLINE_DATA}",
      description =
          "The folder for the node's persistent data (or HOTLINE_DATA). No other node may use it.")
  private Path dataFolder = Path.of("");

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    try {
      LineSwitch.finishIfInterrupted(dataFolder);
      NodeConfig config = settings.loadConfig(dataFolder);
      PartyFolder folder = PartyFolder.open(config);
      if (folder.genesis().isEmpty()) {
        printSetupInstructions(out, config);
        return ExitCode.REFUSED;
      }
      if (Node.servesPlainPeers(config)
          && !settings.readWithOverrides(dataFolder).allowsPlainPeers()) {
        throw new IOException(
            "Without a port for other nodes, every user of this machine could read the record. Add"
                + " --peer-listen HOST:PORT, or --plain-peers if the record is not confidential.");
      }
      var launcher =
          new NodeLauncher(
              dataFolder, () -> settings.loadConfig(dataFolder), spec.commandLine().getErr());
      serverOptions.run(
          () -> launcher.start(folder.settings(), node -> printReadyMessage(node, config, out)));
      return ExitCode.SUCCESS;
    } catch (IOException e) {
      throw new FileException(e);
    } catch (UncheckedIOException e) {
      throw new FileException(new IOException(e.getMessage(), e));
    }
  }

  /** Explains how to found or join a line, for a party that has keys but no line yet. */
  private void printSetupInstructions(PrintWriter out, NodeConfig config) {
    out.println("The keys of " + config.party() + " and its settings are in " + dataFolder + ".");
    out.println("There is no line yet. For guided setup, run: hotline setup --data " + dataFolder);
    out.println("Or exchange party files in person, and compare fingerprints:");
    out.println(
        "  hotline party export --data " + dataFolder + " --out " + config.party() + ".party");
    out.println("  hotline party add --data " + dataFolder + " OTHER.party");
    out.println("Then one party founds the line and the others join it:");
    out.println(
        "  hotline line found --data " + dataFolder + " --out line.genesis \"NAME OF THE LINE\"");
    out.println("  hotline line join --data " + dataFolder + " line.genesis");
    out.flush();
  }

  static void printReadyMessage(Node node, NodeConfig config, PrintWriter out) {
    out.println(READY_LINE_PREFIX + node.address());
    printPageInstructions(node, config, out);
  }

  static void printPageInstructions(Node node, NodeConfig config, PrintWriter out) {
    String pages = config.publicUrl().map(Object::toString).orElse(node.address());
    out.println(signInInstructions(config.data(), pages, isWatchedByUser(), node::pageLink));
    node.api().urgentOnly().ifPresent(out::println);
    out.flush();
  }

  /**
   * Returns the instructions for opening the web page. They include a one-time link only if users
   * do not sign in and the output is seen only by the user, because anyone who reads the link could
   * act anonymously for the party.
   */
  public static String signInInstructions(
      Path dataFolder, String address, boolean isWatchedByUser, Supplier<String> link) {
    if (!isWatchedByUser && !requiresSignIn(dataFolder)) {
      return "For a one-time link to the page run: hotline page --data " + dataFolder;
    }
    return requiresSignIn(dataFolder)
        ? "page  "
            + address
            + "/sign-in\nOfficers sign in there. For a one-time link run: hotline page --data "
            + dataFolder
        : "page  " + link.get();
  }

  private static boolean requiresSignIn(Path dataFolder) {
    try {
      return Accounts.inDataFolder(dataFolder).requiresSignIn()
          || NodeConfigFile.readFrom(dataFolder).values().path("sso").has("issuer");
    } catch (IOException e) {
      return true;
    }
  }

  /**
   * Returns whether standard output goes to a terminal. That of a container's first process does
   * not count, because it is also logged.
   */
  private static boolean isWatchedByUser() {
    return Output.isOnTerminal() && ProcessHandle.current().pid() != 1;
  }
}
