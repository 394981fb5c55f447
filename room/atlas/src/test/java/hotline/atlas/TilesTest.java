package hotline.atlas;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TilesTest {
  @TempDir Path folder;

  private static String tileText(String path) {
    return new String(BackdropTiles.find(path).orElseThrow().bytes(), UTF_8);
  }

  @Test
  void dataFitsInTenMegabytesAndMatchesItsVersion() throws Exception {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    long size = 0;
    for (String name : List.of("places.bin", "relief.bin", "shapes.bin")) {
      byte[] bytes = AtlasFiles.read(name);
      digest.update(bytes);
      size += bytes.length;
    }
    assertThat(size).isLessThan(10_000_000);
    assertThat(HexFormat.of().formatHex(digest.digest(), 0, 6)).isEqualTo(BackdropTiles.version());
  }

  @Test
  void tilesContainTheExpectedLayersAndPlaceLabels() {
    assertThat(tileText("shapes/6/33/22")).as("the Alps").contains("water", "river", "border");
    assertThat(tileText("shapes/6/10/39")).as("Pacific").contains("water").doesNotContain("river");
    assertThat(tileText("places/6/33/22")).contains("\tBern\n", "\tLSZH\n");
    assertThat(tileText("places/6/63/35")).as("Fiji").contains("\tSuva\n");
    assertThat(tileText("places/0/0/0")).contains("\tMoscow\n").doesNotContain("\tBern\n");
  }

  @Test
  void pathsOutsideTheGridHaveNoTile() {
    for (String path : List.of("shapes/7/0/0", "shapes/1/2/0", "places/99/0/0", "x/0/0/0", "")) {
      assertThat(BackdropTiles.find(path)).as(path).isEmpty();
    }
  }

  private Path writeMbtiles(String format, String tileHex) throws SQLException {
    Path file = folder.resolve("own map " + format + ".mbtiles");
    try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + file);
        Statement sql = database.createStatement()) {
      sql.execute("CREATE TABLE metadata (name, value)");
      sql.execute("CREATE TABLE stored (zoom_level, tile_column, tile_row, tile_data)");
      sql.execute("CREATE VIEW tiles AS SELECT * FROM stored");
      sql.execute("INSERT INTO stored VALUES (3, 4, 5, x'" + tileHex + "')");
      sql.execute(
          "INSERT INTO metadata VALUES ('attribution', '<a href=x>&copy; Survey</a>'), ('format', '"
              + format
              + "')");
    }
    return file;
  }

  @Test
  void baseMapFlipsTileRowsAndReadsItsMetadata() throws Exception {
    BaseMap map = BaseMap.open(writeMbtiles("png", "89504e470d0a1a0a"));
    assertThat(map.findTile("3/4/2").map(Tile::mediaType)).contains("image/png");
    assertThat(map.findTile("3/4/5")).isEmpty();
    assertThat(List.of(map.minZoom(), map.maxZoom())).containsOnly(3);
    assertThat(map.attribution()).isEqualTo("© Survey");
  }

  @Test
  void unusableBaseMapIsRefusedWithTheReason() throws Exception {
    Path text = Files.writeString(folder.resolve("text"), "This is not a database.");
    assertThatThrownBy(() -> BaseMap.open(text)).hasMessageContaining("as an MBTiles file");
    assertThatThrownBy(() -> BaseMap.open(writeMbtiles("pbf", "1f8b")))
        .hasMessageContaining("vector tiles");
    assertThatThrownBy(() -> BaseMap.open(writeMbtiles("jpg", "3c737667")))
        .hasMessageContaining("no png, jpg or webp");
    assertThatThrownBy(() -> BaseMap.open(folder.resolve("none")))
        .hasMessageContaining("There is no file");
  }
}
