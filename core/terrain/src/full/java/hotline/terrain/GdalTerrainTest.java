package hotline.terrain;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Circle;
import hotline.airspace.Position;
import hotline.airspace.typed.EarthSurface.Ground;
import hotline.testkit.LongTest;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reads DTED files that GDAL has converted from SRTM, as the manual recommends. */
@LongTest
class GdalTerrainTest {
  private static final int POSTS = 1_201;

  /** From 50° of latitude, DTED has fewer columns than SRTM, so GDAL resamples the tile. */
  @ParameterizedTest
  @CsvSource({"N46E007, 46, 7, 1201", "S34W071, -34, -71, 1201", "N61E008, 61, 8, 601"})
  void elevationsKeepTheirPositionsAfterConversionByGdal(
      String name, int south, int west, int columns, @TempDir Path folder) throws Exception {
    ByteBuffer srtm = ByteBuffer.allocate(2 * POSTS * POSTS);
    for (int rowFromNorth = 0; rowFromNorth < POSTS; rowFromNorth++) {
      for (int column = 0; column < POSTS; column++) {
        boolean isHill = Math.abs(rowFromNorth - 300) < 4 && Math.abs(column - 120) < 4;
        boolean isHollow = Math.abs(rowFromNorth - 960) < 4 && Math.abs(column - 900) < 4;
        srtm.putShort((short) (isHill ? 2_345 : isHollow ? -400 : 100));
      }
    }
    Path source = Files.write(folder.resolve(name + ".hgt"), srtm.array());
    Process gdal =
        new ProcessBuilder(
                "gdal_translate",
                "-q",
                "-of",
                "DTED",
                "-outsize",
                "" + columns,
                "" + POSTS,
                source.toString(),
                folder.resolve("tile.dt1").toString())
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("gdal.log").toFile())
            .start();
    assertThat(gdal.waitFor(2, TimeUnit.MINUTES)).isTrue();
    assertThat(gdal.exitValue()).as(Files.readString(folder.resolve("gdal.log"))).isZero();

    Terrain terrain = new Terrain(folder);
    assertThat(groundAt(terrain, south + 0.75, west + 0.1).highestMm()).isEqualTo(2_345_000);
    assertThat(groundAt(terrain, south + 0.2, west + 0.75).lowestMm()).isEqualTo(-400_000);
    // GDAL states no accuracy.
    assertThat(groundAt(terrain, south + 0.25, west + 0.1))
        .isEqualTo(new Ground(100_000, 100_000, 30_000));
  }

  private static Ground groundAt(Terrain terrain, double lat, double lng) {
    return terrain.ground(new Circle(Position.ofDegrees(lat, lng), 500_000));
  }
}
