package hotline.console.page;

import hotline.api.page.Pages;
import hotline.atlas.BackdropTiles;
import hotline.atlas.BaseMap;
import hotline.atlas.Tile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Serves the tiles that {@code map-backdrop.js} draws. The shipped tiles are public assets. A
 * party's own base map is served only within a session, because it reveals the party's area of
 * interest. This class is thread-safe.
 */
public final class Backdrop {
  private final String shippedPath = Pages.ATLAS_PATH + readShippedVersion() + "/";
  private final @Nullable BaseMap baseMap;
  private final String settingsJson;

  Backdrop(@Nullable BaseMap baseMap) {
    this.baseMap = baseMap;
    Map<String, Object> settings = new LinkedHashMap<>(Map.of("atlas", shippedPath));
    if (baseMap != null) {
      settings.put("tiles", pathOf(baseMap));
      settings.put("minZoom", baseMap.minZoom());
      settings.put("maxZoom", baseMap.maxZoom());
      settings.put("attribution", baseMap.attribution());
    }
    settingsJson = JsonMapper.shared().writeValueAsString(settings);
  }

  /** Returns the version of the shipped tiles. A node must start even if they are missing. */
  private static String readShippedVersion() {
    try {
      return BackdropTiles.version();
    } catch (UncheckedIOException e) {
      System.getLogger(Backdrop.class.getName()).log(System.Logger.Level.ERROR, e.getMessage());
      return "unknown";
    }
  }

  private static String pathOf(BaseMap baseMap) {
    return Pages.BASE_MAP_PATH + baseMap.version() + "/";
  }

  /** Returns the addresses and zoom levels of the tiles, for the script. */
  public String settingsJson() {
    return settingsJson;
  }

  Optional<Pages.Response> findShippedTile(String path) {
    return path.startsWith(shippedPath)
        ? BackdropTiles.find(path.substring(shippedPath.length())).map(Backdrop::toResponse)
        : Optional.empty();
  }

  /** Returns a tile of the party's own base map, or status 204 where it has none. */
  public Pages.Response serveOwnTile(String path) {
    try {
      Optional<Tile> tile =
          baseMap != null && path.startsWith(pathOf(baseMap))
              ? baseMap.findTile(path.substring(pathOf(baseMap).length()))
              : Optional.empty();
      return tile.map(Backdrop::toResponse)
          .orElseGet(() -> Pages.Response.of(204, "text/plain", new byte[0]));
    } catch (IOException e) {
      String message = "The base map cannot be read. Run: hotline check";
      return Pages.Response.of(503, "text/plain", message.getBytes(StandardCharsets.UTF_8));
    }
  }

  private static Pages.Response toResponse(Tile tile) {
    return Pages.Response.of(200, tile.mediaType(), tile.bytes());
  }
}
