package hotline.spreadsheet;

import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedHeight;
import hotline.airspace.typed.TypedRoute;
import hotline.api.view.SpreadsheetViews.ImportQuestion;
import hotline.spreadsheet.table.Grid;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the mapped cells of one row, and collects its errors, warnings and notes. */
final class RowReader {
  private static final Pattern AMBIGUOUS_NUMBER_PATTERN =
      Pattern.compile("(?<![\\d.,])(?!0\\.)(\\d{1,3})([.,])(\\d{3})(?![\\d.,])");
  private static final Pattern HEADING_ZONE_PATTERN =
      Pattern.compile("(?i)(?<!\\p{L})(?:(?:UTC|GMT)(?: ?[-+][\\d:]+)?|Z(?=ULU|\\P{L}|$))");

  /**
   * The context that is shared by all rows of a sheet.
   *
   * @param questions collects a question for each setting that a row needs but that has no value
   */
  record Sheet(
      Columns columns,
      Map<String, String> settings,
      InputReader input,
      List<String> categories,
      Map<String, ImportQuestion> questions) {}

  final Grid.Row row;
  final List<Sentence> faults = new ArrayList<>();
  final List<Sentence> warnings = new ArrayList<>();
  final List<Sentence> notes = new ArrayList<>();
  String ref = "";
  String label = "";
  boolean cancelled;
  @Nullable LocalDate date;
  @Nullable FlightRow flight;

  private final Sheet sheet;
  private final RowCells cells;

  RowReader(Sheet sheet, Grid.Row row) {
    this.sheet = sheet;
    this.row = row;
    cells = new RowCells(sheet, row, faults);
  }

  /** Returns whether the row describes a flight, rather than a title, a total or only a number. */
  boolean isFlight() {
    return Stream.of("start", "end", "from", "to", "via", "where", "latitude", "ceiling", "action")
            .anyMatch(field -> cells.cell(field) != null)
        || (cells.cell("label") != null && cells.cell("date") != null);
  }

  String address(String field) {
    return cells.address(field);
  }

  void read() {
    ref = cells.attempt("ref", () -> cells.name("ref")).orElse("");
    label = cells.attempt("label", () -> cells.name("label")).orElse("");
    cells.attempt("action", this::readAction);
    date =
        cells
            .attempt(cells.cell("date") == null ? dateField() : "date", this::readDate)
            .orElse(null);
    if (row.hidden() || sheet.columns().table.hidden()) {
      warnings.add(Sentence.of("spreadsheet.hidden"));
    }
    if (sheet.columns().table.name().isEmpty()
        && row.cells().lastKey() > sheet.columns().headingRow.cells().lastKey()) {
      warnings.add(Sentence.of("spreadsheet.extra-cells"));
    }
    if (date != null && !cancelled) {
      readFlight(date);
    }
  }

  /**
   * Adds a warning if the row has a value in the given unmapped column. The warning does not quote
   * the value, because unmapped columns may contain personal data.
   */
  void warnIfFilled(int column) {
    Grid.Cell cell = row.cells().get(column);
    if (cell != null && !cell.text().matches("(?i)[-–]|n/a|no|none")) {
      String address = sheet.columns().table.address(column, row.number());
      warnings.add(Sentence.of("spreadsheet.unread-cell", address));
    }
  }

  private String dateField() {
    return cells.column("date") < 0 ? "start" : "date";
  }

  private void readFlight(LocalDate day) {
    Optional<Instant> start = cells.attempt("start", () -> readStart(day));
    Optional<Instant> end = start.flatMap(from -> cells.attempt("end", () -> readEnd(from)));
    Optional<String> category = cells.attempt("category", this::readCategory);
    boolean hasOnlyLevel =
        cells.cell("floor") == null && cells.cell("ceiling") == null && cells.cell("level") != null;
    Optional<String> floor = readHeight(hasOnlyLevel ? "level" : "floor");
    Optional<String> ceiling = hasOnlyLevel ? floor : readHeight("ceiling");
    String radius = cells.attempt("radius", this::readRadius).orElse("");
    boolean hasLegs = Stream.of("from", "via", "to").anyMatch(field -> cells.cell(field) != null);
    List<String> points = hasLegs ? readRoutePoints() : readArea();
    if (!faults.isEmpty()) {
      return;
    }
    boolean route = hasLegs || TypedRoute.looksLikeRoute(points, sheet.input());
    if (hasOnlyLevel && !(route && radius.isEmpty())) {
      faults.add(cells.at("level", Sentence.of("spreadsheet.needs-band")));
    }
    if (!hasOnlyLevel && cells.cell("level") != null) {
      checkLevelWithin(floor.orElseThrow(), ceiling.orElseThrow());
    }
    cells.attempt(
        hasLegs ? "from" : cells.cell("where") == null ? "latitude" : "where",
        () ->
            route
                ? TypedRoute.read(points, sheet.input())
                : sheet.input().footprint(points, radius));
    if (faults.isEmpty()) {
      flight =
          new FlightRow(
              ref,
              day,
              label,
              category.orElseThrow(),
              points,
              route,
              radius,
              floor.orElseThrow(),
              ceiling.orElseThrow(),
              start.orElseThrow(),
              end.orElseThrow());
    }
  }

  /** Adds a warning if the row's cruising level may lie outside its floor and ceiling. */
  private void checkLevelWithin(String floor, String ceiling) {
    readHeight("level")
        .ifPresent(level -> {
          TypedHeight.Height at = sheet.input().height(level);
          TypedHeight.Height low = sheet.input().height(floor);
          TypedHeight.Height high = sheet.input().height(ceiling);
          boolean isComparable =
              at.datum() == low.datum()
                  && at.datum() == high.datum()
                  && isAboveGround(level) == isAboveGround(ceiling);
          if (!isComparable || at.value() < low.value() || at.value() > high.value()) {
            warnings.add(cells.at("level", Sentence.of("spreadsheet.level-outside")));
          }
        });
  }

  private static boolean isAboveGround(String height) {
    return height.matches("(?is).*(AGL|HEI|GND|SFC|SURFACE|GROUND).*");
  }

  private String readAction() {
    String action = cells.text("action").toLowerCase(Locale.ROOT);
    cancelled = action.matches("cancel(l?ed)?|cnl|cnx|cxl|deleted?|отмен\\p{L}*|iptal|ملغا?[ةى]");
    if (!cancelled
        && !action.matches("|new|add|amend(ed)?|changed?|planned|confirmed|approved|ok")) {
      warnings.add(cells.at("action", Sentence.of("spreadsheet.unknown-action")));
    }
    return action;
  }

  private LocalDate readDate() {
    String text =
        cells.column("date") >= 0
            ? cells.required("date")
            : RowTimes.parseClock(cells.required("start")).date();
    if (text == null) {
      throw new BadInput("spreadsheet.date");
    }
    return parseDate(text);
  }

  private LocalDate parseDate(String text) {
    return RowTimes.parseDate(
        text,
        sheet.input().nowUs(),
        () -> cells.answer("date-order", List.of("DMY", "MDY", "YMD")));
  }

  private RowTimes.Clock clock(String field) {
    Grid.Cell cell = cells.cell(field);
    // The number 6.5 could mean 06:30 or 06:50.
    if (cell != null && cell.content() == Grid.Content.NUMBER && cell.text().contains(".")) {
      throw new BadInput("spreadsheet.time");
    }
    return RowTimes.parseClock(cells.required(field));
  }

  private Instant readStart(LocalDate day) {
    RowTimes.Clock clock = clock("start");
    LocalDate own = clock.date() == null ? day : parseDate(clock.date());
    if (!own.equals(day)) {
      warnings.add(cells.at("start", Sentence.of("spreadsheet.other-date")));
    }
    return RowTimes.toInstant(own, clock.secondOfDay(), zone("start", clock));
  }

  private Instant readEnd(Instant start) {
    RowTimes.Clock clock = clock("end");
    ZoneId zone = zone("end", clock);
    String stated = clock.date() == null ? cells.text("end-date") : clock.date();
    LocalDate day = stated.isEmpty() ? LocalDate.ofInstant(start, zone) : parseDate(stated);
    Instant end = RowTimes.toInstant(day, clock.secondOfDay(), zone);
    if (end.isBefore(start) && stated.isEmpty()) {
      end = RowTimes.toInstant(day.plusDays(1), clock.secondOfDay(), zone);
      // An end before the start is taken to be on the next day. If the flight would then last 20
      // hours or more, a typing error is likely, so the note becomes a warning.
      (Duration.between(start, end).toHours() >= 20 ? warnings : notes)
          .add(Sentence.of("spreadsheet.next-day"));
    }
    if (!end.isAfter(start)) {
      throw new BadInput("input.impossible.end-before-start", end.toString(), start.toString());
    }
    return end;
  }

  private ZoneId zone(String field, RowTimes.Clock clock) {
    if (clock.zone() != null) {
      return RowTimes.parseZone(clock.zone());
    }
    if (cells.cell("time-zone") != null) {
      return RowTimes.parseZone(cells.text("time-zone"));
    }
    String heading = cells.heading(field).replaceAll(" ?[-−–] ?", "-").replaceAll(" ?\\+ ?", "+");
    Matcher stated = HEADING_ZONE_PATTERN.matcher(heading);
    // The heading's zone is not used if other digits remain, as in "UTC+5.5", because they may be
    // part of the offset.
    boolean headingHasZone = stated.replaceFirst("").matches("\\D*") && stated.reset().find();
    boolean isMarkedLocal = cells.text(field).matches("(?i).*LT?");
    return RowTimes.parseZone(
        headingHasZone && !isMarkedLocal ? stated.group() : cells.answer("zone", List.of()));
  }

  private String readCategory() {
    List<String> known = sheet.categories();
    String category = cells.text("category").toLowerCase(Locale.ROOT);
    if (category.isEmpty()) {
      category = known.size() == 1 ? known.getFirst() : cells.answer("category-default", known);
    }
    if (!known.contains(category)) {
      throw new BadInput("import.unknown-category", category, known);
    }
    return category;
  }

  private Optional<String> readHeight(String field) {
    return cells.attempt(
        field,
        () -> {
          String height =
              withUnit(field, cells.required(field), "height-unit", List.of("ft", "m", "FL"));
          if (height.matches("(?i)[-+\\d.,' ]+(ft|feet|m|metres|meters)")) {
            height +=
                " " + unitOrReference(field, "height-reference", List.of("AMSL", "AGL", "STD"));
          }
          var _ = sheet.input().height(height);
          return height;
        });
  }

  private String readRadius() {
    if (cells.text("radius").isEmpty()) {
      return "";
    }
    String radius =
        withUnit("radius", cells.text("radius"), "radius-unit", List.of("NM", "km", "m"));
    long _ = TypedDistance.mm(radius);
    return radius;
  }

  private String withUnit(String field, String text, String setting, List<String> units) {
    String number =
        AMBIGUOUS_NUMBER_PATTERN
            .matcher(text)
            .replaceAll(found -> {
              String mark = cells.answer("decimal-mark", List.of(".", ","));
              return found.group(2).equals(mark) ? "$1.$30" : "$1$3";
            });
    if (!number.matches("[-+\\d.,' ]+")) {
      return number;
    }
    String unit = unitOrReference(field, setting, units);
    return unit.equals("FL") ? unit + number : number + " " + unit;
  }

  /**
   * Returns the unit or height reference that a column's heading names, such as "ft" in "Ceiling
   * (ft)". If the heading does not name exactly one, returns the value of the import setting.
   */
  private String unitOrReference(String field, String setting, List<String> choices) {
    // Ignore a heading that contains a number, such as "x100 ft", because it may scale the unit.
    List<String> words =
        cells.heading(field).matches("\\D*") ? Columns.words(cells.heading(field)) : List.of();
    List<String> named =
        choices.stream().filter(each -> words.contains(each.toLowerCase(Locale.ROOT))).toList();
    return named.size() == 1 ? named.getFirst() : cells.answer(setting, choices);
  }

  private List<String> readRoutePoints() {
    if (cells.cell("where") != null || cells.cell("latitude") != null) {
      faults.add(cells.at("from", Sentence.of("spreadsheet.area-and-route")));
    }
    List<String> points = new ArrayList<>();
    for (String field : List.of("from", "via", "to")) {
      boolean isOptional =
          field.equals("via") || (cells.cell("via") != null && cells.column(field) < 0);
      if (!isOptional || cells.cell(field) != null) {
        cells
            .attempt(field, () -> positions(cells.required(field), "(?i)[;\\n→]| (?:-|to|dct|->) "))
            .orElse(List.of())
            .stream()
            .filter(point -> points.isEmpty() || !points.getLast().equalsIgnoreCase(point))
            .forEachOrdered(points::add);
      }
    }
    return points;
  }

  private List<String> positions(String text, String separators) {
    List<String> points = split(text, separators);
    points.forEach(sheet.input()::position);
    return points;
  }

  private List<String> split(String text, String separators) {
    return Typed.of(() -> sheet.input().position(text)).asOptional().isPresent()
        ? List.of(text.replace(';', ' '))
        : Stream.of(text.split(separators, -1))
            .map(String::strip)
            .filter(p -> !p.isEmpty())
            .toList();
  }

  private List<String> readArea() {
    if (cells.cell("where") != null
        && (cells.cell("latitude") != null || cells.cell("longitude") != null)) {
      faults.add(cells.at("where", Sentence.of("spreadsheet.two-places")));
      return List.of();
    }
    if (cells.cell("where") != null || cells.column("latitude") < 0) {
      return cells
          .attempt("where", () -> split(cells.required("where"), "[;\\n]"))
          .orElse(List.of());
    }
    return List.of(
        cells.attempt("latitude", () -> cells.required("latitude").replace(',', '.')).orElse("")
            + ", "
            + cells
                .attempt("longitude", () -> cells.required("longitude").replace(',', '.'))
                .orElse(""));
  }
}
