package hotline.safetynet.flight;

import hotline.safetynet.flight.Strip.ExpectedLoss;
import hotline.traffic.track.Track;
import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the two ways in which the track of a healthy aircraft ends, and judges how close an
 * aircraft is to the ground.
 */
final class ExpectedLosses {
  private static final double AIRFIELD_RANGE_NM = 5;

  /** The height of a 3° glide path at that range, with an allowance for the day's pressure. */
  private static final int APPROACH_HEIGHT_MAX_FT = 2_000;

  private static final int APPROACH_SPEED_MAX_KNOTS = 200;
  private static final int APPROACH_DESCENT_MAX_FPM = 1_500;
  private static final int GO_AROUND_CLIMB_FPM = 300;

  /** The longest time without a descent in an approach. Otherwise, the aircraft is passing. */
  private static final long DESCENT_AGE_MAX_US = 60_000_000;

  /** The same limit for an aircraft that is flagged as on the ground, and is still rolling out. */
  private static final long ROLL_OUT_MAX_US = 150_000_000;

  /** How far a track is extended, to test whether it leads within {@link #INBOUND_RANGE_NM}. */
  private static final double LOOK_AHEAD_NM = 1.5;

  private static final double INBOUND_RANGE_NM = 4;
  private static final double APRON_RANGE_NM = 2.5;

  /** Allows for the day's pressure in the height of an aircraft on the ground. */
  private static final int APRON_HEIGHT_MAX_FT = 400;

  private static final int TAXI_SPEED_MAX_KNOTS = 30;
  private static final int LEVEL_FPM = 200;

  /** How far a pressure altitude exceeds the elevation in a deep depression. */
  private static final int PRESSURE_ERROR_MAX_FT = 1_000;

  /** The fastest normal descent at the end of a route. A faster one may be out of control. */
  private static final int ROUTE_END_DESCENT_MAX_FPM = 5_000;

  private static final double ROUTE_END_RANGE_NM = 5;
  private static final long ROUTE_END_MARGIN_US = 120_000_000;

  private ExpectedLosses() {}

  /**
   * Returns whether an aircraft without a strip is on a normal approach that is low at an airfield.
   */
  static boolean isLanding(Track track, Airfields airfields) {
    PositionFix fix =
        track.isDoubtful() || track.pressureFt() == null ? null : PositionFix.of(track);
    return fix != null
        && Objects.requireNonNullElse(fix.climbFpm(), 0) < 0
        && hasApproachMotion(fix)
        && heightAboveAirfieldFt(fix, AIRFIELD_RANGE_NM, null, airfields) <= APPROACH_HEIGHT_MAX_FT;
  }

  static boolean mayBeTouchingDown(Track track, Airfields airfields) {
    PositionFix fix = track.isDoubtful() ? null : PositionFix.of(track);
    return fix != null
        && hasApproachMotion(fix)
        && (fix.isSlowerThan(OpenStrip.FLYING_KNOTS) || isLow(fix, null, airfields));
  }

  static boolean isInCircuit(Track track, Airfields airfields) {
    PositionFix fix = track.isDoubtful() ? null : PositionFix.of(track);
    return fix != null
        && fix.isSlowerThan(APPROACH_SPEED_MAX_KNOTS)
        && heightAboveAirfieldFt(fix, AIRFIELD_RANGE_NM, null, airfields) <= APPROACH_HEIGHT_MAX_FT;
  }

  /** Returns why the loss of a strip's track is expected, or null if it is not. */
  static @Nullable ExpectedLoss of(
      Strip strip, AircraftRoles roles, Airfields airfields, long clockOffsetUs) {
    LastSeen seen = strip.seen();
    PositionFix last = seen == null ? null : seen.fix();
    if (seen == null || last == null || !seen.isTrusted() || strip.isUnconfirmed()) {
      return null;
    }
    boolean isRolling =
        seen.onGround() && Objects.requireNonNullElse(last.knots(), 0) >= OpenStrip.FLYING_KNOTS;
    if ((isNormalApproach(seen, last)
            && (isRolling || isInbound(seen, last, strip.ground(), airfields)))
        || (seen.descendedUs() != 0 && isTaxiing(last, strip.ground(), airfields))) {
      return ExpectedLoss.PRESUMED_LANDED;
    }
    if (roles
            .stopOf(strip, clockOffsetUs)
            .filter(each -> each.explainsLossAt(last.atUs() + clockOffsetUs))
            .isPresent()
        && hasApproachMotion(last)) {
      return ExpectedLoss.PRESUMED_LANDED;
    }
    PositionFix end = strip.routeEnd();
    return end != null
            && Objects.requireNonNullElse(last.climbFpm(), 0) >= -ROUTE_END_DESCENT_MAX_FPM
            && last.distanceNm(end) <= ROUTE_END_RANGE_NM
            && Math.abs(last.atUs() + clockOffsetUs - end.atUs())
                <= Math.max(ROUTE_END_MARGIN_US, roles.arrivalToleranceUs(strip))
        ? ExpectedLoss.END_OF_ROUTE
        : null;
  }

  static boolean isNormalApproach(LastSeen seen, PositionFix last) {
    return hasApproachMotion(last)
        && seen.hasDescendedWithin(seen.onGround() ? ROLL_OUT_MAX_US : DESCENT_AGE_MAX_US);
  }

  /** Returns whether an aircraft is slow enough to land, and neither dives nor goes around. */
  private static boolean hasApproachMotion(PositionFix fix) {
    int climbFpm = Objects.requireNonNullElse(fix.climbFpm(), 0);
    return fix.knots() != null
        && fix.knots() <= APPROACH_SPEED_MAX_KNOTS
        && climbFpm >= -APPROACH_DESCENT_MAX_FPM
        && climbFpm < GO_AROUND_CLIMB_FPM;
  }

  /** Returns whether an aircraft is low near an airfield, and is not flying away from it. */
  private static boolean isInbound(
      LastSeen seen, PositionFix last, @Nullable PositionFix departure, Airfields airfields) {
    Integer direction = seen.trackMillidegrees();
    PositionFix ahead = direction == null ? last : last.movedBy(direction, LOOK_AHEAD_NM);
    double heightFt = heightAboveAirfieldFt(last, AIRFIELD_RANGE_NM, departure, airfields);
    // An aircraft in level flight may be passing, so it must head closer to the airfield.
    boolean isLevel =
        last.climbFpm() != null && last.climbFpm() > -LEVEL_FPM && heightFt > APRON_HEIGHT_MAX_FT;
    return heightFt <= APPROACH_HEIGHT_MAX_FT
        && heightAboveAirfieldFt(
                ahead, isLevel ? APRON_RANGE_NM : INBOUND_RANGE_NM, departure, airfields)
            <= APPROACH_HEIGHT_MAX_FT;
  }

  /**
   * Returns whether an aircraft may be low above an airfield or, away from any, above sea level.
   */
  static boolean isLow(PositionFix fix, @Nullable PositionFix departure, Airfields airfields) {
    double heightFt = heightAboveAirfieldFt(fix, APRON_RANGE_NM, departure, airfields);
    return Double.isNaN(heightFt)
        ? Objects.requireNonNullElse(fix.heightFt(), 0) <= APPROACH_HEIGHT_MAX_FT
        : heightFt <= PRESSURE_ERROR_MAX_FT;
  }

  /**
   * Returns whether an aircraft may be at the elevation of an airfield or, away from any, at sea
   * level. That is so if its height is unknown.
   */
  static boolean isAtGroundLevel(
      PositionFix fix, @Nullable PositionFix departure, Airfields airfields) {
    double heightFt = heightAboveAirfieldFt(fix, APRON_RANGE_NM, departure, airfields);
    return (Double.isNaN(heightFt) ? Objects.requireNonNullElse(fix.heightFt(), 0) : heightFt)
        <= APRON_HEIGHT_MAX_FT;
  }

  /**
   * Returns whether an aircraft is slow and level on an airfield, whatever its ground flag says.
   */
  static boolean isTaxiing(PositionFix fix, @Nullable PositionFix departure, Airfields airfields) {
    return fix.knots() != null
        && fix.knots() <= TAXI_SPEED_MAX_KNOTS
        && Math.abs(Objects.requireNonNullElse(fix.climbFpm(), 0)) < GO_AROUND_CLIMB_FPM
        && heightAboveAirfieldFt(fix, APRON_RANGE_NM, departure, airfields) <= APRON_HEIGHT_MAX_FT;
  }

  /**
   * Returns the height above an airfield within a distance, or NaN if there is none or the height
   * is unknown. The place from which the aircraft took off counts as an airfield too.
   */
  private static double heightAboveAirfieldFt(
      PositionFix fix, double rangeNm, @Nullable PositionFix departure, Airfields airfields) {
    OptionalInt elevationFt =
        departure != null && departure.heightFt() != null && fix.distanceNm(departure) <= rangeNm
            ? OptionalInt.of(departure.heightFt())
            : airfields.elevationFtNear(fix.position(), rangeNm);
    return fix.heightFt() == null || elevationFt.isEmpty()
        ? Double.NaN
        : fix.heightFt() - elevationFt.getAsInt();
  }
}
