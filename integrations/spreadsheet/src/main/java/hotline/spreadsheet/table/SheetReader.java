package hotline.spreadsheet.table;

import static hotline.spreadsheet.table.WorkbookParts.attribute;
import static hotline.spreadsheet.table.WorkbookParts.isTrue;

import hotline.spreadsheet.table.Grid.Cell;
import hotline.spreadsheet.table.Grid.Content;
import hotline.spreadsheet.table.Grid.Trait;
import hotline.spreadsheet.table.WorkbookParts.RichText;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/** Reads one worksheet of a workbook into a {@link Grid}. An instance is used once. */
final class SheetReader {
  private static final int COLUMNS_MAX = 16_384;
  private static final int COMMENT_LENGTH_MAX = 6_000;

  /** The time that the conversion of a number takes grows with the square of its length. */
  private static final int NUMBER_LENGTH_MAX = 400;

  private static final LocalDateTime SERIAL_ORIGIN = LocalDate.of(1899, 12, 30).atStartOfDay();
  private static final WorkbookReader.Style PLAIN =
      new WorkbookReader.Style(CellFormat.GENERAL, false);

  private record Address(int column, int row) {
    static Address parse(String text) {
      int column = 0;
      int letters = 0;
      for (; letters < 3 && text.charAt(letters) >= 'A' && text.charAt(letters) <= 'Z'; letters++) {
        column = 26 * column + text.charAt(letters) - 'A' + 1;
      }
      if (column == 0 || column > COLUMNS_MAX) {
        throw WorkbookParts.damaged();
      }
      return new Address(column - 1, Integer.parseInt(text.substring(letters)));
    }
  }

  private final WorkbookReader.Shared shared;
  private final Grid.Budget budget;
  private final NavigableMap<Integer, Grid.Row> rows = new TreeMap<>();
  private final BitSet hiddenColumns = new BitSet();

  // The following fields describe the row and the cell that are being parsed.
  private int rowNumber;
  private boolean isRowHidden;
  private int column;
  private boolean hasFormula;
  private @Nullable RichText value;

  SheetReader(WorkbookReader.Shared shared, Grid.Budget budget) {
    this.shared = shared;
    this.budget = budget;
  }

  Grid read(WorkbookParts parts, String path, String name, boolean hidden)
      throws IOException, XMLStreamException {
    parts.parse(path, this::readElement);
    for (WorkbookParts.Relationship each : parts.relationshipsOf(path).values()) {
      if (each.type().equals("comments")) {
        parts.parse(each.path(), this::readComment);
      }
    }
    List<Grid.Row> filled = rows.values().stream().filter(row -> !row.cells().isEmpty()).toList();
    Set<Integer> hiddenWithValues =
        filled.stream()
            .flatMap(row -> row.cells().keySet().stream())
            .filter(hiddenColumns::get)
            .collect(Collectors.toUnmodifiableSet());
    return new Grid(name, hidden, filled, hiddenWithValues);
  }

  private void readElement(String name, XMLStreamReader xml) throws XMLStreamException {
    switch (name) {
      case "col" -> {
        if (isHidden(xml, "width")) {
          int last = Math.min(COLUMNS_MAX, Integer.parseInt(attribute(xml, "max")));
          hiddenColumns.set(Integer.parseInt(attribute(xml, "min")) - 1, last);
        }
      }
      case "row" -> {
        String number = attribute(xml, "r");
        rowNumber = number.isEmpty() ? rowNumber + 1 : Integer.parseInt(number);
        isRowHidden = isHidden(xml, "ht");
        column = -1;
      }
      case "c" -> readCell(xml);
      case "mergeCell" -> merge(attribute(xml, "ref").split(":", 2));
      default -> {}
    }
  }

  /** Returns whether a row or a column is hidden, or is too narrow to show a character. */
  private static boolean isHidden(XMLStreamReader xml, String sizeAttribute) {
    String size = attribute(xml, sizeAttribute);
    return isTrue(xml, "hidden") || (!size.isEmpty() && Double.parseDouble(size) < 1);
  }

  private void readCell(XMLStreamReader element) throws XMLStreamException {
    String address = attribute(element, "r");
    String type = attribute(element, "t");
    String styleIndex = attribute(element, "s");
    int index = styleIndex.isEmpty() ? 0 : Integer.parseInt(styleIndex);
    WorkbookReader.Style style =
        index == 0 && shared.styles().isEmpty() ? PLAIN : shared.styles().get(index);
    column = address.isEmpty() ? column + 1 : Address.parse(address).column();
    hasFormula = false;
    value = null;
    WorkbookParts.forEachInside(element, this::readCellPart);
    Cell cell = toCell(type, style.format());
    if (cell.text().isEmpty()) {
      return;
    }
    budget.charge(cell.heapBytes());
    Grid.Row row = rows.get(rowNumber);
    if (row == null) {
      budget.chargeRow();
      row = new Grid.Row(rowNumber, isRowHidden, new TreeMap<>(), new HashMap<>());
      rows.put(rowNumber, row);
    }
    if (column >= COLUMNS_MAX
        || row.cells().put(column, style.struck() ? cell.with(Trait.STRUCK) : cell) != null) {
      throw WorkbookParts.damaged();
    }
  }

  private void readCellPart(String name, XMLStreamReader xml) throws XMLStreamException {
    switch (name) {
      case "f" -> hasFormula = true;
      case "v" -> value = new RichText(WorkbookParts.unescape(xml.getElementText()), false);
      case "is" -> value = WorkbookParts.readRichText(xml);
      default -> {}
    }
  }

  private Cell toCell(String type, CellFormat format) {
    RichText stored = value == null ? new RichText("", false) : value;
    if (!hasFormula) {
      return render(stored, type, format);
    }
    boolean isEmpty = stored.text().isEmpty();
    boolean isZero = stored.text().equals("0") || stored.text().equals("0.0");
    if ((isEmpty && !type.equals("str"))
        || ((isEmpty || isZero) && shared.hasPlaceholderResults())) {
      return Cell.of("=", Content.UNREADABLE);
    }
    // A formula also gives 0 if it refers to an empty cell, and that would be read as midnight.
    Cell result = render(stored, type, format);
    return shared.hasStaleResults() || (isZero && format.isDateOrTime())
        ? result.with(Trait.STALE)
        : result;
  }

  private Cell render(RichText stored, String type, CellFormat format) {
    String text = stored.text();
    if (text.isEmpty()) {
      return Cell.of("", Content.TEXT);
    }
    return switch (type) {
      case "s" -> renderText(shared.strings().get(Integer.parseInt(text.strip())), format);
      case "str", "inlineStr" -> renderText(stored, format);
      case "b" -> Cell.of(text.equals("0") ? "FALSE" : "TRUE", Content.TEXT);
      case "e" -> Cell.of(text, Content.UNREADABLE);
      case "d" -> renderIsoDate(text, format);
      default -> {
        if (text.length() > NUMBER_LENGTH_MAX) {
          throw WorkbookParts.damaged();
        }
        yield format.render(new BigDecimal(text.strip()), shared.uses1904Epoch());
      }
    };
  }

  private static Cell renderText(RichText string, CellFormat format) {
    Cell cell = format.render(string.text());
    return string.struck() ? cell.with(Trait.STRUCK) : cell;
  }

  /** Converts a date, a time or a duration that is stored in the notation of ISO 8601. */
  private static Cell renderIsoDate(String text, CellFormat format) {
    try {
      Duration sinceOrigin;
      if (text.startsWith("P")) {
        sinceOrigin = Duration.parse(text);
      } else if (text.indexOf('-') < 0) {
        sinceOrigin = Duration.ofNanos(LocalTime.parse(text.replace("T", "")).toNanoOfDay());
      } else {
        String dateTime = text.contains("T") ? text : text + "T00:00";
        sinceOrigin = Duration.between(SERIAL_ORIGIN, LocalDateTime.parse(dateTime));
      }
      return format.isDateOrTime()
          ? format.render(BigDecimal.valueOf(sinceOrigin.toMillis() / 86_400_000.0), false)
          : Cell.of(text, Content.TEXT);
    } catch (DateTimeException e) {
      // The text may have a time zone, which is read like that of a typed time.
      return Cell.of(text, Content.TEXT);
    }
  }

  /**
   * Gives the value of a merged range to its first column in each row, and discards the values that
   * the range conceals. Merged ranges follow the cells in a worksheet's file.
   */
  private void merge(String[] corners) {
    Address first = Address.parse(corners[0]);
    Address last = Address.parse(corners[corners.length - 1]);
    Grid.Row top = rows.get(first.row());
    Cell shown = top == null ? null : top.cells().get(first.column());
    for (Grid.Row row : rows.subMap(first.row(), true, last.row(), true).values()) {
      budget.charge(shown == null ? 16 : shown.heapBytes());
      row.cells().subMap(first.column(), last.column() + 1).clear();
      if (shown != null) {
        int width = last.column() - first.column() + 1;
        Cell cell = new Cell(shown.text(), shown.content(), shown.traits(), width);
        row.cells()
            .put(first.column(), row.number() == first.row() ? cell : cell.with(Trait.MERGED));
      }
    }
  }

  private void readComment(String name, XMLStreamReader xml) throws XMLStreamException {
    if (name.equals("comment")) {
      Address address = Address.parse(attribute(xml, "ref"));
      String text = WorkbookParts.readRichText(xml).text();
      text = text.substring(0, Math.min(text.length(), COMMENT_LENGTH_MAX));
      budget.charge(100 + 2L * text.length());
      Grid.Row row = rows.get(address.row());
      if (row != null) {
        row.comments().put(address.column(), text);
      }
    }
  }
}
