package hotline.traffic.watch;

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
  enum Kind {
    SHOWN,
    /** One of {@link hotline.traffic.track.TrackAssessment#alternatives}. */
    ALTERNATIVE,
    /** Where the aircraft is now if the old timestamps of its feed are true. */
    IF_LATE
  }

  /** Adds the readings of a track other than the one that it shows. */
  static void addOthers(Track track, @Nullable AircraftSnapshot shown, List<Reading> into) {
    for (Kinematics each : track.assessment().alternatives()) {
      AircraftSnapshot state = toSnapshot(each, shown);
      if (state != null) {
        into.add(new Reading(track, Kind.ALTERNATIVE, state, shown == null ? state : shown));
      }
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
   * one aircraft, if they explain one feed's timestamps differently, or if both are the point to
   * which several aircraft have jumped.
   */
  boolean isComparableWith(Reading other) {
    if (track.mainId().equals(other.track.mainId())) {
      return false;
    }
    if (mayBeLate(track) && mayBeLate(other.track) && track.source().equals(other.track.source())) {
      return (kind == Kind.IF_LATE) == (other.kind == Kind.IF_LATE) && !areAtCommonPoint(other);
    }
    return !areAtCommonPoint(other);
  }

  private boolean areAtCommonPoint(Reading other) {
    return isAtCommonPoint() && other.isAtCommonPoint();
  }

  private boolean isAtCommonPoint() {
    return kind != Kind.ALTERNATIVE && track.doubt() == Doubt.COMMON_POINT;
  }
}
