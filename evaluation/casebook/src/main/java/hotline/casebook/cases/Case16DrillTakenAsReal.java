package hotline.casebook.cases;

import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.LineMode;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.Scenario;
import hotline.casebook.play.ScenarioRun;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

final class Case16DrillTakenAsReal implements Scenario {
  private static final MessageRequest STOP_REQUEST =
      MessageRequest.Send.toAll(MessageKind.STOP, null, null);

  @Override
  public CaseDescription description() {
    return CaseDescription.preventable(
        "A drill taken as real",
        """
        Hawaii, 2018: a drill at shift change used the same prompt as a live alert. Retracting it
        took 38 minutes.
        """,
        List.of(
            "https://www.therecord.com/news-story/8100682-hawaii-s-false-missile-alert-sent-by-a-worker-who-thought-an-attack-was-imminent/",
            "http://abc7chicago.com/timeline-hawaii-false-alarm-missile-scare/2948212/"),
        """
        South puts its node into exercise mode on a live line, and a trainee sends STOP. Then
        North sends a live STOP.
        """,
        """
        A node in exercise mode only warns of a live STOP. Train on a line of its own, as
        “hotline drill” does.
        """);
  }

  @Override
  public String runAndSummarise(ScenarioRun run) {
    DutyRoom north = run.north();
    DutyRoom south = run.south();
    run.narrate("South starts its node in exercise mode. A trainee presses F8.");
    south.restartInMode("exercise");
    run.check("South's screen is marked EXERCISE.", south.renderPageText("/").contains("EXERCISE"));
    run.injectFaultBeforeMessageTo(north);
    String exercise = south.submitAndConfirm(STOP_REQUEST);
    int alarms = north.api().line().unacceptedAlarms();
    run.check(
        "North receives the STOP as an exercise, and no alarm sounds at any post.",
        north.awaitMessage(exercise).mode() == LineMode.EXERCISE
            && alarms == 0
            && !north.renderPageText("/todo").contains("STOP from South"));

    run.narrate(
        "North sends a live STOP. The trainee tries to acknowledge it, and to answer WILCO.");
    String live = north.submitAndConfirm(STOP_REQUEST);
    long refused =
        Stream.of(
                new MessageRequest.Accept(live, DutyRoom.DUTY_POST, "trainee"),
                new MessageRequest.Answer(live, AnswerWord.WILCO, null))
            .filter(request -> south.api().submit(request).code().equals("wrong-mode"))
            .count();
    run.check("South's node refuses both.", refused == 2);
    run.advanceTime(Duration.ofSeconds(31));
    run.check(
        "North sees no acknowledgement, and is told to call.",
        !north.isAcknowledged(live)
            && north.renderPageText("/").contains("STOP NOT DELIVERED. Call South now"));

    run.narrate("South ends the exercise.");
    south.restartInMode("live");
    run.check(
        "The live STOP sounds now.", south.awaitMessage(live).alarm() == MessageAlarm.UNACCEPTED);
    south.acknowledge(live);
    return "The exercise sounds %d live alarms. %d of 2 replies of a trainee to a live STOP are refused."
        .formatted(alarms, refused);
  }

  /** Returns false, because this case needs a node in live mode. */
  @Override
  public boolean hasDrill() {
    return false;
  }
}
