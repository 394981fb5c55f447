package hotline.simulator.sky;

import hotline.api.Reply;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffOption;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TakeOffChoice;
import hotline.simulator.sky.DayRoute.Level;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What an officer of a {@link FlownDay} does when a pilot in the air asks for a change. */
final class DayChanges {
  private static final List<FlightChange> CHANGES =
      List.of(
          FlightChange.LEVEL,
          FlightChange.LEVEL,
          FlightChange.STAY,
          FlightChange.LEAVE,
          FlightChange.RETURN,
          FlightChange.DIVERT);

  private final FlownDay day;
  private int changesAtOnce;

  DayChanges(FlownDay day) {
    this.day = day;
  }

  /**
   * Returns whether the node knows that a sortie has left, and its pilot can still be redirected.
   */
  static boolean canChange(DayFlight flight) {
    return flight.entry.route().isSortie() && flight.isTakeOffReported && !flight.hasTurned();
  }

  /**
   * Returns whether a sortie can be changed on a day on which only its track shows that it flies.
   */
  boolean isTracked(DayFlight flight) {
    return day.conduct == FlownDay.Conduct.CHANGING
        && flight.entry.route().isSortie()
        && day.isSeen(flight)
        && day.nowS() > flight.track().takeOffS + DayDeclarations.FOLLOWING_S
        && !flight.hasTurned();
  }

  /** Checks a random change, and returns one of the options of the answer. */
  Optional<DayPress> change(DayFlight flight) {
    FlightChange kind = CHANGES.get(day.random.nextInt(CHANGES.size()));
    return change(flight, kind, options -> options.get(day.random.nextInt(options.size())));
  }

  /**
   * Makes each kind of change in turn, whatever the answer says, and counts the airspace that is
   * then ahead. Blocks are counted separately, because they would outweigh all routes.
   */
  Optional<DayPress> changeAtOnce(DayFlight flight) {
    FlightChange kind = CHANGES.reversed().get(changesAtOnce++ % CHANGES.size());
    return change(flight, kind, List::getLast)
        .map(press ->
            press.ifAccepted(_ -> {
              day.count(
                  DayAirspace.COUNT_PREFIX + kind + (flight.entry.isBroad() ? ", broad" : ""),
                  DayAirspace.productOf(flight.notice().volumes(), day.instantOf(day.nowS())));
            }));
  }

  private Optional<DayPress> change(
      DayFlight flight, FlightChange kind, Function<List<TakeOffOption>, TakeOffOption> choice) {
    NoticeRequest.ChangeInFlight request = draw(flight, kind);
    var api = day.api(flight.party());
    Reply reply = api.submit(request);
    if (!reply.done()) {
      day.count("press: Check " + request.change() + " (refused)");
      day.note(day.nowS(), List.of(flight), request + " -> refused: " + reply.sentence());
      return Optional.empty();
    }
    TakeOffAnswer answer =
        Objects.requireNonNull(api.departures().takeOff(flight.id()).orElseThrow().answer());
    TakeOffOption option = choice.apply(answer.options());
    DayPress press =
        DayPress.of(
                "%s, %s: %s %s %s"
                    .formatted(
                        request.change(),
                        option.choice(),
                        answer.headline(),
                        answer.reasons(),
                        answer.cautions()),
                flight,
                new NoticeRequest.AcceptTakeOff(flight.id(), option.choice(), answer.id()))
            .changing(request.change(), day.secondOf(option.at()));
    String cautions = answer.cautions().toString();
    return Optional.of(
        answer.result() == TakeOffResult.NO_KNOWN_CONFLICT || option.choice() == TakeOffChoice.WAIT
            ? press.clearExceptOf(
                day.flights.stream()
                    .filter(each -> DayCautions.mentions(cautions, each))
                    .collect(Collectors.toSet()))
            : press);
  }

  private NoticeRequest.ChangeInFlight draw(DayFlight flight, FlightChange change) {
    Level cruise = flight.levels().getFirst();
    int feet =
        cruise.floorFt() < 10_000
            ? 1_000
            : 1_000 * day.random.nextInt(1, 4) * (day.random.nextBoolean() ? 1 : -1);
    // A field near another flight's route makes a meeting likely.
    DayRoute other = day.flights.get(day.random.nextInt(day.flights.size())).entry.route();
    DayPlace field =
        other
            .placeAt(day.random.nextDouble(other.durationS()), 0)
            .moved(day.random.nextInt(360), 10)
            .rounded();
    return new NoticeRequest.ChangeInFlight(
        flight.id(),
        change,
        change == FlightChange.LEVEL ? cruise.raised(feet).toString() : null,
        day.random.nextBoolean(),
        day.random.nextLong(1, 6),
        field.typed());
  }
}
