package hotline.spreadsheet;

import hotline.airspace.typed.TypedRoute;
import hotline.api.view.EnteredFlight;
import hotline.api.view.EnteredSortie;
import hotline.api.view.ImportViews.PlaceQuestion;
import hotline.spreadsheet.layout.CellShapes;
import hotline.spreadsheet.table.Grid;
import hotline.text.BadInput;
import hotline.text.DisclosureWords;
import hotline.text.Sentence;
import hotline.text.Words;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads one row into a flight, and collects its errors, warnings and notes. */
final class RowReader {
  private static final Pattern CANCEL_PATTERN =
      Pattern.compile(
          "cancel(l?ed)?|cnl|cnx|cxl|deleted?|отмен\\p{L}*|iptal( edildi)?|ملغا?[هي]|الغاء");
  private static final Pattern PROCEED_PATTERN =
      Pattern.compile(
          "|new|add|amend(ed)?|changed?|planned|confirmed|approved|ok|новыи|план|запланирован[оа]?"
              + "|подтвержден[оа]?|yeni|planlandi|onaylandi|جديد|مخطط|موكد");

  /** The action of a row whose flight is declared broadly. */
  static final String BROAD_ACTION = "broad";

  /** The fields that a title or a total may happen to fill. */
  private static final Set<String> DESCRIPTIVE_FIELDS =
      Set.of("", "ref", "label", "category", "date", "disclosure");

  final Grid.Row row;
  final RowCells cells;
  final List<Sentence> faults;
  final List<Sentence> warnings;
  final List<Sentence> notes;

  /** Whether the row names one of the party's own points. */
  boolean usesOwnPoints;

  /** The questions about the places that keep the row from being read. */
  List<PlaceQuestion> questions = List.of();

  String ref = "";
  String label = "";
  boolean cancelled;
  RowDisclosure disclosure = RowDisclosure.NONE;
  boolean usesAnsweredDate;
  boolean usesLocalTime;
  @Nullable LocalDate date;
  @Nullable FlightRow flight;

  /** The {@linkplain FlightRow#content content} of the flight, or empty if there is no flight. */
  String content = "";

  /** Whether the row's days of the week omit its date, so that the rest of it was not read. */
  boolean isOnOtherDays;

  /** The rows of the sheet that give the flight: the legs of a rotation, or only this row. */
  List<RowReader> legs = List.of(this);

  /** Combines rows that have been read, with all their remarks. It has the first one's flight. */
  RowReader(List<RowReader> parts) {
    this(parts.getFirst().cells.table, parts.getFirst().row);
    RowReader first = parts.getFirst();
    legs = parts.stream().flatMap(each -> each.legs.stream()).toList();
    ref = first.ref;
    label = first.label;
    date = first.date;
    flight = first.flight;
    content = first.content;
    cells.start = first.cells.start;
    for (RowReader part : parts) {
      UnaryOperator<Sentence> locate =
          message ->
              parts.size() > 1 && message.values().isEmpty()
                  ? Sentence.join(": ", List.of(part.address("ref"), message))
                  : message;
      faults.addAll(part.faults);
      part.warnings.stream().map(locate).forEach(warnings::add);
      part.cells.doubts.stream()
          .map(locate)
          .filter(it -> !cells.doubts.contains(it))
          .forEach(cells.doubts::add);
      notes.addAll(part.notes);
      usesOwnPoints |= part.usesOwnPoints;
      disclosure = disclosure.and(part.disclosure);
    }
  }

  void setFlight(FlightRow described) {
    flight = described;
    content = described.content();
  }

  RowReader(TableContext table, Grid.Row row) {
    this.row = row;
    cells = new RowCells(table, row);
    faults = cells.faults;
    warnings = cells.warnings;
    notes = cells.notes;
  }

  /** Returns whether the row describes a flight, rather than a title, a total or only a number. */
  boolean isFlight() {
    int first = row.cells().firstKey();
    if (row.cells().size() == 1 && first <= cells.columns.table().headings().firstKey()) {
      return false;
    }
    boolean numbersTheColumns =
        row.cells().size() > 3
            && row.cells().entrySet().stream()
                .allMatch(each ->
                    each.getValue().text().equals(String.valueOf(each.getKey() - first + 1)));
    return !numbersTheColumns
        && ((cells.has("label") && cells.has("date"))
            || (!cells.columns.has("start") && CellShapes.resemblesFlight(row))
            || row.cells().entrySet().stream()
                .anyMatch(each ->
                    !DESCRIPTIVE_FIELDS.contains(cells.columns.field(each.getKey()))
                        && !CellShapes.isPlaceholder(each.getValue())));
  }

  /** Returns whether the row has no start of its own, and so may continue the row above it. */
  boolean mayContinueRowAbove() {
    return !hasOwn("ref") && !hasOwn("label") && !hasOwn("start");
  }

  private boolean hasOwn(String field) {
    return cells.has(field) && !cells.is(field, Grid.Trait.MERGED);
  }

  String address(String field) {
    return cells.address(field);
  }

  void read() {
    ref = cells.attempt("ref", () -> cells.name("ref")).orElse("");
    label = cells.attempt("label", () -> cells.name("label")).orElse("");
    cancelled = cells.attempt("action", this::isCancelled).orElse(false);
    if (!cells.columns.has("start") && !cancelled) {
      faults.add(cells.at("start", Sentence.of("spreadsheet.no-column", "start")));
      return;
    }
    RowTimes times = new RowTimes(cells);
    date = cells.attempt(times.dateField(), times::readDate).orElse(null);
    usesAnsweredDate = times.usesAnsweredDate();
    LocalDate day = date;
    isOnOtherDays = day != null && !cells.attempt("days", () -> times.fliesOn(day)).orElse(true);
    if (isOnOtherDays) {
      return;
    }
    RowAudit.check(cells, cancelled);
    if (day != null && cancelled && ref.isEmpty() && cells.has("start")) {
      cells.start = cells.attempt("start", () -> times.readStart(day)).orElse(null);
    }
    if (day != null && !cancelled) {
      RowSortie sortie = new RowSortie(cells);
      sortie
          .findField()
          .ifPresentOrElse(
              field -> readSortie(sortie, sortie.read(field, times, day), day),
              () -> readFlight(times, day));
      usesLocalTime = times.usesLocalTime();
    }
  }

  private void readSortie(RowSortie reader, Optional<EnteredFlight> sortie, LocalDate day) {
    Optional<String> category = cells.attempt("category", this::readCategory);
    if (faults.isEmpty()) {
      FlightRow built =
          FlightRow.ofSortie(ref, day, label, category.orElseThrow(), sortie.orElseThrow());
      setFlight(built.withText(reader.withoutDefaults(sortie.orElseThrow())));
      sortie.map(EnteredFlight::sortie).map(EnteredSortie::readBack).ifPresent(notes::add);
    }
  }

  private void readFlight(RowTimes times, LocalDate day) {
    Optional<Instant> start = cells.attempt("start", () -> times.readStart(day));
    cells.start = start.orElse(null);
    Optional<Instant> end =
        start.flatMap(from -> cells.attempt("end", () -> times.readEnd(day, from)));
    Optional<String> category = cells.attempt("category", this::readCategory);
    RowHeights heights = new RowHeights(cells);
    Optional<RowHeights.Band> band = heights.readBand();
    RowPlaces places = new RowPlaces(cells);
    String ownRadius = cells.attempt("radius", heights::readRadius).orElse("");
    RowPlaces.Place place = places.read();
    if (!faults.isEmpty()) {
      return;
    }
    String radius =
        cells.columns.has("radius")
            ? ownRadius
            : cells.attempt("radius", () -> heights.answeredRadius(place)).orElse("");
    if (!faults.isEmpty()) {
      return;
    }
    places.warnIfAtZero(place);
    if (band.orElseThrow().isSingleLevel() && !(place.isRoute() && radius.isEmpty())) {
      faults.add(cells.at("level", Sentence.of("spreadsheet.needs-band")));
    }
    var _ =
        cells.attempt(
            place.field(),
            () ->
                place.isRoute()
                    ? TypedRoute.read(place.points(), cells.input)
                    : cells.input.footprint(place.points(), radius));
    if (radius.isEmpty()) {
      cells
          .titles
          .on(Titles.Subject.RADIUS)
          .forEach(title -> cells.doubts.add(Sentence.of("spreadsheet.radius-in-title", title)));
    }
    if (faults.isEmpty()) {
      flight =
          new FlightRow(
              ref,
              day,
              label,
              category.orElseThrow(),
              place.points(),
              place.isRoute(),
              radius,
              band.orElseThrow().floor(),
              band.orElseThrow().ceiling(),
              start.orElseThrow(),
              end.orElseThrow());
      content = flight.content();
    }
  }

  private boolean isCancelled() {
    String action = Words.fold(cells.text("action"));
    boolean isCancelled = CANCEL_PATTERN.matcher(action).matches();
    if (!isCancelled
        && DisclosureWords.isBroad(action) == null
        && !PROCEED_PATTERN.matcher(action).matches()) {
      cells.doubts.add(cells.at("action", Sentence.of("spreadsheet.unknown-action")));
    }
    return isCancelled;
  }

  private String readCategory() {
    List<String> known = cells.table.categories;
    String category = cells.text("category").toLowerCase(Locale.ROOT);
    if (category.isEmpty()) {
      category =
          known.size() == 1 ? known.getFirst() : cells.answers.require("category-default", known);
    }
    if (!known.contains(category)) {
      throw new BadInput("import.unknown-category", category, known);
    }
    return category;
  }
}
