package hotline.node.tls;

import hotline.airspace.Cells;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.StatusRequest;
import hotline.api.request.TermsRequest;
import hotline.api.view.PartyState;
import hotline.api.view.TermsState;
import hotline.line.disclosure.PartyFile;
import hotline.line.terms.ReferencePoint;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.line.terms.Zone;
import hotline.node.base.HeadlessNodes;
import hotline.node.config.NodeConfig;
import hotline.node.config.TlsConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.scenario.Waiting;
import hotline.node.site.ListenAddress;
import hotline.node.wiring.Environment;
import hotline.node.wiring.Node;
import hotline.record.statement.Mode;
import hotline.testkit.FreePort;
import hotline.testkit.link.SimulatedLink;
import hotline.testkit.link.TcpRelay;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/**
 * A test line of two real nodes that communicate only over mutual TLS. North hosts and South
 * follows.
 */
final class TlsNodePair implements AutoCloseable {
  static final String NORTH = "north";
  static final String SOUTH = "south";
  static final InstantSource CLOCK = InstantSource.system();
  static final SecureRandom RANDOM = new SecureRandom();
  private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(60);

  final Path folder;
  private final Map<String, Integer> peerPortsByParty = new TreeMap<>();
  final Map<String, Node> nodes = new TreeMap<>();

  /**
   * For each party, the relay through which the other party calls it. Without an entry, calls are
   * direct.
   */
  final Map<String, TcpRelay> relaysByParty = new TreeMap<>();

  TlsNodePair(Path folder) throws IOException {
    this.folder = folder;
    peerPortsByParty.put(NORTH, FreePort.next());
    peerPortsByParty.put(SOUTH, FreePort.next());
    LineFolder north = new LineFolder(dataFolder(NORTH));
    LineFolder south = new LineFolder(dataFolder(SOUTH));
    var _ = north.importPartyFile(exportPartyFile(SOUTH));
    var _ = south.importPartyFile(exportPartyFile(NORTH));
    var _ =
        south.joinLine(
            north.createLine("Secured", partyFile(NORTH), RANDOM).encoded().encode(),
            partyFile(SOUTH));
  }

  /**
   * Prepares the data folder of an observer or witness that joins the line, and exchanges party
   * files between it and both parties.
   */
  void joinAsGuest(String guest) throws IOException {
    peerPortsByParty.put(guest, FreePort.next());
    LineFolder folder = new LineFolder(dataFolder(guest));
    for (String party : List.of(NORTH, SOUTH)) {
      var _ = folder.importPartyFile(exportPartyFile(party));
      var _ = new LineFolder(dataFolder(party)).importPartyFile(exportPartyFile(guest));
    }
    var _ =
        folder.joinAsGuest(
            Files.readAllBytes(dataFolder(NORTH).resolve(LineFolder.GENESIS_FILE)),
            partyFile(guest));
  }

  /**
   * Routes the calls between North and South through a simulated network link. Call this before the
   * nodes are started.
   */
  TlsNodePair routeThrough(SimulatedLink link) throws IOException {
    relaysByParty.put(NORTH, link.openRelay(SOUTH, NORTH, peerPort(NORTH)));
    relaysByParty.put(SOUTH, link.openRelay(NORTH, SOUTH, peerPort(SOUTH)));
    return this;
  }

  Path dataFolder(String party) {
    return folder.resolve(party);
  }

  /** Returns a party's current signed party file. */
  byte[] exportPartyFile(String party) throws IOException {
    return LineFolder.exportPartyFile(partyFile(party), openKeys(party), CLOCK, RANDOM);
  }

  private PartyKeys openKeys(String party) throws IOException {
    Files.createDirectories(dataFolder(party));
    return PartyKeys.openOrGenerate(dataFolder(party).resolve("keys"), RANDOM);
  }

  PartyFile partyFile(String party) throws IOException {
    Files.createDirectories(dataFolder(party));
    return LineFolder.buildOwnPartyFile(
        config(party),
        openKeys(party),
        List.of(peerUri(party).toString()),
        Optional.of(TlsIdentity.loadOrCreateAuthority(dataFolder(party), party, CLOCK, RANDOM)));
  }

  int peerPort(String party) {
    return Optional.ofNullable(peerPortsByParty.get(party)).orElseThrow();
  }

  URI peerUri(String party) {
    return URI.create("https://127.0.0.1:" + peerPort(party));
  }

  NodeConfig config(String party) {
    Map<String, List<URI>> peers = new TreeMap<>();
    peerPortsByParty.keySet().forEach(each -> peers.put(each, List.of(peerUri(each))));
    relaysByParty.forEach((called, relay) -> peers.put(called, List.of(relay.address())));
    peers.remove(party);
    return new NodeConfig(
        dataFolder(party),
        party,
        "a",
        "127.0.0.1",
        0,
        NORTH,
        peers,
        List.of("duty"),
        "duty officer",
        Mode.LIVE,
        new TlsConfig(true, new ListenAddress("127.0.0.1", peerPort(party)), List.of()),
        List.of(),
        TrafficConfig.WITHOUT_FEEDS);
  }

  TlsNodePair start() throws IOException {
    start(NORTH);
    start(SOUTH);
    return this;
  }

  void start(String party) throws IOException {
    nodes.put(party, Node.start(config(party)));
  }

  /** Starts a node that uses the given clock. */
  void start(String party, InstantSource clock) throws IOException {
    Environment real = Environment.production();
    nodes.put(
        party,
        HeadlessNodes.start(
            config(party),
            new Environment(clock, RANDOM, real.transportFactory(), real.opensPorts())));
  }

  void stop(String party) throws IOException {
    Node node = nodes.remove(party);
    if (node != null) {
      node.close();
    }
  }

  LineApi api(String party) {
    return Optional.ofNullable(nodes.get(party)).orElseThrow().api();
  }

  /** Brings the default terms into force and sets the status of both parties to "Line open". */
  TlsNodePair agreeOnTerms() throws IOException {
    List<Position> corners =
        List.of(
            new Position(46_500_000_000L, 7_500_000_000L),
            new Position(46_500_000_000L, 8_500_000_000L),
            new Position(47_500_000_000L, 8_500_000_000L),
            new Position(47_500_000_000L, 7_500_000_000L));
    Terms terms =
        TermsDefaults.firstTerms(
            NORTH,
            List.of(
                LineFolder.toPartyTerms(partyFile(NORTH)),
                LineFolder.toPartyTerms(partyFile(SOUTH))),
            List.of("transit"),
            List.of(
                new Zone("west", "West", Cells.covering(new Outline(corners), 10, 64), corners)),
            List.of(
                new ReferencePoint(
                    "zrh", "Zurich", new Position(47_458_000_000L, 8_548_000_000L))));
    awaitFirstCheckpoint();
    assertSucceeded(api(NORTH).submit(new TermsRequest.Propose(terms.encode())));
    waitUntil(() -> !api(SOUTH).terms().currentTerms().isEmpty(), "south sees the proposal");
    assertSucceeded(
        api(SOUTH).submit(new TermsRequest.Decide(terms.hash().hex(), TermsRequest.Verb.SIGN, "")));
    for (String party : List.of(NORTH, SOUTH)) {
      waitUntil(
          () ->
              api(party).terms().currentTerms().stream()
                  .anyMatch(each -> each.state() == TermsState.IN_FORCE),
          "terms in force at " + party);
      assertSucceeded(
          api(party).submit(new StatusRequest.State(PartyState.IN_FORCE, null, null, "ready")));
    }
    return this;
  }

  static Reply assertSucceeded(Reply reply) {
    if (!reply.done()) {
      throw new AssertionError(reply);
    }
    return reply;
  }

  /** Returns whether the party's node shows a warning with this code that contains the text. */
  boolean hasWarning(String party, String code, String text) {
    return api(party).line().troubles().stream()
        .anyMatch(each -> each.code().equals(code) && each.sentence().toString().contains(text));
  }

  boolean hasNoWarning(String party, String code) {
    return api(party).line().troubles().stream().noneMatch(each -> each.code().equals(code));
  }

  /**
   * Waits until the host has published its first checkpoint, without which the record cannot be
   * read.
   */
  void awaitFirstCheckpoint() {
    waitUntil(
        () -> Files.exists(dataFolder(NORTH).resolve("record/checkpoint")), "the line is founded");
  }

  /** Waits until the condition is true, and fails on timeout. */
  void waitUntil(BooleanSupplier condition, String description) {
    Waiting.until(condition, description, WAIT_TIMEOUT, nodes);
  }

  @Override
  public void close() throws IOException {
    stop(SOUTH);
    stop(NORTH);
  }
}
