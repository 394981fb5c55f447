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

final class Case17UnderReporting implements Scenario {
  @Override
  public CaseDescription description() {
    return CaseDescription.unpreventable(
        "Under-reporting",
        """
        A navy ordered incident reports within 15 days: its annual review lacked cases.
        """,
        List.of("https://www.mynavyhr.navy.mil/Portals/55/Messages/NAVADMIN/NAV2022/NAV22058.txt"),
        """
        North declares three flights too late. Nobody reports that. Both sides then open the
        statistics.
        """,
        """
        No software can count an event that never touched the line and that nobody reports.
        """);
  }

  @Override
  public String runAndSummarise(ScenarioRun run) {
    DutyRoom north = run.north();
    DutyRoom south = run.south();
    run.narrate("North declares three flights with less notice than the terms ask for.");
    run.injectFaultBeforeMessageTo(south);
    for (int minutes = 3; minutes <= 5; minutes++) {
      north.declare(north.buildFlightRequest("Zurich", Duration.ofMinutes(minutes), List.of()));
    }
    run.narrate("North declares one flight in time, and tests the line.");
    north.declare(north.buildFlightRequest("Zurich", Duration.ofHours(1), List.of()));
    String check = north.submit(MessageRequest.Send.toAll(MessageKind.LINE_CHECK, null, null));
    south.answer(check, AnswerWord.ROGER);

    List<StatisticViews.WeekCount> weeks = south.api().lineStatistics().statistics().weeks();
    long late = weeks.stream().mapToLong(StatisticViews.WeekCount::lateNotices).sum();
    long flights = weeks.stream().mapToLong(StatisticViews.WeekCount::notices).sum();
    int reports =
        south.api().incidents().allIncidents().size()
            + south.api().breachClaims().breaches().size();
    run.check(
        "Without any report, three of four flights count as late.",
        reports == 0 && late == 3 && flights == 4);
    run.check(
        "Both nodes have the same statistics.",
        weeks.equals(north.api().lineStatistics().statistics().weeks()));
    return "With %d reports filed, both nodes count %d of %d flights as late."
        .formatted(reports, late, flights);
  }
}
