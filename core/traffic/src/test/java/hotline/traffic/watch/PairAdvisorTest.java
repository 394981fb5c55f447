package hotline.traffic.watch;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Minima;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests each rule of the coordinated advice on a head-on encounter at 30 NM. */
class PairAdvisorTest {
  private static final Minima MINIMA = new Minima(9_260_000, 800);
  private static final AircraftSnapshot NORTHBOUND = aircraft(0, 0, 30_000, 0);
  private static final AircraftSnapshot SOUTHBOUND = aircraft(30, 0, 30_000, 180);
  private static final AircraftSnapshot BELOW = aircraft(28, 0, 29_000, 180);
  private static final AvoidingAction DESCENT = new AvoidingAction(Manoeuvre.DESCEND, 29_000);

  private PairAdvisor advisor = new PairAdvisor(Surroundings.UNKNOWN);

  static AircraftSnapshot aircraft(double northNm, double eastNm, double feet, int degrees) {
    return new AircraftSnapshot(
        northNm / 60, eastNm / 60, feet, 230, Math.toRadians(degrees), 0, 0, 0, Double.NaN);
  }

  static Scene scene(int atS, AircraftSnapshot... all) {
    List<String> ids = IntStream.range(0, all.length).mapToObj(i -> "4b000" + i).toList();
    return new Scene(atS * 1_000_000L, ids, List.of(all), MINIMA, (_, _) -> MINIMA, 120);
  }

  static Situation alertWith(int other) {
    return new Situation(
        other, "4b0000", "4b000" + other, Situation.State.PREDICTED, Cause.STRAIGHT, 0, 0, 0, 0, 0);
  }

  private List<AircraftAdvice> advise(int atS, AircraftSnapshot... all) {
    return advisor.advise(scene(atS, all), alertWith(1));
  }

  private static @Nullable Manoeuvre manoeuvre(AircraftAdvice advice) {
    return advice.action() == null ? null : advice.action().manoeuvre();
  }

  private static Surroundings groundAt(int feet) {
    return new Surroundings() {
      @Override
      public double highestGroundFt(Advice.Point from, Advice.Point to) {
        return feet;
      }
    };
  }

  @Test
  void lowerAddressDescendsAndHigherAddressTurnsRight() {
    List<AircraftAdvice> both = advise(0, NORTHBOUND, SOUTHBOUND);
    assertThat(both.getFirst().action()).isEqualTo(DESCENT);
    assertThat(manoeuvre(both.getLast())).isEqualTo(Manoeuvre.TURN_RIGHT);
  }

  @Test
  void aircraftWithoutPressureAltitudeBothTurnRight() {
    assertThat(
            advise(
                0, NORTHBOUND.withHeight(30_000, true, 0), SOUTHBOUND.withHeight(30_000, true, 0)))
        .extracting(PairAdvisorTest::manoeuvre)
        .containsExactly(Manoeuvre.TURN_RIGHT, Manoeuvre.TURN_RIGHT);
  }

  @Test
  void turnIsToTheLeftIfTheOtherAircraftWillPassOnTheRight() {
    AircraftSnapshot offset = aircraft(15, 3, 30_000, 180).withHeight(30_000, true, 0);
    assertThat(advise(0, NORTHBOUND.withHeight(30_000, true, 0), offset))
        .extracting(PairAdvisorTest::manoeuvre)
        .containsExactly(Manoeuvre.TURN_LEFT, Manoeuvre.TURN_LEFT);
  }

  @GateTest
  @Test
  void nodesThatDisagreeOnHeightsNeverSendBothAircraftToOneLevel() {
    for (int feet = -600; feet <= 600; feet += 50) {
      List<Integer> levels = new ArrayList<>();
      for (int side = 0; side < 2; side++) {
        AircraftSnapshot other = aircraft(14, 0, 30_000 + feet + (side == 0 ? 100 : -100), 180);
        advisor = new PairAdvisor(Surroundings.UNKNOWN);
        AvoidingAction action = advise(0, NORTHBOUND, other).get(side).action();
        if (action != null && !action.isTurn()) {
          levels.add(action.target());
        }
      }
      assertThat(levels).as("%d ft apart", feet).doesNotHaveDuplicates();
    }
  }

  @Test
  void thirdAircraftForbidsTheDescentWithoutSelectingAClimb() {
    assertThat(manoeuvre(advise(0, NORTHBOUND, SOUTHBOUND, BELOW).getFirst()))
        .isEqualTo(Manoeuvre.TURN_RIGHT);
  }

  @Test
  void thirdAircraftPermitsTheNextLevelOnlyIfItIsAWholeLevelAway() {
    assertThat(advise(0, NORTHBOUND, SOUTHBOUND, aircraft(28, 0, 28_025, 180)).getFirst().action())
        .isEqualTo(DESCENT);
    advisor = new PairAdvisor(Surroundings.UNKNOWN);
    assertThat(advise(0, NORTHBOUND, SOUTHBOUND, aircraft(28, 0, 28_100, 180)).getFirst().action())
        .isNotEqualTo(DESCENT);
  }

  @Test
  void terrainForbidsTheDescent() {
    advisor = new PairAdvisor(groundAt(27_500));
    assertThat(manoeuvre(advise(0, NORTHBOUND, SOUTHBOUND).getFirst()))
        .isEqualTo(Manoeuvre.TURN_RIGHT);
  }

  @Test
  void noActionIsAdvisedIfNoneIsSafe() {
    advisor = new PairAdvisor(groundAt(27_500));
    AircraftSnapshot right = aircraft(0, 6, 30_000, 0);
    AircraftSnapshot left = aircraft(0, -6, 30_000, 0);
    assertThat(advise(0, NORTHBOUND, SOUTHBOUND, right, left).getFirst().action()).isNull();
  }

  @Test
  void protectedAirspaceIsAvoidedUnlessEveryActionEntersIt() {
    for (int ceilingFt : new int[] {29_500, 60_000}) {
      advisor =
          new PairAdvisor(
              new Surroundings() {
                @Override
                public boolean entersProtectedAirspace(Advice manoeuvre) {
                  return manoeuvre.levelFt() < ceilingFt;
                }
              });
      assertThat(manoeuvre(advise(0, NORTHBOUND, SOUTHBOUND).getFirst()))
          .isEqualTo(ceilingFt < 30_000 ? Manoeuvre.TURN_RIGHT : Manoeuvre.DESCEND);
    }
  }

  @Test
  void agreedLineIsAvoidedLikeProtectedAirspace() {
    advisor =
        new PairAdvisor(
            new Surroundings() {
              @Override
              public List<String> crossedLines(Advice manoeuvre) {
                return manoeuvre.levelFt() < 29_500 ? List.of("River") : List.of();
              }
            });

    assertThat(manoeuvre(advise(0, NORTHBOUND, SOUTHBOUND).getFirst()))
        .isEqualTo(Manoeuvre.TURN_RIGHT);
  }

  @Test
  void protectedAirspaceIsNeverAvoidedAtTheCostOfSeparation() {
    Surroundings protectsEverySolution =
        new Surroundings() {
          @Override
          public boolean entersProtectedAirspace(Advice manoeuvre) {
            return manoeuvre.effect() == Advice.Effect.SOLVES;
          }
        };
    int solvedCount = 0;
    for (int distanceNm = 12; distanceNm <= 30; distanceNm += 2) {
      Scene scene = scene(0, NORTHBOUND, aircraft(distanceNm, 1, 30_000, 180));
      var free = new PairAdvisor(Surroundings.UNKNOWN).advise(scene, alertWith(1));
      var confined = new PairAdvisor(protectsEverySolution).advise(scene, alertWith(1));
      for (int i = 0; i < free.size(); i++) {
        if (solves(free.get(i))) {
          solvedCount++;
          assertThat(solves(confined.get(i))).as("aircraft %d at %d NM", i, distanceNm).isTrue();
        }
      }
    }
    assertThat(solvedCount).isGreaterThan(5);
  }

  private static boolean solves(AircraftAdvice advice) {
    return advice.outcome() != null && advice.outcome().effect() == Advice.Effect.SOLVES;
  }

  @Test
  void adviceIsKeptWhileItIsSafe() {
    List<AircraftAdvice> first = advise(0, NORTHBOUND, SOUTHBOUND);
    List<AircraftAdvice> later =
        advise(4, aircraft(0.5, 0, 30_100, 5), aircraft(29.5, 0, 29_850, 185));
    assertThat(later)
        .extracting(AircraftAdvice::action)
        .containsExactly(first.getFirst().action(), first.getLast().action());
    assertThat(later).allMatch(each -> each.sinceUs() == 0 && each.withdrawn() == null);
  }

  @Test
  void adviceIsWithdrawnWhenAThirdAircraftAppears() {
    var _ = advise(0, NORTHBOUND, SOUTHBOUND);
    AircraftAdvice changed = advise(4, NORTHBOUND, SOUTHBOUND, BELOW).getFirst();
    assertThat(changed.withdrawn()).isEqualTo(DESCENT);
    assertThat(changed.sinceUs()).isEqualTo(4_000_000);
    assertThat(manoeuvre(changed)).isEqualTo(Manoeuvre.TURN_RIGHT);
  }

  @Test
  void adviceIsWithdrawnWhenTheOtherAircraftTakesTheAdvisedLevel() {
    var _ = advise(0, NORTHBOUND, SOUTHBOUND);
    AircraftAdvice changed = advise(10, NORTHBOUND, aircraft(28, 0, 29_000, 180)).getFirst();
    assertThat(changed.withdrawn()).isEqualTo(DESCENT);
    assertThat(changed.action()).isNotEqualTo(DESCENT);
  }

  @Test
  void aircraftInTwoAlertsHasOneActionThatResolvesBoth() {
    Scene both = scene(0, NORTHBOUND, SOUTHBOUND, aircraft(31, 0, 29_400, 180));
    advisor.retain(List.of(alertWith(1), alertWith(2)));
    List<AircraftAdvice> one = advisor.advise(both, alertWith(1));
    List<AircraftAdvice> other = advisor.advise(both, alertWith(2));
    assertThat(other.getFirst().action()).isEqualTo(one.getFirst().action());
    assertThat(List.of(one.getFirst(), other.getFirst()))
        .allMatch(each -> solves(each) && each.withdrawn() == null);
  }

  @Test
  void secondAlertReplacesTheActionInTheFirst() {
    AircraftAdvice first = advise(0, NORTHBOUND, SOUTHBOUND).getFirst();
    Scene both = scene(2, NORTHBOUND, SOUTHBOUND, aircraft(31, 0, 29_400, 180));
    AircraftAdvice second = advisor.advise(both, alertWith(2)).getFirst();
    assertThat(second.withdrawn()).isEqualTo(DESCENT);
    assertThat(second.withdrawnSize()).isEqualTo(1_000);
    assertThat(advisor.isInEffect(both, first)).isFalse();
    assertThat(advisor.advise(both, alertWith(1)).getFirst().action()).isEqualTo(second.action());
  }

  @Test
  void formationHasOneActionThatClearsEveryMember() {
    Scene scene =
        new Scene(
            0,
            0,
            new SceneStates(
                List.of("4b0000", "4b0001", "4b0002"),
                List.of(NORTHBOUND, SOUTHBOUND, aircraft(30.2, 0.3, 29_800, 180))),
            MINIMA,
            (_, _) -> MINIMA,
            120,
            LiveWatch.DEFAULT_DATUM_MARGIN_FT,
            Formations.of(List.of(Set.of("4b0001", "4b0002"))));
    List<AircraftAdvice> leader = advisor.advise(scene, alertWith(1));
    List<AircraftAdvice> wingman = advisor.advise(scene, alertWith(2));
    assertThat(wingman.getFirst().action()).isEqualTo(leader.getFirst().action());
    assertThat(wingman.getLast().action()).isNotNull().isEqualTo(leader.getLast().action());
    assertThat(List.of(leader.getFirst(), wingman.getFirst())).allMatch(PairAdvisorTest::solves);
    assertThat(Objects.requireNonNull(leader.getLast().outcome()).meets()).isEmpty();
  }

  /** Returns a scene in which the first and the third aircraft fly together. */
  private static Scene sceneWithWingman(int atS, AircraftSnapshot... all) {
    return new Scene(
        atS * 1_000_000L,
        0,
        new SceneStates(
            IntStream.range(0, all.length).mapToObj(i -> i == 1 ? "4c0000" : "4b000" + i).toList(),
            List.of(all)),
        MINIMA,
        (_, _) -> MINIMA,
        120,
        LiveWatch.DEFAULT_DATUM_MARGIN_FT,
        Formations.of(List.of(Set.of("4b0000", "4b0002"))));
  }

  private static Situation alert(long number, String first, String second) {
    return new Situation(
        number, first, second, Situation.State.PREDICTED, Cause.STRAIGHT, 0, 0, 0, 0, 0);
  }

  /** The usual descent of 1,000 ft would leave the wingman 550 ft below the other aircraft. */
  @Test
  void changeOfLevelClearsAWingmanThatKeepsItsPlaceInTheStack() {
    Scene scene = sceneWithWingman(0, NORTHBOUND, SOUTHBOUND, aircraft(0, 0.2, 30_450, 0));
    AircraftAdvice advice = advisor.advise(scene, alert(1, "4b0000", "4c0000")).getFirst();
    assertThat(advice.action()).isEqualTo(new AvoidingAction(Manoeuvre.CLIMB, 31_000));
    assertThat(solves(advice)).isTrue();
  }

  @Test
  void descentOverUnknownGroundKeepsTheLowestMemberAboveTheFloor() {
    Scene scene =
        sceneWithWingman(
            0,
            aircraft(0, 0, 6_000, 0),
            aircraft(14, 0, 6_400, 180),
            aircraft(0, 0.2, 5_600, 0),
            aircraft(0, 6, 6_000, 0),
            aircraft(0, -6, 6_000, 0));
    assertThat(manoeuvre(advisor.advise(scene, alert(1, "4b0000", "4c0000")).getFirst()))
        .isNotEqualTo(Manoeuvre.DESCEND);
  }

  @Test
  void membersThatComeIntoConflictNoLongerShareALevel() {
    AircraftSnapshot wingman = aircraft(0, 1, 30_000, 0);
    Scene together = sceneWithWingman(0, NORTHBOUND, SOUTHBOUND, wingman);
    assertThat(advisor.advise(together, alert(1, "4b0000", "4c0000")).getFirst().action())
        .isEqualTo(DESCENT);
    Scene closing = scene(2, NORTHBOUND, SOUTHBOUND, aircraft(0, 1, 30_000, 350));
    assertThat(advisor.advise(closing, alert(2, "4b0000", "4b0002")))
        .filteredOn(each -> DESCENT.equals(each.action()))
        .hasSizeLessThan(2);
  }

  @Test
  void aircraftThatJoinsAFormationIsToldToCancelItsOwnAction() {
    AircraftSnapshot wingman = aircraft(0, 0.3, 30_000, 0);
    Scene apart = scene(0, NORTHBOUND, SOUTHBOUND, aircraft(0, 40, 30_000, 0));
    assertThat(advisor.advise(apart, alertWith(1)).getFirst().action()).isEqualTo(DESCENT);
    Scene alone = scene(0, aircraft(0, -40, 30_000, 0), SOUTHBOUND, wingman);
    AvoidingAction turn = advisor.advise(alone, alert(2, "4b0001", "4b0002")).getLast().action();
    assertThat(turn).isNotNull().isNotEqualTo(DESCENT);

    Scene joined = sceneWithWingman(2, NORTHBOUND, SOUTHBOUND, wingman);
    AircraftAdvice advice = advisor.advise(joined, alert(2, "4b0002", "4c0000")).getFirst();
    assertThat(advice.action()).isEqualTo(DESCENT);
    assertThat(advice.withdrawn()).isEqualTo(turn);
  }

  /** Returns the action that a node which knows the two tracks by these IDs gives to one side. */
  private static @Nullable AvoidingAction actionAtNode(
      List<String> ids, List<AircraftSnapshot> pair, int side) {
    Scene scene = new Scene(0, ids, pair, MINIMA, (_, _) -> MINIMA, 120);
    Situation alert =
        new Situation(
            1, ids.get(0), ids.get(1), Situation.State.PREDICTED, Cause.STRAIGHT, 0, 0, 0, 0, 0);
    return new PairAdvisor(Surroundings.UNKNOWN).advise(scene, alert).get(side).action();
  }

  static AircraftSnapshot atSpeed(double knots, double northNm, double feet, int degrees) {
    return new AircraftSnapshot(
        northNm / 60, 0, feet, knots * 1852 / 3600, Math.toRadians(degrees), 0, 0, 0, Double.NaN);
  }

  /** The aircraft fly abreast, overtake, and meet head-on, both high and low. */
  @GateTest
  @Test
  void everyCombinationOfKnownAddressesPartsTheAircraft() {
    for (int feet : new int[] {8_000, 20_000}) {
      for (List<AircraftSnapshot> pair :
          List.of(
              List.of(aircraft(0, 0, feet, 0), aircraft(0, 3, feet, 0)),
              List.of(atSpeed(310, 0, feet, 0), atSpeed(250, 3, feet, 0)),
              List.of(aircraft(0, 0, feet, 0), aircraft(25, 0, feet, 180)))) {
        for (List<String> addresses :
            List.of(List.of("4b0000", "4b0001"), List.of("4b0001", "4b0000"))) {
          List<List<String>> knowledge =
              List.of(
                  addresses,
                  List.of(addresses.getFirst(), "r/2"),
                  List.of("r/1", addresses.getLast()),
                  List.of("r/1", "r/2"));
          var first = knowledge.stream().map(ids -> actionAtNode(ids, pair, 0)).distinct().toList();
          var second =
              knowledge.stream().map(ids -> actionAtNode(ids, pair, 1)).distinct().toList();
          first.forEach(one -> second.forEach(other -> assertParted(pair, one, other)));
        }
      }
    }
  }

  /**
   * Traffic on both sides forbids the turns, and any level could be the other node's choice too.
   */
  @Test
  void aircraftAbreastWithoutAddressesGetNoLevelEvenIfTheyCannotTurn() {
    List<String> ids = List.of("r/1", "r/2", "r/3", "r/4");
    List<AircraftSnapshot> abreast =
        IntStream.of(0, 3, -6, 9).mapToObj(eastNm -> aircraft(0, eastNm, 30_000, 0)).toList();
    assertThat(actionAtNode(ids, abreast, 0)).isNull();
    assertThat(actionAtNode(ids, abreast, 1)).isNull();
  }

  private static void assertParted(
      List<AircraftSnapshot> pair,
      @Nullable AvoidingAction first,
      @Nullable AvoidingAction second) {
    String description = first + " and " + second + " for " + pair;
    assertThat(first != null || second != null).as(description).isTrue();
    if (first != null && second != null && !first.isTurn()) {
      assertThat(first.target()).as(description).isNotEqualTo(second.target());
    }
    FlownAircraft one = following(pair.getFirst(), first);
    FlownAircraft other = following(pair.getLast(), second);
    FlownEncounter.Miss miss = new FlownEncounter.Miss();
    for (int atS = 0; atS < 400; atS++) {
      one.fly(1);
      other.fly(1);
      miss.observe(atS, one.state(), other.state());
    }
    assertThat(miss.isClose()).as(description).isFalse();
  }

  private static FlownAircraft following(AircraftSnapshot from, @Nullable AvoidingAction action) {
    FlownAircraft aircraft =
        new FlownAircraft(
            new FlownAircraft.State(
                from.lngDegrees() * 111_319.5,
                from.latDegrees() * 110_574.3,
                from.heightFt(),
                from.speedMps() * 3600 / 1852,
                Math.toDegrees(from.trackRadians()),
                0),
            new FlownAircraft.Pilot(20, 2, 1_500));
    if (action != null) {
      aircraft.instruct(action);
    }
    return aircraft;
  }

  @Test
  void helicoptersAreAdvisedAtOnceAndNeverToDescend() {
    for (int[] feet :
        new int[][] {{1_500, 1_800}, {1_800, 1_500}, {2_000, 2_000}, {2_000, 2_400}}) {
      for (double apartNm : new double[] {4.2, 9.5}) {
        advisor = new PairAdvisor(Surroundings.UNKNOWN);
        assertThat(advise(0, atSpeed(107, 0, feet[0], 0), atSpeed(107, apartNm, feet[1], 180)))
            .as("%d and %d ft, %s NM apart", feet[0], feet[1], apartNm)
            .extracting(PairAdvisorTest::manoeuvre)
            .isSubsetOf(Manoeuvre.CLIMB, Manoeuvre.TURN_LEFT, Manoeuvre.TURN_RIGHT);
      }
    }
  }

  @Test
  void descentOverUnknownGroundIsALastResortAndHasAFloor() {
    AircraftSnapshot[] pair = {aircraft(0, 0, 17_000, 0), aircraft(30, 0, 17_000, 180)};
    assertThat(manoeuvre(advise(0, pair).getFirst())).isEqualTo(Manoeuvre.TURN_RIGHT);
    advisor = new PairAdvisor(groundAt(0));
    assertThat(manoeuvre(advise(0, pair).getFirst())).isEqualTo(Manoeuvre.DESCEND);

    assertThat(adviceWhenHemmedIn(6_000, Surroundings.UNKNOWN).action())
        .isEqualTo(new AvoidingAction(Manoeuvre.DESCEND, 5_000));
    assertThat(Objects.requireNonNull(adviceWhenHemmedIn(6_000, Surroundings.UNKNOWN).outcome()))
        .matches(Surroundings.UNKNOWN::isBlindDescent);
    assertThat(adviceWhenHemmedIn(5_000, Surroundings.UNKNOWN).action()).isNull();
  }

  /** The opposing aircraft is too close to climb through, and there is traffic on both sides. */
  static AircraftAdvice adviceWhenHemmedIn(int feet, Surroundings surroundings) {
    Scene scene =
        scene(
            0,
            aircraft(0, 0, feet, 0),
            aircraft(14, 0, feet + 400, 180),
            aircraft(0, 6, feet, 0),
            aircraft(0, -6, feet, 0));
    return new PairAdvisor(surroundings).advise(scene, alertWith(1)).getFirst();
  }
}
