package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.notice.FlownLine.place;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.query.TakeOffApi.TakeOffStage;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.NoticeRequest.ChangeInFlight;
import hotline.api.request.TakeOffChoice;
import hotline.api.request.TakeOffWords;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Changes a sortie in flight, mostly after a late or early take-off. */
@GateTest
class ChangedSortiesTest extends SortieInFlight {
  @Test
  void climbOfALateSortieMeetsAFlightAtItsRealPlace() {
    leaves(TRANSIT, 1_380);
    var _ = line.declare(SOUTH, line.crossing("CROW1", 100, "FL240", 2_280));
    line.advanceTo(2_000);

    assertThat(check(level("FL240")).reasons().toString()).contains("in the way");
  }

  @Test
  void changeOfALateSortieDeclaresItsDelay() {
    leaves(TRANSIT, 1_380);
    line.advanceTo(2_000);
    make(level("FL240"));

    assertThat(line.api(NORTH).flightAttention().lateFlights()).isEmpty();
    assertOccupied(0, 100, "FL240", 2_580);
    assertFree(0, 100, "FL200", 2_580);
    assertFree(0, 125, "FL240", 2_400);
  }

  @Test
  void changeAfterAnEarlyReportProtectsAnAircraftThatLeftOnTime() {
    leaves(TRANSIT, 300);
    line.advanceTo(1_500);
    make(level("FL240"));

    assertOccupied(0, 100, "FL240", 2_100);
    assertOccupied(0, 150, "FL240", 2_100);
    assertOccupied(0, 59, "FL240", 1_610);
    assertOccupied(0, 112, "FL210", 1_640);
    make(level("FL260"));
    assertOccupied(0, 100, "FL260", 2_100);
    assertFree(0, 100, "FL260", 2_400);
  }

  @Test
  void diversionAfterAnEarlyReportBeginsWhereverTheAircraftMayBe() {
    leaves(TRANSIT, 300);
    line.advanceTo(1_500);
    make(divert(100, 50));

    assertOccupied(25, 50, "FL200", 1_830);
    assertOccupied(22, 89, "FL200", 1_830);
  }

  @Test
  void sortieThatIsMoreThanAnHourLateIsChangedAtItsRealPlace() {
    leaves(TAKE_OFF + place(0, 500) + " [FL200, land 500 ft]", 5_100);
    line.advanceTo(5_700);
    make(level("FL240"));

    assertOccupied(0, 100, "FL240", 6_300);
  }

  @Test
  void sortieCanBeDivertedAfterItsDeclaredEnd() {
    leaves(TRANSIT, 3_000);
    line.advanceTo(3_600);
    make(divert(100, 50));

    assertOccupied(40, 50, "FL200", 4_100);
    assertFree(0, 125, "FL200", 4_500);
  }

  @Test
  void longerStayOfALateSortieCountsFromItsRealEnd() {
    leaves(PATROL, 1_380);
    line.advanceTo(3_400);
    make(stay(10));

    assertOccupied(0, 55, "FL200", 4_350);
    assertFree(0, 55, "FL200", 4_800);
  }

  @Test
  void stayIsLengthenedBeforeTheAircraftReachesIt() {
    leaves(PATROL, 1_200);
    line.advanceTo(1_400);
    make(stay(15));

    assertOccupied(0, 40, "FL200", 1_680);
    assertOccupied(0, 55, "FL200", 4_450);
  }

  @Test
  void longerStayBetweenTwoStaysSaysWhereItAssumesTheAircraft() {
    leaves(
        TAKE_OFF
            + place(0, 50)
            + " [FL200, stay 10 min, 8 NM] to "
            + place(75, 50)
            + " [stay 10 min, 8 NM] to "
            + HOME,
        PLANNED_S);
    line.advanceTo(2_580);

    assertThat(check(stay(10)).cautions().toString()).contains("assumes that it is still there");
    line.advanceTo(3_100);
    assertThat(check(stay(10)).cautions().toString()).doesNotContain("still there");
  }

  @Test
  void sortieThatLeavesItsStayEarlyIsNotTakenToBeLate() {
    leaves(PATROL.replace("30 min, 8 NM", "60 min, 20 NM"), PLANNED_S);
    line.advanceTo(2_000);
    make(new ChangeInFlight(hawk, FlightChange.LEAVE));

    assertThat(line.api(NORTH).flightAttention().lateFlights()).isEmpty();
    assertOccupied(10, 35, "FL200", 2_240);
    assertFree(0, 60, "FL200", 3_280);
    String crow = line.declare(SOUTH, line.crossing("CROW1", 30, "FL350", 2_000));
    assertThat(line.ready(SOUTH, crow).cautions()).isEmpty();
  }

  @Test
  void levelChangeKeepsTheWayOutOfAStayThatWasLeftAfterAWait() {
    leaves(
        TAKE_OFF
            + place(0, 50)
            + " [FL200, stay 30 min, 15 NM] to "
            + place(150, 50)
            + " [land 500 ft]",
        PLANNED_S);
    var _ = line.declare(SOUTH, flight("CROW1", 35, 50, "FL200", 2_500));
    line.advanceTo(2_000);
    assertThat(check(new ChangeInFlight(hawk, FlightChange.LEAVE)).result())
        .isEqualTo(TakeOffResult.WAIT);
    var _ = line.press(NORTH, new NoticeRequest.AcceptTakeOff(hawk, TakeOffChoice.WAIT, null));
    int leavesS =
        (int)
            (Objects.requireNonNull(
                        line.api(NORTH).notices().enteredFlight(hawk, 2).orElseThrow().sortie())
                    .legs()
                    .stream()
                    .filter(each -> each.span().start().isAfter(line.at(2_000)))
                    .findFirst()
                    .orElseThrow()
                    .span()
                    .start()
                    .getEpochSecond()
                - line.at(0).getEpochSecond());
    assertOccupied(35, 61.5, "FL200", leavesS + 420);

    make(level("FL220"));

    assertOccupied(35, 61.5, "FL220", leavesS + 420);
  }

  @Test
  void returnSoonAfterALateTakeOffFreesTheStay() {
    leaves(PATROL, 1_380);
    line.advanceTo(1_680);
    make(new ChangeInFlight(hawk, FlightChange.RETURN));

    assertOccupied(0, 25, "FL150", 1_740);
    assertFree(0, 50, "FL200", 2_700);
  }

  @Test
  void lowerLevelInTheFirstClimbIsDeclared() {
    leaves(TRANSIT, 1_200);
    line.advanceTo(1_260);
    make(level("FL120"));

    assertOccupied(0, 75, "FL120", 2_100);
    assertFree(0, 75, "FL200", 2_100);
  }

  @Test
  void longerStayDuringAClimbKeepsTheRestOfTheClimb() {
    leaves(PATROL, 1_200);
    line.advanceTo(2_000);
    make(level("FL380"));
    line.advanceTo(2_060);
    make(stay(10));

    assertOccupied(0, 50, "FL320", 2_300);
  }

  @Test
  void levelChangeAfterADiversionKeepsTheWayFromTheStay() {
    leaves(PATROL.replace("8 NM", "15 NM"), 1_200);
    line.advanceTo(2_000);
    make(divert(150, 50));
    line.advanceTo(2_060);
    make(level("FL240"));

    assertOccupied(35, 61.5, "FL240", 2_450);
    assertOccupied(85, 50, "FL240", 2_860);
  }

  @Test
  void secondTakeOffOfALateTurnAroundIsDeclaredAtItsRealTime() {
    leaves(TURN_AROUND, 1_200);
    line.advanceTo(3_300);
    assertThat(line.ready(NORTH, hawk).result()).isEqualTo(TakeOffResult.NO_KNOWN_CONFLICT);
    accept();

    assertOccupied(0, 25, "FL100", 3_600);
    assertThat(line.api(NORTH).flightAttention().lateFlights()).isEmpty();
  }

  @Test
  void secondTakeOffOfALateTurnAroundBecomesImminentAtItsRealTime() {
    leaves(TURN_AROUND, 1_200);
    line.advanceTo(2_000);
    assertThat(line.api(NORTH).flightAttention().nextTakeOffs()).doesNotContainKey(hawk);

    line.advanceTo(2_800);
    assertThat(line.api(NORTH).flightAttention().nextTakeOffs()).containsKey(hawk);
    assertThat(line.api(SOUTH).flightAttention().nextTakeOffs()).doesNotContainKey(hawk);

    line.advanceTo(3_100);
    assertThat(line.api(NORTH).flightAttention().nextTakeOffs()).doesNotContainKey(hawk);
  }

  @Test
  void secondTakeOffIsCheckedAfterTheDeclaredEnd() {
    leaves(TURN_AROUND, PLANNED_S);
    var _ = line.declare(SOUTH, line.crossing("CROW1", 25, "FL100", 3_900));
    line.advanceTo(3_900);

    assertThat(line.ready(NORTH, hawk).reasons().toString()).contains("in the way");
  }

  @Test
  void earlySecondTakeOffFreesItsPlannedTime() {
    leaves(TURN_AROUND, PLANNED_S);
    line.advanceTo(1_980);
    var _ = line.ready(NORTH, hawk);
    accept();

    assertOccupied(0, 25, "FL100", 2_280);
    assertFree(0, 25, "FL100", 3_000);
  }

  @Test
  void changeMeetsALateFlightOfTheOtherPartyAtItsRealTime() {
    String crow = line.declare(SOUTH, line.sortie("CROW1", 960, place(-75, 100), place(125, 100)));
    leaves(TRANSIT.replace("FL200", "FL240"), 1_080);
    line.flyingAt(1_380, SOUTH, crow);
    line.advanceTo(1_700);

    assertThat(check(level("FL200")).reasons().toString()).contains("in the way");
  }

  @Test
  void diversionMeetsALateOwnFlight() {
    String own = line.declare(NORTH, line.sortie("HAWK2", 960, place(50, -25), place(50, 175)));
    leaves(TRANSIT, 1_080);
    line.flyingAt(1_380, NORTH, own);
    line.advanceTo(1_680);

    assertThat(check(divert(150, 50)).reasons().toString()).contains("HAWK2");
  }

  @Test
  void amendmentOfALateSortieDeclaresItsClimbAtItsRealPlace() {
    leaves(TRANSIT, 1_380);
    line.advanceTo(1_980);
    var _ =
        line.press(
            NORTH, sortie(TRANSIT.replace("FL200", "FL320")).toBuilder().entity(hawk).build());

    assertOccupied(0, 65, "FL260", 2_160);
    // The amendment has the first times again, so the node adds those of the real take-off.
    line.pair.runFor(Duration.ofSeconds(2));
    assertOccupied(0, 65, "FL260", 2_160);
    assertOccupied(0, 125, "FL320", 2_880);
  }

  @Test
  void changeOutlastsARestartWithoutASecondShift() throws IOException {
    leaves(PATROL, 1_380);
    line.advanceTo(2_200);
    make(stay(10));
    line.restart(NORTH);
    line.report(NORTH, hawk, NoticeStatus.NONCONFORMING);
    line.report(NORTH, hawk, NoticeStatus.ACTIVATED);

    assertThat(line.api(NORTH).flightAttention().lateFlights()).isEmpty();
    assertFree(0, 55, "FL200", 4_750);
  }

  @Test
  void moveAfterASuspensionDoesNotDiscardAnUndeclaredDiversion() {
    leaves(TRANSIT, 1_380);
    line.advanceTo(1_980);
    state(PartyState.SUSPENDED);
    try {
      make(divert(150, 50));
    } finally {
      state(PartyState.IN_FORCE);
    }
    line.advanceTo(2_040);
    assertThat(line.api(NORTH).departures().takeOff(hawk).orElseThrow().stage())
        .isEqualTo(TakeOffStage.CHANGE_NOT_RECORDED);

    assertThat(line.api(NORTH).submit(new NoticeRequest.Retime(hawk, 480, null)).done()).isFalse();
    assertThat(line.api(NORTH).submit(new NoticeRequest.Shift(hawk, 1_000L, 0L, null)).done())
        .isFalse();
    make(new ChangeInFlight(hawk, FlightChange.DECLARE));

    assertOccupied(50, 50, "FL200", 2_600);
  }

  @Test
  void lateBroadSortieIsChangedInsideItsBlocksWithoutATrace() {
    leavesBroad(PATROL.replace("FL200", "FL200-240"), 1_020);
    var _ = line.declare(SOUTH, line.crossing("CROW1", 50, "FL350", 2_000));
    line.advanceTo(2_000);
    var before = line.api(SOUTH).disclosures().disclosures(1_000);

    make(level("FL220"));
    var _ = check(divert(100, 50));

    assertThat(line.api(SOUTH).notices().notice(hawk).orElseThrow().version()).isEqualTo(1);
    assertThat(line.api(SOUTH).disclosures().disclosures(1_000)).isEqualTo(before);
  }

  @Test
  void diversionOfALateBroadSortieIsDeclaredAsBlocks() {
    leavesBroad(PATROL, 1_200);
    line.advanceTo(2_000);
    make(divert(150, 50));

    assertThat(line.api(NORTH).notices().notice(hawk).orElseThrow().volumes())
        .allMatch(each -> each.start().getEpochSecond() % 900 == 0);
    assertOccupied(75, 50, "FL200", 2_930);
  }

  @Test
  void sortieWhoseTakeOffIsRetractedStillDeclaresItsClimb() {
    leaves(PATROL, PLANNED_S);
    line.advanceTo(2_000);
    var _ = line.press(NORTH, new NoticeRequest.CorrectTakeOff(hawk, null));
    var _ = line.ready(NORTH, hawk);
    var _ =
        line.press(
            NORTH, sortie(PATROL.replace("FL200", "FL280")).toBuilder().entity(hawk).build());

    assertOccupied(0, 50, "FL240", 2_100);
    var _ = check(level("FL300"));
  }

  @Test
  void sortieThatHasNotTakenOffIsCheckedForItsTakeOff() {
    leaves(PATROL, PLANNED_S);
    line.advanceTo(2_000);
    var _ = line.press(NORTH, new NoticeRequest.CorrectTakeOff(hawk, TakeOffWords.NOT_YET));

    assertThat(line.api(NORTH).submit(level("FL240")).done()).isFalse();
    assertThat(line.ready(NORTH, hawk).options().getFirst().words()).hasToString("Take off now");
  }
}
