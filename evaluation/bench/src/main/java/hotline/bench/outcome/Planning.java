package hotline.bench.outcome;

import hotline.api.request.NoticeRequest;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.planning.FlightAirspace;
import hotline.line.planning.KnownVolumes;
import hotline.line.planning.NoticeVolumes;
import hotline.line.terms.TermsDefaults;
import hotline.node.service.common.MovedVolumes;
import hotline.node.service.guidance.TerrainConstraints;
import hotline.planner.Displacement;
import hotline.planner.FlightVolume;
import hotline.planner.MoveConstraints;
import hotline.planner.MoveLimits;
import hotline.planner.MoveRestrictions;
import hotline.planner.OtherFlight;
import hotline.planner.OwnFlight;
import hotline.planner.Planner;
import hotline.planner.PlanningProblem;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;

/** The officers of both parties, who declare a day's flights and apply the planner's moves. */
final class Planning {
  private static final MoveLimits LIMITS =
      new MoveLimits(
          TermsDefaults.PLANNING.verticalStepFt(),
          TermsDefaults.PLANNING.verticalLimitFt(),
          TermsDefaults.PLANNING.timeStepUs(),
          TermsDefaults.PLANNING.timeLimitUs());

  /** A request without heights above the ground, so that only the volumes limit a descent. */
  private static final NoticeRequest.Declare IN_FLIGHT_LEVELS =
      new NoticeRequest.Declare(null, "", null, List.of(), null);

  private final Map<NoticeRef, Sortie> sorties = new LinkedHashMap<>();

  /** The conflicts that the officers have been shown. */
  private int conflictCount;

  /** Declares the flights of a day, and resolves their conflicts before the first takes off. */
  Planning(List<Sortie> drawn, boolean areBroad) {
    for (Sortie each : drawn) {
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
    for (Sortie each : declaredBy(true, sorties.values())) {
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

  List<Sortie> sorties() {
    return List.copyOf(sorties.values());
  }

  int conflictCount() {
    return conflictCount;
  }

  /** Returns whether the declarations of two flights are in conflict. */
  static boolean areInConflict(Sortie one, Sortie other) {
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
    resolution
        .displacements()
        .forEach((ref, move) -> move(Objects.requireNonNull(sorties.get(ref)), move, 0));
    return resolution.remaining().isEmpty();
  }

  private void makeExactWhatConflicts(boolean isNorth) {
    KnownVolumes others = volumesOf(!isNorth, sorties.values());
    for (Sortie each : declaredBy(isNorth, sorties.values())) {
      if (others.conflictsWith(each.airspace().declared())) {
        put(each.with(FlightAirspace.exact(each.airspace().flown())));
      }
    }
  }

  /** Moves a flight. Its pilot begins a change of level at the given time, if already airborne. */
  private void move(Sortie sortie, Displacement move, long fromS) {
    put(
        new Sortie(
            sortie.draw(),
            sortie.flown().delayed(move.us() / 1_000_000).raised((double) move.feet(), fromS),
            MovedVolumes.of(sortie.airspace(), move).orElseThrow(),
            sortie.moved().plus(move)));
  }

  private void put(Sortie sortie) {
    sorties.put(sortie.ref(), sortie);
  }

  private static List<Sortie> declaredBy(boolean isNorth, Collection<Sortie> among) {
    return among.stream().filter(each -> each.isDeclared() && each.isNorth() == isNorth).toList();
  }

  private static KnownVolumes volumesOf(boolean isNorth, Collection<Sortie> among) {
    return KnownVolumes.of(
        declaredBy(isNorth, among).stream().map(Planning::toVolumes).toList(),
        TermsDefaults.SEPARATION);
  }

  private static NoticeVolumes toVolumes(Sortie sortie) {
    return new NoticeVolumes(sortie.ref(), sortie.airspace().declared());
  }

  private static PlanningProblem<NoticeRef> problem(
      List<OwnFlight<NoticeRef>> own, List<Sortie> others, long nowUs) {
    return new PlanningProblem<>(
        own,
        others.stream()
            .map(each -> new OtherFlight<>(each.ref(), toFlightVolumes(each.airspace().declared())))
            .toList(),
        TermsDefaults.SEPARATION.minimaWith(List.of()),
        LIMITS,
        nowUs,
        MoveRestrictions.none());
  }

  private static OwnFlight<NoticeRef> toOwnFlight(Sortie sortie, OptionalLong airborneAtUs) {
    FlightAirspace airspace = sortie.airspace();
    var terrain =
        TerrainConstraints.of(
            IN_FLIGHT_LEVELS, airspace.flown(), null, TermsDefaults.SEPARATION.datumMarginFt());
    return new OwnFlight<>(
        sortie.ref(),
        toFlightVolumes(airspace.flown()),
        toFlightVolumes(airspace.declared()),
        sortie.moved(),
        false,
        airborneAtUs.isPresent(),
        new MoveConstraints(terrain.descentMaxFeet(), terrain.climbMaxFeet(), true, airborneAtUs));
  }

  private static List<FlightVolume> toFlightVolumes(List<ExactVolume> volumes) {
    return volumes.stream().map(each -> new FlightVolume(each.volume(), each.path())).toList();
  }
}
