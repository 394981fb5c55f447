package hotline.planner;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Minima;
import hotline.airspace.Outline;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.planner.MoveRestrictions.Permission;
import hotline.testkit.Chance;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates small planning problems with dense traffic, in which heights and times often touch
 * exactly.
 */
final class RandomProblems {
  static final long MINUTE_US = 60_000_000;
  static final long NOW_US = 1_000_000 * MINUTE_US;
  static final AgreedMinima MINIMA = AgreedMinima.of(new Minima(9_260_000, 1_000, 500), List.of());

  private static final List<Position> REGION_CENTRES =
      List.of(
          Position.ofDegrees(47, 8), Position.ofDegrees(-20, 179.99), Position.ofDegrees(89.95, 0));

  private RandomProblems() {}

  /**
   * Returns a random problem whose level step is 500, 1,000 or 984 ft. The last is not a whole
   * number of millimetres, so it requires rounding.
   */
  static PlanningProblem<String> randomProblem(Chance chance, int ownCount, int otherCount) {
    return randomProblem(chance, ownCount, otherCount, List.of(500L, 1_000L, 984L));
  }

  /** Draws a problem in which the planner needs no allowance for rounding. */
  static PlanningProblem<String> randomProblemWithoutRounding(
      Chance chance, int ownCount, int otherCount) {
    return randomProblem(chance, ownCount, otherCount, List.of(500L, 1_000L));
  }

  private static PlanningProblem<String> randomProblem(
      Chance chance, int ownCount, int otherCount, List<Long> stepsFeet) {
    Position region = chance.pick(REGION_CENTRES);
    long stepFeet = chance.pick(stepsFeet);
    MoveLimits limits = new MoveLimits(stepFeet, 2 * stepFeet, 2 * MINUTE_US, 4 * MINUTE_US);
    List<OwnFlight<String>> own = new ArrayList<>();
    for (int i = 0; i < ownCount; i++) {
      Displacement offset =
          chance.oneIn(3)
              ? new Displacement(500 * chance.between(-4, 4), MINUTE_US * chance.between(-8, 8))
              : Displacement.NONE;
      own.add(
          new OwnFlight<>(
              "own" + i, randomVolumes(chance, region), offset, chance.oneIn(8), chance.oneIn(8)));
    }
    List<OtherFlight<String>> others = new ArrayList<>();
    for (int i = 0; i < otherCount; i++) {
      others.add(new OtherFlight<>("other" + i, randomVolumes(chance, region)));
    }
    long salt = chance.between(0, 1_000_000);
    return new PlanningProblem<>(
        own,
        others,
        MINIMA,
        limits,
        NOW_US,
        (flight, move) ->
            switch (Math.floorMod(
                salt + flight.hashCode() + move.feet() / 7 + move.us() / 13, 11)) {
              case 0 -> Permission.FORBIDDEN;
              case 1 -> Permission.NOT_KNOWN;
              default -> Permission.ALLOWED;
            });
  }

  private static List<FlightVolume> randomVolumes(Chance chance, Position region) {
    Datum datum = chance.oneIn(4) ? Datum.W84 : Datum.STANDARD_PRESSURE;
    Position from = region.toward(chance.between(0, 359_999), chance.between(0, 20_000_000));
    long startUs = NOW_US + MINUTE_US * chance.between(-1, 10);
    long feet = 500 * chance.between(0, 8);
    boolean hasPaths = chance.oneIn(2);
    List<FlightVolume> volumes = new ArrayList<>();
    for (long left = chance.between(1, 2); left > 0; left--) {
      Position to = from.toward(chance.between(0, 359_999), chance.between(1_000_000, 15_000_000));
      TimeInterval times = new TimeInterval(startUs, startUs + MINUTE_US * chance.between(1, 3));
      HeightBand band =
          new HeightBand(
              datum,
              feetToDatumUnits(datum, feet),
              feetToDatumUnits(datum, feet + 500 * chance.between(1, 2)));
      Footprint footprint =
          chance.oneIn(3) ? triangleAround(from) : new Circle(from, chance.between(1, 5_000_000));
      FlightPath path =
          hasPaths && !chance.oneIn(10)
              ? new FlightPath(
                  List.of(
                      new PathPoint(times.startUs(), from, band.floor()),
                      new PathPoint(times.endUs(), to, band.ceiling())),
                  datum)
              : null;
      volumes.add(new FlightVolume(new Volume(footprint, band, times), path));
      from = to;
      startUs = times.endUs();
      feet += 500 * chance.between(0, 2);
    }
    return volumes;
  }

  private static Outline triangleAround(Position middle) {
    return new Outline(
        List.of(
            middle.toward(0, 4_000_000),
            middle.toward(240_000, 4_000_000),
            middle.toward(120_000, 4_000_000)));
  }

  static long feetToDatumUnits(Datum datum, long feet) {
    return datum.isInFeet() ? feet : Math.round(feet * 304.8);
  }
}
