package hotline.atlas;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Serves the shipped backdrop as Web Mercator tiles, in three layers:
 *
 * <ul>
 *   <li>{@code shapes} has water, rivers and borders as Mapbox Vector Tiles, to zoom level 6.
 *   <li>{@code relief} has shaded relief as WebP images, to zoom level 4.
 *   <li>{@code places} has the labels of a view that is two zoom levels closer than the tile. Each
 *       line holds {@code town} or {@code airport}, a longitude, a latitude and the label,
 *       separated by tabs.
 * </ul>
 *
 * <p>This class is thread-safe.
 */
public final class BackdropTiles {
  private static final int LABELS_PER_TILE_MAX = 500;

  private BackdropTiles() {}

  private static final class LazyShapes {
    static final TilePack PACK = new TilePack("shapes.bin", "application/vnd.mapbox-vector-tile");
  }

  private static final class LazyRelief {
    static final TilePack PACK = new TilePack("relief.bin", "image/webp");
  }

  /**
   * Returns a hash of the bundled map data. Tiles can be cached indefinitely under a URL that
   * contains this hash.
   */
  public static String version() {
    return new String(AtlasFiles.read("version.txt"), StandardCharsets.US_ASCII).strip();
  }

  /** Returns the tile at {@code LAYER/ZOOM/X/Y}, or empty if there is none. */
  public static Optional<Tile> find(String path) {
    int slash = path.indexOf('/');
    return TileAddress.parse(path.substring(slash + 1))
        .flatMap(address ->
            switch (path.substring(0, slash)) {
              case "shapes" -> LazyShapes.PACK.find(address);
              case "relief" -> LazyRelief.PACK.find(address);
              case "places" -> Optional.of(labels(address));
              default -> Optional.empty();
            });
  }

  private static Tile labels(TileAddress address) {
    PlaceTable table = PlaceTable.WORLD;
    String lines =
        table
            .rowsBetween(address.southDegrees(), address.northDegrees())
            .filter(row -> table.labelZoom(row) <= address.zoom() + 2)
            .filter(row -> address.containsLongitude(table.lngDegrees(row)))
            .limit(LABELS_PER_TILE_MAX)
            .mapToObj(row -> labelLine(table, row))
            .collect(Collectors.joining());
    return new Tile("text/plain; charset=utf-8", lines.getBytes(StandardCharsets.UTF_8));
  }

  private static String labelLine(PlaceTable table, int row) {
    PlaceTable.Names names = table.names(row);
    String position = "\t" + table.lngDegrees(row) + "\t" + table.latDegrees(row) + "\t";
    return names.isAirport()
        ? "airport" + position + names.code() + "\n"
        : "town" + position + names.name() + "\n";
  }
}
