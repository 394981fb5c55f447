package hotline.demo.chapter;

import hotline.cli.print.Table;
import java.util.ArrayList;
import java.util.List;

/** Lays out two texts in adjacent columns. */
final class SideBySide {
  private static final int COLUMN_WIDTH_CHARS = 46;

  private SideBySide() {}

  /**
   * Returns a table with two columns under the headings {@code left} and {@code right}. Each
   * paragraph starts a new line.
   */
  static Table twoColumnTable(
      String left, List<String> leftParagraphs, String right, List<String> rightParagraphs) {
    Table table = new Table(left, right);
    List<String> leftLines = wrapLines(leftParagraphs);
    List<String> rightLines = wrapLines(rightParagraphs);
    for (int i = 0; i < Math.max(leftLines.size(), rightLines.size()); i++) {
      table.addRow(lineOrEmpty(leftLines, i), lineOrEmpty(rightLines, i));
    }
    return table;
  }

  private static String lineOrEmpty(List<String> lines, int index) {
    return index < lines.size() ? lines.get(index) : "";
  }

  /**
   * Wraps paragraphs into lines of at most {@link #COLUMN_WIDTH_CHARS} characters. Longer words are
   * not split.
   */
  private static List<String> wrapLines(List<String> paragraphs) {
    List<String> lines = new ArrayList<>();
    for (String paragraph : paragraphs) {
      StringBuilder line = new StringBuilder();
      for (String word : paragraph.split(" ", -1)) {
        if (!line.isEmpty() && line.length() + 1 + word.length() > COLUMN_WIDTH_CHARS) {
          lines.add(line.toString());
          line.setLength(0);
        }
        line.append(line.isEmpty() ? "" : " ").append(word);
      }
      lines.add(line.toString());
    }
    return lines;
  }
}
