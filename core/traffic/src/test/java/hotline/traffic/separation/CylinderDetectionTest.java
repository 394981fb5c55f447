package hotline.traffic.separation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.within;

import hotline.testkit.Chance;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the closed forms against sampling, and in edge cases. */
class CylinderDetectionTest {
  /** A current loss is reported for any look-ahead, including zero. */
  @Test
  void currentLossIsReportedWithZeroLookAhead() {
    Encounter.Verdict verdict =
        new Encounter(new RelativeState(100, 0, 10, 5, 0, 0), new Cylinder(926, 30), 0).verdict();
    assertThat(verdict.lossNow()).isTrue();
    assertThat(verdict.loss()).isPresent();
    assertThat(verdict.notWellClearNow()).isTrue();
  }

  private static final Cylinder CYLINDER = new Cylinder(1_000, 300);

  @Test
  void headOnLossLastsWhileCrossingCylinder() {
    RelativeState state = new RelativeState(-10_000, 0, 0, 100, 0, 0);
    assertThat(CylinderDetection.within(state, CYLINDER, 300)).contains(new Interval(90, 110));
    assertThat(CylinderDetection.within(state, CYLINDER, 100)).contains(new Interval(90, 100));
    assertThat(CylinderDetection.within(state, CYLINDER, 90)).isEmpty();
    assertThat(CylinderDetection.closest(state, 300))
        .isEqualTo(new CylinderDetection.Closest(100, 0));
  }

  @Test
  void touchingCylinderIsNotALoss() {
    assertThat(lossInterval(-10_000, 1_000, 0, 100, 0, 0)).isEmpty();
    assertThat(lossInterval(-10_000, 0, 300, 100, 0, 0)).isEmpty();
    assertThat(lossInterval(1_000, 0, 0, 0, 0, 0)).isEmpty();
    assertThat(CylinderDetection.inside(new RelativeState(1_000, 0, 0, 0, 0, 0), CYLINDER))
        .isFalse();
    assertThat(CylinderDetection.inside(new RelativeState(999, 0, -299, 0, 0, 0), CYLINDER))
        .isTrue();
    // The intruder is inside horizontally from 90 s to 110 s, but vertically only after 110 s.
    assertThat(lossInterval(-10_000, 0, -1_400, 100, 0, 10)).isEmpty();
  }

  @Test
  void stationaryIntruderStaysInside() {
    assertThat(lossInterval(10, 10, 10, 0, 0, 0)).contains(new Interval(0, 300));
    assertThat(lossInterval(10, 10, 10, 0, 0, 1)).contains(new Interval(0, 290));
  }

  @Test
  void nonFiniteOrEmptyValuesAreRejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new RelativeState(Double.NaN, 0, 0, 0, 0, 0));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new RelativeState(0, 0, 0, 0, Double.POSITIVE_INFINITY, 0));
    assertThatIllegalArgumentException().isThrownBy(() -> new Cylinder(0, 1));
    assertThatIllegalArgumentException().isThrownBy(() -> new Cylinder(1, Double.NaN));
    assertThatIllegalArgumentException().isThrownBy(() -> new Interval(1, 1));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CylinderDetection.closest(new RelativeState(0, 0, 0, 0, 0, 0), -1));
  }

  /**
   * Each sampled instant is inside exactly when the closed form says so, except at the ends of the
   * interval.
   */
  @Test
  void closedFormAgreesWithSampling() {
    int[] losses = new int[2];
    Chance.seeds()
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          RelativeState state = randomState(chance);
          Optional<Interval> loss = CylinderDetection.within(state, CYLINDER, 120);
          Optional<Interval> violation = new WellClear(35, 1_000, 300).within(state, 120);
          losses[0] += loss.isPresent() ? 1 : 0;
          losses[1] += violation.isPresent() ? 1 : 0;
          for (double t = 0; t <= 120; t += 0.25) {
            RelativeState then = stateAfter(state, t);
            boolean atAnEnd = isNearIntervalEnd(loss, t);
            assertThat(CylinderDetection.inside(then, CYLINDER) == containsTime(loss, t) || atAnEnd)
                .as("seed %d at %s", seed, t)
                .isTrue();
            assertThat(
                    violatesWellClear(then) == containsTime(violation, t)
                        || isNearIntervalEnd(violation, t))
                .as("well clear, seed %d at %s", seed, t)
                .isTrue();
          }
        });
    if (Long.getLong("seed") == null) {
      assertThat(losses[0]).isBetween(40, 160);
      assertThat(losses[1]).isBetween(40, 180);
    }
  }

  /** Evaluates the definition of well clear literally, at one instant. */
  private static boolean violatesWellClear(RelativeState state) {
    if (Math.abs(state.zM()) > 300) {
      return false;
    }
    double square = state.toRelativeMotion().distanceSquared();
    if (square <= 1_000 * 1_000) {
      return true;
    }
    if (state.toRelativeMotion().positionDotVelocity() >= 0) {
      return false;
    }
    double tau = (1_000 * 1_000 - square) / state.toRelativeMotion().positionDotVelocity();
    return tau <= 35 && CylinderDetection.closest(state, 1e6).horizontalM() <= 1_000;
  }

  private static boolean containsTime(Optional<Interval> interval, double t) {
    return interval.filter(each -> each.fromS() < t && t < each.untilS()).isPresent();
  }

  private static boolean isNearIntervalEnd(Optional<Interval> interval, double t) {
    return t == 0
        || t == 120
        || interval
            .filter(each -> Math.abs(each.fromS() - t) < 1e-6 || Math.abs(each.untilS() - t) < 1e-6)
            .isPresent();
  }

  private static RelativeState stateAfter(RelativeState state, double t) {
    return new RelativeState(
        state.xM() + t * state.vxMps(),
        state.yM() + t * state.vyMps(),
        state.zM() + t * state.vzMps(),
        state.vxMps(),
        state.vyMps(),
        state.vzMps());
  }

  private static RelativeState randomState(Chance chance) {
    double atS = chance.between(-30, 150);
    double vx = chance.between(-200, 200);
    double vy = chance.between(-200, 200);
    double vz = chance.between(-1, 1) * chance.fraction() * 10;
    return new RelativeState(
        chance.between(-1_200, 1_200) - atS * vx,
        chance.between(-1_200, 1_200) - atS * vy,
        chance.between(-350, 350) - atS * vz,
        vx,
        vy,
        vz);
  }

  private static Optional<Interval> lossInterval(
      double x, double y, double z, double vx, double vy, double vz) {
    return CylinderDetection.within(new RelativeState(x, y, z, vx, vy, vz), CYLINDER, 300);
  }

  @Test
  void divergingAircraftAreClosestNow() {
    CylinderDetection.Closest closest =
        CylinderDetection.closest(new RelativeState(3, 4, 0, 1, 1, 0), 60);
    assertThat(closest.atS()).isZero();
    assertThat(closest.horizontalM()).isCloseTo(5, within(1e-12));
  }
}
