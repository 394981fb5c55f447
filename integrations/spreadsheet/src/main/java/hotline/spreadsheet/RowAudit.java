package hotline.spreadsheet;

import hotline.spreadsheet.layout.CellShapes;
import hotline.spreadsheet.layout.ColumnMap;
import hotline.spreadsheet.layout.Remarks;
import hotline.spreadsheet.table.Grid;
import hotline.text.Sentence;

/**
 * Accounts for every filled cell of a row. A cell must have been read and be trustworthy, or belong
 * to a column that does not describe the flight. Any other cell adds a doubt, which keeps the row
 * from being preselected.
 *
 * <p>A doubt gives the address of a cell and never its content, because a column that is not read
 * may contain personal data.
 */
final class RowAudit {
  /** The number of doubts after which further cells are only marked. */
  private static final int DOUBTS_MAX = 10;

  private final RowCells cells;
  private final ColumnMap columns;
  private final boolean isCancelled;

  private RowAudit(RowCells cells, boolean isCancelled) {
    this.cells = cells;
    this.isCancelled = isCancelled;
    columns = cells.columns;
  }

  /**
   * Checks the cells and comments of a row.
   *
   * @param isCancelled whether the row ends its flight, so that signs of a cancellation are
   *     expected
   */
  static void check(RowCells cells, boolean isCancelled) {
    RowAudit audit = new RowAudit(cells, isCancelled);
    cells.row.cells().forEach(audit::checkCell);
    cells.row.comments().forEach(audit::checkComment);
    if (cells.row.hidden() || cells.columns.table().grid().hidden()) {
      cells.warnings.add(Sentence.of("spreadsheet.hidden"));
    }
  }

  private void checkCell(int column, Grid.Cell cell) {
    if (CellShapes.isPlaceholder(cell)) {
      return;
    }
    if (columns.field(column).isEmpty()) {
      checkUnreadCell(column, cell);
    } else {
      checkReadCell(column, cell);
    }
  }

  private void checkReadCell(int column, Grid.Cell cell) {
    String address = cells.address(column);
    String field = columns.field(column);
    if (cell.is(Grid.Trait.STRUCK) && !isCancelled) {
      doubt(column, Sentence.of("spreadsheet.struck", address));
    } else if (cell.is(Grid.Trait.STALE)) {
      doubt(column, Sentence.of("spreadsheet.stale", address));
    } else if (cell.is(Grid.Trait.DISPLAY_DIFFERS)) {
      doubt(column, Sentence.of("spreadsheet.display-differs", address));
    } else if (columns.isHidden(column)) {
      doubt(column, Sentence.of("spreadsheet.hidden-column", address));
    } else if ((field.equals("label") || field.equals("ref"))
        && !isCancelled
        && CellShapes.mentionsCancellation(cell.text())) {
      doubt(column, Sentence.of("spreadsheet.may-cancel", address));
    }
  }

  private void checkUnreadCell(int column, Grid.Cell cell) {
    String address = cells.address(column);
    String heading = columns.table().nameOf(column);
    if (CellShapes.isDenial(cell)) {
      return;
    }
    if (!columns.isDismissed(column) && !columns.meaningOf(column).isOtherSubject()) {
      // In a CSV file, a surplus cell can result from a separator within a value.
      boolean isSurplus =
          columns.table().grid().name().isEmpty() && column > columns.table().headings().lastKey();
      Sentence unread =
          Sentence.of(
                  columns.meaningOf(column).mentionsAirspace()
                      ? "spreadsheet.unread-cell"
                      : "spreadsheet.unread-value",
                  address)
              .followedBy(Sentence.of("spreadsheet.dismiss-hint", heading));
      doubt(column, isSurplus ? Sentence.of("spreadsheet.extra-cells").followedBy(unread) : unread);
    } else if (!isCancelled
        && (CellShapes.mayDescribeFlight(cell.text())
            || (cells.isRemark(column, cell) && Remarks.mayChangeFlight(cell.text()))
            || CellShapes.mentionsCancellation(heading))) {
      doubt(column, Sentence.of("spreadsheet.dismissed-cell", address));
    } else if (!isCancelled && cells.isRemark(column, cell)) {
      cells.doubtAbout(address, cell.text()).ifPresent(each -> doubt(column, each));
    }
  }

  private void checkComment(int column, String comment) {
    if (!isCancelled && Remarks.mayChangeFlight(comment)) {
      doubt(column, Sentence.of("spreadsheet.comment", cells.address(column)));
    } else if (!isCancelled) {
      cells.doubtAbout(cells.address(column), comment).ifPresent(each -> doubt(column, each));
    }
  }

  private void doubt(int column, Sentence message) {
    cells.markedColumns.add(column);
    boolean isRepeated =
        message.key().equals("spreadsheet.struck")
            && cells.doubts.stream().anyMatch(each -> each.key().equals(message.key()));
    if (cells.doubts.size() < DOUBTS_MAX && !isRepeated) {
      cells.doubts.add(message);
    }
  }
}
