package hotline.casebook.cases;

import hotline.api.request.AlertRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.traffic.AlertViews;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.OfficerTask;
import hotline.casebook.play.Scenario;
import hotline.casebook.play.ScenarioAbortedException;
import hotline.casebook.play.ScenarioRun;
import hotline.casebook.play.SimulatedAircraft;
import java.time.Duration;
import java.util.List;

final class Case09WarningCausesConflict implements Scenario {
  @Override
  public CaseDescription description() {
    return CaseDescription.preventable(
        "The warning causes a conflict",
        """
        A month before Iran Air 655: a warship's instruction turned one airliner into a near
        miss with another.
        """,
        List.of("en.wikisource.org, IR655, pp. 113–114, 149", "upi.com, 1988-12-08"),
        """
        Two aircraft meet head-on. A third flies 7 NM to the right of one of them. South looks at
        the advice before it warns North.
        """,
        """
        The node knows only the aircraft in its feed. An officer can still ask for any turn by
        voice.
        """);
  }

  @Override
  public String runAndSummarise(ScenarioRun run) {
    DutyRoom north = run.north();
    DutyRoom south = run.south();
    run.narrate("South's radar shows two aircraft head-on at FL300, and a third beside the first.");
    SimulatedAircraft first = new SimulatedAircraft("4b0001", ScenarioRun.ZURICH, 300, 360, 420);
    SimulatedAircraft opposite =
        new SimulatedAircraft("4b0002", SimulatedAircraft.positionFromZurich(28, 0), 300, 180, 420);
    SimulatedAircraft third =
        new SimulatedAircraft("4b0003", SimulatedAircraft.positionFromZurich(7, 90), 300, 360, 420);
    long alert = south.radar().reportUntilAlert(first, opposite, third).number();

    List<AlertViews.Advice> advice = south.api().alerts().alert(alert).orElseThrow().advice();
    AlertViews.Advice rightTurn =
        advice.stream()
            .filter(each -> each.aircraft().equals(first.address()))
            .filter(each -> each.words().key().equals("advice.turn-right"))
            .findAny()
            .orElseThrow(
                () -> new ScenarioAbortedException("the advice has no turn to the right."));
    Duration minute = Duration.ofMinutes(1);
    double miles =
        first
            .afterTurning(30)
            .afterFlying(minute)
            .distanceNmFrom(third.afterFlying(minute).position());
    run.check(
        "The right turn would bring the first aircraft within 5 NM of the third aircraft.",
        miles < 5);
    run.check(
        "Before anything is sent, the advice for that turn names the third aircraft.",
        rightTurn.aircraftMet().equals(List.of(third.address()))
            && south.api().messages().messages(1).isEmpty());
    run.check(
        "South's screen shows that side effect.",
        south.renderPageText("/alerts/" + alert).contains("comes too close to " + third.address()));
    run.check(
        "The first advice in the list has no side effect.",
        advice.getFirst().solvesWithoutSideEffects());

    run.injectFaultBeforeMessageTo(north);
    run.performOfficerTask(
        new OfficerTask(
            "Read the advice, and warn North", Duration.ofSeconds(20), () -> hasWarning(south)),
        () ->
            south.submit(new AlertRequest.Warn(alert, DutyRoom.DUTY_POST, DutyRoom.OFFICER_NAME)));
    run.waitUntil("the warning reached North", () -> hasWarning(north));
    return "Before sending, “%s” is marked with %d aircraft that it would endanger."
        .formatted(rightTurn.words(), rightTurn.aircraftMet().size());
  }

  @Override
  public boolean hasTraffic() {
    return true;
  }

  private static boolean hasWarning(DutyRoom room) {
    return room.api().messages().messages(100).stream()
        .anyMatch(each -> each.kind() == MessageKind.WARNING);
  }
}
