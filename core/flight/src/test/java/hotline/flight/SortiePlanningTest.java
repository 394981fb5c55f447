package hotline.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.EarthSurface;
import hotline.airspace.typed.InputReader;
import hotline.flight.SortieBuilder.Level;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.TermsDefaults;
import hotline.planner.Displacement;
import hotline.planner.MoveConstraints;
import hotline.planner.MoveLimits;
import hotline.planner.MoveRestrictions;
import hotline.planner.Obstacle;
import hotline.planner.OtherFlight;
import hotline.planner.OwnFlight;
import hotline.planner.Planner;
import hotline.planner.PlanningProblem;
import hotline.planner.Rejection;
import hotline.testkit.Chance;
import hotline.testkit.Suite;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the planner judges sorties by the volumes that their moves will declare. */
class SortiePlanningTest {
  private static final long MINUTE_US = 60_000_000;
  private static final long NM = 1_852_000;
  private static final long START_US = 30_000_000 * MINUTE_US;
  private static final Position BASE = Position.ofDegrees(46.84, 6.91);
  private static final AgreedMinima MINIMA = TermsDefaults.SEPARATION.minimaWith(List.of());
  private static final Displacement UP = new Displacement(2_000, 0);

  private static final EarthSurface FLAT_LAND =
      new EarthSurface() {
        @Override
        public SeaLevel seaLevel(Footprint footprint) {
          return new SeaLevel(0, 0);
        }

        @Override
        public Ground ground(Footprint footprint) {
          return new Ground(457_200, 457_200, 0);
        }
      };

  static SortieBuilder builder(Position base, long minute) {
    return builder(base, minute, Tolerances.NONE);
  }

  static SortieBuilder builder(Position base, long minute, Tolerances tolerances) {
    return new SortieBuilder(
        new BandReader(new InputReader(START_US, List.of(), 3_000), FLAT_LAND, 200),
        new SortieBuilder.Clauses(
            TermsDefaults.SEPARATION, TermsDefaults.PLANNING, TermsDefaults.LIMITS),
        new SortieBuilder.Options(1_000, tolerances, false),
        base,
        START_US + minute * MINUTE_US);
  }

  /** Returns a flight of 30 minutes to a stay of 30 minutes, and back. Levels are flight levels. */
  private static FlownRoute sortie(
      Position base, long track, long minute, long out, long stay, long back) {
    return FlownRoute.of(
        builder(base, minute)
            .ground(0, 0, null)
            .flyTo(1, base.toward(track * 1_000, 120 * NM), Level.of("FL" + out), 240)
            .stay(2, 30 * MINUTE_US, 10 * NM, Level.of("FL" + stay))
            .flyTo(3, base, Level.of("FL" + back), 240)
            .ground(3, 0, null)
            .build(""));
  }

  private static FlightAirspace eastAndBack() {
    return FlightAirspace.exact(sortie(BASE, 90, 0, 150, 150, 140));
  }

  private static FlightAirspace block(long eastNm, long floor, long ceiling, long from, long to) {
    var volume =
        new Volume(
            new Circle(BASE.toward(90_000, eastNm * NM), NM),
            new HeightBand(Datum.STANDARD_PRESSURE, floor, ceiling),
            new TimeInterval(START_US + from * MINUTE_US, START_US + to * MINUTE_US));
    return FlightAirspace.exact(List.of(new ExactVolume(volume, null)));
  }

  private static OwnFlight<Integer> own(
      int id, FlightAirspace airspace, OptionalLong airborneAtUs) {
    long any = MoveConstraints.UNLIMITED_FEET;
    return PlannerFlights.toOwnFlight(
        id,
        airspace,
        Displacement.NONE,
        false,
        false,
        new MoveConstraints(any, any, true, airborneAtUs));
  }

  /** Numbers the own flights from 0, and the others from 100. */
  private static PlanningProblem<Integer> problem(
      List<FlightAirspace> own, List<FlightAirspace> others) {
    return problem(
        IntStream.range(0, own.size())
            .mapToObj(i -> own(i, own.get(i), OptionalLong.empty()))
            .toList(),
        others,
        START_US - 60 * MINUTE_US);
  }

  private static PlanningProblem<Integer> problem(
      List<OwnFlight<Integer>> own, List<FlightAirspace> others, long nowUs) {
    return new PlanningProblem<>(
        own,
        IntStream.range(0, others.size())
            .mapToObj(i ->
                new OtherFlight<>(
                    100 + i, PlannerFlights.toFlightVolumes(others.get(i).declared())))
            .toList(),
        MINIMA,
        new MoveLimits(500, 2_000, MINUTE_US, 10 * MINUTE_US),
        nowUs,
        MoveRestrictions.none());
  }

  private static boolean conflict(List<ExactVolume> some, List<ExactVolume> others) {
    var protectedOthers = others.stream().map(each -> each.under(MINIMA)).toList();
    return some.stream()
        .map(each -> each.under(MINIMA))
        .anyMatch(each -> protectedOthers.stream().anyMatch(each::conflictsWith));
  }

  @Test
  void sortieFromTheGroundClimbsOverABlockInItsStay() {
    var problem = problem(List.of(eastAndBack()), List.of(block(128, 14_000, 16_000, 40, 45)));
    assertThat(Planner.resolve(problem).displacements()).isEqualTo(Map.of(0, UP));
  }

  @Test
  void eachLegHasItsOwnDirectionAndAStayHasNone() {
    var problem =
        problem(List.of(FlightAirspace.exact(sortie(BASE, 90, 0, 150, 160, 140))), List.of());
    assertThat(Planner.endsAtOpposedLevel(problem, 0, UP)).isFalse();
    assertThat(Planner.endsAtOpposedLevel(problem, 0, new Displacement(1_000, 0))).isTrue();
    var visualLegs =
        problem(List.of(FlightAirspace.exact(sortie(BASE, 90, 0, 155, 160, 145))), List.of());
    assertThat(Planner.check(visualLegs, Map.of(0, new Displacement(500, 0)))).isNotEmpty();
  }

  @Test
  void longerDescentIsCheckedAgainstOtherPartiesAndOwnFlights() {
    FlightAirspace raised = eastAndBack().moved(UP).orElseThrow();
    List<ExactVolume> shifted = MovedVolumes.of(eastAndBack().declared(), UP).orElseThrow();
    FlightAirspace belowDescent =
        LongStream.range(40, 110)
            .mapToObj(nm -> block(nm, 6_000, 7_000, 55, 110))
            .filter(each -> !conflict(shifted, each.declared()))
            .findFirst()
            .orElseThrow();
    assertThat(conflict(raised.declared(), belowDescent.declared())).isTrue();
    assertThat(Planner.check(problem(List.of(eastAndBack()), List.of(belowDescent)), Map.of(0, UP)))
        .containsExactly(new Rejection<>(0, Obstacle.OTHER_FLIGHTS, 100));
    assertThat(
            Planner.check(problem(List.of(eastAndBack(), belowDescent), List.of()), Map.of(0, UP)))
        .containsExactly(new Rejection<>(0, Obstacle.OWN_FLIGHTS, 1));
    var problem =
        problem(List.of(eastAndBack()), List.of(belowDescent, block(128, 12_000, 16_000, 40, 45)));
    assertThat(Planner.resolve(problem).moves()).isEmpty();
  }

  @Test
  void sortiesThatMeetOnlyAtTheirBaseChangeLevelSeparatelyButNotOntoEachOther() {
    var west = FlightAirspace.exact(sortie(BASE, 270, 0, 140, 140, 150));
    assertThat(conflict(eastAndBack().declared(), west.declared())).isTrue();
    assertThat(Planner.check(problem(List.of(eastAndBack(), west), List.of()), Map.of(0, UP)))
        .isEmpty();
    var above = FlightAirspace.exact(sortie(BASE, 90, 0, 170, 170, 160));
    assertThat(Planner.check(problem(List.of(eastAndBack(), above), List.of()), Map.of(0, UP)))
        .containsExactly(new Rejection<>(0, Obstacle.OWN_FLIGHTS, 1));
  }

  @Test
  void legsThatAnAirborneSortieHasFlownKeepTheirLevel() {
    long nowUs = START_US + 45 * MINUTE_US;
    var airborne = List.of(own(0, eastAndBack(), OptionalLong.of(nowUs)));
    var overOutboundLeg = List.of(block(84, 16_900, 17_100, 21, 22));
    assertThat(Planner.check(problem(List.of(eastAndBack()), overOutboundLeg), Map.of(0, UP)))
        .isNotEmpty();
    assertThat(Planner.check(problem(airborne, overOutboundLeg, nowUs), Map.of(0, UP))).isEmpty();
  }

  @Test
  void airborneBroadSortieCanDescendAlthoughItsBlocksReachTheLowestFloor() {
    var broad = FlightAirspace.broad(eastAndBack().flown());
    long nowUs = START_US + 45 * MINUTE_US;
    var down = new Displacement(-2_000, 0);
    var problem = problem(List.of(own(0, broad, OptionalLong.of(nowUs))), List.of(), nowUs);
    assertThat(Planner.check(problem, Map.of(0, down))).isEmpty();
    assertThat(broad.movedInFlight(down, nowUs, nowUs)).isPresent();
  }

  @Test
  void reachContainsEveryRebuiltSortieAndDoesNotDependOnABroadRoute() {
    FlightAirspace exact = eastAndBack();
    List<ExactVolume> centre =
        PlannerFlights.centreOfReach(exact, Displacement.NONE, 4_000, Long.MIN_VALUE).orElseThrow();
    for (long feet = -4_000; feet <= 4_000; feet += 500) {
      assertThat(exact.moved(new Displacement(feet, 0)).orElseThrow().declared())
          .allMatch(
              moved -> centre.stream().anyMatch(each -> reaches(each.volume(), moved.volume())));
    }
    var broad = FlightAirspace.broad(exact.flown());
    assertThat(
            PlannerFlights.centreOfReach(
                broad.moved(UP).orElseThrow(), new Displacement(-2_000, 0), 2_000, Long.MIN_VALUE))
        .contains(broad.declared());
  }

  private static boolean reaches(Volume centre, Volume moved) {
    return centre.footprint().equals(moved.footprint())
        && centre.heights().floor() - 4_000 <= moved.heights().floor()
        && centre.heights().ceiling() + 4_000 >= moved.heights().ceiling()
        && centre.times().startUs() <= moved.times().startUs()
        && centre.times().endUs() >= moved.times().endUs();
  }

  static LongStream seeds() {
    return Suite.selectSeeds(3, 40);
  }

  private static List<FlightAirspace> draw(Chance chance, Position base) {
    List<FlightAirspace> sorties = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      FlownRoute route =
          sortie(
              base,
              chance.between(30, 150),
              chance.between(0, 200),
              10 * chance.between(10, 25),
              10 * chance.between(10, 25),
              10 * chance.between(10, 25));
      sorties.add(chance.oneIn(6) ? FlightAirspace.broad(route) : FlightAirspace.exact(route));
    }
    return sorties;
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void declaredMovesCreateNoConflictAndLeaveThoseThatThePlanLists(long seed) {
    var chance = Chance.of(seed);
    List<FlightAirspace> own = draw(chance, BASE);
    List<FlightAirspace> others = draw(chance, BASE.toward(0, 60 * NM));
    var problem = problem(own, others);
    var plan = Planner.resolve(problem);
    assertThat(Planner.check(problem, plan.displacements())).isEmpty();
    List<FlightAirspace> moved =
        IntStream.range(0, own.size())
            .mapToObj(i ->
                own.get(i)
                    .moved(plan.displacements().getOrDefault(i, Displacement.NONE))
                    .orElseThrow())
            .toList();
    List<List<Integer>> remaining = new ArrayList<>();
    for (int i = 0; i < own.size(); i++) {
      for (int j = 0; j < others.size(); j++) {
        if (conflict(moved.get(i).declared(), others.get(j).declared())) {
          assertThat(conflict(own.get(i).declared(), others.get(j).declared())).isTrue();
          remaining.add(List.of(i, 100 + j));
        }
        if (i < j && conflict(moved.get(i).flown().volumes(), moved.get(j).flown().volumes())) {
          assertThat(conflict(own.get(i).flown().volumes(), own.get(j).flown().volumes())).isTrue();
        }
      }
    }
    assertThat(plan.remaining().stream().map(each -> List.of(each.flight(), each.other())))
        .containsExactlyElementsOf(remaining);
  }

  private static FlownFlight flown(int id, FlightAirspace airspace) {
    var ref =
        new NoticeRef(
            new EntityId(ByteBuffer.allocate(EntityId.LENGTH_BYTES).putInt(id).array()), 1);
    return new FlownFlight(ref, airspace, Timing.DECLARED, FlownFlight.Company.NONE, MINIMA);
  }

  /** Asks the planner and {@link OwnPair}, which must agree, whether the first flight may move. */
  private static boolean mayMove(FlightAirspace first, FlightAirspace second, Displacement move) {
    boolean isAllowed =
        Planner.check(problem(List.of(first, second), List.of()), Map.of(0, move)).isEmpty();
    var moved = new OwnPair(flown(0, first.moved(move).orElseThrow()), flown(1, second));
    assertThat(moved.mayReplace(new OwnPair(flown(0, first), flown(1, second)), 0))
        .isEqualTo(isAllowed);
    return isAllowed;
  }

  @Test
  void sortieThatMeetsAnOwnFlightInItsClimbMayMoveWithoutIt() {
    assertThat(
            mayMove(
                eastAndBack(),
                block(20, 8_000, 9_000, -30, 30),
                new Displacement(0, 5 * MINUTE_US)))
        .isTrue();
  }

  @Test
  void ownFlightsThatAreClearStayClear() {
    assertThat(
            mayMove(
                eastAndBack(), block(20, 8_000, 9_000, 12, 30), new Displacement(0, 8 * MINUTE_US)))
        .isFalse();
  }

  @Test
  void ownFlightsThatMeetInAClimbKeepTheirStaysApart() {
    FlightAirspace higher = FlightAirspace.exact(sortie(BASE, 90, 3, 190, 170, 180));
    assertThat(new OwnPair(flown(0, eastAndBack()), flown(1, higher)).meets(0)).isTrue();
    assertThat(mayMove(eastAndBack(), higher, new Displacement(0, -MINUTE_US))).isTrue();
    assertThat(mayMove(eastAndBack(), higher, UP)).isFalse();
  }

  @Test
  void ownFlightsThatMeetInAClimbKeepTheirRunwayTimesApart() {
    FlightAirspace higher = FlightAirspace.exact(sortie(BASE, 90, 3, 190, 170, 180));
    assertThat(mayMove(eastAndBack(), higher, new Displacement(0, MINUTE_US))).isTrue();
    assertThat(mayMove(eastAndBack(), higher, new Displacement(0, 2 * MINUTE_US))).isFalse();
  }

  @Test
  void moveNamesOnlyThePlacesWhereOwnFlightsDidNotMeetBefore() {
    FlightAirspace climbOut = block(20, 8_000, 9_000, -30, 30);
    FlightAirspace both =
        FlightAirspace.exact(
            Stream.concat(
                    climbOut.declared().stream(),
                    block(40, 8_000, 9_000, 15, 30).declared().stream())
                .toList());
    var before = new OwnPair(flown(0, eastAndBack()), flown(1, both));
    var after =
        new OwnPair(
            flown(0, eastAndBack().moved(new Displacement(0, 5 * MINUTE_US)).orElseThrow()),
            flown(1, both));
    assertThat(before.meetingsBeyond(before, 0)).isEmpty();
    assertThat(after.meetingsBeyond(before, 0))
        .singleElement()
        .matches(each -> each.place().distanceMm(BASE.toward(90_000, 40 * NM)) < 12 * NM);
  }

  @Test
  void stopOnTheGroundHasNoVolumeUnlessTheLegsAreFromTheEarlierRelease() {
    Sortie sortie =
        builder(BASE, 0)
            .ground(0, 0, null)
            .flyTo(1, BASE.toward(0, 20 * NM), Level.of("3000 ft AMSL"), 120)
            .ground(1, 30 * MINUTE_US, null)
            .flyTo(2, BASE, Level.of("3000 ft AMSL"), 120)
            .ground(2, 0, null)
            .build("");
    var stored =
        new Sortie(
            "",
            BASE,
            new Sortie.Assumptions(1_000, 30_000_000, 3_000, false, null, null),
            sortie.legs(),
            sortie.pieces(),
            sortie.changes());
    var parked = new TimeInterval(START_US + 11 * MINUTE_US, START_US + 39 * MINUTE_US);
    assertThat(sortie.volumes()).noneMatch(each -> each.occupiedTimes().overlaps(parked));
    assertThat(stored.volumes()).anyMatch(each -> each.occupiedTimes().overlaps(parked));
  }

  @Test
  void slowerDescentBeginsEarlierAndLeavesTheClimbAlone() {
    Sortie one = Objects.requireNonNull(eastAndBack().flown().sortie());
    Sortie two = one.withRates(new Sortie.Rates(1_000, 750));
    ToLongFunction<Sortie> lastLevelUs =
        each ->
            each.volumes().stream()
                .filter(it -> it.path() != null)
                .mapToLong(it -> it.occupiedTimes().endUs())
                .max()
                .orElseThrow();
    assertThat(lastLevelUs.applyAsLong(one) - lastLevelUs.applyAsLong(two))
        .isBetween(4 * MINUTE_US, 6 * MINUTE_US);
    assertThat(two.volumes().subList(0, 12)).isEqualTo(one.volumes().subList(0, 12));
  }
}
