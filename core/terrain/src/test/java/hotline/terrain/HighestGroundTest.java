package hotline.terrain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import hotline.airspace.Circle;
import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.testkit.Chance;
import hotline.testkit.ProjectRoot;
import hotline.text.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HighestGroundTest {
  private static final Terrain EARTH = new Terrain(null);
  private static final long KM = 1_000_000;

  private static long estimateMm(Footprint footprint) {
    return EARTH.estimateHighestGroundMm(footprint).orElseThrow();
  }

  private static Circle spot(double lat, double lng) {
    return new Circle(Position.ofDegrees(lat, lng), 1_000);
  }

  @Test
  void gridIsSmallerThanTwoMegabytes() throws IOException {
    String file = "core/terrain/src/main/resources/hotline/terrain/highest-ground.bin";
    assertThat(Files.size(ProjectRoot.resolve(file))).isLessThan(2_000_000);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "North Atlantic, 40, -40, 0, 0",
    "North Pole, 90, 0, 0, 0",
    "Amsterdam, 52.3, 4.76, 0, 2000",
    "Juba, 4.87, 31.6, 1513, 5000",
    "Taveuni, -16.85, -179.97, 4072, 9000",
    "Mont Blanc, 45.833, 6.865, 15766, 20000",
    "Everest, 27.988, 86.925, 29032, 29200"
  })
  void estimateIsAboveTheGroundButIsNoElevation(
      String name, double lat, double lng, long groundFeet, long mostFeet) {
    assertThat(Math.round(estimateMm(spot(lat, lng)) / 304.8)).isBetween(groundFeet, mostFeet);
    assertThatExceptionOfType(BadInput.class).isThrownBy(() -> EARTH.ground(spot(lat, lng)));
  }

  @Test
  void footprintThatTouchesGreenlandOrAntarcticaHasNoEstimate() {
    Position drakePassage = Position.ofDegrees(-59, -65);
    assertThat(estimateMm(new Circle(drakePassage, 100 * KM))).isZero();
    assertThat(
            List.of(
                new Circle(drakePassage, 120 * KM),
                Outline.around(List.of(drakePassage, Position.ofDegrees(-61, -65)), KM),
                spot(72, -40),
                spot(-90, 0)))
        .allMatch(each -> EARTH.estimateHighestGroundMm(each).isEmpty());
  }

  /**
   * The places are the Alps, the Andes, and mountains on the date line and near the pole. No point
   * of a footprint may have a higher estimate than the whole, and the whole must not take its
   * estimate from far outside.
   */
  @ParameterizedTest
  @CsvSource({"46.5, 8", "-32, -70", "-16.8, 180", "67.5, 180", "80.5, 55"})
  void estimateOfAFootprintIsThatOfItsHighestPoint(double lat, double lng) {
    Chance chance = Chance.of(1);
    for (int i = 0; i < 30; i++) {
      Position centre = randomPoint(chance, Position.ofDegrees(lat, lng), 80 * KM);
      long radiusMm = chance.between(KM, 40 * KM);
      Position end = centre.toward(chance.between(0, 359_999), chance.between(KM, 120 * KM));
      for (Footprint footprint :
          List.of(new Circle(centre, radiusMm), Outline.around(List.of(centre, end), radiusMm))) {
        long wholeMm = estimateMm(footprint);
        for (int point = 0; point < 100; point++) {
          Position at = randomPoint(chance, chance.oneIn(2) ? centre : end, radiusMm);
          if (footprint.contains(at)) {
            assertThat(estimateMm(new Circle(at, 1_000))).isLessThanOrEqualTo(wholeMm);
          }
        }
      }
      assertThat(estimateMm(new Circle(centre, radiusMm)))
          .isLessThanOrEqualTo(
              estimateMm(Outline.around(List.of(centre, centre.toward(0, KM)), radiusMm + 2 * KM)));
      assertThat(estimateMm(Outline.around(List.of(centre, end), radiusMm)))
          .isLessThanOrEqualTo(
              estimateMm(new Circle(centre, centre.distanceMm(end) + 2 * radiusMm)));
    }
  }

  private static Position randomPoint(Chance chance, Position centre, long radiusMm) {
    return centre.toward(
        chance.between(0, 359_999), (long) (radiusMm * Math.sqrt(chance.fraction())));
  }
}
