package hotline.simulator.sky;

import static hotline.api.view.StripViews.StripState.AIRBORNE;
import static hotline.api.view.StripViews.StripState.EXPECTED;
import static hotline.api.view.StripViews.StripState.LANDED;
import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;

import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

/** Scenes in which our aircraft land, park and depart again. */
@GateTest
class AirfieldScenesTest extends OwnAircraftScenes {
  @Test
  void touchAndGoOffersNoEndOfTheFlight() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 130, 700).heightTo(500, 800);
    scene.north.launches(
        ours.at(15)
            .onGround(true)
            .speedTo(100)
            .at(30)
            .onGround(false)
            .speedTo(160)
            .heightTo(2_000));
    scene.playUntil(28);
    scene.assertListed("FLIGHT_STATE_DUE").isEmpty();
    scene.playUntil(60);
    assertStates(AIRBORNE);
    scene.assertSounds().isEmpty();
  }

  @Test
  void rejectedTakeOffIsSilent() {
    scene.north.launches(
        scene
            .aircraft("HAWK1", 0, 0)
            .isParked()
            .at(5)
            .speedTo(110)
            .at(28)
            .speedTo(0)
            .at(60)
            .vanishes());
    scene.playUntil(140);
    assertStates(EXPECTED);
    scene.assertSounds().isEmpty();
  }

  @Test
  void transponderCheckOnTheApronThatARadarAlsoSeesIsSilent() {
    scene.north.declares(
        circle(20), scene.aircraft("HAWK1", 0, 0).isParked().seenBy(ADSB, RADAR).at(40).vanishes());
    scene.playUntil(120);
    scene.assertSounds().isEmpty();
    assertStates(EXPECTED);
  }

  @Test
  void landingThatARadarFollowsToTheApronIsSilent() {
    scene.north.launches(landing().at(0).seenBy(ADSB, RADAR).at(120).vanishes());
    scene.playUntil(200);
    scene.assertSounds().isEmpty();
    assertStates(LANDED);
  }

  @Test
  void landingUnderJammingIsNoLoss() {
    scene.north.launches(landing().at(8).hasIntegrity(false).at(70).vanishes());
    scene.playUntil(150);
    scene.mustNotHaveSounded(15, 150, "LOST");
    assertStates(LANDED);
  }

  @Test
  void landingSurvivesARestart() {
    scene.north.launches(landing().at(50).vanishes());
    scene.playUntil(55);
    scene.restartNorth();
    scene.playUntil(150);
    assertStates(LANDED);
    scene.assertSounds().isEmpty();
  }

  @Test
  void restartDuringAnApproachBelowCoverageIsSilent() {
    scene.north.launches(circuit().at(70).heightTo(500, 800).at(130).vanishes());
    scene.playUntil(150);
    scene.restartNorth();
    scene.playUntil(230);
    scene.assertSounds().isEmpty();
    scene.mustList("EXPECTED_LOSSES");
  }

  @Test
  void secondSortieThatNeverAppearsIsListed() {
    var ours = landing().at(50).vanishes();
    scene.north.launches(ours);
    scene.playUntil(55);
    scene.north.ends(ours);
    scene.north.launches(circle(60).from(60), ours);
    scene.playUntil(260);
    scene.assertListed("FLIGHT_STATE_DUE").isEmpty();
    scene.mustList("UNSEEN_FLIGHTS");
  }

  @Test
  void spareAircraftAfterALandingIsCheckedAgainstTheBlock() {
    scene.north.launches(circle(4), landing().at(50).vanishes());
    scene
        .aircraft("HAWK1", 0, 0)
        .isParked()
        .vanishes()
        .at(70)
        .onGround(false)
        .flies(0, 300, 2_000)
        .seenBy(ADSB);
    scene.playUntil(170);
    scene.mustHaveSounded(90, 170, "OFF_PLAN");
  }
}
