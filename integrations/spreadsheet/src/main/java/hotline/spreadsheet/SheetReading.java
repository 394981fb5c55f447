package hotline.spreadsheet;

import hotline.airspace.Circle;
import hotline.api.input.SortieText;
import hotline.api.view.SpreadsheetViews;
import hotline.api.view.SpreadsheetViews.ImportQuestion;
import hotline.spreadsheet.SpreadsheetReview.Environment;
import hotline.spreadsheet.layout.ColumnMap;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The flights that a spreadsheet describes under one mapping, with their errors and the questions
 * that remain. It does not depend on the declared flights, and does not change after construction,
 * so the pages of a review can share it, also between threads.
 */
public final class SheetReading {
  final Spreadsheet file;
  final Map<String, String> settings;
  final List<Sentence> notes = new ArrayList<>();
  final List<ColumnMap> tables;
  final List<RowReader> rows;
  final Rotations rotations;

  private final Answers answers;

  public SheetReading(Spreadsheet file, Mapping mapping, Environment line) {
    settings = mapping.values();
    answers = new Answers(mapping);
    this.file = file;
    String sheet = chooseSheet();
    tables =
        file.tables.stream()
            .filter(table -> table.grid().name().equals(sheet))
            .map(table -> new ColumnMap(table, settings))
            .toList();
    SpreadsheetViews.COLUMN_SETTING_NAMES.forEach(this::askForColumn);
    if (answers.questions().isEmpty()) {
      SheetRows read = new SheetRows(tables, answers, line);
      rows = read.flights;
      if (read.skippedCount > 0) {
        notes.add(Sentence.of("spreadsheet.skipped", read.skippedCount));
      }
      read.otherDayCounts.forEach(
          (day, count) -> notes.add(Sentence.of("spreadsheet.other-days", day.toString(), count)));
    } else {
      rows = List.of();
    }
    rotations = new Rotations(rows, answers, line.input());
    addNotes(sheet);
    rows.forEach(row -> warnIfDistant(row, line));
    rows.forEach(row -> noteOrigins(row, line));
    rows.stream()
        .filter(row -> !row.faults.isEmpty())
        .forEach(row -> row.questions = row.cells.placeNames.questions(line));
    FlightMatcher.refuseDuplicates(rows, rotations);
  }

  private String chooseSheet() {
    List<String> names = file.tables.stream().map(each -> each.grid().name()).distinct().toList();
    List<String> visible =
        file.tables.stream()
            .filter(each -> !each.grid().hidden())
            .map(each -> each.grid().name())
            .distinct()
            .toList();
    String chosen = settings.get("sheet");
    if (chosen != null && names.contains(chosen)) {
      return chosen;
    }
    if (visible.size() != 1 || chosen != null) {
      var _ = answers.ask("sheet", Sentence.of("spreadsheet.ask.sheet"), names);
    }
    return (visible.isEmpty() ? names : visible).getFirst();
  }

  /** Asks which column gives a field, if several could, or if no table has its start or end. */
  private void askForColumn(String field) {
    boolean isMissing =
        (field.equals("start") || field.equals("end"))
            && tables.stream().allMatch(table -> table.lacks(field));
    List<String> choices =
        isMissing
            ? headings()
            : tables.stream()
                .flatMap(table -> table.rivalHeadings(field).stream())
                .distinct()
                .toList();
    // With a setting for one table, the rivals in another table are reported as unread columns.
    if (!choices.isEmpty() && (isMissing || !settings.containsKey(field))) {
      var _ = answers.ask(field, Sentence.of("spreadsheet.ask.column", field), choices);
    }
    answers.markUsed(field);
  }

  List<String> headings() {
    return tables.stream()
        .flatMap(each -> each.table().headings().values().stream())
        .distinct()
        .toList();
  }

  private void addNotes(String sheet) {
    List<String> unread =
        unreadColumns().stream().map(SpreadsheetViews.UnreadColumn::heading).toList();
    if (!unread.isEmpty()) {
      notes.add(Sentence.of("spreadsheet.unmapped", unread));
    }
    answers.markUsed(SpreadsheetViews.IGNORE_SETTING);
    if (!answers.usedSavedAnswers().isEmpty()) {
      notes.add(Sentence.of("spreadsheet.saved-answers", answers.usedSavedAnswers()));
    }
    if (settings.containsKey("zone")) {
      notes.add(Sentence.of("spreadsheet.zone", settings.get("zone")));
    }
    if (!sheet.isEmpty()) {
      notes.add(Sentence.of("spreadsheet.styles", sheet));
    }
  }

  List<SpreadsheetViews.UnreadColumn> unreadColumns() {
    return SheetPicture.unreadColumns(tables);
  }

  private static void warnIfDistant(RowReader row, Environment line) {
    FlightRow flight = row.flight;
    if (flight != null) {
      line.distanceWarning()
          .apply(
              flight.route()
                  ? new Circle(flight.path(line.input()).getFirst(), 1)
                  : line.input().footprint(flight.points(), flight.radius()))
          .ifPresent(flight.route() ? row.notes::add : row.warnings::add);
    }
  }

  private static void noteOrigins(RowReader row, Environment line) {
    FlightRow flight = row.flight;
    if (flight != null) {
      List<Sentence> origins =
          flight.points().stream()
              .flatMap(each ->
                  SortieText.placesIn(each.replaceAll("\\[[^\\]]*]|[\\[\\]]", " ")).stream())
              .flatMap(place -> line.origin().apply(place).stream())
              .distinct()
              .toList();
      row.notes.addAll(origins);
      row.usesOwnPoints = !origins.isEmpty();
    }
  }

  List<String> usualHeadings(String field) {
    return tables.stream().flatMap(each -> each.usualHeadings(field).stream()).distinct().toList();
  }

  List<ImportQuestion> questions() {
    return answers.questions();
  }
}
