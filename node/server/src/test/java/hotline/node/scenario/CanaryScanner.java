package hotline.node.scenario;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/**
 * Searches data for canaries, the secret values that must not leak. It also searches inside
 * embedded gzip and zlib streams.
 */
public final class CanaryScanner {
  private static final int READ_BUFFER_BYTES = 16 << 20;
  private static final int MAX_INFLATED_BYTES = 4 << 20;

  /**
   * The number of bytes by which consecutive buffers read from a file overlap. The overlap holds
   * the longest encoded canary, and enough of a compressed stream to recognise it.
   */
  private static final int READ_BUFFER_OVERLAP_BYTES = 1 << 16;

  private static final int MAX_COMPRESSION_DEPTH = 2;

  private static final String SAMPLE_TIME_PREFIX = "T12:31:";
  private static final Pattern TIME_PREFIX_PATTERN = Pattern.compile("T\\d\\d:\\d\\d:");

  /**
   * The length, in bytes, of the key by which encoded canaries are looked up. Every encoded canary
   * is at least this long.
   */
  private static final int LOOKUP_KEY_BYTES = Canary.MIN_ENCODED_LENGTH_BYTES;

  private static final long LOOKUP_KEY_MASK = (1L << (8 * LOOKUP_KEY_BYTES)) - 1;
  private static final int KEY_FILTER_INDEX_BITS = 22;

  /**
   * The encoded canaries to search for, keyed by their run of bytes with the most distinct values.
   * This choice of key avoids runs of zeros, which are common in memory dumps.
   */
  private final Map<Long, List<SearchTarget>> targetsByLookupKey = new HashMap<>();

  /**
   * A bit set with one bit set for the hash of each lookup key. It lets the scanner skip most
   * offsets after testing a single bit.
   */
  private final BitSet keyFilter = new BitSet(1 << KEY_FILTER_INDEX_BITS);

  private record SearchTarget(Canary canary, Canary.EncodedForm form, int keyOffset) {}

  /** The result of a scan: for each canary found, its encodings and locations. */
  public static final class ScanResult {
    private final Map<String, Set<String>> locationsByCanaryName = new TreeMap<>();

    private void add(SearchTarget target, String location) {
      locationsByCanaryName
          .computeIfAbsent(target.canary().name(), _ -> new TreeSet<>())
          .add(target.form().encoding() + " in " + location);
    }

    public Set<String> canaryNames() {
      return locationsByCanaryName.keySet();
    }

    public boolean contains(Canary canary) {
      return locationsByCanaryName.containsKey(canary.name());
    }

    public boolean contains(Canary canary, Canary.EncodedForm form, String location) {
      return locationsByCanaryName
          .getOrDefault(canary.name(), Set.of())
          .contains(form.encoding() + " in " + location);
    }

    @Override
    public String toString() {
      return locationsByCanaryName.toString();
    }
  }

  public CanaryScanner(List<Canary> canaries) {
    for (Canary canary : canaries) {
      for (Canary.EncodedForm form : canary.forms()) {
        int offset = mostDistinctiveOffset(form.bytes());
        long key = lookupKeyAt(form.bytes(), offset);
        keyFilter.set(keyFilterBitIndex(key));
        targetsByLookupKey
            .computeIfAbsent(key, _ -> new ArrayList<>())
            .add(new SearchTarget(canary, form, offset));
      }
    }
  }

  /**
   * Returns the offset of the run of {@code KEY_BYTES} bytes that contains the most distinct
   * values.
   */
  private static int mostDistinctiveOffset(byte[] bytes) {
    int best = 0;
    long maxDistinct = 0;
    for (int offset = 0; offset + LOOKUP_KEY_BYTES <= bytes.length; offset++) {
      int from = offset;
      long distinct =
          IntStream.range(from, from + LOOKUP_KEY_BYTES).map(i -> bytes[i]).distinct().count();
      if (distinct > maxDistinct) {
        best = offset;
        maxDistinct = distinct;
      }
    }
    return best;
  }

  private static long lookupKeyAt(byte[] bytes, int offset) {
    long lookupKey = 0;
    for (int i = offset; i < offset + LOOKUP_KEY_BYTES; i++) {
      lookupKey = (lookupKey << 8) | (bytes[i] & 0xff);
    }
    return lookupKey;
  }

  private static int keyFilterBitIndex(long lookupKey) {
    return (int) ((lookupKey * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - KEY_FILTER_INDEX_BITS));
  }

  /**
   * Searches a file for canaries, and adds each match to {@code scanResult} with the label {@code
   * location}.
   */
  public void scan(Path file, String location, ScanResult scanResult) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] lookupKey = new byte[READ_BUFFER_BYTES];
      int overlap = 0;
      for (int read = in.readNBytes(lookupKey, 0, READ_BUFFER_BYTES); read > 0; ) {
        int length = overlap + read;
        scan(lookupKey, length, location, scanResult, 0);
        overlap = Math.min(READ_BUFFER_OVERLAP_BYTES, length);
        System.arraycopy(lookupKey, length - overlap, lookupKey, 0, overlap);
        read = in.readNBytes(lookupKey, overlap, READ_BUFFER_BYTES - overlap);
      }
    }
  }

  /**
   * Searches a byte array for canaries, and adds each match to {@code scanResult} with the label
   * {@code location}.
   */
  public void scan(byte[] bytes, String location, ScanResult scanResult) {
    scan(bytes, bytes.length, location, scanResult, 0);
  }

  private void scan(byte[] bytes, int length, String location, ScanResult scanResult, int depth) {
    long lookupKey = 0;
    for (int offset = 0; offset < length; offset++) {
      lookupKey = ((lookupKey << 8) | (bytes[offset] & 0xff)) & LOOKUP_KEY_MASK;
      int matchOffset = offset - LOOKUP_KEY_BYTES + 1;
      if (matchOffset >= 0 && keyFilter.get(keyFilterBitIndex(lookupKey))) {
        recordMatches(bytes, length, matchOffset, lookupKey, location, scanResult);
      }
      if (depth < MAX_COMPRESSION_DEPTH && hasCompressionHeaderAt(bytes, length, offset)) {
        byte[] inflated = inflate(bytes, length, offset);
        scan(inflated, inflated.length, location, scanResult, depth + 1);
      }
    }
  }

  private void recordMatches(
      byte[] bytes,
      int length,
      int offset,
      long lookupKey,
      String location,
      ScanResult scanResult) {
    for (SearchTarget target : targetsByLookupKey.getOrDefault(lookupKey, List.of())) {
      byte[] form = target.form().bytes();
      int matchOffset = offset - target.keyOffset();
      if (matchOffset >= 0
          && matchOffset + form.length <= length
          && Arrays.equals(bytes, matchOffset, matchOffset + form.length, form, 0, form.length)
          && !(target.form().isPartOfAnAngle() && followsTimePrefix(bytes, matchOffset))) {
        scanResult.add(target, location);
      }
    }
  }

  /**
   * Returns whether the match at {@code matchOffset} follows a time prefix such as {@code T12:31:},
   * in which case it is a false positive. A canary's minutes of arc, with four decimals, equal the
   * seconds of about one timestamp in several hundred thousand, and the scanned data contains many
   * timestamps.
   */
  private static boolean followsTimePrefix(byte[] bytes, int matchOffset) {
    return matchOffset >= SAMPLE_TIME_PREFIX.length()
        && TIME_PREFIX_PATTERN
            .matcher(
                new String(
                    bytes,
                    matchOffset - SAMPLE_TIME_PREFIX.length(),
                    SAMPLE_TIME_PREFIX.length(),
                    StandardCharsets.ISO_8859_1))
            .matches();
  }

  private static boolean hasGzipHeaderAt(byte[] bytes, int offset) {
    return bytes[offset] == 0x1f && bytes[offset + 1] == (byte) 0x8b && bytes[offset + 2] == 8;
  }

  /**
   * Returns whether a gzip header (RFC 1952), or a zlib header with the usual 32 KiB window (RFC
   * 1950), begins at {@code offset}.
   */
  private static boolean hasCompressionHeaderAt(byte[] bytes, int length, int offset) {
    return length - offset > 18
        && (hasGzipHeaderAt(bytes, offset)
            || (bytes[offset] == 0x78
                && (((bytes[offset] & 0xff) << 8) | (bytes[offset + 1] & 0xff)) % 31 == 0
                && (bytes[offset + 1] & 0x20) == 0));
  }

  /**
   * Decompresses the stream that begins at {@code offset}, up to the first error or the size limit.
   * Returns an empty array if the data is not actually compressed.
   */
  private static byte[] inflate(byte[] bytes, int length, int offset) {
    boolean gzip = hasGzipHeaderAt(bytes, offset);
    int from = gzip ? offsetAfterGzipHeader(bytes, length, offset) : offset;
    byte[] out = new byte[1 << 16];
    int size = 0;
    try (Inflater inflater = new Inflater(gzip)) {
      inflater.setInput(bytes, from, length - from);
      while (!inflater.finished() && size < MAX_INFLATED_BYTES) {
        int count = inflater.inflate(out, size, out.length - size);
        size += count;
        if (count == 0 && size < out.length) {
          break;
        }
        if (size == out.length) {
          out = Arrays.copyOf(out, 2 * size);
        }
      }
    } catch (DataFormatException _) {
      // Return what was inflated before the error.
    }
    return Arrays.copyOf(out, size);
  }

  private static int offsetAfterGzipHeader(byte[] bytes, int length, int offset) {
    int flags = bytes[offset + 3];
    int next = offset + 10;
    if ((flags & 4) != 0) {
      next += 2 + ((bytes[next] & 0xff) | ((bytes[next + 1] & 0xff) << 8));
    }
    for (int text = flags & 0x18; text != 0 && next < length; text &= text - 1) {
      while (next < length && bytes[next] != 0) {
        next++;
      }
      next++;
    }
    return Math.min(length, next + ((flags & 2) != 0 ? 2 : 0));
  }
}
