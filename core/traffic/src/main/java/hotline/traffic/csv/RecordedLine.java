package hotline.traffic.csv;

import hotline.traffic.report.TargetReport;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Parses a single line of a recording without a header row, using {@link RecordingReader}. The
 * columns are in the order of {@link #NAMES}; the last two are optional. An empty cell means that
 * the value is unknown.
 */
public sealed interface RecordedLine {
  /** The names of the columns, in order. */
  List<String> NAMES = RecordingReader.COLUMNS.stream().map(CsvReader.Column::name).toList();

  /** The maximum length of a line, in characters. */
  int LENGTH_LIMIT = 512;

  /** A valid line and its report. */
  record Row(TargetReport report) implements RecordedLine {}

  /** A rejected line. */
  record Rejected(Reject reason) implements RecordedLine {}

  /** The reason why a line was rejected. */
  enum Reject {
    /** The line exceeds {@link #LENGTH_LIMIT}. */
    TOO_LONG,
    /** The line has the wrong number of columns or an invalid value. */
    MALFORMED,
    /** The latitude or longitude is out of range. */
    IMPOSSIBLE
  }

  /**
   * A pattern for the simplest valid form of each column, in column order. The parser also accepts
   * other forms.
   */
  List<Pattern> COLUMNS =
      List.of(
          Pattern.compile("\\d{1,11}(?:\\.\\d{1,6})?"),
          Pattern.compile("[0-9a-fA-F]{6}"),
          Pattern.compile("[ -~]{0,12}"),
          Pattern.compile("-?\\d{1,3}(?:\\.\\d{1,12})?"),
          Pattern.compile("-?\\d{1,3}(?:\\.\\d{1,12})?"),
          Pattern.compile("(?:-?\\d{1,6}(?:\\.\\d{1,9})?)?"),
          Pattern.compile("(?:\\d{1,5}(?:\\.\\d{1,9})?)?"),
          Pattern.compile("(?:\\d{1,3}(?:\\.\\d{1,9})?)?"),
          Pattern.compile("(?:-?\\d{1,6}(?:\\.\\d{1,9})?)?"),
          Pattern.compile("(?i:[01]|true|false)?"),
          Pattern.compile("(?:[0-7]{4})?"));

  /** The minimum number of columns. */
  int COLUMNS_MIN = 9;

  /** Parses one line without its terminator. Invalid input never causes an exception. */
  static RecordedLine parse(String line) {
    if (line.length() > LENGTH_LIMIT) {
      return new Rejected(Reject.TOO_LONG);
    }
    int width = Math.clamp(line.split(",", -1).length, COLUMNS_MIN, NAMES.size());
    List<String> table = List.of(String.join(",", NAMES.subList(0, width)), line);
    List<RecordingReader.Reject> reasons = new ArrayList<>();
    TargetReport report =
        new RecordingReader(table.iterator(), problem -> reasons.add(problem.reason()))
            .nextReport();
    if (report != null) {
      return new Row(report);
    }
    return new Rejected(
        reasons.contains(RecordingReader.Reject.IMPOSSIBLE) ? Reject.IMPOSSIBLE : Reject.MALFORMED);
  }
}
