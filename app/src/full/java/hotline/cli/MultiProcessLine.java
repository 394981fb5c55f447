package hotline.cli;

import hotline.api.view.TermsState;
import hotline.testkit.Await;
import hotline.testkit.FreePort;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A line of real node processes, set up through the command line, with terms in force. North is the
 * host. Each node reaches each other node over mutual TLS, through a separate proxy.
 */
final class MultiProcessLine implements Closeable {
  static final String HOST_PARTY = "north";
  static final String SOUTH_PARTY = "south";
  private static final Duration AWAIT_TIMEOUT = Duration.ofMinutes(2);

  final List<String> parties;
  private final Path folder;
  private final Map<String, NodeSubprocess> nodes = new LinkedHashMap<>();
  private final Map<String, FaultInjectingProxy> proxies = new LinkedHashMap<>();

  /**
   * Starts a line of the given parties, of which the first must be the host. {@code world}
   * configures each process.
   */
  MultiProcessLine(Path folder, List<String> parties, NodeSubprocess.ProcessSetup world)
      throws IOException {
    this.folder = folder;
    this.parties = parties;
    Map<String, Integer> peerPorts = new LinkedHashMap<>();
    for (String party : parties) {
      peerPorts.put(party, FreePort.next());
    }
    for (String from : parties) {
      int pagePort = FreePort.next();
      nodes.put(from, new NodeSubprocess(from, folder.resolve(from), pagePort, world));
      List<String> args =
          commandArguments(
              "party export --disclosure exact --party " + from + " --host " + HOST_PARTY, from);
      args.addAll(List.of("--listen", "127.0.0.1:" + pagePort, "--out", exchangeFilePath(from)));
      args.addAll(List.of("--peer-listen", "127.0.0.1:" + peerPorts.get(from)));
      for (String to : otherParties(from)) {
        FaultInjectingProxy proxy =
            new FaultInjectingProxy(Optional.ofNullable(peerPorts.get(to)).orElseThrow());
        proxies.put(from + " " + to, proxy);
        args.addAll(List.of("--peer", to + "=" + proxy.address()));
      }
      runCommand(args);
    }
    for (String party : parties) {
      for (String other : otherParties(party)) {
        runCommand(commandArguments("party add", party), exchangeFilePath(other));
      }
    }
    runCommand(
        commandArguments("line found", HOST_PARTY), "Faults", "--out", exchangeFilePath("genesis"));
    for (String party : otherParties(HOST_PARTY)) {
      runCommand(commandArguments("line join", party), exchangeFilePath("genesis"));
    }
    for (NodeSubprocess node : nodes.values()) {
      node.start();
    }
    agreeOnFirstTerms();
  }

  private void agreeOnFirstTerms() {
    runCommand(
        commandArguments("terms draft --rvsm-approved yes --category transit", HOST_PARTY),
        "--out",
        exchangeFilePath("terms"));
    awaitCondition(() -> recordSize(HOST_PARTY) > 0, "the line is founded");
    runCommand(commandArguments("terms propose", HOST_PARTY), exchangeFilePath("terms"));
    for (String party : otherParties(HOST_PARTY)) {
      var api = node(party).currentRun().api();
      awaitCondition(() -> !api.terms().currentTerms().isEmpty(), "the proposal comes to " + party);
      runCommand(
          commandArguments("terms sign", party), api.terms().currentTerms().getFirst().hash());
    }
    for (String party : parties) {
      awaitCondition(
          () ->
              node(party).currentRun().api().terms().currentTerms().getFirst().state()
                  == TermsState.IN_FORCE,
          "terms at " + party);
    }
  }

  List<String> otherParties(String party) {
    return parties.stream().filter(each -> !each.equals(party)).toList();
  }

  private String exchangeFilePath(String name) {
    return folder.resolve(name + ".file").toString();
  }

  private List<String> commandArguments(String command, String party) {
    List<String> args = new ArrayList<>(List.of(command.split(" ")));
    args.addAll(List.of("--data", folder.resolve(party).toString()));
    return args;
  }

  private static void runCommand(List<String> args, String... more) {
    Cli.CommandResult _ =
        Cli.runSuccessfully(
            new Cli.ArgumentGroup(args.stream().map(Cli::singleArgument).toArray()),
            new Cli.ArgumentGroup((Object[]) more));
  }

  NodeSubprocess node(String party) {
    NodeSubprocess node = nodes.get(party);
    if (node == null) {
      throw new IllegalArgumentException(party);
    }
    return node;
  }

  /** Returns the proxy through which {@code from} connects to {@code to}. */
  FaultInjectingProxy proxy(String from, String to) {
    FaultInjectingProxy proxy = proxies.get(from + " " + to);
    if (proxy == null) {
      throw new IllegalArgumentException(from + " " + to);
    }
    return proxy;
  }

  long recordSize(String party) {
    return node(party).currentRun().api().line().record().size();
  }

  /** Waits until a condition holds, and fails the test on timeout. */
  static void awaitCondition(BooleanSupplier condition, String description) {
    Await.atMost(AWAIT_TIMEOUT)
        .pollingEvery(Duration.ofMillis(20))
        .until(condition::getAsBoolean, description);
  }

  /** Returns the last 20 lines of each node's log. */
  String logTails() {
    StringBuilder all = new StringBuilder();
    for (String party : parties) {
      try {
        List<String> lines = Files.readAllLines(folder.resolve(party + ".log"));
        all.append("\n").append(party).append(": ");
        lines.stream()
            .skip(Math.max(0, lines.size() - 20))
            .forEach(line -> all.append("\n  ").append(line));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return all.toString();
  }

  @Override
  public void close() throws IOException {
    nodes.values().forEach(NodeSubprocess::close);
    for (FaultInjectingProxy proxy : proxies.values()) {
      proxy.close();
    }
  }
}
