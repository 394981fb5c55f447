package hotline.spreadsheet;

import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedDistance;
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
    Instant end) {
  private static final long CORRIDOR_LEG_MAX_MM = 400_000_000;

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
   * start of the flight to its end.
   */
  private List<NoticeRequest.Volume> volumes(InputReader input) {
    if (!route) {
      return List.of(volume(points, radius.isEmpty() ? null : radius));
    }
    List<Position> path = path(input);
    List<NoticeRequest.Volume> volumes = new ArrayList<>();
    Position from = path.getFirst();
    for (Position next : path.subList(1, path.size())) {
      while (!from.equals(next)) {
        Position to =
            from.distanceMm(next) <= CORRIDOR_LEG_MAX_MM
                ? next
                : from.toward(from.initialBearingMillidegrees(next), CORRIDOR_LEG_MAX_MM / 2);
        volumes.add(volume(corridorCorners(from, to), null));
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

  private NoticeRequest.Volume volume(List<String> outline, @Nullable String circleRadius) {
    return new NoticeRequest.Volume(
        outline, circleRadius, floor, ceiling, start.toString(), end.toString(), null);
  }
}
