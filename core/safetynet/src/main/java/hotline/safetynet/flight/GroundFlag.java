package hotline.safetynet.flight;

import hotline.traffic.track.Track;
import hotline.traffic.track.Tracks;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the ground flag of a slow, airborne aircraft shows a landing. Some transponders
 * derive the flag from the speed, and so set it in a hover. A flag that appears while the aircraft
 * is in sight therefore counts only at ground level or after a descent. This class is not
 * thread-safe.
 */
final class GroundFlag {
  /** How long before its landing an aircraft must have descended. */
  private static final long FINAL_DESCENT_US = 300_000_000;

  /** What the aircraft was doing when the flag appeared. */
  private enum Onset {
    /** The aircraft was out of sight, and may have descended unseen. */
    UNSEEN,
    AT_SPEED,
    IN_HOVER
  }

  private Onset onset = Onset.UNSEEN;
  private long sinceUs;

  /** Notes a new report, given what was known before it. */
  void update(LastSeen before, Track next) {
    long gapUs = next.lastUs() - before.heardUs();
    if (next.onGround() && !before.onGround()) {
      sinceUs = next.lastUs();
      onset =
          gapUs > Tracks.HELD_US
              ? Onset.UNSEEN
              : next.hasLanded() ? Onset.IN_HOVER : Onset.AT_SPEED;
    } else if (gapUs > Tracks.LOST_US) {
      onset = Onset.UNSEEN;
    }
  }

  /** Notes that the flag is set although the aircraft is known to be in the air. */
  void refute() {
    onset = Onset.IN_HOVER;
  }

  /**
   * Returns whether the flag shows a landing.
   *
   * @param hasHeight whether a feed still reports a height. Unless that height is low, it shows
   *     that a hover continues.
   */
  boolean showsLanding(
      LastSeen seen, boolean hasHeight, @Nullable PositionFix departure, Airfields airfields) {
    PositionFix fix = seen.fix();
    return onset == Onset.UNSEEN
        || fix == null
        || !seen.isTrusted()
        || ExpectedLosses.isAtGroundLevel(fix, departure, airfields)
        || (seen.hasDescendedWithin(FINAL_DESCENT_US)
            && (onset == Onset.AT_SPEED
                || !hasHeight
                || ExpectedLosses.isLow(fix, departure, airfields)));
  }

  /**
   * Returns whether a hovering aircraft fell silent so soon after the flag appeared that its track
   * still held a height from before.
   */
  boolean precededShutdown(LastSeen seen) {
    return onset == Onset.IN_HOVER && seen.onGround() && seen.heardUs() - sinceUs <= Tracks.HELD_US;
  }
}
