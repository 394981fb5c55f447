package hotline.record.tiles;

import hotline.record.note.Strict;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The path of a hash tile or an entry bundle, as specified by C2SP tlog-tiles.
 *
 * @param level 0 to 7 for a hash tile, or {@link #ENTRIES} for a bundle
 * @param index the zero-based position within the level
 * @param width the number of hashes or entries: 256 if full, 1 to 255 if partial
 */
public record TilePath(int level, long index, int width) {
  /** The level of a bundle of entries. */
  public static final int ENTRIES = -1;

  /** The number of hashes in a full tile, and of entries in a full bundle. */
  public static final int FULL = 256;

  /** The number of tree levels that one tile spans. A full tile holds 2⁸ hashes. */
  static final int TILE_HEIGHT = 8;

  /** The highest tile level in a tree with fewer than 2⁶³ leaves. */
  static final int LEVEL_MAX = 7;

  private static final int PATH_LENGTH_MAX = 64;
  private static final long TILE_INDEX_MAX = Long.MAX_VALUE >> TILE_HEIGHT;

  /** Rejects a level, index or width that is out of range. */
  public TilePath {
    if (level < ENTRIES || level > LEVEL_MAX || width < 1 || width > FULL) {
      throw new IllegalArgumentException("invalid tile: level " + level + " and width " + width);
    }
    if (index < 0 || index > TILE_INDEX_MAX) {
      throw new IllegalArgumentException("tile index out of range: " + index);
    }
  }

  /** Returns the path of a hash tile. */
  static TilePath ofHashTile(int level, long index, int width) {
    return new TilePath(level, index, width);
  }

  /** Returns the path of an entry bundle. */
  static TilePath ofEntryBundle(long index, int width) {
    return new TilePath(ENTRIES, index, width);
  }

  /**
   * Parses an untrusted path, or returns empty if it is not canonical. Extra leading zeros, dot
   * segments and empty segments are rejected, so an accepted path cannot escape the log's
   * directory.
   */
  public static Optional<TilePath> parse(String path) {
    if (path.length() > PATH_LENGTH_MAX || !path.startsWith("tile/")) {
      return Optional.empty();
    }
    int afterLevel = path.indexOf('/', 5);
    if (afterLevel < 0) {
      return Optional.empty();
    }
    String level = path.substring(5, afterLevel);
    int partial = path.indexOf(".p/", afterLevel + 1);
    String number = path.substring(afterLevel + 1, partial < 0 ? path.length() : partial);
    OptionalLong levelNumber =
        level.equals("entries") ? OptionalLong.of(ENTRIES) : Strict.decimal(level);
    OptionalLong index = Strict.decimal(joinIndexGroups(number));
    OptionalLong width =
        partial < 0 ? OptionalLong.of(FULL) : Strict.decimal(path.substring(partial + 3));
    if (levelNumber.isEmpty() || index.isEmpty() || width.isEmpty()) {
      return Optional.empty();
    }
    if (levelNumber.getAsLong() > LEVEL_MAX
        || index.getAsLong() > TILE_INDEX_MAX
        || width.getAsLong() < 1
        || width.getAsLong() > FULL) {
      return Optional.empty();
    }
    TilePath parsed =
        new TilePath((int) levelNumber.getAsLong(), index.getAsLong(), (int) width.getAsLong());
    return parsed.toString().equals(path) ? Optional.of(parsed) : Optional.empty();
  }

  /** Joins the three-digit groups of an index and strips the leading zeros. */
  private static String joinIndexGroups(String groups) {
    String all = groups.replace("/", "").replace("x", "");
    int zeros = 0;
    while (zeros < all.length() - 1 && all.charAt(zeros) == '0') {
      zeros++;
    }
    return all.substring(zeros);
  }

  /** Returns whether this is the path of an entry bundle rather than a hash tile. */
  public boolean isEntries() {
    return level == ENTRIES;
  }

  /** Returns whether the tile or bundle is full, and will therefore never grow. */
  public boolean isFull() {
    return width == FULL;
  }

  /** Returns the path of the full tile or bundle with the same level and index. */
  public TilePath full() {
    return new TilePath(level, index, FULL);
  }

  /** Returns the directory that holds the partial versions of this tile or bundle. */
  String partialFolder() {
    return full() + ".p";
  }

  /** Returns the index of the first log entry that this tile covers. */
  long firstEntryIndex() {
    return index << (TILE_HEIGHT * (Math.max(level, 0) + 1));
  }

  /** Returns the path, relative to the log's directory or URL prefix. */
  @Override
  public String toString() {
    StringBuilder number = new StringBuilder();
    long rest = index;
    do {
      String group = String.format(Locale.ROOT, "%03d", rest % 1000);
      number.insert(0, number.isEmpty() ? group : "x" + group + "/");
      rest /= 1000;
    } while (rest > 0);
    return "tile/"
        + (isEntries() ? "entries" : Integer.toString(level))
        + "/"
        + number
        + (isFull() ? "" : ".p/" + width);
  }
}
