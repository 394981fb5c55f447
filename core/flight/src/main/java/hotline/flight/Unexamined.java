package hotline.flight;

import hotline.flight.KnownTraffic.Finding;
import java.util.List;

/**
 * What a check of one flight could not examine. The flight may be called clear only if this is
 * empty.
 *
 * @param flights the flights nearby whose volumes are not all known, as findings of the kind {@link
 *     KnownTraffic.Kind#UNKNOWN}
 */
public record Unexamined(List<Finding> flights, List<BlindSpot> blindSpots) {
  public Unexamined {
    flights = List.copyOf(flights);
    blindSpots = List.copyOf(blindSpots);
  }

  public boolean isEmpty() {
    return flights.isEmpty() && blindSpots.isEmpty();
  }

  /** Returns whether the flight enters a suspension, in which flights cannot be declared. */
  public boolean isSuspended() {
    return blindSpots.contains(BlindSpot.SUSPENSION);
  }

  /**
   * Returns what is unexamined apart from a suspension. That decides whether a declared flight may
   * take off or move out of a conflict, because the rules can accept both during a suspension.
   */
  public Unexamined apartFromSuspension() {
    return new Unexamined(
        flights, blindSpots.stream().filter(each -> !each.equals(BlindSpot.SUSPENSION)).toList());
  }

  /**
   * Returns what remains unexamined along the route of a broad flight. An answer about the blocks
   * covers every route inside them, although the cells of the route's surroundings may reach beyond
   * it.
   */
  public Unexamined within(Unexamined blocks) {
    return new Unexamined(flights.stream().filter(blocks.flights::contains).toList(), blindSpots);
  }
}
