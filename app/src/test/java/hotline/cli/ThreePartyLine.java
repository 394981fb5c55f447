package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.TwoPartyLine.freeAddress;

import hotline.api.query.LineApi;
import hotline.api.view.TermsState;
import hotline.api.view.Views;
import hotline.cli.setup.PartyFolder;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.wiring.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * A line of North, which hosts, South and East. It is founded through the command line, and its
 * nodes run in the test's process. In a test that is marked {@code RealTime} they call each other
 * over TLS, and otherwise they are {@link SimulatedNodes}.
 */
final class ThreePartyLine implements AutoCloseable {
  private final LineNodes runner = LineNodes.forRunningTest();
  private final Path folder;
  private final Map<String, Node> nodes = new HashMap<>();

  /** The difference between the clocks of the running nodes and that of their threads. */
  volatile Duration clockOffset = Duration.ZERO;

  ThreePartyLine(Path folder) {
    this.folder = folder;
  }

  /** Founds the line, starts the three nodes and agrees on terms with one zone. */
  void found() throws IOException {
    foundWithoutTerms();
    sign(proposeTerms("patrol"), "south", "east");
  }

  /** Founds the line, and starts the three nodes. */
  void foundWithoutTerms() throws IOException {
    if (runner instanceof SimulatedNodes) {
      foundWithoutTls();
    } else {
      foundWithTls();
    }
    start("north", "south", "east");
    await("north", "the first entry", api -> api.line().record().size() > 0);
  }

  private void foundWithoutTls() throws IOException {
    List<String> parties = List.of("north", "south", "east");
    String hostAddress = freeAddress();
    for (String party : parties) {
      run(
          party,
          "party export --disclosure exact --plain-peers --party " + party,
          party.equals("north")
              ? "--listen " + hostAddress
              : "--listen %s --host north --follow http://%s".formatted(freeAddress(), hostAddress),
          "--out",
          path(party + ".party"));
    }
    for (String party : parties) {
      parties.stream()
          .filter(other -> !other.equals(party))
          .forEach(other -> run(party, "party add", path(other + ".party")));
    }
    run("north", "line found Test --out", path("north.line"));
    run("south", "line join", path("north.line"));
    run("east", "line join", path("north.line"));
  }

  private void foundWithTls() throws IOException {
    String hostAddress = freeAddress();
    for (String party : List.of("north", "south", "east")) {
      run(
          party,
          "setup --disclosure exact --party %s --address 127.0.0.1 --listen %s"
              .formatted(party, freeAddress()),
          party.equals("north")
              ? "--peer-listen " + hostAddress
              : "--peer-listen %s --host north --follow https://%s"
                  .formatted(freeAddress(), hostAddress),
          "--out",
          path(party + ".party"));
    }
    run("north", "setup", file("south.party"), file("east.party"), "--out", path("north.line"));
    run("south", "setup", file("north.line"));
    run("east", "setup", file("north.line"));
  }

  /** Drafts and proposes first terms with the given category, and returns their hash. */
  String proposeTerms(String category) throws IOException {
    Files.deleteIfExists(path("terms"));
    run(
        "north",
        "terms draft --rvsm-approved yes --category %s --category transit --out"
            .formatted(category),
        path("terms"),
        "--zone",
        Cli.singleArgument("alps=Alps=47.7 N 9.0 E;47.7 N 10.6 E;46.1 N 10.6 E;46.1 N 9.0 E"));
    run("north", "terms propose", path("terms"));
    return sha256("terms");
  }

  /** Signs proposed terms as each of the parties, and waits until all running nodes apply them. */
  void sign(String hash, String... parties) {
    for (String party : parties) {
      await(party, "the proposal", api -> api.terms().termsBytes(hash).isPresent());
      run(party, "terms sign", hash);
    }
    for (String party : nodes.keySet()) {
      await(
          party,
          "the terms",
          api ->
              api.terms().currentTerms().stream()
                  .anyMatch(each -> each.state() == TermsState.IN_FORCE));
    }
  }

  Path path(String name) {
    return folder.resolve(name);
  }

  /** Returns the arguments that give a file together with its phrase. */
  Cli.ArgumentGroup file(String name) throws IOException {
    return new Cli.ArgumentGroup(path(name), "--phrase", sha256(name));
  }

  private String sha256(String name) throws IOException {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(path(name))));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Runs a command on a party's data folder, and asserts that it succeeds. */
  Cli.CommandResult run(String party, Object... command) {
    return runSuccessfully(new Cli.ArgumentGroup(command), "--data", path(party));
  }

  /** Runs a command on a party's data folder, and returns the text of its refusal. */
  String refusal(String party, Object... command) {
    return Cli.runExpectingRefusal(new Cli.ArgumentGroup(command), "--data", path(party)).err();
  }

  /** Starts the nodes of the named folders, as {@code hotline up} does. */
  void start(String... folders) throws IOException {
    for (String name : folders) {
      Path data = path(name);
      NodeConfig config =
          PartyFolder.open(NodeConfigFile.readFrom(data).toNodeConfig(data)).settings();
      nodes.put(name, runner.start(config, () -> runner.clock().instant().plus(clockOffset)));
    }
  }

  void stop(String... folders) throws IOException {
    for (String name : folders) {
      runner.stop(Objects.requireNonNull(nodes.remove(name)));
    }
  }

  LineApi api(String party) {
    return Objects.requireNonNull(nodes.get(party)).api();
  }

  void await(String party, String description, Predicate<LineApi> condition) {
    runner.waitUntil(
        () -> condition.test(api(party)),
        () -> description + " at " + party + ", which shows " + api(party).line());
  }

  /** Returns the warnings of a node whose codes begin with the prefix. */
  List<Views.Trouble> warnings(String party, String prefix) {
    return api(party).line().troubles().stream()
        .filter(each -> each.code().startsWith(prefix))
        .toList();
  }

  @Override
  public void close() throws IOException {
    stop(nodes.keySet().toArray(String[]::new));
  }
}
