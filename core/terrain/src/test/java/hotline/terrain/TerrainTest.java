package hotline.terrain;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.airspace.Circle;
import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.typed.EarthSurface.Ground;
import hotline.testkit.Chance;
import hotline.testkit.DtedWriter;
import hotline.testkit.GateTest;
import hotline.text.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TerrainTest {
  private static final Circle CENTRE_OF_TILE = circle(46.5, 7.5, 3_000);

  @TempDir Path folder;

  private static Circle circle(double lat, double lng, long radiusMetres) {
    return new Circle(Position.ofDegrees(lat, lng), 1_000 * radiusMetres);
  }

  private Ground groundUnder(Footprint footprint) {
    return new Terrain(folder).ground(footprint);
  }

  /**
   * Places one peak on a plain that straddles the date line and the equator. The expected result
   * follows from the geodesic distance between the footprint and the peak. A peak within half the
   * grid spacing must be included, and one that is farther than a grid cell's diagonal must not.
   */
  @GateTest
  @Test
  void peakIsIncludedOnlyIfItIsUnderOrNextToTheFootprint() throws IOException {
    Chance chance = Chance.of(7);
    int found = 0;
    int missed = 0;
    for (int i = 0; i < 120; i++) {
      int peakColumn = (int) chance.between(100, 140);
      int peakRow = (int) chance.between(100, 140);
      for (int x = 0; x < 2; x++) {
        for (int y = 0; y < 2; y++) {
          int column = peakColumn - 120 * x;
          int row = peakRow - 120 * y;
          DtedWriter.write(
              folder, y - 1, x == 0 ? 179 : -180, (c, r) -> c == column && r == row ? 900 : 10);
        }
      }
      Footprint footprint = randomFootprint(chance);
      long distanceMm =
          footprint.distanceMm(Position.ofDegrees(peakRow / 120.0 - 1, 179 + peakColumn / 120.0));
      long highestMm = groundUnder(footprint).highestMm();
      if (distanceMm < 460_000) {
        assertThat(highestMm).as("case %d", i).isEqualTo(900_000);
        found++;
      } else if (distanceMm > 1_330_000) {
        assertThat(highestMm).as("case %d", i).isEqualTo(10_000);
        missed++;
      }
    }
    assertThat(List.of(found, missed)).allMatch(count -> count > 20);
  }

  /** Returns a random circle or a random star-shaped polygon. */
  private static Footprint randomFootprint(Chance chance) {
    Position centre =
        Position.ofDegrees(0.1 * chance.fraction() - 0.05, 179.95 + 0.1 * chance.fraction());
    if (chance.oneIn(3)) {
      return new Circle(centre, chance.between(100_000, 20_000_000));
    }
    return new Outline(
        IntStream.range(0, 9)
            .mapToObj(i -> centre.toward(40_000L * i, chance.between(2_000_000, 30_000_000)))
            .toList());
  }

  @Test
  void marginGrowsWithTheRoughnessOfTheGround() throws IOException {
    DtedWriter.write(folder, 46, 7, (column, _) -> column < 60 ? -400 : 200 * (column % 2));
    assertThat(groundUnder(circle(46.5, 7.2, 3_000)))
        .isEqualTo(new Ground(-400_000, -400_000, 9_000));
    assertThat(groundUnder(circle(46.5, 7.8, 3_000))).isEqualTo(new Ground(0, 200_000, 109_000));
  }

  @Test
  void negativeElevationInTwosComplementIsRecognised() throws IOException {
    // The writer stores this positive number unchanged, which gives the bytes of -400.
    DtedWriter.write(folder, 46, 7, (_, _) -> 0x1_0000 - 400);
    assertThat(groundUnder(CENTRE_OF_TILE).highestMm()).isEqualTo(-400_000);
  }

  @Test
  void errorListsTheMissingTiles() throws IOException {
    DtedWriter.write(folder, -1, -1, (_, _) -> 5);
    assertThatThrownBy(() -> groundUnder(circle(-0.5, -0.01, 3_000)))
        .isInstanceOf(BadInput.class)
        .hasMessageContaining("folder: e000/s01.");
  }

  @Test
  void outlineAlongTheEdgeOfATileNeedsNoOtherTile() throws IOException {
    DtedWriter.write(folder, 46, 7, (_, _) -> 5);
    var outline =
        new Outline(
            List.of(
                Position.ofDegrees(46, 7), Position.ofDegrees(46, 8), Position.ofDegrees(47, 7)));
    assertThat(groundUnder(outline).highestMm()).isEqualTo(5_000);
  }

  @Test
  void missingElevationIsAnErrorOnlyUnderTheFootprint() throws IOException {
    DtedWriter.write(folder, 46, 7, (column, row) -> column == 60 && row == 60 ? -32_767 : 5);
    assertThatThrownBy(() -> groundUnder(CENTRE_OF_TILE))
        .hasMessageContaining("e007/n46 has no valid elevation at 46°30");
    assertThat(groundUnder(circle(46.2, 7.5, 3_000)).highestMm()).isEqualTo(5_000);
  }

  @Test
  void errorNamesACorruptTruncatedOrUnsupportedFile() throws IOException {
    Path file = DtedWriter.write(folder, 46, 7, (_, _) -> 5);
    byte[] good = Files.readAllBytes(file);
    byte[] changed = good.clone();
    changed[3_428 + 60 * 254 + 20] ^= 1;
    byte[] oldDatum = good.clone();
    System.arraycopy("WGS72".getBytes(US_ASCII), 0, oldDatum, 224, 5);
    for (byte[] bad :
        List.of(
            changed,
            oldDatum,
            Arrays.copyOf(good, good.length - 1),
            new byte[9_000],
            new byte[0])) {
      Files.write(file, bad);
      assertThatThrownBy(() -> groundUnder(CENTRE_OF_TILE))
          .isInstanceOf(BadInput.class)
          .hasMessageContaining(file.toString());
    }
  }

  @Test
  void hugeAndPolarFootprintsAreRefused() {
    for (Circle circle : List.of(circle(46, 7, 4_000_000), circle(90, 0, 1_000))) {
      assertThatThrownBy(() -> groundUnder(circle)).hasMessageContaining("more than 64");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "0004, NA, MSL, 9",
    "0016, NA, E96, 16",
    "0016, 0050, E08, 50",
    "NA, NA, MSL, 30",
    "0000, NA, MSL, 30"
  })
  void marginIncludesTheAccuracyThatTheFileStates(
      String inUserHeader, String inAccuracyRecord, String datum, long metres) throws IOException {
    Path file = DtedWriter.write(folder, 46, 7, (_, _) -> 500);
    byte[] bytes = Files.readAllBytes(file);
    System.arraycopy((inUserHeader + "  ").getBytes(US_ASCII), 0, bytes, 28, 4);
    System.arraycopy((inAccuracyRecord + "  ").getBytes(US_ASCII), 0, bytes, 735, 4);
    System.arraycopy(datum.getBytes(US_ASCII), 0, bytes, 221, 3);
    Files.write(file, bytes);
    assertThat(groundUnder(CENTRE_OF_TILE)).isEqualTo(new Ground(500_000, 500_000, 1_000 * metres));
  }
}
