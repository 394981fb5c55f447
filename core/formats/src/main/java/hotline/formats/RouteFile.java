package hotline.formats;

import hotline.text.BadInput;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A file from a flight planning program, which holds either ICAO messages or GPX paths. The text of
 * the file is not retained. Instances are immutable.
 *
 * @param mentionsBroad whether a name or description in a GPX file may ask for a broad flight
 * @param notes the parts of the file that were not read
 */
public record RouteFile(
    List<AtsMessage> messages, List<GpxPath> paths, boolean mentionsBroad, List<Sentence> notes) {
  /** The maximum number of messages or paths, which equals that of the rows of a spreadsheet. */
  static final int ITEMS_MAX = 10_000;

  private static final long STEP_HEAP_BYTES = 256;

  /** The heap that one character takes while the text of the messages is normalised. */
  private static final long CHARACTER_HEAP_BYTES = 8;

  private static final Pattern GPX_ROOT = Pattern.compile("<(?:\\w{1,20}:)?gpx[\\s>/]");

  /**
   * Parses a file, or returns empty if it has another format.
   *
   * @throws BadInput if the file has one of the two formats, but is malformed or too large
   */
  public static Optional<RouteFile> read(byte[] bytes, long heapBytesMax) {
    if (AirspaceFile.isZip(bytes)) {
      return Optional.empty();
    }
    try {
      var reader = new ItemLimitedReader(bytes);
      String start;
      try {
        start = reader.peekFirstChunk();
      } catch (BadInput _) {
        return Optional.empty(); // The other parsers report a file that is not a text.
      }
      String content = start.stripLeading();
      if (content.startsWith("<")
          && GPX_ROOT.matcher(content).find()
          && !content.contains("<kml")) {
        // A pasted file often begins with an empty line, which XML does not allow.
        long _ = reader.skip(start.length() - content.length());
        return Optional.of(readGpx(reader, heapBytesMax));
      }
      if (!beginsWithMessages(content)) {
        return Optional.empty();
      }
      UnsupportedFormats.rejectByMagicNumber(bytes);
      return Optional.of(readMessages(reader, heapBytesMax));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read from memory", e);
    }
  }

  /** Returns whether a text has a message that no NOTAM, airspace file or table merely quotes. */
  private static boolean beginsWithMessages(String content) {
    String text = AtsText.normalise(content.replace('\t', '|'));
    int offset = AtsText.findFirst(text.replace('|', ' '));
    if (offset < 0 || content.matches("(?s)(?:<[?!a-z]|\\{|\\[\\s*+\\{).*")) {
      return false;
    }
    String before = text.substring(0, offset);
    String sameLine = before.substring(before.lastIndexOf('\n') + 1).replaceFirst("^[| ]++", "");
    return !AirspaceFile.NOTAM_DETECTION_PATTERN.matcher(before).find()
        && sameLine.chars().noneMatch(each -> ",;|*".indexOf(each) >= 0);
  }

  private static RouteFile readGpx(ItemLimitedReader reader, long heapBytesMax) {
    var gpx = new GpxParser(reader, heapBytesMax);
    List<Sentence> notes =
        gpx.unusedWaypointCount == 0
            ? List.of()
            : List.of(Sentence.of("gpx.unused-waypoints", gpx.unusedWaypointCount));
    return new RouteFile(List.of(), List.copyOf(gpx.paths), gpx.mentionsBroad, notes);
  }

  private static RouteFile readMessages(ItemLimitedReader reader, long heapBytesMax)
      throws IOException {
    StringBuilder all = new StringBuilder();
    char[] buffer = new char[8_192];
    for (int count = reader.read(buffer); count >= 0; count = reader.read(buffer)) {
      reader.beginItem(1);
      if (all.append(buffer, 0, count).length() * CHARACTER_HEAP_BYTES > heapBytesMax) {
        throw new BadInput("import.too-little-memory", 1);
      }
    }
    String text = AtsText.normalise(all.toString());
    boolean hasNotams = AirspaceFile.NOTAM_DETECTION_PATTERN.matcher(text).find();
    return new RouteFile(
        AtsMessageParser.parse(text, heapBytesMax / STEP_HEAP_BYTES),
        List.of(),
        false,
        hasNotams ? List.of(Sentence.of("filed.unread-notams")) : List.of());
  }

  /** Returns whether the times of a flight can depend on when the file is read. */
  public boolean dependsOnClock() {
    return isGpx() || messages.stream().anyMatch(each -> each.plan() != null && each.day() == null);
  }

  public boolean isGpx() {
    return !paths.isEmpty();
  }

  /** Returns the estimated heap usage, in bytes. */
  public long estimatedHeapBytes() {
    return GpxParser.POINT_HEAP_BYTES * paths.stream().mapToLong(it -> it.points().size()).sum()
        + STEP_HEAP_BYTES * messages.stream().mapToLong(AtsMessageParser::stepCount).sum();
  }
}
