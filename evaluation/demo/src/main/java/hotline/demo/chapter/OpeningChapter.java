package hotline.demo.chapter;

import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.DemoSky;
import hotline.demo.stage.RoomElements;
import hotline.demo.stage.RoutineTraffic;
import hotline.traffic.RecordedTrack;
import java.util.List;
import java.util.Map;

/**
 * The chapter that prepares both rooms before the visitor sees them. The feeds are started, each
 * side declares its routine flights, and the line is tested in both directions.
 */
public final class OpeningChapter implements Chapter {
  private static final int AIRCRAFT_MIN = 15;

  private final DemoSky sky;

  public OpeningChapter(DemoSky sky) {
    this.sky = sky;
  }

  @Override
  public String title() {
    return "The watch begins: live traffic, routine flights and a line check";
  }

  @Override
  public void perform(DemoContext demo) {
    Housekeeping.startFeeds(demo);
    Map<String, List<RecordedTrack>> flights = RoutineTraffic.chooseOwnFlights(sky.routineTracks());
    for (DemoParty side : demo.parties()) {
      List<RecordedTrack> own = flights.getOrDefault(side.party(), List.of());
      NoticesChapter.declareAll(demo, DemoNames.AIRLIFT_CATEGORY, Map.of(side, own));
      demo.narrate("%s declares %s routine flights.".formatted(side.displayName(), own.size()));
    }
    demo.parties().forEach(side -> testLine(side, demo.otherParty(side)));
    demo.narrate("Each side tests the line, and the other side's officer answers.");
    for (DemoParty side : demo.parties()) {
      side.await(
          side.displayName() + " sees the live traffic, with its own aircraft among it",
          () -> seesTraffic(side));
    }
    Housekeeping.updateRoutineFlights(demo);
    Caption caption =
        Caption.of(
                "Hotline keeps aircraft apart when their operators do not trust each other.",
                "North and South both fly over Switzerland. Each has a duty room and its own"
                    + " server, now running on your machine. In two minutes, you will see them"
                    + " avert a collision, plan their day and check a late take-off. The background"
                    + " traffic was recorded in 2018.")
            .pointingAt(DemoNames.NORTH, RoomElements.MAP, "");
    demo.playback().show(caption);
  }

  private static void testLine(DemoParty side, DemoParty other) {
    String id =
        side.submitAndGetId(
            "test the line", MessageRequest.Send.toAll(MessageKind.LINE_CHECK, null, null));
    other.awaitMessage("the line check arrives", id, any -> true);
    other.submitOrFail(
        "answer the line check", new MessageRequest.Answer(id, AnswerWord.ROGER, null));
    side.awaitMessage("the line check is answered", id, each -> !each.answers().isEmpty());
  }

  private static boolean seesTraffic(DemoParty side) {
    return side.client().traffic().trafficSummary().live() >= AIRCRAFT_MIN
        && side.client().ownAircraft().conformance().stream()
            .anyMatch(flight -> flight.aircraft() != null);
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    boolean ready = true;
    for (DemoParty side : demo.parties()) {
      ready &=
          side.client().conflicts().conflicts(false).isEmpty()
              && side.client().line().parties().stream()
                  .allMatch(party -> party.own() || party.tested() != null);
    }
    checks.recordCheck(ready, "both rooms open with a tested line, and without a conflict");
  }
}
