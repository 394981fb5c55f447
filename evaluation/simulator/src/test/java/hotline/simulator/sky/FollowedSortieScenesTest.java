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

/** Lets HAWK1 turn, stop and lose its track as real sorties do, and checks what is declared. */
@GateTest
class FollowedSortieScenesTest extends FollowedFlightScenes {
  private static final String WITH_STOP =
      outboundTo(9)
          + ", land 500 ft, stay 2 min] to %s [FL030, land 500 ft]"
              .formatted(SceneArea.place(0, 40).typedPlace());

  @Test
  void orbitOnTheWayOutIsNotTakenForTheReturn() {
    leavingAt("HAWK1", 0, 10).at(90).turnsTo(180, 6).at(125).turnsTo(0, 6);
    String flight = declareSortie(ROUND_TRIP, 10, false);
    scene.playUntil(10);
    reportFlying(flight, null);

    assertKeepsItsEnd(flight, 200);
  }

  @Test
  void takeOffAgainstTheDirectionOfTheRouteIsNotTakenForTheReturn() {
    leavingSouthAndTurningBack();
    String flight = declareSortie(ROUND_TRIP, 10, false);
    scene.playUntil(10);
    reportFlying(flight, null);

    assertKeepsItsEnd(flight, 150);
  }

  @Test
  void lateRoundTripIsFollowedAfterATakeOffAgainstItsDirection() {
    leavingSouthAndTurningBack();
    String flight = declareSortie(ROUND_TRIP, -1_200, false);
    scene.playUntil(220);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(declaredSeconds(flight).getLast()).isBetween(1_250L, 1_400L);
  }

  @Test
  void arrivalFromAnEarlierFlightDoesNotUseUpTheNextRoundTrip() {
    SceneAircraft hawk = scene.aircraft("HAWK1", 0, 9).flies(180, 180, 3_000);
    hawk.seenBy(SceneFeed.ADSB, SceneFeed.RADAR).at(115).heightTo(500, 2_500);
    hawk.at(178).onGround(true).speedTo(0, 20).seenBy(SceneFeed.ADSB);
    String flight = declareSortie(ROUND_TRIP, 1_200, false);
    scene.playUntil(400);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACCEPTED);
    assertThat(own(flight).version()).isOne();
  }

  @Test
  void aircraftThatHasArrivedIsFollowedWhenItLeavesAgain() {
    SceneAircraft hawk = scene.aircraft("HAWK1", 0, 9).flies(180, 180, 3_000);
    hawk.at(115).heightTo(500, 2_500).at(178).onGround(true).speedTo(0, 20);
    hawk.at(200).turnsTo(0, 6).at(260).onGround(false).speedTo(180, 30).heightTo(3_000);
    String flight = declareSortie(ROUND_TRIP, 260, false);
    scene.playUntil(250);
    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACCEPTED);

    scene.playUntil(400);
    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
  }

  @Test
  void arrivalFromAnEarlierFlightDoesNotActivateARouteThatReturns() {
    scene.aircraft("HAWK1", 0, 9).flies(180, 180, 3_000);
    List<String> points = List.of(BASE, SceneArea.place(0, 30).typedPlace(), BASE);
    var route =
        new NoticeRequest.Route(
            points, "FL030", null, null, at(300).toString(), at(1_500).toString(), null);
    scene.north.submits(
        NoticeRequest.Declare.builder("transit").label("HAWK1").route(route).build());
    scene.playUntil(60);

    assertThat(scene.south.api().notices().notices(false))
        .singleElement()
        .matches(each -> each.state() == NoticeStatus.ACCEPTED && each.version() == 1);
  }

  @Test
  void aircraftThatReallyTurnsBackIsFollowed() {
    leavingAt("HAWK1", 0, 10).at(300).turnsTo(180, 9);
    String flight = declareSortie(ROUND_TRIP, 10, false);
    scene.playUntil(10);
    reportFlying(flight, null);
    scene.playUntil(520);

    assertThat(declaredSeconds(flight).getLast()).isBetween(600L, 720L);
  }

  @Test
  void flightThatAProgramHasActivatedForTaxiingFollowsItsLateTakeOff() {
    leavingAt("HAWK1", 0, 330);
    String flight = declareSortie(LONG_LEG, 60, false);
    activate(flight);
    scene.playUntil(390);

    assertThat(declaredSeconds(flight).getLast()).isGreaterThanOrEqualTo(1_530L);
  }

  @Test
  void activationForTaxiingDoesNotConfirmABroadcastTrack() {
    leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(LONG_LEG, 600, false);
    activate(flight);

    assertKeepsItsEnd(flight, 70);
  }

  @Test
  void hopThatLeavesAfterItsDeclaredLandingIsFollowed() {
    leavingAt("HAWK1", 0, 130);
    String flight = declareSortie(HOP, -170, false);
    scene.playUntil(220);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(declaredSeconds(flight).getLast()).isGreaterThanOrEqualTo(310L);
  }

  @Test
  void flightThatLeavesOverAnHourLateWithoutAPressIsAmended() {
    leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(outboundTo(240) + ", land 500 ft]", -3_900, false);
    scene.playUntil(70);

    assertThat(declaredSeconds(flight).getLast()).isGreaterThanOrEqualTo(4_800L);
  }

  @Test
  void taxiingActivatesNothing() {
    scene.aircraft("HAWK1", 0, 0).isParked().at(10).speedTo(25);
    String flight = declareSortie(LONG_LEG, 60, false);
    scene.playUntil(90);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACCEPTED);
    assertThat(own(flight).phase()).isEqualTo(FlightStage.ON_GROUND);
  }

  @Test
  void rejectedTakeOffActivatesNothing() {
    scene.aircraft("HAWK1", 0, 0).isParked().at(10).speedTo(110).at(35).speedTo(0);
    String flight = declareSortie(LONG_LEG, 10, false);
    scene.playUntil(80);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACCEPTED);
  }

  @Test
  void goAroundDoesNotEndTheFlight() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    hawk.at(125).heightTo(500, 2_500).at(188).onGround(true);
    hawk.at(196).onGround(false).heightTo(1_500).turns(3);
    String flight = declareSortie(HOP, 10, false);
    scene.playUntil(400);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(own(flight).phase()).isEqualTo(FlightStage.AIRBORNE);
  }

  @Test
  void landingShortOfTheDestinationDoesNotEndTheFlight() {
    lands(leavingAt("HAWK1", 0, 10), 10);
    String flight = declareSortie(outboundTo(14) + ", land 500 ft]", 10, false);
    scene.playUntil(400);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
  }

  @Test
  void lateDepartureFromAStopIsFollowedAlthoughTheTransponderWasOff() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    lands(hawk, 10);
    hawk.at(230).vanishes().at(480).seenBy(SceneFeed.ADSB);
    hawk.at(500).onGround(false).speedTo(180, 30).heightTo(3_000, 2_500);
    String flight = declareSortie(WITH_STOP, 10, false);
    long plannedEndS = declaredSeconds(flight).getLast();
    scene.playUntil(590);

    assertThat(declaredSeconds(flight).getLast()).isGreaterThanOrEqualTo(plannedEndS + 150);
  }

  @Test
  void restartDuringTheTakeOffLosesNoStep() {
    leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(LONG_LEG, -290, false);
    scene.playUntil(14);
    scene.restartNorth();
    scene.playUntil(80);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(own(flight).version()).isEqualTo(2);
  }

  @Test
  void slowAircraftIsFollowedAfterItsFeedHasFailed() {
    leavingAt("HAWK1", 0, 10).at(60).speedTo(90);
    String flight = declareSortie(LONG_LEG, 10, false);
    long plannedEndS = declaredSeconds(flight).getLast();
    scene.playUntil(60);
    scene.playWithout(SceneFeed.ADSB, 220);
    scene.playUntil(260);

    assertThat(declaredSeconds(flight).getLast()).isGreaterThanOrEqualTo(plannedEndS + 60);
  }

  @Test
  void lateTakeOffDuringAnOutageOfTheHostIsAmendedAfterwards() {
    leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(LONG_LEG, -290, false);
    scene.playUntil(0);
    scene.north.submits(new RecordRequest.Sequencer(false));
    scene.playUntil(70);
    scene.north.submits(new RecordRequest.Sequencer(true));
    scene.playUntil(120);

    assertThat(declaredSeconds(flight).getLast()).isGreaterThanOrEqualTo(1_215L);
    scene.assertSounds(0, 120, "STEP_NOT_RECORDED").hasSize(1);
  }

  @Test
  void slowRadarAloneIsFollowed() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    hawk.at(0).vanishes().at(50).seenBy(SceneFeed.SLOW_RADAR);
    String flight = declareSortie(LONG_LEG, -290, false);
    scene.north.submits(new TrafficRequest.FlownBy(flight, null, null, hawk.squawk(), null));
    scene.playUntil(140);

    assertThat(declaredSeconds(flight).getFirst()).isBetween(-50L, 10L);
    scene.assertSounds().isEmpty();
  }

  @Test
  void slowLeaderTakesNothingFromItsPunctualWingman() {
    leavingAt("HAWK1", 0, 10).at(40).speedTo(80);
    leavingAt("HAWK2", 0.3, 10);
    String flight = declareSortie(LONG_LEG, 10, false, "HAWK2");
    scene.playUntil(10);
    reportFlying(flight, null);
    long startS = declaredSeconds(flight).getFirst();
    scene.playUntil(220);

    assertThat(declaredSeconds(flight).getFirst()).isLessThanOrEqualTo(startS);
  }

  @Test
  void lateFormationIsFollowed() {
    leavingAt("HAWK1", 0, 20);
    leavingAt("HAWK2", 0.2, 10);
    String flight = declareSortie(LONG_LEG, -290, false, "HAWK2");
    scene.playUntil(80);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(declaredSeconds(flight).getLast()).isGreaterThanOrEqualTo(1_215L);
  }

  @Test
  void trackCorrectsATakeOffThatIsReportedMinutesTooLate() {
    leavingAt("HAWK1", 0, 10);
    String flight = declareSortie(LONG_LEG, 10, false);
    scene.playUntil(150);
    scene.north.submits(new NoticeRequest.CorrectTakeOff(flight, TakeOffWords.NOW));
    scene.playUntil(200);

    assertThat(declaredSeconds(flight).getFirst()).isLessThanOrEqualTo(10L);
  }

  @Test
  void readyBeforeTheTakeOffDoesNotStopTheFollowing() {
    leavingAt("HAWK1", 0, 30);
    String flight = declareSortie(LONG_LEG, -290, false);
    scene.playUntil(5);
    scene.north.submits(new NoticeRequest.Ready(flight));
    scene.playUntil(90);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(declaredSeconds(flight).getLast()).isGreaterThanOrEqualTo(1_235L);
  }

  private void leavingSouthAndTurningBack() {
    SceneAircraft hawk = scene.aircraft("HAWK1", 0, 1).flies(180, 0, 500).onGround(true);
    hawk.at(10).onGround(false).speedTo(120, 30).heightTo(3_000, 2_500);
    hawk.at(45).turnsTo(0, 6).at(75).speedTo(180);
  }

  /** Plays on, and asserts at each second that the end of the flight has not come forward. */
  private void assertKeepsItsEnd(String flight, int untilS) {
    List<Long> planned = declaredSeconds(flight);
    for (int second = 11; second <= untilS; second++) {
      scene.playUntil(second);
      assertThat(declaredSeconds(flight).getLast())
          .as("the end at %d s", second)
          .isGreaterThanOrEqualTo(planned.getLast());
    }
  }
}
