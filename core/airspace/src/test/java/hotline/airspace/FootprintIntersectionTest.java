package hotline.airspace;

import static hotline.airspace.TestShapes.latLng;
import static hotline.airspace.TestShapes.offsetPosition;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.stream.LongStream;
import net.sf.geographiclib.Geodesic;
import net.sf.geographiclib.GeodesicData;
import net.sf.geographiclib.GeodesicLine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class FootprintIntersectionTest {
  static LongStream seeds() {
    return Chance.seeds();
  }

  /**
   * Checks the intersection of random shapes, of any size and location, against a reference
   * implementation that samples points on their borders.
   */
  @GateTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void intersectionAgreesWithSampledBorders(long seed) {
    Chance chance = Chance.of(seed);
    double sizeM = Math.pow(10, 1 + 5 * chance.fraction());
    Position middle = TestShapes.randomPosition(chance);
    Footprint a = TestShapes.randomFootprint(chance, middle, sizeM);
    double otherM = sizeM * (0.05 + chance.fraction());
    Footprint b =
        TestShapes.randomFootprint(
            chance,
            offsetPosition(middle, 360 * chance.fraction(), 2 * sizeM * chance.fraction()),
            otherM);
    double stepM = sizeM / 15;
    List<Position> borderA = TestShapes.sampleBorder(a, stepM);
    List<Position> borderB = TestShapes.sampleBorder(b, stepM);
    boolean overlapsAtSample =
        borderA.stream().anyMatch(p -> TestShapes.containsPosition(b, borderB, p))
            || borderB.stream().anyMatch(p -> TestShapes.containsPosition(a, borderA, p));
    double apartM = TestShapes.minDistanceM(borderA, borderB);
    // The true gap can be smaller than the sampled gap, by up to half a sampling step on each
    // border.
    if (overlapsAtSample) {
      assertThat(a.intersects(b)).isTrue();
      assertThat(Separation.horizontalMm(a, b)).isZero();
    } else {
      double lowerBoundM = Math.max(0, apartM - stepM);
      assertThat(Separation.horizontalMm(a, b) / 1000.0).isBetween(lowerBoundM, apartM + 0.001);
      if (lowerBoundM > 0) {
        assertThat(a.intersects(b)).isFalse();
      }
    }
    assertThat(b.intersects(a)).isEqualTo(a.intersects(b));
    assertThat(Separation.horizontalMm(b, a)).isCloseTo(Separation.horizontalMm(a, b), within(1L));
  }

  /**
   * Places a vertex at a known perpendicular distance from a long side, so that the exact gap is
   * known.
   */
  @GateTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void gapToLongSideIsResolvedWithinErrorBound(long seed) {
    Chance chance = Chance.of(seed);
    double lengthM = Math.pow(10, 2 + 4.3 * chance.fraction());
    Position start = TestShapes.randomPosition(chance);
    double azimuth = 360 * chance.fraction();
    GeodesicLine side = TestShapes.geodesicBetween(start, offsetPosition(start, azimuth, lengthM));
    GeodesicData end = side.Position(lengthM);
    Outline wall =
        new Outline(
            List.of(
                start,
                latLng(end.lat2, end.lon2),
                offsetPosition(latLng(end.lat2, end.lon2), end.azi2 - 90, lengthM / 3),
                offsetPosition(start, azimuth - 90, lengthM / 3)));
    GeodesicData foot = side.Position(lengthM * (0.1 + 0.8 * chance.fraction()));
    for (double gapM : new double[] {0.0105, 0.1, 10, 1000, -0.001, 0, 0.0075}) {
      GeodesicData out = Geodesic.WGS84.Direct(foot.lat2, foot.lon2, foot.azi2 + 90, gapM);
      Position tip = latLng(out.lat2, out.lon2);
      Outline dart =
          new Outline(
              List.of(
                  tip,
                  offsetPosition(tip, out.azi2 - 10, lengthM / 5),
                  offsetPosition(tip, out.azi2 + 10, lengthM / 5)));
      Circle round =
          new Circle(offsetPosition(tip, out.azi2, lengthM / 7), Math.round(1000 * (lengthM / 7)));
      assertThat(wall.intersects(dart)).as("gap %s", gapM).isEqualTo(gapM < 0.01);
      assertThat(wall.intersects(round)).as("gap %s", gapM).isEqualTo(gapM < 0.01);
      assertThat(wall.contains(tip)).as("gap %s", gapM).isEqualTo(gapM < 0.01);
      if (gapM > 0.01) {
        assertThat(Separation.horizontalMm(wall, dart) / 1000.0).isCloseTo(gapM, within(0.0016));
      }
    }
  }

  @Test
  void outlinesThatShareASideOrCornerIntersect() {
    assertThat(oneDegreeSquare(0, 0).intersects(oneDegreeSquare(0, 1))).isTrue();
    assertThat(oneDegreeSquare(0, 0).intersects(oneDegreeSquare(1, 1))).isTrue();
    assertThat(oneDegreeSquare(0, 0).intersects(oneDegreeSquare(0, 2))).isFalse();
    assertThat(oneDegreeSquare(0, 0).intersects(oneDegreeSquare(0, 0))).isTrue();
  }

  @Test
  void outlineMayCrossAntimeridian() {
    Outline west =
        new Outline(List.of(latLng(0, 179), latLng(0, -179.5), latLng(1, -179.5), latLng(1, 179)));
    assertThat(west.intersects(new Circle(latLng(0.5, 180), 1))).isTrue();
    assertThat(west.intersects(new Circle(latLng(0.5, -179.6), 1))).isTrue();
    assertThat(west.intersects(new Circle(latLng(0.5, 178.9), 1))).isFalse();
    assertThat(west.intersects(new Circle(latLng(0.5, 0), 1))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, -1})
  void outlineMayContainPole(int north) {
    Outline ring =
        new Outline(
            List.of(
                latLng(80 * north, 0),
                latLng(80 * north, 90),
                latLng(80 * north, 180),
                latLng(80 * north, -90)));
    assertThat(ring.contains(latLng(90 * north, 0))).isTrue();
    assertThat(ring.intersects(new Circle(latLng(89 * north, 17), 1000))).isTrue();
    // The side bulges towards the pole: its ends are at 80° latitude, but its middle is at 83°.
    assertThat(ring.contains(latLng(81 * north, 45))).isFalse();
    assertThat(ring.contains(latLng(81 * north, 0))).isTrue();
    assertThat(ring.contains(latLng(-90 * north, 0))).isFalse();
  }

  @Test
  void fullyContainedFootprintIntersects() {
    Outline big = oneDegreeSquare(10, 10);
    assertThat(big.intersects(new Circle(latLng(10.5, 10.5), 1))).isTrue();
    assertThat(new Circle(latLng(10.5, 10.5), 500_000_000).intersects(big)).isTrue();
    Outline small =
        new Outline(List.of(latLng(10.5, 10.5), latLng(10.50001, 10.5), latLng(10.5, 10.50001)));
    assertThat(big.intersects(small)).isTrue();
    assertThat(small.intersects(big)).isTrue();
  }

  @Test
  void outlineSideFollowsGeodesicRatherThanGreatCircle() {
    // On an east-west side of 1,000 km at 45° N, the geodesic and the great circle are tens of
    // metres apart in the middle.
    Position west = latLng(45, 0);
    Position east = offsetPosition(west, 80, 1_000_000);
    GeodesicData middle = TestShapes.geodesicBetween(west, east).Position(500_000);
    Outline corridor =
        new Outline(
            List.of(
                west, east, offsetPosition(east, 180, 20_000), offsetPosition(west, 180, 20_000)));
    Position inside = offsetPosition(latLng(middle.lat2, middle.lon2), middle.azi2 + 90, 0.05);
    Position outside = offsetPosition(latLng(middle.lat2, middle.lon2), middle.azi2 - 90, 0.05);
    assertThat(corridor.contains(inside)).isTrue();
    assertThat(corridor.contains(outside)).isFalse();
  }

  private static Outline oneDegreeSquare(double south, double west) {
    return new Outline(
        List.of(
            latLng(south, west),
            latLng(south, west + 1),
            latLng(south + 1, west + 1),
            latLng(south + 1, west)));
  }
}
