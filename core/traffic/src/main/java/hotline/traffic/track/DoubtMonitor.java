package hotline.traffic.track;

import hotline.traffic.report.AircraftLimits;
import hotline.traffic.report.Quality;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Collects the evidence against the positions of one aircraft in one source, and remembers the last
 * state that was trusted. Doubt ends only with new positions, never by silence. This class is not
 * thread-safe.
 */
final class DoubtMonitor {
  /** The NIC (0.6 NM) or NACp (0.3 NM) from which satellite navigation counts as working. */
  private static final int GOOD_CATEGORY_MIN = 6;

  /** The NIC (4 NM) or NACp (2 NM) up to which it counts as failed, if it worked earlier. */
  private static final int FAILED_CATEGORY_MAX = 3;

  private static final int FAILED_POSITIONS_NEEDED = 2;

  /** Only a balloon or a very light aircraft is slower than this at such a level. */
  static final double SLOW_KNOTS = 100;

  /**
   * The strongest wind that is allowed for. An orbit changes the ground speed by twice the wind.
   */
  private static final double WIND_MAX_KNOTS = 110;

  private static final double FAST_KNOTS = 250;
  private static final double HIGH_FT = 25_000;
  private static final double STEEP_FPM = 3_000;

  /** How long doubt outlasts its evidence. */
  private static final long HOLD_US = 15_000_000;

  /** How long a jump is held against a source that neither returns nor is confirmed. */
  private static final long JUMP_HOLD_US = 600_000_000;

  private static final long CONTRADICTION_HOLD_US = 60_000_000;

  /** How long the aircraft is assumed to fly on from its last trusted state. */
  private static final long DEAD_RECKONING_MAX_US = 180_000_000;

  /** The largest error of a position that is still taken for a return from a false one. */
  private static final double RETURN_TOLERANCE_M = 3 * 1852;

  // Unseen, an aircraft may have flown this much faster than it does before and afterwards.
  private static final double SPEED_FACTOR_MAX = 1.25;
  private static final double MEAN_ACCELERATION_MPS2 = 0.5;

  private static final long NEVER = Long.MIN_VALUE / 2;

  private boolean hadAnyIntegrity;
  private boolean hadGoodNic;
  private boolean hadGoodNacp;
  private int failedPositions;
  private boolean wasFastAndHigh;
  private long positionUs;
  private long integrityLostUs = NEVER;
  private long tooSlowUs = NEVER;
  private long falseVelocityUs = NEVER;
  private long jumpUs = NEVER;
  private long contradictedUs = NEVER;
  private long suspectUs = NEVER;

  /** Whether the navigation has failed, so that the first sound position must be judged. */
  private boolean isJammed;

  /** Whether the last jump led away from a trusted path, which no claim of integrity excuses. */
  private boolean hasLeftTrustedPath;

  private @Nullable Kinematics lastTrusted;
  private long lastTrustedUs;

  /**
   * Judges a new position.
   *
   * @param knots the higher of the reported and the derived ground speed
   */
  void update(
      Kinematics state, long timeUs, Quality quality, double knots, boolean isVelocityFalse) {
    positionUs = timeUs;
    boolean wasFailing = failedPositions > 0 || hasLostIntegrity();
    suspectUs = quality.suspect() ? timeUs : suspectUs;
    updateIntegrity(quality);
    if (isJammed && failedPositions == 0) {
      isJammed = false;
      if (!canHaveFlownTo(state)) {
        jumpUs = timeUs;
      } else if (!hasLeftTrustedPath && wasFailing) {
        jumpUs = NEVER;
      }
    }
    if (state.pressureFt() > HIGH_FT) {
      wasFastAndHigh |= knots > SLOW_KNOTS + 2 * WIND_MAX_KNOTS;
      if (wasFastAndHigh && knots < SLOW_KNOTS && Math.abs(state.climbFps()) * 60 < STEEP_FPM) {
        tooSlowUs = timeUs;
      }
    } else if (knots > SLOW_KNOTS && state.pressureFt() < HIGH_FT) {
      // The aircraft has descended, so it may land and then report a garbled height.
      wasFastAndHigh = false;
    }
    if (isVelocityFalse) {
      falseVelocityUs = timeUs;
    }
    if (failedPositions == 0 && doubt() == null && state.hasVelocity()) {
      lastTrusted = state;
      lastTrustedUs = timeUs;
    }
  }

  /** Notes that the aircraft has been heard without a position, as it is under jamming. */
  void onPositionsResumed() {
    isJammed = true;
  }

  private boolean canHaveFlownTo(Kinematics state) {
    if (lastTrusted == null) {
      return true;
    }
    double seconds = (positionUs - lastTrustedUs) / 1e6;
    double speedMps =
        SPEED_FACTOR_MAX * Math.max(lastTrusted.speedMps(), state.speedMps())
            + MEAN_ACCELERATION_MPS2 * seconds;
    return state.distanceM(lastTrusted)
        <= RETURN_TOLERANCE_M + Math.min(speedMps, AircraftLimits.FASTEST_MPS) * seconds;
  }

  /** A transponder that has stated neither a good category nor its version may merely be old. */
  private void updateIntegrity(Quality quality) {
    hadAnyIntegrity |= !Objects.equals(quality.nic(), 0);
    hadGoodNic |= isGood(quality.nic());
    hadGoodNacp |= isGood(quality.nacp());
    boolean hasFailed =
        (hadGoodNic && isFailed(quality.nic()))
            || (hadGoodNacp && isFailed(quality.nacp()))
            || (quality.integrityLost() && !isGood(quality.nic()));
    failedPositions = hasFailed ? Math.min(failedPositions + 1, FAILED_POSITIONS_NEEDED) : 0;
    if (failedPositions == FAILED_POSITIONS_NEEDED) {
      integrityLostUs = positionUs;
      isJammed = true;
      if (!hadAnyIntegrity) {
        // The earlier positions were trusted only because the version was not known yet.
        lastTrusted = null;
        hasLeftTrustedPath = false;
      }
    }
  }

  private static boolean isGood(@Nullable Integer category) {
    return category != null && category >= GOOD_CATEGORY_MIN;
  }

  private static boolean isFailed(@Nullable Integer category) {
    return category != null && category <= FAILED_CATEGORY_MAX;
  }

  /**
   * Judges a jump, and returns whether it casts doubt. It does not if it ends a false position: the
   * aircraft returns towards its last trusted path or regains a possible speed, at a place that it
   * can have reached.
   *
   * @param from where the aircraft would be without the jump
   */
  boolean judgeJump(Kinematics from, Kinematics to, double knots, long timeUs) {
    boolean isRecovery = isHeld(tooSlowUs, HOLD_US) && knots > FAST_KNOTS;
    if (lastTrusted != null && doubt() != null) {
      double seconds = (timeUs - lastTrustedUs) / 1e6;
      Kinematics expected = lastTrusted.after(seconds);
      isRecovery |= to.distanceM(expected) < from.distanceM(expected) / 2;
      isRecovery &=
          to.distanceM(lastTrusted) <= RETURN_TOLERANCE_M + AircraftLimits.FASTEST_MPS * seconds;
    }
    Kinematics onPath = deadReckoned(timeUs);
    hasLeftTrustedPath =
        !isRecovery
            && onPath != null
            && (!hasLostIntegrity()
                || hasLeftTrustedPath
                || to.distanceM(onPath) > from.distanceM(onPath) + RETURN_TOLERANCE_M);
    isJammed |= hasLostIntegrity();
    jumpUs = isRecovery ? NEVER : timeUs;
    return !isRecovery;
  }

  /** Withdraws a jump, because another source or a second aircraft explains it. */
  void excuseJump() {
    jumpUs = NEVER;
  }

  void setContradicted(boolean isContradicted) {
    contradictedUs = isContradicted ? positionUs : NEVER;
  }

  /** Returns the doubt that follows from this source's reports alone. */
  @Nullable Doubt ownDoubt() {
    if (isHeld(jumpUs, JUMP_HOLD_US)) {
      return Doubt.JUMP;
    }
    if (isHeld(tooSlowUs, HOLD_US) || isHeld(falseVelocityUs, 0)) {
      return Doubt.IMPOSSIBLE_MOTION;
    }
    if (isHeld(suspectUs, HOLD_US)) {
      return Doubt.SUSPECT;
    }
    return hasLostIntegrity() ? Doubt.INTEGRITY_LOST : null;
  }

  @Nullable Doubt doubt() {
    Doubt own = ownDoubt();
    return own == null && isHeld(contradictedUs, CONTRADICTION_HOLD_US) ? Doubt.CONTRADICTED : own;
  }

  /** Returns whether a false position hides an aircraft that was in flight moments ago. */
  boolean hasJustBeenDisplaced() {
    return (isHeld(jumpUs, JUMP_HOLD_US) || isHeld(tooSlowUs, HOLD_US))
        && lastTrusted != null
        && isHeld(lastTrustedUs, DEAD_RECKONING_MAX_US);
  }

  boolean hasLostIntegrity() {
    return isHeld(integrityLostUs, HOLD_US);
  }

  private boolean isHeld(long evidenceUs, long holdUs) {
    return positionUs - evidenceUs <= holdUs;
  }

  /** Returns the last trusted state, extrapolated to the given time; null if it is too old. */
  @Nullable Kinematics deadReckoned(long nowUs) {
    return lastTrusted == null || nowUs - lastTrustedUs > DEAD_RECKONING_MAX_US
        ? null
        : lastTrusted.after((nowUs - lastTrustedUs) / 1e6);
  }

  /** Returns the evidence against a track, with its times increased by the offset. */
  DoubtEvidence toEvidence(SourceTrack track, long offsetUs) {
    return new DoubtEvidence(
        track.key,
        track.feed,
        track.sensor,
        positionUs + offsetUs,
        jumpUs == NEVER ? null : jumpUs + offsetUs,
        hasLostIntegrity(),
        wasFastAndHigh,
        lastTrusted,
        lastTrustedUs + offsetUs);
  }

  /** Continues from stored evidence, at the time of the source's first report. */
  void restore(DoubtEvidence evidence, long timeUs) {
    jumpUs = Objects.requireNonNullElse(evidence.jumpUs(), NEVER);
    wasFastAndHigh = evidence.wasFastAndHigh();
    lastTrusted = evidence.lastTrusted();
    lastTrustedUs = evidence.lastTrustedUs();
    hadAnyIntegrity = lastTrusted != null;
    hasLeftTrustedPath = lastTrusted != null && jumpUs != NEVER;
    isJammed = evidence.hasLostIntegrity();
    if (evidence.hasLostIntegrity()) {
      hadGoodNic = true;
      hadGoodNacp = true;
      integrityLostUs = timeUs;
    }
  }
}
