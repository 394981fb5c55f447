package hotline.formats;

import hotline.airspace.Position;
import java.util.ArrayList;
import java.util.List;

/** Detects lines that are probably the boundary of an area, which people often draw as a path. */
final class ClosedLines {
  /** Ends are joined if their distance is at most the total length divided by this number. */
  private static final int LENGTH_PER_GAP = 20;

  /** An item with more lines than this has too many legs to be declared in any case. */
  private static final int LINES_MAX = 256;

  private ClosedLines() {}

  /** Returns whether one of the lines ends near its start, or all of them together form a loop. */
  static boolean anyIn(List<Shape> shapes) {
    List<List<Position>> lines =
        shapes.stream()
            .filter(shape -> shape.kind() == Shape.Kind.LINE)
            .limit(LINES_MAX)
            .map(Shape::positions)
            .toList();
    return lines.stream().anyMatch(line -> formLoop(List.of(line))) || formLoop(lines);
  }

  private static boolean formLoop(List<List<Position>> lines) {
    if (lines.stream().flatMap(List::stream).distinct().limit(3).count() < 3) {
      return false;
    }
    List<Position> ends = new ArrayList<>();
    long lengthMm = 0;
    for (List<Position> line : lines) {
      ends.addAll(List.of(line.getFirst(), line.getLast()));
      for (int i = 1; i < line.size(); i++) {
        lengthMm += line.get(i - 1).distanceMm(line.get(i));
      }
    }
    long gapMm = lengthMm / LENGTH_PER_GAP / lines.size();
    return ends.stream()
        .allMatch(
            end -> ends.stream().filter(e -> e.distanceMm(end) <= gapMm).limit(2).count() == 2);
  }
}
