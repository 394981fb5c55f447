package hotline.bench.outcome;

import hotline.bench.outcome.ArmTally.Sum;
import hotline.flight.Departure;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.flight.GridBlocks;
import hotline.flight.TakeOffCheck;
import hotline.flight.TakeOffCheck.Outcome;
import hotline.line.base.NoticeRef;
import hotline.line.terms.SeparationTerms;
import hotline.planner.Displacement;
import hotline.planner.Planner;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The officers of both parties during a day. They handle each declared flight when it is ready to
 * take off, and resolve the conflicts that follow from its delay. No feed is used for this, so only
 * <em>Ready</em> and the activation of an exact flight tell a node the time.
 */
final class DayTakeOffs {
  private final DayFlights planned;
  private final DayFlights day;
  private final SeparationTerms separation;
  private final boolean usesReady;
  private final Set<NoticeRef> onGround = new LinkedHashSet<>();

  private DayTakeOffs(DayFlights planned, boolean usesReady) {
    this.planned = planned;
    day = planned.copy();
    this.usesReady = usesReady;
    separation = day.terms.separation();
    day.all().stream().filter(StudiedFlight::isDeclared).forEach(each -> onGround.add(each.ref()));
  }

  /** Returns a planned day after all take-offs. */
  static DayFlights run(DayFlights planned, boolean usesReady) {
    var takeOffs = new DayTakeOffs(planned, usesReady);
    while (!takeOffs.onGround.isEmpty()) {
      takeOffs.handle(
          takeOffs.onGround.stream()
              .map(takeOffs.day::get)
              .min(Comparator.comparingLong(StudiedFlight::readyS))
              .orElseThrow());
    }
    takeOffs.day.all().stream()
        .filter(each -> each.airspace().isBroad())
        .filter(each ->
            !each.airspace().declared().equals(planned.get(each.ref()).airspace().declared()))
        .forEach(each -> takeOffs.day.count(Sum.AMENDED_BLOCKS, each));
    return takeOffs.day;
  }

  private void handle(StudiedFlight flight) {
    long nowUs = flight.readyS() * 1_000_000;
    FlightAirspace airspace = flight.airspace();
    Departure departure = Departure.of(airspace, nowUs);
    long delayUs = nowUs - departure.plannedUs();
    if (!flight.acceptsAnswers()) {
      if (!airspace.isBroad()) {
        day.noteDelay(flight.ref(), FlightDelay.appliedUs(airspace.flown(), delayUs, separation));
      }
      onGround.remove(flight.ref());
    } else if (usesReady) {
      pressReady(flight, departure);
    } else {
      long shiftUs = FlightDelay.shiftUs(airspace, delayUs, nowUs, separation);
      takeOff(flight.with(airspace.retimed(shiftUs).orElseThrow()), shiftUs != 0);
    }
  }

  /**
   * Accepts the recommended option, or else a wait behind the flights that are flying. A flight
   * that waits is checked again afterwards, and one without any option takes off regardless.
   */
  private void pressReady(StudiedFlight flight, Departure departure) {
    Departure.Option now = departure.now(separation).orElseThrow();
    var knowledge = new TakeOffKnowledge(planned, day, flight);
    var rules =
        day.problemOfFlight(flight.with(now.airspace()), OptionalLong.empty(), departure.nowUs());
    TakeOffCheck check =
        new TakeOffCheck(departure, now, rules, knowledge.among(rules, departure.nowUs()))
            .among(knowledge::knowsVolumesOf);
    TakeOffCheck.Answer answer = check.answer();
    Departure.Option chosen =
        switch (answer.outcome()) {
          case WAIT -> answer.later().orElseThrow();
          case OTHER_LEVEL -> answer.otherLevel().orElseThrow();
          case NO_MOVE ->
              check.findWaitBehind(each -> isActivated(each, departure.nowUs())).orElse(now);
          case NO_KNOWN_CONFLICT, NOT_KNOWN -> now;
        };
    day.noteConflicts(
        flight.ref(), answer.inTheWay().stream().map(each -> each.source().flight()).toList());
    if (chosen.takeOffUs() > now.takeOffUs()) {
      day.count(Sum.REMINDERS, flight);
      day.put(
          flight.waiting(chosen.takeOffUs() / 1_000_000 - flight.readyS()).with(chosen.airspace()));
    } else {
      if (answer.outcome() == Outcome.NO_MOVE || answer.outcome() == Outcome.NOT_KNOWN) {
        day.count(Sum.UNCLEARED, flight);
      }
      takeOff(
          flight.after(new Displacement(chosen.feet(), 0), chosen.airspace(), 0), chosen.amends());
    }
  }

  /** An exact flight is activated at its take-off, and a broad one when its blocks begin. */
  private boolean isActivated(NoticeRef ref, long nowUs) {
    FlightAirspace airspace = day.get(ref).airspace();
    return !onGround.contains(ref)
        || (airspace.isBroad() && GridBlocks.spanOf(airspace.declared()).startUs() <= nowUs);
  }

  private void takeOff(StudiedFlight flight, boolean isAmended) {
    day.put(flight);
    onGround.remove(flight.ref());
    if (isAmended) {
      resolveInFlight(flight.ref(), flight.readyS());
    }
  }

  /**
   * Resolves the conflicts of an amended flight by moving it, or else the other flights. If that
   * fails, the flight is made exact, and then the others are, if their officers accept that.
   */
  private void resolveInFlight(NoticeRef amended, long amendedS) {
    List<NoticeRef> others = day.conflictsOf(amended);
    day.noteConflicts(amended, others);
    for (int round = 0; round < 3 && !others.isEmpty(); round++) {
      List<NoticeRef> broad =
          (round == 0 ? List.<NoticeRef>of() : round == 1 ? List.of(amended) : others)
              .stream()
                  .filter(
                      each -> day.get(each).airspace().isBroad() && day.get(each).acceptsAnswers())
                  .toList();
      if (round == 0 || !broad.isEmpty()) {
        broad.forEach(day::makeExact);
        long nowS = amendedS + (round + 2L) * Premises.AMENDING_S;
        moveOne(amended, nowS);
        day.conflictsOf(amended).forEach(each -> moveOne(each, nowS));
        others = day.conflictsOf(amended);
      }
    }
  }

  /** Applies the move that clears one flight, if there is one and its officer accepts it. */
  private void moveOne(NoticeRef ref, long nowS) {
    StudiedFlight flight = day.get(ref);
    if (!flight.acceptsAnswers()) {
      return;
    }
    long nowUs = nowS * 1_000_000;
    boolean isAirborne = !onGround.contains(ref);
    var resolution =
        Planner.resolveOne(
            day.problemOfFlight(
                flight,
                isAirborne ? OptionalLong.of(nowUs) : OptionalLong.empty(),
                nowUs + 60_000_000),
            ref);
    Displacement move = resolution.displacements().get(ref);
    if (move != null && resolution.remaining().isEmpty()) {
      Optional<FlightAirspace> next =
          isAirborne
              ? flight.airspace().movedInFlight(move, nowUs, nowUs)
              : flight.airspace().moved(move);
      day.put(flight.after(move, next.orElseThrow(), nowS + Premises.BASE.toPilotS()));
    }
  }
}
