package hotline.cli;

import hotline.cli.client.FileException;
import hotline.cli.command.ExitCode;
import hotline.cli.command.StayOptions;
import hotline.cli.setup.NodeSettings;
import hotline.cli.setup.PartyFolder;
import hotline.console.Console;
import hotline.node.Node;
import hotline.node.account.Accounts;
import hotline.node.config.NodeConfig;
import hotline.text.Languages;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code hotline up}: a party's node, until it is told to stop. */
@Command(
    footer = "hotline up --data north",
    name = "up",
    description = {
      "Runs this party's node and stays. SIGHUP reads settings and certificates again.",
      "The first time it makes the party's keys and writes the settings, with a comment to each."
    })
public final class UpCommand implements Callable<Integer> {
  /** The prefix of the line that announces the address. */
  static final String READY = "ready ";

  @Spec private CommandSpec spec;
  @Mixin private NodeSettings settings;
  @Mixin private StayOptions stay;

  @Option(
      names = "--data",
      required = true,
      paramLabel = "DIR",
      description = "Where everything durable lies; this node's alone.")
  private Path data = Path.of("");

  @Override
  public Integer call() {
    PrintWriter out = spec.commandLine().getOut();
    try {
      NodeConfig config = settings.complete(data);
      PartyFolder folder = PartyFolder.open(config);
      if (folder.genesis().isEmpty()) {
        withoutLine(out, config);
        return ExitCode.REFUSED;
      }
      Languages languages = Languages.BUILT_IN.with(data.resolve("languages"));
      languages.problems().forEach(spec.commandLine().getErr()::println);
      stay.run(() -> {
        Node node = Node.startWithReserve(folder.settings(), api -> new Console(api, languages));
        return new StayOptions.Server(
            node::close,
            () -> announce(node, out),
            () -> node.reload(() -> PartyFolder.withPeerAddresses(settings.complete(data))));
      });
      return ExitCode.DONE;
    } catch (IOException failed) {
      throw new FileException(failed);
    }
  }

  /** The keys are there now; only the other party is missing. */
  private void withoutLine(PrintWriter out, NodeConfig config) {
    out.println("The keys of " + config.party() + " and its settings are in " + data + ".");
    out.println("There is no line yet. This leads you to one: hotline setup --data " + data);
    out.println("Or exchange party files in person, and compare fingerprints:");
    out.println("  hotline party export --data " + data + " --out " + config.party() + ".party");
    out.println("  hotline party add --data " + data + " OTHER.party");
    out.println("Then one party founds the line and the others join it:");
    out.println("  hotline line found --data " + data + " --out line.genesis \"NAME OF THE LINE\"");
    out.println("  hotline line join --data " + data + " line.genesis");
    out.flush();
  }

  private void announce(Node node, PrintWriter out) {
    out.println(READY + node.address());
    out.println(wayIn(data, node.address(), node::pageLink));
    node.api().urgentOnly().ifPresent(out::println);
    out.flush();
  }

  /**
   * How a browser gets in. Any reader of this log could open a one-time link and speak for the
   * party without a name, so there is none once officers have accounts.
   */
  public static String wayIn(Path data, String address, Supplier<String> link) {
    if (outputIsServiceLog() && !Accounts.in(data).any()) {
      return "For a one-time link to the page run: hotline page --data " + data;
    }
    return Accounts.in(data).any()
        ? "page  "
            + address
            + "/sign-in\nOfficers sign in there. For a one-time link run: hotline page --data "
            + data
        : "page  " + link.get();
  }

  /** Whether standard output goes to the log of a container or to systemd's journal. */
  private static boolean outputIsServiceLog() {
    if (ProcessHandle.current().pid() == 1) {
      return true;
    }
    // The variable is inherited, so it counts only if it names this stream: systemd.exec(5).
    String journal = System.getenv("JOURNAL_STREAM");
    try {
      return journal != null
          && journal.endsWith(":" + Files.getAttribute(Path.of("/dev/stdout"), "unix:ino"));
    } catch (IOException unknown) {
      return true;
    }
  }
}
