package hotline.line.evidence.track;

import hotline.airspace.Position;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The track in an evidence file, or the reason why the file has none.
 *
 * @param callSign the call sign; empty if the file states none, or none that can be displayed
 * @param aircraft the sensors' name for the aircraft, such as its address; empty like the call sign
 * @param points at least two positions in order of time, or none if the track cannot be drawn
 * @param omitted the number of rows or points that could not be read and are left out
 * @param fault why the track cannot be drawn, or which rows are left out; null if all were read
 */
public record EvidenceTrack(
    String callSign,
    String aircraft,
    List<Point> points,
    int omitted,
    @Nullable Sentence fault,
    Form form) {
  /** What a file appears to hold, whether it can be drawn or not. */
  public enum Form {
    TRACK,
    SEVERAL_TRACKS,
    UNKNOWN
  }

  /** A position, with its pressure altitude if the file states one. */
  public record Point(Instant at, Position position, @Nullable Double pressureFeet) {}

  static EvidenceTrack unreadable(Sentence reason, Form form) {
    return new EvidenceTrack(
        "", "", List.of(), 0, Sentence.of("track-file.not-drawn", reason), form);
  }
}
