package hotline.airspace;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recovers the centre line of a route that has a width, and is therefore declared as blocks.
 *
 * <p>Each such block is drawn around a straight piece of a leg, and has the margin of time at both
 * ends. Two consecutive blocks thus show the direction of flight, and the middle of their overlap
 * is the planned time at which the aircraft passes from one to the other. This needs only the
 * volumes, so it also works for those that another party has disclosed.
 *
 * <p>The line says where the aircraft is expected. It may be anywhere in its blocks, so the line
 * must never decide whether two flights conflict.
 */
public final class CorridorLine {
  /** How far apart the ends of two consecutive pieces may seem to be. */
  private static final long JOINT_MAX_MM = 100_000;

  /** The corners of a piece lie 2 % beyond its half width; see {@link Outline#around}. */
  private static final double CORNER_EXCESS_MAX = 0.03;

  /**
   * One volume of a flight.
   *
   * @param corners the corners of its outline, or none if it is a circle or has a path
   */
  public record Block(List<Position> corners, TimeInterval times) {}

  /** The straight piece of a leg around which a block is drawn, with its planned times. */
  public record Piece(Position from, Position to, TimeInterval times) {}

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

  private final List<Block> blocks;
  private final List<@Nullable Axis> axes = new ArrayList<>();
  private final @Nullable Joint[] entries;
  private final @Nullable Joint[] exits;

  /** Examines some volumes of one flight, which must be in their declared order. */
  public CorridorLine(List<Block> declared) {
    blocks = List.copyOf(declared);
    blocks.forEach(each -> axes.add(axisOf(each.corners)));
    entries = new Joint[blocks.size()];
    exits = new Joint[blocks.size()];
    for (int i = 1; i < blocks.size(); i++) {
      int previous = isTurn(i - 1) ? i - 2 : i - 1;
      entries[i] = jointOf(previous, i);
      if (entries[i] != null) {
        exits[previous] = entries[i];
      }
    }
  }

  /** Returns whether a volume contains the turn between the two around it. */
  public boolean isTurn(int index) {
    return index > 0
        && index + 1 < blocks.size()
        && blocks.get(index).corners.isEmpty()
        && timesOf(index).startUs() == timesOf(index + 1).startUs();
  }

  /** Returns how far a volume reaches to each side of its recovered line, or 0 if it has none. */
  public long halfWidthMm(int index) {
    Axis axis = axes.get(index);
    return axis == null ? 0 : axis.halfWidthMm;
  }

  private TimeInterval timesOf(int index) {
    return blocks.get(index).times;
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

  /**
   * Returns the piece of a volume. The result is empty for an area, and for a piece that joins no
   * other, because its direction is unknown.
   */
  public Optional<Piece> pieceOf(int index) {
    Axis axis = axes.get(index);
    Joint entry = entries[index];
    Joint exit = exits[index];
    Joint known = entry != null ? entry : exit;
    if (axis == null || known == null) {
      return Optional.empty();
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
        ? Optional.empty()
        : Optional.of(new Piece(from, to, new TimeInterval(startUs, endUs)));
  }

  private static boolean isSame(Position one, Position other) {
    return one.distanceMm(other) <= JOINT_MAX_MM;
  }

  /** Returns the axis of an outline, or null if that is not drawn around a straight line. */
  private static @Nullable Axis axisOf(List<Position> corners) {
    if (corners.isEmpty()) {
      return null;
    }
    Position origin = corners.getFirst();
    List<Offset> ring = corners.stream().map(each -> offsetOf(each, origin)).toList();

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
