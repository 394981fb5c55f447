package hotline.simulator.sky;

import static hotline.api.view.StripViews.StripState.AIRBORNE;
import static hotline.api.view.StripViews.StripState.LANDED;
import static hotline.api.view.StripViews.StripState.NOT_SEEN;
import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.StripRequest;
import hotline.api.view.NoticeStatus;
import hotline.api.view.StripViews.AircraftStrip;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Scenes with releases, expected losses and flights that end before their aircraft land. */
@GateTest
class EndOfWatchScenesTest extends OwnAircraftScenes {
  private void releaseAll() {
    List<Long> numbers = strips().stream().map(AircraftStrip::number).toList();
    scene.north.submits(new StripRequest.Release(numbers, "duty", "Ann"));
  }

  @Test
  void formationThatLeavesCoverageAtTheEndOfItsRouteIsListedInSilence() {
    scene.north.launchesOnRoute(
        90, cruising("HAWK1", 0).at(85).vanishes(), cruising("HAWK2", 0.3).at(85).vanishes());
    scene.playUntil(160);
    scene.mustList("EXPECTED_LOSSES.*HAWK1, HAWK2");
    scene.assertSounds().isEmpty();
  }

  @Test
  void lossAtTheEndOfTheRouteDuringAnAlertSounds() {
    scene.north.launchesOnRoute(60, cruising("HAWK1", 0).at(55).vanishes());
    scene.aircraft("OTHER", 0, 12).flies(180, 300, 15_000);
    scene.playUntil(135);
    scene.assertListed("EXPECTED_LOSSES").isEmpty();
    scene.mustList("OWN_AIRCRAFT_LOST");
  }

  @Test
  void presumedLandingThatClimbsOutAndVanishesSounds() {
    var ours = circuit().at(70).heightTo(500, 800).at(110).vanishes();
    ours.at(150).turns(0).heightTo(5_000, 1_500).at(185).seenBy(ADSB).at(200).vanishes();
    scene.north.launches(ours);
    scene.playUntil(180);
    scene.mustList("EXPECTED_LOSSES");
    scene.playUntil(275);
    scene.mustHaveSoundedOnly("OWN_AIRCRAFT_LOST");
  }

  @Test
  void releaseOfTheExpectedLossesKeepsAMissingWingman() {
    scene.north.launches(
        circuit().at(70).heightTo(500, 800).at(110).vanishes(),
        cruising("HAWK2", 10).at(100).vanishes());
    scene.playUntil(180);
    scene.north.submits(new StripRequest.ReleaseExpected("duty", "Ann"));
    scene.playUntil(200);
    scene.mustList("OWN_AIRCRAFT_LOST.*HAWK2");
    scene.mustNotHaveSounded(180, 200, "");
  }

  @Test
  void releasedAircraftThatLandsIsWatchedOnItsNextSortie() {
    var ours = landing().at(55).onGround(false).speedTo(150).heightTo(4_000).at(90).vanishes();
    scene.north.launches(ours);
    scene.playUntil(8);
    releaseAll();
    scene.playUntil(165);
    scene.mustHaveSounded(90, 165, "OWN_AIRCRAFT_LOST");
  }

  @Test
  void releasedAircraftOfALiveFlightIsStillWarnedOfAKeepOut() {
    scene.north.launches(cruising("HAWK1", 0));
    scene.playUntil(10);
    releaseAll();
    scene.south.closes(circle(2).around(0, 8));
    scene.playUntil(60);
    scene.mustHaveSounded(10, 60, "PROXIMITY.*HAWK1");
  }

  @Test
  void alertOutlastsTheEndOfTheFlightAndSoundsAtTheLoss() {
    var ours = cruising("HAWK1", 0);
    scene.aircraft("OTHER", 0, 15).flies(180, 300, 15_000);
    scene.north.launches(ours);
    scene.playUntil(25);
    scene.north.ends(ours);
    scene.playUntil(85);
    scene.mustHaveSounded(30, 85, "^SEPARATION_LOSS");
  }

  @Test
  void nothingIsSentForAnAlertAfterTheEndOfTheFlight() {
    scene.set("alerts", Map.of("warn", "automatic"));
    var ours = cruising("HAWK1", 0);
    scene.aircraft("OTHER", 0, 15).flies(180, 300, 15_000).vanishes().at(25).seenBy(ADSB);
    scene.north.launches(ours);
    scene.playUntil(15);
    scene.north.ends(ours);
    scene.playUntil(70);
    scene.mustHaveSounded(25, 70, Scene.ALERT);
    assertThat(scene.south.api().messages().messages(10)).isEmpty();
  }

  @Test
  void endingTheFlightDoesNotEndAnEmergency() {
    var ours = cruising("HAWK1", 0).at(10).squawks("7700");
    scene.north.launches(ours);
    scene.playUntil(20);
    scene.north.ends(ours);
    scene.playUntil(45);
    scene.mustList("EMERGENCY");
    scene.mustHaveSoundedOnly("OWN_AIRCRAFT_EMERGENCY.*HAWK1");
  }

  @Test
  void wingmanWhoVanishesFromAContingentFlightSounds() {
    var leader = cruising("HAWK1", 0);
    scene.north.launches(leader, cruising("HAWK2", 0.3).at(20).vanishes());
    scene.playUntil(10);
    scene.north.changesState(leader, NoticeStatus.CONTINGENT);
    scene.playUntil(95);
    scene.mustHaveSounded(20, 95, "OWN_AIRCRAFT_LOST.*HAWK2");
  }

  @Test
  void aircraftOfTheStandingListAndOfAFlightHasOneStripAndOneLoss() {
    var ours = cruising("HAWK1", 0).at(20).vanishes();
    scene.set("aircraft", Map.of("ours", List.of(ours.address())));
    scene.north.launches(ours);
    scene.playUntil(95);
    assertStates(NOT_SEEN);
    scene.mustHaveSoundedOnly("OWN_AIRCRAFT_LOST.*HAWK1");
  }

  @Test
  void radarNumberThatPassesToAStrangerDoesNotHideOurLoss() {
    var ours = cruising("HAWK1", 0).seenBy(RADAR).at(30).vanishes();
    scene
        .aircraft("OTHER", 30, 0)
        .flies(90, 200, 6_000)
        .hasTrackNumber(1)
        .vanishes()
        .at(50)
        .seenBy(RADAR);
    scene.north.launches(ours);
    scene.north.entersSquawk(ours);
    scene.playUntil(125);
    scene.mustHaveSounded(30, 125, "OWN_AIRCRAFT_LOST");
  }

  @Test
  void wingmanWhoseTakeOffIsDelayedIsWatchedAfterTheLeaderHasLanded() {
    var wingman = scene.aircraft("HAWK2", 10, 0).isParked();
    wingman.at(50).onGround(false).speedTo(150).heightTo(4_000);
    scene.north.launches(landing(), wingman);
    scene.playUntil(75);
    assertStates(AIRBORNE, LANDED);
    scene.assertListed("FLIGHT_STATE_DUE").isEmpty();
    scene.assertSounds().isEmpty();
  }

  @Test
  void secondAircraftOfTheStandingListThatStraysIntoTheSameKeepOutSounds() {
    scene.set("aircraft", Map.of("ours", List.of("HAWK1", "HAWK2")));
    cruising("HAWK1", 0);
    scene.aircraft("HAWK2", 1, 0).flies(0, 300, 9_000).vanishes().at(40).seenBy(ADSB);
    scene.south.closes(circle(3).around(0, 9));
    scene.playUntil(72);
    scene.mustHaveSounded(0, 39, "PROXIMITY.*HAWK1");
    scene.mustHaveSounded(40, 72, "PROXIMITY.*HAWK2");
  }
}
