package hotline.casebook.cases;

import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.Scenario;
import hotline.casebook.play.ScenarioRun;
import java.time.Duration;
import java.util.List;

final class Case10SilenceAsConsent implements Scenario {
  @Override
  public CaseDescription description() {
    return CaseDescription.preventable(
        "Silence taken for consent",
        """
        PS752: the operator's report never reached the centre, and the sensor was misaligned.
        """,
        List.of("flightglobal.com, article 142942"),
        """
        North asks South about a track while the line is cut. The line comes back after the time
        for an answer is over.
        """,
        """
        The line cannot correct a sensor, and cannot keep a person from acting without an answer.
        """);
  }

  @Override
  public String runAndSummarise(ScenarioRun run) {
    DutyRoom north = run.north();
    DutyRoom south = run.south();
    run.narrate("The line is cut. North asks: is the track near Zurich yours?");
    run.cutLine();
    Duration asked = run.elapsedTime();
    String query =
        north.submit(
            MessageRequest.Send.toAll(MessageKind.QUERY, "Is the track near Zurich yours?", "en"));
    run.waitUntil(
        "North's node reported South as unreachable",
        () ->
            north.api().line().troubles().stream()
                .anyMatch(each -> each.code().equals("not-reachable-south") && each.alarm()));
    Duration toAlarm = run.elapsedSince(asked);
    run.check(
        "North's screen says whom to call.",
        north.renderPageText("/").matches(".*South is not reachable.*Call South now.*"));

    run.narrate("The minute for an answer passes.");
    run.advanceTime(Duration.ofSeconds(62).minus(toAlarm));
    String page = north.renderPageText("/messages/" + query);
    run.check(
        "North's screen says: Silence is not an answer.",
        page.contains("Silence is not an answer"));
    MessagingViews.Delivery steps = north.awaitMessage(query).delivery();
    run.check(
        "The question counts as neither delivered nor answered.",
        steps.delivered() == null && steps.answered() == null);

    run.narrate("The line comes back. Nobody sends the question again.");
    run.restoreLine();
    run.injectFaultBeforeMessageTo(south);
    south.answer(query, AnswerWord.AFFIRM);
    run.check("North has the answer AFFIRM.", north.awaitAnswer(query).word() == AnswerWord.AFFIRM);
    return "The sender's alarm sounds after %s; the question stays open until it is answered."
        .formatted(ScenarioRun.formatSeconds(toAlarm));
  }
}
