package hotline.node.service.positions;

import hotline.api.view.traffic.PositionViews.SentFlight;
import hotline.api.view.traffic.PositionViews.SharingState;
import hotline.line.base.EntityId;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.PositionBatch;
import hotline.node.config.NodeConfig;
import hotline.node.peer.PeerEndpoints;
import hotline.node.service.common.NoticeText;
import hotline.positions.PositionSelector;
import hotline.positions.SharingPlan;
import hotline.safetynet.flight.ConformanceStatus;
import hotline.safetynet.flight.FormationStatus;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.track.Track;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends this party's positions to one other party, on a thread of its own. At most one batch is in
 * flight, and a batch that fails is not repeated, because the next one is newer.
 */
final class PositionSender {
  private static final Logger LOG = LoggerFactory.getLogger(PositionSender.class);
  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(1);
  private static final int FAILURES_TOLERATED = 2;

  /** The number of positions that are sent on any link. They take about 1 s at 9.6 kbit/s. */
  private static final int REPORTS_ON_SLOWEST_LINK = 16;

  /** What the sender did last. */
  record Progress(SharingState state, List<SentFlight> flights, @Nullable Instant lastBatch) {
    static final Progress NONE = new Progress(SharingState.IDLE, List.of(), null);
  }

  private final SharingContext context;
  private final PositionService.RecordParts record;
  private final SharingSwitches switches;
  private final String party;
  private volatile Progress progress = Progress.NONE;

  // These two fields are accessed only by the sending thread.
  private int failures;
  private @Nullable Instant lastBatch;

  PositionSender(
      SharingContext context,
      PositionService.RecordParts record,
      SharingSwitches switches,
      String party) {
    this.record = record;
    this.context = context;
    this.switches = switches;
    this.party = party;
  }

  Progress progress() {
    return progress;
  }

  /** Sends a batch if one is due, and returns the delay until the next. */
  Duration sendDueBatch() {
    long startNs = context.node().threads().nanoTime();
    SharingPlan plan = readPlan().orElse(null);
    if (plan == null || !plan.expectsBatches()) {
      failures = 0;
      publish(plan != null && plan.paused() ? SharingState.PAUSED : SharingState.IDLE, List.of());
      return IDLE_INTERVAL;
    }
    // The limit keeps a batch from delaying a STOP by much more than a second.
    int limit =
        Math.max(
            REPORTS_ON_SLOWEST_LINK,
            record.transport().linkStatus(party).bulkBytes() / PositionBatch.REPORT_BYTES);
    PositionSelector.Selection selection =
        PositionSelector.select(plan, ownTracks(), context.trafficUs(), limit);
    if (omitsAircraft(plan)) {
      selection = new PositionSelector.Selection(selection.positions(), true);
    }
    if (switches.isSending(party)) {
      send(selection.toBatch());
      publish(
          stateOf(plan, selection),
          selection.positions().stream().map(each -> toView(each, plan)).toList());
    } else {
      send(new PositionBatch(PositionBatch.Status.WITHHELD, List.of()));
      publish(SharingState.IDLE, List.of());
    }
    long elapsedNs = context.node().threads().nanoTime() - startNs;
    long intervalNs = plan.agreement().intervalUs() * 1_000;
    return Duration.ofNanos(Math.max(intervalNs / 2, intervalNs - elapsedNs));
  }

  /** Reads the plan from the record itself, so that nothing is sent while the record hangs. */
  private Optional<SharingPlan> readPlan() {
    NodeConfig config = context.node().config();
    return context.isPossible()
        ? record
            .context()
            .read(state ->
                SharingPlan.of(state, config.party(), party, config.mode(), context.nowUs()))
        : Optional.empty();
  }

  /**
   * Returns whether a batch cannot stand for all aircraft of its flights. It has only the position
   * of each leader, and the receiver takes an aircraft that is missing to have left.
   */
  private boolean omitsAircraft(SharingPlan plan) {
    TrafficPicture picture = context.traffic().picture();
    Set<String> unknownIds = context.traffic().net().unreliable().unknownIds();
    for (ConformanceStatus each : picture.flights().statuses()) {
      FormationStatus formation = picture.flights().formations().get(each.notice().entity());
      if (plan.flights().contains(each.notice().entity())
          && (each.several() > 0
              || (formation != null && formation.hasUnrepresentedMember())
              || !Collections.disjoint(picture.flights().tracksOf(each).keySet(), unknownIds))) {
        return true;
      }
    }
    return false;
  }

  private Map<EntityId, Track> ownTracks() {
    Map<EntityId, Track> tracks = new HashMap<>();
    for (ConformanceStatus status : context.traffic().picture().flights().statuses()) {
      Track track = status.track();
      if (track != null) {
        tracks.put(status.notice().entity(), track);
      }
    }
    return tracks;
  }

  private void send(PositionBatch batch) {
    Document document =
        record
            .details()
            .signDocument(party, DocumentType.POSITIONS, PositionBatch.CODEC.encode(batch));
    boolean delivered;
    try {
      // The answer is not signed, so it can only raise or clear the notice of an interruption.
      delivered =
          record.transport().post(party, PeerEndpoints.Call.POSITIONS, document.bytes()).status()
              == 204;
    } catch (IOException _) {
      delivered = false;
    }
    failures = delivered ? 0 : Math.min(failures + 1, FAILURES_TOLERATED + 1);
    lastBatch = context.node().clock().instant();
  }

  private SharingState stateOf(SharingPlan plan, PositionSelector.Selection selection) {
    if (failures > FAILURES_TOLERATED) {
      return SharingState.INTERRUPTED;
    }
    if (selection.truncated()) {
      return SharingState.INCOMPLETE;
    }
    return plan.paused() ? SharingState.PAUSED : SharingState.RUNNING;
  }

  private SentFlight toView(PositionSelector.Selected selected, SharingPlan plan) {
    EntityId flight = selected.report().flight();
    return new SentFlight(
        flight.hex(),
        context.nameOf(flight),
        plan.agreement()
            .near()
            .flatMap(_ -> selected.nearFlight())
            .map(NoticeText::shortReference)
            .orElse(null));
  }

  private void publish(SharingState state, List<SentFlight> flights) {
    Progress before = progress;
    progress = new Progress(state, flights, lastBatch);
    logDifference("the position of a flight is being sent", flights, before.flights());
    logDifference("the position of a flight is no longer sent", before.flights(), flights);
    if (state != before.state() || !flights.equals(before.flights())) {
      context.node().changes().increment();
    }
  }

  private void logDifference(String message, List<SentFlight> flights, List<SentFlight> except) {
    Set<String> excepted = except.stream().map(SentFlight::entity).collect(Collectors.toSet());
    flights.stream()
        .map(SentFlight::entity)
        .filter(each -> !excepted.contains(each))
        .forEach(each ->
            LOG.atInfo().addKeyValue("peer", party).addKeyValue("notice", each).log(message));
  }
}
