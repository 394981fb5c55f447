package hotline.bench;

import hotline.api.Reply;
import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.request.TermsRequest;
import hotline.api.view.TermsState;
import hotline.line.disclosure.PartyFile;
import hotline.line.party.PartyTerms;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.config.TrafficConfig;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.tls.TlsIdentity;
import hotline.node.wiring.Node;
import hotline.record.signature.PublicKey;
import hotline.record.statement.LineId;
import hotline.testkit.link.SimulatedLink;
import hotline.testkit.link.TcpRelay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Runs a line on loopback with the default terms in force: North as the host, and up to nine
 * followers.
 */
final class LoopbackLine implements AutoCloseable {
  static final String NORTH = "north";
  static final String SOUTH = "south";
  private static final List<String> PARTY_NAMES =
      List.of(
          NORTH, SOUTH, "east", "west", "centre", "coast", "desert", "hills", "islands", "lakes");
  private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(30);

  private final Path folder;
  private final boolean useTls;
  private final List<String> parties;
  private final Map<String, Integer> ports = new TreeMap<>();

  /**
   * The TCP relay through which the other nodes connect to each party. The map is empty if the
   * nodes connect directly.
   */
  private final Map<String, TcpRelay> relays = new TreeMap<>();

  private final SecureRandom random = new SecureRandom();
  private final Map<String, Node> nodes = new LinkedHashMap<>();
  private final LineId lineId;
  private final Optional<Function<LineApi, Pages>> pagesFactory;
  private final TrafficConfig southTrafficConfig;

  private LoopbackLine(
      Path folder,
      int followers,
      boolean useTls,
      Optional<Function<LineApi, Pages>> pagesFactory,
      TrafficConfig southTrafficConfig)
      throws IOException {
    this.folder = folder;
    this.useTls = useTls;
    this.pagesFactory = pagesFactory;
    this.southTrafficConfig = southTrafficConfig;
    this.parties = PARTY_NAMES.subList(0, followers + 1);
    parties.forEach(party -> ports.put(party, freePort()));
    LineFolder host = new LineFolder(folder.resolve(NORTH));
    this.lineId =
        host.readGenesis().isPresent() ? host.readGenesis().get().lineId() : createLine(host);
  }

  private LineId createLine(LineFolder host) throws IOException {
    for (String party : parties) {
      for (String other : otherParties(party)) {
        PartyFile _ = new LineFolder(folder.resolve(party)).importPartyFile(exportPartyFile(other));
      }
    }
    var genesis = host.createLine("Bench", partyFile(NORTH), random);
    for (String party : otherParties(NORTH)) {
      var _ =
          new LineFolder(folder.resolve(party))
              .joinLine(genesis.encoded().encode(), partyFile(party));
    }
    return genesis.lineId();
  }

  /** Opens an existing line in {@code folder}, without starting any node. */
  static LoopbackLine reopen(Path folder, int followers) throws IOException {
    return new LoopbackLine(
        folder, followers, false, Optional.empty(), TrafficConfig.WITHOUT_FEEDS);
  }

  /**
   * Opens a line of North and South that another process runs on the given ports, without starting
   * any node.
   */
  static LoopbackLine attach(Path folder, boolean useTls, int northPort, int southPort)
      throws IOException {
    LoopbackLine line =
        new LoopbackLine(folder, 1, useTls, Optional.empty(), TrafficConfig.WITHOUT_FEEDS);
    line.ports.putAll(Map.of(NORTH, northPort, SOUTH, southPort));
    return line;
  }

  /**
   * Creates a line of North and South in {@code folder}, and puts its terms in force. South's node
   * is left running only if {@code follower} is true.
   */
  static LoopbackLine open(Path folder, boolean follower) throws IOException {
    LoopbackLine line = open(folder, 1, false);
    if (!follower) {
      line.stopNode(SOUTH);
    }
    return line;
  }

  /** Creates a line in {@code folder}, puts its terms in force, and leaves all nodes running. */
  static LoopbackLine open(Path folder, int followers, boolean useTls) throws IOException {
    return agreeTerms(
        new LoopbackLine(folder, followers, useTls, Optional.empty(), TrafficConfig.WITHOUT_FEEDS));
  }

  /**
   * Creates a line of North and South. Both nodes serve web pages, and South's node receives a
   * surveillance feed.
   */
  static LoopbackLine open(
      Path folder, Function<LineApi, Pages> pagesFactory, TrafficConfig southTrafficConfig)
      throws IOException {
    return agreeTerms(
        new LoopbackLine(folder, 1, false, Optional.of(pagesFactory), southTrafficConfig));
  }

  /**
   * Creates a line of North and South whose nodes communicate over mutual TLS through the simulated
   * {@code link}.
   */
  static LoopbackLine open(Path folder, SimulatedLink link) throws IOException {
    return openOverLink(folder, link, Optional.empty());
  }

  /** Works like {@link #open(Path, SimulatedLink)}, but both nodes also serve web pages. */
  static LoopbackLine open(Path folder, SimulatedLink link, Function<LineApi, Pages> pagesFactory)
      throws IOException {
    return openOverLink(folder, link, Optional.of(pagesFactory));
  }

  private static LoopbackLine openOverLink(
      Path folder, SimulatedLink link, Optional<Function<LineApi, Pages>> pagesFactory)
      throws IOException {
    LoopbackLine line =
        new LoopbackLine(folder, 1, true, pagesFactory, TrafficConfig.WITHOUT_FEEDS);
    line.relays.put(NORTH, link.openRelay(SOUTH, NORTH, line.address(NORTH).getPort()));
    line.relays.put(SOUTH, link.openRelay(NORTH, SOUTH, line.address(SOUTH).getPort()));
    return agreeTerms(line);
  }

  TcpRelay relayTo(String party) {
    return Optional.ofNullable(relays.get(party)).orElseThrow();
  }

  private URI peerAddress(String party) {
    return relays.containsKey(party) ? relayTo(party).address() : address(party);
  }

  private static LoopbackLine agreeTerms(LoopbackLine line) throws IOException {
    for (String party : line.parties) {
      line.startNode(party);
    }
    List<PartyTerms> partyTerms = new ArrayList<>();
    for (String party : line.parties.stream().sorted().toList()) {
      partyTerms.add(LineFolder.toPartyTerms(line.partyFile(party)));
    }
    Terms terms =
        TermsDefaults.firstTerms(NORTH, partyTerms, List.of("transit"), List.of(), List.of());
    Node north = line.north();
    // The host records nothing until the other parties have reported their copies of the record.
    await(() -> north.api().line().record().size() >= 1);
    requireDone(north.api().submit(new TermsRequest.Propose(terms.encode())));
    for (String party : line.otherParties(NORTH)) {
      Node node = line.node(party);
      await(() -> !node.api().terms().currentTerms().isEmpty());
      requireDone(
          node.api()
              .submit(new TermsRequest.Decide(terms.hash().hex(), TermsRequest.Verb.SIGN, "")));
    }
    await(() ->
        north.api().terms().currentTerms().stream()
            .anyMatch(each -> each.state() == TermsState.IN_FORCE));
    return line;
  }

  List<String> otherParties(String party) {
    return parties.stream().filter(each -> !each.equals(party)).toList();
  }

  LineId id() {
    return lineId;
  }

  Node north() {
    return node(NORTH);
  }

  Node node(String party) {
    return Optional.ofNullable(nodes.get(party)).orElseThrow();
  }

  URI northAddress() {
    return address(NORTH);
  }

  URI address(String party) {
    int port = Optional.ofNullable(ports.get(party)).orElseThrow();
    return URI.create((useTls ? "https" : "http") + "://127.0.0.1:" + port);
  }

  /** Returns the folder of North's keys. */
  Path northKeysFolder() {
    return folder.resolve(NORTH).resolve("keys");
  }

  PartyKeys northKeys() throws IOException {
    return keys(NORTH);
  }

  List<String> parties() {
    return parties;
  }

  Map<String, PublicKey> rootPublicKeys() throws IOException {
    return Map.of(NORTH, keys(NORTH).root().publicKey(), SOUTH, keys(SOUTH).root().publicKey());
  }

  void startNode(String party) throws IOException {
    NodeConfig nodeConfig = nodeConfig(party);
    nodes.put(
        party,
        pagesFactory.isPresent()
            ? Node.start(nodeConfig, pagesFactory.get())
            : Node.start(nodeConfig));
  }

  void stopNode(String party) throws IOException {
    Node node = nodes.remove(party);
    if (node != null) {
      node.close();
    }
  }

  /** Gives a running node the given tables below {@code [connectors]}. */
  void reloadWithConnectors(String party, Map<String, Map<String, Object>> tables) {
    node(party).reload(() -> nodeConfig(party, tables));
  }

  private NodeConfig nodeConfig(String party) {
    return nodeConfig(party, Map.of());
  }

  private NodeConfig nodeConfig(String party, Map<String, Map<String, Object>> connectors) {
    Map<String, List<URI>> peers = new TreeMap<>();
    otherParties(party).forEach(other -> peers.put(other, List.of(peerAddress(other))));
    int port = Optional.ofNullable(ports.get(party)).orElseThrow();
    return NodeConfigFile.forParty(party)
        .withSetting(useTls ? "peer-listen" : "listen", "127.0.0.1:" + port)
        .withSetting("host", NORTH)
        .withSetting("connectors", connectors)
        .withPeers(peers)
        .toNodeConfig(folder.resolve(party))
        .withTraffic(party.equals(SOUTH) ? southTrafficConfig : TrafficConfig.WITHOUT_FEEDS);
  }

  PartyKeys keys(String party) throws IOException {
    Files.createDirectories(folder.resolve(party));
    return PartyKeys.openOrGenerate(folder.resolve(party).resolve("keys"), random);
  }

  private PartyFile partyFile(String party) throws IOException {
    PartyKeys keys = keys(party);
    return useTls
        ? LineFolder.buildOwnPartyFile(
            nodeConfig(party),
            keys,
            List.of(address(party).toString()),
            Optional.of(
                TlsIdentity.loadOrCreateAuthority(
                    folder.resolve(party), party, InstantSource.system(), random)))
        : LineFolder.buildOwnPartyFile(nodeConfig(party), keys, List.of());
  }

  private byte[] exportPartyFile(String party) throws IOException {
    return LineFolder.exportPartyFile(
        partyFile(party), keys(party), InstantSource.system(), random);
  }

  static int freePort() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new IllegalStateException("no free port on loopback", e);
    }
  }

  static void requireDone(Reply reply) {
    if (!reply.done()) {
      throw new IllegalStateException(reply.sentence().toString());
    }
  }

  static void await(BooleanSupplier condition) {
    await(condition, TIMEOUT_NS);
  }

  static void await(BooleanSupplier condition, long timeoutNs) {
    long deadlineNs = System.nanoTime() + timeoutNs;
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadlineNs) {
        throw new IllegalStateException(
            "timed out waiting for the line to reach the expected state");
      }
      LockSupport.parkNanos(1_000_000);
    }
  }

  @Override
  public void close() throws IOException {
    for (String party : parties.reversed()) {
      stopNode(party);
    }
  }
}
