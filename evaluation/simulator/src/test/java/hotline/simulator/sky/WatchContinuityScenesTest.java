package hotline.simulator.sky;

import static hotline.api.view.StripViews.StripState.AIRBORNE;
import static hotline.api.view.StripViews.StripState.LANDED;
import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;
import static hotline.simulator.sky.SceneFeed.SECOND_RADAR;
import static hotline.simulator.sky.SceneFeed.SLOW_RADAR;

import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Scenes in which the watch over our aircraft could fail to begin, or could end in silence. */
@GateTest
class WatchContinuityScenesTest extends OwnAircraftScenes {
  private SceneAircraft parked() {
    return scene.aircraft("HAWK1", 0, 0).isParked();
  }

  private void lossMustSound(int vanishedS) {
    scene.playUntil(vanishedS + 80);
    scene
        .assertSounds(vanishedS, vanishedS + 80, "LOST")
        .as("a loss among %s, with %s", scene.sounds(0, vanishedS + 80, ""), strips())
        .isNotEmpty();
  }

  @Test
  void slowVerticalClimbThatVanishesSounds() {
    scene.north.launches(parked().at(10).onGround(false).heightTo(1_100, 240).at(160).vanishes());
    lossMustSound(160);
  }

  @Test
  void lowSlowDepartureAfterALandingThatVanishesSounds() {
    var ours = landing().at(50).onGround(false).speedTo(40).heightTo(900, 240);
    scene.north.launches(ours.at(150).vanishes());
    lossMustSound(150);
  }

  @Test
  void newRadarTrackWithTheVfrCodeDoesNotHideOurLoss() {
    scene.north.launches(
        scene.aircraft("HAWK1", 0, 0).flies(0, 120, 3_000).squawks("7000").at(20).vanishes());
    scene
        .aircraft("OTHER", 3, 0)
        .flies(90, 90, 1_500)
        .squawks("7000")
        .vanishes()
        .at(50)
        .seenBy(RADAR);
    lossMustSound(20);
  }

  @Test
  void wingmanWhoAppearsOnRadarWithHisOwnCodeDoesNotHideTheLoss() {
    scene.north.launches(
        cruising("HAWK1", 0).at(20).vanishes(),
        cruising("HAWK2", 0.3).vanishes().at(24).seenBy(RADAR));
    lossMustSound(20);
  }

  @Test
  void lowPassThatVanishesOutboundSounds() {
    var ours = parked().at(5).onGround(false).speedTo(120).heightTo(1_500);
    scene.north.launches(ours.at(40).heightTo(1_200, 600).at(80).vanishes());
    lossMustSound(80);
  }

  @Test
  void firstHeightAfterAGapIsNotTheElevationOfTheAirfield() {
    var ours = parked().at(8).vanishes().onGround(false).speedTo(80).turns(3).heightTo(4_500);
    scene.north.launches(ours.at(60).seenBy(ADSB).at(90).heightTo(4_000, 700).at(115).vanishes());
    lossMustSound(115);
  }

  @Test
  void falseGroundFlagInAHighHoverDoesNotHideTheLoss() {
    scene.north.launches(
        scene
            .aircraft("HAWK1", 0, 0)
            .flies(0, 60, 5_000)
            .speedTo(10)
            .at(20)
            .onGround(true)
            .at(60)
            .vanishes());
    lossMustSound(60);
  }

  @Test
  void falseGroundFlagAfterADescentDoesNotLandAHoverThatARadarShows() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 60, 5_300).seenBy(ADSB, RADAR);
    scene.north.launches(
        ours.heightTo(5_000, 900).speedTo(10).at(40).onGround(true).at(70).vanishes());
    lossMustSound(70);
  }

  @Test
  void hoverIsAirborneAgainAfterABriefGroundFlag() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 60, 5_000).speedTo(5);
    scene.north.launches(ours.at(20).onGround(true).at(35).onGround(false).at(70).vanishes());
    lossMustSound(70);
  }

  @Test
  void departureWithAStuckGroundFlagThatVanishesSounds() {
    scene.north.launches(parked().at(5).speedTo(120).heightTo(3_000).at(100).vanishes());
    lossMustSound(100);
  }

  @Test
  void takeOffJustAfterTheBlockHasExpiredIsFollowed() {
    scene.north.launches(
        circle(20).until(30),
        parked().at(45).onGround(false).speedTo(200).heightTo(6_000).at(80).vanishes());
    lossMustSound(80);
  }

  @Test
  void restartOnTheTakeOffRunKeepsTheWatch() {
    scene.north.launches(
        parked().at(5).speedTo(200).at(30).onGround(false).heightTo(6_000).at(60).vanishes());
    scene.playUntil(22);
    scene.restartNorth();
    lossMustSound(60);
  }

  @Test
  void departureThatOnlyARadarShowsIsFollowedByTheCodeFromTheApron() {
    var ours = parked().at(10).vanishes().onGround(false).speedTo(200).heightTo(6_000);
    scene.north.launches(ours.at(90).seenBy(RADAR).at(120).vanishes());
    lossMustSound(120);
  }

  @Test
  void secondDepartureThatOnlyARadarShowsIsFollowed() {
    var ours = landing().at(50).vanishes().onGround(false).speedTo(200).heightTo(6_000);
    scene.north.launches(ours.at(90).seenBy(RADAR).at(120).vanishes());
    lossMustSound(120);
  }

  @Test
  void newCodeAndThenANewRadarKeepTheWatch() {
    scene.north.launches(
        cruising("HAWK1", 0)
            .at(10)
            .squawks("4321")
            .at(20)
            .seenBy(RADAR)
            .at(50)
            .seenBy(SECOND_RADAR)
            .at(80)
            .vanishes());
    lossMustSound(80);
    scene.mustNotHaveSounded(0, 115, "");
  }

  @Test
  void handoverToASlowRadarInATurnIsSilent() {
    scene.north.launches(cruising("HAWK1", 0).turns(3).at(20).vanishes().at(35).seenBy(SLOW_RADAR));
    scene.playUntil(100);
    assertStates(AIRBORNE);
    scene.assertSounds().isEmpty();
  }

  @Test
  void membersThatSwapCodesKeepTheirStrips() {
    scene.north.launches(
        cruising("HAWK1", 0).at(10).squawks("2003"),
        cruising("HAWK2", 1).at(10).squawks("2002").at(20).vanishes());
    lossMustSound(20);
    scene.mustNotHaveSounded(0, 100, "LOST.*HAWK1 is");
  }

  @Test
  void removalFromTheStandingListInFlightKeepsTheWatch() {
    scene.set("aircraft", Map.of("ours", List.of("HAWK1")));
    cruising("HAWK1", 0).at(20).vanishes();
    scene.playUntil(10);
    scene.sky().machine("north").setConfigValue("aircraft", Map.of("ours", List.of("HAWK9")));
    scene.sky().machine("north").reload();
    lossMustSound(20);
  }

  @Test
  void twoRestartsDuringAGapHideNoLoss() {
    scene.north.launches(cruising("HAWK1", 0).at(15).vanishes());
    scene.playUntil(25);
    scene.restartNorth();
    scene.playUntil(45);
    scene.restartNorth();
    lossMustSound(45);
  }

  @Test
  void emergencyOnFinalApproachIsNoPresumedLanding() {
    scene.north.launches(
        circuit().at(70).heightTo(500, 800).at(126).squawks("7700").at(130).vanishes());
    scene.playUntil(210);
    scene.mustHaveSounded(150, 210, "EMERGENCY|LOST");
  }

  @Test
  void diveInTheLastSecondsOfAnApproachSounds() {
    scene.north.launches(
        circuit().at(70).heightTo(500, 700).at(100).heightTo(500, 6_000).at(104).vanishes());
    lossMustSound(104);
  }

  @Test
  void goAroundThatIsHeardWithoutAPositionIsNoPresumedLanding() {
    scene.north.launches(
        circuit()
            .at(70)
            .heightTo(500, 800)
            .at(100)
            .sendsPosition(false)
            .heightTo(6_000, 3_000)
            .at(125)
            .vanishes());
    lossMustSound(125);
  }

  @Test
  void trackerThatReportsOnceAfterTakeOffIsAirborne() {
    scene.north.launches(
        parked().reportsBySatellite(2, 120, 5).at(60).onGround(false).speedTo(100).heightTo(2_000));
    scene.playUntil(135);
    assertStates(AIRBORNE);
  }

  @Test
  void missingAircraftThatIsHeardOnTheGroundHasLanded() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 100, 3_000).at(10).vanishes().heightTo(500);
    scene.north.launches(ours.at(65).speedTo(0).onGround(true).at(95).seenBy(ADSB));
    scene.playUntil(110);
    assertStates(LANDED);
    scene.assertListed("OWN_AIRCRAFT_LOST").isEmpty();
  }
}
