package hotline.node.service.positions;

import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.PositionViews.ReportedTrack;
import hotline.api.view.traffic.PositionViews.SharingState;
import hotline.line.base.EntityId;
import hotline.line.body.NoticeState;
import hotline.line.disclosure.PositionBatch;
import hotline.node.base.Micros;
import hotline.node.service.common.NoticeText;
import hotline.node.service.traffic.NodeSurroundings;
import hotline.positions.ReportedTracks;
import hotline.positions.SharingPlan;
import hotline.safetynet.PositionLack;
import hotline.safetynet.ReportCheck;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.flight.Strips;
import hotline.safetynet.picture.TrafficPicture;
import hotline.safetynet.picture.WatchSettings;
import hotline.traffic.track.Track;
import hotline.traffic.track.Tracks;
import hotline.traffic.watch.Surroundings;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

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
  record PartyResult(
      SharingState state,
      List<ReportedTrack> tracks,
      List<ReportedAlert> alerts,
      @Nullable Instant missedSince,
      List<String> droppedOut,
      List<String> endangered) {
    static final PartyResult NONE =
        new PartyResult(SharingState.IDLE, List.of(), List.of(), null, List.of(), List.of());
  }

  private final SharingContext context;
  private final SharingSwitches switches;
  private final PositionReceiver receiver;
  private final Surroundings surroundings;
  private volatile Map<String, PartyResult> resultsByParty = Map.of();
  private volatile long checkedNs;
  private volatile Instant checkedAt = Instant.EPOCH;

  // The remaining fields are accessed only by the checking thread.
  private final OwnPictureReader pictureReader;
  private final Map<String, Long> expectedSinceUs = new HashMap<>();
  private long lastCheckUs;
  private List<Object> lastSummary = List.of();

  ReportMonitor(SharingContext context, SharingSwitches switches, PositionReceiver receiver) {
    this.context = context;
    this.switches = switches;
    this.receiver = receiver;
    surroundings = new NodeSurroundings(context.node(), context.traffic());
    pictureReader = new OwnPictureReader(context);
  }

  /** Returns a party's latest result. If the checks have stalled, it is incomplete and sounds. */
  PartyResult resultOf(String party) {
    PartyResult result = resultsByParty.getOrDefault(party, PartyResult.NONE);
    boolean stalled = context.node().threads().nanoTime() - checkedNs > Tracks.HELD_US * 1_000;
    return stalled && resultsByParty.containsKey(party)
        ? new PartyResult(
            SharingState.INCOMPLETE, List.of(), result.alerts(), checkedAt, List.of(), List.of())
        : result;
  }

  /** Checks every party's positions, and returns the delay until the next check. */
  Duration check() {
    long nowUs = context.trafficUs();
    if (Math.abs(nowUs - lastCheckUs) < CHECK_SPACING_MIN_US) {
      return Duration.of(CHECK_SPACING_MIN_US, ChronoUnit.MICROS);
    }
    lastCheckUs = nowUs;
    SafetyNet net = context.traffic().net();
    TrafficPicture picture = net.picture();
    long offsetUs = context.traffic().feeds().clockOffsetUs();
    ReportCheck.Known known = pictureReader.read(picture, nowUs, nowUs + offsetUs);
    Map<String, PartyResult> results = new TreeMap<>();
    for (String party : context.node().line().currentAndFormerParties()) {
      if (!switches.isReceiving(party) || !context.node().line().parties().contains(party)) {
        net.ignoreReportsOf(party, nowUs + offsetUs);
        expectedSinceUs.remove(party);
      } else if (!party.equals(context.node().party())) {
        ReportCheck check = net.reportsOf(party);
        Map<EntityId, Track> reported = check.tracks().tracksAt(nowUs);
        reported.keySet().retainAll(receiver.liveFlightsOf(party, reported.keySet()));
        WatchSettings settings = context.node().config().traffic().toWatchSettings();
        settings.applyTo(check.pairWatch(), context.node().terms());
        check.update(reported.values(), known, net.soundContext(settings));
        Set<String> contested = net.alertedApartFrom(party);
        if (context.node().config().traffic().alerts().advises()) {
          check.advise(id -> picture.isOwn(id) && !contested.contains(id), surroundings, nowUs);
        }
        judgeLack(party, check, known);
        results.put(party, describe(party, reported, nowUs));
      }
    }
    publish(results);
    context.node().reportIfNotCurrent();
    return CHECK_INTERVAL;
  }

  /**
   * Lists what was known before a restart, so that nothing seems to have ended until the next
   * check. Returns whether there is a danger.
   */
  boolean resume(List<String> parties) {
    Map<String, PartyResult> results = new TreeMap<>();
    for (String party : parties) {
      PartyResult result = describe(party, Map.of(), context.trafficUs());
      if (!result.alerts().isEmpty() || result.missedSince() != null) {
        results.put(party, result);
      }
    }
    publish(results);
    return !results.isEmpty();
  }

  private void judgeLack(String party, ReportCheck check, ReportCheck.Known known) {
    SharingState state = stateOf(party, check, known.own().nowUs());
    PositionLack.Degree degree =
        switch (state) {
          case INCOMPLETE ->
              check.isComplete() ? PositionLack.Degree.INCOMPLETE : PositionLack.Degree.TOTAL;
          case WITHHELD, INTERRUPTED -> PositionLack.Degree.TOTAL;
          case IDLE, RUNNING, PAUSED, SWITCHED_OFF -> PositionLack.Degree.NONE;
        };
    // An interruption is only recognised when it has already lasted for a while.
    long lastedUs = state == SharingState.INTERRUPTED ? 2 * SILENCE_TOLERANCE_US : 0;
    Set<EntityId> arriving =
        new HashSet<>(
            state == SharingState.INTERRUPTED ? Set.of() : check.tracks().flightsInLastBatch());
    if (degree == PositionLack.Degree.NONE) {
      // Flights that have recently faded out are added, so that they count as having dropped out if
      // the party then reports incomplete positions.
      arriving.addAll(check.tracks().flightsThatFadedOut());
    }
    check.judgeLack(
        new PositionLack.State(
            mayBeFlying() ? degree : PositionLack.Degree.NONE,
            lastedUs,
            arriving,
            flight -> !receiver.liveFlightsOf(party, Set.of(flight)).isEmpty()),
        known,
        () ->
            context.expectedFrom(party).stream()
                .flatMap(plan -> plan.flights().stream())
                .flatMap(each -> context.node().notices().find(each).stream())
                .toList());
  }

  private PartyResult describe(String party, Map<EntityId, Track> reported, long nowUs) {
    ReportCheck check = context.traffic().net().reportsOf(party);
    PositionLack lack = check.lack();
    Long missedUs = lack.soundedUs();
    ReportViews views = new ReportViews(context, surroundings, party, reported);
    return new PartyResult(
        stateOf(party, check, nowUs),
        views.tracks(nowUs),
        views.alerts(),
        missedUs == null ? null : Micros.toInstant(missedUs),
        lack.droppedOut().stream().map(NoticeText::shortReference).toList(),
        lack.endangered());
  }

  /** Returns whether this party has an aircraft in the air, or an active flight. */
  private boolean mayBeFlying() {
    return context.traffic().net().strips().all().stream()
            .map(Strips.Followed::strip)
            .anyMatch(each ->
                each.state() == Strip.State.AIRBORNE || (each.isMissing() && !each.isReleased()))
        || context
            .node()
            .flights()
            .ownNotices()
            .anyMatch(each ->
                each.mode() == context.node().config().mode()
                    && each.state() != NoticeState.ACCEPTED);
  }

  private SharingState stateOf(String party, ReportCheck check, long nowUs) {
    SharingPlan plan = context.expectedFrom(party).orElse(null);
    if (plan == null || !plan.expectsBatches()) {
      expectedSinceUs.remove(party);
      if (plan != null && plan.paused()) {
        return SharingState.PAUSED;
      }
      return check.isComplete() ? SharingState.IDLE : SharingState.INCOMPLETE;
    }

    long patienceUs = 2 * plan.agreement().intervalUs() + SILENCE_TOLERANCE_US;
    patienceUs *= context.traffic().feeds().playbackSpeed();
    long sinceUs = expectedSinceUs.computeIfAbsent(party, _ -> nowUs);
    ReportedTracks.LastBatch last = receiver.tracksOf(party).lastBatch().orElse(null);
    if (last == null || nowUs - last.arrival().trafficUs() > patienceUs) {
      return nowUs - sinceUs > patienceUs || check.lack().soundedUs() != null
          ? SharingState.INTERRUPTED
          : SharingState.IDLE;
    }
    if (last.status() == PositionBatch.Status.WITHHELD) {
      return SharingState.WITHHELD;
    }
    if (last.status() == PositionBatch.Status.TRUNCATED || !check.isComplete()) {
      return SharingState.INCOMPLETE;
    }
    return plan.paused() ? SharingState.PAUSED : SharingState.RUNNING;
  }

  private void publish(Map<String, PartyResult> results) {
    checkedNs = context.node().threads().nanoTime();
    checkedAt = context.node().clock().instant();
    resultsByParty = results;
    List<Object> summary = new ArrayList<>();
    for (PartyResult result : results.values()) {
      summary.add(
          result.state() + " " + result.missedSince() + result.droppedOut() + result.endangered());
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
