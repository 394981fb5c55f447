package hotline.demo.chapter;

import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.casebook.guide.Caption;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.RoomElements;

/**
 * The chapter that prepares both rooms before the visitor sees them. The feeds are started, and the
 * line is tested in both directions.
 */
public final class OpeningChapter implements Chapter {
  private static final int AIRCRAFT_MIN = 15;

  @Override
  public String title() {
    return "The watch begins: live traffic and a line check";
  }

  @Override
  public void perform(DemoContext demo) {
    Housekeeping.startFeeds(demo);
    demo.parties().forEach(side -> testLine(side, demo.otherParty(side)));
    demo.narrate("Each side tests the line, and the other side's officer answers.");
    for (DemoParty side : demo.parties()) {
      side.await(
          side.displayName() + " sees the live traffic",
          () -> side.client().traffic().trafficSummary().live() >= AIRCRAFT_MIN);
    }
    Caption caption =
        Caption.of(
                "Hotline keeps aircraft apart when their operators do not trust each other.",
                "North and South both fly over Switzerland. Each has a duty room and its own"
                    + " server, now running on your machine. In about two minutes, they avert a"
                    + " collision and plan their day. Then South suspends the line, and a STOP"
                    + " still arrives. The background traffic was recorded in 2018.")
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
