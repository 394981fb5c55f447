package hotline.spreadsheet;

import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedHeight;
import hotline.airspace.typed.TypedPosition;
import hotline.airspace.typed.TypedRoute;
import hotline.api.input.SortieText;
import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredFlight;
import hotline.text.BadInput;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The flight that one spreadsheet row describes. The node stores this record as JSON, so its
 * components must not be renamed.
 *
 * @param ref identifies the flight within {@code date}; empty if the sheet has no such column
 * @param points the centre or corners of an area, the points of a route, or the text of a sortie
 * @param radius the radius of a circle, or half the width of a corridor; otherwise empty
 * @param ceiling equal to {@code floor} for a route at one level
 * @param sheet identifies the sheet with all its revisions. Only a stored row has it, and not even
 *     that if it comes from another source or from a release up to 0.11.0
 */
public record FlightRow(
    String ref,
    LocalDate date,
    String label,
    String category,
    List<String> points,
    boolean route,
    String radius,
    String floor,
    String ceiling,
    Instant start,
    Instant end,
    @Nullable String sheet) {
  private static final long CORRIDOR_LEG_MAX_MM = 400_000_000;

  /** The least gradient of a departure procedure, which is also shallower than a usual descent. */
  private static final double CLIMB_FEET_PER_NM = 200;

  private static final double CLIMB_MIN_NM = 15;

  FlightRow(
      String ref,
      LocalDate date,
      String label,
      String category,
      List<String> points,
      boolean route,
      String radius,
      String floor,
      String ceiling,
      Instant start,
      Instant end) {
    this(ref, date, label, category, points, route, radius, floor, ceiling, start, end, null);
  }

  FlightRow inSheet(@Nullable String id) {
    return new FlightRow(
        ref, date, label, category, points, route, radius, floor, ceiling, start, end, id);
  }

  /** Returns the row of the same sortie in other words. */
  FlightRow withText(String text) {
    return new FlightRow(
        ref, date, label, category, List.of(text), route, radius, floor, ceiling, start, end);
  }

  /** Returns a call sign without the differences that typing it twice can produce. */
  static String comparable(String label) {
    return label.replaceAll("[\\s-]", "").toUpperCase(Locale.ROOT);
  }

  boolean isPlainRoute() {
    return route && radius.isEmpty() && !hasSortieText();
  }

  /** Returns the number of legs between stops on the ground. */
  long legCount() {
    return !hasSortieText()
        ? 1
        : 1
            + SortieText.parse(points).rows().reversed().stream()
                .skip(1)
                .filter(each -> each.find(SortieText.Item.LAND).isPresent())
                .count();
  }

  /** Returns the points of a stored route, or none if one of its names is no longer known. */
  List<Position> findPath(InputReader input) {
    return Typed.of(() -> path(input)).asOptional().orElse(List.of());
  }

  /** Returns the row of a sortie, whose floor, ceiling and end follow from its text. */
  static FlightRow ofSortie(
      String ref, LocalDate date, String label, String category, EnteredFlight sortie) {
    return new FlightRow(
        ref,
        date,
        label,
        category,
        List.of(sortie.where()),
        true,
        "",
        sortie.levels().getFirst(),
        sortie.levels().getLast(),
        sortie.start().truncatedTo(ChronoUnit.SECONDS),
        sortie.end().truncatedTo(ChronoUnit.SECONDS));
  }

  boolean hasSortieText() {
    return SortieText.isSortie(points);
  }

  /** Returns the points of a route or a sortie. */
  List<Position> path(InputReader input) {
    return hasSortieText()
        ? SortieText.parse(points).positions(input)
        : TypedRoute.read(points, input).points();
  }

  /**
   * Returns a comparison key, which is equal for rows that differ only in their ref or plan date.
   */
  String content() {
    return (hasSortieText()
            ? List.of(label, category, points, start)
            : List.of(label, category, points, route, radius, floor, ceiling, start, end))
        .toString()
        .replaceAll("\\s", "")
        .toUpperCase(Locale.ROOT);
  }

  boolean overlaps(Instant otherStart, Instant otherEnd) {
    return start.isBefore(otherEnd) && otherStart.isBefore(end);
  }

  /** Returns the request that declares this flight, or that amends {@code amended}. */
  NoticeRequest.Declare toRequest(InputReader input, @Nullable DeclaredFlight amended) {
    boolean isPath = route && radius.isEmpty();
    return NoticeRequest.Declare.builder(category)
        .entity(amended == null ? null : amended.entity())
        .label(label.isEmpty() && amended == null ? null : label)
        .volumes(isPath ? List.of() : volumes(input))
        .release(amended == null ? null : amended.release())
        .version(amended == null ? null : amended.version())
        .route(isPath ? toRoute() : null)
        .build();
  }

  NoticeRequest.Route toRoute() {
    return hasSortieText()
        ? new NoticeRequest.Route(points, null, null, null, start.toString(), null, null)
        : new NoticeRequest.Route(
            points, null, floor, ceiling, start.toString(), end.toString(), null);
  }

  /**
   * Returns one volume for an area, or one for each leg of a corridor. Every volume lasts from the
   * start of the flight to its end. Near an end at an airfield, a corridor also reaches the ground.
   */
  private List<NoticeRequest.Volume> volumes(InputReader input) {
    if (!route) {
      return List.of(volume(points, radius.isEmpty() ? null : radius, floor));
    }
    List<Position> path = path(input);
    List<NoticeRequest.Volume> volumes = corridor(path, Long.MAX_VALUE, floor);
    double feet = NominalBand.of(floor).map(NominalBand::floorFeet).orElse(0.0);
    long climbMm =
        Math.round(
            TypedDistance.NAUTICAL_MILE_MM * Math.max(CLIMB_MIN_NM, feet / CLIMB_FEET_PER_NM));
    for (List<Position> outward : List.of(path, path.reversed())) {
      if (!TypedHeight.isSurface(floor) && input.isAirfield(outward.getFirst())) {
        volumes.addAll(corridor(outward, climbMm, "GND"));
      }
    }
    return volumes;
  }

  /** Returns the volumes along the first part of a path, from a floor up to the ceiling. */
  private List<NoticeRequest.Volume> corridor(List<Position> path, long lengthMm, String lower) {
    List<NoticeRequest.Volume> volumes = new ArrayList<>();
    Position from = path.getFirst();
    long leftMm = lengthMm;
    for (Position next : path.subList(1, path.size())) {
      while (!from.equals(next) && leftMm > TypedDistance.NAUTICAL_MILE_MM) {
        Position to =
            from.distanceMm(next) <= Math.min(leftMm, CORRIDOR_LEG_MAX_MM)
                ? next
                : from.toward(
                    from.initialBearingMillidegrees(next),
                    Math.min(leftMm, CORRIDOR_LEG_MAX_MM / 2));
        volumes.add(volume(corridorCorners(from, to), null, lower));
        leftMm -= from.distanceMm(to);
        from = to;
      }
    }
    return volumes;
  }

  private List<String> corridorCorners(Position from, Position to) {
    long radiusMm = TypedDistance.mm(radius);
    try {
      return Outline.around(List.of(from, to), radiusMm).vertices().stream()
          .map(TypedPosition::write)
          .toList();
    } catch (IllegalArgumentException e) {
      throw new BadInput("import.leg");
    }
  }

  private NoticeRequest.Volume volume(
      List<String> outline, @Nullable String circleRadius, String lower) {
    return new NoticeRequest.Volume(
        outline, circleRadius, lower, ceiling, start.toString(), end.toString(), null);
  }
}
