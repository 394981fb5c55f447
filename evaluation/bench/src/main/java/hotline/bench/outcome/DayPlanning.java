package hotline.bench.outcome;

import hotline.airspace.TimeInterval;
import hotline.api.request.NoticeRequest;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.flight.GridBlocks;
import hotline.flight.Itinerary;
import hotline.flight.MovedVolumes;
import hotline.flight.PlannerFlights;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.planning.Conflict;
import hotline.line.planning.KnownVolumes;
import hotline.line.planning.NoticeVolumes;
import hotline.line.terms.TermsDefaults;
import hotline.node.service.guidance.TerrainConstraints;
import hotline.planner.Displacement;
import hotline.planner.MoveConstraints;
import hotline.planner.MoveLimits;
import hotline.planner.MoveRestrictions;
import hotline.planner.OtherFlight;
import hotline.planner.OwnFlight;
import hotline.planner.Planner;
import hotline.planner.PlanningProblem;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;

/** The officers of both parties, who declare a day's flights and apply the planner's moves. */
final class DayPlanning {
  private static final MoveLimits LIMITS =
      new MoveLimits(
          TermsDefaults.PLANNING.verticalStepFt(),
          TermsDefaults.PLANNING.verticalLimitFt(),
          TermsDefaults.PLANNING.timeStepUs(),
          TermsDefaults.PLANNING.timeLimitUs());

  /** A request without heights above the ground, so that only the volumes limit a descent. */
  private static final NoticeRequest.Declare IN_FLIGHT_LEVELS =
      NoticeRequest.Declare.builder("").build();

  private final Map<NoticeRef, StudiedFlight> sorties = new LinkedHashMap<>();

  private final Set<NoticeRef> departed = new HashSet<>();

  /** The conflicts that the officers have been shown. */
  private int conflictCount;

  /** Declares the flights of a day, and resolves their conflicts before the first takes off. */
  DayPlanning(List<StudiedFlight> drawn, boolean areBroad) {
    for (StudiedFlight each : drawn) {
      var toPlannedTime =
          new Displacement(0, (each.draw().plannedS() - RecordedFlight.ROUTE_START_S) * 1_000_000);
      List<ExactVolume> route =
          MovedVolumes.of(each.draw().recorded().route(), toPlannedTime).orElseThrow();
      put(
          !each.draw().isDeclared()
              ? each
              : each.with(areBroad ? FlightAirspace.broad(route) : FlightAirspace.exact(route)));
    }
    KnownVolumes ofSouth = volumesOf(false, sorties.values());
    for (StudiedFlight each : declaredBy(true, sorties.values())) {
      conflictCount += ofSouth.conflictsOf(toVolumes(each)).size();
    }
    boolean isClear = resolve(true) || resolve(false);
    for (boolean isNorth : List.of(true, false)) {
      if (!isClear && areBroad) {
        makeExactWhatConflicts(isNorth);
        isClear = resolve(isNorth) || resolve(!isNorth);
      }
    }
  }

  private DayPlanning(DayPlanning planned) {
    sorties.putAll(planned.sorties);
    conflictCount = planned.conflictCount;
  }

  /**
   * Returns the day after all take-offs. The officers accept the first offer to shift each late
   * flight, and resolve the conflicts that follow from it.
   *
   * @param areSeen whether a feed shows the aircraft; otherwise, only their activations tell the
   *     time
   */
  DayPlanning afterTakeOffs(boolean areSeen, Premises premises) {
    var day = new DayPlanning(this);
    while (day.departed.size() < sorties.size()) {
      StudiedFlight next =
          day.sorties.values().stream()
              .filter(each -> !day.departed.contains(each.ref()))
              .min(Comparator.comparingLong(DayPlanning::takeOffMinuteS))
              .orElseThrow();
      day.departed.add(next.ref());
      if (next.isDeclared() && isHeeded(next, premises)) {
        day.takeOff(next, areSeen, premises);
      }
    }
    return day;
  }

  /** Returns the time of a take-off without the seconds, on which no plan may depend. */
  private static long takeOffMinuteS(StudiedFlight sortie) {
    return sortie.flown().startS - sortie.draw().lateSeconds();
  }

  private static boolean isHeeded(StudiedFlight sortie, Premises premises) {
    return new SplittableRandom(sortie.draw().address()).nextDouble() < premises.followedShare();
  }

  private void takeOff(StudiedFlight sortie, boolean isSeen, Premises premises) {
    FlownPath path = sortie.flown();
    for (int afterS = 0; afterS < Premises.RUN_UP_S; afterS += 10) {
      long nowUs = (takeOffMinuteS(sortie) + afterS) * 1_000_000;
      long atS = path.startS + afterS;
      OptionalLong delayUs =
          isSeen
              ? FlightDelay.measure(
                  sortie.airspace().flown().volumes(),
                  path.positionAt(atS, 0, 0),
                  (int) (1_000 * path.trackDegreesAt(atS)),
                  nowUs,
                  TermsDefaults.SEPARATION)
              : Itinerary.of(sortie.airspace().flown()).departureUs().stream()
                  .filter(_ -> !sortie.airspace().isBroad())
                  .mapToLong(each -> nowUs - each)
                  .findAny();
      if (delayUs.isPresent()) {
        long shiftUs =
            FlightDelay.shiftUs(
                sortie.airspace(), delayUs.getAsLong(), nowUs, TermsDefaults.SEPARATION);
        if (shiftUs != 0) {
          put(sortie.with(sortie.airspace().retimed(shiftUs).orElseThrow()));
          resolveInFlight(sortie.ref(), nowUs, premises);
        }
        return;
      }
    }
  }

  /**
   * Resolves the conflicts of a late flight by moving it, or else the other flights. If that fails,
   * the late flight is made exact, and then the others are.
   */
  private void resolveInFlight(NoticeRef late, long offeredUs, Premises premises) {
    List<NoticeRef> others = conflictsOf(late);
    conflictCount += others.size();
    for (int round = 0; round < 3 && !others.isEmpty(); round++) {
      for (NoticeRef each :
          round == 0 ? List.<NoticeRef>of() : round == 1 ? List.of(late) : others) {
        put(get(each).with(FlightAirspace.exact(get(each).airspace().flown().volumes())));
      }
      long nowUs = offeredUs + (round + 2) * 1_000_000L * Premises.AMENDING_S;
      moveOne(late, nowUs, premises);
      conflictsOf(late).forEach(each -> moveOne(each, nowUs, premises));
      others = conflictsOf(late);
    }
  }

  /** Applies the move that clears one flight, if there is one. */
  private void moveOne(NoticeRef ref, long nowUs, Premises premises) {
    StudiedFlight sortie = get(ref);
    List<StudiedFlight> near = sortiesNear(sortie, LIMITS.limitUs());
    List<OwnFlight<NoticeRef>> own =
        declaredBy(sortie.isNorth(), near).stream()
            .map(each ->
                each.ref().equals(ref)
                    ? toOwnFlight(
                        each,
                        departed.contains(ref) ? OptionalLong.of(nowUs) : OptionalLong.empty())
                    : new OwnFlight<>(
                        each.ref(),
                        PlannerFlights.toFlightVolumes(each.airspace().flown().volumes()),
                        Displacement.NONE,
                        true,
                        true))
            .toList();
    var resolution =
        Planner.resolveOne(
            problem(own, declaredBy(!sortie.isNorth(), near), nowUs + 60_000_000), ref);
    if (resolution.remaining().isEmpty() && isHeeded(sortie, premises)) {
      resolution
          .moves()
          .forEach(
              each -> move(sortie, each.displacement(), nowUs / 1_000_000 + premises.toPilotS()));
    }
  }

  private List<NoticeRef> conflictsOf(NoticeRef ref) {
    StudiedFlight sortie = get(ref);
    return volumesOf(!sortie.isNorth(), sortiesNear(sortie, 0))
        .conflictsOf(toVolumes(sortie))
        .stream()
        .map(Conflict::other)
        .toList();
  }

  private List<StudiedFlight> sortiesNear(StudiedFlight sortie, long marginUs) {
    TimeInterval times = GridBlocks.spanOf(sortie.airspace().declared()).widenedBy(2 * marginUs);
    return sorties.values().stream()
        .filter(each ->
            each.isDeclared() && Math.abs(each.flown().startS - sortie.flown().startS) < 3 * 3_600)
        .filter(each -> GridBlocks.spanOf(each.airspace().declared()).overlaps(times))
        .toList();
  }

  private StudiedFlight get(NoticeRef ref) {
    return Objects.requireNonNull(sorties.get(ref));
  }

  List<StudiedFlight> sorties() {
    return List.copyOf(sorties.values());
  }

  int conflictCount() {
    return conflictCount;
  }

  /** Returns whether the declarations of two flights are in conflict. */
  static boolean areInConflict(StudiedFlight one, StudiedFlight other) {
    return volumesOf(other.isNorth(), List.of(other)).conflictsWith(one.airspace().declared());
  }

  /** Applies one party's plan, and returns whether no conflict remains. */
  private boolean resolve(boolean isNorth) {
    var resolution =
        Planner.resolve(
            problem(
                declaredBy(isNorth, sorties.values()).stream()
                    .map(each -> toOwnFlight(each, OptionalLong.empty()))
                    .toList(),
                declaredBy(!isNorth, sorties.values()),
                0));
    resolution.displacements().forEach((ref, move) -> move(get(ref), move, 0));
    return resolution.remaining().isEmpty();
  }

  private void makeExactWhatConflicts(boolean isNorth) {
    KnownVolumes others = volumesOf(!isNorth, sorties.values());
    for (StudiedFlight each : declaredBy(isNorth, sorties.values())) {
      if (others.conflictsWith(each.airspace().declared())) {
        put(each.with(FlightAirspace.exact(each.airspace().flown().volumes())));
      }
    }
  }

  /** Moves a flight. Its pilot begins a change of level at the given time, if already airborne. */
  private void move(StudiedFlight sortie, Displacement move, long fromS) {
    put(
        new StudiedFlight(
            sortie.draw(),
            sortie.flown().delayed(move.us() / 1_000_000).raised((double) move.feet(), fromS),
            sortie.airspace().moved(move).orElseThrow(),
            sortie.moved().plus(move)));
  }

  private void put(StudiedFlight sortie) {
    sorties.put(sortie.ref(), sortie);
  }

  private static List<StudiedFlight> declaredBy(boolean isNorth, Collection<StudiedFlight> among) {
    return among.stream().filter(each -> each.isDeclared() && each.isNorth() == isNorth).toList();
  }

  private static KnownVolumes volumesOf(boolean isNorth, Collection<StudiedFlight> among) {
    return KnownVolumes.of(
        declaredBy(isNorth, among).stream().map(DayPlanning::toVolumes).toList(),
        TermsDefaults.SEPARATION);
  }

  private static NoticeVolumes toVolumes(StudiedFlight sortie) {
    return new NoticeVolumes(sortie.ref(), sortie.airspace().declared());
  }

  private static PlanningProblem<NoticeRef> problem(
      List<OwnFlight<NoticeRef>> own, List<StudiedFlight> others, long nowUs) {
    return new PlanningProblem<>(
        own,
        others.stream()
            .map(each ->
                new OtherFlight<>(
                    each.ref(), PlannerFlights.toFlightVolumes(each.airspace().declared())))
            .toList(),
        TermsDefaults.SEPARATION.minimaWith(List.of()),
        LIMITS,
        nowUs,
        MoveRestrictions.none());
  }

  private static OwnFlight<NoticeRef> toOwnFlight(StudiedFlight sortie, OptionalLong airborneAtUs) {
    FlightAirspace airspace = sortie.airspace();
    var terrain =
        TerrainConstraints.of(
            IN_FLIGHT_LEVELS, airspace.flown(), null, TermsDefaults.SEPARATION.datumMarginFt());
    return PlannerFlights.toOwnFlight(
        sortie.ref(),
        airspace,
        sortie.moved(),
        false,
        airborneAtUs.isPresent(),
        new MoveConstraints(terrain.descentMaxFeet(), terrain.climbMaxFeet(), true, airborneAtUs));
  }
}
