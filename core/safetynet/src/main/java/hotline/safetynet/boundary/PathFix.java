package hotline.safetynet.boundary;

import hotline.airspace.Datum;
import hotline.airspace.Ellipsoid;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.safetynet.flight.PositionFix;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Advice;
import hotline.traffic.watch.AircraftState;
import org.jspecify.annotations.Nullable;

/** A reported or predicted point of an aircraft's path. An unknown height is NaN. */
record PathFix(long timeUs, SpherePoint point, double pressureFt, double geometricFt) {
  static PathFix of(Track track, Place place) {
    return new PathFix(
        track.placeUs(),
        SpherePoint.of(place.latNanodegrees() / 1e9, place.lngNanodegrees() / 1e9),
        orNaN(track.pressureFt()),
        orNaN(track.geometricFt()));
  }

  /** Converts a point of a manoeuvre, whose time is in UTC. */
  static PathFix of(Advice.Point point, boolean isGeometric) {
    Place place = point.place();
    return new PathFix(
        point.timeUs(),
        SpherePoint.of(place.latNanodegrees() / 1e9, place.lngNanodegrees() / 1e9),
        isGeometric ? Double.NaN : point.heightFt(),
        isGeometric ? point.heightFt() : Double.NaN);
  }

  static PathFix of(PositionFix fix) {
    Position at = fix.position();
    return new PathFix(
        fix.atUs(),
        SpherePoint.of(at.latNanodegrees() / 1e9, at.lngNanodegrees() / 1e9),
        orNaN(fix.heightFt()),
        Double.NaN);
  }

  /** Returns where an aircraft will be if it flies straight on. */
  static PathFix predict(AircraftState state, long nowUs, int seconds) {
    double lat = state.latDegrees();
    SpherePoint next =
        SpherePoint.of(
            lat + state.northMps() / Ellipsoid.northPerDegree(lat),
            state.lngDegrees() + state.eastMps() / Math.max(1, Ellipsoid.eastPerDegree(lat)));
    double climbFt = state.climbFps() * seconds;
    return new PathFix(
        nowUs + seconds * 1_000_000L,
        SpherePoint.of(lat, state.lngDegrees()).towards(next, seconds),
        state.pressureFt() + climbFt,
        state.geometricFt() + climbFt);
  }

  private static double orNaN(@Nullable Integer feet) {
    return feet == null ? Double.NaN : feet;
  }

  PathFix towards(PathFix next, double share) {
    return new PathFix(
        timeUs + Math.round(share * (double) (next.timeUs - timeUs)),
        point.towards(next.point, share),
        pressureFt + share * (next.pressureFt - pressureFt),
        geometricFt + share * (next.geometricFt - geometricFt));
  }

  /** Returns whether the height may be in a band, as an unknown one always may. */
  boolean mayBeWithin(HeightBand band, double toleranceFt, long datumMarginFt) {
    boolean isPressure = band.datum().isInFeet();
    double feetPerUnit = isPressure ? 1 : 10.0 / Datum.TENTHS_OF_MM_PER_FOOT;
    double feet = isPressure ? pressureFt : geometricFt;
    double marginFt = toleranceFt + 0.5;
    if (Double.isNaN(feet)) {
      feet = isPressure ? geometricFt : pressureFt;
      marginFt += (double) datumMarginFt;
    }
    return Double.isNaN(feet)
        || (feet + marginFt >= feetPerUnit * (double) band.floor()
            && feet - marginFt <= feetPerUnit * (double) band.ceiling());
  }
}
