package hotline.line.evidence.track;

import static hotline.line.evidence.track.Version4Column.AIRCRAFT;
import static hotline.line.evidence.track.Version4Column.CALL_SIGN;
import static hotline.line.evidence.track.Version4Column.DATE;
import static hotline.line.evidence.track.Version4Column.EAST_WEST;
import static hotline.line.evidence.track.Version4Column.FLIGHT_LEVEL;
import static hotline.line.evidence.track.Version4Column.LATITUDE;
import static hotline.line.evidence.track.Version4Column.LONGITUDE;
import static hotline.line.evidence.track.Version4Column.NORTH_SOUTH;
import static hotline.line.evidence.track.Version4Column.POSITION;
import static hotline.line.evidence.track.Version4Column.PRESSURE_FEET;
import static hotline.line.evidence.track.Version4Column.TIME;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedPosition;
import hotline.line.evidence.track.EvidenceTrack.Point;
import hotline.text.BadInput;
import hotline.traffic.csv.CsvColumns;
import hotline.traffic.csv.CsvReader;
import hotline.traffic.csv.CsvReader.Column;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a track from a table as bundles of versions 3 and 4 do. This is a released format, and must
 * not be corrected.
 */
final class Version4Table {
  private static final int HEADER_LINES_MAX = 100;
  private static final int COLUMNS_MAX = 500;
  private static final int FEET_MAX = 200_000;
  private static final Pattern GROUPED_FEET = Pattern.compile("-?\\d\\d?[.,]\\d{3}");
  private static final Pattern HEMISPHERE = Pattern.compile("[NS] ?\\d.*|\\d.*[NS]");

  /** A first row without a digit in any of these columns is taken for a row of units. */
  private static final Map<Version4Column, String> UNITS =
      Map.of(TIME, "s", DATE, "s", LATITUDE, "deg", LONGITUDE, "deg", PRESSURE_FEET, "ft");

  private final Map<Version4Column, Column> columns = new EnumMap<>(Version4Column.class);
  private final CsvReader rows;
  private final TrackBuilder track;

  private Version4Table(
      String text, Map<Version4Column, List<String>> headings, boolean isVersion3) {
    track = new TrackBuilder(isVersion3);
    Map<Column, String> units = new HashMap<>();
    headings.forEach((role, names) -> {
      // Of several times, the one in UTC is read. Nothing decides between two latitudes.
      if (names.size() > 1 && Set.of(LATITUDE, LONGITUDE, POSITION, PRESSURE_FEET).contains(role)) {
        throw new BadInput("csv.column-twice", TrackBuilder.quote(names.getFirst()));
      }
      String name =
          names.stream()
              .filter(each -> each.toLowerCase(Locale.ROOT).contains("utc"))
              .findFirst()
              .orElse(names.getFirst());
      var column = new Column(name, true);
      columns.put(role, column);
      units.put(column, UNITS.getOrDefault(role, ""));
    });
    rows = new CsvReader(text.lines().iterator(), List.copyOf(columns.values()), units);
  }

  /**
   * Returns the track, or empty if no line resembles the header row of one.
   *
   * @throws BadInput if the table cannot be drawn
   */
  static Optional<EvidenceTrack> read(String text, boolean isVersion3) {
    Map<Version4Column, List<String>> headings =
        text.lines()
            .limit(HEADER_LINES_MAX)
            .map(line -> findHeadings(line, isVersion3))
            .max(Comparator.comparingInt(Map::size))
            .orElse(Map.of());
    boolean hasLatitude = headings.containsKey(LATITUDE);
    boolean hasLongitude = headings.containsKey(LONGITUDE);
    boolean hasPosition = (hasLatitude && hasLongitude) || headings.containsKey(POSITION);
    if (hasPosition && (headings.containsKey(TIME) || headings.containsKey(DATE))) {
      return Optional.of(new Version4Table(text, headings, isVersion3).readRows());
    }
    if (hasLatitude || hasLongitude) {
      throw new BadInput("csv.columns-missing", hasPosition ? "time" : hasLatitude ? "lon" : "lat");
    }
    return Optional.empty();
  }

  private static Map<Version4Column, List<String>> findHeadings(String line, boolean isVersion3) {
    // The limit bounds the work for a file that consists of separators.
    List<String> cells =
        line.chars().filter(each -> ",;\t|".indexOf(each) >= 0).count() > COLUMNS_MAX
            ? List.of()
            : CsvColumns.of(line).cells(line).orElse(List.of());
    Map<Version4Column, List<String>> found = new EnumMap<>(Version4Column.class);
    for (Version4Column role : Version4Column.values()) {
      List<String> names = cells.stream().filter(role::hasHeading).toList();
      if (!names.isEmpty() && !(isVersion3 && (role == NORTH_SOUTH || role == EAST_WEST))) {
        found.put(role, names);
      }
    }
    return found;
  }

  private EvidenceTrack readRows() {
    rows.readHeading();
    while (true) {
      Point point;
      try {
        if (!rows.next()) {
          break;
        }
        point =
            new Point(TrackTimes.parse(timeText()), track.requireFix(position()), pressureFeet());
      } catch (BadInput e) {
        track.omit(rows.line(), e);
        continue;
      }
      track.add(point, text(CALL_SIGN), text(AIRCRAFT));
    }
    return track.build();
  }

  /** Returns the time, preceded by the date if that has its own column. */
  private String timeText() {
    String time = text(TIME);
    boolean lacksDate = time.isEmpty() || time.indexOf(':') == 1 || time.indexOf(':') == 2;
    return lacksDate ? (text(DATE) + " " + time).strip() : time;
  }

  private Position position() {
    if (!columns.containsKey(LATITUDE) || !columns.containsKey(LONGITUDE)) {
      return parsePosition(text(POSITION));
    }
    String latitude = text(LATITUDE);
    return HEMISPHERE.matcher(latitude).matches()
        ? parsePosition(latitude + " " + text(LONGITUDE))
        : TrackBuilder.toPosition(
            degrees(LATITUDE, NORTH_SOUTH, "N", "S"), degrees(LONGITUDE, EAST_WEST, "E", "W"));
  }

  /** Returns an angle, with the sign that the column of its hemisphere gives, if there is one. */
  private double degrees(
      Version4Column angle, Version4Column hemisphere, String positive, String negative) {
    double degrees = number(angle);
    if (!columns.containsKey(hemisphere) || Double.isNaN(degrees)) {
      return degrees;
    }
    String letter =
        text(hemisphere).toUpperCase(Locale.ROOT).replaceFirst("(ORTH|OUTH|AST|EST)$", "");
    if (!letter.equals(negative) && !(letter.equals(positive) && degrees >= 0)) {
      throw new BadInput("track-file.hemisphere");
    }
    return letter.equals(negative) ? -Math.abs(degrees) : degrees;
  }

  private static Position parsePosition(String text) {
    if (text.isEmpty()) {
      throw new BadInput("track-file.no-position");
    }
    return TypedPosition.position(text);
  }

  private @Nullable Double pressureFeet() {
    Version4Column source = columns.containsKey(PRESSURE_FEET) ? PRESSURE_FEET : FLIGHT_LEVEL;
    double feet;
    try {
      feet = number(source) * (source == FLIGHT_LEVEL ? 100 : 1);
    } catch (BadInput e) {
      // The mark is not the decimal mark of the coordinates, so it groups thousands.
      if (source == FLIGHT_LEVEL || !GROUPED_FEET.matcher(text(source)).matches()) {
        throw e;
      }
      feet = Double.parseDouble(text(source).replaceAll("[.,]", ""));
    }
    if (Math.abs(feet) > FEET_MAX) {
      throw rows.wrong(Objects.requireNonNull(columns.get(source)), "csv.large");
    }
    return Double.isNaN(feet) ? null : feet;
  }

  /** Returns a cell of the current row, or an empty string if it has no value. */
  private String text(Version4Column role) {
    Column column = columns.get(role);
    return column != null && rows.isKnown(column) ? rows.text(column) : "";
  }

  /** Returns the number in a cell of the current row, or NaN if it has no value. */
  private double number(Version4Column role) {
    Column column = columns.get(role);
    return column == null ? Double.NaN : rows.number(column);
  }
}
