package hotline.spreadsheet.table;

import hotline.text.BadInput;
import java.util.List;
import java.util.SortedMap;

/**
 * The non-empty rows of one sheet.
 *
 * @param name the name of the sheet; empty for delimited text
 */
public record Grid(String name, boolean hidden, List<Row> rows) {
  /** The maximum number of rows in all sheets of a file. */
  public static final int ROWS_MAX = 10_000;

  /**
   * A row of a sheet.
   *
   * @param number the row number, starting at 1
   * @param cells the non-empty cells, keyed by zero-based column index
   */
  public record Row(int number, boolean hidden, SortedMap<Integer, Cell> cells) {}

  /** How a cell stores its content. */
  public enum Content {
    TEXT,
    NUMBER,
    /** An error, a formula without a result, or a value that its number format misrepresents. */
    UNREADABLE
  }

  /** A cell that is not empty. */
  public record Cell(String text, Content content) {
    private static final int LENGTH_MAX = 6_000;

    static Cell of(String text, Content content) {
      return text.length() > LENGTH_MAX
          ? new Cell("…", Content.UNREADABLE)
          : new Cell(text.replaceAll("[\\h&&[^\\t]]", " ").strip(), content);
    }
  }

  /** Limits the number of rows and the heap that one file may use. */
  static final class Budget {
    private long heapBytesLeft;
    private int rowsLeft = ROWS_MAX;

    Budget(long heapBytesMax) {
      heapBytesLeft = heapBytesMax;
    }

    Row charge(Row row) {
      heapBytesLeft -= heapBytes(row);
      if (--rowsLeft < 0 || heapBytesLeft < 0) {
        throw new BadInput("spreadsheet.too-large", ROWS_MAX);
      }
      return row;
    }
  }

  private static long heapBytes(Row row) {
    return 600 + row.cells().values().stream().mapToLong(c -> 120 + 2L * c.text().length()).sum();
  }

  public long estimatedHeapBytes() {
    return rows.stream().mapToLong(Grid::heapBytes).sum();
  }

  /** Returns the address of a cell, such as {@code Plan!D7}. */
  public String address(int column, int row) {
    return (name.isEmpty() ? "" : name + "!") + columnLetters(column) + row;
  }

  public static String columnLetters(int column) {
    return (column < 26 ? "" : columnLetters(column / 26 - 1)) + (char) ('A' + column % 26);
  }
}
