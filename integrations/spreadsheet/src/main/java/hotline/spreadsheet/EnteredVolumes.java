package hotline.spreadsheet;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedPosition;
import hotline.api.input.FieldReader;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The volumes of a manually entered flight, expressed as the values of one spreadsheet row. A
 * single area, or a path at a constant level and speed, is described exactly. Other volumes are
 * replaced by an enclosing corridor or circle, so that importing the row never declares less
 * airspace than the original flight.
 *
 * @param isExact whether the description equals the volumes, instead of enclosing them
 */
record EnteredVolumes(
    List<String> points,
    boolean route,
    String radius,
    String floor,
    String ceiling,
    Instant start,
    Instant end,
    boolean isExact) {
  private static final int ROUTE_POINTS_MAX = 100;
  private static final long LEG_MIN_MM = 1_000_000;
  private static final long CORRIDOR_RADIUS_MAX_MM = 50 * TypedDistance.NAUTICAL_MILE_MM;

  /** A point counts as lying on a straight leg if it lengthens the route by at most this much. */
  private static final long COLLINEAR_TOLERANCE_MM = 3;

  private static final long SCHEDULE_TOLERANCE_US = 1_000_000;

  /** Converts volumes to the values of a row. Returns empty if their height references differ. */
  static Optional<EnteredVolumes> describe(List<FlightViews.Volume> volumes, InputReader input) {
    if (volumes.stream().map(each -> each.band().datum()).distinct().count() != 1) {
      return Optional.empty();
    }
    if (volumes.size() == 1 && volumes.getFirst().path() == null) {
      NoticeRequest.Volume area = FieldReader.toExactRequestVolume(volumes.getFirst());
      return Optional.of(
          withHeightsAndTimesOf(
              volumes, area.outline(), Objects.requireNonNullElse(area.radius(), ""), true));
    }
    return describePath(volumes, input).or(() -> Optional.of(enclose(volumes, input)));
  }

  private static Optional<EnteredVolumes> describePath(
      List<FlightViews.Volume> volumes, InputReader input) {
    List<PathPoint> path = new ArrayList<>();
    for (FlightViews.Volume volume : volumes) {
      List<String> lines = volume.path();
      if (lines == null) {
        return Optional.empty();
      }
      lines.forEach(line -> path.add(input.pathPoint(line, input.nowUs()).point()));
    }
    List<Position> turns = turningPoints(path);
    if (turns.size() < 2 || turns.size() > ROUTE_POINTS_MAX || !hasConstantLevelAndSpeed(path)) {
      return Optional.empty();
    }
    for (int i = 1; i < turns.size(); i++) {
      if (turns.get(i - 1).distanceMm(turns.get(i)) < LEG_MIN_MM) {
        return Optional.empty();
      }
    }
    String level =
        FieldReader.formatLevel(volumes.getFirst().band().datum(), path.getFirst().height());
    return Optional.of(
        new EnteredVolumes(
            turns.stream().map(TypedPosition::write).toList(),
            true,
            "",
            level,
            level,
            Instant.ofEpochSecond(Math.floorDiv(path.getFirst().timeUs(), 1_000_000)),
            Instant.ofEpochSecond(Math.ceilDiv(path.getLast().timeUs(), 1_000_000)),
            true));
  }

  /** Returns the ends and turning points of a path, omitting the points along straight legs. */
  private static List<Position> turningPoints(List<PathPoint> path) {
    List<Position> turns = new ArrayList<>();
    for (PathPoint point : path) {
      Position next = point.position();
      if (turns.size() > 1) {
        Position before = turns.get(turns.size() - 2);
        long viaLastMm = before.distanceMm(turns.getLast()) + turns.getLast().distanceMm(next);
        if (viaLastMm - before.distanceMm(next) <= COLLINEAR_TOLERANCE_MM) {
          turns.removeLast();
        }
      }
      turns.add(next);
    }
    return turns;
  }

  private static boolean hasConstantLevelAndSpeed(List<PathPoint> path) {
    long[] flownMm = new long[path.size()];
    for (int i = 1; i < path.size(); i++) {
      flownMm[i] = flownMm[i - 1] + path.get(i - 1).position().distanceMm(path.get(i).position());
    }
    PathPoint first = path.getFirst();
    double usPerMm =
        (double) (path.getLast().timeUs() - first.timeUs())
            / (double) Math.max(1, flownMm[path.size() - 1]);
    for (int i = 1; i < path.size(); i++) {
      long expectedUs = first.timeUs() + Math.round(usPerMm * (double) flownMm[i]);
      if (path.get(i).height() != first.height()
          || Math.abs(path.get(i).timeUs() - expectedUs) > SCHEDULE_TOLERANCE_US) {
        return false;
      }
    }
    return true;
  }

  /** Returns a corridor through the centres of the volumes or, if that is too wide, one circle. */
  private static EnteredVolumes enclose(List<FlightViews.Volume> volumes, InputReader input) {
    List<Circle> circles =
        volumes.stream()
            .map(FieldReader::toExactRequestVolume)
            .map(each -> enclosingCircle(input.footprint(each.outline(), each.radius())))
            .toList();
    List<Position> centres = new ArrayList<>();
    long radiusMm = 0;
    for (Circle circle : circles) {
      if (centres.isEmpty() || centres.getLast().distanceMm(circle.centre()) >= LEG_MIN_MM) {
        centres.add(circle.centre());
      }
      radiusMm = Math.max(radiusMm, reachMm(centres.getLast(), circle));
    }
    if (radiusMm > CORRIDOR_RADIUS_MAX_MM || centres.size() > ROUTE_POINTS_MAX) {
      Position middle = approximateCentreOf(centres);
      centres = List.of(middle);
      radiusMm = circles.stream().mapToLong(each -> reachMm(middle, each)).max().orElseThrow();
    }
    long tenthsOfMiles = Math.ceilDiv(radiusMm, TypedDistance.NAUTICAL_MILE_MM / 10);
    return withHeightsAndTimesOf(
        volumes,
        centres.stream().map(TypedPosition::write).toList(),
        BigDecimal.valueOf(tenthsOfMiles, 1) + " NM",
        false);
  }

  private static long reachMm(Position from, Circle circle) {
    return from.distanceMm(circle.centre()) + circle.radiusMm();
  }

  private static Circle enclosingCircle(Footprint footprint) {
    return switch (footprint) {
      case Circle circle -> circle;
      case Outline outline -> {
        Position middle = approximateCentreOf(outline.vertices());
        long radiusMm = middle.distanceMm(farthestFrom(middle, outline.vertices()));
        yield new Circle(middle, Math.min(radiusMm, Circle.RADIUS_MAX_MM));
      }
    };
  }

  /** Approximates the centre of some positions as the midpoint of two that are far apart. */
  private static Position approximateCentreOf(List<Position> positions) {
    Position first = farthestFrom(positions.getFirst(), positions);
    Position second = farthestFrom(first, positions);
    return first.toward(first.initialBearingMillidegrees(second), first.distanceMm(second) / 2);
  }

  private static Position farthestFrom(Position from, List<Position> positions) {
    return positions.stream().max(Comparator.comparingLong(from::distanceMm)).orElseThrow();
  }

  /**
   * Returns row values that have the given points and radius, and whose heights and times cover all
   * the volumes.
   */
  private static EnteredVolumes withHeightsAndTimesOf(
      List<FlightViews.Volume> volumes, List<String> points, String radius, boolean isExact) {
    Datum datum = volumes.getFirst().band().datum();
    long floor = volumes.stream().mapToLong(each -> each.band().floor()).min().orElseThrow();
    long ceiling = volumes.stream().mapToLong(each -> each.band().ceiling()).max().orElseThrow();
    List<Instant> times =
        volumes.stream().flatMap(each -> Stream.of(each.start(), each.end())).sorted().toList();
    return new EnteredVolumes(
        points,
        points.size() > 1 && !isExact,
        radius,
        FieldReader.formatLevel(datum, floor),
        FieldReader.formatLevel(datum, ceiling),
        times.getFirst().truncatedTo(ChronoUnit.SECONDS),
        times.getLast().plusNanos(999_999_999).truncatedTo(ChronoUnit.SECONDS),
        isExact);
  }
}
