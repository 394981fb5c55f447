package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

/** Interrupts the host, the link, the feed or North's node while HAWK1 is being followed. */
@GateTest
class FollowedOutageScenesTest extends FollowedFlightScenes {
  @Test
  void lateTakeOffIsDeclaredAfterARestartWithoutTheHost() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(LONG_LEG, -290, false);
    scene.playUntil(0);
    setHostPresent(false);
    scene.playUntil(60);
    scene.restartNorth();
    scene.playUntil(80);
    setHostPresent(true);
    scene.playUntil(130);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(own(flight).version()).isEqualTo(2);
    assertProtected(hawk, 700);
  }

  @Test
  void delayThatGrowsWithoutTheHostIsDeclaredInFull() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10).at(60).speedTo(60).at(400).speedTo(180);
    String flight = declareSortie(LONG_LEG, 10, false);
    scene.playUntil(10);
    reportFlying(flight, null);
    scene.playUntil(50);
    setHostPresent(false);
    scene.playUntil(410);
    scene.mustHaveSounded(50, 410, "^STEP_NOT_RECORDED");
    setHostPresent(true);
    scene.playUntil(460);

    assertProtected(hawk, 900);
    scene.assertListed("STEP_NOT_RECORDED").isEmpty();
  }

  @Test
  void automaticAmendmentThatIsWithdrawnSoundsOnce() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(LONG_LEG, -290, false);
    scene.playUntil(0);
    setHostPresent(false);
    scene.playUntil(400);
    scene
        .assertSounds(0, 400, "^(STEP_NOT_RECORDED|UNDECLARED_FLIGHT|NODE_WARNING.*withdr)")
        .hasSize(1);
    scene.mustList("^STEP_NOT_RECORDED");
    setHostPresent(true);
    scene.playUntil(450);

    assertThat(own(flight).version()).isEqualTo(2);
    assertProtected(hawk, 900);
    scene.assertListed("^(STEP_NOT_RECORDED|UNDECLARED_FLIGHT)").isEmpty();
  }

  @Test
  void hopThatIsFlownWithoutTheHostIsEndedAfterwards() {
    lands(leavingAt("HAWK1", 0, 10), 10);
    String flight = declareSortie(HOP, 10, false);
    scene.playUntil(0);
    setHostPresent(false);
    scene.playUntil(380);
    setHostPresent(true);
    scene.playUntil(430);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ENDED);
    scene.assertListed("STEP_NOT_RECORDED").isEmpty();
  }

  @Test
  void southDoesNotClearTheRouteWhileItIsCutOff() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    var _ = declareSortie(LONG_LEG, -290, false);
    scene.playUntil(0);
    scene.sky().cutLink("south", "north");
    scene.sky().cutLink("north", "south");
    scene.playUntil(60);
    assertThatThrownBy(() -> southChecks(hawk.blockAt(700)))
        .isInstanceOfSatisfying(
            RefusedException.class,
            refused -> assertThat(refused.reply().code()).isEqualTo(RefusalCodes.NOT_KNOWN));

    scene.sky().repairLink("south", "north");
    scene.sky().repairLink("north", "south");
    scene.playUntil(110);
    assertProtected(hawk, 700);
  }

  @Test
  void takeOffDuringASuspensionIsDeclaredWhenTheLineReopens() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(LONG_LEG, -290, false);
    suspend();
    scene.playUntil(70);
    scene.north.submits(new StatusRequest.State(PartyState.IN_FORCE, null, null, "Over."));
    scene.playUntil(150);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
    assertProtected(hawk, 700);
  }

  @Test
  void delayThatBeginsAfterARestartIsDeclared() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10).at(240).speedTo(50).at(480).speedTo(180);
    var _ = declareSortie(LONG_LEG, 10, false);
    scene.playUntil(230);
    scene.restartNorth();
    scene.playUntil(500);

    assertProtected(hawk, 900);
  }

  @Test
  void takeOffDuringAFailureOfTheFeedIsListedAndDeclaredByOnePress() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(LONG_LEG, -290, false);
    scene.playUntil(5);
    scene.playWithout(SceneFeed.ADSB, 260);
    scene.playUntil(280);
    scene.mustList("^(LATE_FLIGHT|FLIGHT_STATE_DUE)");
    reportFlying(flight, null);
    scene.playUntil(290);

    assertProtected(hawk, 700);
  }

  @Test
  void lateBroadFlightIsDeclaredAtItsRealTimeOnceItIsMadeExact() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(LONG_LEG, -290, true);
    activate(flight);
    scene.playUntil(80);
    assertThat(own(flight).version()).isOne();
    scene.north.submits(new NoticeRequest.MakeExact(flight, null, null));
    scene.playUntil(110);

    assertProtected(hawk, 700);
  }

  @Test
  void broadFlightThatIsTooLateForItsBlocksIsListedAndSendsNothing() {
    leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(outboundTo(180) + ", land 500 ft]", -3_000, true);
    activate(flight);
    scene.playUntil(80);

    assertThat(own(flight).version()).isOne();
    assertThat(lateFlights()).hasSize(1);
  }
}
