package hotline.node.cache;

import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.statement.StatementId;
import hotline.record.tiles.LogStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * An immutable part of the {@link IdIndex}, for the entries {@code from} (inclusive) to {@code to}
 * (exclusive). It consists of two files.
 *
 * <p>{@code ids-FROM-TO} contains one 64-bit row per entry, in sorted order: the first 40 bits of
 * the id, followed by 24 bits for the entry's index minus {@code from}.
 *
 * <p>{@code filter-FROM-TO} is signed and is held in memory. It contains the first row and the hash
 * of each block of rows, followed by a Bloom filter. Each block is verified against its hash
 * whenever it is read.
 */
final class IdSegment {
  private static final int ENTRY_OFFSET_BITS = 24;
  private static final long ENTRY_OFFSET_MASK = (1L << ENTRY_OFFSET_BITS) - 1;
  private static final int ROWS_PER_BLOCK = 256;
  private static final int BLOCK_BYTES = ROWS_PER_BLOCK * Long.BYTES;
  private static final int BLOCK_SUMMARY_BYTES = Long.BYTES + Hash.LENGTH;

  /**
   * The number of ids for each 64-bit word of the Bloom filter, which gives 16 bits per id. Each id
   * sets 5 bits in one word, so about 1 in 200 lookups of an absent id has to read from disk.
   */
  private static final int IDS_PER_BLOOM_WORD = 4;

  private static final int BLOOM_BITS_SET_PER_ID = 5;
  private static final long HASH_MULTIPLIER = 0x9e3779b97f4a7c15L;

  final long startIndex;
  final long endIndex;
  private final CacheFolder cache;
  private final int blockCount;
  private final int bloomWordCount;
  private final ByteBuffer filterFileContent;

  private IdSegment(CacheFolder cache, long from, long to) {
    this.cache = cache;
    this.startIndex = from;
    this.endIndex = to;
    blockCount = (int) Math.ceilDiv(to - from, ROWS_PER_BLOCK);
    bloomWordCount = (int) Math.ceilDiv(to - from, IDS_PER_BLOOM_WORD);
    filterFileContent =
        ByteBuffer.allocate(blockCount * BLOCK_SUMMARY_BYTES + bloomWordCount * Long.BYTES);
  }

  /**
   * Returns the search key of a statement id: the first 40 bits of the id, followed by 24 zero
   * bits.
   */
  static long searchKey(StatementId id) {
    return ByteBuffer.wrap(id.bytes()).getLong() & ~ENTRY_OFFSET_MASK;
  }

  /** Opens a segment, or returns empty if its files are missing or do not belong to this log. */
  static Optional<IdSegment> open(CacheFolder cache, LogStore log, long from, long to)
      throws IOException {
    if (to > log.size() || !Files.exists(cache.resolveFile(fileName("ids", from, to)))) {
      return Optional.empty();
    }
    return cache
        .read(fileName("filter", from, to), log.rootAt(to))
        .map(bytes -> {
          IdSegment segment = new IdSegment(cache, from, to);
          segment.filterFileContent.put(0, bytes);
          return segment;
        });
  }

  /**
   * Creates a segment from the given rows, each of which encodes an id prefix and an entry offset.
   * Sorts the rows, and writes the id file and the filter file.
   */
  static IdSegment write(CacheFolder cache, LogStore log, long from, long[] rows)
      throws IOException {
    Arrays.sort(rows);
    long to = from + rows.length;
    IdSegment segment = new IdSegment(cache, from, to);
    byte[] bytes = new byte[rows.length * Long.BYTES];
    ByteBuffer.wrap(bytes).asLongBuffer().put(rows);
    for (int blockIndex = 0; blockIndex < segment.blockCount; blockIndex++) {
      Hash hash =
          Merkle.leaf(bytes, blockIndex * BLOCK_BYTES, segment.blockLengthBytes(blockIndex));
      segment.filterFileContent.putLong(rows[blockIndex * ROWS_PER_BLOCK]).put(hash.bytes());
    }
    for (long row : rows) {
      int at = segment.bloomWordByteOffset(row);
      segment.filterFileContent.putLong(
          at, segment.filterFileContent.getLong(at) | bloomBitMask(row));
    }
    // The id file is synced to disk because, unlike the filter file, it is not verified at startup.
    cache.replaceFile(fileName("ids", from, to), true, bytes);
    cache.write(fileName("filter", from, to), log.rootAt(to), segment.filterFileContent.array());
    return segment;
  }

  /**
   * Adds to {@code matchingIndexes} the log index of each entry whose statement id has the given
   * search key.
   */
  void collectMatches(long key, List<Long> matchingIndexes) throws IOException {
    if ((bloomBitMask(key) & ~filterFileContent.getLong(bloomWordByteOffset(key))) != 0) {
      return;
    }
    for (int blockIndex = lastBlockStartingBelowKey(key);
        blockIndex < blockCount && firstRowOfBlock(blockIndex) <= (key | ENTRY_OFFSET_MASK);
        blockIndex++) {
      for (long row : readBlock(blockIndex)) {
        if ((row & ~ENTRY_OFFSET_MASK) == key) {
          matchingIndexes.add(startIndex + (row & ENTRY_OFFSET_MASK));
        }
      }
    }
  }

  /**
   * Copies this segment's rows into {@code rows}, which belongs to a larger segment that begins at
   * log entry {@code targetFirstIndex}. The entry offset in each row is adjusted accordingly.
   */
  void copyRowsTo(long[] rows, long targetFirstIndex) throws IOException {
    int at = (int) (startIndex - targetFirstIndex);
    for (int blockIndex = 0; blockIndex < blockCount; blockIndex++) {
      for (long row : readBlock(blockIndex)) {
        rows[at++] = row + startIndex - targetFirstIndex;
      }
    }
  }

  void delete() throws IOException {
    Files.deleteIfExists(cache.resolveFile(fileName("filter", startIndex, endIndex)));
    Files.deleteIfExists(cache.resolveFile(fileName("ids", startIndex, endIndex)));
  }

  private int lastBlockStartingBelowKey(long key) {
    int low = 0;
    int high = blockCount - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (firstRowOfBlock(middle) < key) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /**
   * Reads a block of rows from the id file and verifies its hash. The file is opened for each read,
   * because interrupting one reader would close a shared channel for all readers.
   */
  private long[] readBlock(int blockIndex) throws IOException {
    Path file = cache.resolveFile(fileName("ids", startIndex, endIndex));
    ByteBuffer bytes = ByteBuffer.allocate(blockLengthBytes(blockIndex));
    try (FileChannel in = FileChannel.open(file, StandardOpenOption.READ)) {
      int count = 0;
      while (bytes.hasRemaining() && count >= 0) {
        count = in.read(bytes, (long) blockIndex * BLOCK_BYTES + bytes.position());
      }
    }
    Hash expected =
        Hash.of(
            filterFileContent.array(), blockIndex * BLOCK_SUMMARY_BYTES + Long.BYTES, Hash.LENGTH);
    if (!Merkle.leaf(bytes.array()).equals(expected)) {
      throw new IOException("block " + blockIndex + " of " + file + " is damaged");
    }
    long[] rows = new long[bytes.capacity() / Long.BYTES];
    bytes.clear().asLongBuffer().get(rows);
    return rows;
  }

  private int blockLengthBytes(int blockIndex) {
    return Math.min(
        BLOCK_BYTES, (int) (endIndex - startIndex) * Long.BYTES - blockIndex * BLOCK_BYTES);
  }

  private long firstRowOfBlock(int blockIndex) {
    return filterFileContent.getLong(blockIndex * BLOCK_SUMMARY_BYTES);
  }

  private int bloomWordByteOffset(long row) {
    return blockCount * BLOCK_SUMMARY_BYTES
        + (int) ((row >>> ENTRY_OFFSET_BITS) % bloomWordCount) * Long.BYTES;
  }

  private static long bloomBitMask(long row) {
    long mixed = (row >>> ENTRY_OFFSET_BITS) * HASH_MULTIPLIER;
    long bits = 0;
    for (int i = 1; i <= BLOOM_BITS_SET_PER_ID; i++) {
      bits |= 1L << (mixed >>> (Long.SIZE - 6 * i));
    }
    return bits;
  }

  private static String fileName(String kind, long from, long to) {
    return kind + "-" + from + "-" + to;
  }
}
