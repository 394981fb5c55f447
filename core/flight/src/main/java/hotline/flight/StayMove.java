package hotline.flight;

import hotline.airspace.Position;
import hotline.airspace.typed.EarthSurface;
import hotline.airspace.typed.TypedDistance;
import hotline.flight.Sortie.Leg;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A sideways move of a stay in the air, together with the legs that lead to and from it.
 *
 * @param firstRow the first entry of the sortie's text at the place of the stay
 * @param lastRow the last entry there
 * @param entered the place that the officer has entered
 * @param from the present place
 */
public record StayMove(int firstRow, int lastRow, Position entered, Position from, Position to) {
  /** How far a stay may be from its entered place. */
  public static final long DISTANCE_MAX_MM = 20 * TypedDistance.NAUTICAL_MILE_MM;

  /** A new place is rounded to a thousandth of a degree, so that it can be read out. */
  private static final long PLACE_STEP_NANODEGREES = 1_000_000;

  private static final long ROUNDING_MAX_MM = 80_000;
  private static final int DIRECTIONS = 8;

  /**
   * Returns the moves that a plan tries: in eight directions, by the greatest distance and by half
   * of it, and back to the entered place. A stay at a base, or at either end of the route, has
   * none.
   */
  public static List<StayMove> candidatesOf(Sortie sortie) {
    List<Leg> legs = sortie.legs();
    List<StayMove> moves = new ArrayList<>();
    for (int stay : sortie.airborneStays()) {
      int next = stay;
      while (next < legs.size() && legs.get(next).isStay() && !legs.get(next).isOnGround()) {
        next++;
      }
      if (stay == 0
          || legs.get(stay - 1).isStay()
          || next == legs.size()
          || legs.get(next).isStay()) {
        continue;
      }
      int firstRow = legs.get(stay - 1).row();
      Position from = legs.get(stay).place();
      Position entered =
          sortie.movedStays().stream()
              .filter(each -> each.row() == firstRow)
              .map(Sortie.MovedStay::entered)
              .findFirst()
              .orElse(from);
      for (Position to : placesAround(entered)) {
        if (!to.equals(from)) {
          moves.add(new StayMove(firstRow, legs.get(next - 1).row(), entered, from, to));
        }
      }
    }
    return moves;
  }

  private static List<Position> placesAround(Position entered) {
    List<Position> places = new ArrayList<>(List.of(entered));
    for (long distanceMm : new long[] {DISTANCE_MAX_MM / 2, DISTANCE_MAX_MM - ROUNDING_MAX_MM}) {
      for (int i = 0; i < DIRECTIONS; i++) {
        Position exact = entered.toward(i * 360_000L / DIRECTIONS, distanceMm);
        long lat = rounded(exact.latNanodegrees());
        long lng = rounded(exact.lngNanodegrees());
        if (Position.check(lat, lng).isEmpty()) {
          places.add(new Position(lat, lng));
        }
      }
    }
    return places;
  }

  private static long rounded(long nanodegrees) {
    return Math.floorDiv(nanodegrees + PLACE_STEP_NANODEGREES / 2, PLACE_STEP_NANODEGREES)
        * PLACE_STEP_NANODEGREES;
  }

  /** Returns the stays of a sortie that are not at their entered places after this move. */
  public List<Sortie.MovedStay> movedStaysAfter(Sortie sortie) {
    return Stream.concat(
            sortie.movedStays().stream().filter(each -> each.row() != firstRow),
            Stream.of(new Sortie.MovedStay(firstRow, entered)).filter(_ -> !to.equals(entered)))
        .toList();
  }

  /** Returns whether the stay and both adjoining legs of a rebuilt route are clear of terrain. */
  public boolean clearsTerrain(
      FlownRoute rebuilt, @Nullable EarthSurface earth, long datumMarginFeet) {
    List<Leg> legs = Objects.requireNonNull(rebuilt.sortie()).legs();
    return TerrainCheck.of(rebuilt, earth, datumMarginFeet)
        .clears(leg -> legs.get(leg).row() >= firstRow && legs.get(leg).row() <= lastRow + 1);
  }
}
