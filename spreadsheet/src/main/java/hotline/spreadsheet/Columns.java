package hotline.spreadsheet;

import hotline.api.query.ImportApi;
import hotline.api.view.SpreadsheetViews;
import hotline.spreadsheet.table.Grid;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the heading row of a sheet, and the column that supplies each field of a flight. */
final class Columns {
  private static final int TITLE_ROWS_MAX = 50;

  /**
   * The headings that are recognised automatically for each field, in lower case and without spaces
   * or units. "Name" is deliberately absent, because such a column often lists passengers.
   */
  private static final Map<String, String> KNOWN_HEADING_REGEXES =
      Map.ofEntries(
          Map.entry("ref", "ref|reference|id|no|nr|serial|mission(no|number|id)|flightid|номер"),
          Map.entry("label", "callsign|cs|label|flight(no|number)?|позывной|çağrıadı"),
          Map.entry("category", "category|cat|категория|kategori|الفئة"),
          Map.entry(
              "date",
              "(start|flight|departure|from)?date|datefrom|day|dof|dateofflight|дата|tarih|التاريخ"),
          Map.entry(
              "end-date",
              "(end|arrival|to|until|last)(date|day)|date(to|until|end)|valid(to|until)"),
          Map.entry("start", "start(time)?|dep(arture)?time|timefrom|etd|takeoff|begin|начало"),
          Map.entry("end", "end(time)?|arr(ival)?time|timeto|eta|landing|until|finish|конец"),
          Map.entry("time-zone", "timezone|tz|offset"),
          Map.entry("from", "from|dep(arture)?|origin|adep|откуда|nereden|من"),
          Map.entry("via", "via|route|routing|waypoints|маршрут|rota"),
          Map.entry("to", "to|arr(ival)?|dest(ination)?|ades|куда|nereye|إلى"),
          Map.entry("where", "where|area|position|location|place|coordinates|cent(re|er)|район"),
          Map.entry("latitude", "lat(itude)?|широта|enlem"),
          Map.entry("longitude", "lon|lng|long(itude)?|долгота|boylam"),
          Map.entry("radius", "radius|(corridor|half)?width|buffer|радиус|yarıçap"),
          Map.entry("floor", "floor|lower(limit|level)?|base|bottom|min(alt|altitude|level)"),
          Map.entry("ceiling", "ceiling|upper(limit|level)?|top|max(alt|altitude|level)"),
          Map.entry("level", "(flight|cruise|cruising)?level|alt(itude)?|height|эшелон"),
          Map.entry("action", "action|status|статус|durum"));

  private static final Map<String, Pattern> HEADING_PATTERNS = new LinkedHashMap<>();

  /** Matches the words of a heading that give a unit, height reference, time zone or format. */
  private static final Pattern QUALIFIER_PATTERN =
      Pattern.compile("ft|feet|m|fl|nm|km|a?msl|agl|std|utc|gmt|z|zulu|local|lt|l|deg|[dmyh]{2,4}");

  /**
   * Matches headings such as "End 2" or "Repeat", whose columns may extend a flight in time or
   * space.
   */
  private static final Pattern EXTENDING_HEADING_PATTERN =
      Pattern.compile(
          "(start|end|etd|eta|date|floor|ceiling|level|radius|area)(time)?[2-9]"
              + "|(return|backup|reserve)(date|day|time|etd|eta)|repeats?|recurrence|(week)?days");

  static {
    KNOWN_HEADING_REGEXES.forEach(
        (field, regex) -> HEADING_PATTERNS.put(field, Pattern.compile(regex)));
  }

  final Grid table;
  final Grid.Row headingRow;

  /**
   * The column index of each heading. A duplicate heading is made unique by appending its column
   * letters, as in "Date (F)".
   */
  final Map<String, Integer> byHeading = new LinkedHashMap<>();

  private final Map<String, List<String>> knownHeadingsByField = new LinkedHashMap<>();

  private Columns(Grid table, Grid.Row headingRow) {
    this.table = table;
    this.headingRow = headingRow;
    headingRow
        .cells()
        .forEach((column, cell) -> {
          String name = cell.text().replaceAll("\\s+", " ");
          name = name.substring(0, Math.min(name.length(), 60)).strip();
          String heading =
              byHeading.containsKey(name) ? name + " (" + Grid.columnLetters(column) + ")" : name;
          byHeading.put(heading, column);
          fieldForHeading(cell.text())
              .map(field -> correctByContent(field, column))
              .ifPresent(field ->
                  knownHeadingsByField.computeIfAbsent(field, _ -> new ArrayList<>()).add(heading));
        });
  }

  /**
   * Finds the heading row by its recognised headings. Returns the columns of the row that has the
   * most, or empty if no row has at least three.
   */
  static Optional<Columns> findUsual(Grid table) {
    return table.rows().stream()
        .limit(TITLE_ROWS_MAX)
        .max(Comparator.comparingLong(Columns::countKnownHeadings))
        .filter(row -> countKnownHeadings(row) >= 3)
        .map(row -> new Columns(table, row));
  }

  private static long countKnownHeadings(Grid.Row row) {
    return row.cells().values().stream()
        .flatMap(cell -> fieldForHeading(cell.text()).stream())
        .distinct()
        .count();
  }

  /**
   * Guesses the heading row of a sheet whose headings are not recognised. It is the first row with
   * at least five cells, provided that they are all short and contain no digits.
   */
  static Optional<Columns> findUnusual(Grid table) {
    return table.rows().stream()
        .limit(TITLE_ROWS_MAX)
        .filter(row -> row.cells().size() >= 5)
        .findFirst()
        .filter(row -> row.cells().values().stream().allMatch(c -> c.text().matches("\\D{1,60}")))
        .map(row -> new Columns(table, row));
  }

  static List<String> words(String heading) {
    return Stream.of(
            heading
                .replaceAll("(?<=\\p{Ll})(?=\\p{Lu})", " ")
                .replaceAll("(?i)(UTC|GMT) ?[-−–+] ?[\\d:.]+|W84", " ")
                .toLowerCase(Locale.ROOT)
                .split("[^\\p{L}\\d]+", -1))
        .filter(word -> !word.isEmpty())
        .toList();
  }

  private static Optional<String> fieldForHeading(String heading) {
    List<String> words = heading.length() > 60 ? List.of() : words(heading);
    String stem = stemOf(words);
    return words.equals(List.of("fl"))
        ? Optional.of("level")
        : SpreadsheetViews.COLUMN_SETTING_NAMES.stream()
            .filter(field ->
                HEADING_PATTERNS.getOrDefault(field, QUALIFIER_PATTERN).matcher(stem).matches())
            .findFirst();
  }

  private static String stemOf(List<String> words) {
    return String.join(
        "", words.stream().filter(w -> !QUALIFIER_PATTERN.matcher(w).matches()).toList());
  }

  /**
   * Maps a heading such as "From" or "Arrival" to the start or end time, instead of a place, if the
   * first value in its column is a time.
   */
  private String correctByContent(String field, int column) {
    if (!field.equals("from") && !field.equals("to")) {
      return field;
    }
    boolean isTime =
        dataRows()
            .flatMap(row -> Stream.ofNullable(row.cells().get(column)))
            .limit(1)
            .anyMatch(cell -> cell.text().matches("(.*[ T])?(\\d\\d?:\\d\\d(:00)?|\\d{3,4}) ?Z?"));
    return !isTime ? field : field.equals("from") ? "start" : "end";
  }

  /** Returns the rows below the headings, except for repetitions of the headings. */
  Stream<Grid.Row> dataRows() {
    return table.rows().stream()
        .filter(row -> row.number() > headingRow.number())
        .filter(row -> !row.cells().equals(headingRow.cells()));
  }

  List<String> usualHeadings(String field) {
    return knownHeadingsByField.getOrDefault(field, List.of());
  }

  /** Returns the heading of the column that supplies a field, or the empty string. */
  String heading(String field, Map<String, String> settings) {
    String chosen = settings.getOrDefault(field, "");
    if (!chosen.isEmpty()) {
      return chosen.equals(ImportApi.NO_PROPERTY) ? "" : chosen;
    }
    return usualHeadings(field).stream().findFirst().orElse("");
  }

  /**
   * Returns the indexes of the unmapped columns whose headings suggest that they extend a flight,
   * such as "End 2".
   */
  List<Integer> unmappedExtendingColumns(Map<String, String> settings) {
    return unmappedHeadings(settings).stream()
        .filter(heading -> EXTENDING_HEADING_PATTERN.matcher(stemOf(words(heading))).matches())
        .map(heading -> byHeading.getOrDefault(heading, -1))
        .toList();
  }

  /** Returns the headings of the columns that are not mapped to any field of a flight. */
  List<String> unmappedHeadings(Map<String, String> settings) {
    List<String> unmapped = new ArrayList<>(byHeading.keySet());
    SpreadsheetViews.COLUMN_SETTING_NAMES.forEach(
        field -> unmapped.remove(heading(field, settings)));
    return unmapped;
  }
}
