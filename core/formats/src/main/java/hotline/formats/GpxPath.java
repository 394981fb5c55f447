package hotline.formats;

import hotline.airspace.Position;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A route, a track or the list of waypoints of a GPX file. It holds no name or description, because
 * these often name persons.
 *
 * @param element {@code rte}, {@code trk} or {@code wpt}
 * @param segmentCount the number of parts in which a track was recorded
 * @param error the reason why the path cannot be used, or null
 */
public record GpxPath(
    int line, String element, List<Point> points, int segmentCount, @Nullable Sentence error) {
  /** A point. Its elevation can be that of the aircraft or that of the ground. */
  public record Point(Position position, @Nullable Double elevationM, @Nullable Instant time) {}

  /**
   * Returns whether this is a track whose points all have times, in ascending order. The time of
   * any other point is usually that at which it was drawn.
   */
  public boolean isTimed() {
    List<Instant> times = points.stream().map(Point::time).filter(each -> each != null).toList();
    return element.equals("trk")
        && times.size() == points.size()
        && times.size() > 1
        && times.getFirst().isBefore(times.getLast())
        && IntStream.range(1, times.size()).noneMatch(i -> times.get(i).isBefore(times.get(i - 1)));
  }

  /** Returns whether every point has an elevation. Programs write 0 throughout for none. */
  public boolean hasElevations() {
    return points.stream().allMatch(each -> each.elevationM() != null)
        && points.stream().anyMatch(each -> each.elevationM() != null && each.elevationM() != 0);
  }
}
