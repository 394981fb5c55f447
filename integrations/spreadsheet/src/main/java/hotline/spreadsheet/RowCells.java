package hotline.spreadsheet;

import hotline.airspace.typed.InputReader;
import hotline.api.view.SpreadsheetViews;
import hotline.spreadsheet.layout.CellShapes;
import hotline.spreadsheet.layout.ColumnMap;
import hotline.spreadsheet.layout.Remarks;
import hotline.spreadsheet.table.Grid;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Looks up the cells of one row by field, and records messages with the address of their cell. */
final class RowCells {
  private static final int LABEL_LENGTH_MAX = 80;
  private static final int REMARKS_MAX = 10;

  /** A longer remark is cut off. It also keeps its row from being preselected. */
  private static final int REMARK_LENGTH_MAX = 1_000;

  final TableContext table;
  final ColumnMap columns;
  final Answers answers;
  final InputReader input;
  final Grid.Row row;
  final List<Sentence> faults = new ArrayList<>();
  final List<Sentence> warnings = new ArrayList<>();
  final List<Sentence> notes = new ArrayList<>();

  /** The warnings that still apply if the row equals a declared flight. */
  final List<Sentence> doubts = new ArrayList<>();

  /** The columns of the cells to which a fault, a warning or a doubt refers. */
  final Set<Integer> markedColumns = new HashSet<>();

  /** The remarks on this flight in other rows, each with its address. */
  private final List<Map.Entry<String, String>> otherRemarks = new ArrayList<>();

  final RowPlaceNames placeNames = new RowPlaceNames(this);

  /** The start of the flight, which is known even if a later cell is unreadable. */
  @Nullable Instant start;

  /** What the titles above the row state. */
  Titles titles = Titles.NONE;

  RowCells(TableContext table, Grid.Row row) {
    this.table = table;
    this.row = row;
    columns = table.columns;
    answers = table.answers;
    input = table.input;
  }

  /**
   * Returns the address of a field's cell, such as {@code Plan!D7}. If no column is mapped to the
   * field, returns the address of the row's first cell.
   */
  String address(String field) {
    return address(Math.max(0, columns.column(field)));
  }

  String address(int column) {
    return columns.table().grid().address(column, row.number());
  }

  /** Runs a parsing step. If it fails, records the error for the field's cell and returns empty. */
  <T> Optional<T> attempt(String field, Supplier<T> step) {
    try {
      return Optional.of(step.get());
    } catch (BadInput e) {
      faults.add(at(field, e.sentence()));
      return Optional.empty();
    }
  }

  void warn(String field, Sentence message) {
    warnings.add(at(field, message));
  }

  /** Marks a field's cell, and prefixes a message with its address and content. */
  Sentence at(String field, Sentence message) {
    markedColumns.add(columns.column(field));
    Grid.Cell cell = cell(field);
    if (cell == null) {
      return Sentence.join(": ", List.of(address(field), message));
    }
    return Sentence.of("import.bad-value", address(field), shorten(cell.text()), message);
  }

  /** Returns a field's text as a label: shortened, and without control characters. */
  String name(String field) {
    return shorten(text(field).replaceAll("\\p{Cc}", " "));
  }

  static String shorten(String text) {
    return shorten(text, LABEL_LENGTH_MAX);
  }

  private static String shorten(String text, int lengthMax) {
    return text.codePointCount(0, text.length()) <= lengthMax
        ? text
        : text.substring(0, text.offsetByCodePoints(0, lengthMax)).strip();
  }

  String required(String field) {
    if (!has(field)) {
      throw new BadInput("spreadsheet.missing", field);
    }
    return text(field);
  }

  String text(String field) {
    Grid.Cell cell = cell(field);
    if (cell != null && cell.content() == Grid.Content.UNREADABLE) {
      throw new BadInput("spreadsheet.unreadable");
    }
    return cell == null ? "" : cell.text();
  }

  boolean has(String field) {
    return cell(field) != null;
  }

  boolean is(String field, Grid.Trait trait) {
    Grid.Cell cell = cell(field);
    return cell != null && cell.is(trait);
  }

  Grid.@Nullable Cell cell(String field) {
    Grid.Cell cell = row.cells().get(columns.column(field));
    return cell == null || CellShapes.isPlaceholder(cell) ? null : cell;
  }

  boolean isRemark(int column, Grid.Cell cell) {
    return columns.isRemark(column, cell) && !cell.text().equals(DayExport.ENCLOSING_REMARK);
  }

  /** Returns the doubt about a remark without a word of change, unless it is known as harmless. */
  Optional<Sentence> doubtAbout(String address, String remark) {
    return Remarks.isCount(remark) || answers.isAccepted(remark)
        ? Optional.empty()
        : Optional.of(
            Sentence.join(
                ": ", List.of(address, Sentence.of(SpreadsheetViews.UNKNOWN_REMARK_KEY))));
  }

  /** Adds a remark on this flight that stands in another row, and has no word of change. */
  void addRemark(String address, String remark) {
    if (otherRemarks.size() < REMARKS_MAX) {
      otherRemarks.add(Map.entry(address, remark));
    }
    doubtAbout(address, remark).filter(_ -> doubts.size() < REMARKS_MAX).ifPresent(doubts::add);
  }

  /**
   * Returns a note for each remark and comment of the row.
   *
   * @param mayQuote false to give only the addresses, because a remark may contain personal data
   */
  List<Sentence> describeRemarks(boolean mayQuote) {
    Stream<Map.Entry<String, String>> own =
        Stream.concat(
                row.cells().entrySet().stream()
                    .filter(each -> isRemark(each.getKey(), each.getValue()))
                    .map(each -> Map.entry(each.getKey(), each.getValue().text())),
                row.comments().entrySet().stream())
            .map(each -> Map.entry(address(each.getKey()), each.getValue()));
    return Stream.concat(own, otherRemarks.stream())
        .limit(REMARKS_MAX)
        .map(each ->
            mayQuote
                ? quote(each.getKey(), each.getValue())
                : Sentence.of("spreadsheet.has-remark", each.getKey()))
        .toList();
  }

  private static Sentence quote(String address, String remark) {
    String text = shorten(remark, REMARK_LENGTH_MAX);
    return Sentence.of(
        SpreadsheetViews.REMARK_KEY,
        address,
        text.replaceAll("\\p{Cc}", " ") + (text.equals(remark) ? "" : "…"));
  }

  String heading(String field) {
    return columns.table().fullHeadings().getOrDefault(columns.column(field), "");
  }
}
