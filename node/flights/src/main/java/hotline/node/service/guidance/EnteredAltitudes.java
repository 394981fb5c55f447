package hotline.node.service.guidance;

import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedRoute;
import hotline.api.input.SortieText;
import hotline.api.request.NoticeRequest;
import hotline.flight.FlownRoute;
import hotline.flight.GridBlocks;
import hotline.flight.Sortie;
import hotline.planner.CruisingLevel;
import hotline.planner.CruisingLevel.Direction;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the cruising altitudes in the text of a flight. These are single altitudes above sea level
 * in multiples of 500 ft. The flight's volumes do not show them, because an altitude is converted
 * to a band.
 */
public final class EnteredAltitudes {
  private static final long STEP_FEET = 500;

  private EnteredAltitudes() {}

  /**
   * Returns the present altitude and the direction of each such leg or stay.
   *
   * @param raisedFeet how far moves have raised the flight since it was entered
   * @param fromUs the time before which legs are ignored
   */
  public static List<CruisingLevel> of(
      NoticeRequest.@Nullable Declare entered,
      FlownRoute flown,
      long raisedFeet,
      long fromUs,
      InputReader input) {
    Sortie sortie = flown.sortie();
    NoticeRequest.Route route = entered == null ? null : entered.route();
    try {
      if (sortie != null) {
        return ofLegs(sortie, fromUs);
      }
      if (route == null || route.level() == null || route.level().isBlank()) {
        return List.of();
      }
      return altitudeOf(route.level(), raisedFeet).stream()
          .flatMap(feet ->
              directionsOf(route, GridBlocks.spanOf(flown.volumes()), fromUs, input).stream()
                  .map(direction -> new CruisingLevel(feet, direction)))
          .toList();
    } catch (BadInput enteredUnderOlderSyntax) {
      return List.of();
    }
  }

  private static List<CruisingLevel> ofLegs(Sortie sortie, long fromUs) {
    List<SortieText.Row> rows = SortieText.parse(List.of(sortie.text())).rows();
    List<CruisingLevel> levels = new ArrayList<>();
    Position from = sortie.origin();
    for (Sortie.Leg leg : sortie.legs()) {
      Direction direction = leg.isStay() ? Direction.NONE : Direction.between(from, leg.place());
      if (leg.reference().isAltitude() && leg.endUs() > fromUs) {
        rows.get(leg.row())
            .find(SortieText.Item.LEVEL)
            .flatMap(level -> altitudeOf(level, leg.raisedFeet()))
            .ifPresent(feet -> levels.add(new CruisingLevel(feet, direction)));
      }
      from = leg.place();
    }
    return levels.stream().distinct().toList();
  }

  private static Optional<Long> altitudeOf(String level, long raisedFeet) {
    List<String> limits = SortieText.limitsOf(level);
    return limits.getFirst().equals(limits.getLast())
        ? BandReader.altitudeFeet(limits.getFirst())
            .map(feet -> feet + raisedFeet)
            .filter(feet -> feet % STEP_FEET == 0)
        : Optional.empty();
  }

  /** Returns the directions of a route's legs. There is none if a point is no longer known. */
  private static List<Direction> directionsOf(
      NoticeRequest.Route route, TimeInterval times, long fromUs, InputReader input) {
    return Typed.of(() -> TypedRoute.read(route.points(), input))
        .asOptional()
        .map(typed ->
            CruisingLevel.legsOf(pathAlong(typed, times)).stream()
                .filter(leg -> leg.getLast().timeUs() > fromUs)
                .map(leg -> Direction.between(leg.getFirst().position(), leg.getLast().position()))
                .distinct()
                .toList())
        .orElse(List.of(Direction.NONE));
  }

  private static List<PathPoint> pathAlong(TypedRoute route, TimeInterval times) {
    double usPerMm = (double) (times.endUs() - times.startUs()) / (double) route.lengthMm();
    List<PathPoint> path = new ArrayList<>();
    Position last = route.points().getFirst();
    long flownMm = 0;
    for (Position point : route.points()) {
      flownMm += last.distanceMm(point);
      path.add(new PathPoint(times.startUs() + Math.round((double) flownMm * usPerMm), point, 0));
      last = point;
    }
    return path;
  }
}
