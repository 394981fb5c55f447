package hotline.node.scenario;

import static hotline.node.scenario.TwoNodes.assertSucceeded;

import hotline.airspace.Cells;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.request.TermsRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.PartyState;
import hotline.api.view.TermsState;
import hotline.flight.Tolerances;
import hotline.line.base.RulesVersion;
import hotline.line.disclosure.PartyFile;
import hotline.line.party.PartyTerms;
import hotline.line.party.ThirdParty;
import hotline.line.terms.AgreedLine;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.ReferencePoint;
import hotline.line.terms.Seats;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.line.terms.Zone;
import hotline.node.base.CheckLimits;
import hotline.node.base.HeadlessNodes;
import hotline.node.base.StepThreads;
import hotline.node.base.Threads;
import hotline.node.cache.CacheFolder;
import hotline.node.config.ConnectorsConfig;
import hotline.node.config.Disclosure;
import hotline.node.config.NodeConfig;
import hotline.node.config.TerrainConfig;
import hotline.node.config.TlsConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.keys.SecretFiles;
import hotline.node.order.DirectSequencer;
import hotline.node.order.RatisSequencer;
import hotline.node.order.Sequencer;
import hotline.node.peer.ExternalWitness;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerTransport;
import hotline.node.site.SiteConfig;
import hotline.node.store.NodeDatabase;
import hotline.node.watch.feed.FeedDriver;
import hotline.node.wiring.Environment;
import hotline.node.wiring.Node;
import hotline.oidc.SsoConfig;
import hotline.record.statement.Mode;
import hotline.testkit.RealTime;
import hotline.testkit.TestClock;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A test line of two real nodes in one process: North hosts and South follows. They use real
 * folders, and an in-process transport that tests can cut or intercept.
 *
 * <p>The nodes run in simulated time from {@link #START}, with seeded keys and nonces. Time passes
 * only in {@link #waitUntil} and while a request waits for its outcome, so a test must not call the
 * nodes from several threads. A test of ports, connectors, processes or races uses {@link
 * #inRealTime}.
 */
public final class TwoNodes implements AutoCloseable {
  public static final String NORTH = "north";
  public static final String SOUTH = "south";

  /** The time at which a line in simulated time begins. */
  public static final Instant START = Instant.parse("2027-01-05T09:17:23.456Z");

  final Path folder;
  public final SecureRandom random;

  private final ScenarioTime time;
  public final Map<String, Node> nodes = new ConcurrentHashMap<>();

  /**
   * The destinations that the test has made unreachable. A key is either a party's name, or a
   * party's name and one kind of call, as in {@code "north DETAILS"} or {@code "north FILES"}. The
   * values are ignored.
   */
  public final Map<String, Boolean> unreachableTargets = new ConcurrentHashMap<>();

  private final Map<String, UnaryOperator<PeerEndpoints>> endpointInterceptorsByParty =
      new ConcurrentHashMap<>();
  private volatile Duration clockOffset = Duration.ZERO;

  /** A hook that runs whenever a node reads its clock, in the thread that reads the clock. */
  public volatile Runnable onClockRead = () -> {};

  public final InstantSource clock;

  /** Founds a line in simulated time. The nodes are not started. */
  public TwoNodes(Path folder) throws IOException {
    this(folder, RulesVersion.NEWEST);
  }

  /** Founds a line in simulated time, with the given version of the rules. */
  public TwoNodes(Path folder, RulesVersion rules) throws IOException {
    this(folder, rules, ScenarioTime.simulated(1));
  }

  /** Founds a line in simulated time whose keys differ from those of a test's first line. */
  public static TwoNodes withOtherKeys(Path folder) throws IOException {
    return withSeed(folder, 2);
  }

  /** Founds a line in simulated time whose keys and IDs follow from a seed. */
  public static TwoNodes withSeed(Path folder, int seed) throws IOException {
    return new TwoNodes(folder, RulesVersion.NEWEST, ScenarioTime.simulated(seed));
  }

  /**
   * Founds a line on real threads and the system clock, for a test that is marked {@link RealTime}.
   */
  public static TwoNodes inRealTime(Path folder) throws IOException {
    return inRealTime(folder, RulesVersion.NEWEST);
  }

  public static TwoNodes inRealTime(Path folder, RulesVersion rules) throws IOException {
    return new TwoNodes(folder, rules, ScenarioTime.real());
  }

  /** Founds a line in real time if the running test is marked for it, for a shared fixture. */
  public static TwoNodes forRunningTest(Path folder) throws IOException {
    return TestClock.isRealTime() ? inRealTime(folder) : new TwoNodes(folder);
  }

  private TwoNodes(Path folder, RulesVersion rules, ScenarioTime time) throws IOException {
    this.folder = folder;
    this.time = time;
    random = time.random();
    threads = time.threads();
    clock =
        () -> {
          onClockRead.run();
          return time.clock().instant().plus(clockOffset);
        };
    LineFolder north = new LineFolder(dataFolder(NORTH));
    LineFolder south = new LineFolder(dataFolder(SOUTH));
    var _ = north.importPartyFile(exportPartyFile(SOUTH));
    var _ = south.importPartyFile(exportPartyFile(NORTH));
    byte[] genesis =
        north.createLine("North-South", rules, partyFile(NORTH), random).encoded().encode();
    var _ = south.joinLine(genesis, partyFile(SOUTH));
  }

  public Path dataFolder(String party) {
    return folder.resolve(party);
  }

  private PartyKeys keys(String party) throws IOException {
    Files.createDirectories(dataFolder(party));
    return PartyKeys.openOrGenerate(dataFolder(party).resolve("keys"), random);
  }

  /** Returns the party file of a party, observer or witness, and creates its keys if necessary. */
  public PartyFile partyFile(String party) throws IOException {
    return LineFolder.buildOwnPartyFile(config(party), keys(party), List.of());
  }

  public byte[] exportPartyFile(String party) throws IOException {
    return LineFolder.exportPartyFile(config(party), keys(party), List.of(), clock, random);
  }

  /** The endpoints of the witnesses that North can reach, by name. */
  public final Map<String, PeerEndpoints> witnessEndpointsByName = new ConcurrentHashMap<>();

  /**
   * Prepares the data folder of an organisation that joins the line without being a party, such as
   * an observer.
   */
  public void joinAsGuest(String guest) throws IOException {
    LineFolder folder = new LineFolder(dataFolder(guest));
    for (String party : List.of(NORTH, SOUTH)) {
      var _ = folder.importPartyFile(exportPartyFile(party));
    }
    byte[] genesis = Files.readAllBytes(dataFolder(NORTH).resolve(LineFolder.GENESIS_FILE));
    var _ = folder.joinAsGuest(genesis, partyFile(guest));
  }

  /**
   * The names of additional nodes, such as observers, that are configured as peers of North and
   * South. See {@link #joinAsGuest}.
   */
  public final Set<String> extraPeerNames = ConcurrentHashMap.newKeySet();

  /** The external witnesses that North asks to cosign. */
  public final List<ExternalWitness> externalWitnesses = new CopyOnWriteArrayList<>();

  /** North's traffic configuration, which applies from its next start. */
  public volatile TrafficConfig northTrafficConfig = TrafficConfig.WITHOUT_FEEDS;

  public volatile TrafficConfig southTrafficConfig = TrafficConfig.WITHOUT_FEEDS;

  /** The source of all feeds of nodes that start later, if it is not their configured one. */
  public volatile @Nullable FeedDriver feedDriver;

  /** The thread provider for nodes that are started after this field is set. */
  public volatile Threads threads;

  public volatile int snapshotIntervalEntries = CacheFolder.SNAPSHOT_INTERVAL_ENTRIES;

  private volatile Sequencer.Factory sequencerFactory = DirectSequencer.factoryForCurrentSuite();

  /**
   * Makes the host use the Ratis sequencer, whichever test suite is running. Call this before the
   * host first starts.
   */
  public TwoNodes useRatis() {
    sequencerFactory = RatisSequencer::of;
    return this;
  }

  /** The limits of the nodes that are started afterwards. */
  public volatile CheckLimits limits = CheckLimits.DEFAULT;

  /** Whether nodes that start from now on serve HTTP. */
  public volatile boolean servesHttp;

  /** The terrain settings of the nodes that are started afterwards. */
  public volatile TerrainConfig terrainConfig = TerrainConfig.DEFAULT;

  /** North's connectors, which apply from its next start or reload. */
  public volatile ConnectorsConfig northConnectors = ConnectorsConfig.NONE;

  public volatile @Nullable SsoConfig northSso;

  /** North's default for new flights, which applies from its next start or reload. */
  public volatile Disclosure northDisclosure = Disclosure.EXACT;

  /** The tolerances of both parties. A test of a whole day sets {@link Tolerances#DEFAULT}. */
  public volatile Tolerances tolerances = Tolerances.NONE;

  /** The mode in which the node of South starts. */
  public volatile Mode southMode = Mode.LIVE;

  /** Whether North's settings say that South has only the urgent profile. */
  public volatile boolean southHasUrgentProfile;

  public NodeConfig config(String party) {
    String other = party.equals(NORTH) ? SOUTH : NORTH;
    Map<String, List<URI>> peers = new java.util.HashMap<>();
    List<URI> placeholderAddress = List.of(URI.create("http://127.0.0.1:9"));
    witnessEndpointsByName.keySet().forEach(name -> peers.put(name, placeholderAddress));
    extraPeerNames.forEach(name -> peers.put(name, placeholderAddress));
    peers.put(other, placeholderAddress);
    peers.putAll(Map.of(NORTH, placeholderAddress, SOUTH, placeholderAddress));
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
        party.equals(SOUTH) ? southMode : Mode.LIVE,
        party.equals(NORTH) ? northDisclosure : Disclosure.EXACT,
        tolerances,
        TlsConfig.NO_TLS,
        party.equals(NORTH) ? externalWitnesses : List.of(),
        Map.of(NORTH, northTrafficConfig, SOUTH, southTrafficConfig)
            .getOrDefault(party, TrafficConfig.WITHOUT_FEEDS),
        terrainConfig,
        party.equals(NORTH) ? northConnectors : ConnectorsConfig.NONE,
        SiteConfig.DIRECT,
        party.equals(NORTH) ? northSso : null,
        null,
        party.equals(NORTH) && southHasUrgentProfile ? SOUTH : null,
        null);
  }

  public TwoNodes start() throws IOException {
    start(NORTH);
    start(SOUTH);
    return this;
  }

  public Node start(String party) throws IOException {
    if (time.isSimulated() && (servesHttp || !config(party).connectors().tables().isEmpty())) {
      throw new AssertionError("nodes with ports or connectors need TwoNodes.inRealTime");
    }
    Node node =
        HeadlessNodes.start(
            config(party),
            new Environment(
                clock,
                random,
                _ -> new InProcessTransport(),
                servesHttp,
                threads,
                time.adapt(sequencerFactory),
                NodeDatabase.Opener.FILE_OPENER,
                snapshotIntervalEntries,
                Objects.requireNonNullElse(
                    feedDriver, time.feedDriver(() -> config(party).traffic())),
                limits));
    nodes.put(party, node);
    return node;
  }

  public void stop(String party) throws IOException {
    Node node = nodes.remove(party);
    if (node != null) {
      node.close();
    }
  }

  /** Wraps North's endpoints, so that a test can change what callers of North receive. */
  public void interceptNorth(UnaryOperator<PeerEndpoints> interceptor) {
    endpointInterceptorsByParty.put(NORTH, interceptor);
  }

  /** Wraps South's endpoints, so that a test can change what callers of South receive. */
  public void interceptSouth(UnaryOperator<PeerEndpoints> interceptor) {
    endpointInterceptorsByParty.put(SOUTH, interceptor);
  }

  /** Prepares a stopped node as if its clock had agreed with elapsed time for an hour. */
  public void settleClock(String party) throws IOException {
    SecretFiles.replace(
        dataFolder(party).resolve("clock.json"),
        "{\"estimatesMs\": " + Collections.nCopies(61, clock.millis()) + "}");
  }

  /** Advances the clock that both nodes share. */
  public synchronized void advanceClockMinutes(int minutes) {
    clockOffset = clockOffset.plusMinutes(minutes);
  }

  /** Sets the clock that both nodes share. */
  public void setClock(Instant now) {
    clockOffset = Duration.between(time.clock().instant(), now);
  }

  /** Returns a running node's peer endpoints, without any interceptor. */
  public PeerEndpoints peerEndpoints(String party) {
    Node node = nodes.get(party);
    if (node == null) {
      throw new IllegalStateException(party + " is not running");
    }
    return node.peers();
  }

  public LineApi north() {
    return api(NORTH);
  }

  public LineApi south() {
    return api(SOUTH);
  }

  public LineApi api(String party) {
    Node node = nodes.get(party);
    if (node == null) {
      throw new IllegalStateException(party + " is not running");
    }
    return node.api();
  }

  /** A transport that calls the other node's endpoints directly. */
  private final class InProcessTransport implements PeerTransport {
    @Override
    public PeerEndpoints.PeerReply post(String party, PeerEndpoints.Call call, byte[] body)
        throws IOException {
      return endpointsOf(party, call.name()).post(call, body);
    }

    @Override
    public PeerEndpoints.PeerReply readFile(
        String party, PeerEndpoints.Log log, String path, int bytesMax) throws IOException {
      return endpointsOf(party, "FILES").serveFile(log, path);
    }

    private PeerEndpoints endpointsOf(String party, String callName) throws IOException {
      PeerEndpoints witness = witnessEndpointsByName.get(party);
      if (witness != null) {
        return witness;
      }
      Node node = nodes.get(party);
      if (node == null
          || unreachableTargets.containsKey(party)
          || unreachableTargets.containsKey(party + " " + callName)) {
        throw new IOException("no way to " + party);
      }
      return endpointInterceptorsByParty.getOrDefault(party, honest -> honest).apply(node.peers());
    }

    @Override
    public void close() {}
  }

  /** Brings the default terms into force and sets the status of both parties to "Line open". */
  public TwoNodes agreeOnTerms() throws IOException {
    return agreeOnTerms(defaultTerms());
  }

  /** Brings the given first terms into force and sets the status of both parties to "Line open". */
  public TwoNodes agreeOnTerms(Terms terms) throws IOException {
    waitUntil(() -> north().line().record().size() >= 1, "the line is founded");
    assertSucceeded(north().submit(new TermsRequest.Propose(terms.encode())));
    waitUntil(
        () -> south().terms().termsBytes(terms.hash().hex()).isPresent(),
        "south sees the proposal");
    assertSucceeded(
        south().submit(new TermsRequest.Decide(terms.hash().hex(), TermsRequest.Verb.SIGN, "")));
    waitUntil(() -> hasTermsInForce(north()) && hasTermsInForce(south()), "the terms are in force");
    assertSucceeded(
        north().submit(new StatusRequest.State(PartyState.IN_FORCE, null, null, "ready")));
    assertSucceeded(
        south().submit(new StatusRequest.State(PartyState.IN_FORCE, null, null, "ready")));
    return this;
  }

  public Terms defaultTerms() throws IOException {
    List<PartyTerms> parties =
        List.of(
            LineFolder.toPartyTerms(partyFile(NORTH)), LineFolder.toPartyTerms(partyFile(SOUTH)));
    List<Position> corners =
        List.of(position(46.5, 7.5), position(46.5, 8.5), position(47.5, 8.5), position(47.5, 7.5));
    Zone zone = new Zone("west", "West", Cells.covering(new Outline(corners), 10, 64), corners);
    return TermsDefaults.firstTerms(
            NORTH,
            parties,
            List.of("transit", "training"),
            List.of(zone),
            List.of(new ReferencePoint("zrh", "Zurich", position(47.458, 8.548))))
        .toDraft()
        .set(
            Seats.CLAUSE,
            List.of(new Seats(NORTH, List.of("chair")), new Seats(SOUTH, List.of("envoy"))))
        .set(PartyClauses.THIRD_PARTIES, List.of(new ThirdParty("rescue", "Sea rescue")))
        .set(
            AgreedLine.CLAUSE,
            List.of(
                new AgreedLine(
                    "river",
                    "the river",
                    AgreedLine.Sort.LINE,
                    List.of(position(46.5, 9.9), position(47.5, 9.9)),
                    0,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    1_800_000_000L)))
        .build();
  }

  public static Position position(double lat, double lng) {
    return new Position(Math.round(lat * 1e9), Math.round(lng * 1e9));
  }

  private static boolean hasTermsInForce(LineApi api) {
    return api.terms().currentTerms().stream()
        .anyMatch(each -> each.state() == TermsState.IN_FORCE);
  }

  public static Reply assertSucceeded(Reply reply) {
    if (!reply.done()) {
      throw new AssertionError(reply);
    }
    return reply;
  }

  /**
   * Returns a notice for one circle that starts {@code startsInMinutes} from now and lasts ten
   * minutes.
   */
  public NoticeRequest.Declare circleNotice(
      String position, String radius, int floorFeet, int startsInMinutes) {
    return circleNotice(
        clock.instant().plusSeconds(60L * startsInMinutes), position, radius, floorFeet);
  }

  /** Returns a notice for one circle that starts at {@code startTime} and lasts ten minutes. */
  public static NoticeRequest.Declare circleNotice(
      Instant startTime, String position, String radius, int floorFeet) {
    Instant start = startTime.truncatedTo(ChronoUnit.SECONDS);
    return NoticeRequest.Declare.builder("transit")
        .label("TEST01")
        .volumes(
            List.of(
                new NoticeRequest.Volume(
                    List.of(position),
                    radius,
                    floorFeet + " ft STD",
                    floorFeet + 2000 + " ft STD",
                    start.toString(),
                    start.plusSeconds(600).toString(),
                    null)))
        .build();
  }

  public FlightViews.Notice findNotice(LineApi api, String entityId) {
    return api.notices()
        .notice(entityId)
        .orElseThrow(() -> new AssertionError("no notice " + entityId));
  }

  /**
   * Waits until South has confirmed all of North's entries. Call this before restarting South: a
   * follower retains only the entries that it has cosigned, and its API may already have shown
   * later ones.
   */
  public void awaitAllEntriesConfirmedAtSouth() {
    long size = north().line().record().size();
    waitUntil(
        () -> south().line().record().confirmedSize() >= size, "South has cosigned all entries");
  }

  /** Lets simulated time pass, while the nodes work. */
  public void runFor(Duration duration) {
    ((StepThreads) time.threads()).advance(duration);
  }

  /** Waits until the condition is true, and fails on timeout. */
  public void waitUntil(BooleanSupplier condition, String description) {
    time.waitUntil(condition, description, nodes);
  }

  /** Works like {@link #waitUntil(BooleanSupplier, String)} with another timeout. */
  public void waitUntil(BooleanSupplier condition, String description, Duration timeout) {
    time.waitUntil(condition, description, timeout, nodes);
  }

  @Override
  public void close() throws IOException {
    for (String party : extraPeerNames) {
      stop(party);
    }
    stop(SOUTH);
    stop(NORTH);
  }
}
