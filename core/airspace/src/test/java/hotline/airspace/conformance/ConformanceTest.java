package hotline.airspace.conformance;

import static hotline.airspace.conformance.FitTest.TOLERANCE;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.airspace.conformance.Conformance.Verdict;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the conformance verdict for an aircraft that stays inside its declared volume, jitters at
 * the border, leaves, returns, or has no known height.
 */
class ConformanceTest {
  private static final long SECOND_US = 1_000_000;
  private static final long START_US = 1_900_000_000L * SECOND_US;
  private static final Position VOLUME_CENTRE = new Position(47_000_000_000L, 8_000_000_000L);
  private static final long RADIUS_MM = 10_000_000;

  /** A single volume with a radius of 10 km, from 30,000 to 32,000 ft, that lasts one hour. */
  private static final List<Volume> DECLARED_VOLUMES =
      List.of(
          new Volume(
              new Circle(VOLUME_CENTRE, RADIUS_MM),
              new HeightBand(Datum.STANDARD_PRESSURE, 30_000, 32_000),
              new TimeInterval(START_US, START_US + 3_600 * SECOND_US)));

  private final Conformance conformance = new Conformance();

  static LongStream seeds() {
    return Chance.seeds();
  }

  private static Sighting sightingAt(
      long second, long fromCentreMm, @Nullable Long feet, Sighting.@Nullable Motion motion) {
    return new Sighting(
        START_US + second * SECOND_US,
        VOLUME_CENTRE.toward(90_000, fromCentreMm),
        feet,
        null,
        motion);
  }

  private Verdict reportSighting(Sighting sighting) {
    return conformance.hear(sighting, DECLARED_VOLUMES, TOLERANCE, 0);
  }

  private Verdict reportSighting(long second, long fromCentreMm, long feet) {
    return reportSighting(sightingAt(second, fromCentreMm, feet, null));
  }

  @Test
  void aircraftLeavesBeyondToleranceAndReturnsOnlyInsideVolume() {
    assertThat(reportSighting(0, 9_000_000, 31_000)).isInstanceOf(Verdict.Inside.class);
    assertThat(reportSighting(1, RADIUS_MM + 190_000, 31_000)).isInstanceOf(Verdict.Inside.class);
    Verdict.Outside out = (Verdict.Outside) reportSighting(2, RADIUS_MM + 1_210_000, 32_300);
    assertThat(out.sinceUs()).isEqualTo(START_US + 2 * SECOND_US);
    assertThat(out.fit().horizontalMm()).isBetween(1_209_990L, 1_210_010L);
    assertThat(out.fit().verticalFeet()).isEqualTo(300);
    assertThat(out.fit().timeUs()).isZero();
    Verdict.Outside still = (Verdict.Outside) reportSighting(60, RADIUS_MM + 100_000, 31_000);
    assertThat(still.sinceUs()).isEqualTo(out.sinceUs());
    assertThat(still.fit().beyond()).isFalse();
    assertThat(reportSighting(61, 9_990_000, 32_000)).isInstanceOf(Verdict.Inside.class);
    assertThat(reportSighting(62, 9_990_000, 32_200)).isInstanceOf(Verdict.Inside.class);
    assertThat(reportSighting(63, 9_990_000, 32_201)).isInstanceOf(Verdict.Outside.class);
  }

  @Test
  void sightingBeforeOrAfterVolumeTimesIsOutside() {
    assertThat(((Verdict.Outside) reportSighting(-40, 0, 31_000)).fit().timeUs())
        .isEqualTo(-40 * SECOND_US);
    assertThat(reportSighting(0, 0, 31_000)).isInstanceOf(Verdict.Inside.class);
    assertThat(reportSighting(3_630, 0, 31_000)).isInstanceOf(Verdict.Inside.class);
    assertThat(((Verdict.Outside) reportSighting(3_640, 0, 31_000)).fit().timeUs())
        .isEqualTo(40 * SECOND_US);
  }

  @Test
  void firstSightingOutsideVolumeButWithinToleranceIsOutside() {
    assertThat(reportSighting(0, RADIUS_MM + 50_000, 31_000)).isInstanceOf(Verdict.Outside.class);
  }

  @GateTest
  @ParameterizedTest
  @MethodSource("seeds")
  void jitterBelowToleranceChangesVerdictAtMostOnce(long seed) {
    Chance chance = Chance.of(seed);
    int changes = 0;
    boolean before = false;
    for (int second = 0; second < 300; second++) {
      boolean outside =
          reportSighting(
                  second,
                  RADIUS_MM - 190_000 + chance.between(-5_000, 195_000 * 2),
                  32_000 + chance.between(-199, 199))
              instanceof Verdict.Outside;
      changes += second > 0 && outside != before ? 1 : 0;
      before = outside;
    }
    assertThat(changes).isLessThanOrEqualTo(1);
  }

  /**
   * An aircraft that flies straight out of a circular volume is reported as leaving more than five
   * seconds in advance, and without interruption. The time of its exit is predicted to within a
   * second.
   */
  @GateTest
  @ParameterizedTest
  @MethodSource("seeds")
  void straightExitIsPredictedInAdvance(long seed) {
    Chance chance = Chance.of(seed);
    Sighting now =
        new Sighting(
            START_US,
            VOLUME_CENTRE.toward(chance.between(0, 359_999), chance.between(0, 5_000_000)),
            31_000L,
            null,
            new Sighting.Motion(
                chance.between(50_000, 400_000),
                chance.between(0, 359_999),
                chance.between(-1_500, 1_500)));
    int firstWarningSecond = -1;
    int leavesAt = -1;
    for (int second = 0; second < 600; second++) {
      switch (reportSighting(now.extrapolated(second))) {
        case Verdict.Inside _ -> assertThat(firstWarningSecond).isEqualTo(-1);
        case Verdict.Leaving leaving -> {
          assertThat(leaving.inS()).isBetween(1, Conformance.AHEAD_S);
          if (firstWarningSecond < 0) {
            firstWarningSecond = second;
            leavesAt = second + leaving.inS();
          }
          assertThat(second + leaving.inS()).isBetween(leavesAt - 1, leavesAt + 1);
        }
        case Verdict.Outside _ -> {
          assertThat(firstWarningSecond).isNotNegative();
          assertThat(second).isBetween(leavesAt - 1, leavesAt + 1);
          assertThat(second - firstWarningSecond).isGreaterThan(5);
          return;
        }
        case Verdict.NoHeight _ -> throw new AssertionError("the height is known");
      }
    }
    throw new AssertionError("the aircraft never left its volume");
  }

  @Test
  void sightingWithoutHeightDoesNotResetTimeOfLeavingVolume() {
    assertThat(reportSighting(sightingAt(0, 0, null, null))).isEqualTo(new Verdict.NoHeight(null));
    assertThat(reportSighting(1, 0, 35_000)).isInstanceOf(Verdict.Outside.class);
    assertThat(reportSighting(sightingAt(2, 0, null, null)))
        .isEqualTo(new Verdict.NoHeight(START_US + SECOND_US));
    Verdict.Outside out = (Verdict.Outside) reportSighting(3, 0, 35_000);
    assertThat(out.sinceUs()).isEqualTo(START_US + SECOND_US);
    Verdict.Outside far = (Verdict.Outside) reportSighting(sightingAt(4, 20_000_000, null, null));
    assertThat(far.fit().verticalFeet()).isNull();
  }

  /**
   * A geometric height cannot be converted to a pressure altitude, so the comparison with a
   * pressure band applies the datum margin from the terms.
   */
  @Test
  void heightInOtherDatumIsJudgedByMargin() {
    long feet31 = 31_000 * 3_048L / 10;
    Sighting geometric = new Sighting(START_US, VOLUME_CENTRE, null, feet31, null);
    assertThat(new Conformance().hear(geometric, DECLARED_VOLUMES, TOLERANCE, 1_500))
        .isInstanceOf(Verdict.NoHeight.class);
    assertThat(new Conformance().hear(geometric, DECLARED_VOLUMES, TOLERANCE, 900))
        .isEqualTo(new Verdict.Inside(new Fit.Inside(true)));
    Sighting high = new Sighting(START_US, VOLUME_CENTRE, null, feet31 + 1_500_000, null);
    Verdict.Outside out =
        (Verdict.Outside) new Conformance().hear(high, DECLARED_VOLUMES, TOLERANCE, 1_500);
    assertThat(out.fit().datumsDiffer()).isTrue();
    assertThat(out.fit().verticalFeet()).isEqualTo(2_422);
  }
}
