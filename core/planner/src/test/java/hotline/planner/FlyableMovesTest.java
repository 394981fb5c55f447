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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;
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

  private static OwnFlight<String> proposable(
      String id, List<FlightVolume> volumes, boolean airborne) {
    long any = MoveConstraints.UNLIMITED_FEET;
    OptionalLong airborneAtUs = airborne ? OptionalLong.of(NOW_US) : OptionalLong.empty();
    return new OwnFlight<>(
        id,
        volumes,
        Displacement.NONE,
        false,
        airborne,
        new MoveConstraints(any, any, true, airborneAtUs));
  }

  private static Map<String, Displacement> plan(
      List<OwnFlight<String>> own, List<OtherFlight<String>> others) {
    var problem = problem(own, others);
    Map<String, Displacement> moves = Planner.resolve(problem).displacements();
    assertThat(Planner.check(problem, moves)).isEmpty();
    return moves;
  }

  @Test
  void changeOfLevelIsPreferredToAMinuteThatALateTakeOffWouldUndo() {
    var own = List.of(proposable("a", cruise(CENTRE, EAST, 31_000, 60), false));
    var leaving = new OtherFlight<>("x", block(30_900, 31_100, 30, 61));
    var levelLocked =
        new OwnFlight<>("a", own.getFirst().volumes(), Displacement.NONE, true, false);
    assertThat(plan(List.of(levelLocked), List.of(leaving)))
        .isEqualTo(Map.of("a", new Displacement(0, MINUTE_US)));
    assertThat(plan(own, List.of(leaving))).isEqualTo(Map.of("a", new Displacement(2_000, 0)));
  }

  @Test
  void moveLeavesTimeToAnOwnFlightUnlessNoOtherMoveResolvesTheConflict() {
    var a = proposable("a", cruise(CENTRE, EAST, 31_000, 60), false);
    var x = new OtherFlight<>("x", block(30_900, 31_100, 0, 200));
    var below = new OtherFlight<>("below", block(25_000, 29_900, 0, 200));
    var up = Map.of("a", new Displacement(2_000, 0));
    var down = Map.of("a", new Displacement(-2_000, 0));

    var soonAfter = List.of(a, fixed("b", cruise(CENTRE, EAST, 33_000, 74)));
    assertThat(plan(soonAfter, List.of(x))).isEqualTo(down);
    assertThat(Planner.resolveOne(problem(soonAfter, List.of(x)), "a").displacements())
        .isEqualTo(down);
    assertThat(plan(soonAfter, List.of(x, below)).get("a"))
        .extracting(Displacement::feet)
        .isEqualTo(2_000L);

    var longAfter = List.of(a, fixed("b", cruise(CENTRE, EAST, 33_000, 82)));
    assertThat(plan(longAfter, List.of(x))).isEqualTo(up);
  }

  @Test
  void ownFlightsThatWereDeclaredInTrailStayAtOneLevel() {
    var own =
        List.of(
            proposable("a", cruise(CENTRE, EAST, 31_000, 60), false),
            proposable("b", cruise(CENTRE, EAST, 31_000, 73), false));
    var climb = new Displacement(2_000, 0);
    assertThat(plan(own, List.of(new OtherFlight<>("x", block(30_900, 31_100, 0, 200)))))
        .isEqualTo(Map.of("a", climb, "b", climb));
  }

  @Test
  void flightDoesNotMoveMerelyToRestoreAMargin() {
    var own =
        List.of(
            proposable("a", cruise(CENTRE, EAST, 31_000, 1), true),
            proposable("b", cruise(CENTRE, EAST, 33_000, 13), false));
    var others =
        List.of(
            new OtherFlight<>("belowA", block(25_000, 31_100, 8, 200)),
            new OtherFlight<>("aroundB", block(32_000, 40_000, 12, 200)));
    assertThat(plan(own, others)).containsOnlyKeys("a");
  }

  private static OwnFlight<String> fixed(String id, List<FlightVolume> volumes) {
    return new OwnFlight<>(id, volumes, Displacement.NONE, true, true);
  }

  @Test
  void airborneFlightIsNotMovedThroughAnotherAircraft() {
    var own = List.of(proposable("a", cruise(CENTRE, EAST, 30_000, -1), true));
    var ahead = new OtherFlight<>("ahead", block(29_900, 30_100, 7, 9));
    var above = new OtherFlight<>("above", cruise(CENTRE, EAST, 31_000, -1));
    var below = new OtherFlight<>("below", cruise(CENTRE, EAST, 29_000, -1));
    assertThat(plan(own, List.of(ahead, above, below))).isEmpty();
    assertThat(plan(own, List.of(ahead, above)))
        .isEqualTo(Map.of("a", new Displacement(-2_000, 0)));
    assertThat(Planner.check(problem(own, List.of(above)), Map.of("a", new Displacement(2_000, 0))))
        .containsExactly(new Rejection<>("a", Obstacle.OTHER_FLIGHTS, "above"));
  }

  @Test
  void moveDoesNotResolveAConflictThatBeginsBeforeTheAircraftCanArrive() {
    var own = List.of(proposable("a", cruise(CENTRE, EAST, 30_000, -1), true));
    // A change of 2,000 ft takes one minute to react and four to fly.
    assertThat(plan(own, List.of(new OtherFlight<>("x", block(29_900, 30_100, 4, 9))))).isEmpty();
    assertThat(plan(own, List.of(new OtherFlight<>("x", block(29_900, 30_100, 5, 9))))).hasSize(1);
  }

  @Test
  void ownFlightIsNotMovedIntoTheLevelThatAnAirborneFlightIsLeaving() {
    long any = MoveConstraints.UNLIMITED_FEET;
    var waiting =
        new OwnFlight<>(
            "b",
            block(28_900, 29_000, 1, 3),
            Displacement.NONE,
            false,
            true,
            new MoveConstraints(0, 1_000, true, OptionalLong.empty()));
    var airborne =
        new OwnFlight<>(
            "a",
            block(30_000, 30_100, -1, 30),
            Displacement.NONE,
            false,
            true,
            new MoveConstraints(0, any, true, OptionalLong.of(NOW_US)));
    var others =
        List.of(
            new OtherFlight<>("x", block(29_500, 30_000, 20, 30)),
            new OtherFlight<>("y", block(28_000, 28_900, 1, 3)));
    Displacement up = new Displacement(1_000, 0);
    assertThat(Planner.check(problem(List.of(airborne, waiting), others), Map.of("a", up, "b", up)))
        .containsExactly(new Rejection<>("a", Obstacle.OWN_FLIGHTS, "b"));
    assertThat(plan(List.of(airborne, waiting), others)).hasSizeLessThan(2);
  }

  private static long levelAfterMove(int track, long feet) {
    var moves =
        plan(
            List.of(proposable("a", cruise(CENTRE, track, feet, 60), false)),
            List.of(new OtherFlight<>("x", block(feet - 1, feet, 0, 200))));
    return feet + moves.getOrDefault("a", Displacement.NONE).feet();
  }

  @Test
  void levelFlightEndsAtACruisingLevelForItsDirection() {
    assertThat(levelAfterMove(EAST, 35_000)).isEqualTo(37_000);
    assertThat(levelAfterMove(EAST, 34_975)).isEqualTo(36_975);
    assertThat(levelAfterMove(270, 35_000)).isEqualTo(36_000);
    assertThat(levelAfterMove(EAST, 43_000)).isEqualTo(45_000);
    assertThat(levelAfterMove(270, 41_000)).isEqualTo(43_000);
    assertThat(levelAfterMove(EAST, 5_500)).isEqualTo(7_500);
  }

  @Test
  void levelForTheOppositeDirectionIsTheLastResort() {
    var own = List.of(proposable("a", cruise(CENTRE, EAST, 19_000, 60), false));
    var below = new OtherFlight<>("below", block(10_000, 18_000, 0, 200));
    var above = new OtherFlight<>("above", block(21_000, 30_000, 0, 200));
    var leaving = List.of(below, above, new OtherFlight<>("x", block(18_900, 19_000, 0, 69)));
    assertThat(plan(own, leaving)).isEqualTo(Map.of("a", new Displacement(0, 9 * MINUTE_US)));

    var staying = List.of(below, above, new OtherFlight<>("x", block(18_900, 19_000, 0, 200)));
    var opposed = new Displacement(1_000, 0);
    assertThat(plan(own, staying)).isEqualTo(Map.of("a", opposed));
    assertThat(Planner.endsAtOpposedLevel(problem(own, staying), "a", opposed)).isTrue();
  }

  @Test
  void directionIsJudgedForEachLeg() {
    var out = cruise(CENTRE, EAST, 19_000, 60).getFirst();
    var back = cruise(CENTRE.toward(90_000, 49 * NM_MM), 300, 19_000, 70).getFirst();
    var problem = problem(List.of(proposable("a", List.of(out, back), false)), List.of());
    assertThat(LongStream.of(1_000, 2_000))
        .allMatch(feet -> Planner.endsAtOpposedLevel(problem, "a", new Displacement(feet, 0)));
  }

  @Test
  void pathThatWaversAroundNorthHasOneDirection() {
    List<FlightVolume> pieces = new ArrayList<>();
    Position from = CENTRE;
    for (int track : new int[] {8, 357, 6, 355, 9}) {
      pieces.addAll(cruise(from, track, 19_000, 60 + 10 * pieces.size()));
      from = from.toward(track * 1_000L, 49 * NM_MM);
    }
    var problem = problem(List.of(proposable("a", pieces, false)), List.of());
    assertThat(Planner.endsAtOpposedLevel(problem, "a", new Displacement(1_000, 0))).isTrue();
    assertThat(Planner.endsAtOpposedLevel(problem, "a", new Displacement(2_000, 0))).isFalse();
  }

  @Test
  void flightAtAnInstrumentLevelIsNotMovedToAVisualOne() {
    var own = List.of(proposable("a", cruise(CENTRE, EAST, 11_000, 60), false));
    var others =
        List.of(
            new OtherFlight<>("x", block(5_000, 10_500, 0, 200)),
            new OtherFlight<>("y", block(12_500, 20_000, 0, 200)));
    assertThat(plan(own, others)).isEmpty();
  }

  @Test
  void levelThatDoesNotExistIsRejected() {
    var problem =
        problem(List.of(proposable("a", cruise(CENTRE, EAST, 41_000, 60), false)), List.of());
    assertThat(
            LongStream.of(-1_500, -1_000, -500, 500, 1_000, 1_500, 2_000)
                .filter(feet ->
                    Planner.check(problem, Map.of("a", new Displacement(feet, 0))).isEmpty()))
        .containsExactly(-1_000L, 2_000L);
  }

  private static PlanningProblem<String> linkedProblem(List<OtherFlight<String>> others) {
    var alone =
        problem(
            List.of(
                proposable("climb", block(0, 17_000, 60, 66), false),
                proposable("transit", cruise(CENTRE, EAST, 17_000, 66), false),
                proposable("orbit", block(16_000, 18_000, 76, 116), false)),
            others);
    return new PlanningProblem<>(
        alone.own(),
        others,
        alone.minima(),
        alone.limits(),
        NOW_US,
        alone.restrictions(),
        List.of(List.of("climb", "transit", "orbit")));
  }

  @Test
  void linkedFlightsMoveTogetherInTimeAndKeepTheirLevels() {
    var problem = linkedProblem(List.of(new OtherFlight<>("x", block(17_500, 18_000, 113, 130))));
    var earlier = new Displacement(0, -4 * MINUTE_US);
    var plan = Planner.resolve(problem);
    assertThat(plan.displacements())
        .isEqualTo(Map.of("climb", earlier, "transit", earlier, "orbit", earlier));
    assertThat(plan.moves()).allMatch(move -> move.requires().size() == 2);
    assertThat(plan.moves().getLast().resolves()).containsExactly("x");
    assertThat(Planner.resolveOne(problem, "orbit")).isEqualTo(plan);
    assertThat(Planner.check(problem, plan.displacements())).isEmpty();
    assertThat(Planner.check(problem, Map.of("climb", earlier))).isNotEmpty();
  }

  @Test
  void linkedFlightsStayIfTheMoveWouldBringOneOfThemIntoConflict() {
    var problem =
        linkedProblem(
            List.of(
                new OtherFlight<>("x", block(17_500, 18_000, 113, 130)),
                new OtherFlight<>("y", block(1_000, 2_000, 40, 59))));
    assertThat(Planner.resolve(problem).moves()).isEmpty();
  }

  @Test
  void moveInTimeLeavesAGapBetweenBlocks() {
    var own = List.of(proposable("a", block(10_000, 20_000, 60, 120), false));
    assertThat(plan(own, List.of(new OtherFlight<>("x", block(10_000, 20_000, 0, 65)))))
        .isEqualTo(Map.of("a", new Displacement(0, 6 * MINUTE_US)));
    assertThat(plan(own, List.of(new OtherFlight<>("x", block(10_000, 20_000, 115, 200)))))
        .isEqualTo(Map.of("a", new Displacement(0, -6 * MINUTE_US)));
  }
}
