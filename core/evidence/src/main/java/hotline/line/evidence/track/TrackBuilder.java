package hotline.line.evidence.track;

import hotline.airspace.Position;
import hotline.line.evidence.track.EvidenceTrack.Form;
import hotline.line.evidence.track.EvidenceTrack.Point;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the points of a track, and applies the rules that hold for every file format. A row that
 * cannot be read is left out and counted. This class is not thread-safe.
 */
final class TrackBuilder {
  /** The limit for rows, whether they can be read or not. It allows 13 hours at one a second. */
  private static final int ROWS_MAX = 50_000;

  private static final Pattern PLAIN_NAME = Pattern.compile("[\\w/. -]{1,12}");
  private static final Pattern LEGIBLE_NAME = Pattern.compile("[\\p{L}\\p{N}_/.: -]+");
  private static final Pattern DESCRIBED_NAME =
      Pattern.compile("[\\p{L}\\p{N}_/.: ()\\[\\]+'’,-]+");
  private static final int QUOTED_LENGTH_MAX = 40;

  /** No aircraft is faster, even with the scatter of {@link #JUMP_MIN_MM}. */
  private static final long SPEED_MAX_MM_PER_MS = 1_500;

  private static final long JUMP_MIN_MM = 1_000_000;

  /** Thrown if the rows of a file name different aircraft. */
  static final class SeveralAircraftException extends BadInput {
    private static final long serialVersionUID = 1;

    private SeveralAircraftException(String first, String second) {
      super("track-file.several-aircraft", quote(first), quote(second));
    }

    private SeveralAircraftException() {
      super("track-file.interleaved");
    }
  }

  private final List<Point> points = new ArrayList<>();
  private String callSign = "";
  private String aircraft = "";
  private int omitted;
  private @Nullable Sentence firstFault;

  /** The index of the first point of each recording, if the file has several. */
  private final List<Integer> recordingStarts = new ArrayList<>();

  /** See {@link Version4Reader#read}. */
  private final boolean isVersion3;

  TrackBuilder(boolean isVersion3) {
    this.isVersion3 = isVersion3;
  }

  /** Refuses the position that a receiver writes while it has no fix. */
  Position requireFix(Position position) {
    if (!isVersion3 && position.latNanodegrees() == 0 && position.lngNanodegrees() == 0) {
      throw new BadInput("track-file.no-position");
    }
    return position;
  }

  /** Marks the beginning of a further recording, such as a track of a GPX file. */
  void beginRecording() {
    if (points.size() > (recordingStarts.isEmpty() ? 0 : recordingStarts.getLast())) {
      recordingStarts.add(points.size());
    }
  }

  /** Returns a position in degrees, or throws {@link BadInput} if there is no such place. */
  static Position toPosition(double lat, double lng) {
    if (Double.isNaN(lat) || Double.isNaN(lng)) {
      throw new BadInput("track-file.no-position");
    }
    if (Math.abs(lat) > 90 || Math.abs(lng) > 180) {
      throw new BadInput("track-file.range");
    }
    return new Position(Math.round(lat * 1e9), Math.round(lng * 1e9));
  }

  /** Shortens a text of the file for a message, and replaces its invisible characters. */
  static String quote(String text) {
    return text.substring(0, Math.min(text.length(), QUOTED_LENGTH_MAX)).replaceAll("\\p{C}", "?");
  }

  /**
   * Adds a point. An aircraft can change its call sign, so that identifies it only in a file that
   * has no other name for it.
   *
   * @throws BadInput if the file describes several aircraft, or has too many rows
   */
  void add(Point point, String pointCallSign, String pointAircraft) {
    requireRoom();
    aircraft = requireSame(aircraft, pointAircraft);
    // A garbled call sign is no sign of a second aircraft.
    if ((callSign.isEmpty() || aircraft.isEmpty())
        && (isVersion3 ? LEGIBLE_NAME : DESCRIBED_NAME).matcher(pointCallSign).matches()) {
      callSign = requireSame(callSign, pointCallSign);
    }
    points.add(point);
  }

  private static String requireSame(String known, String next) {
    if (!known.isEmpty() && !next.isEmpty() && !known.equalsIgnoreCase(next)) {
      throw new SeveralAircraftException(known, next);
    }
    return known.isEmpty() ? next : known;
  }

  /** Counts a row that cannot be read. */
  void omit(long line, BadInput fault) {
    requireRoom();
    if (omitted++ == 0) {
      firstFault = Sentence.of("track-file.line", Long.toString(line), fault.sentence());
    }
  }

  private void requireRoom() {
    if (points.size() + omitted == ROWS_MAX) {
      throw new BadInput("track-file.too-long", ROWS_MAX);
    }
  }

  /** Returns the track, or throws {@link BadInput} if it has fewer than two points. */
  EvidenceTrack build() {
    if (points.size() < 2) {
      throw new BadInput(firstFault == null ? Sentence.of("track-file.too-short") : firstFault);
    }
    boolean hasSimultaneousRecordings = hasSimultaneousRecordings();
    points.sort(Comparator.comparing(Point::at));
    if (!isVersion3 && (hasSimultaneousRecordings || zigzags())) {
      throw new SeveralAircraftException();
    }
    return new EvidenceTrack(
        plainOrEmpty(callSign),
        plainOrEmpty(aircraft),
        List.copyOf(points),
        omitted,
        firstFault == null ? null : Sentence.of("track-file.omitted", omitted, firstFault),
        Form.TRACK);
  }

  private boolean hasSimultaneousRecordings() {
    List<LongSummaryStatistics> periods = new ArrayList<>();
    for (int i = 0; i <= recordingStarts.size(); i++) {
      int from = i == 0 ? 0 : recordingStarts.get(i - 1);
      int to = i == recordingStarts.size() ? points.size() : recordingStarts.get(i);
      periods.add(
          points.subList(from, to).stream()
              .mapToLong(it -> it.at().toEpochMilli())
              .summaryStatistics());
    }
    periods.sort(Comparator.comparingLong(LongSummaryStatistics::getMin));
    return IntStream.range(1, periods.size())
        .anyMatch(i -> periods.get(i).getMin() < periods.get(i - 1).getMax());
  }

  /** Returns whether more steps are impossible than a few false positions would explain. */
  private boolean zigzags() {
    long jumps =
        IntStream.range(1, points.size())
            .filter(i -> isJump(points.get(i - 1), points.get(i)))
            .count();
    return jumps > Math.max(2, points.size() / 4);
  }

  private static boolean isJump(Point from, Point to) {
    long ms = to.at().toEpochMilli() - from.at().toEpochMilli();
    return from.position().distanceMm(to.position()) > JUMP_MIN_MM + SPEED_MAX_MM_PER_MS * ms;
  }

  private static String plainOrEmpty(String name) {
    return PLAIN_NAME.matcher(name).matches() ? name : "";
  }
}
