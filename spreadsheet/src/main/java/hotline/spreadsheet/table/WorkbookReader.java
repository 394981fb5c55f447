package hotline.spreadsheet.table;

import hotline.text.BadInput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.dhatim.fastexcel.reader.Cell;
import org.dhatim.fastexcel.reader.CellType;
import org.dhatim.fastexcel.reader.ReadableWorkbook;
import org.dhatim.fastexcel.reader.ReadingOptions;
import org.dhatim.fastexcel.reader.Row;
import org.dhatim.fastexcel.reader.Sheet;
import org.dhatim.fastexcel.reader.SheetVisibility;

/** Reads the sheets of an Office Open XML workbook (.xlsx). */
public final class WorkbookReader {
  private final boolean uses1904Epoch;
  private final boolean hasUncomputedFormula;

  private WorkbookReader(boolean uses1904Epoch, boolean hasUncomputedFormula) {
    this.uses1904Epoch = uses1904Epoch;
    this.hasUncomputedFormula = hasUncomputedFormula;
  }

  /**
   * Returns the sheets, or empty if the file is not a workbook.
   *
   * @throws BadInput if it is a workbook that is damaged, too large or of another kind
   */
  public static Optional<List<Grid>> read(byte[] bytes, long heapBytesMax) {
    if (bytes.length < 4 || bytes[0] != 'P' || bytes[1] != 'K' || bytes[2] != 3) {
      return Optional.empty();
    }
    boolean isWorkbook = false;
    try (ZipFile zip =
        ZipFile.builder().setSeekableByteChannel(new SeekableInMemoryByteChannel(bytes)).get()) {
      if (zip.getEntry("xl/workbook.bin") != null || zip.getEntry("content.xml") != null) {
        throw new BadInput("spreadsheet.damaged");
      }
      isWorkbook = zip.getEntry("xl/workbook.xml") != null;
      return isWorkbook
          ? Optional.of(
              readSheets(bytes, WorkbookScan.of(zip, bytes.length, heapBytesMax), heapBytesMax))
          : Optional.empty();
    } catch (BadInput e) {
      throw e;
    } catch (IOException | RuntimeException e) {
      // fastexcel reports malformed content with many kinds of unchecked exception.
      if (isWorkbook) {
        throw new BadInput("spreadsheet.damaged");
      }
      return Optional.empty();
    }
  }

  private static List<Grid> readSheets(byte[] bytes, WorkbookScan scan, long heapBytesMax)
      throws IOException {
    Grid.Budget budget = new Grid.Budget(heapBytesMax);
    List<Grid> tables = new ArrayList<>();
    try (var workbook =
        new ReadableWorkbook(new ByteArrayInputStream(bytes), new ReadingOptions(true, false))) {
      var reader = new WorkbookReader(workbook.isDate1904(), scan.hasUncomputedFormula());
      for (Sheet sheet : workbook.getSheets().toList()) {
        try (Stream<Row> rows = sheet.openStream()) {
          tables.add(
              new Grid(
                  sheet.getName(),
                  sheet.getVisibility() != SheetVisibility.VISIBLE,
                  rows.map(reader::readRow)
                      .filter(row -> !row.cells().isEmpty())
                      .map(budget::charge)
                      .toList()));
        }
      }
    }
    return tables;
  }

  private Grid.Row readRow(Row row) {
    SortedMap<Integer, Grid.Cell> cells = new TreeMap<>();
    row.stream()
        .filter(Objects::nonNull)
        .forEach(cell -> cells.put(cell.getColumnIndex(), readCell(cell)));
    cells.values().removeIf(cell -> cell.text().isEmpty());
    return new Grid.Row(row.getRowNum(), row.isHidden(), cells);
  }

  private Grid.Cell readCell(Cell cell) {
    if (cell.getValue() instanceof BigDecimal number) {
      String format = Objects.requireNonNullElse(cell.getDataFormatString(), "General");
      return NumberFormats.render(number, format, uses1904Epoch);
    }
    String text = cell.getText().replace("_x000D_", "");
    if (cell.getType() == CellType.FORMULA && text.isEmpty() && hasUncomputedFormula) {
      return new Grid.Cell("=", Grid.Content.UNREADABLE);
    }
    boolean isError = cell.getType() != CellType.STRING && text.startsWith("#");
    return Grid.Cell.of(text, isError ? Grid.Content.UNREADABLE : Grid.Content.TEXT);
  }
}
