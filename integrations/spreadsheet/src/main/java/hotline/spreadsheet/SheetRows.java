package hotline.spreadsheet;

import hotline.airspace.typed.InputReader;
import hotline.spreadsheet.Titles.Subject;
import hotline.spreadsheet.layout.ColumnMap;
import hotline.spreadsheet.layout.Remarks;
import hotline.spreadsheet.layout.TableFinder;
import hotline.spreadsheet.table.Grid;
import hotline.text.Sentence;
import hotline.text.Words;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads the flights of all tables of one sheet, each under the titles that apply to it.
 *
 * <p>A row that is not a flight counts as a title for the rows below it. A later title replaces an
 * earlier one on the same subject, and a footnote applies where no title does. Dates and time zones
 * carry over to the next table, whereas units do not.
 */
final class SheetRows {
  private static final int CALL_SIGN_WORDS_MAX = 4;

  private static final Set<Subject> CARRIED_SUBJECTS =
      Set.of(Subject.DATE, Subject.DATE_TITLE, Subject.ZONE);

  final List<RowReader> flights = new ArrayList<>();

  /** The number of rows below the headings that are not flights. */
  int skippedCount;

  /** The number of rows that do not fly on a date, because their days of the week omit it. */
  final Map<LocalDate, Integer> otherDayCounts = new TreeMap<>();

  private final Answers answers;
  private final InputReader input;

  /** The flights by their call signs, in folded form and without spaces. */
  private final Map<String, List<RowReader>> flightsByLabel = new HashMap<>();

  private Titles sheetTitles = Titles.NONE;

  SheetRows(List<ColumnMap> tables, Answers answers, SpreadsheetReview.Environment line) {
    this.answers = answers;
    input = line.input();
    AirportCodes airports = new AirportCodes(input, answers);
    List<TableContext> contexts =
        tables.stream().map(each -> new TableContext(each, answers, line, airports)).toList();
    List<List<RowReader>> bodies = contexts.stream().map(this::findFlights).toList();
    Titles carried = Titles.NONE;
    for (int i = 0; i < contexts.size(); i++) {
      carried =
          assignTitles(contexts.get(i), bodies.get(i), carried).only(CARRIED_SUBJECTS::contains);
    }
    // The name of a sheet may be left over from a copy, so it counts only if nothing else does.
    Titles name =
        Titles.read(tables.getFirst().table().grid().name(), "", input.nowUs(), dateOrder());
    contexts.forEach(each -> each.sheetTitles = sheetTitles.and(name));
    for (RowReader row : flights) {
      if (!row.cells.columns.has("date")) {
        row.cells.titles = row.cells.titles.orElse(name.only(Subject.DATE::equals));
      }
      row.read();
      row.disclosure = RowDisclosure.read(row.cells, sheetTitles.on(Subject.BROAD));
    }
    flights.stream()
        .filter(row -> row.isOnOtherDays)
        .forEach(row -> otherDayCounts.merge(Objects.requireNonNull(row.date), 1, Integer::sum));
    flights.removeIf(row -> row.isOnOtherDays);
    warnIfAnsweredDateSpansTitles();
    airports.askIfNeeded();
    LocalTimes.check(flights, answers, input);
  }

  private String dateOrder() {
    return answers.peek("date-order").toUpperCase(Locale.ROOT);
  }

  private List<RowReader> findFlights(TableContext table) {
    List<RowReader> body =
        table.columns.table().body().stream().map(row -> new RowReader(table, row)).toList();
    for (RowReader row : body) {
      Grid.Cell label = row.cells.cell("label");
      if (label != null && row.isFlight()) {
        String key = String.join("", Words.split(label.text()));
        flightsByLabel.computeIfAbsent(key, _ -> new ArrayList<>()).add(row);
      }
    }
    return body;
  }

  /** Gives each flight of a table its titles, and returns those that apply at the table's end. */
  private Titles assignTitles(TableContext table, List<RowReader> body, Titles inherited) {
    Grid grid = table.columns.table().grid();
    Titles current = inherited;
    Titles pending = Titles.NONE;
    for (Grid.Row title : table.columns.table().titles()) {
      pending = pending.and(readTitle(grid, title));
    }
    int firstIndex = flights.size();
    RowReader above = null;
    RowReader possibleHeading = null;
    for (RowReader row : body) {
      boolean isFlight = row.isFlight();
      warnIfContinued(above, row, isFlight);
      if (!isFlight) {
        skippedCount++;
        pending = pending.and(readTitle(grid, row.row));
        continue;
      }
      current = pending.orElse(current);
      pending = Titles.NONE;
      row.cells.titles = current;
      if (possibleHeading != null) {
        row.cells.doubts.add(
            Sentence.of("spreadsheet.other-headings", possibleHeading.row.number()));
      }
      if (!row.cells.has("action") && TableFinder.mayChangeHeadings(row.row)) {
        possibleHeading = row;
      }
      // A subtitle can happen to stand in the columns of a flight.
      if (!row.cells.has("action") && TableFinder.mayBeTitle(row.row)) {
        boolean isDated = table.columns.has("date");
        pending = readTitle(grid, row.row).only(subject -> subject != Subject.DATE || !isDated);
      }
      flights.add(row);
      above = row;
    }
    // The date in a footnote is usually that of a signature.
    Titles footnotes = pending.only(subject -> subject != Subject.DATE);
    for (RowReader row : flights.subList(firstIndex, flights.size())) {
      row.cells.titles = row.cells.titles.orElse(footnotes);
      row.cells
          .titles
          .on(Subject.CANCELLATION)
          .forEach(title -> row.cells.doubts.add(Sentence.of("spreadsheet.may-cancel", title)));
    }
    return pending.orElse(current);
  }

  /** Reads a title. One that names call signs is instead a remark on those flights. */
  private Titles readTitle(Grid grid, Grid.Row row) {
    String text = Titles.textOf(row);
    String address = grid.address(row.cells().firstKey(), row.number());
    List<RowReader> named = flightsNamedIn(text);
    if (!named.isEmpty() && Remarks.hasWordOfChange(text)) {
      named.stream()
          .filter(each -> each.cells.doubts.isEmpty())
          .forEach(
              each -> each.cells.doubts.add(Sentence.of("spreadsheet.dismissed-cell", address)));
    } else if (!flightsByLabel.containsKey(String.join("", Words.split(text)))) {
      named.forEach(each -> each.cells.addRemark(address, text));
    }
    Titles title =
        Titles.read(text, address, input.nowUs(), dateOrder())
            .only(subject -> subject != Subject.CANCELLATION || named.isEmpty());
    sheetTitles = sheetTitles.and(title);
    return title;
  }

  private List<RowReader> flightsNamedIn(String text) {
    List<String> words = Words.split(text);
    Set<String> labels = new HashSet<>();
    for (int first = 0; first < words.size(); first++) {
      for (int end = first + 1; end <= Math.min(words.size(), first + CALL_SIGN_WORDS_MAX); end++) {
        labels.add(String.join("", words.subList(first, end)));
      }
    }
    return labels.stream()
        .filter(label -> label.length() > 2)
        .flatMap(label -> flightsByLabel.getOrDefault(label, List.of()).stream())
        .toList();
  }

  /** Warns about a flight that the next row may continue with a further leg, time or remark. */
  private static void warnIfContinued(@Nullable RowReader above, RowReader row, boolean isFlight) {
    if (above == null || above.row.number() + 1 != row.row.number() || !row.mayContinueRowAbove()) {
      return;
    }
    int firstColumn = row.cells.columns.table().headings().firstKey();
    boolean isRemark =
        row.row.cells().entrySet().stream()
            .filter(each -> each.getKey() > firstColumn && !each.getValue().is(Grid.Trait.MERGED))
            .anyMatch(each -> Remarks.hasWordOfChange(each.getValue().text()));
    if (isFlight || isRemark) {
      Sentence doubt = Sentence.of("spreadsheet.continued", above.row.number(), row.row.number());
      above.cells.doubts.add(doubt);
      row.cells.doubts.add(doubt);
    } else {
      row.row.cells().entrySet().stream()
          .filter(each -> each.getKey() > firstColumn && !each.getValue().is(Grid.Trait.MERGED))
          .filter(each -> row.cells.isRemark(each.getKey(), each.getValue()))
          .forEach(each ->
              above.cells.addRemark(row.cells.address(each.getKey()), each.getValue().text()));
    }
  }

  /** Warns if one answer about the date is applied below several titles, each for another day. */
  private void warnIfAnsweredDateSpansTitles() {
    List<RowReader> answered = flights.stream().filter(row -> row.usesAnsweredDate).toList();
    long sections =
        answered.stream().map(row -> row.cells.titles.on(Subject.DATE_TITLE)).distinct().count();
    if (sections > 1) {
      answered.forEach(row -> row.warnings.add(Sentence.of("spreadsheet.several-days")));
    }
  }
}
