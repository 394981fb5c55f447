package hotline.terrain;

import static java.nio.charset.StandardCharsets.US_ASCII;

import hotline.text.BadInput;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A DTED terrain file (MIL-PRF-89020B) whose header has been validated. It covers one degree of
 * latitude and longitude with a grid of elevation samples, called posts, which are stored in
 * columns from west to east. Adjacent files share the posts on their common edge. Invalid content
 * is reported as {@link BadInput} with the file's name.
 *
 * @param name the tile's position according to the header; the file name is ignored
 * @param accuracyMetres the absolute vertical accuracy of the elevations
 */
record DtedFile(Path path, TileName name, int columns, int rows, int accuracyMetres) {
  /** The value that marks an elevation sample as missing. */
  static final int VOID = -32_767;

  private static final int HEADER_BYTES = 3_428;
  private static final int RECORD_PREFIX_BYTES = 8;
  private static final int CHECKSUM_BYTES = 4;
  private static final byte RECORD_SENTINEL = (byte) 0xAA;
  private static final int TENTHS_OF_SECOND_PER_DEGREE = 36_000;

  /**
   * DTED stores elevations as sign and magnitude, but some files use two's complement. A value that
   * decodes to less than this threshold is assumed to come from such a file.
   */
  private static final int TWOS_COMPLEMENT_THRESHOLD = -16_000;

  private static final int LOWEST_PLAUSIBLE_METRES = -500;
  private static final int HIGHEST_PLAUSIBLE_METRES = 9_000;
  private static final int VERTICAL_DATUM_OFFSET = 221;
  private static final int HORIZONTAL_DATUM_OFFSET = 224;
  private static final Set<String> SEA_LEVEL_DATUMS = Set.of("MSL", "E96", "E08");

  /** The offsets of the vertical accuracy in the user header and in the accuracy record. */
  private static final List<Integer> ACCURACY_OFFSETS = List.of(28, 735);

  /** The accuracy to which level 1 is specified. It is assumed if a file states none. */
  private static final int UNSTATED_ACCURACY_METRES = 30;

  private static final Pattern HEADER_PATTERN =
      Pattern.compile(
          "UHL1(?<lng>0\\d\\d|1[0-7]\\d|180)0000(?<ew>[EW])0(?<lat>[0-8]\\d|90)0000(?<ns>[NS])"
              + "(?<lngStep>\\d{4})(?<latStep>\\d{4}).{19}(?<columns>\\d{4})(?<rows>\\d{4})",
          Pattern.DOTALL);

  /** Reads and validates the header of a file. */
  static DtedFile open(Path path) {
    try (var file = new RandomAccessFile(path.toFile(), "r")) {
      byte[] bytes = new byte[HEADER_BYTES];
      file.readFully(bytes);
      DtedFile result = parseHeader(path, new String(bytes, US_ASCII));
      if (file.length() < result.offsetOf(result.columns)) {
        throw result.damaged();
      }
      return result;
    } catch (IOException _) {
      throw unreadable(path);
    }
  }

  private static DtedFile parseHeader(Path path, String header) {
    Matcher fields = HEADER_PATTERN.matcher(header);
    if (!fields.lookingAt()
        || !spansOneDegree(fields, "lngStep", "columns")
        || !spansOneDegree(fields, "latStep", "rows")) {
      throw new BadInput("terrain.not-dted", path.toString());
    }
    String vertical = header.substring(VERTICAL_DATUM_OFFSET, HORIZONTAL_DATUM_OFFSET);
    if (!SEA_LEVEL_DATUMS.contains(vertical)
        || !header.startsWith("WGS84", HORIZONTAL_DATUM_OFFSET)) {
      throw new BadInput("terrain.datum", path.toString());
    }
    var name =
        new TileName(
            number(fields, "lat") * (fields.group("ns").equals("N") ? 1 : -1),
            number(fields, "lng") * (fields.group("ew").equals("E") ? 1 : -1));
    return new DtedFile(
        path, name, number(fields, "columns"), number(fields, "rows"), accuracyIn(header));
  }

  private static int accuracyIn(String header) {
    return ACCURACY_OFFSETS.stream()
        .map(offset -> header.substring(offset, offset + 4).strip())
        .filter(text -> text.matches("0*[1-9]\\d*"))
        .mapToInt(Integer::parseInt)
        .max()
        .orElse(UNSTATED_ACCURACY_METRES);
  }

  private static boolean spansOneDegree(Matcher fields, String step, String count) {
    return number(fields, step) * (number(fields, count) - 1) == TENTHS_OF_SECOND_PER_DEGREE;
  }

  private static int number(Matcher fields, String group) {
    return Integer.parseInt(fields.group(group));
  }

  private int recordBytes() {
    return RECORD_PREFIX_BYTES + 2 * rows + CHECKSUM_BYTES;
  }

  private long offsetOf(int column) {
    return HEADER_BYTES + (long) column * recordBytes();
  }

  /**
   * Reads one column and verifies its checksum. Returns its elevations in metres, ordered from
   * south to north.
   */
  int[] readColumn(RandomAccessFile file, int column) throws IOException {
    byte[] bytes = new byte[recordBytes()];
    file.seek(offsetOf(column));
    file.readFully(bytes);
    int sum = 0;
    for (int i = 0; i < bytes.length - CHECKSUM_BYTES; i++) {
      sum += Byte.toUnsignedInt(bytes[i]);
    }
    ByteBuffer buffer = ByteBuffer.wrap(bytes);
    if (bytes[0] != RECORD_SENTINEL || buffer.getInt(bytes.length - CHECKSUM_BYTES) != sum) {
      throw damaged();
    }
    int[] posts = new int[rows];
    for (int row = 0; row < rows; row++) {
      posts[row] = decodePost(buffer.getShort(RECORD_PREFIX_BYTES + 2 * row));
    }
    return posts;
  }

  /** Decodes a sign-and-magnitude elevation. Returns {@link #VOID} if it is implausible. */
  private static int decodePost(short stored) {
    int metres = stored >= 0 ? stored : -(stored & Short.MAX_VALUE);
    if (metres != VOID && metres < TWOS_COMPLEMENT_THRESHOLD) {
      metres = stored;
    }
    return metres < LOWEST_PLAUSIBLE_METRES || metres > HIGHEST_PLAUSIBLE_METRES ? VOID : metres;
  }

  private BadInput damaged() {
    return unreadable(path);
  }

  static BadInput unreadable(Path path) {
    return new BadInput(Sentence.of("terrain.damaged", path.toString()));
  }
}
