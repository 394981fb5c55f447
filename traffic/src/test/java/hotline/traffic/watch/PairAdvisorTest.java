package hotline.traffic.watch;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Minima;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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

  private static AircraftSnapshot aircraft(
      double northNm, double eastNm, double feet, int degrees) {
    return new AircraftSnapshot(
        northNm / 60, eastNm / 60, feet, 230, Math.toRadians(degrees), 0, 0, 0, Double.NaN);
  }

  private static Scene scene(int atS, AircraftSnapshot... all) {
    List<String> ids = IntStream.range(0, all.length).mapToObj(i -> "4b000" + i).toList();
    return new Scene(atS * 1_000_000L, ids, List.of(all), MINIMA, (_, _) -> MINIMA, 120);
  }

  private static Situation alertWith(int other) {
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
  void aircraftInTwoAlertsIsAdvisedAtMostOneLevel() {
    Scene both = scene(0, NORTHBOUND, SOUTHBOUND, aircraft(31, 0, 29_400, 180));
    List<AvoidingAction> actions =
        IntStream.of(1, 2)
            .mapToObj(other -> advisor.advise(both, alertWith(other)).getFirst().action())
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    assertThat(actions).isNotEmpty().extracting(AvoidingAction::isTurn).doesNotHaveDuplicates();
  }
}
