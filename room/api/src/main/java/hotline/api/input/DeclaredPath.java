package hotline.api.input;

import hotline.airspace.FlightPath;
import hotline.airspace.PathPoint;
import hotline.airspace.typed.TypedPathPoint;
import hotline.api.view.FlightViews;
import java.time.Instant;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * Converts the path of a {@link FlightViews.Volume} between its text format and numbers.
 *
 * <p>A page lists hundreds of flights at every update, and needs their paths as numbers, if at all.
 * The text is therefore formatted only when it is read, and is not parsed again within the node.
 */
public final class DeclaredPath {
  private DeclaredPath() {}

  /**
   * A point of a path.
   *
   * @param feet the height above the datum of the volume
   */
  public record Point(Instant at, long latNanodegrees, long lngNanodegrees, double feet) {}

  /** Returns an unmodifiable list with a line for each point, or null if the path is null. */
  public static @Nullable List<String> toLines(@Nullable FlightPath path) {
    return path == null ? null : new Lines(path);
  }

  /** Returns the points of a volume's path, or an empty list if the volume is a block. */
  public static List<Point> of(FlightViews.Volume volume) {
    return pathPoints(volume).stream()
        .map(point ->
            new Point(
                FieldReader.toInstant(point.timeUs()),
                point.position().latNanodegrees(),
                point.position().lngNanodegrees(),
                volume.band().toFeet(point.height())))
        .toList();
  }

  static List<PathPoint> pathPoints(FlightViews.Volume volume) {
    List<String> lines = volume.path();
    if (lines == null) {
      return List.of();
    }
    if (lines instanceof Lines known) {
      return known.path.points();
    }
    long startUs = volume.start().toEpochMilli() * 1_000;
    return lines.stream()
        .map(line -> TypedPathPoint.read(line, startUs).asOptional().orElseThrow().point())
        .toList();
  }

  private static final class Lines extends AbstractList<String> implements RandomAccess {
    private final FlightPath path;

    Lines(FlightPath path) {
      this.path = path;
    }

    @Override
    public String get(int index) {
      PathPoint point = path.points().get(index);
      return TypedPathPoint.write(point.timeUs(), point.position(), path.datum(), point.height());
    }

    @Override
    public int size() {
      return path.points().size();
    }
  }
}
