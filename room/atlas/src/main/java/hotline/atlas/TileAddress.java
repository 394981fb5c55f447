package hotline.atlas;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A tile of the Web Mercator grid. Columns count from 180° W, and rows from the north. */
record TileAddress(int zoom, int x, int y) {
  static final int ZOOM_MAX = 22;
  private static final Pattern PATTERN = Pattern.compile("(\\d{1,2})/(\\d{1,7})/(\\d{1,7})");

  /** Parses {@code ZOOM/X/Y}, and returns empty if the grid has no such tile. */
  static Optional<TileAddress> parse(String path) {
    Matcher parts = PATTERN.matcher(path);
    if (!parts.matches()) {
      return Optional.empty();
    }
    int zoom = Integer.parseInt(parts.group(1));
    int x = Integer.parseInt(parts.group(2));
    int y = Integer.parseInt(parts.group(3));
    return zoom <= ZOOM_MAX && Math.max(x, y) < 1 << zoom
        ? Optional.of(new TileAddress(zoom, x, y))
        : Optional.empty();
  }

  double northDegrees() {
    return latitudeOfRow(y);
  }

  double southDegrees() {
    return latitudeOfRow(y + 1);
  }

  boolean containsLongitude(double degrees) {
    return (int) ((degrees + 180) / 360 * (1 << zoom)) % (1 << zoom) == x;
  }

  private double latitudeOfRow(int row) {
    return Math.toDegrees(Math.atan(Math.sinh(Math.PI * (1 - 2.0 * row / (1 << zoom)))));
  }
}
