package hotline.casebook.cases;

import hotline.api.request.KeepOutRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.KeepOutViews.KeepOut;
import hotline.api.view.MessageAlarm;
import hotline.api.view.PartyState;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.Scenario;
import hotline.casebook.play.ScenarioRun;
import java.time.Duration;
import java.util.List;

final class Case18KeepOut implements Scenario {
  private static final String CENTRE = "47.05 N 8.3 E";

  @Override
  public CaseDescription description() {
    return CaseDescription.preventable(
        "Keep out",
        """
        Shayrat, April 2017: one side used the line to warn of its strike. The other then suspended
        the line.
        """,
        List.of("cnbc.com, 2017-04-06"),
        """
        North announces an area that one of South's three flights crosses. South suspends the line,
        and North extends the period.
        """,
        """
        The line cannot move an aircraft, or decide how much notice a party gives. The area itself
        can reveal a target.
        """);
  }

  @Override
  public String runAndSummarise(ScenarioRun run) {
    DutyRoom north = run.north();
    DutyRoom south = run.south();
    run.narrate("South has declared three flights.");
    declare(south, "SOU1", CENTRE);
    declare(south, "SOU2", "46.2 N 6.2 E");
    declare(south, "SOU3", "46.2 N 9.8 E");

    run.narrate("North asks South to keep out of an area for an hour.");
    run.injectFaultBeforeMessageTo(south);
    String first = north.submit(new KeepOutRequest.SendKeepOut(area("for 1 h"), null));
    run.check(
        "The keep-out sounds at South.",
        south.awaitMessage(first).alarm() == MessageAlarm.UNACCEPTED);
    run.check("Before it answers, South knows that only SOU1 is affected.", affects(south, first));
    south.acknowledge(first);
    south.answer(first, AnswerWord.WILCO);
    run.check(
        "North learns the answer, and nothing about South's flights.",
        north.awaitAnswer(first).word() == AnswerWord.WILCO
            && !inEffect(north).toString().contains("SOU1"));

    run.narrate("South suspends the line. North extends the period nevertheless.");
    south.submitAndConfirm(
        new StatusRequest.State(PartyState.SUSPENDED, null, null, "We suspend the line."));
    run.check("The keep-out outlasts the answer and the suspension.", affects(south, first));
    String second = north.submit(new KeepOutRequest.ChangeKeepOut(first, area("for 2 h")));
    run.check(
        "The extension sounds during the suspension, and replaces the first version.",
        south.awaitMessage(second).alarm() == MessageAlarm.UNACCEPTED && affects(south, second));
    south.acknowledge(second);

    run.narrate("North lifts the keep-out.");
    north.submit(new MessageRequest.Lift(second));
    run.waitUntil("the keep-out ended at South", () -> inEffect(south).isEmpty());
    return "Before it answers, the receiver sees which 1 of its 3 flights is affected. An extension"
        + " passes the suspension.";
  }

  private static void declare(DutyRoom room, String label, String place) {
    var volumes = room.buildFlightRequest(place, Duration.ofMinutes(35), List.of()).volumes();
    room.declare(NoticeRequest.Declare.builder("transit").label(label).volumes(volumes).build());
  }

  private static KeepOutRequest.KeepOutVolume area(String end) {
    return new KeepOutRequest.KeepOutVolume(
        List.of(CENTRE), "20 NM", "GND", "FL250", null, end, null);
  }

  private static List<KeepOut> inEffect(DutyRoom room) {
    return room.api().keepOuts().keepOutsInEffect();
  }

  /** Returns whether only the given version is in effect, and affects exactly SOU1. */
  private static boolean affects(DutyRoom room, String id) {
    List<KeepOut> all = inEffect(room);
    return all.size() == 1
        && all.getFirst().id().equals(id)
        && List.of("SOU1").equals(all.getFirst().flights());
  }
}
