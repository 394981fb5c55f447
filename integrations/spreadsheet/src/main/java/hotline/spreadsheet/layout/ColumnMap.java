package hotline.spreadsheet.layout;

import hotline.airspace.table.Axis;
import hotline.airspace.table.CoordinateColumns;
import hotline.airspace.table.TableSample;
import hotline.api.input.SortieText;
import hotline.api.query.ImportApi;
import hotline.api.view.SpreadsheetViews;
import hotline.spreadsheet.table.Grid;
import hotline.text.DisclosureWords;
import hotline.text.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Assigns the columns of a table to the fields of a flight, using the headings, the values and the
 * officer's settings.
 *
 * <p>A column can complete its neighbour. Its field is then that of the neighbour, followed by
 * {@code -minutes}, {@code -seconds} or {@code -hemisphere} for a coordinate, and by {@code -unit}
 * or {@code -reference} for a height or a radius.
 */
public final class ColumnMap {
  /** The number of values from which the kind of a column is judged. */
  private static final int SAMPLES_MAX = 20;

  /** The number of columns without a heading that can complete a coordinate. */
  private static final int PARTS_MAX = 3;

  private static final Pattern POINT_PATTERN =
      Pattern.compile("from|to|(?:via|point|corner)(?:-\\d+)?");
  private static final Set<String> FIELDS_WITH_UNITS =
      Set.of("floor", "ceiling", "level", "radius");
  private static final Set<Term> UNITS =
      Set.of(Term.FEET, Term.METRES, Term.FLIGHT_LEVEL, Term.NAUTICAL_MILES, Term.KILOMETRES);
  private static final Set<Term> REFERENCES = Set.of(Term.AMSL, Term.AGL, Term.STD);

  private final SheetTable table;
  private final Map<Integer, Heading> meanings = new HashMap<>();
  private final Map<Integer, List<String>> samples = new TreeMap<>();
  private final Map<String, List<Integer>> usualColumns = new LinkedHashMap<>();
  private final Map<String, Integer> columnByField = new HashMap<>();
  private final Map<Integer, String> fieldByColumn = new TreeMap<>();
  private final Set<Integer> chosenColumns = new HashSet<>();
  private final Set<Integer> dismissedColumns = new HashSet<>();
  private final Set<Integer> remarkColumns = new HashSet<>();
  private final Set<String> answeredFields = new HashSet<>();
  private final Map<String, List<String>> pointsByKind = new HashMap<>();
  private final Map<String, CoordinateColumns> coordinatesByLatitude = new HashMap<>();

  public ColumnMap(SheetTable table, Map<String, String> settings) {
    this.table = table;
    table.fullHeadings().forEach((column, text) -> meanings.put(column, Heading.of(text)));
    table.fullHeadings().entrySet().stream()
        .filter(each -> Remarks.isHeading(each.getValue()))
        .forEach(each -> remarkColumns.add(each.getKey()));
    collectSamples();
    findUsualColumns();
    List<String> ignored =
        SpreadsheetViews.splitHeadings(settings.getOrDefault(SpreadsheetViews.IGNORE_SETTING, ""));
    columns().stream()
        .filter(c -> ignored.contains(table.nameOf(c)))
        .forEach(dismissedColumns::add);
    SpreadsheetViews.COLUMN_SETTING_NAMES.forEach(
        field -> applySetting(field, settings.getOrDefault(field, "")));
    usualColumns.forEach((field, usual) -> {
      if (!answeredFields.contains(field)) {
        usual.stream().filter(this::isFree).findFirst().ifPresent(column -> assign(field, column));
      }
    });
    attachAngleParts();
    new TreeMap<>(fieldByColumn).forEach(this::attachUnits);
    for (String kind : List.of("via", "point", "corner")) {
      pointsByKind.put(kind, findPoints(kind));
    }
  }

  /** Returns the field of one coordinate of a point, such as {@code from-latitude}. */
  public static String coordinateOf(String point, String axis) {
    return point.equals("where") ? axis : point + "-" + axis;
  }

  private void collectSamples() {
    for (Grid.Row row : table.body()) {
      row.cells()
          .forEach((column, cell) -> {
            List<String> values = samples.computeIfAbsent(column, _ -> new ArrayList<>());
            // A row with one or two cells is a title or a total.
            if (row.cells().size() > 2
                && values.size() < SAMPLES_MAX
                && !CellShapes.isPlaceholder(cell)) {
              values.add(cell.text());
            }
          });
    }
  }

  private boolean mostValues(int column, Predicate<String> condition) {
    List<String> values = samples.getOrDefault(column, List.of());
    return 2 * values.stream().filter(condition).count() > values.size();
  }

  private void findUsualColumns() {
    Map<Integer, String> fields = new TreeMap<>();
    String previous = "";
    for (int column : table.headings().keySet()) {
      String field = correctByValues(meaningOf(column), column);
      boolean isCoordinate = field.endsWith("itude");
      boolean isPart =
          (isCoordinate && (field.equals(previous) || isFractionOfDegree(meaningOf(column))))
              || ((isCoordinate || field.equals("where") || POINT_PATTERN.matcher(field).matches())
                  && Stream.of(Axis.values())
                      .anyMatch(axis -> mostValues(column, axis::isHemisphere)))
              || (FIELDS_WITH_UNITS.contains(field) && !suffixOf(column).isEmpty());
      if (!isPart) {
        fields.put(column, field);
        previous = field;
      }
    }
    numberRepeatedWaypoints(fields);
    attachCoordinatesToPoints(fields);
    fields.forEach((column, field) -> {
      if (!field.isEmpty()) {
        usualColumns.computeIfAbsent(field, _ -> new ArrayList<>()).add(column);
      }
    });
    usualColumns.values().forEach(usual -> preferExcept(usual, this::isHidden));
    preferExcept(
        usualColumns.getOrDefault("start", new ArrayList<>()),
        column -> meaningOf(column).hasOnly(Term.TIME));
  }

  private static boolean isFractionOfDegree(Heading heading) {
    return !heading.terms().contains(Term.NOTATION)
        && Stream.of(Term.MIN, Term.MINUTES, Term.SECONDS).anyMatch(heading.terms()::contains);
  }

  private static void preferExcept(List<Integer> columns, Predicate<Integer> isInferior) {
    if (!columns.stream().allMatch(isInferior)) {
      columns.removeIf(isInferior);
    }
  }

  /** Decides by the values whether a heading such as "From" means a place, a time or a height. */
  private String correctByValues(Heading heading, int column) {
    String field = heading.field();
    boolean isFrom = field.equals("from");
    if (field.isEmpty() && isTurkishDisclosure(column)) {
      return "disclosure";
    }
    if (field.equals("days") || field.equals("date")) {
      // A single digit may be a number of days, and other numbers under "Date" may be dates.
      String ambiguous = field.equals("days") ? "\\d" : "\\d+(\\.\\d+)*";
      if (mostValues(
          column, text -> !text.matches(ambiguous) && Weekdays.parse(text).isPresent())) {
        return "days";
      }
      return field.equals("date") ? field : "";
    }
    if (field.equals("start") && mostValues(column, CellShapes::isDate)) {
      return "date";
    }
    if (field.equals("end") && mostValues(column, CellShapes::isDate)) {
      return "end-date";
    }
    if (!isFrom && !field.equals("to")) {
      return field;
    }
    if (mostValues(column, CellShapes::isDate)) {
      return isFrom ? "date" : "end-date";
    }
    if (mostValues(column, CellShapes::isHeight)) {
      return isFrom ? "floor" : "ceiling";
    }
    return !mostValues(column, CellShapes::isTime) ? field : isFrom ? "start" : "end";
  }

  /** Decides by the values whether the Turkish heading "Açıklama" means disclosure or remarks. */
  private boolean isTurkishDisclosure(int column) {
    List<String> values = samples.getOrDefault(column, List.of());
    return Words.fold(table.nameOf(column)).equals("aciklama")
        && values.stream().allMatch(value -> DisclosureWords.isBroad(value) != null)
        && values.stream().anyMatch(DisclosureWords::mentionsBroad);
  }

  /** Numbers columns that have the same heading, such as "Via", from left to right. */
  private void numberRepeatedWaypoints(Map<Integer, String> fields) {
    List<Integer> vias = fields.keySet().stream().filter(c -> "via".equals(fields.get(c))).toList();
    Map<Integer, String> headings = table.fullHeadings();
    if (vias.stream().map(headings::get).distinct().count() == 1) {
      for (int i = 1; i < vias.size(); i++) {
        fields.put(vias.get(i), "via-" + (i + 1));
      }
    }
  }

  /** In "From, Lat, Lon, To, Lat, Lon", gives each pair of coordinates to the point before it. */
  private static void attachCoordinatesToPoints(Map<Integer, String> fields) {
    if (fields.values().stream().filter("latitude"::equals).count() < 2) {
      return;
    }
    String point = "where";
    for (Map.Entry<Integer, String> each : fields.entrySet()) {
      String field = each.getValue();
      if (field.equals("latitude") || field.equals("longitude")) {
        each.setValue(coordinateOf(point, field));
      } else if (!field.isEmpty()) {
        point = POINT_PATTERN.matcher(field).matches() ? field : "where";
      }
    }
  }

  /** Applies a column setting. One that names a heading of another table does not apply. */
  private void applySetting(String field, String heading) {
    if (heading.equals(ImportApi.NO_PROPERTY)) {
      answeredFields.add(field);
      dismissedColumns.addAll(usualColumns.getOrDefault(field, List.of()));
    }
    table
        .headings()
        .forEach((column, name) -> {
          if (name.equals(heading)) {
            answeredFields.add(field);
            chosenColumns.add(column);
            assign(field, column);
          }
        });
  }

  private boolean isFree(int column) {
    return !fieldByColumn.containsKey(column) && !dismissedColumns.contains(column);
  }

  private void assign(String field, int column) {
    columnByField.put(field, column);
    fieldByColumn.put(column, field);
  }

  private void attachUnits(int column, String field) {
    if (FIELDS_WITH_UNITS.contains(field)) {
      for (int next = column + 1; isFree(next) && !suffixOf(next).isEmpty(); next++) {
        String suffix = suffixOf(next);
        if (has(field + suffix)) {
          return;
        }
        assign(field + suffix, next);
        // In "Floor, Ceiling, Unit", the unit applies to both heights.
        if (field.equals("ceiling") && has("floor") && column("floor") == column - 1) {
          columnByField.put("floor" + suffix, next);
        }
      }
    }
  }

  /** Returns {@code -unit} or {@code -reference} if a column has only such words, else empty. */
  private String suffixOf(int column) {
    if (mostValues(column, text -> consistsOf(text, REFERENCES))) {
      return "-reference";
    }
    return mostValues(column, text -> consistsOf(text, UNITS, REFERENCES)) ? "-unit" : "";
  }

  private static boolean consistsOf(String text, Set<Term> allowed) {
    return consistsOf(text, allowed, Set.of());
  }

  private static boolean consistsOf(String text, Set<Term> allowed, Set<Term> alsoAllowed) {
    Set<Term> terms = Heading.of(text).terms();
    return !terms.isEmpty()
        && terms.stream().allMatch(term -> allowed.contains(term) || alsoAllowed.contains(term));
  }

  private void attachAngleParts() {
    List<String> latitudes =
        fieldByColumn.values().stream().filter(it -> it.endsWith("latitude")).toList();
    if (latitudes.isEmpty()) {
      return;
    }
    var sample =
        new TableSample(
            IntStream.rangeClosed(
                    0, Math.min(Collections.max(columns()), table.headings().lastKey() + PARTS_MAX))
                .mapToObj(column -> table.fullHeadings().getOrDefault(column, ""))
                .toList(),
            column -> samples.getOrDefault(column, List.of()));
    for (String latitude : latitudes) {
      String longitude = latitude.replace("latitude", "longitude");
      if (has(longitude)) {
        var pair =
            new CoordinateColumns(
                sample,
                column(latitude),
                column(longitude),
                column -> isFree(column) && !meaningOf(column).isOtherSubject(),
                latitudes.size() == 1);
        pair.partsOf(Axis.LATITUDE)
            .forEach((part, column) -> assign(latitude + "-" + part, column));
        pair.partsOf(Axis.LONGITUDE)
            .forEach((part, column) -> assign(longitude + "-" + part, column));
        coordinatesByLatitude.put(latitude, pair);
      }
    }
  }

  /** Returns the columns of a point's coordinates. The table must have both of them. */
  public CoordinateColumns coordinatesOf(String point) {
    return Objects.requireNonNull(coordinatesByLatitude.get(coordinateOf(point, "latitude")));
  }

  private List<String> findPoints(String kind) {
    return columnByField.keySet().stream()
        .filter(field -> field.startsWith(kind))
        .map(field -> field.replaceFirst("-(latitude|longitude).*", ""))
        .distinct()
        .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
        .toList();
  }

  public SheetTable table() {
    return table;
  }

  /** Returns the indexes of all columns that have a heading or a value, in order. */
  public Set<Integer> columns() {
    Set<Integer> all = new TreeSet<>(table.headings().keySet());
    all.addAll(samples.keySet());
    return all;
  }

  public Heading meaningOf(int column) {
    return meanings.getOrDefault(column, new Heading("", Set.of()));
  }

  public boolean has(String field) {
    return columnByField.containsKey(field);
  }

  /** Returns the index of the column that supplies a field, or -1. */
  public int column(String field) {
    return columnByField.getOrDefault(field, -1);
  }

  /** Returns the field that a column supplies, or the empty string if the column is not read. */
  public String field(int column) {
    return fieldByColumn.getOrDefault(column, "");
  }

  /** Returns the points of the kind {@code via}, {@code point} or {@code corner}, in order. */
  public List<String> points(String kind) {
    return pointsByKind.getOrDefault(kind, List.of());
  }

  /** Returns the headings from which a field is read if no setting names one. */
  public List<String> usualHeadings(String field) {
    return usualColumns.getOrDefault(field, List.of()).stream().map(table::nameOf).toList();
  }

  /** Returns the headings that compete for a field, or an empty list if its column is clear. */
  public List<String> rivalHeadings(String field) {
    List<String> rivals =
        usualColumns.getOrDefault(field, List.of()).stream()
            .filter(column -> isFree(column) || column == column(field))
            .map(table::nameOf)
            .toList();
    return rivals.size() > 1 && !answeredFields.contains(field) ? rivals : List.of();
  }

  /** Returns whether the table has neither a column for the start or end, nor a setting for it. */
  public boolean lacks(String field) {
    boolean hasRanges =
        samples.getOrDefault(column("start"), List.of()).stream()
            .map(Words::fold)
            .anyMatch(text -> text.matches(".*\\d:?\\d\\d\\D*(-|/|to|до) ?\\d\\d?[:.]?\\d\\d.*"));
    // The end of a sortie is computed from its legs.
    boolean hasSorties =
        Stream.concat(Stream.of("where"), points("via").stream())
            .anyMatch(each -> SortieText.isSortie(samples.getOrDefault(column(each), List.of())));
    return !has(field)
        && !answeredFields.contains(field)
        && !(field.equals("end") && (has("duration") || hasRanges || hasSorties));
  }

  /** Returns whether the officer has said that a column does not describe the flight. */
  public boolean isDismissed(int column) {
    return dismissedColumns.contains(column);
  }

  /**
   * Returns whether a cell is a remark: it is not read, and either its heading announces free text,
   * or it has several words under a heading that is not understood.
   */
  public boolean isRemark(int column, Grid.Cell cell) {
    return field(column).isEmpty()
        && !CellShapes.isPlaceholder(cell)
        && !CellShapes.isDenial(cell)
        && (remarkColumns.contains(column)
            || (!meaningOf(column).isOtherSubject() && cell.text().contains(" ")));
  }

  /** Returns whether a column is hidden, and the officer has not chosen it in the mapping. */
  public boolean isHidden(int column) {
    return table.grid().hiddenColumns().contains(column) && !chosenColumns.contains(column);
  }
}
