package hotline.formats;

import hotline.airspace.Position;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A route, a track or the list of waypoints of a GPX file. It holds no name or description, because
 * these often name persons.
 *
 * @param element {@code rte}, {@code trk} or {@code wpt}
 * @param segmentCount the number of parts in which a track was recorded
 * @param levels the heights that the file states in addition to the elevations
 * @param error the reason why the path cannot be used, or null
 */
public record GpxPath(
    int line,
    String element,
    List<Point> points,
    int segmentCount,
    List<StatedLevel> levels,
    @Nullable Sentence error) {
  /** A point. Its elevation can be that of the aircraft or that of the ground. */
  public record Point(Position position, @Nullable Double elevationM, @Nullable Instant time) {}

  /**
   * A height in an extension or a description.
   *
   * @param feet its readings, of which there are several if it has no unit
   * @param isRemark whether it stands in free text, where a low one may be that of the ground
   */
  public record StatedLevel(List<Double> feet, boolean isRemark) {}

  GpxPath withPoints(List<Point> next) {
    return new GpxPath(line, element, List.copyOf(next), segmentCount, levels, error);
  }

  /** Returns whether every point has an elevation. Programs write 0 throughout for none. */
  public boolean hasElevations() {
    return points.stream().allMatch(each -> each.elevationM() != null)
        && points.stream().anyMatch(each -> each.elevationM() != null && each.elevationM() != 0);
  }
}
