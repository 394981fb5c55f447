package hotline.safetynet.area;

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
import hotline.traffic.watch.AircraftState;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeclaredCorridorTest {
  private static final long MINUTE_US = 60_000_000;

  @Test
  void levelLegOfASortieIsFollowedBetweenItsClimbAndShortlyBeforeItsOrbit() {
    var leg =
        new FlightPath(
            List.of(
                new PathPoint(5 * MINUTE_US, Position.ofDegrees(46.5, 7), 20_000),
                new PathPoint(15 * MINUTE_US, Position.ofDegrees(47.5, 7), 20_000)),
            Datum.STANDARD_PRESSURE);
    var corridor =
        new DeclaredCorridor(
            List.of(
                new ExactVolume(volume(0, 6), null),
                new ExactVolume(volume(5, 15), leg),
                new ExactVolume(volume(14, 40), null)),
            MINUTE_US / 2);

    assertThat(IntStream.range(0, 40).filter(minute -> corridor.isFlownAt(minute * MINUTE_US)))
        .containsExactly(6, 7, 8, 9, 10, 11);
    assertThat(
            IntStream.range(0, 40)
                .filter(minute -> corridor.isFollowedBy(onTimeAt(minute), minute * MINUTE_US, 0)))
        .containsExactly(6, 7, 8, 9, 10, 11);
  }

  private static AircraftState onTimeAt(int minute) {
    return new AircraftState("a", 46 + minute / 10.0, 7, 20_000, Double.NaN, 0, 185, 0);
  }

  private static Volume volume(int startMinute, int endMinute) {
    return new Volume(
        new Circle(Position.ofDegrees(47, 7), 150_000_000),
        new HeightBand(Datum.STANDARD_PRESSURE, 0, 21_000),
        new TimeInterval(startMinute * MINUTE_US, endMinute * MINUTE_US));
  }
}
