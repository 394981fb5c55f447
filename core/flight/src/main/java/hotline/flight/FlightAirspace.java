package hotline.flight;

import hotline.airspace.Footprint;
import hotline.line.commitment.ExactVolume;
import hotline.text.BadInput;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The airspace of one of this party's flights, as other parties may learn it and as it is flown.
 * The two are the same for an exact flight. A broad flight declares {@link GridBlocks}, and its
 * route stays on the node.
 *
 * <p>Whatever is sent to another party, or is compared with its flights, must be computed from
 * {@link #declared}. The checks that concern only this party use {@link #flown}.
 *
 * @param declared the volumes that are committed to and disclosed
 * @param route the volumes that an officer entered for a broad flight. It is empty for an exact
 *     flight, and if the route has been lost.
 */
public record FlightAirspace(List<ExactVolume> declared, boolean isBroad, List<ExactVolume> route) {
  /** The airspace of a flight whose volumes this node does not have. */
  public static final FlightAirspace UNKNOWN = exact(List.of());

  public FlightAirspace {
    declared = List.copyOf(declared);
    route = List.copyOf(route);
  }

  public static FlightAirspace exact(List<ExactVolume> volumes) {
    return new FlightAirspace(volumes, false, List.of());
  }

  /**
   * Returns a new broad flight.
   *
   * @throws BadInput if the route is near a pole, or covers too many squares
   */
  public static FlightAirspace broad(List<ExactVolume> route) {
    return UNKNOWN.amendedBroadly(route);
  }

  /**
   * Returns a broad flight whose blocks were computed earlier.
   *
   * @throws BadInput if they are not blocks around that route
   */
  public static FlightAirspace broad(List<ExactVolume> blocks, List<ExactVolume> route) {
    if (!GridBlocks.contain(blocks, route)) {
      throw new BadInput("broad.not-contained");
    }
    return new FlightAirspace(blocks, true, route);
  }

  /**
   * Returns the broad flight that replaces this one when an officer enters the given volumes. If
   * they merely repeat the route or the blocks, both remain unchanged. If they are the blocks with
   * other heights or times, the route is no longer known.
   */
  public FlightAirspace amendedBroadly(List<ExactVolume> entered) {
    if (!isBroad) {
      return new FlightAirspace(GridBlocks.around(entered, List.of()), true, entered);
    }
    if (entered.equals(route) || entered.equals(declared)) {
      return this;
    }
    boolean changesOnlyBlocks =
        footprintsOf(entered).equals(footprintsOf(declared))
            && !footprintsOf(entered).equals(footprintsOf(route));
    return new FlightAirspace(
        GridBlocks.around(entered, declared), true, changesOnlyBlocks ? List.of() : entered);
  }

  private static List<Footprint> footprintsOf(List<ExactVolume> volumes) {
    return volumes.stream().map(each -> each.volume().footprint()).toList();
  }

  /** Returns where the aircraft flies, as closely as this node knows it. */
  public List<ExactVolume> flown() {
    return route.isEmpty() ? declared : route;
  }

  public boolean hasLostRoute() {
    return isBroad && route.isEmpty();
  }

  /**
   * Applies one change to the declared volumes and to the route. The blocks are not computed again,
   * because they would then reveal where the route lies within them.
   */
  public FlightAirspace map(UnaryOperator<List<ExactVolume>> change) {
    return new FlightAirspace(
        change.apply(declared), isBroad, route.isEmpty() ? route : change.apply(route));
  }
}
