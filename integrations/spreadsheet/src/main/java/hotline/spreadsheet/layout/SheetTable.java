package hotline.spreadsheet.layout;

import hotline.spreadsheet.table.Grid;
import java.util.List;
import java.util.SortedMap;

/**
 * A table within a sheet.
 *
 * @param titles the rows above the headings that belong to no other table
 * @param headings the heading of each column that has one, keyed by column index. A heading of
 *     several rows is joined, and a duplicate is made unique by its column letters: "Date (F)".
 * @param fullHeadings the headings as they are written, neither shortened nor made unique
 * @param body the rows below the headings, up to the titles of the next table
 */
public record SheetTable(
    Grid grid,
    List<Grid.Row> titles,
    SortedMap<Integer, String> headings,
    SortedMap<Integer, String> fullHeadings,
    List<Grid.Row> body) {

  /** Returns the heading of a column or, if it has none, its letters in brackets. */
  public String nameOf(int column) {
    return headings.getOrDefault(column, "(" + Grid.columnLetters(column) + ")");
  }
}
