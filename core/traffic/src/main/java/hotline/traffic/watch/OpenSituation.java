package hotline.traffic.watch;

import hotline.traffic.separation.RelativeMotion;
import hotline.traffic.track.Contacts;
import hotline.traffic.track.Contacts.Status;
import hotline.traffic.track.LostContact;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The mutable state of a situation, or of a prediction that is not confirmed yet. */
final class OpenSituation {
  /** How long a prediction may lapse before its situation becomes past. */
  private static final long PREDICTION_LAPSE_US = 5_000_000;

  /** The same if a velocity is derived from positions, which one outlier distorts for this long. */
  private static final long DERIVED_LAPSE_US = 20_000_000;

  // Slower closures, below about 6 kt and 300 ft/min, are the noise of aircraft in formation.
  private static final double CLOSURE_MIN_MPS = 3;
  private static final double CLOSURE_MIN_FPS = 5;

  /** The order in which situations are kept if there are too many. */
  static final Comparator<OpenSituation> RETENTION_ORDER =
      Comparator.comparing((OpenSituation each) -> each.isPast() && each.lostContact == null)
          .thenComparing(each -> !each.involvesOwn)
          .thenComparing(each -> !each.isTrusted)
          .thenComparing(OpenSituation::isPast)
          .thenComparingLong(each -> each.lossStartUs);

  final PairAlertState alertState;
  final CourseTracker course;

  /** Whether the situation last applied to two trusted states. */
  boolean isTrusted;

  boolean involvesOwn;

  /** Whether heights have ever been compared, so that an aircraft without one is not seen. */
  boolean restsOnHeights;

  /** The tracks for which the situation last applied. Either can be an alias of its aircraft. */
  TrackIdPair tracks;

  long alertNumber;
  Situation.State state = Situation.State.PREDICTED;
  long lossStartUs;
  @Nullable LostContact lostContact;

  /** When a loss was last predicted or found. Unlike the alert, it is not held during silence. */
  private long lastAppliedUs;

  private long lapseUs = PREDICTION_LAPSE_US;
  private @Nullable Long closestApproachUs;

  private Cause cause = Cause.STRAIGHT;

  /**
   * When the minima were last found or predicted to be lost, which a threat alone does not imply.
   */
  private long lastInfringedUs = Long.MIN_VALUE;

  private Approach closest = new Approach(0, Long.MAX_VALUE, 0);
  private boolean wasLostAtClosest;
  private HeightBasis heightBasis = HeightBasis.PRESSURE;

  OpenSituation(TrackIdPair tracks, CourseTracker course, long timeUs) {
    this.course = course;
    this.tracks = tracks;

    alertState = new PairAlertState(timeUs);
  }

  boolean isPast() {
    return state == Situation.State.PAST;
  }

  /** Returns whether an alert was raised, and has not been seen to end. */
  boolean isUnresolved() {
    return alertState.isRaised() && (!isPast() || lostContact != null);
  }

  /**
   * Ends the alert if its prediction has lapsed. The alert remains active while an aircraft is
   * overdue, because silence does not mean that the conflict has ended.
   *
   * @param ids the aircraft that must be seen for the alert to end
   * @param isSilent whether the position of either aircraft is too old for a prediction
   */
  void review(List<String> ids, Contacts contacts, boolean isSilent, long nowUs) {
    if (lostContact != null
        && (contacts.isRegained(lostContact)
            || (!restsOnHeights
                && lostContact.tracks().stream()
                    .allMatch(
                        id -> contacts.horizontalStatusOf(id, lastAppliedUs) == Status.SEEN)))) {
      lostContact = null;
    }
    // A prediction that is not renewed must not rank as the soonest one for ever.
    if (closestApproachUs != null && closestApproachUs < nowUs) {
      closestApproachUs = null;
    }
    boolean hasLapsed = nowUs - alertState.lastPredictedUs() > lapseUs;
    if (alertState.isRaised() && !isPast()) {
      List<Status> statuses =
          ids.stream()
              .map(id ->
                  restsOnHeights
                      ? contacts.statusOf(id, lastAppliedUs)
                      : contacts.horizontalStatusOf(id, lastAppliedUs))
              .toList();
      if (!statuses.contains(Status.ACCOUNTED_FOR)) {
        if (statuses.contains(Status.LOST)) {
          lostContact = contacts.describeLoss(ids);
          hasLapsed = true;
        } else if (isSilent || (hasLapsed && statuses.contains(Status.OVERDUE))) {
          alertState.keepActive(nowUs);
          hasLapsed = false;
        }
      }
    }
    if (hasLapsed) {
      state = Situation.State.PAST;
    }
  }

  void recordPrediction(Predictor.Prediction predicted, long nowUs, long lastUpdateUs) {
    lastAppliedUs = nowUs;
    lostContact = null;
    alertState.recordPrediction(predicted, nowUs, lastUpdateUs);
    if (state != Situation.State.CURRENT) {
      lossStartUs = nowUs + Math.round(predicted.secondsUntilLoss() * 1e6);
      cause = predicted.cause();
    }
  }

  /** Records that separation is lost, which raises the alert whatever was predicted. */
  private void recordLoss(long nowUs) {
    lastAppliedUs = nowUs;
    lostContact = null;
    if (state != Situation.State.CURRENT) {
      lossStartUs = nowUs;
    }
    state = Situation.State.CURRENT;
    if (alertState.isRaised()) {
      alertState.keepActive(nowUs);
    } else {
      alertState.raiseAlert(nowUs, nowUs, Cause.CURRENT);
      cause = Cause.CURRENT;
    }
  }

  /** Records when the aircraft will be closest, given their present relative motion per second. */
  void recordApproach(RelativeMotion motion, int lookAheadS, long nowUs) {
    double horizontalS = motion.nearest(0, lookAheadS);
    double inS = -1;
    if (horizontalS > 0
        && motion.horizontalM(0) - motion.horizontalM(horizontalS)
            > CLOSURE_MIN_MPS * horizontalS) {
      inS = horizontalS;
    } else if (motion.above() * motion.climb() < 0 && Math.abs(motion.climb()) > CLOSURE_MIN_FPS) {
      inS = -motion.above() / motion.climb();
    }
    long atUs = nowUs + Math.round(inS * 1e6);
    if (state == Situation.State.PREDICTED) {
      closestApproachUs = Math.max(atUs, lossStartUs);
    } else {
      closestApproachUs = inS < 0 ? null : atUs;
    }
  }

  /** Returns whether a slow track has not reported since the situation last applied. */
  boolean awaitsReportOf(Reading first, Reading second) {
    return Stream.of(first, second)
        .anyMatch(each ->
            each.kind() == Reading.Kind.EXTRAPOLATED && each.track().placeUs() <= lastAppliedUs);
  }

  boolean hasInfringedAt(long nowUs) {
    return lastInfringedUs == nowUs;
  }

  boolean hasEverInfringed() {
    return lastInfringedUs != Long.MIN_VALUE;
  }

  boolean hasAppliedAt(long nowUs) {
    return lastAppliedUs == nowUs;
  }

  Situation toSituation() {
    return new Situation(
        alertNumber,
        tracks.first(),
        tracks.second(),
        state,
        cause,
        alertState.raisedAtUs(),
        alertState.lastPredictedUs(),
        lossStartUs,
        closest.horizontalMm(),
        closest.verticalFt(),
        heightBasis,
        closestApproachUs,
        lostContact);
  }

  void recordState(boolean isLost, boolean infringes, long nowUs) {
    lastInfringedUs = infringes ? nowUs : lastInfringedUs;
    if (isLost) {
      recordLoss(nowUs);
    } else {
      state = Situation.State.PREDICTED;
    }
  }

  /**
   * Notes on which readings the conflict rests, and how close their tracks came in the last {@code
   * sinceS} seconds.
   */
  void recordReadings(ComparedPair pair, double sinceS) {
    Reading first = pair.first();
    Reading second = pair.second();
    isTrusted = first.isTrusted() && second.isTrusted();
    boolean isDerived =
        first.track().speedMilliknots() == null || second.track().speedMilliknots() == null;
    lapseUs = isDerived ? DERIVED_LAPSE_US : PREDICTION_LAPSE_US;
    restsOnHeights |= pair.basis() != HeightBasis.UNKNOWN;
    boolean lacksHeight = first.shown().hasNoHeight() || second.shown().hasNoHeight();
    heightBasis = lacksHeight ? HeightBasis.UNKNOWN : pair.basis();
    boolean isLost = state == Situation.State.CURRENT;
    Approach point =
        RelativePath.closest(pair.shownMotion(), isLost && wasLostAtClosest ? -sinceS : 0, 0, 0);
    // A point at which separation was lost is worse than any at which it was not.
    if (isLost == wasLostAtClosest
        ? point.weightedDistanceM() < closest.weightedDistanceM()
        : isLost) {
      closest = point;
      wasLostAtClosest = isLost;
    }
  }
}
