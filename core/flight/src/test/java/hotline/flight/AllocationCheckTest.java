package hotline.flight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.flight.AllocationCheck.Intrusion;
import hotline.flight.SortieBuilder.Level;
import hotline.line.body.Activity;
import hotline.line.body.Condition;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Coverage;
import hotline.line.party.PartyTerms;
import hotline.line.planning.FlightPathConverter;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.LevelBand;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.line.terms.Zone;
import hotline.planner.Displacement;
import hotline.planner.MoveConstraints;
import hotline.planner.MoveLimits;
import hotline.planner.MoveRestrictions;
import hotline.planner.Obstacle;
import hotline.planner.OtherFlight;
import hotline.planner.Planner;
import hotline.planner.PlanningProblem;
import hotline.planner.Resolution;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests flights against an allocation between 7 and 9 degrees east. North has FL300-310 and
 * FL360-370, and South has FL200-280, FL330-340 and FL390-400.
 */
class AllocationCheckTest {
  private static final long MINUTE_US = 60_000_000;
  private static final long START_US = 30_000_000 * MINUTE_US;
  private static final long NEVER = Long.MIN_VALUE;
  private static final Terms TERMS = terms();
  private static final LevelAllocation ALLOCATION = LevelAllocation.of(TERMS);

  private static final TerrainCheck NO_TERRAIN = TerrainCheck.of(FlownRoute.of(List.of()), null, 0);

  private static Position at(double lng) {
    return Position.ofDegrees(47, lng);
  }

  private static PublicKey key(String name) {
    return SigningKey.fromSeed(Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), 32))
        .publicKey();
  }

  private static PartyTerms party(String name) {
    return new PartyTerms(
        name,
        key(name + "/root"),
        List.of(new PartyTerms.NodeKey("one", key(name + "/one"))),
        key(name + "/log"),
        key(name + "/outcomes"),
        key(name + "/cosigner"),
        List.of("duty"));
  }

  private static Terms terms() {
    List<Position> corners =
        List.of(
            Position.ofDegrees(46, 7),
            Position.ofDegrees(46, 9),
            Position.ofDegrees(48, 9),
            Position.ofDegrees(48, 7));
    Cells cells = Cells.covering(new Outline(corners), 10, 64);
    List<LevelBand> north = List.of(new LevelBand(300, 310), new LevelBand(360, 370));
    List<LevelBand> south =
        List.of(new LevelBand(200, 280), new LevelBand(330, 340), new LevelBand(390, 400));
    List<Zone> zones = LevelAllocation.add(List.of(), "north", north, cells, corners);
    return TermsDefaults.firstTerms(
        "north",
        List.of(party("north"), party("south")),
        List.of("transit"),
        LevelAllocation.add(zones, "south", south, cells, corners),
        List.of());
  }

  /** Returns a path of 20 minutes whose points have the given heights. */
  private static FlownRoute path(double fromLng, double toLng, long... feet) {
    List<PathPoint> points = new ArrayList<>();
    int last = feet.length - 1;
    for (int i = 0; i <= last; i++) {
      Position position = at(fromLng + (toLng - fromLng) * i / last);
      points.add(new PathPoint(START_US + 20 * MINUTE_US * i / last, position, feet[i]));
    }
    var result =
        FlightPathConverter.toVolumes(
            new FlightPath(points, Datum.STANDARD_PRESSURE),
            TERMS.separation(),
            TERMS.planning(),
            TERMS.limits());
    return FlownRoute.of(((FlightPathConverter.Result.Volumes) result).volumes());
  }

  private static FlownRoute eastAt(long feet) {
    return path(7.2, 8.8, feet, feet);
  }

  private static FlownRoute block(Datum datum, double lng, long floor, long ceiling) {
    var volume =
        new Volume(
            new Circle(at(lng), 9_000_000),
            new HeightBand(datum, floor, ceiling),
            new TimeInterval(START_US - 60 * MINUTE_US, START_US + 60 * MINUTE_US));
    return FlownRoute.of(List.of(new ExactVolume(volume, null)));
  }

  private static FlownRoute band(long floor, long ceiling) {
    return block(Datum.STANDARD_PRESSURE, 8, floor, ceiling);
  }

  private static SortieBuilder builder(Position origin, long widthMm) {
    return new SortieBuilder(
        BandReader.withoutTerrain(new InputReader(START_US, List.of(), 3_000)),
        SortieBuilder.Clauses.of(TERMS),
        new SortieBuilder.Options(
            2_000, new Tolerances(widthMm, Tolerances.NONE.margin(), 0), false),
        origin,
        START_US);
  }

  /** Returns a sortie that begins in the air, flies east, stays, and returns. */
  private static FlownRoute sortie(String out, String stay, String back) {
    return FlownRoute.of(
        builder(at(7.2), 0)
            .flyTo(1, at(8.8), Level.of(out), 200)
            .stay(2, 30 * MINUTE_US, 9_000_000, Level.of(stay))
            .flyTo(3, at(7.2), Level.of(back), 200)
            .build(""));
  }

  private static AllocationCheck check(FlownRoute route) {
    return AllocationCheck.of(route, "north", ALLOCATION, NEVER);
  }

  @Test
  void everyLevelIsJudgedAndGetsTheNearestOwnOneForItsDirection() {
    for (long feet = 15_000; feet <= 41_000; feet += 1_000) {
      long level = feet;
      boolean isSouths =
          (20_000 <= feet && feet <= 28_000)
              || List.of(33_000L, 34_000L, 39_000L, 40_000L).contains(feet);
      for (boolean isEastbound : new boolean[] {true, false}) {
        List<Long> expected =
            (isEastbound ? Stream.of(37_000L, 31_000L) : Stream.of(36_000L, 30_000L))
                .filter(_ -> isSouths)
                .map(own -> own - level)
                .sorted(Comparator.comparingLong(Math::abs))
                .toList();
        AllocationCheck check = check(isEastbound ? eastAt(feet) : path(8.8, 7.2, feet, feet));
        assertThat(check.intrudes()).as("%d ft", feet).isEqualTo(isSouths);
        assertThat(check.changesToOwnLevels()).as("%d ft", feet).isEqualTo(expected);
        assertThat(check.isKnown()).isTrue();
      }
    }
  }

  @Test
  void climbsAndDescentsAreNormalButALevelOffIsNot() {
    assertThat(check(path(7.2, 8.8, 19_000, 37_000, 37_000, 15_000)).intrudes()).isFalse();
    assertThat(check(sortie("FL190", "FL370", "FL300")).intrudes()).isFalse();
    assertThat(check(path(7.2, 8.8, 30_000, 32_975, 33_025, 37_000)).intrusions(NO_TERRAIN))
        .extracting(each -> each.heights().floor())
        .containsExactly(33_000L);
  }

  @Test
  void onlyThePartOfAFlightInTheZoneAndAheadCounts() {
    assertThat(check(path(5, 6.5, 33_000, 33_000)).intrudes()).isFalse();
    assertThat(check(path(5, 7.5, 33_000, 33_000)).intrudes()).isTrue();
    assertThat(check(path(4, 8.5, 33_000, 33_000, 37_000, 37_000)).intrudes()).isFalse();
    FlownRoute leaving = path(8.5, 12, 33_000, 33_000);
    assertThat(AllocationCheck.of(leaving, "north", ALLOCATION, START_US).intrudes()).isTrue();
    assertThat(
            AllocationCheck.of(leaving, "north", ALLOCATION, START_US + 15 * MINUTE_US).intrudes())
        .isFalse();
  }

  @Test
  void sortieGetsALevelForEachLegAndAMoveOnlyIfItSuitsThemAll() {
    AllocationCheck both = check(sortie("FL330", "FL330", "FL340"));
    assertThat(both.intrusions(NO_TERRAIN))
        .extracting(each -> each.heights().floor(), each -> each.ownLevelChangeFeet().getAsLong())
        .containsExactly(tuple(33_000L, -2_000L), tuple(33_000L, -2_000L), tuple(34_000L, 2_000L));
    assertThat(both.changesToOwnLevels()).isEmpty();
    assertThat(check(sortie("FL170", "FL330", "FL160")).changesToOwnLevels())
        .as("FL300 would reverse the legs' directions, and FL370 would lift them to South's")
        .containsExactly(-2_000L);
  }

  @Test
  void bandIsInsideOnlyIfAllOfItIs() {
    assertThat(check(band(29_000, 32_000)).intrudes()).isFalse();
    assertThat(check(band(33_000, 34_000)).intrusions(NO_TERRAIN))
        .singleElement()
        .matches(Intrusion::isWhole);
    assertThat(check(band(33_000, 34_000)).changesToOwnLevels()).containsExactly(3_000L, -3_000L);
    AllocationCheck tall = check(band(10_000, 37_000));
    assertThat(tall.intrusions(NO_TERRAIN)).singleElement().matches(each -> !each.isWhole());
    assertThat(tall.changesToOwnLevels()).isEmpty();
    assertThat(tall.ownersEnteredBy(1_000)).isEmpty();
    assertThat(check(band(29_000, 32_000)).ownersEnteredBy(1_000)).containsExactly("south");
  }

  @Test
  void bandThatIsPartlyInsideIsAStayUnlessItIsShortEnoughForAClimb() {
    Sortie orbit =
        builder(at(8), 0).stay(1, 45 * MINUTE_US, 9_000_000, new Level("FL280", "FL300")).build("");
    for (FlownRoute stay : List.of(FlownRoute.of(orbit), band(28_000, 30_000))) {
      assertThat(check(stay).intrusions(NO_TERRAIN))
          .singleElement()
          .matches(each -> each.isStay() && !each.isWhole());
      assertThat(check(stay).ownersEnteredBy(-1_000)).containsExactly("south");
      assertThat(check(stay).ownersEnteredBy(1_000)).isEmpty();
    }
    assertThat(check(band(0, 37_000)).intrusions(NO_TERRAIN))
        .singleElement()
        .matches(each -> !each.isStay());
  }

  @Test
  void nearestOwnLevelIsNotBelowTheTerrainOfItsLeg() {
    Zone zone = TERMS.zones().getFirst();
    List<LevelBand> north = List.of(new LevelBand(80, 90), new LevelBand(180, 190));
    List<Zone> zones = LevelAllocation.add(List.of(), "north", north, zone.cells(), zone.outline());
    zones =
        LevelAllocation.add(
            zones, "south", List.of(new LevelBand(110, 130)), zone.cells(), zone.outline());
    var low = LevelAllocation.of(TERMS.toDraft().set(Zone.CLAUSE, zones).build());
    FlownRoute route =
        FlownRoute.of(
            builder(at(7.1), 0)
                .flyTo(1, at(7.6), Level.of("FL110"), 200)
                .flyTo(2, at(8.8), Level.of("FL130"), 200)
                .build(""));
    assertThat(
            AllocationCheck.of(route, "north", low, NEVER)
                .intrusions(TerrainCheck.of(route, TerrainCheckTest.EARTH, 1_500)))
        .extracting(each -> each.heights().floor() + each.ownLevelChangeFeet().getAsLong())
        .containsExactly(9_000L, 19_000L);
  }

  @Test
  void plannerJudgesTheDirectionOfEachLegOfASortieWithOrWithoutAWidth() {
    for (long widthMm : new long[] {0, 20_000_000}) {
      Sortie sortie =
          builder(at(8), widthMm)
              .flyTo(1, Position.ofDegrees(48, 8), Level.of("FL310"), 200)
              .flyTo(2, Position.ofDegrees(49, 7.9), Level.of("FL360"), 200)
              .build("");
      PlanningProblem<Integer> problem = problem(FlownRoute.of(sortie), band(0, 1_000));
      assertThat(Planner.endsAtOpposedLevel(problem, 0, new Displacement(1_000, 0))).isTrue();
      assertThat(Planner.endsAtOpposedLevel(problem, 0, new Displacement(2_000, 0))).isFalse();
    }
  }

  @Test
  void otherHeightReferencesAreNotKnownWithinTheZone() {
    AllocationCheck inside = check(block(Datum.W84, 8, 10_000_000, 10_300_000));
    assertThat(inside.isKnown()).isFalse();
    assertThat(inside.intrudes()).isFalse();
    assertThat(check(block(Datum.W84, 12, 10_000_000, 10_300_000)).isKnown()).isTrue();
  }

  @Test
  void wayToAnOwnLevelInFlightIsNoStay() {
    long nowUs = START_US + MINUTE_US;
    FlightAirspace moved =
        FlightAirspace.exact(eastAt(33_000))
            .movedInFlight(new Displacement(-2_000, 0), nowUs, nowUs)
            .orElseThrow();
    assertThat(moved.declared()).anyMatch(each -> each.path() == null);
    assertThat(AllocationCheck.of(moved.flown(), "north", ALLOCATION, nowUs).intrudes()).isFalse();
  }

  /** Returns North's flight against a block of South that outlasts every change of time. */
  private static PlanningProblem<Integer> problem(FlownRoute own, FlownRoute other) {
    long any = MoveConstraints.UNLIMITED_FEET;
    var flight =
        PlannerFlights.toOwnFlight(
            0,
            FlightAirspace.exact(own),
            Displacement.NONE,
            false,
            false,
            new MoveConstraints(any, any, true, OptionalLong.empty()));
    return AllocationCheck.restrict(
        new PlanningProblem<>(
            List.of(flight),
            List.of(new OtherFlight<>(1, PlannerFlights.toFlightVolumes(other.volumes()))),
            TERMS.minima(),
            new MoveLimits(500, 6_000, MINUTE_US, 10 * MINUTE_US),
            START_US - 60 * MINUTE_US,
            MoveRestrictions.none()),
        _ -> check(own));
  }

  @Test
  void plannerPassesOverAnotherPartysLevels() {
    PlanningProblem<Integer> problem = problem(eastAt(31_000), band(24_000, 31_500));
    assertThat(Planner.resolve(AllocationCheck.unrestrict(problem)).displacements().values())
        .containsExactly(new Displacement(2_000, 0));
    assertThat(Planner.resolve(problem).displacements().values())
        .containsExactly(new Displacement(4_000, 0));
  }

  @Test
  void conflictRemainsIfOnlyAnotherPartysLevelsAreFree() {
    PlanningProblem<Integer> problem = problem(eastAt(31_000), band(28_500, 41_000));
    Resolution<Integer> plan = Planner.resolve(problem);
    assertThat(plan.moves()).isEmpty();
    assertThat(plan.remaining())
        .extracting(Resolution.RemainingConflict::reason)
        .containsExactly(Obstacle.ALLOCATED);
    assertThat(Planner.resolve(AllocationCheck.unrestrict(problem)).remaining()).isEmpty();
  }

  @Test
  void flightInAnotherPartysLevelsMayWaitButNotTakeAnotherOfThem() {
    AllocationCheck check = check(eastAt(25_000));
    assertThat(check.ownersEnteredBy(0)).isEmpty();
    assertThat(check.ownersEnteredBy(2_000)).containsExactly("south");
    assertThat(check.ownersEnteredBy(6_000)).isEmpty();
  }

  private static Optional<Heights> seenBySouth(FlownRoute route, boolean isDisclosed) {
    return OtherPartyLevels.findWithin(
        "south",
        ALLOCATION,
        Extents.enclosing(route.volumes(), TERMS.granularity()).list(),
        isDisclosed ? route.volumes() : List.of());
  }

  @Test
  void otherPartysFlightIsMarkedOnlyByAWholeExtentOrADisclosedLevelPath() {
    assertThat(seenBySouth(eastAt(25_000), false)).isPresent();
    assertThat(seenBySouth(eastAt(33_000), false)).isEmpty();
    assertThat(seenBySouth(eastAt(33_000), true).map(Heights::floor)).contains(33_000L);
    assertThat(seenBySouth(path(7.2, 8.8, 31_000, 37_000), true)).isEmpty();
    assertThat(seenBySouth(band(27_000, 30_000), true)).isEmpty();
    assertThat(seenBySouth(path(5, 6.5, 25_000, 25_000), true)).isEmpty();
  }

  /** The record's own verdict is the oracle. */
  @Test
  void conditionAdmitsTheLevelsThatItsFormNamesAndExplainsTheRest() {
    for (long ceiling : new long[] {30_500, 31_000, 32_000, 33_500}) {
      var band = new HeightBand(Datum.STANDARD_PRESSURE, 30_000, ceiling);
      Optional<Heights> admitted = ConditionMargins.levelsAdmittedBy(band, TERMS);
      for (long feet = 29_000; feet <= 34_500; feet += 250) {
        long level = feet / 100 * 100;
        List<ExactVolume> volumes = eastAt(level).volumes();
        var activity =
            new Activity("transit", Extents.enclosing(volumes, TERMS.granularity()).list());
        boolean isWithin = 30_000 <= level && level <= ceiling;
        assertThat(Coverage.of(activity, condition(band), TERMS).covered())
            .isEqualTo(
                admitted.filter(a -> a.floor() <= level && level <= a.ceiling()).isPresent());
        assertThat(ConditionMargins.canExplainFailure(activity, volumes, condition(band), TERMS))
            .isEqualTo(isWithin);
        if (isWithin) {
          Condition wider = condition(ConditionMargins.bandAdmitting(band, TERMS));
          assertThat(Coverage.of(activity, wider, TERMS).covered()).isTrue();
        }
      }
    }
  }

  private static Condition condition(HeightBand band) {
    var rule =
        new Condition.Rule(Optional.empty(), Optional.empty(), Optional.empty(), Optional.of(band));
    return new Condition("", List.of(rule));
  }
}
