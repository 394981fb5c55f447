package hotline.safetynet.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests how {@link DeclaredPaths} builds flight paths from the volumes of a notice. Consecutive
 * path segments are joined into one path, and segments without a pressure altitude are ignored.
 */
class DeclaredPathsTest {
  private static final Position VOLUME_CENTRE = new Position(46_000_000_000L, 7_000_000_000L);

  private static ExactVolume pathSegment(Datum datum, long startUs, long endUs) {
    return new ExactVolume(
        new Volume(
            new Circle(VOLUME_CENTRE, 50_000_000),
            new HeightBand(datum, 0, 40_000),
            new TimeInterval(startUs, endUs)),
        new FlightPath(
            List.of(
                new PathPoint(startUs, VOLUME_CENTRE, 30_000),
                new PathPoint(endUs, new Position(46_100_000_000L, 7_000_000_000L), 30_000)),
            datum));
  }

  private static ExactVolume pressureAltitudeSegment(long startUs, long endUs) {
    return pathSegment(Datum.STANDARD_PRESSURE, startUs, endUs);
  }

  @Test
  void timeGapStartsANewPath() {
    assertThat(
            DeclaredPaths.fromVolumes(
                List.of(
                    pressureAltitudeSegment(0, 100),
                    pressureAltitudeSegment(100, 200),
                    pressureAltitudeSegment(150, 300)),
                true))
        .hasSize(1);
    assertThat(
            DeclaredPaths.fromVolumes(
                List.of(pressureAltitudeSegment(0, 100), pressureAltitudeSegment(101, 200)), true))
        .hasSize(2);
    assertThat(
            DeclaredPaths.fromVolumes(
                List.of(pressureAltitudeSegment(100, 200), pressureAltitudeSegment(0, 100)), true))
        .hasSize(1);
  }

  @Test
  void volumesWithoutPathOrPressureAltitudeAreIgnored() {
    ExactVolume withoutPath = new ExactVolume(pressureAltitudeSegment(0, 100).volume(), null);
    assertThat(DeclaredPaths.fromVolumes(List.of(withoutPath), true)).isEmpty();
    assertThat(DeclaredPaths.fromVolumes(List.of(pathSegment(Datum.W84, 0, 100)), true)).isEmpty();
    assertThat(
            DeclaredPaths.fromVolumes(
                List.of(
                    pressureAltitudeSegment(0, 100),
                    withoutPath,
                    pressureAltitudeSegment(100, 200)),
                false))
        .hasSize(1);
    assertThat(DeclaredPaths.fromVolumes(List.of(), true)).isEmpty();
  }
}
