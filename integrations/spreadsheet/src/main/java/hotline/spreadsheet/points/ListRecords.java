package hotline.spreadsheet.points;

import hotline.spreadsheet.table.DelimitedText;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Divides the lines of a list into records. A quoted cell can continue on further lines, but a
 * stray quote never swallows a point. This class is not thread-safe.
 */
final class ListRecords {
  private static final int LINES_PER_RECORD_MAX = 100;

  /** The number of cells of one record that can continue on further lines. */
  private static final int BROKEN_CELLS_MAX = 8;

  private static final int LINE_LENGTH_MAX = 16_384;

  /** A record, and the line on which it begins. Lines are counted from 1. */
  record Row(int line, List<String> cells) {
    long filledCount() {
      return cells.stream().filter(cell -> !cell.isEmpty()).count();
    }
  }

  private final List<String> lines;
  private final char separator;
  private int next;

  ListRecords(List<String> lines, char separator, int firstLine) {
    this.lines = lines;
    this.separator = separator;
    next = firstLine - 1;
  }

  /**
   * Returns the next record that is not empty.
   *
   * @param isPoint whether the cells of a line give a point, so that it continues no other line
   */
  Optional<Row> next(Predicate<List<String>> isPoint) {
    while (next < lines.size()) {
      int first = next++;
      var row =
          new Row(first + 1, split(lineAt(first), false).orElseGet(() -> join(first, isPoint)));
      if (row.filledCount() > 0) {
        return Optional.of(row);
      }
    }
    return Optional.empty();
  }

  private List<String> join(int first, Predicate<List<String>> isPoint) {
    var text = new StringBuilder(lineAt(first));
    int attempts = 0;
    for (int i = first + 1; i < Math.min(lines.size(), first + LINES_PER_RECORD_MAX); i++) {
      String line = lineAt(i);
      if (!closesQuote(line) && isPoint.test(split(line, true).orElseThrow())) {
        break;
      }
      text.append('\n').append(line);
      if (line.replace("\"\"", "").contains("\"")) {
        Optional<List<String>> cells = split(text.toString(), false);
        if (cells.isPresent()) {
          next = i + 1;
          return cells.get();
        }
        if (++attempts == BROKEN_CELLS_MAX) {
          break;
        }
      }
    }
    return split(lineAt(first), true).orElseThrow();
  }

  /** Returns whether the first cell of a line ends with a quote that the line does not open. */
  private boolean closesQuote(String line) {
    int quote = line.indexOf('"');
    return quote > 0
        && line.indexOf(separator) == quote + 1
        && line.chars().filter(each -> each == '"').count() % 2 == 1;
  }

  /**
   * Returns a line. One that is too long is cut within a cell, and marked so that it is no number.
   */
  private String lineAt(int index) {
    String line = lines.get(index);
    return line.length() > LINE_LENGTH_MAX ? line.substring(0, LINE_LENGTH_MAX) + "…" : line;
  }

  private Optional<List<String>> split(String text, boolean mayBeOpen) {
    return text.isBlank()
        ? Optional.of(List.of())
        : DelimitedText.cellsOf(text, separator, mayBeOpen);
  }
}
