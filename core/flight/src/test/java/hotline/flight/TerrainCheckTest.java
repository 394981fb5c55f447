package hotline.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.Footprint;
import hotline.airspace.Position;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.EarthSurface;
import hotline.airspace.typed.InputReader;
import hotline.flight.SortieBuilder.Level;
import hotline.line.terms.TermsDefaults;
import hotline.text.BadInput;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests routes over a plain at 1,640 ft, with a summit of 11,155 ft at 8 degrees east. */
class TerrainCheckTest {
  private static final long MINUTE_US = 60_000_000;
  private static final long START_US = 30_000_000 * MINUTE_US;
  private static final long DATUM_MARGIN_FEET = 1_500;
  private static final Circle SUMMIT = new Circle(at(8), 1_000_000);
  private static final Circle UNKNOWN = new Circle(at(10), 1_000_000);

  static final EarthSurface EARTH =
      new EarthSurface() {
        @Override
        public SeaLevel seaLevel(Footprint footprint) {
          return new SeaLevel(48_000, 49_000);
        }

        @Override
        public Ground ground(Footprint footprint) {
          if (footprint.intersects(UNKNOWN)) {
            throw new BadInput("terrain.missing", "N47E010");
          }
          return new Ground(500_000, footprint.intersects(SUMMIT) ? 3_400_000 : 500_000, 30_000);
        }
      };

  /** Knows no elevations. It estimates 2,000 ft, 20,000 ft at the summit, and nothing at 10° E. */
  private static final EarthSurface ESTIMATED_EARTH =
      new EarthSurface() {
        @Override
        public SeaLevel seaLevel(Footprint footprint) {
          return EARTH.seaLevel(footprint);
        }

        @Override
        public Ground ground(Footprint footprint) {
          throw new BadInput("terrain.not-configured");
        }

        @Override
        public OptionalLong estimateHighestGroundMm(Footprint footprint) {
          return footprint.intersects(UNKNOWN)
              ? OptionalLong.empty()
              : OptionalLong.of(footprint.intersects(SUMMIT) ? 6_096_000 : 609_600);
        }
      };

  private static Position at(double lng) {
    return Position.ofDegrees(47, lng);
  }

  private static SortieBuilder from(double lng) {
    return from(at(lng), Tolerances.NONE);
  }

  private static SortieBuilder from(Position origin, Tolerances tolerances) {
    return new SortieBuilder(
        new BandReader(new InputReader(START_US, List.of(), DATUM_MARGIN_FEET), EARTH, 100),
        new SortieBuilder.Clauses(
            TermsDefaults.SEPARATION, TermsDefaults.PLANNING, TermsDefaults.LIMITS),
        new SortieBuilder.Options(2_000, tolerances, false),
        origin,
        START_US);
  }

  private static TerrainCheck check(SortieBuilder sortie) {
    return TerrainCheck.of(FlownRoute.of(sortie.build("")), EARTH, DATUM_MARGIN_FEET);
  }

  private static TerrainCheck crossingAt(String level) {
    return check(from(7.2).flyTo(1, at(8.8), Level.of(level), 200));
  }

  @ParameterizedTest
  @CsvSource({
    "FL090, FL090, true",
    "FL110, FL110, true",
    "FL120, FL120, false",
    "FL080, FL200, true",
    "9000 ft AMSL, 9000 ft AMSL, true",
    "11100 ft AMSL, 11100 ft AMSL, true",
    "11500 ft AMSL, 11500 ft AMSL, false",
    "9000 ft AMSL, 13000 ft AMSL, true",
    "GND, 9000 ft AMSL, true",
    "GND, FL200, false",
    "GND, 100 ft AGL, false",
    "100 ft AGL, 100 ft AGL, false",
    "500 ft AGL, 1500 ft AGL, false"
  })
  void legOrStayIsObstructedOnlyIfItsLevelIsBelowTheSummit(
      String floor, String ceiling, boolean isObstructed) {
    var level = new Level(floor, ceiling);
    for (SortieBuilder sortie :
        List.of(
            from(7.2).flyTo(1, at(8.8), level, 200),
            from(8).stay(1, 30 * MINUTE_US, 9_000_000, level))) {
      assertThat(check(sortie).obstructions())
          .extracting(TerrainCheck.Obstruction::groundFeet)
          .isEqualTo(isObstructed ? List.of(11_155L) : List.of());
    }
  }

  /** The summit has a radius of about half a mile. */
  @ParameterizedTest
  @CsvSource({"10, 2, true", "10, 4, false", "20, 4, true"})
  void summitAtTheEdgeOfADefaultCorridorOnlyLimitsADescent(
      long widthNm, long besideNm, boolean isObstructed) {
    Position abeam = at(8).toward(0, besideNm * 1_852_000);
    var tolerances = new Tolerances(widthNm * 1_852_000, Tolerances.DEFAULT.margin(), 1_000);
    Function<String, TerrainCheck> passingAt =
        level ->
            check(
                from(abeam.toward(270_000, 20_000_000), tolerances)
                    .flyTo(1, abeam.toward(90_000, 20_000_000), Level.of(level), 120));

    assertThat(passingAt.apply("9000 ft AMSL").obstructions()).hasSize(isObstructed ? 1 : 0);
    assertThat(passingAt.apply("FL160").descentMaxFeet()).isBetween(2_000L, 2_999L);
  }

  @Test
  void takeOffAndLandingAreNoObstruction() {
    SortieBuilder sortie =
        from(7.2).ground(0, 0, null).flyTo(1, at(8.8), Level.of("FL150"), 200).ground(2, 0, null);
    assertThat(check(sortie).obstructions()).isEmpty();
  }

  @Test
  void changeIsPermittedOnlyIfItEndsWellAboveTheSummit() {
    for (long feet : new long[] {7_000, 9_000, 17_000, 20_000}) {
      TerrainCheck check = crossingAt("FL%03d".formatted(feet / 100));
      assertThat(
              LongStream.rangeClosed(3, 16)
                  .map(thousands -> 1_000 * thousands)
                  .filter(level -> level != feet && check.permits(level - feet)))
          .containsExactly(15_000L, 16_000L);
    }
    assertThat(crossingAt("FL120").permits(1_000)).isTrue();
  }

  @Test
  void terrainThatHasBeenPassedDoesNotCount() {
    TerrainCheck ahead = crossingAt("FL090").from(START_US + 15 * MINUTE_US);
    assertThat(ahead.obstructions()).isEmpty();
    assertThat(ahead.permits(1_000)).isTrue();
  }

  @Test
  void unknownTerrainIsNoObstructionButPreventsALowDescent() {
    TerrainCheck check = check(from(9.5).flyTo(1, at(10.5), Level.of("FL090"), 200));
    assertThat(check.obstructions()).isEmpty();
    assertThat(check.permits(1_000)).isTrue();
    assertThat(check.permits(-1_000)).isFalse();
  }

  private static TerrainCheck estimate(SortieBuilder sortie) {
    return TerrainCheck.of(FlownRoute.of(sortie.build("")), ESTIMATED_EARTH, DATUM_MARGIN_FEET);
  }

  /** The greatest descent is given in whole thousands of feet. */
  @ParameterizedTest
  @CsvSource({
    "6, FL100, 5000, true, false",
    "6, FL040, 0, false, true",
    "6, 3500 ft AMSL, 0, true, false",
    "6, 2500 ft AMSL, 0, false, true",
    "8, FL300, 7000, true, false",
    "8, FL220, 0, false, false",
    "8, FL200, 0, false, true",
    "8, FL090, 0, false, true",
    "10, FL210, 2000, true, false",
    "10, FL170, 0, false, true"
  })
  void estimateLimitsDescentsAndNewPlacesButIsNeverAnObstruction(
      double lng, String level, long descentFeet, boolean isClear, boolean isLow) {
    TerrainCheck check = estimate(from(lng - 0.3).flyTo(1, at(lng + 0.3), Level.of(level), 200));
    assertThat(check.descentMaxFeet() / 1_000 * 1_000).isEqualTo(descentFeet);
    assertThat(check.clears(_ -> true)).isEqualTo(isClear);
    assertThat(check.isLowOverUnknownTerrain()).isEqualTo(isLow);
    assertThat(check.obstructions()).isEmpty();
    assertThat(check.beginsBelowGround()).isFalse();
    assertThat(check.permits(500)).isTrue();
  }

  @Test
  void climbBetweenTwoLegsIsNotLoweredTowardsTheSummit() {
    for (double climbsAt : new double[] {6.5, 7.8}) {
      SortieBuilder sortie =
          from(6)
              .flyTo(1, at(climbsAt), Level.of("FL150"), 200)
              .flyTo(2, at(9), Level.of("FL280"), 200);
      assertThat(estimate(sortie).permits(-2_000)).isEqualTo(climbsAt == 6.5);
    }
  }
}
