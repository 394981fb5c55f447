package hotline.traffic.watch;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Minima;
import hotline.traffic.watch.Predictor.Prediction;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how a known cleared level affects the prediction. */
class IntentTest {
  private static final Minima MINIMA = new Minima(9_260_000, 800);

  /** The approximate length of one degree of latitude here, in metres. */
  private static final double M_PER_DEGREE = 111_130;

  private final Predictor predictor = new ProbabilisticPredictor(MINIMA, 120);

  /** Returns a northbound aircraft that meets {@link #southboundAircraft} in one minute. */
  private static AircraftSnapshot northboundAircraft(double feet, double fpm, double clearedFt) {
    return new AircraftSnapshot(46, 7, feet, 240, 0, fpm / 60, fpm / 60, 0, clearedFt);
  }

  private static AircraftSnapshot southboundAircraft(double feet) {
    double lat = 46 + 2 * 240 * 60 / M_PER_DEGREE;
    return new AircraftSnapshot(lat, 7, feet, 240, Math.PI, 0, 0, 0, Double.NaN);
  }

  private Optional<Prediction> predictLoss(AircraftSnapshot one) {
    Optional<Prediction> found = predictor.predict(one, southboundAircraft(35_000), false, false);
    // The result must not depend on the order of the two aircraft.
    assertThat(predictor.predict(southboundAircraft(35_000), one, false, false)).isEqualTo(found);
    return found;
  }

  @Test
  void climbRaisesNoAlertWhenClearedLevelIsBelowOtherAircraft() {
    assertThat(predictLoss(northboundAircraft(33_700, 1_500, Double.NaN))).isPresent();
    assertThat(predictLoss(northboundAircraft(33_700, 1_500, 34_000))).isEmpty();
    assertThat(predictLoss(northboundAircraft(33_700, 1_500, 35_000)))
        .map(Prediction::cause)
        .contains(Cause.INTENT);
    // If the cleared level is beyond the look-ahead, the aircraft is assumed to continue at its
    // rate.
    assertThat(predictLoss(northboundAircraft(33_700, 1_500, 41_000)))
        .map(Prediction::cause)
        .contains(Cause.STRAIGHT);
  }

  @Test
  void clearanceThroughOtherAircraftsLevelRaisesAlert() {
    assertThat(predictLoss(northboundAircraft(34_000, 0, Double.NaN))).isEmpty();
    assertThat(predictLoss(northboundAircraft(34_000, 0, 34_000))).isEmpty();
    assertThat(predictLoss(northboundAircraft(34_000, 0, 30_000))).isEmpty();
    assertThat(predictLoss(northboundAircraft(34_000, 0, 36_000)))
        .map(Prediction::cause)
        .contains(Cause.INTENT);
  }

  /** An actual descent outweighs a selected level above the aircraft. */
  @Test
  void clearanceOppositeToActualMotionIsIgnored() {
    assertThat(predictLoss(northboundAircraft(34_000, -1_500, 36_000)))
        .isEqualTo(predictLoss(northboundAircraft(34_000, -1_500, Double.NaN)));
  }

  @Test
  void selectedLevelThatMayBeQnhAltitudeIsIgnored() {
    for (double[] each :
        new double[][] {
          {6_000, Double.NaN}, {17_900, Double.NaN}, {18_000, 18_000}, {70_000, Double.NaN}
        }) {
      assertThat(
              new Tracker(new CruisingLevelStatistics())
                  .update(
                      new Tracker.Observation(1_000_000, 46, 7, false, 15_000, 450, 0, 0, each[0])))
          .isNotNull()
          .extracting(AircraftSnapshot::clearedFt)
          .isEqualTo(each[1]);
    }
  }

  @Test
  void climbIsPredictedToEndAtLevelUsualForItsDirection() {
    for (int usedFt : new int[] {36_000, 37_000}) {
      CruisingLevelStatistics usage = new CruisingLevelStatistics();
      for (int i = 0; i < 60; i++) {
        assertThat(new Tracker(usage).update(observationAt(0, usedFt, 0))).isNotNull();
      }
      AircraftSnapshot climbing =
          Objects.requireNonNull(new Tracker(usage).update(observationAt(0, 33_500, 1_200)));
      assertThat(predictLoss(climbing).isPresent()).isEqualTo(usedFt == 37_000);
    }
  }

  @Test
  void climbIsPredictedFromItsFirstReport() {
    Tracker tracker = new Tracker(new CruisingLevelStatistics());
    for (int second = -30; second <= 0; second += 10) {
      AircraftSnapshot now =
          Objects.requireNonNull(
              tracker.update(observationAt(second, 34_000, second == 0 ? 384 : 64)));
      assertThat(predictLoss(now).isPresent()).isEqualTo(second == 0);
    }
  }

  private static Tracker.Observation observationAt(int second, double feet, double fpm) {
    return new Tracker.Observation(
        (100 + second) * 1_000_000L,
        46 + 240 * second / M_PER_DEGREE,
        7,
        false,
        feet,
        466,
        0,
        fpm,
        Double.NaN);
  }
}
