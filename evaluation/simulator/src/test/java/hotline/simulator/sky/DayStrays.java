package hotline.simulator.sky;

import hotline.api.Reply;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.StripViews;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * What the officers of a {@link FlownDay} do about aircraft that leave their plans or have none,
 * and the rule that such an aircraft is soon inside a flight that is activated.
 */
final class DayStrays {
  /** The time in which the slowed node sees a deviation, and its officer declares it. */
  private static final int OUTSIDE_MAX_S = 120;

  /** A delay that exceeds the buffer by less than 15 s is not declared. */
  private static final int TOLERANCE_S = 15;

  private final FlownDay day;

  /** When each aircraft was last on the ground, or inside an activated flight. */
  private final Map<DayFlight, Integer> coveredAtS = new HashMap<>();

  /** When each aircraft was last found elsewhere. */
  private final Map<DayFlight, Integer> outsideAtS = new HashMap<>();

  DayStrays(FlownDay day) {
    this.day = day;
  }

  /** Reports a deviation that the list shows, or declares it as flown. */
  Optional<DayPress> answerDeviation(DayFlight flight) {
    var api = day.api(flight.party());
    boolean isReported = noticeOf(flight).state() == NoticeStatus.NONCONFORMING;
    boolean isListed =
        api.ownAircraft().stripsNeedingAttention().dangers().stream()
            .anyMatch(it ->
                it.concern() == StripViews.Concern.DEVIATION && flight.id().equals(it.flight()));
    if (!isReported && !isListed) {
      return Optional.empty();
    }
    if (!isReported && day.random.nextInt(3) == 0) {
      return Optional.of(
          DayPress.of(
              "Report NONCONFORMING",
              flight,
              new NoticeRequest.ChangeState(flight.id(), NoticeStatus.NONCONFORMING)));
    }
    Reply reply = api.submit(new NoticeRequest.ChangeInFlight(flight.id(), FlightChange.AS_FLOWN));
    if (!reply.done()) {
      day.count("press: Check as flown (refused)");
      day.note(day.nowS(), List.of(flight), "Check as flown -> refused: " + reply.sentence());
      return Optional.empty();
    }
    TakeOffAnswer answer =
        Objects.requireNonNull(api.departures().takeOff(flight.id()).orElseThrow().answer());
    return Optional.of(
        DayPress.of(
            "Declare " + answer.reasons().getFirst().key() + ": " + answer.reasons(),
            flight,
            new NoticeRequest.AcceptTakeOff(flight.id(), TakeOffChoice.NOW, answer.id())));
  }

  /** Declares a scramble once its strip shows it in the air. */
  Optional<DayPress> declareScramble(DayFlight flight) {
    return day.api(flight.party()).ownAircraft().strips().stream()
        .filter(
            it -> it.name().equals(flight.label()) && it.state() == StripViews.StripState.AIRBORNE)
        .findAny()
        .map(strip ->
            new NoticeRequest.Scramble(
                strip.number(),
                flight.route.legs().getFirst().to().typed(),
                flight.levels().getFirst().toString(),
                null))
        .map(request -> DayPress.of("Declare a scramble", flight, request));
  }

  private FlightViews.Notice noticeOf(DayFlight flight) {
    return day.api(flight.party()).notices().notice(flight.id()).orElseThrow();
  }

  /** Counts the time for which a tracked exact flight lacks its aircraft, and limits it. */
  void judge(DayFlight flight, int stepS) {
    int nowS = day.nowS();
    if (flight.entry.isBroad()
        || !day.isSeen(flight)
        || !flight.hasLeft()
        || !flight.track().isAirborneAt(nowS)) {
      coveredAtS.put(flight, nowS);
      return;
    }
    day.count("seconds flown", stepS);
    if (flight.isDeclared() && covers(noticeOf(flight), flight.track().placeAt(nowS), nowS)) {
      coveredAtS.put(flight, nowS);
      return;
    }
    day.count("seconds outside an activated flight", stepS);
    outsideAtS.put(flight, nowS);
    if (nowS - coveredAtS.getOrDefault(flight, nowS) > OUTSIDE_MAX_S) {
      day.fail("undeclared stray", flight.label() + " stays outside its flight", List.of(flight));
    }
  }

  private boolean covers(FlightViews.Notice notice, DayPlace place, int second) {
    return notice.state() == NoticeStatus.ACTIVATED
        && notice.volumes().stream()
            .filter(it ->
                day.secondOf(it.start()) - TOLERANCE_S <= second
                    && second <= day.secondOf(it.end()) + TOLERANCE_S)
            .anyMatch(it -> DayAirspace.contains(it, place));
  }

  /** Returns whether an aircraft has been found outside its flight since a second. */
  boolean wasOutsideSince(DayFlight flight, int second) {
    return outsideAtS.getOrDefault(flight, Integer.MIN_VALUE) >= second;
  }
}
