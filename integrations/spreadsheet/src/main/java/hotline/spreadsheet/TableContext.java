package hotline.spreadsheet;

import hotline.airspace.typed.InputReader;
import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredFlight;
import hotline.spreadsheet.layout.ColumnMap;
import hotline.spreadsheet.table.Grid;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What the rows of one table share while they are read from top to bottom. */
final class TableContext {
  private static final List<String> DATE_ORDERS = List.of("DMY", "MDY", "YMD");
  private static final Pattern ORDER_PATTERN =
      Pattern.compile("(?i)\\b([dmy])\\1{0,3}[-./]([dmy])\\2{0,3}[-./]([dmy])");
  private static final Pattern NUMERIC_DATE_PATTERN =
      Pattern.compile("(\\d\\d?)[-./](\\d\\d?)[-./]\\d{4}");

  final ColumnMap columns;
  final Answers answers;
  final InputReader input;
  final List<String> categories;
  final Function<NoticeRequest.Route, EnteredFlight> sorties;
  final AirportCodes airports;

  /** What all titles of the sheet state, including those of its other tables. */
  Titles sheetTitles = Titles.NONE;

  /** The date of the last row whose start did not include a whole day. */
  @Nullable LocalDate lastPlainDate;

  /** The latest start of the rows so far on each date, in seconds since midnight. */
  final Map<LocalDate, Integer> latestStartByDate = new HashMap<>();

  private final Set<String> shownOrders;
  private final Map<String, Set<String>> zonesByHeading = new HashMap<>();
  private final Map<String, LocalDate> datesByText = new HashMap<>();

  TableContext(
      ColumnMap columns,
      Answers answers,
      SpreadsheetReview.Environment line,
      AirportCodes airports) {
    this.airports = airports;
    this.columns = columns;
    this.answers = answers;
    input = line.input();
    categories = line.categories();
    sorties = line.sorties();
    shownOrders = findShownOrders(columns);
  }

  Set<String> zonesIn(String heading) {
    return zonesByHeading.computeIfAbsent(heading, TimeZones::statedInHeading);
  }

  LocalDate parseDate(String text) {
    return datesByText.computeIfAbsent(
        text,
        _ ->
            // Points imply that the day comes first, unless the table shows the opposite.
            Dates.parse(
                shownOrders.contains("MDY") && text.matches("[\\d.]+")
                    ? text.replace('.', '/')
                    : text,
                input.nowUs(),
                this::dateOrder));
  }

  private String dateOrder() {
    String answer = answers.require("date-order", DATE_ORDERS);
    if (!shownOrders.isEmpty() && !shownOrders.equals(Set.of(answer))) {
      throw answers.askAgain("date-order", DATE_ORDERS, shownOrders);
    }
    return answer;
  }

  /** Returns the orders that the heading of the date column, or its unambiguous dates, reveal. */
  private static Set<String> findShownOrders(ColumnMap columns) {
    int column = columns.column("date");
    Set<String> orders = new TreeSet<>();
    Matcher notation =
        ORDER_PATTERN.matcher(columns.table().fullHeadings().getOrDefault(column, ""));
    if (notation.find()) {
      orders.add(
          (notation.group(1) + notation.group(2) + notation.group(3)).toUpperCase(Locale.ROOT));
    }
    for (Grid.Row row : columns.table().body()) {
      Grid.Cell cell = row.cells().get(column);
      Matcher date = NUMERIC_DATE_PATTERN.matcher(cell == null ? "" : cell.text());
      if (date.matches()) {
        boolean isFirstDay = Integer.parseInt(date.group(1)) > 12;
        if (isFirstDay != (Integer.parseInt(date.group(2)) > 12)) {
          orders.add(isFirstDay ? "DMY" : "MDY");
        }
      }
    }
    return orders;
  }
}
