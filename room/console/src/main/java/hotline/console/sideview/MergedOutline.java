package hotline.console.sideview;

import hotline.console.sideview.SideChart.Block;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.DoubleStream;

/**
 * One outline around the volumes of a flight in a {@link SideChart}. At each time, it reaches from
 * the lowest floor to the highest ceiling. Its coordinates are percentages of the plot.
 *
 * @param columns the parts of the outline from left to right, which do not overlap
 */
record MergedOutline(List<Box> columns) {
  /** The smallest height and width. They are 6 px in the smallest plot that the panel draws. */
  private static final double HEIGHT_MIN = 6.25;

  private static final double WIDTH_MIN = 1.2;

  /** A rectangle of the plot. */
  record Box(double left, double right, double top, double bottom) {
    boolean overlaps(Box other) {
      return left < other.right && other.left < right && top < other.bottom && other.top < bottom;
    }

    Box including(Box other) {
      return new Box(
          Math.min(left, other.left),
          Math.max(right, other.right),
          Math.min(top, other.top),
          Math.max(bottom, other.bottom));
    }

    static Box around(double x, double y, double width, double height) {
      return new Box(x - width / 2, x + width / 2, y - height / 2, y + height / 2);
    }

    double middleX() {
      return (left + right) / 2;
    }

    double middleY() {
      return (top + bottom) / 2;
    }
  }

  static MergedOutline of(SideChart chart, List<Block> blocks) {
    List<Box> boxes = blocks.stream().map(each -> boxOf(chart, each)).toList();
    double[] edges =
        boxes.stream()
            .flatMapToDouble(each -> DoubleStream.of(each.left, each.right))
            .sorted()
            .distinct()
            .toArray();
    List<Box> columns = new ArrayList<>();
    for (int i = 1; i < edges.length; i++) {
      double left = edges[i - 1];
      double right = edges[i];
      boxes.stream()
          .filter(each -> each.left < right && left < each.right)
          .reduce(Box::including)
          .ifPresent(all -> {
            Box last = columns.isEmpty() ? null : columns.getLast();
            var next = new Box(left, right, all.top, all.bottom);
            boolean continues =
                last != null
                    && last.right >= left
                    && last.top == all.top
                    && last.bottom == all.bottom;
            columns.add(continues ? columns.removeLast().including(next) : next);
          });
    }
    return new MergedOutline(columns);
  }

  /** Returns the rectangle of a block, which is cut at the edges of the plot and never tiny. */
  static Box boxOf(SideChart chart, Block block) {
    var exact =
        new Box(
            Math.clamp(chart.x(block.start()), 0, 100),
            Math.clamp(chart.x(block.end()), 0, 100),
            Math.clamp(chart.y(block.ceilingFeet()), 0, 100),
            Math.clamp(chart.y(block.floorFeet()), 0, 100));
    return exact.including(Box.around(exact.middleX(), exact.middleY(), WIDTH_MIN, HEIGHT_MIN));
  }

  /** Returns the widest part. The outline must not be empty. */
  Box widest() {
    return columns.stream().max(Comparator.comparingDouble(it -> it.right - it.left)).orElseThrow();
  }

  /** Returns the SVG path, which has one closed figure for each period without a visible gap. */
  String path() {
    StringBuilder path = new StringBuilder();
    int from = 0;
    for (int i = 1; i <= columns.size(); i++) {
      if (i == columns.size() || columns.get(i).left > columns.get(i - 1).right + WIDTH_MIN) {
        path.append('M');
        List<Box> period = columns.subList(from, i);
        period.forEach(each -> path.append(edge(each.left, each.right, each.top)));
        period.reversed().forEach(each -> path.append(edge(each.right, each.left, each.bottom)));
        path.append('Z');
        from = i;
      }
    }
    return path.toString();
  }

  private static String edge(double from, double to, double y) {
    String height = "," + SideChart.format(y) + " ";
    return SideChart.format(from) + height + SideChart.format(to) + height;
  }
}
