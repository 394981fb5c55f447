package hotline.flight;

import static hotline.flight.TerrainCheckTest.EARTH;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.flight.SortieBuilder.Level;
import hotline.line.arrangement.LevelSide;
import hotline.line.message.Arrangement.Region;
import hotline.line.terms.TermsDefaults;
import hotline.planner.Displacement;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests eastbound sorties at 200 kt and 500 ft/min, over the terrain of {@link TerrainCheckTest}. A
 * tenth of a degree takes them 74 s.
 */
class SortiePerformanceTest {
  private static final long MINUTE_US = 60_000_000;
  private static final long START_US = 30_000_000 * MINUTE_US;
  private static final long DATUM_MARGIN_FEET = 1_500;
  private static final LevelSide ABOVE = new LevelSide(true, false, 0, DATUM_MARGIN_FEET, 0);
  private static final LevelSide BELOW = new LevelSide(false, false, 0, DATUM_MARGIN_FEET, 0);

  private static SortieBuilder flight(double fromLng, double toLng, Level level) {
    return new SortieBuilder(
            new BandReader(new InputReader(START_US, List.of(), DATUM_MARGIN_FEET), EARTH, 100),
            new SortieBuilder.Clauses(
                TermsDefaults.SEPARATION, TermsDefaults.PLANNING, TermsDefaults.LIMITS),
            new SortieBuilder.Options(500, Tolerances.NONE, false),
            Position.ofDegrees(47, fromLng),
            START_US)
        .flyTo(1, Position.ofDegrees(47, toLng), level, 200);
  }

  private static SortiePerformance performanceOf(SortieBuilder sortie) {
    return SortiePerformance.of(FlownRoute.of(sortie.build("")), EARTH, 0).orElseThrow();
  }

  /** Returns a region with a radius of 2 NM, which lasts for the whole flight. */
  private static Region around(double lng) {
    return new Region(
        new Circle(Position.ofDegrees(47, lng), 3_704_000),
        new HeightBand(Datum.STANDARD_PRESSURE, 0, 30_000),
        new TimeInterval(START_US, START_US + 60 * MINUTE_US));
  }

  @Test
  void upperLimitLeavesRoomForTheTerrainOnTheWayDownToIt() {
    Level cruise = Level.of("FL160");
    SortieBuilder overSummit = flight(7.2, 9.5, cruise).ground(2, 0, "1640 ft AMSL");
    SortieBuilder overPlain = flight(8.2, 9.5, cruise).ground(2, 0, "1640 ft AMSL");

    assertThat(-performanceOf(overPlain).reachOverTerrain(around(8.5), BELOW))
        .isBetween(4_200L, 4_300L);
    // The summit needs 13,750 ft, and is five and a half minutes before the place.
    assertThat(-performanceOf(overSummit).reachOverTerrain(around(8.5), BELOW))
        .isBetween(11_000L, 12_500L);
  }

  @Test
  void aircraftThatWasMovedInFlightNeedsTimeForItsNewLevel() {
    long nowUs = START_US + MINUTE_US;
    FlownRoute moved =
        FlightAirspace.exact(FlownRoute.of(flight(5, 7, Level.of("FL150")).build("")))
            .movedInFlight(new Displacement(2_000, 0), nowUs, nowUs)
            .orElseThrow()
            .flown();
    SortiePerformance performance = SortiePerformance.of(moved, EARTH, nowUs).orElseThrow();

    assertThat(performance.reachAtRates(around(5.4), ABOVE)).isBetween(15_000L, 16_000L);
    assertThat(performance.reachAtRates(around(6.5), ABOVE)).isEqualTo(17_000);
  }

  @Test
  void changeBetweenTwoPlacesIsLimitedByTheRate() {
    SortiePerformance performance = performanceOf(flight(5, 7, new Level("FL100", "FL200")));

    // The places are five minutes apart.
    assertThat(performance.changeMaxFeet(around(5.5), around(6))).isBetween(2_200L, 2_500L);
    assertThat(performance.changeMaxFeet(around(6), around(5.5))).isBetween(2_200L, 2_500L);
  }
}
