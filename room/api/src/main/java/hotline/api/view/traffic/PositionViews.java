package hotline.api.view.traffic;

import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Views of the positions that this party and others share. They are kept apart from {@link
 * TrafficViews}, so that nothing that reads the node's own traffic can pass them on.
 */
public final class PositionViews {
  private PositionViews() {}

  /**
   * The shared positions at one instant.
   *
   * @param unavailable why the terms cannot provide for shared positions yet; null if they can
   * @param unattributed the number of skipped batches that had no valid signature
   */
  public record SharedTraffic(
      Instant at,
      List<SharingLink> links,
      List<ReportedTrack> tracks,
      List<ReportedAlert> alerts,
      @Nullable Sentence unavailable,
      long unattributed) {
    /** Returns whether the terms provide that any party sends positions to this one. */
    public boolean receivesAny() {
      return links.stream().anyMatch(link -> !link.outgoing());
    }
  }

  /** The state of the sharing in one direction. */
  public enum SharingState {
    /** No batch is due, because no flight is active or the receiver has none. */
    IDLE,
    RUNNING,
    /** A suspension excludes active flights. */
    PAUSED,
    /** This party's supervisor has stopped the sending, or has the positions ignored. */
    SWITCHED_OFF,
    /** The other party's supervisor has stopped the sending. */
    WITHHELD,
    /** Batches are due, but do not reach the receiver. */
    INTERRUPTED,
    /** Some aircraft are omitted or not checked, because of a doubt, an outage or a limit. */
    INCOMPLETE
  }

  /**
   * The sharing between this party and one other, in one direction.
   *
   * @param agreement what the terms provide
   * @param flights the flights whose positions are being sent; empty for the incoming direction
   * @param lastBatch when a batch was last sent or accepted
   * @param skipped the number of the other party's reports that were stale, too frequent or invalid
   * @param missedSince when the lack of the other party's positions last sounded; otherwise null
   * @param droppedOut the references of the flights whose positions have ceased during that lack
   * @param endangered this party's aircraft and flights that an omitted aircraft could meet now
   */
  public record SharingLink(
      String party,
      boolean outgoing,
      SharingState state,
      Sentence agreement,
      List<SentFlight> flights,
      @Nullable Instant lastBatch,
      long skipped,
      @Nullable Instant missedSince,
      List<String> droppedOut,
      List<String> endangered) {
    /** Creates a link with an empty list of {@code endangered} aircraft. */
    public SharingLink(
        String party,
        boolean outgoing,
        SharingState state,
        Sentence agreement,
        List<SentFlight> flights,
        @Nullable Instant lastBatch,
        long skipped,
        @Nullable Instant missedSince,
        List<String> droppedOut) {
      this(
          party,
          outgoing,
          state,
          agreement,
          flights,
          lastBatch,
          skipped,
          missedSince,
          droppedOut,
          List.of());
    }
  }

  /**
   * One of this party's flights whose position is being sent.
   *
   * @param near the reference of the receiver's flight because of which it is sent; null if the
   *     terms provide that it is always sent
   */
  public record SentFlight(String entity, String name, @Nullable String near) {}

  /**
   * An aircraft whose position another party has reported.
   *
   * @param checked whether the report is recent and complete enough for a prediction
   */
  public record ReportedTrack(
      String party, String entity, String reference, boolean checked, TrafficViews.Track track)
      implements SharedPositionAccess.Restricted {}

  /**
   * An alert that rests on another party's report.
   *
   * @param id identifies the alert, and changes when it must be acknowledged again
   * @param entity the flight whose position was reported
   * @param aircraft the aircraft of this node's feeds that it is too close to; null if it enters
   *     airspace instead
   * @param airspace the name of this party's flight whose airspace it enters, {@link #KEEP_OUT}, or
   *     null
   * @param advice the advice for this party's aircraft, or null if there is none
   * @param closestApproach when the aircraft are predicted to be closest; null unless they converge
   * @param contactLost null unless the alert is {@code PAST} because sight of an aircraft was lost
   * @param formation the same id for all reported aircraft that fly together; otherwise null
   * @param occurrence how the to-do list knows it; null in the history that an earlier release
   *     stored
   * @param call the advised manoeuvre as a radio call; null if there is none
   */
  public record ReportedAlert(
      String id,
      AlertState state,
      String party,
      String entity,
      String reference,
      TrafficViews.@Nullable Aircraft aircraft,
      @Nullable String airspace,
      Instant raised,
      Instant begins,
      @Nullable Sentence details,
      @Nullable Sentence advice,
      @Nullable Instant closestApproach,
      TrafficViews.@Nullable ContactLoss contactLost,
      @Nullable String formation,
      @Nullable DangerOccurrence occurrence,
      @Nullable PilotCall call)
      implements SharedPositionAccess.Restricted {
    /** The airspace of an alert for one of this party's keep-outs. */
    public static final String KEEP_OUT = "KEEP OUT";
  }
}
