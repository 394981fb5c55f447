package hotline.safetynet.flight;

import hotline.airspace.Position;
import hotline.safetynet.flight.Strip.ExpectedLoss;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;

/** Recognises the two ways in which the track of a healthy aircraft ends. */
final class ExpectedLosses {
  private static final double AIRFIELD_RANGE_NM = 5;

  /** The height of a 3° glide path at that range, with an allowance for the day's pressure. */
  private static final int APPROACH_HEIGHT_MAX_FT = 2_000;

  private static final int APPROACH_SPEED_MAX_KNOTS = 200;
  private static final int APPROACH_DESCENT_MAX_FPM = 1_500;
  private static final int GO_AROUND_CLIMB_FPM = 300;

  /** An aircraft that has not descended for this long is passing the airfield. */
  private static final long DESCENT_AGE_MAX_US = 60_000_000;

  private static final double ROUTE_END_RANGE_NM = 5;
  private static final long ROUTE_END_MARGIN_US = 120_000_000;

  private ExpectedLosses() {}

  /**
   * Returns whether an aircraft without a strip is on a normal approach that is low at an airfield.
   */
  static boolean isLanding(Track track, Airfields airfields) {
    Place place = track.place();
    Integer heightFt = track.pressureFt();
    int climbFpm = Objects.requireNonNullElse(track.climbFpm(), 0);
    return place != null
        && heightFt != null
        && !track.isDoubtful()
        && climbFpm < 0
        && climbFpm >= -APPROACH_DESCENT_MAX_FPM
        && Objects.requireNonNullElse(track.speedMilliknots(), Integer.MAX_VALUE)
            <= APPROACH_SPEED_MAX_KNOTS * 1000
        && airfields
            .elevationFtNear(
                new Position(place.latNanodegrees(), place.lngNanodegrees()), AIRFIELD_RANGE_NM)
            .stream()
            .anyMatch(each -> heightFt - each <= APPROACH_HEIGHT_MAX_FT);
  }

  /** Returns why the loss of a strip's track is expected, or null if it is not. */
  static @Nullable ExpectedLoss of(Strip strip, Airfields airfields, long clockOffsetUs) {
    LastSeen seen = strip.seen();
    PositionFix last = seen == null ? null : seen.fix();
    if (seen == null || last == null || !seen.isTrusted() || strip.isUnconfirmed()) {
      return null;
    }
    if (isNormalApproach(seen, last)
        && (seen.onGround() || isLowAtAirfield(last, strip.ground(), airfields))) {
      return ExpectedLoss.PRESUMED_LANDED;
    }
    PositionFix end = strip.routeEnd();
    return end != null
            && last.distanceNm(end) <= ROUTE_END_RANGE_NM
            && Math.abs(last.atUs() + clockOffsetUs - end.atUs()) <= ROUTE_END_MARGIN_US
        ? ExpectedLoss.END_OF_ROUTE
        : null;
  }

  private static boolean isNormalApproach(LastSeen seen, PositionFix last) {
    int climbFpm = Objects.requireNonNullElse(last.climbFpm(), 0);
    return last.knots() != null
        && last.knots() <= APPROACH_SPEED_MAX_KNOTS
        && climbFpm >= -APPROACH_DESCENT_MAX_FPM
        && climbFpm < GO_AROUND_CLIMB_FPM
        && last.atUs() - seen.descendedUs() <= DESCENT_AGE_MAX_US;
  }

  /** The place from which the aircraft took off counts as an airfield too. */
  private static boolean isLowAtAirfield(
      PositionFix last, @Nullable PositionFix departure, Airfields airfields) {
    OptionalInt elevationFt =
        departure != null
                && departure.heightFt() != null
                && last.distanceNm(departure) <= AIRFIELD_RANGE_NM
            ? OptionalInt.of(departure.heightFt())
            : airfields.elevationFtNear(last.position(), AIRFIELD_RANGE_NM);
    return last.heightFt() != null
        && elevationFt.isPresent()
        && last.heightFt() - elevationFt.getAsInt() <= APPROACH_HEIGHT_MAX_FT;
  }
}
