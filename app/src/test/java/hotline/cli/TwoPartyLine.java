package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;

import hotline.cli.setup.PartyFolder;
import hotline.node.config.NodeConfigFile;
import hotline.node.wiring.Node;
import hotline.testkit.FreePort;
import hotline.testkit.PreciseRoutes;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A test line between North, which hosts, and South. It is set up through the command line, and its
 * nodes run in the test's process. They are {@link SimulatedNodes}, unless the test is marked
 * {@code RealTime} or {@code InBrowser}.
 */
public final class TwoPartyLine implements AutoCloseable {

  private final Path folder;
  private LineNodes runner = LineNodes.forRunningTest();
  private final Map<Path, Node> nodes = new HashMap<>();

  /** North's data folder. */
  public final Path northData;

  public final Path southData;

  /**
   * Creates the keys, exchanges the party files, and founds and joins the line. No node is started.
   */
  public TwoPartyLine(Path folder) throws IOException {
    this(folder, freeAddress(), freeAddress());
  }

  private TwoPartyLine(Path folder, String northAddress, String southAddress) throws IOException {
    this(
        folder,
        new Cli.ArgumentGroup("--plain-peers --listen", northAddress),
        new Cli.ArgumentGroup(
            "--plain-peers --listen", southAddress, "--follow", "http://" + northAddress));
  }

  private TwoPartyLine(Path folder, Cli.ArgumentGroup northFlags, Cli.ArgumentGroup southFlags)
      throws IOException {
    this.folder = folder;
    this.northData = folder.resolve("north");
    this.southData = folder.resolve("south");
    runSuccessfully(
        "party export --disclosure exact --party north --data",
        northData,
        northFlags,
        "--out",
        scratchFile("north"));
    runSuccessfully(
        "party export --disclosure exact --party south --host north --data",
        southData,
        southFlags,
        "--out",
        scratchFile("south"));
    PreciseRoutes.setIn(northData);
    PreciseRoutes.setIn(southData);
    runSuccessfully("party add --data", northData, scratchFile("south"));
    runSuccessfully("party add --data", southData, scratchFile("north"));
    runSuccessfully(
        "line found --data",
        northData,
        singleArgument("Test line"),
        "--out",
        scratchFile("genesis"));
    runSuccessfully("line join --data", southData, scratchFile("genesis"));
  }

  /**
   * Creates two parties whose nodes reach each other over TLS at {@code host}. North serves its
   * pages there too, and South serves them on the loopback address.
   */
  public static TwoPartyLine createWithTls(Path folder, String host) throws IOException {
    String northAddress = host + freePortSuffix();
    String southAddress = host + freePortSuffix();
    return new TwoPartyLine(
        folder,
        new Cli.ArgumentGroup(
            "--tls --listen", host + freePortSuffix(), "--peer-listen", northAddress),
        new Cli.ArgumentGroup(
            "--listen",
            freeAddress(),
            "--peer-listen",
            southAddress,
            "--follow",
            "https://" + northAddress));
  }

  private static String freePortSuffix() throws IOException {
    String address = freeAddress();
    return address.substring(address.lastIndexOf(':'));
  }

  /** Makes a simulated host use Ratis. Call this before a node starts. */
  TwoPartyLine useRatis() {
    runner = SimulatedNodes.withRatis(SimulatedNodes.START);
    return this;
  }

  /** Starts both nodes. */
  public TwoPartyLine startBothNodes() throws IOException {
    startNode(northData);
    startNode(southData);
    return this;
  }

  /** Starts a node as {@code hotline up} does, in this process. */
  public Node startNode(Path data) throws IOException {
    PartyFolder party = PartyFolder.open(NodeConfigFile.readFrom(data).toNodeConfig(data));
    Node node = runner.start(party.settings(), runner.clock());
    nodes.put(data, node);
    return node;
  }

  /** Returns the time on the nodes' clock. */
  public Instant now() {
    return runner.clock().instant();
  }

  /** Lets time pass until the condition holds, and fails after two minutes. */
  public void waitUntil(BooleanSupplier condition, String description) {
    runner.waitUntil(condition, () -> description);
  }

  /** Reloads a node of this process as SIGHUP does. */
  public void reloadNode(Path data) {
    Objects.requireNonNull(nodes.get(data))
        .reload(
            () -> PartyFolder.withPeerAddresses(NodeConfigFile.readFrom(data).toNodeConfig(data)));
  }

  public void stopNode(Path data) throws IOException {
    Node node = nodes.remove(data);
    if (node != null) {
      runner.stop(node);
    }
  }

  /**
   * Drafts, proposes and signs the first terms, and waits until they are in force on both sides.
   */
  public TwoPartyLine agreeOnFirstTerms() {
    runSuccessfully(
        "terms draft --rvsm-approved yes --category patrol --category transit --data",
        northData,
        "--out",
        scratchFile("terms"),
        "--zone",
        singleArgument("east=East=47.7 N 9.0 E;47.7 N 10.6 E;46.1 N 10.6 E;46.1 N 9.0 E"),
        "--point",
        singleArgument("zurich=Zurich=47.4581 N 8.5481 E"));
    awaitJson(northData, "record show", entries -> !entries.isEmpty());
    runSuccessfully("terms propose --data", northData, scratchFile("terms"));
    JsonNode proposed = awaitJson(southData, "terms show", terms -> !terms.isEmpty());
    runSuccessfully(
        "terms sign --data", southData, proposed.get(0).get("hash").asString().substring(0, 12));
    for (Path data : new Path[] {northData, southData}) {
      awaitJson(
          data, "terms show", terms -> terms.get(0).get("state").asString().equals("IN_FORCE"));
    }
    return this;
  }

  /**
   * Changes the terms: North proposes them with these options of {@code terms change}, and South
   * signs.
   */
  void changeTerms(Object... options) {
    runSuccessfully(
        "terms change --data",
        northData,
        new Cli.ArgumentGroup(options),
        "--out",
        scratchFile("changed"));
    runSuccessfully("terms propose --data", northData, scratchFile("changed"));
    String hash =
        awaitJson(southData, "terms show", all -> hasElementWithField(all, "state", "PROPOSED"))
            .valueStream()
            .filter(each -> each.get("state").asString().equals("PROPOSED"))
            .findFirst()
            .orElseThrow()
            .get("hash")
            .asString();
    runSuccessfully("terms sign --data", southData, hash);
    awaitJson(southData, "terms show", all -> !hasElementWithField(all, "state", "PROPOSED"));
  }

  /** Returns a loopback {@code host:port} whose port is free at the time of the call. */
  public static String freeAddress() throws IOException {
    return "127.0.0.1:" + FreePort.next();
  }

  /** Returns the API address of a data folder's node. */
  public static String apiAddress(Path data) throws IOException {
    return Files.readString(data.resolve("api.url")).strip();
  }

  /** Returns a client for the running nodes, which needs no socket if they are simulated. */
  public static HttpClient newHttpClient() {
    return LineNodes.running().commandEnvironment().clientFactory().apply(HttpClient.newBuilder());
  }

  /** Returns the path of a scratch file next to the data folders. */
  public Path scratchFile(String name) {
    return folder.resolve(name + ".file");
  }

  public static JsonNode runForJson(Path data, String command) {
    return runSuccessfully(command, "--json --data", data).outputAsJson();
  }

  /** Runs a command that must submit a statement successfully, and returns the statement's id. */
  public static String submit(Path data, Object... command) {
    Object[] all = new Object[command.length + 2];
    System.arraycopy(command, 0, all, 0, command.length);
    all[command.length] = "--json --data";
    all[command.length + 1] = data;
    return runSuccessfully(all).outputAsJson().get("id").asString();
  }

  /** Repeats a command until its JSON output satisfies a condition, and returns that output. */
  public static JsonNode awaitJson(Path data, String command, Predicate<JsonNode> condition) {
    var output = new AtomicReference<JsonNode>(MissingNode.getInstance());
    LineNodes.running()
        .waitUntil(
            () -> condition.test(output.updateAndGet(_ -> runForJson(data, command))),
            () -> command + ", whose last output was " + output);
    return output.get();
  }

  /** Waits until the node of {@code data} shows the given status for a party. */
  static void awaitStatus(Path data, String party, String state) {
    awaitJson(
        data,
        "status show",
        shown ->
            shown
                .get("line")
                .get("parties")
                .valueStream()
                .anyMatch(each ->
                    each.get("party").asString().equals(party)
                        && each.get("state").asString().equals(state)));
  }

  /** Waits until all of a node's entries are confirmed, and returns their number. */
  static long awaitConfirmed(Path data) {
    JsonNode shown =
        awaitJson(
            data,
            "status show",
            each -> {
              long size = each.at("/line/record/size").asLong();
              return size > 0 && size == each.at("/line/record/confirmedSize").asLong();
            });
    return shown.at("/line/record/size").asLong();
  }

  public static boolean hasElementWithField(JsonNode all, String field, String value) {
    return all.valueStream().anyMatch(each -> each.get(field).asString("").equals(value));
  }

  @Override
  public void close() throws IOException {
    stopNode(southData);
    stopNode(northData);
  }
}
