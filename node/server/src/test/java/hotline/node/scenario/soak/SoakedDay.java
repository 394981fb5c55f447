package hotline.node.scenario.soak;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.soak.SoakedLine.PARTIES;
import static hotline.node.scenario.soak.SoakedLine.POST;

import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StripRequest;
import hotline.api.request.TodoRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.request.WatchRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.api.view.StripViews.AircraftStrip;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Plays one day: what the officers of both parties do during its {@link DailyTraffic}, and the
 * empty hours afterwards. The officers acknowledge whatever sounds.
 */
final class SoakedDay {
  private static final int FIRST_SECOND = -20;
  private static final int DAY_S = 86_400;
  private static final int STEP_S = 4;

  /** The interval at which the officers read their lists. Reading dominates the running time. */
  private static final int READING_INTERVAL_S = 12;

  /** A flight in a block of 4,000 ft, whose label is its leader's call sign. */
  private record Flight(
      String party, String label, String centre, int floorFt, List<String> members) {}

  private static final List<Flight> FLIGHTS =
      List.of(
          new Flight(NORTH, "HAWK1", "47.0 N 8.1 E", 18_000, List.of("HAWK2")),
          new Flight(SOUTH, "WOLF1", "47.0 N 8.3 E", 18_000, List.of()),
          new Flight(NORTH, "HAWK3", "46.0 N 8.1 E", 22_000, List.of()),
          new Flight(SOUTH, "WOLF3", "45.0 N 8.1 E", 22_000, List.of()),
          new Flight(NORTH, "HAWK4", "47.46 N 8.55 E", 0, List.of()),
          new Flight(NORTH, "HAWK5", "46.7 N 9.75 E", 26_000, List.of()),
          new Flight(SOUTH, "WOLF5", "47.3 N 9.75 E", 26_000, List.of()));

  private final SoakedLine line;
  private final int day;
  private final DailyTraffic traffic;
  private final Map<Flight, String> flightIds = new HashMap<>();
  private final Map<String, String> keepOutIdsByParty = new HashMap<>();
  private final List<String> sounds = new ArrayList<>();
  private int second = FIRST_SECOND;

  SoakedDay(SoakedLine line, int day) {
    this.line = line;
    this.day = day;
    traffic = new DailyTraffic(day);
  }

  /** Plays from the declaration of the flights until just before they end. */
  void playTraffic() {
    for (String party : PARTIES) {
      FLIGHTS.stream().filter(each -> each.party().equals(party)).forEach(this::declare);
      playUntil(second + 2 * STEP_S);
    }
    FLIGHTS.forEach(this::activate);
    playUntil(20);
    sendKeepOut(NORTH, "47.3 N 9.8 E");
    sendKeepOut(SOUTH, "46.7 N 9.8 E");
    playUntil(32);
    keepOutIdsByParty.forEach((party, id) ->
        line.submit(
            SoakedLine.otherThan(party), new MessageRequest.Answer(id, AnswerWord.WILCO, null)));
    playUntil(80);
    String relief = "Relief " + day;
    PARTIES.forEach(each ->
        line.submit(each, new WatchRequest.HandOver(POST, relief, List.of(), "Day " + day)));
    playUntil(88);
    PARTIES.forEach(each -> line.submit(each, new WatchRequest.Take(POST, relief, true)));
    playUntil(112);
    PARTIES.forEach(each -> line.reload(each, day));
    playUntil(128);
    PARTIES.forEach(this::checkLine);
    PARTIES.forEach(
        each -> line.submit(each, MessageRequest.Send.toAll(MessageKind.TEXT, "Day " + day, "en")));
    playUntil(160);
    keepOutIdsByParty.forEach((party, id) -> line.submit(party, new MessageRequest.Lift(id)));
    playUntil(DailyTraffic.DURATION_S - STEP_S);
  }

  /** Ends the flights, and plays the rest of the day in steps that become ever longer. */
  void playRest() {
    FLIGHTS.forEach(this::endAndRelease);
    playUntil(DailyTraffic.DURATION_S);
    for (int stepS = STEP_S; second < DAY_S + FIRST_SECOND; stepS *= 2) {
      play(Math.min(stepS, DAY_S + FIRST_SECOND - second));
    }
  }

  /** Returns when, where and why each sound of this day began. */
  List<String> sounds() {
    return sounds;
  }

  private void declare(Flight flight) {
    Instant start = line.time.instant();
    var volume =
        new NoticeRequest.Volume(
            List.of(flight.centre()),
            "12 NM",
            flight.floorFt() + " ft STD",
            flight.floorFt() + 4_000 + " ft STD",
            start.toString(),
            start.plusSeconds(600).toString(),
            null);
    line.submit(
        flight.party(),
        NoticeRequest.Declare.builder("transit")
            .label(flight.label())
            .volumes(List.of(volume))
            .members(flight.members())
            .build());
  }

  private void activate(Flight flight) {
    String id =
        line.api(flight.party()).notices().notices(false).stream()
            .filter(each -> each.own() && flight.label().equals(each.label()))
            .findFirst()
            .orElseThrow()
            .entity();
    flightIds.put(flight, id);
    line.submit(flight.party(), new TrafficRequest.FlownBy(id, flight.label(), null, null, null));
    line.submit(flight.party(), new NoticeRequest.ChangeState(id, NoticeStatus.ACTIVATED));
  }

  private void endAndRelease(Flight flight) {
    String id = Objects.requireNonNull(flightIds.get(flight));
    List<Long> strips =
        line.api(flight.party()).ownAircraft().watchedAircraftOf(id).stream()
            .map(AircraftStrip::number)
            .toList();
    line.submit(flight.party(), new StripRequest.EndAndRelease(id, null, strips, POST, ""));
  }

  private void sendKeepOut(String party, String centre) {
    var volume =
        new KeepOutRequest.KeepOutVolume(List.of(centre), "2 NM", null, null, null, null, null);
    String id = line.submit(party, new KeepOutRequest.SendKeepOut(volume, null)).id();
    keepOutIdsByParty.put(party, Objects.requireNonNull(id));
  }

  private void checkLine(String party) {
    String id =
        line.submit(party, MessageRequest.Send.toAll(MessageKind.LINE_CHECK, null, null)).id();
    play(STEP_S);
    line.submit(
        SoakedLine.otherThan(party),
        new MessageRequest.Answer(Objects.requireNonNull(id), AnswerWord.ROGER, null));
  }

  private void playUntil(int end) {
    while (second < end) {
      play(STEP_S);
    }
  }

  private void play(int stepS) {
    line.time.advance(Duration.ofSeconds(stepS));
    second += stepS;
    line.feed(traffic, second);
    PARTIES.forEach(each -> line.submit(each, new WatchRequest.Sounding(POST)));
    line.time.runDueLoops();
    if (stepS > STEP_S || second % READING_INTERVAL_S == 0) {
      PARTIES.forEach(this::acknowledgeSounds);
    }
  }

  private void acknowledgeSounds(String party) {
    List<TodoItem> sounding =
        line.api(party).todo().readList(TodoApi.Patience.LONG).items().stream()
            .filter(TodoItem::sounds)
            .toList();
    sounding.stream()
        .map(each -> "%d s %s %s %s".formatted(second, party, each.kind(), each.title().key()))
        .sorted()
        .forEach(sounds::add);
    if (!sounding.isEmpty()) {
      List<String> keys = sounding.stream().map(TodoItem::key).toList();
      line.submit(party, new TodoRequest.AcknowledgeItems(keys, POST, ""));
    }
  }
}
