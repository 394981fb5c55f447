package hotline.spreadsheet.table;

import hotline.text.BadInput;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  /**
   * Returns the cells of one record, or empty if a quote is not closed and it must be.
   *
   * @param mayBeOpen whether the end of the text closes a quote
   */
  public static Optional<List<String>> cellsOf(String record, char separator, boolean mayBeOpen) {
    try (CSVParser parser = CSVParser.parse(record, formatOf(separator, mayBeOpen))) {
      return Optional.of(
          parser.stream()
              .limit(1)
              .flatMap(CSVRecord::stream)
              .map(cell -> Grid.Cell.of(cell, Grid.Content.TEXT).text())
              .toList());
    } catch (IOException | UncheckedIOException _) {
      return Optional.empty();
    }
  }

  private static CSVFormat formatOf(char separator, boolean mayBeTruncated) {
    return CSVFormat.DEFAULT
        .builder()
        .setDelimiter(separator)
        .setIgnoreEmptyLines(false)
        .setIgnoreSurroundingSpaces(true)
        .setTrailingData(true)
        .setLenientEof(mayBeTruncated)
        .get();
  }

  private static Grid read(
      String text, char separator, Grid.Budget budget, boolean mayBeTruncated) {
    List<Grid.Row> rows = new ArrayList<>();
    int number = 0;
    try (CSVParser parser = CSVParser.parse(text, formatOf(separator, mayBeTruncated))) {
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
