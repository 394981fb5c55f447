package hotline.airspace;

import static hotline.airspace.TestShapes.latLng;
import static hotline.airspace.TestShapes.offsetPosition;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.stream.LongStream;
import net.sf.geographiclib.GeodesicData;
import net.sf.geographiclib.GeodesicLine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SeparationTest {
  static LongStream seeds() {
    return Chance.seeds();
  }

  /**
   * Checks the computed separation of two outlines against a ternary search from every corner of
   * each outline to every side of the other.
   */
  @GateTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void separationEqualsMinimumCornerToSideDistance(long seed) {
    Chance chance = Chance.of(seed);
    double farM = Math.pow(10, 3 + 3.9 * chance.fraction());
    double sizeM = farM * Math.min(0.4, 2_000_000 / farM) * chance.fraction() + 1;
    Position middle = TestShapes.randomPosition(chance);
    Outline a = TestShapes.randomStarOutline(chance, middle, sizeM, (int) chance.between(3, 6));
    Outline b =
        TestShapes.randomStarOutline(
            chance,
            offsetPosition(middle, 360 * chance.fraction(), farM),
            sizeM,
            (int) chance.between(3, 6));
    double minDistanceM = Math.min(minCornerToSideDistanceM(a, b), minCornerToSideDistanceM(b, a));
    assertThat(Separation.horizontalMm(a, b) / 1000.0).isCloseTo(minDistanceM, within(0.0016));
    long radiusMm = Math.round(200 * minDistanceM);
    Position corner = a.vertices().getFirst();
    assertThat(Separation.horizontalMm(new Circle(corner, radiusMm), b) / 1000.0)
        .isCloseTo(distanceToOutlineM(corner, b) - radiusMm / 1000.0, within(0.0016));
    assertThat(Separation.horizontalMm(new Circle(corner, radiusMm), new Circle(middle, 1)))
        .isEqualTo(Math.max(0, corner.distanceMm(middle) - radiusMm - 1));
  }

  @Test
  void volumesWithoutTimeOverlapHaveNoSeparation() {
    Volume first = circularVolume(0, 100, 10_000);
    assertThat(Separation.between(first, circularVolume(100, 200, 10_000), 0)).isEmpty();
    Separation found = Separation.between(first, circularVolume(99, 200, 12_000), 0).orElseThrow();
    assertThat(found.horizontalMm()).isZero();
    assertThat(found.heights()).isEqualTo(new HeightComparison(false, false, 1_000, false));
    assertThat(first.overlaps(circularVolume(99, 200, 12_000), 0)).isFalse();
    assertThat(first.overlaps(circularVolume(99, 200, 10_999), 0)).isTrue();
    assertThat(first.overlaps(circularVolume(99, 200, 11_000), 0)).isFalse();
  }

  private static Volume circularVolume(long startUs, long endUs, long floor) {
    return new Volume(
        new Circle(latLng(47, 8), 30_000_000),
        new HeightBand(Datum.STANDARD_PRESSURE, floor, floor + 1_000),
        new TimeInterval(startUs, endUs));
  }

  private static double minCornerToSideDistanceM(Outline corners, Outline sides) {
    return corners.vertices().stream()
        .mapToDouble(corner -> distanceToOutlineM(corner, sides))
        .min()
        .orElseThrow();
  }

  private static double distanceToOutlineM(Position corner, Outline sides) {
    List<Position> ends = sides.vertices();
    double minDistanceM = Double.MAX_VALUE;
    for (int i = 0; i < ends.size(); i++) {
      GeodesicLine side = TestShapes.geodesicBetween(ends.get(i), ends.get((i + 1) % ends.size()));
      minDistanceM = Math.min(minDistanceM, minDistanceByTernarySearchM(side, corner));
    }
    return minDistanceM;
  }

  /**
   * Within a quarter of the globe, the distance along a geodesic first falls and then rises, so a
   * ternary search finds its minimum.
   */
  private static double minDistanceByTernarySearchM(GeodesicLine side, Position corner) {
    double low = 0;
    double high = side.Distance();
    for (int i = 0; i < 40; i++) {
      double left = low + (high - low) / 3;
      double right = high - (high - low) / 3;
      if (distanceFromSidePointM(side, left, corner)
          < distanceFromSidePointM(side, right, corner)) {
        high = right;
      } else {
        low = left;
      }
    }
    return Math.min(
        distanceFromSidePointM(side, low, corner),
        Math.min(
            distanceFromSidePointM(side, 0, corner),
            distanceFromSidePointM(side, side.Distance(), corner)));
  }

  private static double distanceFromSidePointM(GeodesicLine side, double along, Position corner) {
    GeodesicData point = side.Position(along);
    return TestShapes.solveInverseGeodesic(latLng(point.lat2, point.lon2), corner).s12;
  }
}
