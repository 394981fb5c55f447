package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.RefusalCodes;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.request.TakeOffWords;
import hotline.api.view.FlightStage;
import hotline.api.view.NoticeStatus;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Reports the take-off of HAWK1, which has no track, and checks what South learns of it. */
@GateTest
class RealTakeOffScenesTest extends FollowedFlightScenes {
  @Test
  void flightThatLeavesOverAnHourLateIsNotClearedAtSouth() {
    String flight = declare(-3_900, 400, false);
    var _ = scene.sky().submit("north", new NoticeRequest.Ready(flight));
    scene.playUntil(0);
    reportFlying(flight, null);
    scene.playUntil(5);

    assertThat(declaredSeconds(flight).getFirst()).isBetween(-31L, -28L);
    assertThat(southIsReadyToCross(50, 600, 6).result())
        .isNotEqualTo(TakeOffResult.NO_KNOWN_CONFLICT);
    assertThat(own(flight).conflicts()).isOne();
  }

  @Test
  void takeOffNowAmendsAFlightThatIsOverAnHourLate() {
    String flight = declare(-3_900, 400, false);
    scene.playUntil(0);
    scene.north.submits(new NoticeRequest.Ready(flight));
    scene.north.submits(new NoticeRequest.AcceptTakeOff(flight, TakeOffChoice.NOW, null));
    scene.playUntil(8);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(own(flight).version()).isEqualTo(2);
    assertThat(declaredSeconds(flight).getFirst()).isBetween(-31L, -27L);
  }

  @Test
  void flightThatWasDeclaredAfterItsStartIsNotClearedAtSouth() {
    String flight = declare(-600, 200, false);
    scene.north.submits(new NoticeRequest.Ready(flight));
    scene.playUntil(0);
    reportFlying(flight, null);
    scene.playUntil(5);

    assertThat(southIsReadyToCross(50, 600, 6).result())
        .isNotEqualTo(TakeOffResult.NO_KNOWN_CONFLICT);
    scene.assertListed("LATE_FLIGHT|STEP_NOT_RECORDED").isEmpty();
  }

  @Test
  void statedTimeShiftsTheFlightAndACorrectionShiftsItAgain() {
    String flight = declare(-600, 200, false);
    scene.playUntil(0);
    reportFlying(flight, at(-200).toString());
    assertThat(declaredSeconds(flight)).containsExactly(-230L, 2_230L);

    scene.playUntil(5);
    scene.north.submits(new NoticeRequest.CorrectTakeOff(flight, at(-400).toString()));
    assertThat(declaredSeconds(flight)).containsExactly(-430L, 2_030L);
    scene.playUntil(20);
    assertThat(own(flight).version()).isEqualTo(3);
    scene.assertSounds(0, 20, "STEP|LATE|UNDECLARED").isEmpty();
  }

  @Test
  void unknownTimeCoversEveryTakeOffSinceThePlannedOne() {
    String flight = declare(-600, 200, false);
    scene.playUntil(0);
    reportFlying(flight, TakeOffWords.UNKNOWN);
    scene.playUntil(15);

    assertThat(own(flight).version()).isEqualTo(2);
    assertThat(declaredSeconds(flight).getFirst()).isBetween(-632L, -630L);
    assertThat(declaredSeconds(flight).getLast()).isBetween(2_430L, 2_433L);
    // An aircraft that has left five minutes late is here then.
    assertThat(southIsReadyToCross(75, 600, 16).result())
        .isNotEqualTo(TakeOffResult.NO_KNOWN_CONFLICT);
  }

  @Test
  void statedTimeReplacesTheRangeOfAnUnknownOneAndKeepsAMoveMadeBefore() {
    String flight = declare(-600, 200, false);
    scene.north.submits(new NoticeRequest.Shift(flight, 2_000L, 0L, null));
    var band = own(flight).band();
    scene.playUntil(0);
    reportFlying(flight, TakeOffWords.UNKNOWN);
    scene.playUntil(5);
    scene.restartNorth();
    scene.playUntil(10);
    scene.north.submits(new NoticeRequest.CorrectTakeOff(flight, at(-200).toString()));
    scene.playUntil(20);

    assertThat(declaredSeconds(flight)).containsExactly(-230L, 2_230L);
    assertThat(own(flight).band()).isEqualTo(band);
  }

  @Test
  void statedTimeReplacesTheRangeOfARouteWithABandOfLevels() {
    List<String> points = List.of(BASE, SceneArea.place(0, 200).typedPlace());
    var route =
        new NoticeRequest.Route(
            points, null, "FL100", "FL150", at(-600).toString(), at(1_800).toString(), null);
    scene.north.submits(NoticeRequest.Declare.builder("transit").route(route).build());
    String flight = scene.north.api().notices().notices(false).getFirst().entity();
    List<Long> planned = declaredSeconds(flight);
    scene.playUntil(0);
    reportFlying(flight, TakeOffWords.UNKNOWN);
    scene.playUntil(5);
    scene.north.submits(new NoticeRequest.CorrectTakeOff(flight, at(-200).toString()));
    scene.playUntil(10);

    assertThat(declaredSeconds(flight))
        .containsExactly(planned.getFirst() + 400, planned.getLast() + 400);
  }

  @Test
  void takeOffAsPlannedKeepsTheRangeOfAnUnknownOne() {
    String flight = declare(-600, 200, false);
    scene.playUntil(0);
    reportFlying(flight, TakeOffWords.UNKNOWN);
    scene.playUntil(5);
    scene.north.submits(new NoticeRequest.CorrectTakeOff(flight, TakeOffWords.PLANNED));
    scene.playUntil(10);

    assertThat(declaredSeconds(flight).getFirst()).isLessThanOrEqualTo(-630L);
  }

  @Test
  void sortieWithAnUnknownTimeKeepsItsLegsAndCanStillBeChanged() {
    String flight = declareSortie(outboundTo(90) + ", land 500 ft]", -600, false);
    scene.playUntil(0);
    reportFlying(flight, TakeOffWords.UNKNOWN);
    scene.playUntil(5);

    assertThat(declaredSeconds(flight).getFirst()).isLessThanOrEqualTo(-630L);
    assertThat(declaredSeconds(flight).getLast()).isGreaterThanOrEqualTo(1_820L);
    scene.north.submits(new NoticeRequest.ChangeInFlight(flight, FlightChange.RETURN));
  }

  @Test
  void latePressForAPunctualFlightConfirmsItsTimes() {
    String flight = declare(-400, 200, false);
    scene.playUntil(60);
    reportFlying(flight, TakeOffWords.PLANNED);
    scene.playUntil(70);

    assertThat(declaredSeconds(flight)).containsExactly(-430L, 2_030L);
    assertThat(own(flight).version()).isEqualTo(2);
    assertThat(southIsReadyToCross(50, 660, 71).result())
        .isEqualTo(TakeOffResult.NO_KNOWN_CONFLICT);
  }

  @Test
  void lateReportWithoutAnAmendmentIsNotClearedAtAnyPossibleTime() {
    String flight = declare(-3_900, 400, false);
    scene.playUntil(60);
    // A flight that deviates is never amended by the node.
    scene.north.submits(new NoticeRequest.ChangeState(flight, NoticeStatus.NONCONFORMING));
    scene.playUntil(65);

    assertThat(own(flight).version()).isOne();
    assertThat(southIsReadyToCross(150, 660, 66).result())
        .isNotEqualTo(TakeOffResult.NO_KNOWN_CONFLICT);
  }

  @Test
  void flightThatHasNotTakenOffCanBeCheckedAndReleasedAgain() {
    String flight = declare(0, 200, false);
    scene.playUntil(0);
    reportFlying(flight, null);
    assertThat(scene.north.api().submit(new NoticeRequest.Ready(flight)).code())
        .isEqualTo(RefusalCodes.MOVE_NOT_ALLOWED);

    scene.north.submits(new NoticeRequest.CorrectTakeOff(flight, TakeOffWords.NOT_YET));
    scene.restartNorth();
    scene.playUntil(120);
    assertThat(own(flight).phase()).isEqualTo(FlightStage.ON_GROUND);
    scene.north.submits(new NoticeRequest.Ready(flight));
    scene.north.submits(new NoticeRequest.AcceptTakeOff(flight, TakeOffChoice.NOW, null));
    scene.playUntil(130);

    assertThat(own(flight).phase()).isEqualTo(FlightStage.AIRBORNE);
    assertThat(declaredSeconds(flight).getFirst()).isBetween(90L, 94L);
  }

  @Test
  void broadFlightIsOnTheGroundUntilItsRouteBeginsAlthoughItsBlocksAreActive() {
    String flight = declare(60, 40, true);
    activate(flight);
    scene.playUntil(30);
    assertThat(own(flight).phase()).isEqualTo(FlightStage.ON_GROUND);

    scene.playUntil(65);
    assertThat(own(flight).phase()).isEqualTo(FlightStage.MAY_BE_AIRBORNE);
    scene.north.submits(new NoticeRequest.CorrectTakeOff(flight, TakeOffWords.NOW));
    scene.playUntil(80);
    assertThat(own(flight).phase()).isEqualTo(FlightStage.AIRBORNE);
    assertThat(own(flight).version()).isOne();
  }

  @Test
  void delayOfAMissedStartUsesUpNoLimit() {
    String flight = declare(-1_500, 400, false);
    scene.north.submits(new NoticeRequest.Retime(flight, 1_800, 1));
    scene.north.submits(new NoticeRequest.Shift(flight, null, 600L, null));

    assertThat(declaredSeconds(flight).getFirst()).isEqualTo(870L);
  }
}
