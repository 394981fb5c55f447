package hotline.spreadsheet.table;

import hotline.text.BadInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** Reads CSV (RFC 4180) with any separator, including the tabs of pasted cells. */
public final class DelimitedText {
  private DelimitedText() {}

  /** Reads the beginning of a text, which may end within a quoted field. */
  public static Grid readStart(String start, char separator) {
    return read(start, separator, new Grid.Budget(Long.MAX_VALUE), true);
  }

  /** Reads a whole text, or throws {@link BadInput}. */
  public static Grid readAll(String text, char separator, long heapBytesMax) {
    return read(text, separator, new Grid.Budget(heapBytesMax), false);
  }

  /** Reads a whole text that may have more rows than a day plan, or throws {@link BadInput}. */
  public static Grid readList(String text, char separator, int rowsMax) {
    return read(
        text, separator, new Grid.Budget(Runtime.getRuntime().maxMemory() / 4, rowsMax), false);
  }

  private static Grid read(
      String text, char separator, Grid.Budget budget, boolean mayBeTruncated) {
    CSVFormat format =
        CSVFormat.DEFAULT
            .builder()
            .setDelimiter(separator)
            .setIgnoreEmptyLines(false)
            .setIgnoreSurroundingSpaces(true)
            .setTrailingData(true)
            .setLenientEof(mayBeTruncated)
            .get();
    List<Grid.Row> rows = new ArrayList<>();
    int number = 0;
    try (CSVParser parser = CSVParser.parse(text, format)) {
      for (CSVRecord record : parser) {
        number++;
        SortedMap<Integer, Grid.Cell> cells = new TreeMap<>();
        for (int column = 0; column < record.size(); column++) {
          Grid.Cell cell = Grid.Cell.of(record.get(column), Grid.Content.TEXT);
          if (!cell.text().isEmpty()) {
            budget.charge(cell.heapBytes());
            cells.put(column, cell);
          }
        }
        if (!cells.isEmpty()) {
          budget.chargeRow();
          rows.add(new Grid.Row(number, false, cells, Map.of()));
        }
      }
    } catch (IOException | UncheckedIOException e) {
      throw new BadInput("spreadsheet.open-quote", number + 1);
    }
    return new Grid("", false, rows, Set.of());
  }
}
