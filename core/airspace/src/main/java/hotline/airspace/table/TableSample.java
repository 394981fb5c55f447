package hotline.airspace.table;

import hotline.text.Words;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The headings of a table and the first values of each column, from which the meaning of the
 * columns is judged. Instances are immutable.
 */
public final class TableSample {
  /** The number of rows that are examined. */
  public static final int ROWS_MAX = 100;

  private static final Pattern NO_VALUE = Pattern.compile("(?i)[-–—]*|#?n/?a|<na>|nan|null|none");

  private final List<String> headings;
  private final List<CoordinateHeading> meanings;
  private final List<List<String>> values;
  private final boolean isVersion5;

  /** Creates a sample. A column without a heading has the empty string. */
  public TableSample(List<String> headings, IntFunction<List<String>> valuesOfColumn) {
    this.headings = List.copyOf(headings);
    meanings = headings.stream().map(CoordinateHeading::new).toList();
    values =
        IntStream.range(0, headings.size())
            .mapToObj(column ->
                valuesOfColumn.apply(column).stream().filter(TableSample::hasValue).toList())
            .toList();
    isVersion5 = false;
  }

  private TableSample(TableSample original) {
    headings = original.headings;
    meanings = original.meanings;
    values = original.values;
    isVersion5 = true;
  }

  /**
   * Returns this sample as version 5 of a bundle reads it, which takes almost any lone S or W in a
   * heading for a hemisphere. It serves only to verify such bundles.
   */
  public TableSample asInVersion5() {
    return new TableSample(this);
  }

  /** Samples the rows below a row of headings. The first of them may continue the headings. */
  public static TableSample of(List<String> headings, List<List<String>> rows) {
    boolean isContinued = !rows.isEmpty() && continuesHeadings(rows.getFirst());
    List<String> lower = isContinued ? rows.getFirst() : List.of();
    List<List<String>> body = rows.stream().skip(isContinued ? 1 : 0).limit(ROWS_MAX).toList();
    return new TableSample(
        IntStream.range(0, Math.max(headings.size(), lower.size()))
            .mapToObj(column -> (cell(headings, column) + " " + cell(lower, column)).strip())
            .toList(),
        column -> body.stream().map(row -> cell(row, column)).toList());
  }

  /** Returns whether a row is a second row of headings, such as "deg, min, sec". */
  public static boolean continuesHeadings(List<String> row) {
    return row.stream()
            .noneMatch(cell -> cell.replace("84", "").chars().anyMatch(Character::isDigit))
        && row.stream().filter(cell -> new CoordinateHeading(cell).isUnderstood()).count() > 1;
  }

  /** Returns a cell of a row, or the empty string if the row is shorter. */
  public static String cell(List<String> row, int column) {
    return column >= 0 && column < row.size() ? row.get(column) : "";
  }

  static boolean hasValue(String cell) {
    return cell.length() > 4 || !NO_VALUE.matcher(cell).matches();
  }

  public int width() {
    return headings.size();
  }

  public String heading(int column) {
    return cell(headings, column);
  }

  CoordinateHeading meaning(int column) {
    return meanings.get(column);
  }

  boolean isVersion5() {
    return isVersion5;
  }

  /** Returns what the heading of a coordinate says about its sign. */
  HeadingSign signOf(Axis axis, int column, int otherCoordinate) {
    return isVersion5
        ? meaning(column).signInVersion5(axis)
        : HeadingSign.of(axis, heading(column), heading(otherCoordinate));
  }

  boolean hasValues(int column) {
    return !values.get(column).isEmpty();
  }

  boolean holdsWords(int column) {
    return most(column, text -> text.chars().noneMatch(Character::isDigit));
  }

  /** Returns whether most values of a column, in folded form, meet a condition. */
  boolean most(int column, Predicate<String> condition) {
    return 2 * count(column, condition) > values.get(column).size();
  }

  long count(int column, Predicate<String> condition) {
    return values.get(column).stream().map(Words::fold).filter(condition).count();
  }
}
