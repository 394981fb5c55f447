package hotline.casebook.cases;

import hotline.api.request.BreachRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.casefile.BreachWord;
import hotline.api.view.casefile.StatisticViews;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.OfficerTask;
import hotline.casebook.play.Scenario;
import hotline.casebook.play.ScenarioRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

final class Case06TwoLedgers implements Scenario {
  @Override
  public CaseDescription description() {
    return CaseDescription.preventable(
        "Two ledgers",
        """
        In 2017 one side counted 6 to 8 crossings a day by the other, about 10% of flights. In 2023 the other
        published 9 to 15 a day.
        """,
        List.of(
            "http://www.nwaonline.com/news/2017/dec/10/russian-jets-testing-u-s-in-syria-20171/",
            "americanmilitarynews.com, 2017-12",
            "urdupoint.com, 2023-07-08"),
        """
        South declares ten flights. Each side claims one breach by the other, and answers the
        claim against it.
        """,
        """
        A disputed claim stays disputed: the line is no judge. Flights that nobody declares are
        not counted.
        """);
  }

  @Override
  public String runAndSummarise(ScenarioRun run) {
    DutyRoom north = run.north();
    DutyRoom south = run.south();
    run.narrate("South declares ten flights.");
    List<FlightViews.Notice> flights = new ArrayList<>();
    for (int hour = 1; hour <= 10; hour++) {
      flights.add(
          south.declare(south.buildFlightRequest("Zurich", Duration.ofHours(hour), List.of())));
    }

    run.narrate("Each side claims that a track of the other crossed without notice.");
    run.injectFaultBeforeMessageTo(south);
    String againstSouth = north.submitAndConfirm(buildBreachClaim(north, "south"));
    String againstNorth = south.submitAndConfirm(buildBreachClaim(south, "north"));
    north.submitAndConfirm(new BreachRequest.Answer(againstNorth, BreachWord.ACCEPTS, null, null));
    run.performOfficerTask(
        new OfficerTask(
            "Open the breaches, and answer North's claim",
            DutyRoom.ASSUMED_FORM_ENTRY_TIME,
            () -> areAllBreachesAnswered(south)),
        () ->
            south.submitAndConfirm(
                new BreachRequest.Answer(againstSouth, BreachWord.DISPUTES, null, "Not ours.")));
    run.waitUntil("North had every answer", () -> areAllBreachesAnswered(north));

    List<StatisticViews.WeekCount> weeks = north.api().lineStatistics().statistics().weeks();
    run.check(
        "Both nodes have the same statistics.",
        weeks.equals(south.api().lineStatistics().statistics().weeks()));
    long declared = weeks.stream().mapToLong(StatisticViews.WeekCount::notices).sum();
    long claimed = weeks.stream().mapToLong(StatisticViews.WeekCount::breachesClaimed).sum();
    long disputed = weeks.stream().mapToLong(StatisticViews.WeekCount::breachesDisputed).sum();
    run.check(
        "The statistics include both claims, the dispute, and the number of flights.",
        declared == flights.size() && claimed == 2 && disputed == 1);
    return "One ledger at both nodes: %d flights, %d claims, %d disputed."
        .formatted(declared, claimed, disputed);
  }

  private static BreachRequest.Claim buildBreachClaim(DutyRoom claimant, String accused) {
    String from = claimant.currentTime().minusSeconds(600).toString();
    String to = claimant.currentTime().minusSeconds(300).toString();
    return new BreachRequest.Claim(
        accused,
        null,
        null,
        "track 7",
        from,
        to,
        "Zurich",
        null,
        null,
        null,
        "Crossed without notice.");
  }

  private static boolean areAllBreachesAnswered(DutyRoom room) {
    return room.api().breachClaims().breaches().stream()
        .noneMatch(each -> each.answers().isEmpty());
  }
}
