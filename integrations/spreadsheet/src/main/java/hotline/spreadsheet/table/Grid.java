package hotline.spreadsheet.table;

import hotline.text.BadInput;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.regex.Pattern;

/**
 * The non-empty rows of one sheet.
 *
 * @param name the name of the sheet; empty for delimited text
 * @param hiddenColumns the zero-based indexes of the hidden columns that have a value
 */
public record Grid(String name, boolean hidden, List<Row> rows, Set<Integer> hiddenColumns) {
  /** The maximum number of rows in all sheets of a file. */
  public static final int ROWS_MAX = 10_000;

  /**
   * A row of a sheet.
   *
   * @param number the row number, starting at 1
   * @param cells the non-empty cells, keyed by zero-based column index
   * @param comments the texts of the comments that are attached to cells, keyed by column index
   */
  public record Row(
      int number, boolean hidden, SortedMap<Integer, Cell> cells, Map<Integer, String> comments) {}

  /** How a cell stores its content. */
  public enum Content {
    TEXT,
    NUMBER,
    /** An error, a formula without a result, or a value that its number format misrepresents. */
    UNREADABLE
  }

  /** A property of a cell that its text does not show. */
  public enum Trait {
    /** All or part of the text is struck through. */
    STRUCK,
    /** The value is the stored result of a formula, and may be out of date. */
    STALE,
    /** The time includes a whole day, which its number format does not display. */
    HIDDEN_DAY,
    /** The number format displays something that differs from the text, such as fewer digits. */
    DISPLAY_DIFFERS,
    /** The cell is merged with the one above it, and repeats its value. */
    MERGED
  }

  /**
   * A cell that is not empty.
   *
   * @param width the number of columns over which the cell is merged, starting with its own
   */
  public record Cell(String text, Content content, Set<Trait> traits, int width) {
    private static final int LENGTH_MAX = 6_000;
    private static final Pattern SPECIAL_SPACE_PATTERN = Pattern.compile("[\\h&&[^\\t ]]");

    static Cell of(String text, Content content) {
      return text.length() > LENGTH_MAX
          ? new Cell("…", Content.UNREADABLE, Set.of(), 1)
          : new Cell(
              SPECIAL_SPACE_PATTERN.matcher(text).replaceAll(" ").strip(), content, Set.of(), 1);
    }

    public boolean is(Trait trait) {
      return traits.contains(trait);
    }

    Cell with(Trait trait) {
      Set<Trait> all = EnumSet.of(trait);
      all.addAll(traits);
      return new Cell(text, content, Set.copyOf(all), width);
    }

    long heapBytes() {
      return 120 + 2L * text.length();
    }
  }

  /** Limits the number of rows and the heap that one file may use. */
  static final class Budget {
    private long heapBytesLeft;
    private int rowsLeft = ROWS_MAX;

    Budget(long heapBytesMax) {
      heapBytesLeft = heapBytesMax;
    }

    void chargeRow() {
      rowsLeft--;
      charge(ROW_HEAP_BYTES);
    }

    void charge(long heapBytes) {
      heapBytesLeft -= heapBytes;
      if (rowsLeft < 0 || heapBytesLeft < 0) {
        throw new BadInput("spreadsheet.too-large", ROWS_MAX);
      }
    }
  }

  private static final int ROW_HEAP_BYTES = 600;

  public long estimatedHeapBytes() {
    long bytes = 0;
    for (Row row : rows) {
      bytes += ROW_HEAP_BYTES + row.cells().values().stream().mapToLong(Cell::heapBytes).sum();
      bytes += row.comments().values().stream().mapToLong(each -> 2L * each.length()).sum();
    }
    return bytes;
  }

  /** Returns the address of a cell, such as {@code Plan!D7}. */
  public String address(int column, int row) {
    return (name.isEmpty() ? "" : name + "!") + columnLetters(column) + row;
  }

  public static String columnLetters(int column) {
    return (column < 26 ? "" : columnLetters(column / 26 - 1)) + (char) ('A' + column % 26);
  }
}
