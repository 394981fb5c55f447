package hotline.simulator.sky;

import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;
import static hotline.simulator.sky.SceneFeed.SOUTH;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.MessageRequest;
import hotline.api.view.traffic.EncounterViews.EncounterKind;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Scenes in which our aircraft stays watched, whatever happens to its flight, leader or track. */
@GateTest
class StripScenesTest {
  @AutoClose private final Scene scene = new Scene();

  /**
   * Adds an aircraft that taxis out, flies a circuit, lands, and switches off at 445 s.
   *
   * @param low the feed that shows it near the ground, or null if none does
   * @param high the feeds that show it in the circuit
   */
  private SceneAircraft circuit(
      String callsign, int delayS, double x, @Nullable SceneFeed low, SceneFeed... high) {
    SceneFeed[] lowFeeds = Stream.ofNullable(low).toArray(SceneFeed[]::new);
    var aircraft = scene.aircraft(callsign, x, 0).isParked().seenBy(lowFeeds);
    aircraft.at(delayS + 15).speedTo(15).at(delayS + 40).speedTo(250, 6);
    aircraft.at(delayS + 63).onGround(false).heightTo(5_000, 4_000).at(delayS + 80).seenBy(high);
    aircraft.at(delayS + 100).turnsTo(180, 3);
    aircraft.at(delayS + 220).speedTo(170, 2).heightTo(1_500, 2_500).at(delayS + 255).turnsTo(0, 3);
    aircraft.at(delayS + 315).speedTo(140).heightTo(500, 800).at(delayS + 330).seenBy(lowFeeds);
    aircraft.at(delayS + 390).onGround(true).speedTo(15, 4).at(delayS + 435).speedTo(0);
    return aircraft.at(delayS + 445).vanishes();
  }

  /** Adds a leader who lands at 15 s, and switches off at 45 s. */
  private SceneAircraft leaderWhoParks() {
    var leader = scene.aircraft("HAWK1", 0, 0).flies(0, 130, 700).heightTo(500, 800);
    return leader.at(15).onGround(true).speedTo(0).at(45).vanishes();
  }

  /** Sends "Is this yours?", and returns what South's card shows beside the question. */
  private String whatSouthKnowsWhenAskedAbout(SceneAircraft aircraft) {
    var draft =
        scene.north.api().boundaries().questionDrafts("track:" + aircraft.address()).getFirst();
    scene.north.submits(
        new MessageRequest.Send(
            draft.kind(),
            List.of("south"),
            draft.text(),
            "en",
            draft.position(),
            null,
            null,
            List.of(),
            null));
    scene.playOneSecond();
    String id = scene.south.api().messages().openMessages().getFirst().id();
    return scene.south.api().boundaries().questionContext(id).orElseThrow().toString();
  }

  @Test
  void sortieThatStaysActiveAfterShutdownIsSilent() {
    scene.north.launches(circuit("HAWK1", 0, 0, ADSB, ADSB, RADAR));
    scene.playUntil(530);
    scene.assertSounds().isEmpty();
  }

  @Test
  void parkingAndSwitchingOffIsSilent() {
    scene.north.launches(
        scene
            .aircraft("HAWK1", 0, 0)
            .flies(0, 130, 700)
            .heightTo(500, 800)
            .at(15)
            .onGround(true)
            .speedTo(0)
            .at(50)
            .vanishes());
    scene.playUntil(130);
    scene.assertSounds().isEmpty();
  }

  @Test
  void newNumberInTheOnlyRadarIsSilent() {
    var ours =
        scene
            .aircraft("HAWK1", 0, 0)
            .flies(0, 300, 15_000)
            .seenBy(RADAR)
            .at(50)
            .hasTrackNumber(3_002);
    scene.north.launches(ours);
    scene.north.entersSquawk(ours);
    scene.playUntil(200);
    scene.assertSounds().isEmpty();
  }

  @Test
  void shortGapBetweenAdsbAndARadarIsSilent() {
    var ours =
        scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).at(40).vanishes().at(60).seenBy(RADAR);
    scene.north.launches(ours);
    scene.north.entersCallsignAndSquawk(ours);
    scene.playUntil(200);
    scene.assertSounds().isEmpty();
  }

  @Test
  void keepOutIsWarnedOfAfterAGapBetweenFeeds() {
    var ours =
        scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).at(40).vanishes().at(60).seenBy(RADAR);
    scene.north.launches(ours);
    scene.north.entersCallsignAndSquawk(ours);
    scene.south.closes(circle(5).around(0, 22.5));
    scene.playUntil(270);
    scene.mustHaveSounded(130, 230, "PROXIMITY");
  }

  @Test
  void wingmanWhoVanishesAfterTheLeaderHasParkedSounds() {
    scene.north.launches(
        leaderWhoParks(), scene.aircraft("HAWK2", 10, 0).flies(0, 300, 15_000).at(130).vanishes());
    scene.playUntil(280);
    scene.mustHaveSounded(130, 280, "OWN_AIRCRAFT_LOST.*HAWK2");
  }

  @Test
  void wingmanWhoStraysAfterTheLeaderHasParkedSounds() {
    scene.north.launches(
        circle(20), leaderWhoParks(), scene.aircraft("HAWK2", 0, 7.5).flies(0, 300, 15_000));
    scene.playUntil(240);
    scene.mustHaveSounded(140, 240, "OFF_PLAN.*HAWK2");
  }

  @Test
  void overdueAircraftThatVanishesSounds() {
    scene.north.launches(
        circle(60).until(20),
        scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).at(150).vanishes());
    scene.playUntil(280);
    scene.mustHaveSounded(150, 280, "OWN_AIRCRAFT_LOST");
  }

  @Test
  void leavingTheBlockWithoutActivationSounds() {
    var ours =
        scene
            .aircraft("HAWK1", 0, 0)
            .isParked()
            .at(10)
            .speedTo(300, 6)
            .at(35)
            .onGround(false)
            .heightTo(9_000);
    scene.north.declares(circle(4), ours);
    scene.playUntil(170);
    scene.mustHaveSounded(35, 170, "OWN_AIRCRAFT_OFF_PLAN");
  }

  @Test
  void jammedAircraftThatSeemsToLeaveItsBlockSounds() {
    scene.north.launches(
        circle(10), scene.aircraft("HAWK1", 0, 0).flies(0, 360, 15_000).at(15).hasIntegrity(false));
    scene.playUntil(170);
    scene.mustHaveSounded(95, 170, "OWN_AIRCRAFT_OFF_PLAN");
  }

  @Test
  void aircraftStaysWatchedWhenItsFlightIsEnded() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).at(110).squawks("7700");
    scene.north.launches(ours);
    scene.south.closes(circle(5).around(0, 12));
    scene.playUntil(50);
    scene.north.ends(ours);
    scene.playUntil(160);
    scene.mustHaveSounded(0, 50, "PROXIMITY");
    scene.mustHaveSounded(110, 160, "EMERGENCY");
  }

  @Test
  void strangerWithOurSquawkIsNotOurs() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 120, 15_000).turns(3);
    scene.aircraft("OTHER", 0, 17).flies(180, 300, 19_000).squawks(ours.squawk());
    scene.north.launches(circle(10), ours);
    scene.north.entersCallsignAndSquawk(ours);
    scene.playUntil(100);
    scene.mustList("^PROXIMITY .*HAWK1.*OTHER");
  }

  @Test
  void resolutionAdvisoryAgainstUnseenTrafficIsListed() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000);
    ours.at(30)
        .hasResolutionAdvisory(true)
        .heightTo(15_700, 1_500)
        .at(60)
        .hasResolutionAdvisory(false);
    scene.north.launches(ours);
    scene.playUntil(50);
    scene.mustList("HAWK1");
  }

  @Test
  void crossingBelowCoverageSoundsAndIsLogged() {
    scene.agreeOnRiver();
    var ours = scene.aircraft("HAWK1", -2, 0).flies(0, 360, 2_000).seenBy(RADAR);
    ours.at(40).vanishes().turnsTo(90, 6).at(85).seenBy(RADAR).hasTrackNumber(3_004);
    scene.north.launches(circle(19.5).around(-20, 0), ours);
    scene.north.entersSquawk(ours);
    scene.playUntil(190);
    scene.mustHaveSounded(85, 190, "PROXIMITY .*radar/3004 has crossed River");
    assertThat(scene.log(EncounterKind.CROSSING)).isNotEmpty();
  }

  @Test
  void aircraftWithoutAPositionAndWithAGroundFlagIsListed() {
    scene.north.launches(
        scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).onGround(true).sendsPosition(false));
    scene.playUntil(160);
    scene.mustList("HAWK1");
  }

  @Test
  void questionAboutAnUnseenWingmanNamesHimToSouth() {
    var leader = scene.aircraft("FOX1", 25, 0).flies(0, 300, 15_000).seenBy(SOUTH);
    var wingman =
        scene.aircraft("FOX2", 0, 0).flies(0, 300, 3_000).seenBy(ADSB, SOUTH).at(20).seenBy(ADSB);
    scene.south.launches(leader, wingman);
    scene.playUntil(100);
    assertThat(whatSouthKnowsWhenAskedAbout(wingman)).contains("FOX2");
  }

  @Test
  void reusedCallsignDoesNotBindAFlightToAnEarlierTrack() {
    scene.aircraft("HAWK1", 0, 120).flies(0, 250, 9_000).at(12).vanishes();
    var ours =
        scene
            .aircraft("HAWK1", -20, 0)
            .flies(90, 300, 15_000)
            .vanishes()
            .sendsCallsign(false)
            .at(145)
            .seenBy(ADSB);
    scene.playUntil(140);
    scene.north.launches(circle(14), ours);
    scene.north.entersCallsignAndSquawk(ours);
    scene.south.closes(circle(6).around(0, 0));
    scene.playUntil(190);
    assertThat(scene.north.api().ownAircraft().conformance())
        .singleElement()
        .matches(each -> each.aircraft() != null && each.aircraft().id().equals(ours.address()));
    scene.mustHaveSounded(145, 190, "PROXIMITY");
  }

  @Test
  void flightThatHasNotAppearedIsNotLostBecauseOfAnEarlierTrack() {
    var earlier = scene.aircraft("HAWK1", 0, 120).flies(0, 250, 9_000).at(12).vanishes();
    scene.playUntil(140);
    scene.north.launches(circle(10).around(0, -120), earlier);
    scene.playUntil(190);
    assertThat(scene.north.api().ownAircraft().conformance())
        .singleElement()
        .matches(each -> each.proposal() == null);
  }
}
