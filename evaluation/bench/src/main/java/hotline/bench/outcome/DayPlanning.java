package hotline.bench.outcome;

import hotline.bench.outcome.Arm.Disclosure;
import hotline.bench.outcome.Arm.Procedure;
import hotline.bench.outcome.StudiedFlight.Draw;
import hotline.flight.FlightAirspace;
import hotline.flight.FlownRoute;
import hotline.line.planning.KnownVolumes;
import hotline.planner.Planner;
import java.util.List;

/**
 * The officers of both parties before a day begins. They declare its flights, and apply all the
 * planner's moves. A broad flight becomes exact only if neither party has a move left.
 */
final class DayPlanning {
  private final DayFlights day;

  private DayPlanning(DayFlights day) {
    this.day = day;
  }

  /** Returns the flights of a day as they are planned before the first takes off. */
  static DayFlights plan(List<Draw> draws, Procedure procedure, DividedLevels levels) {
    var day =
        new DayFlights(
            draws.stream().map(each -> declare(each, procedure, levels)).toList(),
            procedure.levelKeepingShare() > 0 ? levels.terms : DividedLevels.UNDIVIDED);
    if (procedure.disclosure() != Disclosure.NOTHING) {
      new DayPlanning(day).resolveAll(procedure.disclosure() == Disclosure.BROAD);
    }
    return day;
  }

  private static StudiedFlight declare(Draw draw, Procedure procedure, DividedLevels levels) {
    var flight = new StudiedFlight(procedure.drifts() ? draw.withDrift() : draw);
    RecordedFlight variant =
        draw.conduct().keepsLevelsUnder(procedure)
            ? levels.atOwnLevels(draw.recorded(), flight.party())
            : draw.recorded();
    flight = flight.along(variant.path().delayed(draw.takeOffS()));
    if (procedure.disclosure() == Disclosure.NOTHING || !draw.conduct().isDeclared()) {
      return flight;
    }
    FlownRoute route = draw.plannedRouteOf(variant);
    return flight.with(
        procedure.disclosure() == Disclosure.BROAD
            ? FlightAirspace.broad(route)
            : FlightAirspace.exact(route));
  }

  private void resolveAll(boolean areBroad) {
    for (StudiedFlight each : day.declaredBy(true)) {
      day.noteConflicts(each.ref(), day.conflictsOf(each.ref()));
    }
    boolean isClear = resolve(true) || resolve(false);
    for (boolean isNorth : List.of(true, false)) {
      if (!isClear && areBroad) {
        makeExactWhatConflicts(isNorth);
        isClear = resolve(isNorth) || resolve(!isNorth);
      }
    }
  }

  /** Applies one party's plan, and returns whether no conflict remains. */
  private boolean resolve(boolean isNorth) {
    var resolution = Planner.resolve(day.problemOfParty(isNorth));
    resolution
        .displacements()
        .forEach((ref, move) -> {
          StudiedFlight flight = day.get(ref);
          day.put(flight.after(move, flight.airspace().moved(move).orElseThrow(), 0));
        });
    return resolution.remaining().isEmpty();
  }

  private void makeExactWhatConflicts(boolean isNorth) {
    KnownVolumes others = DayFlights.volumesOf(day.declaredBy(!isNorth));
    for (StudiedFlight each : day.declaredBy(isNorth)) {
      if (others.conflictsWith(each.airspace().declared())) {
        day.makeExact(each.ref());
      }
    }
  }
}
