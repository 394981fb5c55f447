package hotline.simulator.sky;

import hotline.api.Reply;
import hotline.api.query.TakeOffApi.TakeOff;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffOption;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.NoticeStatus;
import hotline.simulator.sky.DaySchedule.Departure;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What an officer of a {@link FlownDay} does when a pilot calls ready. */
final class DayDepartures {
  private static final int ANSWER_MAX_S = 20;
  private static final int HOLD_S = 60;

  private final FlownDay day;

  DayDepartures(FlownDay day) {
    this.day = day;
  }

  static boolean isTakeOff(DayPress press) {
    return press.request() instanceof NoticeRequest.AcceptTakeOff;
  }

  boolean isDue(DayFlight flight) {
    return (flight.isLive() || flight.entry.isScramble())
        && !flight.hasLeft()
        && flight.entry.departure() != Departure.NEVER
        && day.nowS()
            >= flight.plannedS + (day.conduct == FlownDay.Conduct.SPOOFED ? 0 : flight.lateS);
  }

  Optional<DayPress> depart(DayFlight flight) {
    Departure departure = flight.entry.departure();
    if (departure == Departure.UNREPORTED) {
      return leaveUnreported(flight);
    }
    if (departure == Departure.REPORTED && !flight.entry.isBroad()) {
      return leaveAsItIs(flight);
    }
    Optional<TakeOffAnswer> answer = pressReady(flight);
    List<TakeOffOption> options =
        answer.stream()
            .flatMap(each -> each.options().stream())
            .filter(each -> departure == Departure.CHECKED || each.choice() == TakeOffChoice.NOW)
            .toList();
    if (!options.isEmpty()) {
      TakeOffOption option = options.get(day.random.nextInt(options.size()));
      return Optional.of(accept(flight, answer.orElseThrow(), option));
    }
    if (day.random.nextBoolean()) {
      flight.lateS = day.nowS() + HOLD_S - flight.plannedS;
      return Optional.empty();
    }
    return flight.entry.isBroad() ? leaveUnreported(flight) : leaveAsItIs(flight);
  }

  Optional<DayPress> leaveUnreported(DayFlight flight) {
    flight.takeOff(day.nowS());
    day.note(day.nowS(), List.of(flight), "leaves, and the node is not told");
    return Optional.empty();
  }

  private Optional<DayPress> leaveAsItIs(DayFlight flight) {
    int pressedS = day.nowS();
    var request = new NoticeRequest.ChangeState(flight.id(), NoticeStatus.ACTIVATED);
    return Optional.of(
        DayPress.of("Flying: at the take-off", flight, request)
            .then(reply -> {
              flight.takeOff(pressedS);
              flight.isTakeOffReported = reply.done();
            }));
  }

  /** Presses Ready, and returns the answer after its cautions have been judged. */
  Optional<TakeOffAnswer> pressReady(DayFlight flight) {
    var api = day.api(flight.party());
    Reply reply = api.submit(new NoticeRequest.Ready(flight.id()));
    if (!reply.done()) {
      day.count("press: Ready (refused)");
      day.note(day.nowS(), List.of(flight), "Ready -> refused: " + reply.sentence());
      return Optional.empty();
    }
    day.count("press: Ready");
    for (int i = 0; i < ANSWER_MAX_S; i++) {
      TakeOffAnswer answer =
          api.departures().takeOff(flight.id()).map(TakeOff::answer).orElseThrow();
      if (answer.result() != TakeOffResult.CHECKING) {
        day.note(
            day.nowS(),
            List.of(flight),
            "Ready -> " + answer.headline() + " " + answer.reasons() + " " + answer.cautions());
        day.cautions.judge(flight, answer);
        return Optional.of(answer);
      }
      day.advance(1);
    }
    return Optional.empty();
  }

  private DayPress accept(DayFlight flight, TakeOffAnswer answer, TakeOffOption option) {
    DayPress press =
        DayPress.of(
                "Take off, " + option.choice() + ": " + option.words(),
                flight,
                new NoticeRequest.AcceptTakeOff(flight.id(), option.choice(), answer.id()))
            .ifAccepted(_ -> {
              flight.plannedS = day.secondOf(option.at());
              flight.lateS = 0;
              if (option.choice() != TakeOffChoice.WAIT) {
                flight.takeOff(day.nowS());
                flight.isTakeOffReported = true;
              }
            });
    boolean isClear =
        switch (answer.result()) {
          case NO_KNOWN_CONFLICT -> true;
          case WAIT, OTHER_LEVEL -> option.choice() != TakeOffChoice.NOW;
          case CHECKING, NOT_KNOWN, NO_MOVE, ARRANGED -> false;
        };
    String cautions = answer.cautions().toString();
    return isClear
        ? press.clearExceptOf(
            day.flights.stream()
                .filter(each -> DayCautions.mentions(cautions, each))
                .collect(Collectors.toSet()))
        : press;
  }
}
