package hotline.flight;

import hotline.airspace.Footprint;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.commitment.DeclaredVolumes;
import hotline.line.commitment.ExactVolume;
import hotline.planner.Displacement;
import hotline.planner.LevelChange;
import hotline.text.BadInput;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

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
 * @param localShiftUs by how much this node alone has shifted the route of a broad flight within
 *     its blocks. It is included in {@code flown}.
 */
public record FlightAirspace(
    DeclaredVolumes declared, FlownRoute flown, Form form, long localShiftUs) {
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

  private FlightAirspace(
      List<ExactVolume> declared, FlownRoute flown, Form form, long localShiftUs) {
    this(DeclaredVolumes.forDisclosure(declared), flown, form, localShiftUs);
  }

  private FlightAirspace(List<ExactVolume> declared, FlownRoute flown, Form form) {
    this(declared, flown, form, 0);
  }

  public static FlightAirspace exact(List<ExactVolume> volumes) {
    return exact(FlownRoute.of(volumes));
  }

  /** Returns a flight that declares its route, so that other parties can obtain it. */
  public static FlightAirspace exact(FlownRoute route) {
    return new FlightAirspace(route.volumes(), route, Form.EXACT);
  }

  /** Returns a broad flight as it was stored. Its route is empty if it has been lost. */
  public static FlightAirspace ofBlocks(List<ExactVolume> blocks, List<ExactVolume> route) {
    return route.isEmpty()
        ? new FlightAirspace(blocks, FlownRoute.of(blocks), Form.BROAD_WITHOUT_ROUTE)
        : new FlightAirspace(blocks, FlownRoute.of(route), Form.BROAD);
  }

  /**
   * Returns a new broad flight.
   *
   * @throws BadInput if the route is near a pole, or covers too many squares
   */
  public static FlightAirspace broad(List<ExactVolume> route) {
    return broad(FlownRoute.of(route));
  }

  /** Works like {@link #broad(List)}. The blocks of a sortie have the levels of their squares. */
  public static FlightAirspace broad(FlownRoute route) {
    return UNKNOWN.amendedBroadly(route);
  }

  /**
   * Returns a broad flight whose blocks were computed earlier.
   *
   * @throws BadInput if they are not blocks around that route
   */
  public static FlightAirspace broad(List<ExactVolume> blocks, List<ExactVolume> route) {
    return broad(blocks, FlownRoute.of(route));
  }

  /** Works like {@link #broad(List, List)}, and keeps the legs of a sortie. */
  public static FlightAirspace broad(List<ExactVolume> blocks, FlownRoute route) {
    if (!GridBlocks.contain(blocks, route)) {
      throw new BadInput("broad.not-contained");
    }
    return route.volumes().isEmpty()
        ? ofBlocks(blocks, List.of())
        : new FlightAirspace(blocks, route, Form.BROAD);
  }

  /**
   * Returns the broad flight that replaces this one when an officer enters the given volumes. If
   * they merely repeat the route or the blocks, both remain unchanged. If they are the blocks with
   * other heights or times, the route is no longer known.
   */
  public FlightAirspace amendedBroadly(FlownRoute next) {
    List<ExactVolume> entered = next.volumes();
    Sortie sortie = next.sortie();
    if (sortie != null) {
      return new FlightAirspace(blocksAround(sortie, next), next, Form.BROAD);
    }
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

  /** Keeps the present blocks of a sortie whose time alone changes, apart from their period. */
  private List<ExactVolume> blocksAround(Sortie sortie, FlownRoute next) {
    TimeInterval period = GridBlocks.periodAround(next.volumes(), isBroad() ? declared : List.of());
    Sortie earlier = isBroad() ? flown.sortie() : null;
    boolean isOnlyRetimed =
        earlier != null
            && earlier.assumptions().equals(sortie.assumptions())
            && flown
                .shifted(sortie.startUs() - earlier.startUs())
                .filter(retimed -> retimed.volumes().equals(next.volumes()))
                .isPresent();
    return isOnlyRetimed ? blocksDuring(period) : SortieBlocks.around(sortie, period);
  }

  private List<ExactVolume> blocksDuring(TimeInterval period) {
    return declared.stream()
        .map(each ->
            new ExactVolume(
                new Volume(each.volume().footprint(), each.volume().heights(), period), null))
        .toList();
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
   * Returns the rate of climb or descent that is assumed when the level changes in flight. Other
   * parties could infer it from the duration of the added blocks, so every slow broad sortie uses
   * the same lowest rate.
   */
  long slowestFeetPerMinute() {
    Sortie sortie = flown.sortie();
    long rate =
        sortie == null ? LevelChange.FEET_PER_MINUTE : sortie.assumptions().slowestFeetPerMinute();
    return isBroad() && rate < LevelChange.FEET_PER_MINUTE
        ? SortieBuilder.FEET_PER_MINUTE_MIN
        : rate;
  }

  /**
   * Returns whether the flight is a sortie with blocks, to which the rule of {@link OwnPair}
   * applies. One that has only paths keeps its shape in a move, and is compared by its paths.
   */
  public boolean isSortieWithBlocks() {
    return flown.sortie() != null && flown.volumes().stream().anyMatch(it -> it.path() == null);
  }

  /** Returns the least margin of time in the volumes of an exact sortie, and otherwise 0. */
  long timeMarginUs() {
    Sortie sortie = flown.sortie();
    return sortie == null || isBroad() ? 0 : sortie.assumptions().timeMarginUs();
  }

  /** Returns this flight as another party can know it. */
  public FlightAirspace withoutRoute() {
    return isBroad() ? ofBlocks(declared, List.of()) : this;
  }

  /** Returns only the volumes that have not ended, without the legs of a sortie. */
  public FlightAirspace remainingAt(long nowUs) {
    UnaryOperator<List<ExactVolume>> remaining =
        all -> all.stream().filter(each -> each.occupiedTimes().endUs() > nowUs).toList();
    return isBroad()
        ? ofBlocks(
            remaining.apply(declared),
            hasLostRoute() ? List.of() : remaining.apply(flown.volumes()))
        : exact(remaining.apply(declared));
  }

  /**
   * Returns this airborne flight with a new route. A broad flight keeps its blocks if they contain
   * that route, and otherwise {@linkplain SortieBlocks#widened widens} them.
   */
  public FlightAirspace changedInFlight(FlownRoute next, long datumMarginFeet) {
    if (!isBroad()) {
      return exact(next);
    }
    return new FlightAirspace(
        GridBlocks.contain(declared, next)
            ? declared
            : SortieBlocks.widened(declared, next, datumMarginFeet),
        next,
        Form.BROAD);
  }

  /** Returns this flight with the legs of its sortie, or empty if it was not computed from them. */
  public Optional<FlightAirspace> withLegs(Sortie legs) {
    return flown
        .withLegs(legs)
        .map(route -> new FlightAirspace(declared, route, form, localShiftUs));
  }

  /** Returns a flight that has not started after a move; see {@link #moved(Displacement, long)}. */
  public Optional<FlightAirspace> moved(Displacement move) {
    return moved(move, Sortie.BEFORE_FLIGHT_US);
  }

  /**
   * Returns the flight after a move, or empty if the move is impossible. The climbs and descents of
   * a sortie are rebuilt.
   *
   * <p>The blocks of a broad flight are moved and not computed again, because they would then
   * reveal where the route lies within them. A move is impossible if a sortie would leave them.
   *
   * @param fromUs the time before which a leg of an exact sortie must have ended in order to keep
   *     its level
   */
  public Optional<FlightAirspace> moved(Displacement move, long fromUs) {
    if (!isBroad()) {
      return flown.moved(move, fromUs, fromUs).map(FlightAirspace::exact);
    }
    return SortieBlocks.moved(declared, move)
        .flatMap(blocks ->
            hasLostRoute()
                ? Optional.of(ofBlocks(blocks, List.of()))
                : flown
                    .moved(move, Sortie.BEFORE_FLIGHT_US, fromUs)
                    .map(route -> new FlightAirspace(blocks, route, form, localShiftUs))
                    .filter(next ->
                        move.feet() == 0
                            || next.flown.sortie() == null
                            || GridBlocks.contain(blocks, next.planned().flown)));
  }

  /**
   * Returns an airborne flight after a move, with the blocks that protect its way to the new level.
   *
   * @param clearedByUs the time by which the move is applied
   */
  public Optional<FlightAirspace> movedInFlight(Displacement move, long nowUs, long clearedByUs) {
    return movedInFlight(move, nowUs, clearedByUs, 0);
  }

  /**
   * Works like {@link #movedInFlight(Displacement, long, long)} for an aircraft that is late, and
   * so has yet to fly legs whose declared time has passed.
   */
  public Optional<FlightAirspace> movedInFlight(
      Displacement move, long nowUs, long clearedByUs, long delayUs) {
    BiFunction<List<ExactVolume>, Long, Stream<ExactVolume>> way =
        (volumes, lateUs) ->
            LevelChange.blocks(
                    PlannerFlights.toFlightVolumes(volumes),
                    move,
                    nowUs - lateUs,
                    clearedByUs - lateUs,
                    slowestFeetPerMinute())
                .stream()
                .map(block -> new ExactVolume(block, null));
    // The aircraft changes its level at the place that it has really reached. Those blocks have the
    // times of the route, so that they follow when the flight is shifted by its delay.
    List<ExactVolume> flownWay =
        Stream.of(0L, delayUs).distinct().flatMap(us -> way.apply(flown.volumes(), us)).toList();
    List<ExactVolume> declaredWay = isBroad() ? way.apply(declared, 0L).toList() : flownWay;
    return moved(move, nowUs - Math.max(0, delayUs))
        .map(moved ->
            new FlightAirspace(
                Stream.concat(moved.declared.stream(), declaredWay.stream()).toList(),
                moved.flown.followedBy(flownWay),
                form,
                localShiftUs));
  }

  /**
   * Returns the flight at another time, or empty if that is out of range. The period of a broad
   * flight is rounded afresh, because shifting it would reveal the delay to the minute.
   */
  public Optional<FlightAirspace> retimed(long shiftUs) {
    return flown
        .shifted(shiftUs)
        .filter(route -> !route.volumes().isEmpty())
        .map(route -> isBroad() ? amendedBroadly(route) : exact(route));
  }

  /**
   * Returns whether this is a broad flight whose blocks still contain the rest of its route after a
   * further shift. Such a shift needs no amendment.
   */
  public boolean staysInBlocks(long shiftUs, long nowUs) {
    if (form != Form.BROAD) {
      return false;
    }
    TimeInterval route = GridBlocks.spanOf(flown.volumes());
    TimeInterval period = GridBlocks.spanOf(declared);
    return period.startUs() <= Math.max(route.startUs() + shiftUs, nowUs)
        && route.endUs() + shiftUs <= period.endUs();
  }

  /**
   * Returns this broad flight with its route at another time, and the same blocks. Any other flight
   * is returned unchanged.
   */
  public FlightAirspace shiftedLocally(long shiftUs) {
    if (form != Form.BROAD || shiftUs == 0) {
      return this;
    }
    var move = new Displacement(0, shiftUs);
    return (flown.sortie() == null
            ? flown.shifted(shiftUs)
            : flown.withChangedLegs(legs -> legs.moved(move, Sortie.BEFORE_FLIGHT_US)))
        .map(route -> new FlightAirspace(declared, route, form, localShiftUs + shiftUs))
        .orElse(this);
  }

  /** Returns this flight without its local shift, as an officer has entered and moved it. */
  public FlightAirspace planned() {
    return shiftedLocally(-localShiftUs);
  }

  /**
   * Returns this sortie with a longer stay, or empty if it has no such stay. The blocks of a broad
   * sortie change only in their period.
   *
   * @param number the number of the stay among those in the air, from 1
   */
  public Optional<FlightAirspace> withLongerStay(int number, long byUs) {
    return flown
        .withChangedLegs(legs ->
            number < 1 || number > legs.airborneStays().size() || byUs <= 0
                ? Optional.empty()
                : legs.withLongerStay(legs.airborneStays().get(number - 1), byUs))
        .map(route ->
            isBroad()
                ? new FlightAirspace(
                    blocksDuring(GridBlocks.periodAround(route.volumes(), declared)), route, form)
                : exact(route));
  }
}
