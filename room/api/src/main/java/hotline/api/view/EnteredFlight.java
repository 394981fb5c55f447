package hotline.api.view;

import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One of this party's flights in the terms in which it was entered: a route, or areas with one band
 * of levels, without the buffers and conversions of its volumes. Moves since then are applied to
 * its levels and times. The texts can be entered again, and then denote the same flight.
 *
 * <p>This information is private to the node. No route of the API and no connector publishes it.
 *
 * @param where the route or the area, as in the form's field; empty if the flight consists of
 *     several areas, or if its text no longer denotes the declared place
 * @param isNamed whether {@code where} names a place, rather than giving only coordinates
 * @param routeLatLng the points of a route, as alternating latitudes and longitudes in nanodegrees;
 *     empty for an area
 * @param levels the level of a route that is flown at one level; otherwise the floor and ceiling,
 *     which for a sortie are those of its lowest and its highest leg
 * @param start the departure, or the start of the activity in an area
 * @param end the arrival, or the end of the activity in an area
 * @param speed the ground speed as it was entered; null if none was
 * @param knots the ground speed that the route's length and times imply; 0 for an area or a sortie
 * @param sortie the legs of a sortie; null for any other flight
 * @param tolerances what the pilot must keep to; empty for an area, and for a route that a release
 *     up to 0.11.0 has stored without legs
 */
public record EnteredFlight(
    String where,
    boolean isNamed,
    List<Long> routeLatLng,
    List<String> levels,
    Instant start,
    Instant end,
    @Nullable String speed,
    long knots,
    @Nullable EnteredSortie sortie,
    Sentence tolerances) {
  /** Creates a flight without tolerances. */
  public EnteredFlight(
      String where,
      boolean isNamed,
      List<Long> routeLatLng,
      List<String> levels,
      Instant start,
      Instant end,
      @Nullable String speed,
      long knots,
      @Nullable EnteredSortie sortie) {
    this(where, isNamed, routeLatLng, levels, start, end, speed, knots, sortie, Sentence.EMPTY);
  }

  public boolean isRoute() {
    return !routeLatLng.isEmpty();
  }
}
