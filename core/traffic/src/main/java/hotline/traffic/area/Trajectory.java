package hotline.traffic.area;

import hotline.airspace.Datum;
import hotline.airspace.Ellipsoid;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.traffic.separation.Interval;
import hotline.traffic.watch.AircraftState;
import java.util.Optional;

/** The straight continuation of an aircraft's motion. Times are seconds from now. */
final class Trajectory {
  /**
   * The margin that is added to each edge of a height band. Heights are reported in whole feet, so
   * this makes the floor and the ceiling inclusive.
   */
  private static final double BAND_EDGE_MARGIN_FT = 0.5;

  private final AircraftState state;
  private final Vector3 position;
  private final Vector3 velocity;

  Trajectory(AircraftState state) {
    this.state = state;
    position = Vector3.of(Ellipsoid.ecef(state.latDegrees(), state.lngDegrees()));
    double lat = Math.toRadians(state.latDegrees());
    double lng = Math.toRadians(state.lngDegrees());
    Vector3 east = new Vector3(-Math.sin(lng), Math.cos(lng), 0);
    Vector3 north =
        new Vector3(-Math.sin(lat) * Math.cos(lng), -Math.sin(lat) * Math.sin(lng), Math.cos(lat));
    velocity = east.times(state.eastMps()).plus(north.times(state.northMps()));
  }

  /** Returns the earth-centred position on the ground, in metres. */
  Vector3 ecefAt(double seconds) {
    return position.plus(velocity.times(seconds));
  }

  Position positionAt(double seconds) {
    return ecefAt(seconds).toPosition();
  }

  /** Returns the period in which the aircraft is inside the given sphere. */
  Optional<Interval> intervalInSphere(Vector3 centre, double radiusM) {
    Vector3 apart = position.minus(centre);
    return Interval.whereNegative(
        velocity.dot(velocity), apart.dot(velocity), apart.dot(apart) - radiusM * radiusM);
  }

  /**
   * Returns when the aircraft is within a band. If it reports no height in the band's datum, the
   * band is extended by the margin; a negative margin shrinks it.
   */
  Optional<Interval> intervalInHeightBand(HeightBand band, long datumMarginFt) {
    if (hasNoHeight()) {
      return datumMarginFt < 0 ? Optional.empty() : Interval.of(0, AreaWatch.LOOK_AHEAD_S);
    }
    double feetPerUnit = band.datum().isInFeet() ? 1 : 10.0 / Datum.TENTHS_OF_MM_PER_FOOT;
    double middleFt = feetPerUnit * (band.floor() + band.ceiling()) / 2;
    double halfFt = feetPerUnit * (band.ceiling() - band.floor()) / 2 + BAND_EDGE_MARGIN_FT;
    if (reportsHeightIn(band.datum())) {
      return Interval.whereWithin(heightFt(band.datum()) - middleFt, state.climbFps(), halfFt);
    }
    double otherFt = heightFt(band.datum() == Datum.W84 ? Datum.STANDARD_PRESSURE : Datum.W84);
    return halfFt + datumMarginFt <= 0
        ? Optional.empty()
        : Interval.whereWithin(otherFt - middleFt, state.climbFps(), halfFt + datumMarginFt);
  }

  boolean hasNoHeight() {
    return Double.isNaN(state.pressureFt()) && Double.isNaN(state.geometricFt());
  }

  boolean reportsHeightIn(Datum datum) {
    return !Double.isNaN(heightFt(datum));
  }

  private double heightFt(Datum datum) {
    return switch (datum) {
      case W84 -> state.geometricFt();
      case STANDARD_PRESSURE -> state.pressureFt();
    };
  }
}
