package hotline.node.scenario.soak;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.request.TermsRequest;
import hotline.api.request.WatchRequest;
import hotline.api.view.PartyState;
import hotline.line.terms.PositionSharing;
import hotline.line.terms.Retention;
import hotline.line.terms.Terms;
import hotline.node.base.CheckLimits;
import hotline.node.base.HeadlessNodes;
import hotline.node.cache.CacheFolder;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.order.DirectSequencer;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerTransport;
import hotline.node.scenario.TwoNodes;
import hotline.node.store.NodeDatabase;
import hotline.node.watch.feed.FeedDriver;
import hotline.node.wiring.Environment;
import hotline.node.wiring.Node;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Two real nodes with real files, on {@link LockstepThreads}. Each has an ADS-B receiver and a
 * radar, and shares the positions of its flights with the other.
 */
final class SoakedLine implements AutoCloseable {
  static final List<String> PARTIES = List.of(NORTH, SOUTH);
  static final String POST = "duty";

  /**
   * The clause {@code keep-private}. No row expires at the time of day at which rows are counted.
   */
  static final Duration RETENTION = Duration.ofHours(36);

  /** The address of the peers and the feeds in the settings. Nothing connects to it. */
  private static final String UNUSED_ADDRESS = "127.0.0.1:9";

  final LockstepThreads time =
      new LockstepThreads(Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(34)));

  private final TwoNodes line;
  private final Map<List<String>, FeedDriver.Session> sessions = new HashMap<>();

  SoakedLine(Path folder) throws IOException {
    line = new TwoNodes(folder);
  }

  /** Starts the nodes, agrees on the terms, opens the line and takes the watches. */
  void open() throws IOException {
    for (String party : PARTIES) {
      line.nodes.put(party, HeadlessNodes.start(config(party, 0), environment(party)));
    }
    long retentionUs = TimeUnit.MICROSECONDS.convert(RETENTION);
    Terms terms =
        line.defaultTerms()
            .toDraft()
            .set(Retention.CLAUSE, new Retention(retentionUs, retentionUs))
            .set(PositionSharing.CLAUSE, PARTIES.stream().map(SoakedLine::sharingBy).toList())
            .build();
    submitAfterPause(NORTH, new TermsRequest.Propose(terms.encode()));
    submitAfterPause(
        SOUTH, new TermsRequest.Decide(terms.hash().hex(), TermsRequest.Verb.SIGN, ""));
    for (String party : PARTIES) {
      submitAfterPause(party, new StatusRequest.State(PartyState.IN_FORCE, null, null, "Ready."));
      submit(party, new WatchRequest.Take(POST, "First officer", true));
    }
  }

  private void submitAfterPause(String party, Request request) {
    for (int second = 0; second < 10; second++) {
      time.advance(Duration.ofSeconds(1));
      time.runDueLoops();
    }
    submit(party, request);
  }

  private static PositionSharing sharingBy(String party) {
    return new PositionSharing(
        party, otherThan(party), List.of("transit"), 4_000_000, Optional.empty(), false);
  }

  static String otherThan(String party) {
    return party.equals(NORTH) ? SOUTH : NORTH;
  }

  private Environment environment(String party) {
    return new Environment(
        time,
        line.random,
        _ -> new InProcessTransport(),
        false,
        time,
        DirectSequencer::onCallingThread,
        NodeDatabase.Opener.FILE_OPENER,
        CacheFolder.SNAPSHOT_INTERVAL_ENTRIES,
        session -> {
          sessions.put(List.of(party, session.feedName()), session);
          session.onOpened();
        },
        CheckLimits.DEFAULT);
  }

  /**
   * Returns settings that differ from those of the day before. Both nodes replace their radar feed.
   * South also reopens its record, which replaces most services and so would hide their growth.
   * North therefore never does.
   */
  private NodeConfig config(String party, int day) {
    return NodeConfigFile.forParty(party)
        .withSetting("host", NORTH)
        .withSetting("officer", "Officer " + (party.equals(SOUTH) ? day : 0))
        .withPeers(Map.of(otherThan(party), List.of(URI.create("http://" + UNUSED_ADDRESS))))
        .withSetting(
            "feeds",
            Map.of(
                "adsb",
                Map.of(
                    "kind", "aircraft-json", "at", "http://" + UNUSED_ADDRESS + "/aircraft.json"),
                "radar",
                Map.of("kind", "cat062", "at", UNUSED_ADDRESS, "lost", 30 + day % 2 + "s")))
        .toNodeConfig(dataFolder(party));
  }

  void reload(String party, int day) {
    node(party).reload(() -> config(party, day));
  }

  /** Passes what the sensors see at a second of the day to both nodes. */
  void feed(DailyTraffic traffic, int second) {
    byte[] broadcasts = traffic.broadcastsAt(second, time.instant());
    var plots = traffic.radarPlotsAt(second, time.instant());
    for (String party : PARTIES) {
      session(party, "adsb").onBytesReceived(broadcasts);
      plots.forEach(session(party, "radar")::onReport);
    }
  }

  private FeedDriver.Session session(String party, String feed) {
    return Objects.requireNonNull(sessions.get(List.of(party, feed)));
  }

  Reply submit(String party, Request request) {
    return assertSucceeded(api(party).submit(request));
  }

  LineApi api(String party) {
    return line.api(party);
  }

  Node node(String party) {
    return Objects.requireNonNull(line.nodes.get(party));
  }

  Path dataFolder(String party) {
    return line.dataFolder(party);
  }

  @Override
  public void close() throws IOException {
    line.close();
  }

  private final class InProcessTransport implements PeerTransport {
    @Override
    public PeerEndpoints.PeerReply post(String party, PeerEndpoints.Call call, byte[] body) {
      return line.peerEndpoints(party).post(call, body);
    }

    @Override
    public PeerEndpoints.PeerReply readFile(
        String party, PeerEndpoints.Log log, String path, int bytesMax) {
      return line.peerEndpoints(party).serveFile(log, path);
    }

    @Override
    public void close() {}
  }
}
