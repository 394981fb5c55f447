package hotline.bench.outcome;

import hotline.bench.outcome.Arm.Procedure;
import hotline.bench.outcome.StudiedFlight.Conduct;
import hotline.bench.outcome.StudiedFlight.Draw;
import hotline.flight.Tolerances;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Builds straight flights, for which the tests can compute the expected results by hand. */
abstract class StraightFlights {
  static final Path SWISS_HOURS =
      Path.of("../demo/src/main/resources/hotline/demo/stage/swiss-two-hours.csv.gz");

  static final int DURATION_S = 600;
  static final int MIDDLE_S = 300;
  static final Premises ALL_FOLLOW = new Premises(60, 1);
  static final Conduct ACCEPTS = new Conduct(true, true, 0, 0);
  static final Conduct IGNORES = new Conduct(true, false, 0, 0);
  static final Conduct UNDECLARED = new Conduct(false, true, 0, 0);
  static final DividedLevels LEVELS = new DividedLevels(List.of(precise(0, level(0))));

  /** Returns a flight that is declared without tolerances. */
  static RecordedFlight precise(int number, FlownPath path) {
    return new RecordedFlight(number, path, Tolerances.NONE);
  }

  static DayEncounter.Result fly(DayEncounter encounter, Premises premises) {
    return fly(encounter, premises, Arm.Watch.ALL_AIRCRAFT);
  }

  static DayEncounter.Result fly(DayEncounter encounter, Premises premises, Arm.Watch watch) {
    return encounter.fly(
        List.of(encounter.first(), encounter.second()),
        new WatchRoom.Setup(watch, DividedLevels.UNDIVIDED, premises),
        new SplittableRandom(1));
  }

  /** Returns all encounters of some flights. An event between ordinary ones weighs 100. */
  static List<DayEncounter> find(StudiedFlight... day) {
    var random = new SplittableRandom(1);
    List<DayEncounter> all = new ArrayList<>(Encounters.findCollisions(List.of(day), 100, random));
    all.addAll(Encounters.findWiderPasses(List.of(day), 100, random));
    return all;
  }

  /** Plans the given flights under a procedure, and returns them as they are flown. */
  static List<StudiedFlight> flown(Procedure procedure, Draw... draws) {
    return DayTakeOffs.run(
            DayPlanning.plan(List.of(draws), procedure, LEVELS), procedure.usesReady())
        .all();
  }

  /** Returns an undeclared flight that is on time. */
  static StudiedFlight sortie(int number, boolean isNorth, FlownPath path, int pair) {
    return new StudiedFlight(draw(number, isNorth, path, UNDECLARED, 0, pair));
  }

  /** Returns a flight that takes off when the day begins, having been planned for earlier. */
  static Draw draw(
      int number, boolean isNorth, FlownPath path, Conduct conduct, int lateMinutes, int pair) {
    return new Draw(
        precise(number, path),
        0x4b0000 + number,
        isNorth,
        conduct,
        Days.START_S,
        lateMinutes,
        0,
        pair);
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
