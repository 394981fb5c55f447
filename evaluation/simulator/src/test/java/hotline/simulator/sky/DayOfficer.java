package hotline.simulator.sky;

import static hotline.api.view.NoticeStatus.ACCEPTED;
import static hotline.api.view.NoticeStatus.ACTIVATED;
import static hotline.api.view.NoticeStatus.CONTINGENT;
import static hotline.api.view.NoticeStatus.ENDED;
import static hotline.api.view.NoticeStatus.NONCONFORMING;

import hotline.api.request.NoticeRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.simulator.sky.DaySchedule.Departure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One party's officer in a {@link FlownDay}. Everything that the officer does is a row of {@link
 * #flightHabits} or {@link #lineHabits}, so a new button needs only a new row. Whatever a press
 * amends is passed on to the pilot.
 */
final class DayOfficer {
  /**
   * Something that an officer does for a flight.
   *
   * @param intervalS the mean time until it is done while it applies; 0 to do it at once
   * @param press reads a screen, and returns the button to press, if there is one
   */
  private record FlightHabit(
      int intervalS, Predicate<DayFlight> applies, Function<DayFlight, Optional<DayPress>> press) {}

  /** Something that happens at the officer's node, once in the given mean interval. */
  private record LineHabit(int intervalS, Supplier<Optional<DayPress>> press) {}

  private final FlownDay day;
  private final String party;
  private final List<FlightHabit> flightHabits;
  private final List<LineHabit> lineHabits;
  private int lastStepS;

  DayOfficer(FlownDay day, String party) {
    this.day = day;
    this.party = party;
    flightHabits = flightHabits(new DayMoves(day, party), new DayDepartures(day));
    lineHabits = lineHabits(new DayMoves(day, party), day.cautions);
  }

  private List<FlightHabit> flightHabits(DayMoves moves, DayDepartures departures) {
    Predicate<DayFlight> waiting = each -> each.isLive() && !each.hasLeft();
    Predicate<DayFlight> flying = each -> each.isLive() && each.isUnderWayAt(day.nowS());
    Predicate<DayFlight> inConflict = each -> each.isLive() && day.oracle.isMarked(each);
    Predicate<DayFlight> exact = each -> !each.entry.isBroad();
    Predicate<DayFlight> offPlan = in(NONCONFORMING).or(in(CONTINGENT));
    var changes = new DayChanges(day);
    if (day.conduct != FlownDay.Conduct.BUSY) {
      return List.of(
          new FlightHabit(0, this::isToBeDeclared, moves::declare),
          new FlightHabit(0, this::isToBeMarked, this::markMeeting),
          new FlightHabit(0, departures::isDue, departures::leaveUnreported),
          new FlightHabit(
              0,
              flying.and(exact).and(_ -> day.conduct == FlownDay.Conduct.STRAYING),
              day.strays::answerDeviation),
          new FlightHabit(
              0, each -> each.hasLeft() && !each.isDeclared(), day.strays::declareScramble),
          new FlightHabit(150, flying.and(exact).and(changes::isTracked), changes::changeAtOnce));
    }
    var arrangements = new DayArrangements(day, party);
    return List.of(
        new FlightHabit(0, this::isToBeDeclared, moves::declare),
        new FlightHabit(20, this::isToBeMarked, this::markMeeting),
        new FlightHabit(0, departures::isDue, departures::depart),
        new FlightHabit(1_200, waiting, each -> departures.pressReady(each).flatMap(_ -> none())),
        new FlightHabit(1_500, waiting, moves::amend),
        new FlightHabit(1_500, flying, moves::amendUnchanged),
        new FlightHabit(900, waiting.and(inConflict), moves::findMove),
        new FlightHabit(60, flying.and(inConflict), moves::findMove),
        new FlightHabit(1_500, waiting.or(flying), moves::chooseOnBoard),
        new FlightHabit(900, flying, moves::acceptOffer),
        new FlightHabit(300, flying.and(DayChanges::canChange), changes::change),
        new FlightHabit(400, inConflict, arrangements::propose),
        new FlightHabit(30, inConflict, arrangements::answer),
        new FlightHabit(1_500, inConflict, arrangements::end),
        new FlightHabit(120, flying.and(exact).and(in(ACCEPTED)), report(ACTIVATED)),
        new FlightHabit(20, in(ACCEPTED).and(this::haveBlocksBegun), report(ACTIVATED)),
        new FlightHabit(1_000, flying.and(in(ACTIVATED)), report(NONCONFORMING)),
        new FlightHabit(600, flying.and(in(NONCONFORMING)), report(CONTINGENT)),
        new FlightHabit(90, flying.and(in(NONCONFORMING)), report(ACTIVATED)),
        new FlightHabit(60, offPlan.or(in(ACTIVATED)).and(this::isOver), report(ENDED)),
        new FlightHabit(300, waiting.and(this::isAbandoned), report(ENDED)));
  }

  private List<LineHabit> lineHabits(DayMoves moves, DayCautions cautions) {
    if (day.conduct != FlownDay.Conduct.BUSY) {
      return List.of(event(3_000, day::restart));
    }
    return List.of(
        new LineHabit(900, moves::applyPlan),
        event(3_000, day::restart),
        event(
            3_000,
            _ -> cautions.sendKeepOut(party, somePlace(), 1_000 * day.random.nextInt(19, 25))),
        event(1_500, _ -> sendUrgent(cautions)),
        event(400, cautions::liftOldest),
        event(4_000, cautions::suspend),
        event(60, cautions::restore));
  }

  /** Draws what the officer does in this step. A screen is read only when its turn comes. */
  List<Supplier<Optional<DayPress>>> nextPresses() {
    int elapsedS = day.nowS() - lastStepS;
    lastStepS += elapsedS;
    List<Supplier<Optional<DayPress>>> presses = new ArrayList<>();
    for (DayFlight flight : day.flights) {
      for (FlightHabit habit : flightHabits) {
        if (flight.party().equals(party)
            && habit.applies.test(flight)
            && day.random.nextDouble() * habit.intervalS < elapsedS) {
          presses.add(() -> habit.applies.test(flight) ? habit.press.apply(flight) : none());
        }
      }
    }
    lineHabits.stream()
        .filter(each -> day.random.nextDouble() * each.intervalS < elapsedS)
        .forEach(each -> presses.add(each.press));
    Collections.shuffle(presses, day.random);
    return presses;
  }

  private LineHabit event(int intervalS, Consumer<String> action) {
    return new LineHabit(
        intervalS,
        () -> {
          action.accept(party);
          return none();
        });
  }

  private static Optional<DayPress> none() {
    return Optional.empty();
  }

  private static Predicate<DayFlight> in(NoticeStatus state) {
    return each -> each.isIn(state);
  }

  private static Function<DayFlight, Optional<DayPress>> report(NoticeStatus state) {
    return flight ->
        Optional.of(
            DayPress.of(
                "Report " + state, flight, new NoticeRequest.ChangeState(flight.id(), state)));
  }

  private boolean isToBeDeclared(DayFlight flight) {
    return !flight.isDeclared()
        && day.nowS() >= flight.entry.declarationS()
        && day.nowS() < flight.plannedS;
  }

  private boolean isToBeMarked(DayFlight flight) {
    return flight.isLive() && !flight.isMeetingIntended && tankerOf(flight).isPresent();
  }

  private Optional<DayFlight> tankerOf(DayFlight receiver) {
    return day.flights.stream()
        .filter(each -> each.isLive() && each.label().equals(receiver.entry.tanker()))
        .findAny();
  }

  private Optional<DayPress> markMeeting(DayFlight receiver) {
    return tankerOf(receiver)
        .map(tanker -> new NoticeRequest.MarkMeeting(receiver.id(), tanker.id(), true))
        .map(request ->
            DayPress.of("Mark as intended", receiver, request)
                .ifAccepted(_ -> receiver.isMeetingIntended = true));
  }

  private boolean haveBlocksBegun(DayFlight flight) {
    return flight.entry.isBroad() && day.nowS() >= day.secondOf(flight.notice().start());
  }

  /** Returns whether the aircraft has landed and, if the flight is broad, its blocks have ended. */
  private boolean isOver(DayFlight flight) {
    return flight.hasLeft()
        && !flight.isUnderWayAt(day.nowS())
        && (!flight.entry.isBroad() || day.nowS() >= day.secondOf(flight.notice().end()));
  }

  private boolean isAbandoned(DayFlight flight) {
    return flight.entry.departure() == Departure.NEVER && day.nowS() > flight.plannedS;
  }

  private void sendUrgent(DayCautions cautions) {
    MessageKind kind =
        List.of(MessageKind.STOP, MessageKind.DISTRESS, MessageKind.WARNING)
            .get(day.random.nextInt(3));
    boolean hasPlace = kind == MessageKind.WARNING || day.random.nextInt(4) > 0;
    cautions.sendUrgent(party, kind, hasPlace ? somePlace() : null);
  }

  /** Returns a place on or near the route of any flight. */
  private DayPlace somePlace() {
    DayRoute route = day.flights.get(day.random.nextInt(day.flights.size())).entry.route();
    return route
        .placeAt(day.random.nextDouble(route.durationS()), 0)
        .moved(day.random.nextInt(360), day.random.nextInt(15))
        .rounded();
  }
}
