package hotline.bench.outcome;

import hotline.flight.Departure;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.flight.FlownRoute;
import hotline.flight.TakeOffCheck;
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
  private final DayFlights day;
  private final SeparationTerms separation;
  private final boolean usesReady;
  private final Set<NoticeRef> onGround = new LinkedHashSet<>();

  private DayTakeOffs(DayFlights day, boolean usesReady) {
    this.day = day;
    this.usesReady = usesReady;
    separation = day.terms.separation();
    day.all().stream().filter(StudiedFlight::isDeclared).forEach(each -> onGround.add(each.ref()));
  }

  /** Returns a planned day after all take-offs. */
  static DayFlights run(DayFlights planned, boolean usesReady) {
    var takeOffs = new DayTakeOffs(planned.copy(), usesReady);
    while (!takeOffs.onGround.isEmpty()) {
      takeOffs.handle(
          takeOffs.onGround.stream()
              .map(takeOffs.day::get)
              .min(Comparator.comparingLong(StudiedFlight::readyS))
              .orElseThrow());
    }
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
   * Accepts the recommended option. A flight that waits is checked again afterwards, and one for
   * which no move is found takes off regardless.
   */
  private void pressReady(StudiedFlight flight, Departure departure) {
    Departure.Option now = departure.now(separation).orElseThrow();
    TakeOffCheck.Answer<NoticeRef> answer =
        new TakeOffCheck<>(
                flight.ref(),
                departure,
                now,
                day.problemOfFlight(
                    flight.with(now.airspace()), OptionalLong.empty(), departure.nowUs()),
                surroundingsOf(flight))
            .answer();
    switch (answer.outcome()) {
      case WAIT -> {
        Departure.Option later = answer.later().orElseThrow();
        day.put(
            flight.waiting(later.takeOffUs() / 1_000_000 - flight.readyS()).with(later.airspace()));
      }
      case OTHER_LEVEL -> {
        Departure.Option level = answer.otherLevel().orElseThrow();
        takeOff(flight.after(new Displacement(level.feet(), 0), level.airspace(), 0), true);
      }
      case NO_KNOWN_CONFLICT, NOT_KNOWN, NO_MOVE ->
          takeOff(flight.with(now.airspace()), now.amends());
    }
  }

  private TakeOffCheck.Surroundings surroundingsOf(StudiedFlight flight) {
    return new TakeOffCheck.Surroundings() {
      @Override
      public boolean obstruct(FlownRoute route) {
        return false;
      }

      @Override
      public boolean areKnownAlong(FlownRoute route) {
        return true;
      }

      @Override
      public List<Long> changesToOwnLevels() {
        return day.checkLevelsOf(flight.ref()).changesToOwnLevels();
      }
    };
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
   * fails, the flight is made exact, and then the others are.
   */
  private void resolveInFlight(NoticeRef amended, long amendedS) {
    List<NoticeRef> others = day.conflictsOf(amended);
    day.countConflicts(amended, others);
    for (int round = 0; round < 3 && !others.isEmpty(); round++) {
      List<NoticeRef> broad =
          (round == 0 ? List.<NoticeRef>of() : round == 1 ? List.of(amended) : others)
              .stream().filter(each -> day.get(each).airspace().isBroad()).toList();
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
