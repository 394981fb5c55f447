package hotline.safetynet.flight;

import hotline.airspace.Position;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import org.jspecify.annotations.Nullable;

/**
 * A position of an aircraft at a time, with its height and motion as far as they are known.
 *
 * @param heightFt the pressure altitude, or else the geometric height
 */
public record PositionFix(
    Position position,
    long atUs,
    @Nullable Integer heightFt,
    @Nullable Integer knots,
    @Nullable Integer climbFpm) {

  /** Returns the latest position of a track, or null if it has had none. */
  static @Nullable PositionFix of(Track track) {
    Place place = track.place();
    Integer speed = track.speedMilliknots();
    return place == null
        ? null
        : new PositionFix(
            new Position(place.latNanodegrees(), place.lngNanodegrees()),
            track.placeUs(),
            track.pressureFt() == null ? track.geometricFt() : track.pressureFt(),
            speed == null ? null : speed / 1_000,
            track.climbFpm());
  }

  /** Returns whether the speed is known, and is below a limit. */
  boolean isSlowerThan(int limitKnots) {
    return knots != null && knots < limitKnots;
  }

  double distanceNm(PositionFix other) {
    return position.distanceMm(other.position) / 1_852e3;
  }

  /** Returns this fix at a distance in the given direction. */
  PositionFix movedBy(int millidegrees, double nm) {
    return new PositionFix(
        position.toward(millidegrees, Math.round(nm * 1_852e3)), atUs, heightFt, knots, climbFpm);
  }

  PositionFix withHeight(@Nullable Integer feet) {
    return new PositionFix(position, atUs, feet, knots, climbFpm);
  }

  PositionFix shiftedBy(long us) {
    return new PositionFix(position, atUs + us, heightFt, knots, climbFpm);
  }
}
