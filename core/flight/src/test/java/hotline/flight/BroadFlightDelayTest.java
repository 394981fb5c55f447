package hotline.flight;

import static hotline.line.terms.TermsDefaults.SEPARATION;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.line.commitment.ExactVolume;
import hotline.line.planning.FlightPathConverter;
import hotline.line.terms.TermsDefaults;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests what the shift of a broad flight protects and what it reveals. */
class BroadFlightDelayTest {
  private static final long MINUTE_US = 60_000_000;
  private static final long QUARTER_US = 1_000 * GridBlocks.PERIOD_STEP_US;

  /**
   * The aircraft has gained two minutes by its last leg. Its blocks cover the rest of the flight,
   * and a shift would only extend them into the past.
   */
  @Test
  void aircraftThatGainsTimeWithinItsBlocksIsOfferedNothing() {
    var broad = FlightAirspace.broad(route(1, 47, 47.5, 48, 48.5));
    long delayUs =
        FlightDelay.measure(
                broad.flown().volumes(),
                Position.ofDegrees(48.25, 8),
                0,
                QUARTER_US + 14 * MINUTE_US,
                SEPARATION)
            .orElseThrow();
    assertThat(FlightDelay.shiftUs(broad, delayUs, QUARTER_US + 14 * MINUTE_US, SEPARATION))
        .isZero();
  }

  @Test
  void shiftedBlocksCoverTheAircraftForEveryDelay() {
    var broad = FlightAirspace.broad(route(4, 47, 47.5));
    for (long delayS = -900; delayS <= 3_600; delayS += 7) {
      long shiftUs = FlightDelay.shiftUs(broad, delayS * 1_000_000, 0, SEPARATION);
      TimeInterval period = GridBlocks.spanOf(broad.retimed(shiftUs).orElseThrow().declared());
      long takeOffUs = QUARTER_US + 4 * MINUTE_US + delayS * 1_000_000;
      assertThat(takeOffUs).isBetween(period.startUs(), period.endUs() - 6 * MINUTE_US);
    }
  }

  @Test
  void twoRoutesWithTheSameBlocksKeepTheSameSquaresAfterAShift() {
    var one = FlightAirspace.broad(route(1, 47.1, 47.4));
    var other = FlightAirspace.broad(route(1, 47.4, 47.1));
    assertThat(one.retimed(20 * MINUTE_US).orElseThrow().declared())
        .isEqualTo(other.retimed(20 * MINUTE_US).orElseThrow().declared());
  }

  /** Returns a route along 8° E, on which each leg takes six minutes. */
  private static List<ExactVolume> route(int startMinute, double... latitudes) {
    List<PathPoint> points =
        IntStream.range(0, latitudes.length)
            .mapToObj(i ->
                new PathPoint(
                    QUARTER_US + (startMinute + 6L * i) * MINUTE_US,
                    Position.ofDegrees(latitudes[i], 8),
                    15_000))
            .toList();
    var result =
        FlightPathConverter.toVolumes(
            new FlightPath(points, Datum.STANDARD_PRESSURE),
            SEPARATION,
            TermsDefaults.PLANNING,
            TermsDefaults.LIMITS);
    return ((FlightPathConverter.Result.Volumes) result).volumes();
  }
}
