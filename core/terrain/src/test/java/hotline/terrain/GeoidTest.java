package hotline.terrain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import hotline.airspace.Circle;
import hotline.airspace.Position;
import hotline.airspace.typed.EarthSurface.SeaLevel;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GeoidTest {
  /** The expected heights come from the EGM96 grid of the PROJ library, before rounding. */
  @ParameterizedTest
  @CsvSource({"0, 0, 17.16", "46.5, 7.25, 49.74", "35, 38, 24.78", "5, 78, -104.68"})
  void heightMatchesThePublishedGrid(double lat, double lng, double metres) {
    assertThat(Geoid.metres(lat, lng)).isCloseTo(metres, within(0.06));
  }

  @Test
  void heightIsContinuousAtTheDateLine() {
    assertThat(Geoid.metres(-17, 179.9999)).isCloseTo(Geoid.metres(-17, -179.9999), within(0.01));
  }

  @GateTest
  @Test
  void rangeContainsEveryPositionOfACircleAnywhereOnEarth() {
    Chance chance = Chance.of(1);
    for (int i = 0; i < 100; i++) {
      double lat = i % 10 == 0 ? 89.5 * (i % 20 == 0 ? 1 : -1) : 178 * chance.fraction() - 89;
      Position centre = Position.ofDegrees(lat, i % 7 == 0 ? 180 : 360 * chance.fraction());
      long radiusMm = chance.between(100_000, 300_000_000);
      SeaLevel range = new Terrain(null).seaLevel(new Circle(centre, radiusMm));
      for (int j = 0; j < 50; j++) {
        Position at = centre.toward(chance.between(0, 359_999), chance.between(0, radiusMm));
        assertThat(1_000 * Geoid.metres(at.latNanodegrees() / 1e9, at.lngNanodegrees() / 1e9))
            .isBetween((double) range.lowestMm(), (double) range.highestMm());
      }
    }
  }
}
