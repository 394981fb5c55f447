package hotline.airspace;

import static hotline.airspace.TestShapes.latLng;
import static hotline.airspace.TestShapes.offsetPosition;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import net.sf.geographiclib.GeodesicData;
import net.sf.geographiclib.GeodesicLine;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PathBufferTest {
  private static final double BUFFER_M = 4_630;

  static LongStream seeds() {
    return Chance.seeds();
  }

  @GateTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void outlineContainsEveryPointWithinRadius(long seed) {
    Chance chance = Chance.of(seed);
    List<Position> path = randomPath(chance);
    double radiusM = chance.oneIn(2) ? BUFFER_M : Math.pow(10, 4 * chance.fraction());
    Outline outline = Outline.around(path, Math.round(1000 * radiusM));
    assertThat(outline.vertices()).hasSizeBetween(16, 32);
    List<Position> border = TestShapes.sampleBorder(outline, Math.max(radiusM / 3, 500));
    for (int i = 0; i + 1 < path.size(); i++) {
      GeodesicLine leg = TestShapes.geodesicBetween(path.get(i), path.get(i + 1));
      GeodesicData point = leg.Position(leg.Distance() * chance.fraction());
      Position onPath = latLng(point.lat2, point.lon2);
      // The buffer circle around this point lies inside the outline if its centre is inside and no
      // border point is closer than the radius.
      assertThat(TestShapes.containsPosition(outline, border, onPath)).isTrue();
      double minDistanceM =
          border.stream()
              .mapToDouble(p -> TestShapes.solveInverseGeodesic(onPath, p).s12)
              .min()
              .orElseThrow();
      assertThat(minDistanceM).isGreaterThanOrEqualTo(radiusM);
      Position rim = offsetPosition(onPath, 360 * chance.fraction(), radiusM);
      assertThat(outline.contains(rim)).isTrue();
    }
  }

  @GateTest
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void outlineOfStraightPathExceedsRadiusByAboutTwoPercent(long seed) {
    Chance chance = Chance.of(seed);
    Position start = TestShapes.randomPosition(chance);
    double azimuth = 360 * chance.fraction();
    double lengthM = 50_000 * chance.fraction();
    List<Position> path = List.of(start, offsetPosition(start, azimuth, lengthM));
    Outline outline = Outline.around(path, Math.round(1000 * BUFFER_M));
    for (Position vertex : outline.vertices()) {
      double distanceM = distanceToLegM(path.get(0), path.get(1), vertex);
      assertThat(distanceM).isBetween(BUFFER_M, 1.0225 * BUFFER_M);
    }
    assertThat(outline.vertices()).hasSizeLessThanOrEqualTo(20);
  }

  @Test
  void stationaryPathYieldsSixteenVertices() {
    Position here = latLng(47, 8);
    assertThat(Outline.around(List.of(here), 4_630_000).vertices()).hasSize(16);
    assertThat(Outline.around(List.of(here, here, latLng(47.000000001, 8)), 4_630_000).vertices())
        .hasSize(16);
  }

  @Test
  void invalidPathOrRadiusIsRejected() {
    assertThatThrownBy(() -> Outline.around(List.of(), 1_000)).hasMessageContaining("1 to");
    assertThatThrownBy(() -> Outline.around(List.of(latLng(0, 0)), 1))
        .hasMessageContaining("radius");
    assertThatThrownBy(() -> Outline.around(List.of(latLng(0, 0), latLng(0, 10)), 1_000))
        .hasMessageContaining("250 km");
  }

  /**
   * Returns the distance from a position to the geodesic between {@code a} and {@code b}. A ternary
   * search finds the minimum, because the distance first falls and then rises along the geodesic.
   */
  private static double distanceToLegM(Position a, Position b, Position position) {
    GeodesicLine leg = TestShapes.geodesicBetween(a, b);
    double low = 0;
    double high = leg.Distance();
    for (int i = 0; i < 60; i++) {
      double left = low + (high - low) / 3;
      double right = high - (high - low) / 3;
      if (distanceFromLegPointM(leg, left, position)
          < distanceFromLegPointM(leg, right, position)) {
        high = right;
      } else {
        low = left;
      }
    }
    return distanceFromLegPointM(leg, low, position);
  }

  private static double distanceFromLegPointM(GeodesicLine leg, double alongM, Position position) {
    GeodesicData point = leg.Position(alongM);
    return TestShapes.solveInverseGeodesic(latLng(point.lat2, point.lon2), position).s12;
  }

  /**
   * Returns a random path that is straight, turning, looping or stationary, like two minutes of a
   * flight.
   */
  static List<Position> randomPath(Chance chance) {
    List<Position> path = new ArrayList<>();
    Position at = TestShapes.randomPosition(chance);
    double heading = 360 * chance.fraction();
    double legM = chance.oneIn(5) ? 0.001 : 3_000 * chance.fraction();
    double turn = chance.oneIn(3) ? 0 : 120 * (chance.fraction() - 0.5);
    path.add(at);
    for (long i = chance.between(1, 15); i > 0; i--) {
      at = offsetPosition(at, heading, legM * (0.5 + chance.fraction()));
      heading += chance.oneIn(6) ? 170 : turn;
      path.add(at);
    }
    return path;
  }
}
