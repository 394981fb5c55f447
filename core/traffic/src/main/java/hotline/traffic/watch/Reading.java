package hotline.traffic.watch;

import hotline.traffic.separation.RelativeMotion;
import hotline.traffic.track.Doubt;
import hotline.traffic.track.Kinematics;
import hotline.traffic.track.Track;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One state that the aircraft of a track may have. The watch checks every reading, so that a false
 * or late source cannot hide a conflict.
 *
 * @param shown the state that the track itself shows, or this reading's if the track has none
 */
record Reading(Track track, Kind kind, AircraftSnapshot state, AircraftSnapshot shown) {
  private static final double AS_ONE_MPS = 10;
  private static final double POINT_DIAMETER_M = 5 * 1852;
  private static final double COINCIDENT_M = 100;

  /** Above this height, a group that is slower than {@link #CIRCLING_MPS} is not truly flying. */
  private static final double CIRCLING_ABOVE_FT = 15_000;

  private static final double CIRCLING_MPS = 45;

  enum Kind {
    SHOWN,
    /** The straight continuation of a slow track whose position has become old. */
    EXTRAPOLATED,
    /** One of {@link hotline.traffic.track.TrackAssessment#alternatives}. */
    ALTERNATIVE,
    /** Where the aircraft is now if the old timestamps of its feed are true. */
    IF_LATE,
    /** The reported position of an aircraft that has no height. */
    ANY_LEVEL
  }

  /** Adds the readings of a track other than the one that it shows. */
  static void addOthers(Track track, @Nullable AircraftSnapshot shown, List<Reading> into) {
    for (Kinematics each : track.assessment().alternatives()) {
      AircraftSnapshot state = toSnapshot(each, shown);
      if (state != null) {
        into.add(new Reading(track, Kind.ALTERNATIVE, state, shown == null ? state : shown));
      }
    }
    if (shown != null && shown.hasNoHeight()) {
      into.add(new Reading(track, Kind.ANY_LEVEL, shown, shown));
    }
    if (shown != null && mayBeLate(track)) {
      AircraftSnapshot now = shown.extrapolatedBy(track.assessment().delayUs() / 1e6);
      into.add(new Reading(track, Kind.IF_LATE, now, shown));
    }
  }

  /** A track that is known to be late already shows its extrapolated position. */
  private static boolean mayBeLate(Track track) {
    return track.assessment().delayUs() > 0 && track.doubt() != Doubt.LATE;
  }

  /** Converts a state. If it has no height, that of the track is used. */
  private static @Nullable AircraftSnapshot toSnapshot(
      Kinematics motion, @Nullable AircraftSnapshot shown) {
    double feet = motion.anyHeightFt();
    AircraftSnapshot state =
        new AircraftSnapshot(
            motion.latDegrees(),
            motion.lngDegrees(),
            feet,
            motion.speedMps(),
            Math.atan2(motion.eastMps(), motion.northMps()),
            motion.climbFps(),
            motion.climbFps(),
            0,
            Double.NaN);
    if (!Double.isNaN(feet)) {
      return state.withHeight(feet, Double.isNaN(motion.pressureFt()), motion.geometricFt() - feet);
    }
    return shown == null
        ? null
        : state.withHeight(shown.heightFt(), shown.geometricOnly(), shown.geometricOffsetFt());
  }

  /** Returns whether this is the state that the aircraft's main track shows. */
  boolean isMain() {
    return kind == Kind.SHOWN && track.assessment().aliasOf() == null;
  }

  /**
   * Returns whether two readings can be two aircraft at one instant. They cannot if they belong to
   * one aircraft, or if they explain one feed's timestamps differently.
   */
  boolean isComparableWith(Reading other) {
    if (track.mainId().equals(other.track.mainId())) {
      return false;
    }
    if (mayBeLate(track) && mayBeLate(other.track) && track.source().equals(other.track.source())) {
      return (kind == Kind.IF_LATE) == (other.kind == Kind.IF_LATE);
    }
    return true;
  }

  /**
   * Returns whether both readings are one spoofer's point: they have jumped to the same place, and
   * move as one or circle there impossibly slowly. A stranger that flies beside this party's
   * aircraft may be intercepting it, so those two must coincide.
   */
  boolean isSamePointAs(Reading other, boolean involvesOwn) {
    if (!isAtCommonPoint() || !other.isAtCommonPoint()) {
      return false;
    }
    RelativeMotion motion = state.relativeTo(other.state);
    boolean circle =
        state.heightFt() > CIRCLING_ABOVE_FT
            && Math.max(state.speedMps(), other.state.speedMps()) < CIRCLING_MPS;
    return motion.horizontalM(0) <= (involvesOwn && !circle ? COINCIDENT_M : POINT_DIAMETER_M)
        && (circle || Math.hypot(motion.vxM(), motion.vyM()) <= AS_ONE_MPS);
  }

  /** Returns whether this state is known to be the present one, and is not merely possible. */
  boolean isTrusted() {
    return isMain() && !track.isDoubtful() && !mayBeLate(track) && !track.assessment().isSlow();
  }

  /** Returns whether this state can show a loss. An extrapolated one can only continue it. */
  boolean showsLoss(boolean wasLost) {
    return kind == Kind.SHOWN || (wasLost && kind == Kind.EXTRAPOLATED);
  }

  /** Returns how far the aircraft may be from this state at the given time. */
  Uncertainty uncertaintyAt(long nowUs) {
    return uncertaintyAfter(nowUs - track.placeUs());
  }

  /**
   * Returns the uncertainty that is reached just before a report, and is never below the present.
   */
  Uncertainty largestUncertainty() {
    return uncertaintyAfter(track.assessment().slowIntervalUs());
  }

  private Uncertainty uncertaintyAfter(long ageUs) {
    return track.assessment().isSlow()
        ? Uncertainty.of(state, ageUs + track.assessment().delayUs())
        : Uncertainty.NONE;
  }

  private boolean isAtCommonPoint() {
    return kind != Kind.ALTERNATIVE && track.doubt() == Doubt.COMMON_POINT;
  }
}
