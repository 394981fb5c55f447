package hotline.console.board;

import hotline.console.notice.FlightObstacles.Kind;
import hotline.console.notice.FlightObstacles.Obstacle;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Places the marks of a flight's conflicts so that none covers another. Two that collide stand side
 * by side, and three become a count. Conflicts after the end of the axis are counted at its end.
 */
public final class LaneMarks {
  private static final int SHAPE_PX = 15;
  private static final int NUMBER_PX = 21;
  private static final int CHARACTER_PX = 9;
  private static final int COLLIDING_SHAPES = 3;

  /** Numbers are merged later than shapes, because the panel of the flight refers to them. */
  private static final int COLLIDING_NUMBERS = 5;

  private static final double PIXEL = 100 / BoardAxis.WIDTH_PX;

  /**
   * A mark for one or more conflicts.
   *
   * @param kind the gravest kind among them
   * @param x the position of its centre, in percent of the axis
   * @param label a number, a range of numbers or a count; empty for a plain shape
   */
  public record Mark(Kind kind, double x, int widthPx, String label) {
    /** Returns the position of the centre that a mark of the least width would have at its left. */
    double left() {
      return x - Math.max(0, widthPx - NUMBER_PX) * PIXEL / 2;
    }

    double right() {
      return 2 * x - left();
    }

    private Mark at(double position) {
      return new Mark(kind, position, widthPx, label);
    }

    private double halfWidth() {
      return widthPx * PIXEL / 2;
    }
  }

  private LaneMarks() {}

  /**
   * Returns the marks from left to right.
   *
   * @param obstacles the conflicts in the order of their numbers
   */
  static List<Mark> of(
      BoardAxis axis, Instant takeOff, List<Obstacle> obstacles, boolean isNumbered) {
    double[] positions =
        obstacles.stream()
            .mapToDouble(each -> Math.max(0, Math.max(axis.x(each.start()), axis.x(takeOff))))
            .toArray();
    int colliding = isNumbered ? COLLIDING_NUMBERS : COLLIDING_SHAPES;
    double reach = (colliding - 1) * (isNumbered ? NUMBER_PX : SHAPE_PX) * PIXEL;
    List<Mark> marks = new ArrayList<>();
    double free = 0;
    int first = 0;
    while (first < positions.length) {
      boolean isBeyond = Math.max(positions[first], free) > BoardAxis.LAST_POSITION;
      int end = first + 1;
      while (end < positions.length
          && (isBeyond || positions[end] < Math.max(positions[first], free) + reach)) {
        end++;
      }
      end = isBeyond || end - first >= colliding ? end : first + 1;
      Mark mark = markOf(obstacles.subList(first, end), first, isNumbered, isBeyond);
      marks.add(mark.at(Math.max(positions[first], free + mark.halfWidth())));
      free = marks.getLast().x + mark.halfWidth();
      first = end;
    }
    return beforeTheArrow(marks);
  }

  private static Mark markOf(
      List<Obstacle> merged, int firstIndex, boolean isNumbered, boolean isBeyond) {
    Kind gravest = merged.stream().map(Obstacle::kind).min(Comparator.naturalOrder()).orElseThrow();
    String label;
    if (isNumbered) {
      label = (firstIndex + 1) + (merged.size() > 1 ? "–" + (firstIndex + merged.size()) : "");
    } else if (isBeyond) {
      label = "+" + merged.size();
    } else {
      label = merged.size() > 1 ? "×" + merged.size() : "";
    }
    int width = label.isEmpty() ? SHAPE_PX : NUMBER_PX + (label.length() - 1) * CHARACTER_PX;
    return new Mark(gravest, 0, width, label);
  }

  /** Moves the last marks to the left until they all end before the arrow of a long bar. */
  private static List<Mark> beforeTheArrow(List<Mark> marks) {
    double limit = BoardAxis.LAST_POSITION;
    for (int i = marks.size() - 1; i >= 0; i--) {
      Mark mark = marks.get(i);
      marks.set(i, mark.at(Math.min(mark.x, limit - mark.halfWidth())));
      limit = marks.get(i).x - mark.halfWidth();
    }
    return marks;
  }
}
