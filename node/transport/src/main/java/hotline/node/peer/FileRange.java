package hotline.node.peer;

import hotline.record.merkle.Merkle;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A byte range of a file, as used in HTTP range requests (RFC 9110, section 14).
 *
 * @param from the offset of the first byte
 * @param to the offset after the last byte
 * @param fileLength the length of the whole file
 */
public record FileRange(int from, int to, int fileLength) {
  private static final Pattern RANGE_HEADER_PATTERN =
      Pattern.compile("bytes=([0-9]{1,9})-([0-9]{1,9})");
  private static final Pattern CONTENT_RANGE_HEADER_PATTERN =
      Pattern.compile("bytes ([0-9]{1,9})-([0-9]{1,9})/([0-9]{1,9})");
  private static final int SHORT_DIGEST_BYTES = 9;

  /** Returns the value of a {@code Range} header. */
  static String rangeHeaderValue(int from, int length) {
    return "bytes=" + from + "-" + (from + length - 1);
  }

  /**
   * Parses a {@code Range} header. The result is empty if the header has another form or starts
   * beyond the end of the file; the server then sends the whole file.
   */
  public static Optional<FileRange> parseRangeHeader(String header, int fileLength) {
    Matcher range = RANGE_HEADER_PATTERN.matcher(header);
    return range.matches()
        ? ofIfValid(
            parseGroupAsInt(range, 1),
            Math.min(parseGroupAsInt(range, 2) + 1, fileLength),
            fileLength)
        : Optional.empty();
  }

  /** Parses a {@code Content-Range} header. */
  static Optional<FileRange> parseContentRangeHeader(String header) {
    Matcher range = CONTENT_RANGE_HEADER_PATTERN.matcher(header);
    return range.matches()
        ? ofIfValid(
            parseGroupAsInt(range, 1), parseGroupAsInt(range, 2) + 1, parseGroupAsInt(range, 3))
        : Optional.empty();
  }

  private static int parseGroupAsInt(Matcher matcher, int group) {
    return Integer.parseInt(matcher.group(group));
  }

  private static Optional<FileRange> ofIfValid(int from, int to, int fileLength) {
    return from < to && to <= fileLength
        ? Optional.of(new FileRange(from, to, fileLength))
        : Optional.empty();
  }

  /** Returns the value of the {@code Content-Range} header. */
  public String contentRangeHeaderValue() {
    return "bytes " + from + "-" + (to - 1) + "/" + fileLength;
  }

  /**
   * Returns the {@code ETag} of a whole file. A client uses it to check a file that it has
   * assembled from several ranges.
   */
  public static String entityTag(byte[] file) {
    return '"' + shortDigest(file) + '"';
  }

  /**
   * Returns a short digest of the bytes. It serves only to detect changes; the content of a log is
   * authenticated by its Merkle tree.
   */
  static String shortDigest(byte[] bytes) {
    return Base64.getUrlEncoder()
        .encodeToString(Arrays.copyOf(Merkle.leaf(bytes).bytes(), SHORT_DIGEST_BYTES));
  }
}
