package hotline.flight;

import static hotline.line.terms.TermsDefaults.SEPARATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.line.commitment.ExactVolume;
import hotline.line.planning.FlightPathConverter;
import hotline.line.terms.TermsDefaults;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FlightDelayTest {
  private static final long MINUTE_US = 60_000_000;

  /** One minute after a quarter of an hour. */
  private static final long START_US = 1_000 * GridBlocks.PERIOD_STEP_US + MINUTE_US;

  private static final int NORTH = 0;
  private static final int SOUTH = 180_000;

  @Test
  void delayIsMeasuredBesideThePathAndInItsDirection() {
    List<ExactVolume> outAndBack = route(47, 47.5, 47);
    assertThat(measure(outAndBack, 47.25, 8.02, NORTH, 10).orElseThrow())
        .isCloseTo(7 * MINUTE_US, within(1_000_000L));
    assertThat(measure(outAndBack, 47.25, 8.02, SOUTH, 7).orElseThrow())
        .isCloseTo(-2 * MINUTE_US, within(1_000_000L));
    assertThat(measure(outAndBack, 47.25, 8.1, NORTH, 10)).isEmpty();
    assertThat(measure(outAndBack, 47.25, 8, 90_000, 10)).isEmpty();
  }

  @Test
  void aircraftOnItsSecondLapIsNotLateForTheFirst() {
    assertThat(measure(route(47, 47.5, 47, 47.5), 47.25, 8.01, NORTH, 15).orElseThrow())
        .isCloseTo(0, within(1_000_000L));
  }

  @Test
  void nothingIsShiftedWhileTheDeclarationCoversTheAircraft() {
    var exact = FlightAirspace.exact(route(47, 47.5));
    assertThat(FlightDelay.shiftUs(exact, 25_000_000, 0, SEPARATION)).isZero();
    assertThat(FlightDelay.shiftUs(exact, 100_000_000, 0, SEPARATION)).isEqualTo(2 * MINUTE_US);
    assertThat(FlightDelay.shiftUs(exact, 61 * MINUTE_US, 0, SEPARATION)).isZero();
    assertThat(FlightDelay.roundedUs(exact.flown(), 61 * MINUTE_US + 9_000_000, SEPARATION))
        .isEqualTo(61 * MINUTE_US);
    assertThat(FlightDelay.roundedUs(exact.flown(), -61 * MINUTE_US, SEPARATION)).isZero();

    var broad = FlightAirspace.broad(route(47, 47.5));
    assertThat(FlightDelay.shiftUs(broad, 7 * MINUTE_US, 0, SEPARATION)).isZero();
    assertThat(FlightDelay.shiftUs(broad, 8 * MINUTE_US, 0, SEPARATION)).isEqualTo(8 * MINUTE_US);
  }

  @Test
  void blocksOfALateFlightDoNotRevealTheMinute() {
    var broad = FlightAirspace.broad(route(47, 47.5));
    assertThat(broad.retimed(9 * MINUTE_US).orElseThrow().declared())
        .isNotEqualTo(broad.declared())
        .isEqualTo(broad.retimed(12 * MINUTE_US).orElseThrow().declared());
  }

  private static OptionalLong measure(
      List<ExactVolume> route, double lat, double lng, int track, int minute) {
    return FlightDelay.measure(
        route, Position.ofDegrees(lat, lng), track, START_US + minute * MINUTE_US, SEPARATION);
  }

  /** Returns a route along 8° E, on which each leg takes six minutes. */
  private static List<ExactVolume> route(double... latitudes) {
    List<PathPoint> points =
        IntStream.range(0, latitudes.length)
            .mapToObj(i ->
                new PathPoint(
                    START_US + 6L * i * MINUTE_US, Position.ofDegrees(latitudes[i], 8), 15_000))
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
