package hotline.atlas;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * A bundled file that contains every map tile up to a maximum zoom level. The file holds the number
 * of tiles, an index, and the tiles' bytes. The index has a key, an offset and a length for each
 * tile, and is sorted by zoom level, column and row. All numbers are big-endian 32-bit integers.
 * Instances are immutable.
 */
final class TilePack {
  private static final int ENTRY_BYTES = 12;

  private final byte[] file;
  private final String mediaType;

  TilePack(String name, String mediaType) {
    this.file = AtlasFiles.read(name);
    this.mediaType = mediaType;
  }

  /** Returns a tile, or empty if its zoom level is higher than any in the file. */
  Optional<Tile> find(TileAddress address) {
    ByteBuffer numbers = ByteBuffer.wrap(file);
    int count = numbers.getInt(0);
    long tilesAtLowerZooms = ((1L << (2 * address.zoom())) - 1) / 3;
    if (tilesAtLowerZooms >= count) {
      return Optional.empty();
    }
    int number = (int) tilesAtLowerZooms + (address.x() << address.zoom()) + address.y();
    int entry = Integer.BYTES + number * ENTRY_BYTES;
    int start = Integer.BYTES + count * ENTRY_BYTES + numbers.getInt(entry + 4);
    int end = start + numbers.getInt(entry + 8);
    return Optional.of(new Tile(mediaType, Arrays.copyOfRange(file, start, end)));
  }
}
