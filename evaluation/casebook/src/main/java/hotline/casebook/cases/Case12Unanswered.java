package hotline.casebook.cases;

import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.api.view.casefile.StatisticViews;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.Scenario;
import hotline.casebook.play.ScenarioRun;
import java.time.Duration;
import java.util.List;

final class Case12Unanswered implements Scenario {
  @Override
  public CaseDescription description() {
    return CaseDescription.unpreventable(
        "Unanswered",
        """
        United States and China: calls rang out or were declined. The protocol allowed 48 hours.
        """,
        List.of(
            "https://www.standardmedia.co.ke/world/article/2001466980/it-just-rang-in-crises-us-china-hotline-goes-unanswered"),
        """
        North sends a WARNING. South's node receives it, but South's officer chooses not to react.
        """,
        """
        No software can make a party answer.
        """);
  }

  @Override
  public String runAndSummarise(ScenarioRun run) {
    DutyRoom north = run.north();
    DutyRoom south = run.south();
    run.narrate("North sends a WARNING. South's officer ignores the alarm.");
    run.injectFaultBeforeMessageTo(south);
    Duration sent = run.elapsedTime();
    String warning =
        north.submit(MessageRequest.Send.toAll(MessageKind.WARNING, "Answer us.", "en"));
    run.waitUntil(
        "North's own alarm sounded",
        () ->
            north.api().line().troubles().stream()
                .anyMatch(each -> each.code().equals("unheard-" + warning) && each.alarm()));
    Duration toAlarm = run.elapsedSince(sent);
    run.check(
        "North's alarm sounds after the 30 s that the terms allow.", toAlarm.toSeconds() == 30);
    run.check(
        "North's screen says whom to call.",
        north
            .renderPageText("/")
            .matches(".*WARNING NOT (ACKNOWLEDGED|DELIVERED). Call South now.*"));

    north.awaitConfirmed(warning);
    run.waitUntil(
        "South's node signed its receipt",
        () -> north.awaitMessage(warning).delivery().delivered() != null);
    run.check(
        "Both nodes count one message that South has not answered.",
        countUnansweredBySouth(north) == 1 && countUnansweredBySouth(south) == 1);

    run.narrate("South decides to answer after all.");
    south.answer(warning, AnswerWord.ROGER);
    run.waitUntil(
        "both nodes counted the answer",
        () -> countUnansweredBySouth(north) + countUnansweredBySouth(south) == 0);
    return "After %s the sender is told to call. Both nodes count the unanswered message."
        .formatted(ScenarioRun.formatSeconds(toAlarm));
  }

  private static long countUnansweredBySouth(DutyRoom room) {
    return room.api().lineStatistics().statistics().answers().stream()
        .filter(each -> each.party().equals("south"))
        .mapToLong(StatisticViews.AnswerTimes::unanswered)
        .sum();
  }
}
