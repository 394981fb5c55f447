package hotline.node.scenario;

import hotline.airspace.Cells;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.api.query.LineApi;
import hotline.api.request.StatusRequest;
import hotline.api.request.TermsRequest;
import hotline.api.view.PartyState;
import hotline.api.view.TermsState;
import hotline.line.disclosure.PartyFile;
import hotline.line.party.Genesis;
import hotline.line.party.PartyTerms;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.line.terms.Times;
import hotline.line.terms.Zone;
import hotline.node.base.CheckLimits;
import hotline.node.base.HeadlessNodes;
import hotline.node.cache.CacheFolder;
import hotline.node.config.NodeConfig;
import hotline.node.config.TlsConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.order.DirectSequencer;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerTransport;
import hotline.node.store.NodeDatabase;
import hotline.node.wiring.Environment;
import hotline.node.wiring.Node;
import hotline.record.statement.Mode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/**
 * A test line of three real nodes in one process. North is the host, and South and East are
 * followers. They use real folders, and an in-process transport that tests can intercept. After
 * construction, the terms are in force and every party's status is "Line open".
 */
public final class ThreeNodes implements AutoCloseable {
  public static final String NORTH = "north";
  public static final String SOUTH = "south";
  public static final String EAST = "east";
  private static final List<String> ALL_PARTIES = List.of(NORTH, SOUTH, EAST);

  private final Path folder;
  final SecureRandom random;
  private final ScenarioTime time;
  private final Map<String, Node> nodes = new ConcurrentHashMap<>();

  /**
   * For each party, a function that wraps its peer endpoints. A test can use it to change the
   * replies that the other nodes receive from that party.
   */
  public final Map<String, UnaryOperator<PeerEndpoints>> endpointInterceptorsByParty =
      new ConcurrentHashMap<>();

  private final TrafficConfig northTrafficConfig;
  private final Terms terms;

  public ThreeNodes(Path folder) throws IOException {
    this(folder, TrafficConfig.WITHOUT_FEEDS, TermsDefaults.TIMES);
  }

  /**
   * Starts a line in which North has the given traffic feeds and the terms set the given time
   * limits.
   */
  public ThreeNodes(Path folder, TrafficConfig northTrafficConfig, Times timeLimits)
      throws IOException {
    this(folder, northTrafficConfig, timeLimits, ScenarioTime.simulated(3));
  }

  /** Starts a line on real threads and the system clock, like {@link TwoNodes#inRealTime}. */
  public static ThreeNodes inRealTime(
      Path folder, TrafficConfig northTrafficConfig, Times timeLimits) throws IOException {
    return new ThreeNodes(folder, northTrafficConfig, timeLimits, ScenarioTime.real());
  }

  private ThreeNodes(
      Path folder, TrafficConfig northTrafficConfig, Times timeLimits, ScenarioTime time)
      throws IOException {
    this.folder = folder;
    this.time = time;
    random = time.random();
    this.northTrafficConfig = northTrafficConfig;
    for (String party : ALL_PARTIES) {
      for (String other : ALL_PARTIES) {
        if (!other.equals(party)) {
          var _ =
              new LineFolder(dataFolder(party))
                  .importPartyFile(
                      LineFolder.exportPartyFile(
                          config(other), keys(other), List.of(), time.clock(), random));
        }
      }
    }
    byte[] genesis =
        new LineFolder(dataFolder(NORTH))
            .createLine("Three", partyFile(NORTH), random)
            .encoded()
            .encode();
    for (String party : ALL_PARTIES) {
      if (!party.equals(NORTH)) {
        var _ = new LineFolder(dataFolder(party)).joinLine(genesis, partyFile(party));
      }
    }
    for (String party : ALL_PARTIES) {
      start(party);
    }
    this.terms = agreeOnTerms(timeLimits);
  }

  public void start(String party) throws IOException {
    nodes.put(
        party,
        HeadlessNodes.start(
            config(party),
            new Environment(
                time.clock(),
                random,
                _ -> new InProcessTransport(),
                false,
                time.threads(),
                time.adapt(DirectSequencer.factoryForCurrentSuite()),
                NodeDatabase.Opener.FILE_OPENER,
                CacheFolder.SNAPSHOT_INTERVAL_ENTRIES,
                time.feedDriver(() -> config(party).traffic()),
                CheckLimits.DEFAULT)));
  }

  public void stop(String party) throws IOException {
    Objects.requireNonNull(nodes.remove(party)).close();
  }

  public Path dataFolder(String party) {
    return folder.resolve(party);
  }

  public PartyKeys keys(String party) throws IOException {
    Files.createDirectories(dataFolder(party));
    return PartyKeys.openOrGenerate(dataFolder(party).resolve("keys"), random);
  }

  private PartyFile partyFile(String party) throws IOException {
    return LineFolder.buildOwnPartyFile(config(party), keys(party), List.of());
  }

  public LineApi api(String party) {
    return Objects.requireNonNull(nodes.get(party)).api();
  }

  public Terms terms() {
    return terms;
  }

  public Genesis genesis() throws IOException {
    return new LineFolder(dataFolder(NORTH)).readGenesis().orElseThrow();
  }

  private NodeConfig config(String party) {
    Map<String, List<URI>> peers = new HashMap<>();
    ALL_PARTIES.forEach(other -> peers.put(other, List.of(URI.create("http://127.0.0.1:9"))));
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
        TlsConfig.NO_TLS,
        List.of(),
        party.equals(NORTH) ? northTrafficConfig : TrafficConfig.WITHOUT_FEEDS);
  }

  /** A transport that calls the other node's endpoints directly. */
  private final class InProcessTransport implements PeerTransport {
    @Override
    public PeerEndpoints.PeerReply post(String party, PeerEndpoints.Call call, byte[] body)
        throws IOException {
      return endpointsOf(party).post(call, body);
    }

    @Override
    public PeerEndpoints.PeerReply readFile(
        String party, PeerEndpoints.Log log, String path, int bytesMax) throws IOException {
      return endpointsOf(party).serveFile(log, path);
    }

    private PeerEndpoints endpointsOf(String party) throws IOException {
      Node node = nodes.get(party);
      if (node == null) {
        throw new IOException("no way to " + party);
      }
      return endpointInterceptorsByParty.getOrDefault(party, honest -> honest).apply(node.peers());
    }

    @Override
    public void close() {}
  }

  private Terms agreeOnTerms(Times timeLimits) throws IOException {
    List<PartyTerms> parties = new ArrayList<>();
    for (String party : ALL_PARTIES.stream().sorted().toList()) {
      parties.add(LineFolder.toPartyTerms(partyFile(party)));
    }
    List<Position> corners =
        List.of(
            TwoNodes.position(46.5, 7.5),
            TwoNodes.position(46.5, 8.5),
            TwoNodes.position(47.5, 8.5),
            TwoNodes.position(47.5, 7.5));
    Zone zone = new Zone("west", "West", Cells.covering(new Outline(corners), 10, 64), corners);
    Terms first =
        TermsDefaults.firstTerms(NORTH, parties, List.of("transit"), List.of(zone), List.of())
            .toDraft()
            .set(Times.CLAUSE, timeLimits)
            .build();
    waitUntil(() -> api(NORTH).line().record().size() >= 1, "the line is founded");
    var _ = TwoNodes.assertSucceeded(api(NORTH).submit(new TermsRequest.Propose(first.encode())));
    for (String party : List.of(SOUTH, EAST)) {
      waitUntil(() -> !api(party).terms().currentTerms().isEmpty(), party + " sees the proposal");
      var _ =
          TwoNodes.assertSucceeded(
              api(party)
                  .submit(new TermsRequest.Decide(first.hash().hex(), TermsRequest.Verb.SIGN, "")));
    }
    waitUntil(
        () -> ALL_PARTIES.stream().allMatch(each -> hasTermsInForce(api(each))),
        "the terms are in force");
    for (String party : ALL_PARTIES) {
      var _ =
          TwoNodes.assertSucceeded(
              api(party).submit(new StatusRequest.State(PartyState.IN_FORCE, null, null, "ready")));
    }
    return first;
  }

  private static boolean hasTermsInForce(LineApi api) {
    return api.terms().currentTerms().stream()
        .anyMatch(each -> each.state() == TermsState.IN_FORCE);
  }

  /** Waits until the condition is true, and fails on timeout. */
  public void waitUntil(BooleanSupplier condition, String description) {
    time.waitUntil(condition, description, nodes);
  }

  @Override
  public void close() throws IOException {
    for (String party : ALL_PARTIES.reversed()) {
      Node node = nodes.remove(party);
      if (node != null) {
        node.close();
      }
    }
  }
}
