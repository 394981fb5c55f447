package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.NoticeRequest.ChangeInFlight;
import hotline.api.request.RecordRequest;
import hotline.api.request.TakeOffChoice;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks what the pilot is told when one change in flight follows another. */
@GateTest
class ChangeInstructionsTest extends SortieInFlight {
  @Test
  void diversionCancelsAClimbThatThePilotHasBeenTold() throws IOException {
    tellClimbForLater();
    line.restart(NORTH);

    assertThat(check(divert(100, 50)).cautions().toString()).contains("already been told", "FL240");
    accept();
    assertThat(phrase())
        .contains("cancel the instruction for", "divert direct to")
        .endsWith("maintain flight level 200");
  }

  @Test
  void departureFromTheHoldSaysThatAToldClimbBeginsAtOnce() {
    tellClimbForLater();
    make(new ChangeInFlight(hawk, FlightChange.LEAVE));

    assertThat(phrase())
        .containsSubsequence(
            "cancel the instruction for", "climb to flight level 240", "leave the hold");
  }

  @Test
  void longerStayKeepsAClimbThatThePilotHasBeenTold() {
    tellClimbForLater();
    make(stay(10));

    assertThat(phrase()).doesNotContain("cancel");
    assertOccupied(0, 50, "FL240", 3_000);
  }

  /** Lets the holding sortie wait for a crossing flight before it climbs, and tells the pilot. */
  private void tellClimbForLater() {
    leaves(PATROL, PLANNED_S);
    var _ = line.declare(SOUTH, line.crossing("CROW1", 50, "FL230", 1_900));
    line.advanceTo(2_000);
    assertThat(check(level("FL240")).result()).isEqualTo(TakeOffResult.WAIT);
    var _ = line.press(NORTH, new NoticeRequest.AcceptTakeOff(hawk, TakeOffChoice.WAIT, null));
    var told = line.api(NORTH).guidance().pilotInstructions().getFirst();
    var _ = line.press(NORTH, new NoticeRequest.ConfirmInstructions(List.of(told.id())));
    assertThat(line.api(NORTH).guidance().pilotInstructions()).isEmpty();
  }

  private String phrase() {
    return line.api(NORTH).guidance().pilotInstructions().getFirst().phrase().toString();
  }

  @Test
  void changesQueueWhileTheHostIsAwayAndACheckDoesNotEndTheirAlarm() {
    leaves(PATROL, PLANNED_S);
    line.advanceTo(2_000);
    LineApi north = line.api(NORTH);
    var now = new NoticeRequest.AcceptTakeOff(hawk, TakeOffChoice.NOW, null);
    var _ = assertSucceeded(north.submit(new RecordRequest.Sequencer(false)));
    var _ = assertSucceeded(north.submit(level("FL250")));
    var _ = assertSucceeded(north.submit(now));
    line.pair.runFor(Duration.ofSeconds(15));

    var _ = assertSucceeded(north.submit(divert(100, 50)));
    assertThat(north.departures().takeOffs())
        .extracting(each -> each.stage().name())
        .containsExactlyInAnyOrder("CHANGE_CHECKED", "CHANGE_NOT_RECORDED");
    var _ = assertSucceeded(north.submit(now));
    assertThat(phrase()).contains("flight level 250", "divert direct to");

    var _ = line.press(NORTH, new RecordRequest.Sequencer(true));
    assertThat(line.api(SOUTH).notices().notice(hawk).orElseThrow().version()).isEqualTo(3);
    assertThat(north.departures().takeOffs()).isEmpty();
    assertOccupied(50, 50, "FL250", 2_630);
  }

  @Test
  void impossibleLevelIsRefusedWithItsReason() {
    leaves(PATROL, PLANNED_S);
    line.advanceTo(2_000);

    for (String level : List.of("FL999", "FL000")) {
      assertThat(line.api(NORTH).submit(level(level)).sentence())
          .hasToString("Enter a level from FL010 to FL750.");
    }
    assertThat(line.api(NORTH).submit(level("FL250-230")).sentence().toString())
        .startsWith("Enter the lower level");
  }
}
