package hotline.bench.outcome;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.PathPoint;
import hotline.bench.outcome.StudiedFlight.Draw;
import hotline.line.planning.FlightPathConverter;
import hotline.line.terms.TermsDefaults;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/** Builds straight flights, for which the tests can compute the expected results by hand. */
abstract class StraightFlights {
  static final int DURATION_S = 600;
  static final int MIDDLE_S = 300;
  static final Premises ALL_FOLLOW = new Premises("", 1, 10, 60, 1);

  static DayEncounter.Result fly(DayEncounter encounter, Premises premises) {
    return encounter.fly(
        List.of(encounter.first(), encounter.second()), premises, new SplittableRandom(1));
  }

  static List<DayEncounter> find(StudiedFlight... day) {
    return DayEncounter.findAll(List.of(day), 100, new SplittableRandom(1));
  }

  static StudiedFlight sortie(int number, boolean isNorth, FlownPath path, int pair) {
    return new StudiedFlight(
        new Draw(
            recorded(number, path), 0x4b0000 + number, isNorth, false, Days.START_S, 0, 0, pair));
  }

  static RecordedFlight recorded(int number, FlownPath path) {
    List<PathPoint> points =
        LongStream.of(0, DURATION_S)
            .mapToObj(atS ->
                new PathPoint(
                    (RecordedFlight.ROUTE_START_S + atS) * 1_000_000,
                    path.positionAt(atS, 0, 0),
                    Math.round(path.feetAt(atS))))
            .toList();
    var route =
        FlightPathConverter.toVolumes(
            new FlightPath(points, Datum.STANDARD_PRESSURE),
            TermsDefaults.SEPARATION,
            TermsDefaults.PLANNING,
            TermsDefaults.LIMITS);
    return new RecordedFlight(number, path, ((FlightPathConverter.Result.Volumes) route).volumes());
  }

  static FlownPath level(int degrees) {
    return path(0, 0, 20_000, degrees, 200, 0);
  }

  /** Returns a straight flight near 0° N 8° E, which has the given position in its middle. */
  static FlownPath path(
      double eastM, double northM, double middleFt, int degrees, double mps, double climbFps) {
    var lat = new double[DURATION_S + 1];
    var lng = new double[DURATION_S + 1];
    var feet = new double[DURATION_S + 1];
    for (int i = 0; i <= DURATION_S; i++) {
      double flownM = (i - MIDDLE_S) * mps;
      lat[i] = (northM + flownM * Math.cos(Math.toRadians(degrees))) / FlownPath.METRES_PER_DEGREE;
      lng[i] =
          8 + (eastM + flownM * Math.sin(Math.toRadians(degrees))) / FlownPath.METRES_PER_DEGREE;
      feet[i] = middleFt + (i - MIDDLE_S) * climbFps;
    }
    return new FlownPath(0, lat, lng, feet);
  }
}
