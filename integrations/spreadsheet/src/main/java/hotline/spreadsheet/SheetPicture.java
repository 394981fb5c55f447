package hotline.spreadsheet;

import hotline.api.view.SpreadsheetViews.DisplayedCell;
import hotline.api.view.SpreadsheetViews.DisplayedColumn;
import hotline.api.view.SpreadsheetViews.DisplayedRow;
import hotline.api.view.SpreadsheetViews.DisplayedTable;
import hotline.api.view.SpreadsheetViews.UnreadColumn;
import hotline.spreadsheet.layout.CellShapes;
import hotline.spreadsheet.layout.ColumnMap;
import hotline.spreadsheet.table.Grid;
import hotline.text.Sentence;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Describes the columns and cells of a sheet for its review. */
final class SheetPicture {
  private static final int COLUMNS_MAX = 60;
  private static final int UNREAD_COLUMNS_MAX = 500;
  private static final int TITLES_MAX = 10;

  /** The number of rows that are shown while a question keeps the rows from being read. */
  private static final int SAMPLE_ROWS = 10;

  private SheetPicture() {}

  /** Returns the unread columns that have values. A heading of several tables appears once. */
  static List<UnreadColumn> unreadColumns(List<ColumnMap> tables) {
    Set<String> headings = new HashSet<>();
    return tables.stream()
        .flatMap(table ->
            table.table().body().stream()
                .filter(row -> row.cells().size() > 1)
                .flatMap(row -> unreadColumnsOf(table, row))
                .distinct()
                .sorted()
                .map(column ->
                    new UnreadColumn(
                        table.table().nameOf(column),
                        Grid.columnLetters(column),
                        table.meaningOf(column).isOtherSubject(),
                        table.isDismissed(column))))
        .filter(column -> headings.add(column.heading()))
        .limit(UNREAD_COLUMNS_MAX)
        .toList();
  }

  /** Returns whether a row has a value in an unread column that has not been dismissed. */
  static boolean awaitsDismissal(RowCells cells) {
    return !unreadColumnsOf(cells.columns, cells.row).allMatch(cells.columns::isDismissed);
  }

  /** Returns the unread columns in which a row has a value, other than the remark of an export. */
  private static Stream<Integer> unreadColumnsOf(ColumnMap table, Grid.Row row) {
    return row.cells().entrySet().stream()
        .filter(each ->
            table.field(each.getKey()).isEmpty()
                && !CellShapes.isPlaceholder(each.getValue())
                && !each.getValue().text().equals(DayExport.ENCLOSING_REMARK))
        .map(Map.Entry::getKey);
  }

  /**
   * Returns the tables with the given rows, and with the subtitles between them.
   *
   * @param isUnread true to show the first rows of each table instead
   */
  static List<DisplayedTable> draw(List<ColumnMap> tables, List<RowCells> shown, boolean isUnread) {
    Map<Integer, Set<Integer>> markedByRow = new HashMap<>();
    shown.forEach(each -> markedByRow.put(each.row.number(), each.markedColumns));
    int first = shown.isEmpty() ? 0 : shown.getFirst().row.number();
    int last = shown.isEmpty() ? 0 : shown.getLast().row.number();
    return tables.stream()
        .map(table -> {
          Stream<Grid.Row> body = table.table().body().stream();
          return drawTable(
              table,
              isUnread
                  ? body.limit(SAMPLE_ROWS)
                  : body.filter(row ->
                          markedByRow.containsKey(row.number())
                              || (row.cells().size() <= 2
                                  && row.number() >= first - TITLES_MAX
                                  && row.number() <= last + TITLES_MAX))
                      .limit(2L * shown.size() + TITLES_MAX),
              markedByRow);
        })
        .filter(table -> isUnread || !table.rows().isEmpty())
        .toList();
  }

  private static DisplayedTable drawTable(
      ColumnMap table, Stream<Grid.Row> rows, Map<Integer, Set<Integer>> markedByRow) {
    List<Integer> columns = table.columns().stream().limit(COLUMNS_MAX).toList();
    return new DisplayedTable(
        table.table().titles().stream().limit(TITLES_MAX).map(Titles::textOf).toList(),
        columns.stream()
            .map(column ->
                new DisplayedColumn(
                    Grid.columnLetters(column),
                    table.table().headings().getOrDefault(column, ""),
                    meaningOf(table, column),
                    !table.field(column).isEmpty()))
            .toList(),
        rows.map(row -> drawRow(row, columns, markedByRow.getOrDefault(row.number(), Set.of())))
            .toList());
  }

  private static DisplayedRow drawRow(Grid.Row row, List<Integer> columns, Set<Integer> marked) {
    return new DisplayedRow(
        row.number(),
        columns.stream()
            .map(column -> {
              Grid.Cell cell = row.cells().get(column);
              boolean isMarked = marked.contains(column);
              return cell == null
                  ? new DisplayedCell(isMarked ? "?" : "", isMarked, false)
                  : new DisplayedCell(
                      RowCells.shorten(cell.text()), isMarked, cell.is(Grid.Trait.STRUCK));
            })
            .toList());
  }

  private static Sentence meaningOf(ColumnMap table, int column) {
    String field = table.field(column);
    if (field.isEmpty()) {
      return Sentence.of(
          table.isDismissed(column) ? "spreadsheet.cells.dismissed" : "spreadsheet.cells.unread");
    }
    boolean isOneName = field.equals("end-date") || field.equals("time-zone");
    return Sentence.join(
        " · ",
        Stream.of(isOneName ? new String[] {field} : field.split("-", -1))
            .map(part -> Sentence.displayNameOf("spreadsheet.field", part))
            .toList());
  }
}
