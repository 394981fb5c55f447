package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.NoticeRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.TakeOffWords;
import hotline.api.request.TrafficRequest;
import hotline.api.view.FlightStage;
import hotline.api.view.NoticeStatus;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lets HAWK1 fly without any press, and checks which tracks the node follows. */
@GateTest
class FollowedTrackScenesTest extends FollowedFlightScenes {

  @Test
  void broadcastTrackActivatesALateFlightAndKeepsItsEarlierTimes() {
    leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(LONG_LEG, -290, false);
    scene.playUntil(9);
    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACCEPTED);
    scene.playUntil(60);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(own(flight).version()).isEqualTo(2);
    assertThat(declaredSeconds(flight).getFirst()).isLessThanOrEqualTo(-320L);
    assertThat(declaredSeconds(flight).getLast()).isBetween(1_215L, 1_300L);
    scene.mustList("FOLLOWED_FLIGHT HAWK1");
    scene.assertListed("LATE_FLIGHT|FLIGHT_STATE_DUE|MISSED_START").isEmpty();
    scene.assertSounds().isEmpty();
  }

  @Test
  void radarTrackShiftsTheFlight() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10).at(0).seenBy(SceneFeed.RADAR);
    String flight = declareSortie(LONG_LEG, -290, false);
    scene.north.submits(new TrafficRequest.FlownBy(flight, null, null, hawk.squawk(), null));
    scene.playUntil(70);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(declaredSeconds(flight).getFirst()).isBetween(-50L, 10L);
  }

  @Test
  void programCanStillActivateAFlightThatTheNodeHasActivated() {
    leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(LONG_LEG, 10, false);
    scene.playUntil(200);
    scene.north.submits(new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED, 1));

    // The track may be forged, and the aircraft may be leaving only now.
    assertThat(declaredSeconds(flight).getFirst()).isLessThanOrEqualTo(-20L);
    assertThat(declaredSeconds(flight).getLast()).isGreaterThanOrEqualTo(1_420L);
  }

  @Test
  void settingLeavesEveryStepToTheOfficer() {
    scene.leaveStepsToOfficer();
    leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(LONG_LEG, -290, false);
    scene.playUntil(60);

    assertOnlyOffered(flight);
    scene.mustList("LATE_FLIGHT HAWK1");
  }

  @Test
  void trackThatAppearsOnTheWayIsNotFollowed() {
    scene.aircraft("HAWK1", 0, 25).flies(0, 180, 3_000);
    String flight = declareSortie(LONG_LEG, -200, false);
    scene.playUntil(30);

    assertOnlyOffered(flight);
  }

  @Test
  void callSignThatTwoTracksCarryIsNotFollowed() {
    scene.aircraft("HAWK1", 0.2, 0).isParked();
    leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(LONG_LEG, -290, false);
    scene.playUntil(60);

    assertThat(own(flight).state()).isEqualTo(NoticeStatus.ACCEPTED);
    assertThat(own(flight).version()).isOne();
  }

  @Test
  void doubtfulTrackIsNotFollowed() {
    leavingAt("HAWK1", 0, 10).at(0).hasIntegrity(false);
    String flight = declareSortie(LONG_LEG, -290, false);
    scene.playUntil(60);

    assertThat(own(flight).state()).isEqualTo(NoticeStatus.ACCEPTED);
    assertThat(own(flight).version()).isOne();
  }

  @Test
  void trackThatLeavesLongAfterTheReportedTakeOffTakesNothingAway() {
    leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(LONG_LEG, -400, false);
    reportFlying(flight, TakeOffWords.PLANNED);
    scene.playUntil(60);

    assertThat(own(flight).version()).isOne();
    scene.mustList("LATE_FLIGHT HAWK1");
  }

  @Test
  void officerCanOverruleAForgedTakeOff() {
    leavingAt("HAWK1", 0, 10).at(60).speedTo(60);
    String flight = declareSortie(LONG_LEG, 10, false);
    scene.playUntil(45);
    scene.north.submits(new NoticeRequest.CorrectTakeOff(flight, TakeOffWords.NOT_YET));
    scene.playUntil(200);

    assertThat(own(flight).phase()).isEqualTo(FlightStage.MAY_BE_AIRBORNE);
    assertThat(own(flight).version()).isOne();
    scene.north.submits(new NoticeRequest.Ready(flight));
  }

  @Test
  void broadFlightSendsNothingBecauseOfItsTrack() {
    lands(leavingAt("HAWK1", 0, 10), 10);
    String flight = declareSortie(HOP, -110, true);
    scene.playUntil(400);

    assertThat(own(flight).state()).isEqualTo(NoticeStatus.ACCEPTED);
    assertThat(own(flight).version()).isOne();
  }

  @Test
  void flightEndsThreeMinutesAfterItsLastAircraftHasLandedDespiteARestart() {
    lands(leavingAt("HAWK1", 0, 10), 10);
    lands(leavingAt("HAWK2", 0.2, 40), 40);
    String flight = declareSortie(HOP, 10, false, "HAWK2");
    scene.playUntil(250);
    scene.restartNorth();
    scene.playUntil(395);
    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);

    scene.playUntil(430);
    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ENDED);
  }

  /** The sortie's time runs out before the node has seen it on the ground for three minutes. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void overdueFlightNearSouthsSoundsUnlessItIsSeenToHaveLanded(boolean isSeen) {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    lands(hawk, 10);
    if (!isSeen) {
      hawk.at(100).vanishes();
    }
    String flight = declareSortie(HOP, 10, false);
    southDeclares(SceneArea.circle(3).around(0, 9).between(0, 4_000).from(900).until(1_200));
    scene.playUntil(10);
    reportFlying(flight, null);
    scene.playUntil(360);

    scene.mustList("^OUT_OF_TIME_FLIGHT");
    scene.assertSounds(0, 360, "^OUT_OF_TIME_FLIGHT").hasSize(isSeen ? 0 : 1);
  }

  @Test
  void flightThatIsAmendedForASecondTripIsNotEndedByItsFirstLanding() {
    lands(leavingAt("HAWK1", 0, 10), 10);
    String flight = declareSortie(HOP, 10, false);
    scene.playUntil(10);
    reportFlying(flight, null);
    scene.playUntil(220);
    scene.north.submits(new NoticeRequest.Retime(flight, 1_800, null));
    List<Long> secondTrip = declaredSeconds(flight);
    scene.playUntil(420);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(declaredSeconds(flight)).isEqualTo(secondTrip);
    scene.assertListed("LATE_FLIGHT").isEmpty();
  }

  @Test
  void flightIsNotEndedAtADeclaredStop() {
    lands(leavingAt("HAWK1", 0, 10), 10);
    String flight =
        declareSortie(
            outboundTo(9)
                + ", land 500 ft, stay 10 min] to %s [FL030, land 500 ft]"
                    .formatted(SceneArea.place(2, 9).typedPlace()),
            10,
            false);
    scene.playUntil(420);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
  }

  @Test
  void flightIsNotEndedIfItsTrackVanishesOnTheGround() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    lands(hawk, 10);
    hawk.at(260).vanishes();
    String flight = declareSortie(HOP, 10, false);
    scene.playUntil(420);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
    scene.mustList("FLIGHT_STATE_DUE");
  }

  @Test
  void earlyBroadcastTrackDoesNotEndTheFlightBeforeItsDeclaredLanding() {
    lands(leavingAt("HAWK1", 0, 10), 10);
    String flight = declareSortie(HOP, 290, false);
    scene.playUntil(480);
    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(declaredSeconds(flight).getLast()).isGreaterThanOrEqualTo(495L);

    scene.playUntil(520);
    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ENDED);
  }

  @Test
  void overstayedStayIsLengthened() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    hawk.at(130).turns(3);
    String flight =
        declareSortie(
            outboundTo(6)
                + ", stay 1 min, 3 NM] to %s [land 500 ft]"
                    .formatted(SceneArea.place(0, 40).typedPlace()),
            10,
            false);
    scene.playUntil(10);
    reportFlying(flight, null);
    List<Long> before = declaredSeconds(flight);
    scene.playUntil(400);

    assertThat(declaredSeconds(flight)).containsExactly(before.getFirst(), before.getLast() + 300);
    scene.assertSounds().isEmpty();
  }

  @Test
  void amendmentIntoAKeepOutSoundsOnce() {
    leavingAt("HAWK1", 0, 10);
    var _ = declareSortie(LONG_LEG, -290, false);
    var _ =
        scene.south.closes(
            SceneArea.circle(2).around(0, 35).between(0, 10_000).from(660).until(800));
    scene.playUntil(90);

    scene.assertSounds(1, 90, "^FOLLOWED_FLIGHT Check HAWK1").hasSize(1);
  }

  @Test
  void stepThatCannotBeRecordedSoundsOnce() {
    leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(LONG_LEG, 10, false);
    scene.playUntil(0);
    scene.north.submits(new RecordRequest.Sequencer(false));
    scene.playUntil(70);
    scene.assertSounds(0, 70, "STEP_NOT_RECORDED").hasSize(1);

    scene.north.submits(new RecordRequest.Sequencer(true));
    scene.playUntil(110);
    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
    scene.assertListed("STEP_NOT_RECORDED").isEmpty();
  }

  @Test
  void activationThatASuspensionRefusesSounds() {
    leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(LONG_LEG, 10, false);
    suspend();
    scene.playUntil(70);

    assertThat(own(flight).state()).isEqualTo(NoticeStatus.ACCEPTED);
    scene.assertSounds(0, 70, "STEP_NOT_RECORDED").hasSize(1);
  }

  @Test
  void delayOfALostTrackSurvivesARestartAndChangesNothing() {
    scene.leaveStepsToOfficer();
    leavingAt("HAWK1", 0, 10).at(60).vanishes();
    String flight = declareSortie(LONG_LEG, -290, false);
    scene.playUntil(70);
    scene.restartNorth();
    scene.playUntil(90);

    assertThat(own(flight).phase()).isEqualTo(FlightStage.AIRBORNE);
    assertThat(lateFlights()).singleElement().matches(each -> each.seconds() == 300 && each.seen());
  }

  private void assertOnlyOffered(String flight) {
    assertThat(own(flight).state()).isEqualTo(NoticeStatus.ACCEPTED);
    assertThat(own(flight).version()).isOne();
    scene.mustList("FLIGHT_STATE_DUE");
  }
}
