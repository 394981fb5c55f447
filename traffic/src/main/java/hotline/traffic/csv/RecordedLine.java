package hotline.traffic.csv;

import hotline.traffic.report.TargetReport;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * {@link RecordingReader} for one line without a heading. Columns in the order of {@link #NAMES},
 * the last two only if the recording has them; empty is not known.
 */
public sealed interface RecordedLine {
  /** Its columns. */
  List<String> NAMES = RecordingReader.COLUMNS.stream().map(CsvReader.Column::name).toList();

  /** Longer lines are not looked at. */
  int LENGTH_LIMIT = 512;

  /** The report of the line. */
  record Row(TargetReport report) implements RecordedLine {}

  /** A line that is not used. */
  record Rejected(Reject reason) implements RecordedLine {}

  /** Why a line is not used. */
  enum Reject {
    /** Longer than any line of a recording. */
    TOO_LONG,
    /** Not as many columns as it should have, or an invalid value. */
    MALFORMED,
    /** A latitude or longitude beyond the globe. */
    IMPOSSIBLE
  }

  /** The plainest form of each column, in their order. Other forms are read too. */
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

  /** How many columns there are at least. */
  int COLUMNS_MIN = 9;

  /** Reads one line, without its end. Total. */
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
