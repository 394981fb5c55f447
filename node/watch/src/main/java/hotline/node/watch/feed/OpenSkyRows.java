package hotline.node.watch.feed;

import hotline.text.BadInput;
import hotline.traffic.csv.CsvColumns;
import hotline.traffic.csv.CsvReader;
import hotline.traffic.csv.CsvReader.Column;
import hotline.traffic.csv.RecordingReader;
import hotline.traffic.report.AircraftLimits;
import hotline.traffic.report.Place;
import hotline.traffic.report.Quality;
import hotline.traffic.report.TargetReport;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads OpenSky's table of state vectors, whose units are metres and metres per second.
 *
 * <p>OpenSky repeats an aircraft's last state for five minutes. A position is therefore dated by
 * the column {@code lastposupdate}, and a state that is no longer fresh is omitted. If one of these
 * times cannot be read, the position is suspect.
 */
final class OpenSkyRows {
  private static final Pattern HEADER = Pattern.compile("(?i)\\bbaroaltitude\\b");
  private static final Pattern ADDRESS_PATTERN = Pattern.compile("[0-9a-fA-F]{1,6}");
  private static final Pattern SQUAWK_PATTERN = Pattern.compile("([0-7]{1,4})(?:[.,]0*)?");
  private static final double METRES_PER_FOOT = 0.3048;
  private static final long FRESH_US = 15_000_000;

  private static final Column TIME = new Column("time", true);
  private static final Column ADDRESS = new Column("icao24", true);
  private static final Column LAT = new Column("lat", true);
  private static final Column LON = new Column("lon", true);
  private static final Column HEIGHT = new Column("baroaltitude", true);
  private static final Column GEOMETRIC_HEIGHT = new Column("geoaltitude", false);
  private static final Column SPEED = new Column("velocity", false);
  private static final Column TRACK = new Column("heading", false);
  private static final Column CLIMB = new Column("vertrate", false);
  private static final Column CALLSIGN = new Column("callsign", false);
  private static final Column ON_GROUND = new Column("onground", false);
  private static final Column SQUAWK = new Column("squawk", false);
  private static final Column POSITION_TIME = new Column("lastposupdate", false);
  private static final Column CONTACT_TIME = new Column("lastcontact", false);

  private static final Map<Column, String> UNITS =
      Map.of(
          TIME, "s",
          LAT, "deg",
          LON, "deg",
          TRACK, "deg",
          HEIGHT, "m",
          GEOMETRIC_HEIGHT, "m",
          SPEED, "mps",
          CLIMB, "mps");

  private final CsvReader csv;
  private final Consumer<RecordingReader.Problem> problemListener;
  private final Consumer<RecordingReader.Problem> cellListener;
  private boolean hasUnreadableAge;

  /** Creates a reader with listeners like those of {@link RecordingReader}. */
  OpenSkyRows(
      Iterator<String> lines,
      Consumer<RecordingReader.Problem> problemListener,
      Consumer<RecordingReader.Problem> cellListener) {
    this.problemListener = problemListener;
    this.cellListener = cellListener;
    csv =
        new CsvReader(
            lines,
            List.of(
                TIME,
                ADDRESS,
                LAT,
                LON,
                HEIGHT,
                GEOMETRIC_HEIGHT,
                SPEED,
                TRACK,
                CLIMB,
                CALLSIGN,
                ON_GROUND,
                SQUAWK,
                POSITION_TIME,
                CONTACT_TIME),
            UNITS);
    try {
      csv.readHeading();
    } catch (BadInput e) {
      report(RecordingReader.Reject.HEADER, e);
    }
  }

  /** Returns whether the start of a table names OpenSky's columns, and not Hotline's as well. */
  static boolean hasHeader(String head) {
    return HEADER.matcher(head).find() && !head.contains("baro_alt_ft");
  }

  /** Returns the next usable row, or null at the end. */
  @Nullable TargetReport nextReport() {
    while (true) {
      try {
        if (!csv.next()) {
          return null;
        }
        long rowUs = timeUs(TIME);
        hasUnreadableAge = false;
        long contactUs = earlierTimeUs(CONTACT_TIME, rowUs);
        if (rowUs - contactUs <= FRESH_US) {
          return toReport(rowUs, contactUs);
        }
      } catch (BadInput e) {
        report(RecordingReader.Reject.MALFORMED, e);
      }
    }
  }

  private void report(RecordingReader.Reject reason, BadInput error) {
    problemListener.accept(new RecordingReader.Problem(reason, csv.line(), error.sentence()));
  }

  private TargetReport toReport(long rowUs, long contactUs) {
    if (!ADDRESS_PATTERN.matcher(csv.text(ADDRESS)).matches()) {
      throw csv.wrong(ADDRESS, "csv.address");
    }
    long positionUs = earlierTimeUs(POSITION_TIME, rowUs);
    boolean hasPosition = csv.isKnown(LAT) && csv.isKnown(LON) && rowUs - positionUs <= FRESH_US;
    var report =
        new TargetReport.Builder(hasPosition ? positionUs : contactUs)
            .aircraft(csv.text(ADDRESS))
            .callsign(csv.isKnown(CALLSIGN) ? csv.text(CALLSIGN) : "")
            .place(hasPosition ? new Place(nanodegrees(LAT, 90), nanodegrees(LON, 180)) : null)
            .quality(Quality.UNKNOWN.suspectIf(hasUnreadableAge))
            .pressureFt(toFeet(quantity(HEIGHT)))
            .geometricFt(toFeet(quantity(GEOMETRIC_HEIGHT)))
            .climbFpm(toFeet(60 * quantity(CLIMB)))
            .speedKnots(quantity(SPEED) * AircraftLimits.KNOTS_PER_MPS);
    double trackDegrees = quantity(TRACK);
    if (!Double.isNaN(trackDegrees)) {
      report.trackDegrees(trackDegrees);
    }
    if (csv.isKnown(ON_GROUND)) {
      report.onGround(
          Set.of("true", "t", "1").contains(csv.text(ON_GROUND).toLowerCase(Locale.ROOT)));
    }
    Matcher squawk = SQUAWK_PATTERN.matcher(csv.text(SQUAWK));
    if (squawk.matches()) {
      report.squawk(Integer.parseInt(squawk.group(1), 8));
    }
    return report.build();
  }

  /** Returns the time in an optional column, or that of the row if it is unknown or unreadable. */
  private long earlierTimeUs(Column column, long rowUs) {
    long timeUs = csv.isKnown(column) ? LoggedTime.findUs(csv.text(column)) : rowUs;
    if (RecordedInput.isDated(timeUs) && timeUs <= rowUs + FRESH_US) {
      return timeUs;
    }
    hasUnreadableAge = true;
    reportCell(csv.wrong(column, "csv.time"));
    return rowUs;
  }

  private void reportCell(BadInput error) {
    cellListener.accept(
        new RecordingReader.Problem(
            RecordingReader.Reject.MALFORMED, csv.line(), error.sentence()));
  }

  private long timeUs(Column column) {
    long timeUs = LoggedTime.findUs(csv.text(column));
    if (!RecordedInput.isDated(timeUs)) {
      throw csv.wrong(column, "csv.time");
    }
    return timeUs;
  }

  private long nanodegrees(Column column, int degreesMax) {
    // A coordinate is below 1,000, so a comma in it can only be a decimal mark.
    long value = CsvColumns.whole(csv.text(column).replace(',', '.'), 9).orElse(Long.MAX_VALUE);
    if (Math.abs(value) > degreesMax * 1_000_000_000L) {
      throw csv.wrong(column, "csv.degrees");
    }
    return value;
  }

  /** Returns a number, or NaN if it is unknown, or is unreadable in an optional column. */
  private double quantity(Column column) {
    try {
      double value = csv.number(column);
      if (Math.abs(value) >= 100_000) {
        throw csv.wrong(column, "csv.large");
      }
      return value;
    } catch (BadInput e) {
      if (column.needed()) {
        throw e;
      }
      reportCell(e);
      return Double.NaN;
    }
  }

  private static @Nullable Integer toFeet(double metres) {
    return Double.isNaN(metres) ? null : (int) Math.round(metres / METRES_PER_FOOT);
  }
}
