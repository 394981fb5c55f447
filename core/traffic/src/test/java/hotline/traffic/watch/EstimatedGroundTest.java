package hotline.traffic.watch;

import static hotline.traffic.watch.PairAdvisorTest.adviceWhenHemmedIn;
import static hotline.traffic.watch.PairAdvisorTest.aircraft;
import static hotline.traffic.watch.PairAdvisorTest.alertWith;
import static hotline.traffic.watch.PairAdvisorTest.atSpeed;
import static hotline.traffic.watch.PairAdvisorTest.scene;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the advice of a node that has only an estimate of the highest ground. */
class EstimatedGroundTest {
  private static Surroundings estimatedAt(int feet) {
    return new Surroundings() {
      @Override
      public double estimateHighestGroundFt(Advice.Point from, Advice.Point to) {
        return feet;
      }
    };
  }

  private static List<AvoidingAction> actions(Surroundings surroundings, AircraftSnapshot... pair) {
    return new PairAdvisor(surroundings)
        .advise(scene(0, pair), alertWith(1)).stream()
            .map(each -> requireNonNull(each.action()))
            .toList();
  }

  @ParameterizedTest
  @ValueSource(ints = {17_000, 30_000})
  void descentIsALastResortAtAnyLevelUnlessItClearsTheEstimate(int feet) {
    AircraftSnapshot[] pair = {aircraft(0, 0, feet, 0), aircraft(30, 0, feet, 180)};
    assertThat(actions(estimatedAt(feet - 3_000), pair).getFirst())
        .isEqualTo(new AvoidingAction(Manoeuvre.DESCEND, feet - 1_000));
    assertThat(actions(estimatedAt(feet - 2_900), pair).getFirst().manoeuvre())
        .isEqualTo(Manoeuvre.TURN_RIGHT);
  }

  @Test
  void aircraftBelowTheEstimateLosesNoAdvice() {
    Surroundings mountains = estimatedAt(15_000);
    AircraftSnapshot[] pair = {atSpeed(107, 0, 3_000, 0), atSpeed(107, 4.2, 3_000, 180)};
    assertThat(actions(mountains, pair)).isEqualTo(actions(Surroundings.UNKNOWN, pair));
    assertThat(requireNonNull(adviceWhenHemmedIn(6_000, mountains).outcome()))
        .matches(mountains::isBlindDescent);
  }
}
