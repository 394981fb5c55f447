package hotline.traffic.csv;

import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads a CSV table row by row. It tolerates what programs and spreadsheets commonly produce: title
 * rows above the header row, a row of units below it, empty rows, line breaks within quotes,
 * decimal commas and {@code NA}. A {@link BadInput} refers to the current {@link #line()}, and
 * reading can continue after it. This class is not thread-safe.
 */
public final class CsvReader {
  /** The number of lines that are searched for the header row, and then for the decimal mark. */
  private static final int LOOKAHEAD_LINES = 100;

  private static final int DISPLAYED_CELL_LENGTH_MAX = 40;
  private static final Set<String> MISSING_VALUES =
      Set.of("", "-", "--", "–", "—", "na", "n/a", "#n/a", "<na>", "nan", "null", "none", "\\n");

  /**
   * For each unit suffix of a column name, a regular expression of the spellings that are accepted
   * in a row of units.
   */
  private static final Map<String, String> UNIT_SPELLING_PATTERNS =
      Map.of(
          "s",
          "s|sec|seconds?|utc|unix|epoch",
          "m",
          "m|met(er|re)s?",
          "mps",
          "mps|m/s",
          "ft",
          "ft|feet",
          "kt",
          "kts?|kn|knots?",
          "fpm",
          "fpm|ft/min",
          "deg",
          "deg|degrees?|°[net]?");

  private static final String UNSUPPORTED_UNITS_PATTERN = "ms|min|h|km|nm|fl|km/h|mph|ft/s|rad";

  /**
   * A column that the caller wants to read.
   *
   * @param name the column's name, which ends with the unit if the column is numeric
   * @param needed whether the column is required
   */
  public record Column(String name, boolean needed) {}

  private final Iterator<String> lines;
  private final Deque<String> lookahead = new ArrayDeque<>();
  private final List<Column> wantedColumns;
  private final Map<Column, String> unitByColumn;
  private final IdentityHashMap<Column, Integer> indexByColumn = new IdentityHashMap<>();
  private CsvColumns columns = CsvColumns.of("");
  private CsvNumberParser numberParser = new CsvNumberParser(',');
  private String headerRow = "";
  private List<String> currentCells = List.of();
  private long lineNumber;

  /** Creates a reader of lines without terminators. Call {@link #readHeading} first. */
  public CsvReader(Iterator<String> lines, List<Column> wantedColumns) {
    this(lines, wantedColumns, Map.of());
  }

  /**
   * Creates a reader of a table whose numeric columns do not name their units.
   *
   * @param unitByColumn the suffix that the name of each such column lacks, such as {@code mps}
   */
  public CsvReader(
      Iterator<String> lines, List<Column> wantedColumns, Map<Column, String> unitByColumn) {
    this.lines = lines;
    this.unitByColumn = Map.copyOf(unitByColumn);
    this.wantedColumns = wantedColumns;
  }

  /** Returns the one-based number of the line that was read last. */
  public long line() {
    return Math.max(1, lineNumber);
  }

  /**
   * Reads everything before the first data row, or throws {@link BadInput} if the header row is
   * unusable.
   */
  public void readHeading() {
    readAhead();
    headerRow =
        lookahead.stream()
            .max(Comparator.comparingLong(this::countWantedColumns))
            .orElseThrow(() -> new BadInput("csv.empty"));
    lineNumber++;
    while (!lookahead.removeFirst().equals(headerRow)) {
      lineNumber++;
    }
    columns = CsvColumns.of(headerRow);
    List<String> missing = new ArrayList<>();
    for (Column column : wantedColumns) {
      if (columns.isDuplicateName(column.name())) {
        throw new BadInput("csv.column-twice", column.name());
      }
      int index = columns.place(column.name());
      if (index >= 0) {
        indexByColumn.put(column, index);
      } else if (column.needed()) {
        missing.add(column.name());
      }
    }
    if (!missing.isEmpty()) {
      throw new BadInput("csv.columns-missing", missing);
    }
    readAhead();
    skipUnitsRow();
    findDecimalMark();
  }

  private long countWantedColumns(String candidate) {
    CsvColumns names = CsvColumns.of(candidate);
    return wantedColumns.stream().filter(each -> names.place(each.name()) >= 0).count();
  }

  private void readAhead() {
    while (lookahead.size() < LOOKAHEAD_LINES && lines.hasNext()) {
      lookahead.addLast(lines.next());
    }
  }

  private String unitOf(Column column) {
    return unitByColumn.getOrDefault(
        column, column.name().substring(column.name().lastIndexOf('_') + 1));
  }

  private Stream<Column> numericColumns() {
    return wantedColumns.stream().filter(each -> UNIT_SPELLING_PATTERNS.containsKey(unitOf(each)));
  }

  private void skipUnitsRow() {
    currentCells = columns.cells(lookahead.isEmpty() ? "" : lookahead.getFirst()).orElse(List.of());
    if (currentCells.isEmpty()
        || numericColumns().anyMatch(each -> text(each).matches(".*\\d.*"))) {
      return;
    }
    consumeLine();
    String anyUnit =
        UNSUPPORTED_UNITS_PATTERN + "|" + String.join("|", UNIT_SPELLING_PATTERNS.values());
    for (Column column : numericColumns().toList()) {
      String unit = text(column).toLowerCase(Locale.ROOT).replaceAll("[ ()\\[\\]]", "");
      if (unit.matches(anyUnit)
          && !unit.matches(UNIT_SPELLING_PATTERNS.getOrDefault(unitOf(column), ""))) {
        throw wrong(column, "csv.other-unit");
      }
    }
  }

  private void findDecimalMark() {
    numberParser = new CsvNumberParser(columns.separator());
    for (String each : lookahead) {
      currentCells = columns.cells(each).orElse(List.of());
      if (!currentCells.isEmpty()) {
        numericColumns()
            .forEach(column ->
                numberParser.observeDecimalMark(text(column), unitOf(column).equals("deg")));
      }
    }
  }

  private String consumeLine() {
    lineNumber++;
    return lookahead.removeFirst();
  }

  /**
   * Advances to the next row, or returns false at the end. Repeated header rows, as in concatenated
   * files, are skipped.
   */
  public boolean next() {
    for (readAhead(); !lookahead.isEmpty(); readAhead()) {
      String row = consumeLine();
      if (!columns.isBlank(row) && !row.equals(headerRow)) {
        currentCells = columns.cells(row).orElseGet(() -> joinMultilineRow(row));
        return true;
      }
    }
    return false;
  }

  /**
   * Joins a row whose quoted cell continues on the following lines. A stray quote never consumes a
   * complete row.
   */
  private List<String> joinMultilineRow(String first) {
    StringBuilder row = new StringBuilder(first);
    int taken = 0;
    for (String continuation :
        first.chars().filter(each -> each == '"').count() % 2 == 1
            ? lookahead
            : List.<String>of()) {
      if (columns.cells(continuation).isPresent()) {
        break;
      }
      row.append('\n').append(continuation);
      taken++;
      if (continuation.replace("\"\"", "").contains("\"")) {
        break;
      }
    }
    Optional<List<String>> joinedCells = columns.cells(row.toString());
    if (joinedCells.isEmpty()) {
      throw first.length() > CsvColumns.LINE_LIMIT
          ? new BadInput("csv.line-long", CsvColumns.LINE_LIMIT)
          : new BadInput("csv.width", columns.columnCount());
    }
    for (; taken > 0; taken--) {
      consumeLine();
    }
    return joinedCells.get();
  }

  /** Returns all cells of the current row, including those of columns that were not asked for. */
  public List<String> cells() {
    return List.copyOf(currentCells);
  }

  /** Returns a cell of the current row, or an empty string if the table lacks the column. */
  public String text(Column column) {
    Integer index = indexByColumn.get(column);
    return index == null ? "" : currentCells.get(index);
  }

  /** Returns whether a cell has a value, rather than being empty, {@code NA} or similar. */
  public boolean isKnown(Column column) {
    String cell = text(column);
    boolean endsInDigit = !cell.isEmpty() && Character.isDigit(cell.charAt(cell.length() - 1));
    return endsInDigit
        || cell.length() > 4
        || !MISSING_VALUES.contains(cell.toLowerCase(Locale.ROOT));
  }

  /** Returns the number in a cell, or NaN if the cell has no value. */
  public double number(Column column) {
    try {
      return isKnown(column) ? numberParser.parse(text(column)) : Double.NaN;
    } catch (BadInput e) {
      throw wrong(
          column,
          CsvNumberParser.isAmbiguous(text(column))
              ? e.sentence()
              : Sentence.of("csv.number", displayText(column)));
    }
  }

  /**
   * Returns an error for a cell. The message with the given key receives the cell's text as its
   * argument.
   */
  public BadInput wrong(Column column, String key) {
    return wrong(column, Sentence.of(key, displayText(column)));
  }

  private static BadInput wrong(Column column, Sentence cause) {
    return new BadInput("csv.column", column.name(), cause);
  }

  private String displayText(Column column) {
    String cell = text(column);
    return cell.substring(0, Math.min(cell.length(), DISPLAYED_CELL_LENGTH_MAX))
        .replaceAll("\\p{C}", "?");
  }
}
