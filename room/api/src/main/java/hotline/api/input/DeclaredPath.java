package hotline.api.input;

import hotline.airspace.CorridorLine;
import hotline.airspace.FlightPath;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.TypedPathPoint;
import hotline.api.view.FlightViews;
import java.time.Instant;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import java.util.stream.IntStream;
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

  /**
   * Returns a line for each volume of a flight: its path, or the {@linkplain CorridorLine piece of
   * a corridor} at the floor of its band. The line is empty if the volume has neither.
   */
  public static List<List<Point>> centreLinesOf(List<FlightViews.Volume> volumes) {
    var line = new CorridorLine(volumes.stream().map(DeclaredPath::blockOf).toList());
    return IntStream.range(0, volumes.size())
        .mapToObj(i ->
            line.pieceOf(i)
                .map(piece ->
                    List.of(
                        pointOf(piece.times().startUs(), piece.from(), volumes.get(i)),
                        pointOf(piece.times().endUs(), piece.to(), volumes.get(i))))
                .orElseGet(() -> of(volumes.get(i))))
        .toList();
  }

  private static CorridorLine.Block blockOf(FlightViews.Volume volume) {
    List<Long> latLng = volume.outlineLatLngNanodegrees();
    int count = volume.path() == null && volume.radiusMm() == null ? latLng.size() / 2 : 0;
    return new CorridorLine.Block(
        IntStream.range(0, count)
            .mapToObj(i -> new Position(latLng.get(2 * i), latLng.get(2 * i + 1)))
            .toList(),
        new TimeInterval(
            FieldReader.toEpochMicros(volume.start()), FieldReader.toEpochMicros(volume.end())));
  }

  private static Point pointOf(long us, Position place, FlightViews.Volume volume) {
    return new Point(
        FieldReader.toInstant(us),
        place.latNanodegrees(),
        place.lngNanodegrees(),
        volume.band().toFeet(volume.band().floor()));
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
