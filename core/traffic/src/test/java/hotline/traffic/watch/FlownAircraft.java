package hotline.traffic.watch;

import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * An aircraft of the closed-loop oracle. It flies in small steps on a plane at the equator, and
 * shares no geometry with the product.
 */
final class FlownAircraft {
  static final double METRES_PER_NM = 1852;
  private static final double MPS_PER_KNOT = METRES_PER_NM / 3600;
  private static final double VERTICAL_ACCELERATION_FPS2 = 8;

  /** The state of an aircraft at one instant. */
  record State(
      double eastM, double northM, double feet, double knots, double trackDegrees, double fpm) {
    /** Returns the state after straight flight, or before it if the time is negative. */
    State after(double seconds) {
      double metres = knots * MPS_PER_KNOT * seconds;
      double radians = Math.toRadians(trackDegrees);
      return new State(
          eastM + metres * Math.sin(radians),
          northM + metres * Math.cos(radians),
          feet + fpm / 60 * seconds,
          knots,
          trackDegrees,
          fpm);
    }

    State displaced(double moreEastM, double moreNorthM, double moreFeet) {
      return new State(
          eastM + moreEastM, northM + moreNorthM, feet + moreFeet, knots, trackDegrees, fpm);
    }

    double distanceNm(State other) {
      double east = eastM - other.eastM;
      double north = northM - other.northM;
      return Math.sqrt(east * east + north * north) / METRES_PER_NM;
    }

    Track toTrack(String id, long nowUs, boolean hasPressureAltitude) {
      int heightFt = (int) Math.round(feet);
      return new Track(
          id,
          null,
          null,
          "feed",
          Track.State.LIVE,
          nowUs,
          new Place(Math.round(northM / 110_574.3 * 1e9), Math.round(eastM / 111_319.5 * 1e9)),
          nowUs,
          hasPressureAltitude ? heightFt : null,
          heightFt,
          null,
          (int) Math.round(knots * 1000),
          Math.floorMod(Math.round(trackDegrees * 1000), 360_000),
          (int) Math.round(fpm),
          false,
          0,
          0);
    }
  }

  /** How long an action takes to reach the controls, and the rates at which it is flown. */
  record Pilot(double delayS, double turnDegreesPerS, double climbFpm) {}

  private final Pilot pilot;
  private final double initialFpm;
  private State state;
  private @Nullable AvoidingAction action;
  private @Nullable AvoidingAction instructed;
  private double targetFt = Double.NaN;
  private double waitS;

  FlownAircraft(State start, Pilot pilot) {
    state = start;
    initialFpm = start.fpm();
    this.pilot = pilot;
  }

  State state() {
    return state;
  }

  /** Passes a new action to the pilot. */
  void instruct(AvoidingAction next) {
    instructed = next;
    waitS = pilot.delayS();
  }

  void fly(double seconds) {
    double track = state.trackDegrees();
    double fpm = state.fpm();
    waitS -= seconds;
    if (waitS <= 0 && !Objects.equals(action, instructed)) {
      // A new action cancels the earlier one, so a change of level ends where the aircraft is.
      targetFt = Double.isNaN(targetFt) ? targetFt : state.feet();
      action = instructed;
    }
    if (action != null && action.isTurn()) {
      double limitDegrees = pilot.turnDegreesPerS() * seconds;
      track +=
          Math.clamp(Math.IEEEremainder(action.target() - track, 360), -limitDegrees, limitDegrees);
    } else if (action != null) {
      targetFt = action.target();
    }
    if (!Double.isNaN(targetFt)) {
      double toGoFt = targetFt - state.feet();
      double limitFpm = Math.max(pilot.climbFpm(), Math.signum(toGoFt) * initialFpm);
      double wantedFpm = Math.clamp(toGoFt * 15, -limitFpm, limitFpm);
      double changeFpm = VERTICAL_ACCELERATION_FPS2 * 60 * seconds;
      fpm += Math.clamp(wantedFpm - fpm, -changeFpm, changeFpm);
    }
    state =
        new State(state.eastM(), state.northM(), state.feet(), state.knots(), track, fpm)
            .after(seconds);
  }
}
