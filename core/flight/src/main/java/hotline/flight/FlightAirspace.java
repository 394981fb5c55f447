package hotline.flight;

import hotline.airspace.Footprint;
import hotline.line.commitment.ExactVolume;
import hotline.text.BadInput;
import java.util.List;
import java.util.Optional;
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
 * @param flown where the aircraft flies, as closely as this node knows it
 */
public record FlightAirspace(List<ExactVolume> declared, FlownRoute flown, Form form) {
  /** How the declared volumes relate to the route. */
  public enum Form {
    /** The route is declared. */
    EXACT,
    /** Blocks around the route are declared. */
    BROAD,
    /** Blocks are declared, and stand in for a route that this node no longer has. */
    BROAD_WITHOUT_ROUTE
  }

  /** The airspace of a flight whose volumes this node does not have. */
  public static final FlightAirspace UNKNOWN = exact(List.of());

  public FlightAirspace {
    declared = List.copyOf(declared);
  }

  public static FlightAirspace exact(List<ExactVolume> volumes) {
    var route = new FlownRoute(volumes);
    return new FlightAirspace(route.volumes(), route, Form.EXACT);
  }

  /** Returns a broad flight as it was stored. Its route is empty if it has been lost. */
  public static FlightAirspace ofBlocks(List<ExactVolume> blocks, List<ExactVolume> route) {
    return route.isEmpty()
        ? new FlightAirspace(blocks, new FlownRoute(blocks), Form.BROAD_WITHOUT_ROUTE)
        : new FlightAirspace(blocks, new FlownRoute(route), Form.BROAD);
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
    return ofBlocks(blocks, route);
  }

  /**
   * Returns the broad flight that replaces this one when an officer enters the given volumes. If
   * they merely repeat the route or the blocks, both remain unchanged. If they are the blocks with
   * other heights or times, the route is no longer known.
   */
  public FlightAirspace amendedBroadly(List<ExactVolume> entered) {
    if (!isBroad()) {
      return ofBlocks(GridBlocks.around(entered, List.of()), entered);
    }
    List<ExactVolume> route = privateRoute().map(FlownRoute::volumes).orElse(List.of());
    if (entered.equals(route) || entered.equals(declared)) {
      return this;
    }
    boolean changesOnlyBlocks =
        footprintsOf(entered).equals(footprintsOf(declared))
            && !footprintsOf(entered).equals(footprintsOf(route));
    return ofBlocks(GridBlocks.around(entered, declared), changesOnlyBlocks ? List.of() : entered);
  }

  private static List<Footprint> footprintsOf(List<ExactVolume> volumes) {
    return volumes.stream().map(each -> each.volume().footprint()).toList();
  }

  public boolean isBroad() {
    return form != Form.EXACT;
  }

  public boolean hasLostRoute() {
    return form == Form.BROAD_WITHOUT_ROUTE;
  }

  /** Returns the route of a broad flight, or empty if the flight is exact or has lost its route. */
  public Optional<FlownRoute> privateRoute() {
    return form == Form.BROAD ? Optional.of(flown) : Optional.empty();
  }

  /**
   * Applies one change to the declared volumes and to the route. The blocks are not computed again,
   * because they would then reveal where the route lies within them.
   */
  public FlightAirspace map(UnaryOperator<List<ExactVolume>> change) {
    List<ExactVolume> changed = change.apply(declared);
    return new FlightAirspace(
        changed,
        new FlownRoute(form == Form.BROAD ? change.apply(flown.volumes()) : changed),
        form);
  }
}
