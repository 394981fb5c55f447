package hotline.airspace.conformance;

import hotline.airspace.Volume;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether one aircraft conforms to its notice, as sightings arrive.
 *
 * <p>The verdict has hysteresis, so that jitter smaller than the tolerance does not change it. An
 * aircraft becomes outside when it exceeds the tolerance, and inside again when it is within a
 * volume. An aircraft that is first seen between the two limits is outside. While its height is
 * unknown it is neither, and its time outside keeps accumulating until it is seen inside.
 *
 * <p>An aircraft is leaving if it is inside, but would exceed the tolerance, in space or in time,
 * within {@link #AHEAD_S} seconds on its present course. This is reported once the prediction has
 * persisted for {@link #LEAVING_CONFIRMATION_US}, or immediately if at most {@link
 * #IMMEDIATE_WARNING_THRESHOLD_S} seconds remain. It continues to be reported for {@link
 * #LEAVING_HOLD_US} after the last such prediction.
 *
 * <p>This class is not thread-safe.
 */
public final class Conformance {
  /**
   * How far ahead, in seconds, an aircraft's exit from its volumes is predicted. Over longer times,
   * turns and climbs make straight-line prediction unreliable.
   */
  public static final int AHEAD_S = 60;

  private static final int IMMEDIATE_WARNING_THRESHOLD_S = 10;
  private static final int PREDICTION_STEP_S = 5;
  private static final long LEAVING_CONFIRMATION_US = 3_000_000;
  private static final long LEAVING_HOLD_US = 5_000_000;
  private static final long NEVER_US = Long.MIN_VALUE / 2;

  private @Nullable Boolean lastKnownOutside;
  private long outsideSinceUs;
  private long leavingSinceUs = NEVER_US;
  private long lastLeavingPredictionUs = NEVER_US;
  private int predictedSecondsToLeave;
  private boolean leavingConfirmed;

  /** The verdict on whether an aircraft is inside the volumes of its notice. */
  public sealed interface Verdict {
    /**
     * The aircraft is inside one of its volumes, or has strayed from one by no more than the
     * tolerance.
     *
     * @param fit the position of the latest sighting relative to the volumes
     */
    record Inside(Fit fit) implements Verdict {}

    /**
     * The aircraft is inside its volumes, but is predicted to leave them.
     *
     * @param inS the number of seconds until it is outside by more than the tolerance, from 1 to
     *     {@link #AHEAD_S}
     */
    record Leaving(Fit fit, int inS) implements Verdict {}

    /**
     * The aircraft is outside its volumes.
     *
     * @param sinceUs when it was first found to be outside
     */
    record Outside(Fit.Outside fit, long sinceUs) implements Verdict {}

    /**
     * Conformance cannot be determined, because it depends on the aircraft's height, which is
     * unknown.
     *
     * @param outsideSinceUs when the aircraft left its volumes, if it was last known to be outside;
     *     otherwise null
     */
    record NoHeight(@Nullable Long outsideSinceUs) implements Verdict {}
  }

  /**
   * Updates the state with a sighting, which must be later than the previous one, and returns the
   * verdict.
   *
   * @param volumes the volumes of the latest version of the notice; at least one
   */
  public Verdict hear(
      Sighting sighting, List<Volume> volumes, Tolerance tolerance, long datumMarginFeet) {
    return switch (Fit.of(sighting, volumes, tolerance, datumMarginFeet)) {
      case Fit.NoHeight _ -> {
        resetLeaving();
        yield new Verdict.NoHeight(isOutside() ? outsideSinceUs : null);
      }
      case Fit.Outside fit -> {
        if (!isOutside() && (fit.beyond() || lastKnownOutside == null)) {
          lastKnownOutside = true;
          outsideSinceUs = sighting.timeUs();
        }
        if (isOutside()) {
          resetLeaving();
          yield new Verdict.Outside(fit, outsideSinceUs);
        }
        yield insideOrLeavingVerdict(fit, sighting, volumes, tolerance, datumMarginFeet);
      }
      case Fit.Inside fit -> {
        lastKnownOutside = false;
        yield insideOrLeavingVerdict(fit, sighting, volumes, tolerance, datumMarginFeet);
      }
    };
  }

  private boolean isOutside() {
    return Boolean.TRUE.equals(lastKnownOutside);
  }

  private void resetLeaving() {
    leavingSinceUs = NEVER_US;
    lastLeavingPredictionUs = NEVER_US;
    leavingConfirmed = false;
  }

  private Verdict insideOrLeavingVerdict(
      Fit fit, Sighting now, List<Volume> volumes, Tolerance tolerance, long datumMarginFeet) {
    int inS = predictSecondsToLeave(now, volumes, tolerance, datumMarginFeet);
    long nowUs = now.timeUs();
    if (inS > 0) {
      leavingSinceUs = nowUs - lastLeavingPredictionUs > LEAVING_HOLD_US ? nowUs : leavingSinceUs;
      lastLeavingPredictionUs = nowUs;
      predictedSecondsToLeave = inS;
      leavingConfirmed |=
          inS <= IMMEDIATE_WARNING_THRESHOLD_S || nowUs - leavingSinceUs >= LEAVING_CONFIRMATION_US;
    } else if (nowUs - lastLeavingPredictionUs > LEAVING_HOLD_US) {
      resetLeaving();
    }
    return leavingConfirmed
        ? new Verdict.Leaving(fit, predictedSecondsToLeave)
        : new Verdict.Inside(fit);
  }

  /**
   * Predicts in how many seconds the aircraft, on its present course, will be outside its volumes
   * by more than the tolerance. Returns 0 if that does not happen within {@link #AHEAD_S}. An
   * excursion shorter than {@link #PREDICTION_STEP_S} may be missed.
   */
  private static int predictSecondsToLeave(
      Sighting now, List<Volume> volumes, Tolerance tolerance, long datumMarginFeet) {
    if (now.motion() == null) {
      return 0;
    }
    for (int seconds = PREDICTION_STEP_S; seconds <= AHEAD_S; seconds += PREDICTION_STEP_S) {
      if (isBeyondTolerance(now.extrapolated(seconds), volumes, tolerance, datumMarginFeet)) {
        int first = seconds;
        while (first > seconds - PREDICTION_STEP_S + 1
            && isBeyondTolerance(
                now.extrapolated(first - 1), volumes, tolerance, datumMarginFeet)) {
          first--;
        }
        return first;
      }
    }
    return 0;
  }

  private static boolean isBeyondTolerance(
      Sighting predicted, List<Volume> volumes, Tolerance tolerance, long datumMarginFeet) {
    return Fit.of(predicted, volumes, tolerance, datumMarginFeet) instanceof Fit.Outside fit
        && fit.beyond();
  }
}
