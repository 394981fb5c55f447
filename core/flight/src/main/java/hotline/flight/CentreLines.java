package hotline.flight;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Ellipsoid;
import hotline.airspace.FlightPath;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.line.commitment.ExactVolume;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recovers the centre line of a route that has a width, and is therefore declared as blocks.
 *
 * <p>{@link SortieBuilder} draws each such block around a straight piece of a leg, and gives it the
 * margin of time at both ends. Two consecutive blocks thus show the direction of flight, and the
 * middle of their overlap is the planned time at which the aircraft passes from one to the other.
 * This needs only the volumes, so it also works for those that another party has disclosed.
 *
 * <p>The line says where the aircraft is expected. It may be anywhere in its blocks, so the line
 * must never decide whether two flights conflict.
 */
public final class CentreLines {
  /** How far apart the ends of two consecutive pieces may seem to be. */
  private static final long JOINT_MAX_MM = 100_000;

  /** The corners of a piece lie 2 % beyond its half width; see {@link Outline#around}. */
  private static final double CORNER_EXCESS_MAX = 0.03;

  /** The straight line around which an outline is drawn. It has no direction. */
  private record Axis(Position one, Position other, long lengthMm, long halfWidthMm) {
    /** Returns the ends that this axis has in common with another. */
    List<Position> jointsWith(Axis next) {
      return Stream.of(one, other)
          .filter(each -> isSame(each, next.one) || isSame(each, next.other))
          .toList();
    }

    Position endOpposite(Position end) {
      return isSame(end, one) ? other : one;
    }
  }

  /** The planned passage from one piece to the next, with the time that a millimetre takes. */
  private record Joint(Position place, long timeUs, double usPerMm) {}

  /** A place in metres east and north of some origin. */
  private record Offset(double x, double y) {}

  private final List<ExactVolume> volumes;
  private final List<@Nullable Axis> axes = new ArrayList<>();
  private final @Nullable Joint[] entries;
  private final @Nullable Joint[] exits;

  /** The indexes of the blocks that contain the turn between two pieces. */
  private final Set<Integer> corners = new HashSet<>();

  /** Examines some volumes of one flight, which must be in their declared order. */
  public CentreLines(Collection<ExactVolume> declared) {
    volumes = List.copyOf(declared);
    volumes.forEach(
        each -> axes.add(each.path() == null ? axisOf(each.volume().footprint()) : null));
    entries = new Joint[volumes.size()];
    exits = new Joint[volumes.size()];
    for (int i = 1; i < volumes.size(); i++) {
      boolean followsCorner =
          i > 1
              && volumes.get(i - 1).volume().footprint() instanceof Circle
              && timesOf(i - 1).startUs() == timesOf(i).startUs();
      if (followsCorner) {
        corners.add(i - 1);
      }
      int previous = followsCorner ? i - 2 : i - 1;
      entries[i] = jointOf(previous, i);
      if (entries[i] != null) {
        exits[previous] = entries[i];
      }
    }
  }

  /**
   * Returns the volumes, in which each piece of a leg at one flight level has its centre line as a
   * path. A piece whose neighbours are not known stays a block, because its direction is unknown.
   */
  public List<ExactVolume> withPaths() {
    return IntStream.range(0, volumes.size()).mapToObj(this::withPath).toList();
  }

  /** Returns whether the volumes are only level legs and the turns between them. */
  public boolean areOnlyLegs() {
    return !volumes.isEmpty()
        && IntStream.range(0, volumes.size())
            .allMatch(i -> corners.contains(i) || withPath(i).path() != null);
  }

  /** Returns how far a volume reaches to each side of its recovered line, or 0 if it has none. */
  public long halfWidthMm(int index) {
    Axis axis = axes.get(index);
    return axis == null ? 0 : axis.halfWidthMm;
  }

  private TimeInterval timesOf(int index) {
    return volumes.get(index).volume().times();
  }

  private @Nullable Joint jointOf(int first, int second) {
    Axis from = axes.get(first);
    Axis to = axes.get(second);
    if (from == null || to == null) {
      return null;
    }
    List<Position> places = from.jointsWith(to);
    long startsUs = timesOf(second).startUs() - timesOf(first).startUs();
    long endsUs = timesOf(second).endUs() - timesOf(first).endUs();
    if (places.size() != 1
        || startsUs <= 0
        || endsUs <= 0
        || timesOf(second).startUs() > timesOf(first).endUs()) {
      return null;
    }
    // A growing margin brings the starts closer together by as much as it moves the ends apart.
    return new Joint(
        places.getFirst(),
        (timesOf(first).endUs() + timesOf(second).startUs()) / 2,
        ((double) startsUs / (double) from.lengthMm() + (double) endsUs / (double) to.lengthMm())
            / 2);
  }

  private ExactVolume withPath(int index) {
    ExactVolume block = volumes.get(index);
    HeightBand band = block.volume().heights();
    Axis axis = axes.get(index);
    Joint entry = entries[index];
    Joint exit = exits[index];
    Joint known = entry != null ? entry : exit;
    if (axis == null
        || known == null
        || band.datum() != Datum.STANDARD_PRESSURE
        || band.ceiling() - band.floor() > 1) {
      return block;
    }
    long durationUs = Math.round(known.usPerMm * (double) axis.lengthMm());
    Position far = axis.endOpposite(known.place);
    long startUs =
        entry != null
            ? entry.timeUs
            : Math.max(timesOf(index).startUs(), known.timeUs - durationUs);
    long endUs =
        exit != null ? exit.timeUs : Math.min(timesOf(index).endUs(), known.timeUs + durationUs);
    Position from = entry != null ? entry.place : far;
    Position to = exit != null ? exit.place : far;
    return startUs >= endUs || isSame(from, to)
        ? block
        : new ExactVolume(
            block.volume(),
            new FlightPath(
                List.of(
                    new PathPoint(startUs, from, band.floor()),
                    new PathPoint(endUs, to, band.floor())),
                band.datum()));
  }

  private static boolean isSame(Position one, Position other) {
    return one.distanceMm(other) <= JOINT_MAX_MM;
  }

  /** Returns the axis of a footprint, or null if that is not drawn around a straight line. */
  private static @Nullable Axis axisOf(Footprint footprint) {
    if (!(footprint instanceof Outline outline)) {
      return null;
    }
    Position origin = outline.vertices().getFirst();
    List<Offset> ring = outline.vertices().stream().map(each -> offsetOf(each, origin)).toList();

    // The longest side is parallel to the axis.
    Offset side = new Offset(0, 0);
    for (int i = 0; i < ring.size(); i++) {
      Offset next = ring.get((i + 1) % ring.size());
      var each = new Offset(next.x - ring.get(i).x, next.y - ring.get(i).y);
      side = Math.hypot(each.x, each.y) > Math.hypot(side.x, side.y) ? each : side;
    }
    double angle = Math.atan2(side.y, side.x);
    List<Offset> aligned = ring.stream().map(each -> rotated(each, -angle)).toList();
    var along = aligned.stream().mapToDouble(Offset::x).summaryStatistics();
    var across = aligned.stream().mapToDouble(Offset::y).summaryStatistics();
    double halfM = (across.getMax() - across.getMin()) / 2;
    var one = new Offset(along.getMin() + halfM, across.getMin() + halfM);
    var other = new Offset(along.getMax() - halfM, one.y);
    boolean isRounded =
        (other.x - one.x) * 1e3 > 2 * JOINT_MAX_MM
            && aligned.stream()
                .mapToDouble(
                    each -> Math.hypot(each.x - Math.clamp(each.x, one.x, other.x), each.y - one.y))
                .allMatch(metres -> Math.abs(metres - halfM) <= CORNER_EXCESS_MAX * halfM);
    return isRounded
        ? new Axis(
            positionOf(rotated(one, angle), origin),
            positionOf(rotated(other, angle), origin),
            Math.round((other.x - one.x) * 1e3),
            Math.round(halfM * 1e3))
        : null;
  }

  /** Projects a place onto the plane that touches the earth at an origin nearby. */
  private static Offset offsetOf(Position place, Position origin) {
    double lat = origin.latNanodegrees() / 1e9;
    double[] from = Ellipsoid.ecef(lat, 0);
    double[] to =
        Ellipsoid.ecef(
            place.latNanodegrees() / 1e9, (place.lngNanodegrees() - origin.lngNanodegrees()) / 1e9);
    var meridian = new Offset(to[0] - from[0], to[2] - from[2]);
    return new Offset(to[1], rotated(meridian, -Math.toRadians(lat)).y);
  }

  private static Position positionOf(Offset offset, Position origin) {
    return origin.toward(
        Math.round(Math.toDegrees(Math.atan2(offset.x, offset.y)) * 1e3),
        Math.round(Math.hypot(offset.x, offset.y) * 1e3));
  }

  private static Offset rotated(Offset offset, double radians) {
    double cos = Math.cos(radians);
    double sin = Math.sin(radians);
    return new Offset(offset.x * cos - offset.y * sin, offset.x * sin + offset.y * cos);
  }
}
