package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.FlightStage;
import hotline.api.view.NoticeStatus;
import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

/** Flies HAWK1 with its wingman HAWK2, and checks that South's checks know about both. */
@GateTest
class FollowedFormationScenesTest extends FollowedFlightScenes {
  @Test
  void wingmanThatLeavesMinutesAfterItsPunctualLeaderIsDeclared() {
    SceneAircraft leader = leavingAt("HAWK1", 0, 10);
    SceneAircraft wingman = leavingAt("HAWK2", 0.2, 250);
    var _ = declareSortie(LONG_LEG, 10, false, "HAWK2");
    scene.playUntil(310);

    assertProtected(leader, 700);
    assertProtected(wingman, 900);
  }

  @Test
  void wingmanThatFallsBehindItsPunctualLeaderIsDeclared() {
    SceneAircraft leader = leavingAt("HAWK1", 0, 10);
    SceneAircraft wingman = leavingAt("HAWK2", 0.2, 10).at(40).speedTo(70).at(380).speedTo(180);
    String flight = declareSortie(LONG_LEG, 10, false, "HAWK2");
    scene.playUntil(10);
    reportFlying(flight, null);
    scene.playUntil(420);

    assertProtected(leader, 700);
    assertProtected(wingman, 900);
  }

  @Test
  void wingmanThatLeavesBeforeItsLateLeaderActivatesTheFlightAndStaysDeclared() {
    SceneAircraft leader = leavingAt("HAWK1", 0, 250);
    SceneAircraft wingman = leavingAt("HAWK2", 0.2, 10);
    String flight = declareSortie(LONG_LEG, 10, false, "HAWK2");
    scene.playUntil(90);
    assertThat(own(flight).phase()).isNotEqualTo(FlightStage.ON_GROUND);
    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);

    scene.playUntil(310);
    assertProtected(wingman, 700);
    assertProtected(leader, 900);
  }

  @Test
  void lateFormationIsFollowedIfOnlyItsLeaderTransmits() {
    SceneAircraft leader = leavingAt("HAWK1", 0, 10);
    var _ = declareSortie(LONG_LEG, -290, false, "HAWK2");
    scene.playUntil(60);

    assertProtected(leader, 700);
  }

  @Test
  void lateFormationIsFollowedIfOnlyItsWingmanTransmits() {
    SceneAircraft wingman = leavingAt("HAWK2", 0, 10);
    var _ = declareSortie(LONG_LEG, -290, false, "HAWK2");
    scene.playUntil(60);

    assertProtected(wingman, 700);
  }

  @Test
  void wingmanThatStaysAtTheBaseDelaysNothingAndKeepsTheFlightOpen() {
    lands(leavingAt("HAWK1", 0, 10), 10);
    scene.aircraft("HAWK2", 0.2, 0).isParked();
    String flight = declareSortie(HOP, 10, false, "HAWK2");
    scene.playUntil(400);

    assertThat(own(flight).version()).isOne();
    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACTIVATED);
  }

  @Test
  void wingmanThatLeavesAfterItsLeaderHasLandedIsDeclared() {
    lands(leavingAt("HAWK1", 0, 10), 10);
    SceneAircraft wingman = leavingAt("HAWK2", 0.2, 260);
    String flight = declareSortie(HOP, 10, false, "HAWK2");
    scene.playUntil(320);

    assertThat(own(flight).phase()).isEqualTo(FlightStage.AIRBORNE);
    assertProtected(wingman, 370);
  }

  @Test
  void wingmanThatLosesItsTrackBehindItsLeaderStaysDeclaredAfterARestart() {
    leavingAt("HAWK1", 0, 10);
    SceneAircraft wingman = leavingAt("HAWK2", 0.2, 250).at(310).vanishes();
    var _ = declareSortie(LONG_LEG, 10, false, "HAWK2");
    scene.playUntil(320);
    scene.restartNorth();
    scene.playUntil(360);

    assertProtected(wingman, 900);
  }

  @Test
  void wingmanThatTransmitsOnlyOnceItHasFallenBehindIsDeclared() {
    leavingAt("HAWK1", 0, 10);
    SceneAircraft wingman = leavingAt("HAWK2", 0.2, 10).at(0).vanishes();
    wingman.at(200).speedTo(60).at(440).speedTo(180).seenBy(SceneFeed.ADSB);
    var _ = declareSortie(LONG_LEG, 10, false, "HAWK2");
    scene.playUntil(470);

    assertProtected(wingman, 900);
  }

  @Test
  void leaderThatRemainsInTheOrbitTakesNothingFromTheWingmanThatGoesOn() {
    leavingAt("HAWK1", 0, 10).at(130).turns(3);
    SceneAircraft wingman = leavingAt("HAWK2", 0.2, 10).at(130).turns(6).at(190).turns(0);
    String flight =
        declareSortie(
            outboundTo(6)
                + ", stay 1 min, 3 NM] to %s [FL030, land 500 ft]"
                    .formatted(SceneArea.place(0, 50).typedPlace()),
            10,
            false,
            "HAWK2");
    scene.playUntil(10);
    reportFlying(flight, null);
    scene.playUntil(400);

    assertThat(own(flight).version()).isGreaterThan(1);
    assertProtected(wingman, 700);
  }

  @Test
  void wingmanDoesNotActivateTheNextFlightOfItsFormation() {
    leavingAt("HAWK1", 0, 10);
    leavingAt("HAWK2", 0.2, 10);
    String first = declareSortie(LONG_LEG, 10, false, "HAWK2");
    String next = declareSortie(LONG_LEG, 3_000, false, "HAWK2");
    scene.playUntil(60);

    assertThat(stateAtSouth(first)).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(stateAtSouth(next)).isEqualTo(NoticeStatus.ACCEPTED);
  }

  @Test
  void broadFormationThatIsLateSendsNothing() {
    leavingAt("HAWK1", 0, 10);
    leavingAt("HAWK2", 0.2, 130);
    String flight = declareSortie(LONG_LEG, -110, true, "HAWK2");
    scene.playUntil(100);
    scene.restartNorth();
    scene.playUntil(190);

    assertThat(own(flight).phase()).isEqualTo(FlightStage.AIRBORNE);
    assertThat(own(flight).version()).isOne();
    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ACCEPTED);
  }
}
