package hotline.traffic.csv;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Locates the columns of a CSV table by the names in its header row, in any order and ignoring
 * extra columns. It reads RFC 4180 with one record per line. It also accepts what spreadsheets
 * commonly produce: a byte order mark, semicolons, tabs or bars as separators, and spaces around
 * cells.
 */
public final class CsvColumns {
  /** The maximum length of a line, in characters. */
  public static final int LINE_LIMIT = 16_384;

  private static final int NUMBER_LENGTH_MAX = 40;

  /**
   * A decimal number. It excludes NaN, infinity and hexadecimal, and limits the exponent to two
   * digits.
   */
  private static final Pattern NUMBER_PATTERN =
      Pattern.compile("[-+]?(?:\\d+(?:\\.\\d*)?|\\.\\d+)(?:[eE][-+]?\\d{1,2})?");

  private final char separator;
  private final int columnCount;
  private final Map<String, Integer> indexByName = new HashMap<>();
  private final Set<String> duplicateNames = new HashSet<>();

  private CsvColumns(char separator, List<String> names) {
    this.separator = separator;
    columnCount = names.size();
    for (int i = 0; i < columnCount; i++) {
      String name = normaliseName(names.get(i));
      if (indexByName.putIfAbsent(name, i) != null) {
        duplicateNames.add(name);
      }
    }
  }

  /** Normalises a column name, so that {@code Baro Alt (ft)} matches {@code baro_alt_ft}. */
  private static String normaliseName(String name) {
    return name.toLowerCase(Locale.ROOT).replaceAll("[\\h_#()\\[\\]]+", " ").strip();
  }

  /**
   * Parses a header row and detects its separator. It never fails: an invalid header row simply
   * lacks the required columns.
   */
  public static CsvColumns of(String headerRow) {
    String line = headerRow.startsWith("\uFEFF") ? headerRow.substring(1) : headerRow;
    return Stream.of(',', ';', '\t', '|')
        .map(separator -> new CsvColumns(separator, splitCells(line, separator).orElse(List.of())))
        .max(Comparator.comparingInt(CsvColumns::columnCount))
        .orElseThrow();
  }

  int columnCount() {
    return columnCount;
  }

  char separator() {
    return separator;
  }

  boolean isDuplicateName(String name) {
    return duplicateNames.contains(normaliseName(name));
  }

  /** Returns the zero-based index of the named column, ignoring case, or −1 if there is none. */
  public int place(String name) {
    return indexByName.getOrDefault(normaliseName(name), -1);
  }

  /** Returns whether a row is empty. Spreadsheets save empty rows with all their separators. */
  public boolean isBlank(String line) {
    for (int i = 0; i < line.length(); i++) {
      char each = line.charAt(i);
      if (each != separator && each != '"' && !Character.isWhitespace(each)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns the cells of a row, or empty if a quote is not closed or the row does not have as many
   * cells as the header row.
   */
  public Optional<List<String>> cells(String line) {
    return splitCells(line, separator).filter(cells -> cells.size() == columnCount);
  }

  /**
   * Returns whether a cell is a decimal number that both {@code double} and {@code BigDecimal} can
   * parse.
   */
  public static boolean isNumber(String cell) {
    return cell.length() <= NUMBER_LENGTH_MAX && NUMBER_PATTERN.matcher(cell).matches();
  }

  /**
   * Parses a number, multiplies it by 10^{@code decimals} and rounds it. Returns empty if the cell
   * is not a number or the result has more than 18 digits.
   */
  public static OptionalLong whole(String cell, int decimals) {
    if (!isNumber(cell)) {
      return OptionalLong.empty();
    }
    BigDecimal units = new BigDecimal(cell).movePointRight(decimals);
    return units.precision() - units.scale() > 18
        ? OptionalLong.empty()
        : OptionalLong.of(units.setScale(0, RoundingMode.HALF_EVEN).longValueExact());
  }

  /** Formats a cell for output, quoting it if necessary. */
  public static String cell(String text) {
    boolean plain = text.chars().noneMatch(each -> each == ',' || each == '"' || each < ' ');
    return plain ? text : '"' + text.replace("\"", "\"\"") + '"';
  }

  private static Optional<List<String>> splitCells(String line, char separator) {
    if (line.length() > LINE_LIMIT) {
      return Optional.empty();
    }
    List<String> cells = new ArrayList<>();
    int from = 0;
    int quote = line.indexOf('"');
    boolean quoted = false;
    int position = -1;
    while (position < line.length()) {
      int next = line.indexOf(separator, position + 1);
      position = next < 0 ? line.length() : next;
      for (; quote >= 0 && quote < position; quote = line.indexOf('"', quote + 1)) {
        quoted = !quoted;
      }
      if (!quoted) {
        cells.add(unquote(line.substring(from, position).strip()));
        from = position + 1;
      }
    }
    return quoted ? Optional.empty() : Optional.of(cells);
  }

  private static String unquote(String cell) {
    return cell.length() > 1 && cell.startsWith("\"") && cell.endsWith("\"")
        ? cell.substring(1, cell.length() - 1).replace("\"\"", "\"")
        : cell;
  }
}
