package hotline.planner;

import static hotline.planner.RandomProblems.MINUTE_US;
import static hotline.planner.RandomProblems.NOW_US;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that aircraft can fly the planner's moves. Times are minutes from now. */
class FlyableMovesTest {
  private static final Position CENTRE = Position.ofDegrees(47.4, 8.5);
  private static final long NM_MM = 1_852_000;
  private static final int EAST = 90;

  private static List<FlightVolume> block(long floorFeet, long ceilingFeet, int start, int end) {
    return List.of(
        new FlightVolume(
            new Volume(
                new Circle(CENTRE, 60 * NM_MM),
                new HeightBand(Datum.STANDARD_PRESSURE, floorFeet, ceilingFeet),
                new TimeInterval(NOW_US + start * MINUTE_US, NOW_US + end * MINUTE_US)),
            null));
  }

  /** Returns a level flight of 49 NM in ten minutes, which begins at {@code from}. */
  private static List<FlightVolume> cruise(Position from, int track, long feet, int start) {
    Volume volume = block(feet - 500, feet + 500, start, start + 10).getFirst().volume();
    List<PathPoint> points =
        List.of(
            new PathPoint(volume.times().startUs(), from, feet),
            new PathPoint(volume.times().endUs(), from.toward(track * 1_000L, 49 * NM_MM), feet));
    return List.of(new FlightVolume(volume, new FlightPath(points, Datum.STANDARD_PRESSURE)));
  }

  private static PlanningProblem<String> problem(
      List<OwnFlight<String>> own, List<OtherFlight<String>> others) {
    return new PlanningProblem<>(
        own,
        others,
        RandomProblems.MINIMA,
        new MoveLimits(500, 2_000, MINUTE_US, 10 * MINUTE_US),
        NOW_US,
        MoveRestrictions.none());
  }

  @Test
  void ownFlightsOneLevelApartShareALevelOnlyAtTheFullHorizontalMinimum() {
    var problem =
        problem(
            List.of(
                new OwnFlight<>("lower", cruise(CENTRE, EAST, 35_000, 60)),
                new OwnFlight<>("upper", cruise(CENTRE, EAST, 35_975, 60))),
            List.of(
                new OtherFlight<>("below", block(30_000, 34_900, 0, 200)),
                new OtherFlight<>("above", block(37_000, 40_000, 0, 200))));
    // One minute is 4.9 NM.
    assertThat(Planner.check(problem, Map.of("lower", new Displacement(1_000, MINUTE_US))))
        .containsExactly(new Rejection<>("lower", Obstacle.OWN_FLIGHTS, "upper"));
    assertThat(Planner.resolveOne(problem, "lower").displacements())
        .isEqualTo(Map.of("lower", new Displacement(1_000, 2 * MINUTE_US)));
  }

  @Test
  void ownFlightsInsideTheMinimaDoNotGiveUpHorizontalSpacingForPartOfALevel() {
    var problem =
        problem(
            List.of(
                new OwnFlight<>("behind", cruise(CENTRE, EAST, 35_000, 60)),
                new OwnFlight<>(
                    "ahead", cruise(CENTRE.toward(90_000, 2 * NM_MM), EAST, 35_000, 60))),
            List.of());
    Displacement closer = new Displacement(500, -MINUTE_US / 4);
    assertThat(Planner.check(problem, Map.of("behind", closer)))
        .containsExactly(new Rejection<>("behind", Obstacle.OWN_FLIGHTS, "ahead"));
    assertThat(Planner.check(problem, Map.of("behind", new Displacement(500, 0)))).isEmpty();
  }
}
