package hotline.connectors.picture;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Position;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.locationtech.jts.algorithm.Orientation;
import org.locationtech.jts.geom.Geometry;

class FootprintsTest {
  private static Geometry point(Position position) {
    return Footprints.point(position.latNanodegrees() / 1e9, position.lngNanodegrees() / 1e9);
  }

  private static void assertFollowsRfc7946(Geometry area, long seed) {
    assertThat(area.isValid()).as("seed %d", seed).isTrue();
    assertThat(area.getCoordinates()).allMatch(at -> Math.abs(at.x) <= 180 && Math.abs(at.y) <= 90);
    assertThat(Footprints.polygonsOf(area))
        .allMatch(
            part -> part.getNumInteriorRing() == 0 && Orientation.isCCW(part.getCoordinates()));
  }

  @GateTest
  @Test
  void circleAndItsS2CellsCoverInteriorPointsEvenAtAntimeridianAndPoles() {
    Chance.seeds()
        .limit(60)
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          Position centre =
              Position.ofDegrees(
                  chance.oneIn(5)
                      ? chance.pick(List.of(89.9, -89.9))
                      : 160 * chance.fraction() - 80,
                  chance.oneIn(3) ? 179.99 : 360 * chance.fraction());
          long radiusMm = chance.between(20_000_000, 300_000_000);
          Geometry exact =
              Footprints.ofOutline(
                  List.of(centre.latNanodegrees(), centre.lngNanodegrees()), radiusMm);
          Geometry cells =
              Footprints.ofS2Cells(
                  LongStream.of(Cells.covering(new Circle(centre, radiusMm), 10, 24).ids())
                      .mapToObj(Cells::token)
                      .toList());
          assertFollowsRfc7946(exact, seed);
          assertFollowsRfc7946(cells, seed);
          for (int i = 0; i < 20; i++) {
            long bearing = chance.between(0, 359_999);
            Geometry inside = point(centre.toward(bearing, chance.between(0, radiusMm * 99 / 100)));
            assertThat(exact.covers(inside)).as("seed %d", seed).isTrue();
            assertThat(cells.covers(inside)).as("seed %d, cells", seed).isTrue();
            assertThat(exact.covers(point(centre.toward(bearing, radiusMm * 101 / 100))))
                .as("seed %d, outside", seed)
                .isFalse();
            assertThat(cells.covers(point(centre.toward(bearing, 10 * radiusMm))))
                .as("seed %d, outside the cells", seed)
                .isFalse();
          }
        });
  }

  @Test
  void longEdgeFollowsItsGeodesic() {
    long degree = 1_000_000_000L;
    Geometry area =
        Footprints.ofOutline(
            List.of(60 * degree, 0L, 60 * degree, 20 * degree, 50 * degree, 10 * degree), null);
    // On a sphere, the northernmost point of the edge is at latitude atan(tan 60° / cos 10°) =
    // 60.378°.
    assertThat(area.getEnvelopeInternal().getMaxY()).isBetween(60.375, 60.382);
    assertFollowsRfc7946(area, 0);
  }
}
