package hotline.node.service.positions;

import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.PositionViews.ReportedTrack;
import hotline.api.view.traffic.PositionViews.SharingState;
import hotline.line.base.EntityId;
import hotline.line.disclosure.PositionBatch;
import hotline.line.terms.Terms;
import hotline.node.config.TrafficConfig;
import hotline.node.feed.TermsMinima;
import hotline.node.service.traffic.NodeSurroundings;
import hotline.positions.OwnPicture;
import hotline.positions.ReportWatch;
import hotline.positions.ReportedTracks;
import hotline.positions.SharingPlan;
import hotline.traffic.track.Track;
import hotline.traffic.track.Tracks;
import hotline.traffic.watch.Situation;
import hotline.traffic.watch.Surroundings;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks the received positions on a thread of its own, so that they never delay the alerts of this
 * node's feeds. Any thread may read the results.
 */
final class ReportMonitor {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
  private static final long CHECK_SPACING_MIN_US = 100_000;

  /** How long batches may be absent, beyond two intervals, before that is reported. */
  private static final long SILENCE_TOLERANCE_US = 5_000_000;

  /** The latest result for one sending party. */
  record PartyResult(SharingState state, List<ReportedTrack> tracks, List<ReportedAlert> alerts) {
    static final PartyResult NONE = new PartyResult(SharingState.IDLE, List.of(), List.of());
  }

  private final SharingContext context;
  private final SharingSwitches switches;
  private final PositionReceiver receiver;
  private final Surroundings surroundings;
  private volatile Map<String, PartyResult> resultsByParty = Map.of();
  private volatile long checkedNs;

  // The remaining fields are accessed only by the checking thread.
  private final OwnPictureReader pictureReader;
  private final Map<String, ReportWatch> watchesByParty = new HashMap<>();
  private final Map<String, Long> expectedSinceUs = new HashMap<>();
  private long appliedTermsNumber;
  private long lastCheckUs;
  private List<Object> lastSummary = List.of();

  ReportMonitor(SharingContext context, SharingSwitches switches, PositionReceiver receiver) {
    this.context = context;
    this.switches = switches;
    this.receiver = receiver;
    surroundings = new NodeSurroundings(context.node(), context.traffic(), context.details());
    pictureReader = new OwnPictureReader(context);
  }

  /** Returns a party's latest result. If the checks have stalled, it is marked as incomplete. */
  PartyResult resultOf(String party) {
    PartyResult result = resultsByParty.getOrDefault(party, PartyResult.NONE);
    boolean stalled = context.node().threads().nanoTime() - checkedNs > Tracks.HELD_US * 1_000;
    return stalled && resultsByParty.containsKey(party)
        ? new PartyResult(SharingState.INCOMPLETE, List.of(), result.alerts())
        : result;
  }

  /** Checks every party's positions, and returns the delay until the next check. */
  Duration check() {
    long nowUs = context.trafficUs();
    if (Math.abs(nowUs - lastCheckUs) < CHECK_SPACING_MIN_US) {
      return Duration.of(CHECK_SPACING_MIN_US, ChronoUnit.MICROS);
    }
    if (nowUs < lastCheckUs) {
      // The clock was set back, so the alerts are dated in the future.
      watchesByParty.clear();
      expectedSinceUs.clear();
    }
    lastCheckUs = nowUs;
    long termsNumber = context.node().terms().map(Terms::number).orElse(0L);
    if (termsNumber != appliedTermsNumber) {
      appliedTermsNumber = termsNumber;
      watchesByParty.values().forEach(this::applyMinima);
    }
    OwnPicture own = pictureReader.read(nowUs);
    Map<String, Map<EntityId, Track>> tracks = new TreeMap<>();
    Map<String, ReportWatch.Result> checks = new TreeMap<>();
    for (String party : context.node().parties()) {
      if (!switches.isReceiving(party)) {
        receiver.tracksOf(party).clear();
        expectedSinceUs.remove(party);
      } else if (!party.equals(context.node().party())) {
        Map<EntityId, Track> reported = receiver.tracksOf(party).tracksAt(nowUs);
        reported.keySet().retainAll(receiver.liveFlightsOf(party, reported.keySet()));
        tracks.put(party, reported);
        ReportWatch watch = watchesByParty.computeIfAbsent(party, this::newWatch);
        watch.setOutages(context.traffic().outages());
        checks.put(party, watch.update(reported.values(), own));
      }
    }
    watchesByParty.keySet().retainAll(checks.keySet());
    context
        .traffic()
        .unreliableTracks()
        .setIdsInReportedAlerts(
            checks.values().stream()
                .flatMap(each -> each.alerts().stream())
                .filter(each -> each.situation().state() != Situation.State.PAST)
                .map(ReportWatch.PairAlert::seenId)
                .collect(Collectors.toSet()));
    ReportViews views = new ReportViews(context, surroundings, own, checks.values());
    Map<String, PartyResult> results = new TreeMap<>();
    checks.forEach((party, check) ->
        results.put(
            party,
            new PartyResult(
                stateOf(party, check),
                views.tracks(party, tracks.getOrDefault(party, Map.of()), check),
                views.alerts(party, check))));
    publish(results);
    return CHECK_INTERVAL;
  }

  private ReportWatch newWatch(String party) {
    TrafficConfig config = context.node().config().traffic();
    ReportWatch watch =
        new ReportWatch(
            party,
            Objects.requireNonNullElse(config.minima(), TrafficConfig.DEFAULT_MINIMA),
            config.lookAheadS(),
            surroundings);
    applyMinima(watch);
    return watch;
  }

  /** Applies the minima of the terms, unless the settings specify their own. */
  private void applyMinima(ReportWatch watch) {
    TrafficConfig config = context.node().config().traffic();
    if (config.minima() == null) {
      TermsMinima minima = TermsMinima.of(context.node().terms(), config.jitterFt());
      watch.setMinima(minima.largestMinima(), minima);
    }
  }

  private SharingState stateOf(String party, ReportWatch.Result check) {
    SharingPlan plan = context.plan(party, context.node().party()).orElse(null);
    if (plan == null || !plan.expectsBatches()) {
      expectedSinceUs.remove(party);
      if (plan != null && plan.paused()) {
        return SharingState.PAUSED;
      }
      return check.complete() ? SharingState.IDLE : SharingState.INCOMPLETE;
    }
    long nowUs = context.nowUs();
    long patienceUs = 2 * plan.agreement().intervalUs() + SILENCE_TOLERANCE_US;
    long sinceUs = expectedSinceUs.computeIfAbsent(party, _ -> nowUs);
    ReportedTracks.LastBatch last = receiver.tracksOf(party).lastBatch().orElse(null);
    if (last == null || nowUs - last.arrival().arrivedUs() > patienceUs) {
      return nowUs - sinceUs > patienceUs ? SharingState.INTERRUPTED : SharingState.IDLE;
    }
    if (last.status() == PositionBatch.Status.WITHHELD) {
      return SharingState.WITHHELD;
    }
    if (last.status() == PositionBatch.Status.TRUNCATED || !check.complete()) {
      return SharingState.INCOMPLETE;
    }
    return plan.paused() ? SharingState.PAUSED : SharingState.RUNNING;
  }

  private void publish(Map<String, PartyResult> results) {
    checkedNs = context.node().threads().nanoTime();
    resultsByParty = results;
    List<Object> summary = new ArrayList<>();
    for (PartyResult result : results.values()) {
      summary.add(result.state());
      result.tracks().forEach(each -> summary.add(List.of(each.entity(), each.checked())));
      result
          .alerts()
          .forEach(each ->
              summary.add(
                  List.of(
                      each.id(),
                      each.state(),
                      String.valueOf(each.advice()),
                      each.contactLost() == null)));
    }
    if (!summary.equals(lastSummary)) {
      lastSummary = summary;
      context.node().changes().increment();
    }
  }
}
