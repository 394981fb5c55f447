package hotline.api.view.traffic;

import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Views of live traffic. */
public final class TrafficViews {
  private TrafficViews() {}

  /**
   * A source of traffic data and its health.
   *
   * @param at its configured address or file
   * @param since when it was last started or stopped
   * @param silentMs the age of its newest report; null if none has arrived
   * @param reports the number of reports since the node started
   * @param perSecond the reports per second over the last ten seconds
   * @param rejects the number of rejected records, by reason
   * @param dropped the number of reports discarded, oldest first, because they arrived faster than
   *     they could be processed
   * @param offClock the number of reports with an implausible timestamp, for which the arrival time
   *     was used
   * @param trouble its current problem, if any
   * @param lostAfterMs how long a track of this feed may be silent before it is lost
   * @param delayMs how old its reports are on arrival, if they are late or may be; null if they are
   *     timely, or if the source's clock is known to be wrong
   */
  public record Feed(
      String name,
      FeedKind kind,
      String at,
      FeedState state,
      Instant since,
      @Nullable Long silentMs,
      long reports,
      long perSecond,
      List<Count> rejects,
      long dropped,
      long offClock,
      @Nullable Sentence trouble,
      @Nullable Long lostAfterMs,
      @Nullable Long delayMs) {}

  /**
   * Summary counts of the live traffic.
   *
   * @param at the time of the latest traffic update; null before the first one
   * @param watched the number of tracks that are checked for losses of separation, because they are
   *     live, airborne and have a height
   * @param forgotten the number of inactive tracks that were evicted to make room for others
   * @param refused the number of reports of new aircraft that were rejected for lack of room
   * @param whole whether every pair of tracks was checked for a loss of separation
   */
  public record Sky(
      @Nullable Instant at,
      long live,
      long coasting,
      long lost,
      long watched,
      long forgotten,
      long refused,
      boolean whole) {}

  /**
   * One aircraft, merged from all feeds. Heights, speed, track and climb rate are null if they have
   * not been reported for 15 seconds, or for the feed's limit for coasting if that is longer.
   *
   * @param id the transponder address, or {@code feed/number}
   * @param source the feed that supplied the position
   * @param ageMs the time since its last report of any kind
   * @param placeAgeMs the age of the position
   * @param pressureFt the pressure altitude at 1013.25 hPa, never a geometric height
   * @param geometricFt the height above the WGS 84 ellipsoid
   * @param clearedFt the cleared or selected level
   * @param leftOut the number of implausible positions and heights that were discarded
   * @param repeated the number of positions that repeated the previous one while the aircraft was
   *     flying
   * @param doubt why the position is doubtful; null if it is trusted
   * @param delayMs how much older than {@code placeAgeMs} the position is, unless the clock of its
   *     feed is wrong; null if the feed is timely
   * @param emergency the emergency that the aircraft reports; otherwise null
   */
  public record Track(
      String id,
      @Nullable String callsign,
      @Nullable String squawk,
      String source,
      TrackState state,
      long ageMs,
      @Nullable Long latNanodegrees,
      @Nullable Long lngNanodegrees,
      @Nullable Long placeAgeMs,
      @Nullable Integer pressureFt,
      @Nullable Integer geometricFt,
      @Nullable Integer clearedFt,
      @Nullable Integer speedKnots,
      @Nullable Integer trackDegrees,
      @Nullable Integer climbFpm,
      boolean onGround,
      int leftOut,
      int repeated,
      @Nullable TrackDoubt doubt,
      @Nullable Long delayMs,
      @Nullable TrackEmergency emergency) {
    /** The age of a position above which a prediction is uncertain or impossible. */
    public static final long PREDICTION_AGE_MAX_MS = 15_000;

    /**
     * Returns whether the position is too old for an exact prediction. A live track is then checked
     * with growing uncertainty, and any other not at all.
     */
    public boolean tooOldToPredict() {
      return state != TrackState.LIVE || (placeAgeMs != null && placeAgeMs > PREDICTION_AGE_MAX_MS);
    }
  }

  /**
   * An alert about a predicted or actual loss of separation between two aircraft.
   *
   * @param number the alert's number at this node, which is stable across restarts
   * @param begins when separation was lost or, if it has not been lost, when the loss is predicted
   *     to begin
   * @param closestMm the horizontal distance at the closest point of the alert
   * @param closestFt the vertical distance at that moment
   * @param life the actions that officers have taken on the alert
   * @param heights how the heights were compared; null for alerts that were stored by release 0.2.0
   * @param closestApproach when the aircraft are predicted to be closest; null unless they converge
   * @param contactLost null unless the alert is {@code PAST} because sight of an aircraft was lost
   * @param joinable the id of the aircraft that an officer may want to make a member of the other's
   *     flight, because that one is this party's and they move alike; otherwise null
   * @param occurrence how the to-do list knows it; null in the history that an earlier release
   *     stored
   */
  public record Alert(
      long number,
      AlertState state,
      Aircraft first,
      Aircraft second,
      AlertCause cause,
      Instant raised,
      Instant last,
      Instant begins,
      long closestMm,
      int closestFt,
      Life life,
      @Nullable AlertHeights heights,
      @Nullable Instant closestApproach,
      @Nullable ContactLoss contactLost,
      @Nullable String joinable,
      @Nullable DangerOccurrence occurrence) {
    /**
     * Returns the alert's key in the to-do list. The key changes whenever the alert sounds again.
     */
    public String itemKey() {
      return occurrence == null ? "traffic:" + number : occurrence.key();
    }
  }

  /**
   * The end of an alert whose aircraft were not seen to part or land. The danger may still exist.
   *
   * @param aircraft the call signs, or else the ids, of the aircraft that are no longer seen
   * @param source the feed or the party that last supplied their positions
   * @param since when the outage was detected. All alerts that one outage ended have the same
   *     source and time.
   */
  public record ContactLoss(List<String> aircraft, String source, Instant since) {}

  /**
   * The actions that officers have taken on a traffic alert.
   *
   * @param accepted when the alert was acknowledged
   * @param nuisance when the alert was marked as a nuisance
   * @param warned when a WARNING about the alert was sent to the other parties
   * @param warning the id of that WARNING
   * @param warningAccepted when an officer of every other party had acknowledged that WARNING
   */
  public record Life(
      AlertAlarm alarm,
      @Nullable Instant accepted,
      @Nullable String acceptedBy,
      @Nullable Instant nuisance,
      @Nullable String nuisanceBy,
      @Nullable Instant warned,
      @Nullable String warnedBy,
      @Nullable String warning,
      @Nullable Instant warningAccepted,
      @Nullable String warningAcceptedBy) {}

  /**
   * One of the two aircraft in an alert.
   *
   * @param own whether it flies one of this party's notices
   * @param doubt why its position is doubtful; null if it is trusted
   * @param formation the same id for all aircraft that fly together; null if it flies alone
   */
  public record Aircraft(
      String id,
      @Nullable String callsign,
      @Nullable Integer pressureFt,
      boolean own,
      @Nullable TrackDoubt doubt,
      @Nullable String formation) {
    /** Creates an aircraft that flies alone. */
    public Aircraft(
        String id,
        @Nullable String callsign,
        @Nullable Integer pressureFt,
        boolean own,
        @Nullable TrackDoubt doubt) {
      this(id, callsign, pressureFt, own, doubt, null);
    }

    /** Returns the id of its formation, or its own if it flies alone. */
    public String formationOrId() {
      return formation == null ? id : formation;
    }

    /** Creates an aircraft whose position is trusted. */
    public Aircraft(
        String id, @Nullable String callsign, @Nullable Integer pressureFt, boolean own) {
      this(id, callsign, pressureFt, own, null);
    }
  }

  /** The number of a feed's records that were rejected for one reason. */
  public record Count(String reason, long count) {}
}
