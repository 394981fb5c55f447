package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.request.TakeOffWords;
import hotline.api.view.FlightStage;
import hotline.api.view.NoticeStatus;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import org.junit.jupiter.api.Test;

/** Lets HAWK1 fly at other times than planned, and checks what South's checks answer. */
@LongTest
class FollowedTimingScenesTest extends FollowedFlightScenes {
  private static final String ONWARD =
      " to %s [FL030, land 500 ft]".formatted(SceneArea.place(0, 50).typedPlace());

  @GateTest
  @Test
  void lateTakeOffWithoutAPressIsNotClearedByReadyAtSouth() {
    scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000);
    var _ = declare(-400, 100, false);
    scene.playUntil(40);

    assertThat(southIsReadyToCross(50, 600, 41).result())
        .isNotEqualTo(TakeOffResult.NO_KNOWN_CONFLICT);
  }

  @GateTest
  @Test
  void confirmedLateTakeOffFreesThePlannedTimes() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(LONG_LEG, -390, false);
    scene.playUntil(50);
    assertThat(southChecks(hawk.blockAt(700).from(298).until(302)).free()).isFalse();
    reportFlying(flight, null);
    scene.playUntil(70);

    assertProtected(hawk, 700);
    assertThat(southChecks(hawk.blockAt(700).from(298).until(302)).free()).isTrue();
  }

  @GateTest
  @Test
  void confirmedTakeOffFreesNothingThatALaterDelayNeeds() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10).at(40).speedTo(50).at(300).speedTo(180);
    hawk.at(310).vanishes();
    String flight = declareSortie(LONG_LEG, 10, false);
    scene.playUntil(340);
    scene.north.submits(new NoticeRequest.CorrectTakeOff(flight, at(10).toString()));
    scene.playUntil(360);

    assertProtected(hawk, 900);
  }

  @Test
  void earlyTakeOffIsProtectedAtBothTimesAlthoughItIsFarAheadOfItsPlan() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    var _ = declareSortie(LONG_LEG, 1_210, false);
    scene.playUntil(60);

    assertProtected(hawk, 700);
    assertThat(southChecks(hawk.blockAt(700).from(1_898).until(1_902)).free()).isFalse();
  }

  @Test
  void tailwindIsDeclared() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10).at(30).speedTo(300).at(330).speedTo(180);
    String flight = declareSortie(LONG_LEG, 10, false);
    scene.playUntil(10);
    reportFlying(flight, null);
    scene.playUntil(360);

    assertProtected(hawk, 600);
  }

  @GateTest
  @Test
  void lateTakeOffIntoAFlightOfSouthIsAConflictInBothRooms() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(LONG_LEG, -390, false);
    southDeclares(hawk.blockAt(400).from(380).until(420));
    scene.playUntil(9);
    assertThat(own(flight).conflicts()).isZero();
    scene.playUntil(70);

    assertThat(scene.south.api().notices().notice(flight).orElseThrow().conflicts()).isOne();
    scene.mustHaveSounded(10, 70, "^CONFLICT");
  }

  @Test
  void aircraftThatNeedsMinutesAfterTakeOffNowIsFollowed() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 220);
    releaseAtOnce(declareSortie(LONG_LEG, 0, false));
    scene.playUntil(270);

    assertProtected(hawk, 900);
  }

  @Test
  void aircraftThatIsSeenWaitingLongAfterTakeOffNowIsOffered() {
    leavingAt("HAWK1", 0, 400);
    releaseAtOnce(declareSortie(LONG_LEG, 0, false));
    scene.playUntil(450);

    scene.mustList("^LATE_FLIGHT");
    scene.mustHaveSounded(400, 450, "^(OWN_AIRCRAFT_OFF_PLAN|LATE_FLIGHT)");
  }

  @Test
  void aircraftThatLeavesBeforeItsDelayedStartIsFollowed() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 30);
    String flight = declareSortie(LONG_LEG, -200, false);
    scene.north.submits(new NoticeRequest.Retime(flight, 600, 1));
    scene.playUntil(80);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
    assertProtected(hawk, 700);
  }

  @Test
  void aircraftThatLeavesAfterHasNotTakenOffIsFollowed() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 240);
    String flight = declareSortie(LONG_LEG, 0, false);
    scene.playUntil(0);
    reportFlying(flight, null);
    scene.north.submits(new NoticeRequest.CorrectTakeOff(flight, TakeOffWords.NOT_YET));
    scene.playUntil(290);

    assertThat(own(flight).phase()).isEqualTo(FlightStage.AIRBORNE);
    assertProtected(hawk, 900);
  }

  @Test
  void delayAfterAChangeOfLevelIsDeclaredAtTheNewLevel() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10).at(100).heightTo(7_000);
    hawk.at(130).speedTo(60).at(400).speedTo(180);
    String flight = declareSortie(LONG_LEG, -290, false);
    scene.playUntil(90);
    change(new NoticeRequest.ChangeInFlight(flight, FlightChange.LEVEL, "FL070", true, null, null));
    scene.playUntil(430);

    assertProtected(hawk, 800);
  }

  @Test
  void aircraftThatIsRecalledIsEndedAtItsBase() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10).at(100).turnsTo(180, 9);
    hawk.at(140).heightTo(500, 2_500).at(203).onGround(true).speedTo(0, 20);
    String flight = declareSortie(ROUND_TRIP, 10, false);
    scene.playUntil(10);
    reportFlying(flight, null);
    scene.playUntil(90);
    change(new NoticeRequest.ChangeInFlight(flight, FlightChange.RETURN));
    scene.playUntil(420);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ENDED);
  }

  @Test
  void earlyDepartureFromAStopIsDeclared() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    lands(hawk, 10);
    hawk.at(260).onGround(false).speedTo(180, 30).heightTo(3_000, 2_500);
    var _ = declareSortie(outboundTo(9) + ", land 500 ft, stay 10 min]" + ONWARD, 10, false);
    scene.playUntil(350);

    assertProtected(hawk, 600);
  }

  @Test
  void aircraftThatIsSeenOverstayingItsStopIsDeclaredWhenItLeaves() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    lands(hawk, 10);
    hawk.at(520).onGround(false).speedTo(180, 30).heightTo(3_000, 2_500);
    var _ = declareSortie(outboundTo(9) + ", land 500 ft, stay 2 min]" + ONWARD, 10, false);
    scene.playUntil(540);

    assertProtected(hawk, 900);
  }

  @Test
  void orbitThatIsLeftOutIsDeclared() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    var _ = declareSortie(outboundTo(6) + ", stay 10 min, 3 NM]" + ONWARD, 10, false);
    scene.playUntil(280);

    assertProtected(hawk, 600);
  }

  @Test
  void holdOverTheDestinationSoundsAndKeepsTheFlightOpen() {
    leavingAt("HAWK1", 0, 10).at(175).turns(3);
    String flight = declareSortie(HOP, 10, false);
    scene.playUntil(400);

    scene.mustHaveSounded(175, 400, "^OWN_AIRCRAFT_OFF_PLAN");
    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
  }

  @Test
  void helicopterThatHoversAtItsBaseIsFollowedWhenItLeaves() {
    SceneAircraft hawk = scene.aircraft("HAWK1", 0, 0).isParked();
    hawk.at(10).onGround(false).heightTo(550).at(250).speedTo(180, 30).heightTo(3_000, 2_500);
    var _ = declareSortie(LONG_LEG, 10, false);
    scene.playUntil(310);

    assertProtected(hawk, 900);
  }

  @Test
  void scrambleThatIsDeclaredAfterItsTakeOffIsFollowed() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    scene.playUntil(100);
    String flight = declareSortie(LONG_LEG, 280, false);
    scene.playUntil(150);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
    assertProtected(hawk, 700);
  }

  @Test
  void lateAircraftThatJoinsItsRouteInTheAirIsFollowed() {
    SceneAircraft hawk = scene.aircraft("HAWK1", 0, -8).flies(0, 300, 15_000);
    var _ = declare(-200, 100, false);
    scene.playUntil(140);

    assertProtected(hawk, 700);
  }

  @Test
  void secondFlightOfTheSameAircraftIsActivatedAtItsOwnTakeOff() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    lands(hawk, 10);
    hawk.at(480).onGround(false).speedTo(180, 30).heightTo(3_000, 2_500);
    String first = declareSortie(HOP, 10, false);
    String second = declareSortie(fromTheEndOfTheHop(), 420, false);
    scene.playUntil(470);
    assertThat(stateAtSouth(first)).isEqualTo(NoticeStatus.ENDED);
    assertThat(stateAtSouth(second)).isEqualTo(NoticeStatus.ACCEPTED);

    scene.playUntil(540);
    assertThat(stateAtSouth(second)).isEqualTo(NoticeStatus.ACTIVATED);
  }

  @GateTest
  @Test
  void secondFlightIsFollowedAfterATurnaroundOfTwoMinutes() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    lands(hawk, 10);
    hawk.at(310).onGround(false).speedTo(180, 30).heightTo(3_000, 2_500);
    var _ = declareSortie(HOP, 10, false);
    String second = declareSortie(fromTheEndOfTheHop(), 540, false);
    scene.playUntil(400);

    assertThat(stateAtSouth(second)).isEqualTo(NoticeStatus.ACTIVATED);
    assertProtected(hawk, 700);
  }

  @Test
  void lateAircraftActivatesOnlyTheFlightWhoseRouteItFlies() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    String northbound = declareSortie(LONG_LEG, -390, false);
    String eastbound =
        declareSortie(
            "%s [take off 500 ft, 180 kt, rate 2000 ft/min] to %s [FL030, land 500 ft]"
                .formatted(BASE, SceneArea.place(60, 0).typedPlace()),
            3_000,
            false);
    scene.playUntil(90);

    assertThat(stateAtSouth(northbound)).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(stateAtSouth(eastbound)).isEqualTo(NoticeStatus.ACCEPTED);
    assertProtected(hawk, 700);
  }

  @Test
  void aircraftThatLeavesAgainAfterTheNodeHasEndedItsFlightIsWatched() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    lands(hawk, 10);
    hawk.at(400).onGround(false).speedTo(180, 30).heightTo(3_000, 2_500);
    scene.reaching("OTHER", 0, 17, 560, it -> it.flies(180, 180, 3_000));
    String flight = declareSortie(HOP, 10, false);
    scene.playUntil(399);
    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ENDED);

    scene.playUntil(530);
    scene.mustHaveSounded(400, 530, Scene.ALERT);
  }

  private static String fromTheEndOfTheHop() {
    return SceneArea.place(0, 9).typedPlace()
        + " [take off 500 ft, 180 kt, rate 2000 ft/min]"
        + ONWARD;
  }

  private void releaseAtOnce(String flight) {
    scene.playUntil(0);
    change(new NoticeRequest.Ready(flight), flight);
  }

  private void change(NoticeRequest.ChangeInFlight change) {
    change(change, change.entity());
  }

  private void change(NoticeRequest check, String flight) {
    scene.north.submits(check);
    scene.north.submits(new NoticeRequest.AcceptTakeOff(flight, TakeOffChoice.NOW, null));
  }
}
