package hotline.bench.outcome;

import hotline.airspace.TimeInterval;
import hotline.flight.AllocationCheck;
import hotline.flight.FlightAirspace;
import hotline.flight.GridBlocks;
import hotline.flight.PlannerFlights;
import hotline.flight.Sortie;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.planning.KnownVolumes;
import hotline.line.planning.NoticeVolumes;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.Planning;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.node.service.guidance.TerrainConstraints;
import hotline.planner.Displacement;
import hotline.planner.MoveConstraints;
import hotline.planner.MoveLimits;
import hotline.planner.MoveRestrictions;
import hotline.planner.OtherFlight;
import hotline.planner.OwnFlight;
import hotline.planner.PlanningProblem;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The flights of a day as they stand in one arm. It presents them to the product's conflict check
 * and planner.
 */
final class DayFlights {
  final Terms terms;
  private final LevelAllocation allocation;
  private final MoveLimits limits;
  private final Map<NoticeRef, StudiedFlight> flights = new LinkedHashMap<>();

  /** The delays that a party's node knows, but for which no flight has been amended. */
  private final Map<NoticeRef, Long> delaysUs = new HashMap<>();

  private final IdentityHashMap<List<ExactVolume>, Extents> extentsByVolumes =
      new IdentityHashMap<>();

  /** The pairs of flights of both parties that an officer has been shown as a conflict. */
  private final Set<Set<NoticeRef>> conflicts = new HashSet<>();

  private final ArmTally events = new ArmTally();

  DayFlights(List<StudiedFlight> all, Terms terms) {
    this.terms = terms;
    allocation = LevelAllocation.of(terms);
    Planning agreed = terms.planning();
    limits =
        new MoveLimits(
            agreed.verticalStepFt(),
            agreed.verticalLimitFt(),
            agreed.timeStepUs(),
            agreed.timeLimitUs());
    all.forEach(this::put);
  }

  DayFlights copy() {
    var copy = new DayFlights(all(), terms);
    copy.delaysUs.putAll(delaysUs);
    copy.conflicts.addAll(conflicts);
    copy.events.addAll(events);
    return copy;
  }

  List<StudiedFlight> all() {
    return List.copyOf(flights.values());
  }

  StudiedFlight get(NoticeRef ref) {
    return Objects.requireNonNull(flights.get(ref));
  }

  void put(StudiedFlight flight) {
    flights.put(flight.ref(), flight);
  }

  void makeExact(NoticeRef ref) {
    put(get(ref).with(FlightAirspace.exact(get(ref).airspace().flown())));
  }

  void noteDelay(NoticeRef ref, long delayUs) {
    delaysUs.put(ref, delayUs);
  }

  long delayUsOf(NoticeRef ref) {
    return delaysUs.getOrDefault(ref, 0L);
  }

  /** Notes the conflicts with the other party among the flights that are in a flight's way. */
  void noteConflicts(NoticeRef ref, List<NoticeRef> inTheWay) {
    inTheWay.stream()
        .filter(each -> get(each).isNorth() != get(ref).isNorth())
        .forEach(each -> conflicts.add(Set.of(ref, each)));
  }

  /** Counts an event of a flight, if that is an ordinary one. */
  void count(ArmTally.Sum event, StudiedFlight flight) {
    events.add(event, flight.draw().isOrdinary() ? 1 : 0);
  }

  /** Returns the counted events and conflicts. A conflict counts half for each ordinary flight. */
  ArmTally events() {
    var all = new ArmTally();
    all.addAll(events);
    all.add(
        ArmTally.Sum.CONFLICTS,
        0.5
            * conflicts.stream()
                .flatMap(Set::stream)
                .filter(each -> get(each).draw().isOrdinary())
                .count());
    return all;
  }

  List<StudiedFlight> declaredBy(boolean isNorth) {
    return flights.values().stream()
        .filter(each -> each.isDeclared() && each.isNorth() == isNorth)
        .toList();
  }

  /** Returns the other party's flights whose declarations conflict with that of a flight. */
  List<NoticeRef> conflictsOf(NoticeRef ref) {
    StudiedFlight flight = get(ref);
    KnownVolumes own = volumesOf(List.of(flight));
    return declaredNear(flight, !flight.isNorth(), 0).stream()
        .filter(each -> own.conflictsWith(each.airspace().declared()))
        .map(StudiedFlight::ref)
        .toList();
  }

  static KnownVolumes volumesOf(Collection<StudiedFlight> declared) {
    return KnownVolumes.of(
        declared.stream().map(DayFlights::toVolumes).toList(), TermsDefaults.SEPARATION);
  }

  private static NoticeVolumes toVolumes(StudiedFlight flight) {
    return new NoticeVolumes(flight.ref(), flight.airspace().declared());
  }

  /** Returns the declared flights of a party whose times are within a margin of a flight's. */
  private List<StudiedFlight> declaredNear(StudiedFlight flight, boolean isNorth, long marginUs) {
    TimeInterval times = GridBlocks.spanOf(flight.airspace().declared()).widenedBy(marginUs);
    return flights.values().stream()
        .filter(each ->
            each.isNorth() == isNorth
                && each.isDeclared()
                && Math.abs(each.flown().startS - flight.flown().startS) < 3 * 3_600
                && GridBlocks.spanOf(each.airspace().declared()).overlaps(times))
        .toList();
  }

  /** Returns the other party's flights that a flight could meet after a delay and a move. */
  List<StudiedFlight> othersInReachOf(StudiedFlight flight) {
    return declaredNear(flight, !flight.isNorth(), 2 * limits.limitUs());
  }

  /** Returns a flight's extents in the record. */
  Extents extentsOf(StudiedFlight flight) {
    return extentsByVolumes.computeIfAbsent(
        flight.airspace().declared(), each -> Extents.enclosing(each, terms.granularity()));
  }

  /**
   * Returns the problem in which a party moves its flights that have a conflict, before the day
   * begins. Unlike a node, the study moves no other flight to make room, because that takes several
   * times as long.
   */
  PlanningProblem<NoticeRef> problemOfParty(boolean isNorth) {
    KnownVolumes others = volumesOf(declaredBy(!isNorth));
    return problem(
        declaredBy(isNorth).stream()
            .map(each ->
                others.conflictsWith(each.airspace().declared())
                    ? toMovable(each, OptionalLong.empty())
                    : toFixed(each))
            .toList(),
        declaredBy(!isNorth),
        0);
  }

  /**
   * Returns the problem in which only one flight may move.
   *
   * @param flight the flight at the time from which it may move
   */
  PlanningProblem<NoticeRef> problemOfFlight(
      StudiedFlight flight, OptionalLong airborneAtUs, long nowUs) {
    // The margin covers a move from one limit to the other, and the delay of another own flight.
    long marginUs = 2 * limits.limitUs() + 60_000_000L * Premises.DELAY_MAX_MINUTES;
    return problem(
        declaredNear(flight, flight.isNorth(), marginUs).stream()
            .map(each ->
                each.draw().address() == flight.draw().address()
                    ? toMovable(flight, airborneAtUs)
                    : toFixed(each))
            .toList(),
        othersInReachOf(flight),
        nowUs);
  }

  private PlanningProblem<NoticeRef> problem(
      List<OwnFlight<NoticeRef>> own, List<StudiedFlight> others, long nowUs) {
    Map<NoticeRef, AllocationCheck> checks = new HashMap<>();
    return AllocationCheck.restrict(
        new PlanningProblem<>(
            own,
            others.stream()
                .map(each ->
                    new OtherFlight<>(
                        each.ref(), PlannerFlights.toFlightVolumes(each.airspace().declared())))
                .toList(),
            terms.minima(),
            limits,
            nowUs,
            MoveRestrictions.none()),
        ref -> checks.computeIfAbsent(ref, this::checkLevelsOf));
  }

  AllocationCheck checkLevelsOf(NoticeRef ref) {
    StudiedFlight flight = get(ref);
    return AllocationCheck.of(
        flight.airspace().flown(), flight.party(), allocation, Sortie.BEFORE_FLIGHT_US);
  }

  private OwnFlight<NoticeRef> toFixed(StudiedFlight flight) {
    return new OwnFlight<>(
        flight.ref(),
        PlannerFlights.flownVolumesOf(flight.airspace(), delayUsOf(flight.ref())),
        Displacement.NONE,
        true,
        true);
  }

  private OwnFlight<NoticeRef> toMovable(StudiedFlight flight, OptionalLong airborneAtUs) {
    FlightAirspace airspace = flight.airspace();
    var terrain =
        TerrainConstraints.of(null, airspace.flown(), null, terms.separation().datumMarginFt());
    long highestFt = 1_000 * Math.round(flight.flown().highestFt / 1_000);
    return PlannerFlights.toOwnFlight(
        flight.ref(),
        airspace,
        flight.moved(),
        flight.draw().recorded().isApproachOrDeparture(),
        airborneAtUs.isPresent(),
        new MoveConstraints(
            terrain.descentMaxFeet(),
            Math.min(terrain.climbMaxFeet(), Math.max(0, Premises.CEILING_FT - highestFt)),
            true,
            airborneAtUs));
  }
}
