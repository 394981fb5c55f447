package hotline.record.tiles;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes bundles: up to 256 consecutive entries, each preceded by a two-byte length.
 */
public final class EntryBundle {
  /** The maximum size of an entry, in bytes. Larger data is logged by its hash. */
  public static final int ENTRY_BYTES_MAX = 0xffff;

  /** The maximum size of a bundle, in bytes. */
  public static final int BYTES_MAX = TilePath.FULL * (2 + ENTRY_BYTES_MAX);

  private EntryBundle() {}

  /**
   * Encodes the entries as a bundle.
   *
   * @throws IllegalArgumentException if an entry is too long or there are more than 256
   */
  public static byte[] encode(List<byte[]> entries) {
    if (entries.size() > TilePath.FULL) {
      throw new IllegalArgumentException("a bundle has at most 256 entries");
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (byte[] entry : entries) {
      if (entry.length > ENTRY_BYTES_MAX) {
        throw new IllegalArgumentException("an entry has at most 65,535 bytes");
      }
      out.write(entry.length >> 8);
      out.write(entry.length);
      out.writeBytes(entry);
    }
    return out.toByteArray();
  }

  /** Decodes a bundle, or returns empty unless it consists of exactly {@code count} entries. */
  public static Optional<List<byte[]>> decode(byte[] bundle, int count) {
    Reader reader = new Reader(bundle);
    List<byte[]> entries = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      byte[] entry = reader.readNextEntry();
      if (entry == null) {
        return Optional.empty();
      }
      entries.add(entry);
    }
    return reader.isAtEnd() ? Optional.of(entries) : Optional.empty();
  }

  /** Reads a bundle one entry at a time, so that damage can be attributed to a specific entry. */
  static final class Reader {
    private final byte[] bundle;
    private int position;

    Reader(byte[] bundle) {
      this.bundle = bundle;
    }

    /** Returns the next entry, or null if the remaining bytes do not hold a complete one. */
    byte @Nullable [] readNextEntry() {
      if (bundle.length - position < 2) {
        return null;
      }
      int length =
          Byte.toUnsignedInt(bundle[position]) << 8 | Byte.toUnsignedInt(bundle[position + 1]);
      if (bundle.length - position - 2 < length) {
        return null;
      }
      byte[] entry = new byte[length];
      System.arraycopy(bundle, position + 2, entry, 0, length);
      position += 2 + length;
      return entry;
    }

    boolean isAtEnd() {
      return position == bundle.length;
    }
  }
}
