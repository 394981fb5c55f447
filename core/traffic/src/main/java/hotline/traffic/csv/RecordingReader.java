package hotline.traffic.csv;

import hotline.text.BadInput;
import hotline.text.Sentence;
import hotline.traffic.csv.CsvReader.Column;
import hotline.traffic.report.Place;
import hotline.traffic.report.Reason;
import hotline.traffic.report.TargetReport;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads recorded traffic from CSV, with one row for each aircraft and instant. An unreadable cell
 * rejects its row only in a required column, and otherwise counts as unknown. This class is not
 * thread-safe.
 */
public final class RecordingReader {
  private static final Column TIME_COLUMN = new Column("time_s", true);
  private static final Column AIRCRAFT_COLUMN = new Column("icao24", true);
  private static final Column CALLSIGN_COLUMN = new Column("callsign", false);
  private static final Column LATITUDE_COLUMN = new Column("lat_deg", true);
  private static final Column LONGITUDE_COLUMN = new Column("lon_deg", true);
  private static final Column HEIGHT_COLUMN = new Column("baro_alt_ft", true);
  private static final Column SPEED_COLUMN = new Column("ground_speed_kt", false);
  private static final Column TRACK_ANGLE_COLUMN = new Column("track_deg", false);
  private static final Column VERTICAL_RATE_COLUMN = new Column("vertical_rate_fpm", false);
  private static final Column ON_GROUND_COLUMN = new Column("on_ground", false);
  private static final Column SQUAWK_COLUMN = new Column("squawk", false);
  private static final List<Column> COLUMNS =
      List.of(
          TIME_COLUMN,
          AIRCRAFT_COLUMN,
          CALLSIGN_COLUMN,
          LATITUDE_COLUMN,
          LONGITUDE_COLUMN,
          HEIGHT_COLUMN,
          SPEED_COLUMN,
          TRACK_ANGLE_COLUMN,
          VERTICAL_RATE_COLUMN,
          ON_GROUND_COLUMN,
          SQUAWK_COLUMN);

  private static final int AIRCRAFT_NAME_LENGTH_MAX = 64;
  private static final double QUANTITY_MAGNITUDE_MAX = 1e6;

  /**
   * The upper limit for times: the year 5138. It also rejects times in milliseconds from 1973
   * onwards.
   */
  private static final double TIME_MAX_S = 1e11;

  /**
   * Matches a transponder address. Four or five digits also match, because spreadsheets and some
   * receiver networks drop leading zeros.
   */
  private static final Pattern ADDRESS_PATTERN = Pattern.compile("~?[0-9a-fA-F]{4,6}");

  /**
   * Matches a time that a spreadsheet has rounded, such as 1.79612E+09. Such a time can be wrong by
   * hours.
   */
  private static final Pattern ROUNDED_TIME_PATTERN = Pattern.compile("\\d[.,]\\d{1,6}E\\+\\d+");

  private static final Pattern SQUAWK_PATTERN = Pattern.compile("([0-7]{1,4})(?:[.,]0*)?");

  /** The reason why a row was rejected. */
  public enum Reject implements Reason {
    /** The required columns were not found in the header row, so nothing was read. */
    HEADER,
    /** The row has the wrong number of cells, or a required cell cannot be parsed. */
    MALFORMED,
    /** The latitude or longitude is out of range. */
    IMPOSSIBLE,
    /** Latitude or longitude is not known. */
    NO_PLACE
  }

  /**
   * A rejected row or an unreadable cell, with its one-based line number.
   *
   * @param aircraft the row's aircraft as it is written, which is untrusted text; empty if the row
   *     cannot be split into cells
   */
  public record Problem(Reject reason, long line, Sentence cause, String aircraft) {
    /** Creates a problem that names no aircraft. */
    public Problem(Reject reason, long line, Sentence cause) {
      this(reason, line, cause, "");
    }

    /** Returns a message that names the file, line, column and cause. */
    public Sentence in(String file) {
      return Sentence.of("csv.line", file, String.valueOf(line), cause);
    }
  }

  /**
   * One row of a recording. Unknown numbers are NaN, and unknown texts are empty.
   *
   * @param aircraft a transponder address, or any other name that identifies the aircraft
   */
  public record Row(
      long timeUs,
      String aircraft,
      String callsign,
      Place place,
      double heightFt,
      double knots,
      double trackDegrees,
      double climbFpm,
      @Nullable Boolean onGround,
      String squawk) {}

  private final CsvReader csv;
  private final Consumer<Problem> problemListener;
  private final Consumer<Problem> cellListener;
  private boolean hasMoreRows = true;
  private String rowAircraft = "";

  /**
   * Creates a reader and reads the header row. Every rejected row is reported to {@code
   * problemListener}.
   */
  public RecordingReader(Iterator<String> lines, Consumer<Problem> problemListener) {
    this(lines, problemListener, _ -> {});
  }

  /** Creates a reader that also reports each unreadable cell of a row that it does not reject. */
  public RecordingReader(
      Iterator<String> lines, Consumer<Problem> problemListener, Consumer<Problem> cellListener) {
    this.cellListener = cellListener;
    csv = new CsvReader(lines, COLUMNS);
    this.problemListener = problemListener;
    try {
      csv.readHeading();
    } catch (BadInput error) {
      hasMoreRows = false;
      reportProblem(Reject.HEADER, error);
    }
  }

  /** Returns the next valid row, or null at the end. */
  public @Nullable Row next() {
    Row row = null;
    while (row == null && hasMoreRows) {
      try {
        rowAircraft = "";
        hasMoreRows = csv.next();
        row = hasMoreRows ? parseRow() : null;
      } catch (BadInput error) {
        reportProblem(Reject.MALFORMED, error);
      }
    }
    return row;
  }

  /**
   * Returns the next valid row as a target report, or null at the end. Rows without a transponder
   * address are rejected.
   */
  public @Nullable TargetReport nextReport() {
    for (Row row = next(); row != null; row = next()) {
      if (ADDRESS_PATTERN.matcher(row.aircraft()).matches()) {
        return toTargetReport(row);
      }
      reportProblem(Reject.MALFORMED, csv.wrong(AIRCRAFT_COLUMN, "csv.address"));
    }
    return null;
  }

  private void reportProblem(Reject reason, BadInput error) {
    problemListener.accept(new Problem(reason, csv.line(), error.sentence(), rowAircraft));
  }

  private @Nullable Row parseRow() {
    String aircraft = csv.text(AIRCRAFT_COLUMN);
    rowAircraft = aircraft;
    double seconds = csv.number(TIME_COLUMN);
    if (!(seconds >= 0 && seconds < TIME_MAX_S)
        || ROUNDED_TIME_PATTERN.matcher(csv.text(TIME_COLUMN)).matches()) {
      throw csv.wrong(TIME_COLUMN, "csv.time");
    }
    // A spreadsheet turns an address such as 400e10 into 4.00E+12, which no longer identifies the
    // aircraft.
    if (!csv.isKnown(AIRCRAFT_COLUMN)
        || aircraft.length() > AIRCRAFT_NAME_LENGTH_MAX
        || aircraft.contains("E+")
        || aircraft.chars().anyMatch(Character::isISOControl)) {
      throw csv.wrong(AIRCRAFT_COLUMN, "csv.address");
    }
    double lat = csv.number(LATITUDE_COLUMN);
    double lng = csv.number(LONGITUDE_COLUMN);
    if (!(Math.abs(lat) <= 90 && Math.abs(lng) <= 180)) {
      reportProblem(
          Double.isNaN(lat + lng) ? Reject.NO_PLACE : Reject.IMPOSSIBLE,
          csv.wrong(Math.abs(lat) <= 90 ? LONGITUDE_COLUMN : LATITUDE_COLUMN, "csv.degrees"));
      return null;
    }
    return new Row(
        Math.round(seconds * 1e6),
        aircraft,
        csv.isKnown(CALLSIGN_COLUMN) ? csv.text(CALLSIGN_COLUMN) : "",
        new Place(Math.round(lat * 1e9), Math.round(lng * 1e9)),
        parseQuantity(HEIGHT_COLUMN),
        parseOptionalQuantity(SPEED_COLUMN),
        parseOptionalQuantity(TRACK_ANGLE_COLUMN),
        parseOptionalQuantity(VERTICAL_RATE_COLUMN),
        csv.isKnown(ON_GROUND_COLUMN) ? readableOrNull(this::parseOnGround) : null,
        csv.text(SQUAWK_COLUMN));
  }

  private double parseOptionalQuantity(Column column) {
    Double value = readableOrNull(() -> parseQuantity(column));
    return value == null ? Double.NaN : value;
  }

  private <T> @Nullable T readableOrNull(Supplier<T> cell) {
    try {
      return cell.get();
    } catch (BadInput error) {
      cellListener.accept(new Problem(Reject.MALFORMED, csv.line(), error.sentence(), rowAircraft));
      return null;
    }
  }

  private double parseQuantity(Column column) {
    double value = csv.number(column);
    if (Math.abs(value) >= QUANTITY_MAGNITUDE_MAX) {
      throw csv.wrong(column, "csv.large");
    }
    return value;
  }

  private boolean parseOnGround() {
    String flag = csv.text(ON_GROUND_COLUMN).toLowerCase(Locale.ROOT);
    return switch (flag) {
      case "1", "t", "true", "y", "yes", "ground", "wahr", "vrai", "истина" -> true;
      case "0", "f", "false", "n", "no", "air", "falsch", "faux", "ложь" -> false;
      default -> {
        if (!flag.matches("-?[01]([.,]0*)?")) {
          throw csv.wrong(ON_GROUND_COLUMN, "csv.flag");
        }
        yield flag.contains("1");
      }
    };
  }

  private static TargetReport toTargetReport(Row row) {
    TargetReport.Builder report =
        new TargetReport.Builder(row.timeUs())
            .aircraft(row.aircraft())
            .callsign(row.callsign())
            .place(row.place())
            .pressureFt(roundOrNull(row.heightFt()))
            .speedKnots(row.knots())
            .climbFpm(roundOrNull(row.climbFpm()));
    if (!Double.isNaN(row.trackDegrees())) {
      report.trackDegrees(row.trackDegrees());
    }
    if (row.onGround() != null) {
      report.onGround(row.onGround());
    }
    Matcher squawk = SQUAWK_PATTERN.matcher(row.squawk());
    if (squawk.matches()) {
      report.squawk(Integer.parseInt(squawk.group(1), 8));
    }
    return report.build();
  }

  private static @Nullable Integer roundOrNull(double value) {
    return Double.isNaN(value) ? null : (int) Math.round(value);
  }
}
