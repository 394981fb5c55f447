package hotline.airspace;

import static hotline.airspace.Datum.STANDARD_PRESSURE;
import static hotline.airspace.TestShapes.latLng;
import static hotline.airspace.TestShapes.offsetPosition;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ProtectedVolumeTest {
  private static final double HORIZONTAL_MINIMUM_M = 9_260;
  private static final Minima MINIMA = new Minima(9_260_000, 1_000, 3_000);
  private static final Position CENTRE_POSITION = latLng(47, 8);
  private static final Circle ONE_KM_CIRCLE = new Circle(CENTRE_POSITION, 1_000_000);
  private static final long MINUTE_US = 60_000_000;
  private static final TimeInterval FIRST_INTERVAL = new TimeInterval(MINUTE_US, 2 * MINUTE_US);
  private static final TimeInterval FOLLOWING_INTERVAL =
      new TimeInterval(2 * MINUTE_US, 3 * MINUTE_US);

  static LongStream seeds() {
    return Chance.seeds();
  }

  private static HeightBand pressureBand(long floor, long ceiling) {
    return new HeightBand(STANDARD_PRESSURE, floor, ceiling);
  }

  private static ProtectedVolume protectedBlock(
      Footprint footprint, HeightBand heights, TimeInterval times) {
    return ProtectedVolume.of(new Volume(footprint, heights, times), null, MINIMA);
  }

  private static ProtectedVolume protectedBlock(Footprint footprint) {
    return protectedBlock(footprint, pressureBand(10_000, 20_000), FIRST_INTERVAL);
  }

  /** Returns a level flight of 20 km through {@code middle}, with the given buffers around it. */
  private static ProtectedVolume protectedLevelFlight(
      Position middle, double azimuth, long height, long bufferMm, long bufferFt) {
    Position from = offsetPosition(middle, azimuth, -10_000);
    Position to = offsetPosition(middle, azimuth, 10_000);
    return ProtectedVolume.of(
        new Volume(
            Outline.around(List.of(from, to), bufferMm),
            pressureBand(height - bufferFt, height + bufferFt),
            FIRST_INTERVAL),
        levelPath(from, to, height),
        MINIMA);
  }

  private static FlightPath levelPath(Position from, Position to, long height) {
    return new FlightPath(
        List.of(
            new PathPoint(FIRST_INTERVAL.startUs(), from, height),
            new PathPoint(FIRST_INTERVAL.endUs(), to, height)),
        STANDARD_PRESSURE);
  }

  private static void assertConflict(ProtectedVolume a, ProtectedVolume b, boolean expected) {
    assertThat(List.of(a.conflictsWith(b), b.conflictsWith(a))).containsOnly(expected);
  }

  @ParameterizedTest
  @CsvSource({"19000, true", "20000, true", "20999, true", "21000, false"})
  void blocksConflictWithinVerticalMinimum(long floor, boolean conflict) {
    assertConflict(
        protectedBlock(ONE_KM_CIRCLE),
        protectedBlock(ONE_KM_CIRCLE, pressureBand(floor, 24_000), FIRST_INTERVAL),
        conflict);
  }

  /**
   * The threshold of 7,315.2 m equals 24,000 ft: the lower block's ceiling of 20,000 ft, plus the
   * vertical minimum of 1,000 ft and the datum margin of 3,000 ft.
   */
  @ParameterizedTest
  @CsvSource({"7315199, true", "7315200, false"})
  void datumMarginIsAddedToVerticalMinimum(long floorMm, boolean conflict) {
    HeightBand geometric = new HeightBand(Datum.W84, floorMm, 9_000_000);
    assertConflict(
        protectedBlock(ONE_KM_CIRCLE),
        protectedBlock(ONE_KM_CIRCLE, geometric, FIRST_INTERVAL),
        conflict);
  }

  @Test
  void endTimeIsExcludedForBlocksAndIncludedForPaths() {
    ProtectedVolume next =
        protectedBlock(ONE_KM_CIRCLE, pressureBand(10_000, 20_000), FOLLOWING_INTERVAL);
    assertConflict(protectedBlock(ONE_KM_CIRCLE), next, false);
    assertConflict(protectedLevelFlight(CENTRE_POSITION, 0, 15_000, 1_000, 1), next, true);
  }

  @ParameterizedTest
  @CsvSource({
    // The columns are the horizontal distance (m), the vertical distance (ft), the horizontal
    // buffer (mm), the vertical buffer (ft) and whether the flights conflict.
    "9259,    0,    1000,   1, true",
    "9261,    0,    1000,   1, false",
    "0,     999,    1000,   1, true",
    "0,    1000,    1000,   1, false",
    "9300,    0, 4630000, 500, false",
    "0,    1000, 4630000, 500, false",
    "11000,   0, 6000000, 500, true",
    "0,    1300, 4630000, 700, true",
  })
  void minimaAreNotAddedOnTopOfPathBuffer(
      double apartM, long apartFt, long bufferMm, long bufferFt, boolean conflict) {
    assertConflict(
        protectedLevelFlight(latLng(0, 8), 90, 15_000, bufferMm, bufferFt),
        protectedLevelFlight(
            offsetPosition(latLng(0, 8), 0, apartM), 90, 15_000 + apartFt, bufferMm, bufferFt),
        conflict);
  }

  @Test
  void pathsThatCrossFarFromTheirEndsConflict() {
    assertConflict(
        protectedLevelFlight(CENTRE_POSITION, 0, 15_000, 1_000, 1),
        protectedLevelFlight(CENTRE_POSITION, 90, 15_900, 1_000, 1),
        true);
  }

  @Test
  void pathIsProtectedOutsideItsFootprint() {
    Position far = offsetPosition(CENTRE_POSITION, 90, 100_000);
    FlightPath path = levelPath(CENTRE_POSITION, far, 15_000);
    ProtectedVolume straying =
        ProtectedVolume.of(
            new Volume(ONE_KM_CIRCLE, pressureBand(14_000, 16_000), FIRST_INTERVAL), path, MINIMA);
    assertThat(path.staysWithin(ONE_KM_CIRCLE)).isFalse();
    assertThat(path.staysWithin(Outline.around(List.of(CENTRE_POSITION), 5_000_000))).isFalse();
    assertThat(path.staysWithin(Outline.around(List.of(CENTRE_POSITION, far), 1_000))).isTrue();
    assertConflict(straying, protectedBlock(new Circle(offsetPosition(far, 0, 9_000), 1)), true);
    assertThat(
            ProtectedVolume.conflictSearchExtent(List.of(straying), 13, 64).cells().contains(far))
        .isTrue();
  }

  /**
   * The expected distance is estimated by sampling points on both borders. Cases within one
   * sampling step of the separation minimum are therefore skipped.
   */
  @GateTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void blocksConflictWithinHorizontalMinimum(long seed) {
    double stepM = 600;
    Chance chance = Chance.of(seed);
    Position middle = TestShapes.randomPosition(chance);
    Footprint a = TestShapes.randomFootprint(chance, middle, 1_000 + 5_000 * chance.fraction());
    Position near =
        offsetPosition(middle, 360 * chance.fraction(), 10_000 + 12_000 * chance.fraction());
    Footprint b = TestShapes.randomFootprint(chance, near, 1_000 + 5_000 * chance.fraction());
    double apartM =
        TestShapes.minDistanceM(
            TestShapes.sampleBorder(a, stepM), TestShapes.sampleBorder(b, stepM));
    if (apartM < HORIZONTAL_MINIMUM_M || apartM > HORIZONTAL_MINIMUM_M + stepM) {
      assertConflict(protectedBlock(a), protectedBlock(b), apartM < HORIZONTAL_MINIMUM_M);
    }
  }

  @Test
  void blockDeepInsideAnotherConflictsWithIt() {
    Outline large =
        new Outline(List.of(latLng(45, 6), latLng(45, 10), latLng(49, 10), latLng(49, 6)));
    assertConflict(protectedBlock(large), protectedBlock(ONE_KM_CIRCLE), true);
    assertConflict(
        protectedBlock(large), protectedLevelFlight(CENTRE_POSITION, 0, 20_999, 1_000, 1), true);
  }

  @GateTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void conflictSearchExtentContainsEveryPointWithinMinima(long seed) {
    Chance chance = Chance.of(seed);
    Footprint footprint =
        TestShapes.randomFootprint(chance, TestShapes.randomPosition(chance), 20_000);
    ProtectedVolume block = protectedBlock(footprint);
    ProtectedVolume.Part part = block.parts().getFirst();
    Extent reach = ProtectedVolume.conflictSearchExtent(List.of(block), 13, 64);
    Cells widened = CellSets.widened(Cells.covering(footprint, 12, 8), 9_260_000, 12, 32);
    assertThat(reach.heights()).isEqualTo(pressureBand(9_000, 21_000));
    assertThat(reach.times()).isEqualTo(FIRST_INTERVAL);
    for (Position border : TestShapes.sampleBorder(footprint, 2_000)) {
      double azimuth = 360 * chance.fraction();
      Position place = offsetPosition(border, azimuth, HORIZONTAL_MINIMUM_M);
      assertThat(reach.cells().contains(place)).isTrue();
      assertThat(widened.contains(place)).isTrue();
      assertThat(
              part.centre().distanceMm(offsetPosition(border, azimuth, HORIZONTAL_MINIMUM_M / 2)))
          .isLessThanOrEqualTo(part.radiusMm());
    }
  }
}
