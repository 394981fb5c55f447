package hotline.flight;

import static hotline.line.terms.TermsDefaults.SEPARATION;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.line.planning.FlightPathConverter;
import hotline.line.terms.TermsDefaults;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the shift that ordinary sorties are offered. Each leg lasts six minutes along 8° E. */
class LateSortieTest {
  private static final long SECOND_US = 1_000_000;
  private static final long START_US = 1_000 * GridBlocks.PERIOD_STEP_US;

  @Test
  void lateTransitIsOfferedItsDelay() {
    assertThat(offeredS(flight(47, 47.5), 47.05, 0, 36 + 420)).isEqualTo(420);
  }

  @Test
  void earlyTransitIsOfferedAnEarlierTime() {
    assertThat(offeredS(flight(47, 47.5), 47.05, 0, 36 - 180)).isEqualTo(-180);
  }

  @Test
  void aircraftThatHeldOnTheWayOutIsLateOnTheWayBack() {
    assertThat(offeredS(flight(47, 47.5, 47), 47.25, 180, 540 + 240)).isEqualTo(240);
  }

  @Test
  void patrolThatTakesOffLateIsNotEarlyForItsSecondLap() {
    assertThat(offeredS(flight(47, 47.5, 47, 47.5, 47), 47.05, 0, 36 + 420))
        .as("the lap is unknown")
        .isZero();
  }

  @Test
  void punctualHelicopterThatApproachesItsFirstPointIsNotEarly() {
    assertThat(offeredS(flight(47, 47.2), 47 - 2 / 60.0, 0, -60)).isZero();
  }

  @Test
  void punctualHelicopterThatHasPassedItsLastPointIsNotLate() {
    assertThat(offeredS(flight(47, 47.2), 47.2 + 2 / 60.0, 0, 360 + 60)).isZero();
  }

  @Test
  void acceptedOfferIsNotReversedWhenTheAircraftGainsFourSeconds() {
    FlightAirspace planned = flight(47, 47.5);
    long firstS = offeredS(planned, 47.1, 0, 72 + 32);
    FlightAirspace next = planned.retimed(firstS * SECOND_US).orElseThrow();
    assertThat(offeredS(next, 47.2, 0, 144 + 28)).isZero();
  }

  private static long offeredS(FlightAirspace flight, double lat, int degrees, int atS) {
    return FlightDelay.measure(
            flight.flown().volumes(),
            Position.ofDegrees(lat, 8),
            1_000 * degrees,
            START_US + atS * SECOND_US,
            SEPARATION)
        .stream()
        .map(delayUs ->
            FlightDelay.shiftUs(flight, delayUs, START_US + atS * SECOND_US, SEPARATION)
                / SECOND_US)
        .sum();
  }

  private static FlightAirspace flight(double... latitudes) {
    List<PathPoint> points =
        IntStream.range(0, latitudes.length)
            .mapToObj(i ->
                new PathPoint(
                    START_US + 360L * i * SECOND_US, Position.ofDegrees(latitudes[i], 8), 5_000))
            .toList();
    var result =
        FlightPathConverter.toVolumes(
            new FlightPath(points, Datum.STANDARD_PRESSURE),
            SEPARATION,
            TermsDefaults.PLANNING,
            TermsDefaults.LIMITS);
    return FlightAirspace.exact(((FlightPathConverter.Result.Volumes) result).volumes());
  }
}
