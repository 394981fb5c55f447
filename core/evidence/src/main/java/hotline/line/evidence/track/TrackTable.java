package hotline.line.evidence.track;

import static hotline.line.evidence.track.TrackColumn.AIRCRAFT;
import static hotline.line.evidence.track.TrackColumn.CALL_SIGN;
import static hotline.line.evidence.track.TrackColumn.DATE;
import static hotline.line.evidence.track.TrackColumn.FLIGHT_LEVEL;
import static hotline.line.evidence.track.TrackColumn.PRESSURE_FEET;
import static hotline.line.evidence.track.TrackColumn.TIME;

import hotline.airspace.Position;
import hotline.airspace.table.Axis;
import hotline.airspace.table.PositionColumns;
import hotline.airspace.table.TableSample;
import hotline.line.evidence.track.EvidenceTrack.Point;
import hotline.text.BadInput;
import hotline.traffic.csv.CsvColumns;
import hotline.traffic.csv.CsvReader;
import hotline.traffic.csv.CsvReader.Column;
import java.util.ArrayList;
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
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Reads a track from a table whose columns are found by their headings, in any order. */
final class TrackTable {
  private static final int HEADER_LINES_MAX = 100;
  private static final int COLUMNS_MAX = 500;
  private static final int FEET_MAX = 200_000;
  private static final Pattern GROUPED_FEET = Pattern.compile("-?\\d\\d?[.,]\\d{3}");

  /** A first row without a digit in any of these columns is taken for a row of units. */
  private static final Map<TrackColumn, String> UNITS =
      Map.of(TIME, "s", DATE, "s", PRESSURE_FEET, "ft");

  private final Map<TrackColumn, Column> columns = new EnumMap<>(TrackColumn.class);
  private final PositionColumns positions;
  private final CsvReader rows;
  private final TrackBuilder track = new TrackBuilder(/* isVersion3= */ false);
  private final int titleCount;

  private TrackTable(
      String text, int titleCount, List<String> headings, PositionColumns positions) {
    this.titleCount = titleCount;
    this.positions = positions;
    Map<Column, String> units = new HashMap<>();
    findRoles(headings)
        .forEach((role, names) -> {
          // Of several times, the one in UTC is read. Nothing decides between two heights.
          if (names.size() > 1 && role == PRESSURE_FEET) {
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
    List<Column> wanted = new ArrayList<>(columns.values());
    // The degrees show which decimal mark the table uses.
    for (int index : positions.degreeColumns()) {
      if (headings.stream().filter(headings.get(index)::equalsIgnoreCase).count() == 1) {
        wanted.add(new Column(headings.get(index), true));
        units.put(wanted.getLast(), "deg");
      }
    }
    rows = new CsvReader(text.lines().skip(titleCount).iterator(), wanted, units);
  }

  /**
   * Returns the track, or empty if no line resembles the header row of one.
   *
   * @throws BadInput if the table cannot be drawn
   */
  static Optional<EvidenceTrack> read(String text, boolean isVersion5) {
    List<String> start = text.lines().limit(HEADER_LINES_MAX + TableSample.ROWS_MAX).toList();
    int index =
        IntStream.range(0, Math.min(start.size(), HEADER_LINES_MAX))
            .boxed()
            .max(Comparator.comparingInt(each -> countKnown(headingsIn(start.get(each)))))
            .orElse(-1);
    List<String> headings = index < 0 ? List.of() : headingsIn(start.get(index));
    if (headings.isEmpty()) {
      return Optional.empty();
    }
    CsvColumns layout = CsvColumns.of(start.get(index));
    var sample =
        TableSample.of(
            headings,
            start.stream().skip(index + 1L).flatMap(it -> layout.cells(it).stream()).toList());
    Optional<PositionColumns> positions =
        PositionColumns.find(
            isVersion5 ? sample.asInVersion5() : sample,
            column -> findRoles(List.of(sample.heading(column))).isEmpty());
    Map<TrackColumn, List<String>> roles = findRoles(headings);
    if (positions.isPresent() && (roles.containsKey(TIME) || roles.containsKey(DATE))) {
      return Optional.of(new TrackTable(text, index, headings, positions.get()).readRows());
    }
    Set<Axis> axes = PositionColumns.axesIn(headings);
    if (axes.isEmpty()) {
      return Optional.empty();
    }
    String missing = axes.contains(Axis.LONGITUDE) ? "lat" : "lon";
    throw new BadInput(
        "csv.columns-missing",
        positions.isPresent() ? "time" : axes.size() > 1 ? "lat, lon" : missing);
  }

  private static List<String> headingsIn(String line) {
    // The limit bounds the work for a file that consists of separators.
    return line.chars().filter(each -> ",;\t|".indexOf(each) >= 0).count() > COLUMNS_MAX
        ? List.of()
        : CsvColumns.of(line).cells(line).orElse(List.of());
  }

  private static int countKnown(List<String> headings) {
    return findRoles(headings).size()
        + (PositionColumns.areNamedIn(headings) ? 2 : PositionColumns.axesIn(headings).size());
  }

  private static Map<TrackColumn, List<String>> findRoles(List<String> headings) {
    Map<TrackColumn, List<String>> found = new EnumMap<>(TrackColumn.class);
    for (TrackColumn role : TrackColumn.values()) {
      List<String> names = headings.stream().filter(role::hasHeading).toList();
      if (!names.isEmpty()) {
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
        track.omit(titleCount + rows.line(), e);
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
    return positions.read(rows.cells()).orElseThrow(() -> new BadInput("track-file.no-position"));
  }

  private @Nullable Double pressureFeet() {
    TrackColumn source = columns.containsKey(PRESSURE_FEET) ? PRESSURE_FEET : FLIGHT_LEVEL;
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
  private String text(TrackColumn role) {
    Column column = columns.get(role);
    return column != null && rows.isKnown(column) ? rows.text(column) : "";
  }

  /** Returns the number in a cell of the current row, or NaN if it has no value. */
  private double number(TrackColumn role) {
    Column column = columns.get(role);
    return column == null ? Double.NaN : rows.number(column);
  }
}
