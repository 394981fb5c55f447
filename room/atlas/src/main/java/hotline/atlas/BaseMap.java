package hotline.atlas;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.IntSummaryStatistics;
import java.util.Optional;
import org.sqlite.SQLiteConfig;

/**
 * A party's own base map: an MBTiles 1.3 file of PNG, JPEG or WebP tiles. The file is opened
 * read-only for each tile, so there is nothing to close. This class is thread-safe.
 *
 * @param attribution the file's credit line, as plain text
 * @param version changes when the file is replaced, so that tiles can be cached under it
 */
public record BaseMap(Path file, int minZoom, int maxZoom, String attribution, String version) {
  private static final int TILE_BYTES_MAX = 4 << 20;
  private static final String SELECT_TILES_AT_ZOOM =
      "SELECT tile_data FROM tiles WHERE length(tile_data) <= "
          + TILE_BYTES_MAX
          + " AND zoom_level = ?";

  /**
   * Reads the metadata of an MBTiles file, and checks one tile of each zoom level.
   *
   * @throws IOException if the file is unusable; the message names it and gives the reason
   */
  public static BaseMap open(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      throw new IOException("There is no file " + file + ".");
    }
    try (Connection database = connect(file)) {
      if (metadata(database, "format").equalsIgnoreCase("pbf")) {
        throw new IOException(
            file + " contains vector tiles (pbf). Export the map as png, jpg or webp tiles.");
      }
      IntSummaryStatistics zooms = new IntSummaryStatistics();
      for (int zoom = 0; zoom <= TileAddress.ZOOM_MAX; zoom++) {
        if (readTile(database, SELECT_TILES_AT_ZOOM + " LIMIT 1", zoom).isPresent()) {
          zooms.accept(zoom);
        }
      }
      if (zooms.getCount() == 0) {
        throw new IOException(file + " contains no png, jpg or webp tiles.");
      }
      String version = Files.size(file) + "-" + Files.getLastModifiedTime(file).toMillis();
      String credit = plainText(metadata(database, "attribution"));
      return new BaseMap(file, zooms.getMin(), zooms.getMax(), credit, version);
    } catch (SQLException e) {
      throw new IOException(file + " cannot be read as an MBTiles file: " + e.getMessage(), e);
    }
  }

  /**
   * Returns the tile at {@code ZOOM/X/Y}, or empty if the file has no image there. The path counts
   * rows from the north, as browsers do, whereas the file counts them from the south.
   */
  public Optional<Tile> findTile(String path) throws IOException {
    TileAddress address = TileAddress.parse(path).orElse(null);
    if (address == null) {
      return Optional.empty();
    }
    int row = (1 << address.zoom()) - 1 - address.y();
    try (Connection database = connect(file)) {
      String query = SELECT_TILES_AT_ZOOM + " AND tile_column = ? AND tile_row = ?";
      return readTile(database, query, address.zoom(), address.x(), row);
    } catch (SQLException e) {
      throw new IOException(file + " cannot be read: " + e.getMessage(), e);
    }
  }

  private static Connection connect(Path file) throws SQLException {
    SQLiteConfig config = new SQLiteConfig();
    config.setReadOnly(true);
    return config.createConnection("jdbc:sqlite:" + file.toUri());
  }

  private static String metadata(Connection database, String name) throws SQLException {
    String query = "SELECT substr(coalesce(value, ''), 1, 1000) FROM metadata WHERE name = ?";
    try (PreparedStatement statement = database.prepareStatement(query)) {
      statement.setString(1, name);
      try (ResultSet rows = statement.executeQuery()) {
        return rows.next() ? rows.getString(1) : "";
      }
    }
  }

  private static Optional<Tile> readTile(Connection database, String query, int... values)
      throws SQLException {
    try (PreparedStatement statement = database.prepareStatement(query)) {
      for (int i = 0; i < values.length; i++) {
        statement.setInt(i + 1, values[i]);
      }
      try (ResultSet rows = statement.executeQuery()) {
        return rows.next()
            ? Optional.ofNullable(rows.getBytes(1)).flatMap(BaseMap::asImage)
            : Optional.empty();
      }
    }
  }

  /** Detects a tile's image format from its first bytes, because one file may mix formats. */
  private static Optional<Tile> asImage(byte[] bytes) {
    String start = new String(bytes, 0, Math.min(12, bytes.length), StandardCharsets.ISO_8859_1);
    if (start.startsWith("PNG", 1)) {
      return Optional.of(new Tile("image/png", bytes));
    }
    if (start.startsWith("ÿØÿ")) {
      return Optional.of(new Tile("image/jpeg", bytes));
    }
    return start.startsWith("WEBP", 8)
        ? Optional.of(new Tile("image/webp", bytes))
        : Optional.empty();
  }

  private static String plainText(String html) {
    return html.replaceAll("<[^>]*>?", "")
        .replace("&copy;", "©")
        .replace("&nbsp;", " ")
        .replace("&amp;", "&")
        .replaceAll("\\s+", " ")
        .strip();
  }
}
