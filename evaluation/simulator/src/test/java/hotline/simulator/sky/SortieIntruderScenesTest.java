package hotline.simulator.sky;

import static hotline.simulator.sky.SceneArea.circle;

import hotline.api.request.NoticeRequest;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that an intruder sounds in time while sorties follow each other, tracks change or are
 * uncertain, and aircraft turn back.
 */
@GateTest
class SortieIntruderScenesTest extends FollowedFlightScenes {
  private static final String TRAFFIC = "^(PROXIMITY|(PREDICTED_)?SEPARATION_LOSS|REPORTED_ALERT)";
  private static final String INTRUDER = "^PROXIMITY .*OTHER";
  private static final String IN_SOUTHS_AIRSPACE = "^PROXIMITY .*South.*HAWK1";
  private static final SceneArea AIRFIELD = circle(3).between(0, 4_000);

  /** What is known of an aircraft before it takes off. */
  enum Relief {
    PARKED,
    UNSEEN,
    ACTIVATED_AND_UNSEEN,
    ACTIVATED_AND_PARKED
  }

  private SceneAircraft patrolling() {
    return scene.aircraft("HAWK1", 0, 0).flies(0, 120, 10_000);
  }

  /** Adds an aircraft that passes 3 NM from {@link #patrolling}, which is no threat. */
  private SceneAircraft passing() {
    return scene.aircraft("OTHER", 3, 22).flies(180, 300, 10_000);
  }

  /** Adds an aircraft that enters {@link #AIRFIELD} at 150 s. */
  private SceneAircraft crossingTheAirfield() {
    return scene.aircraft("OTHER", -8, 0).flies(90, 120, 1_500);
  }

  /**
   * Adds an aircraft that heads for a circle of 10 NM, turns away at 20 s, turns back at 55 s, and
   * enters at about 110 s.
   */
  private SceneAircraft turningAwayAndBack(String callsign) {
    SceneAircraft added = scene.aircraft(callsign, 0, -15).flies(0, 240, 10_000);
    return added.at(20).turnsTo(90, 6).at(55).turnsTo(0, -6).at(0);
  }

  private void mustSoundAMinuteAhead(SceneAircraft ours, SceneAircraft other, int fromS) {
    int lossS = ours.firstLossOfSeparationS(other, 600);
    scene.playUntil(lossS);
    scene.mustHaveSounded(fromS, lossS - 60, TRAFFIC);
  }

  private void mustSound(int fromS, int byS, String pattern) {
    scene.playUntil(byS + 40);
    scene.mustHaveSounded(fromS, byS, pattern);
  }

  @ParameterizedTest
  @EnumSource
  void reliefLeavesUnderTheCallSignOfAnAircraftInTheAir(Relief known) {
    SceneAircraft first = scene.aircraft("HAWK1", -40, 0).flies(0, 120, 10_000);
    SceneAircraft relief = leavingAt("HAWK1", 0, 170);
    if (known == Relief.UNSEEN || known == Relief.ACTIVATED_AND_UNSEEN) {
      relief.at(0).vanishes().at(170).seenBy(SceneFeed.ADSB);
    }
    crossingTheAirfield();
    scene.north.launches(circle(15).around(-40, 0), first);
    scene.north.declares(AIRFIELD, relief);
    if (known == Relief.ACTIVATED_AND_UNSEEN || known == Relief.ACTIVATED_AND_PARKED) {
      activate(scene.north.flightId(relief));
    }
    mustSound(80, 110, INTRUDER);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void distantStrangerHasTheCallSignOfOurWaitingAircraft(boolean isOursSeen) {
    scene.aircraft("HAWK1", -40, 0).flies(0, 120, 10_000);
    SceneAircraft hawk = leavingAt("HAWK1", 0, 170);
    hawk.at(0).vanishes().at(isOursSeen ? 20 : 170).seenBy(SceneFeed.ADSB);
    crossingTheAirfield();
    scene.north.declares(AIRFIELD, hawk);
    if (isOursSeen) {
      activate(scene.north.flightId(hawk));
    }
    mustSound(80, 110, INTRUDER);
  }

  @Test
  void nextFlightOfAnAircraftThatHasJustLanded() {
    SceneAircraft hawk = landing().at(170).onGround(false).speedTo(130).heightTo(3_000);
    crossingTheAirfield();
    scene.north.launches(AIRFIELD, hawk);
    scene.playUntil(60);
    scene.north.ends(hawk);
    scene.north.declares(AIRFIELD.from(130), hawk);
    mustSound(80, 110, INTRUDER);
  }

  @Test
  void intruderApproachesTheDeclaredStopOfOurAircraft() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    lands(hawk, 10);
    hawk.at(320).onGround(false).speedTo(180, 30).heightTo(3_000);
    SceneAircraft other = scene.aircraft("OTHER", -11, 9).flies(90, 120, 1_500);
    String legs =
        outboundTo(9)
            + ", land 500 ft, stay 2 min] to %s [FL030, land 500 ft]"
                .formatted(SceneArea.place(0, 40).typedPlace());
    var _ = declareSortie(legs, 10, false);
    mustSoundAMinuteAhead(hawk, other, 190);
  }

  @Test
  void intruderArrivesBetweenTwoStays() {
    SceneAircraft hawk = patrolling().turns(3);
    SceneAircraft other = scene.aircraft("OTHER", 4, 25).flies(180, 300, 10_000);
    scene.north.launchesSortie(
        BASE + " [FL100, stay 3 min, 8 NM] [FL100-140, stay 20 min, 8 NM]", hawk);
    mustSoundAMinuteAhead(hawk, other, 0);
  }

  @Test
  void intruderCrossesTwoBlocksOfOneUnseenFlight() {
    scene.aircraft("OTHER", -5, 0).flies(90, 240, 10_000);
    scene.north.submits(
        NoticeRequest.Declare.builder("transit")
            .label("HAWK1")
            .volumes(
                List.of(
                    circle(2).toVolume(scene.zero()),
                    circle(2).around(14, 0).toVolume(scene.zero())))
            .build());
    mustSound(190, 200, INTRUDER);
  }

  @Test
  void ourAircraftTurnsAwayFromSouthsAirspaceAndBack() {
    scene.north.launches(circle(30), turningAwayAndBack("HAWK1"));
    southDeclares(circle(10));
    mustSound(56, 80, IN_SOUTHS_AIRSPACE);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void intruderTurnsAwayFromOurUnseenFlightAndBack(boolean isActivated) {
    SceneAircraft hawk = patrolling().vanishes();
    turningAwayAndBack("OTHER");
    scene.north.declares(circle(10), hawk);
    if (isActivated) {
      activate(scene.north.flightId(hawk));
    }
    mustSound(56, 80, INTRUDER);
  }

  @Test
  void ourAircraftLevelsOffAboveSouthsAirspaceAndDescendsAgain() {
    SceneAircraft hawk = scene.aircraft("HAWK1", 0, 0).flies(0, 60, 9_000).heightTo(3_000);
    hawk.at(50).heightTo(6_500).at(85).heightTo(3_000);
    scene.north.launches(circle(30), hawk);
    southDeclares(circle(10).between(0, 4_000));
    mustSound(85, 108, IN_SOUTHS_AIRSPACE);
  }

  @Test
  void intruderTurnsBetweenTwoReportsOfItsTracker() {
    SceneAircraft hawk = patrolling();
    SceneAircraft other = scene.aircraft("OTHER", 11, 0).flies(0, 180, 10_000);
    other.reportsBySatellite(2, 120, 0).at(10).turnsTo(290, -6);
    scene.north.launches(circle(30), hawk);
    mustSoundAMinuteAhead(hawk, other, 0);
  }

  @Test
  void onlyADoubtfulPositionShowsAnIntruderToBeSeparated() {
    scene.aircraft("OTHER", 9, 0).flies(0, 120, 10_000).at(20).hasIntegrity(false);
    scene.north.launches(circle(30), patrolling());
    mustSound(20, 50, INTRUDER);
  }

  @Test
  void silentIntruderStopsReportingItsPosition() {
    passing().at(20).sendsPosition(false);
    scene.north.launches(circle(30), patrolling());
    scene.playUntil(95);
    scene.assertSounds(20, 95, "OTHER").isNotEmpty();
  }

  @Test
  void southStopsSharingASilentIntruder() {
    SceneAircraft other = scene.aircraft("ORLAN1", 3, 28).flies(180, 300, 10_000);
    other.seenBy(SceneFeed.SOUTH).at(20).vanishes();
    scene.north.launches(circle(30), patrolling());
    scene.south.launches(circle(3).around(3, 40), other);
    mustSound(20, 140, "^(PROXIMITY|REPORTED|POSITIONS)");
  }

  @Test
  void radarRenumbersASilentIntruder() {
    SceneAircraft hawk = patrolling();
    SceneAircraft other = passing().seenBy(SceneFeed.RADAR).at(20).hasTrackNumber(77);
    scene.north.launches(circle(30), hawk);
    mustSoundAMinuteAhead(hawk, other, 0);
  }

  @Test
  void radarRenumbersOurAircraftWhileAnIntruderApproaches() {
    SceneAircraft hawk = patrolling().seenBy(SceneFeed.RADAR).at(20).hasTrackNumber(77);
    SceneAircraft other = passing();
    scene.north.launches(circle(30), hawk);
    scene.north.entersSquawk(hawk);
    mustSoundAMinuteAhead(hawk, other, 0);
  }

  @Test
  void restartWhileOurAircraftWaitsForItsTakeOff() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 170);
    crossingTheAirfield();
    scene.north.launches(AIRFIELD, hawk);
    scene.playUntil(40);
    scene.restartNorth();
    mustSound(60, 110, INTRUDER);
  }

  @Test
  void officerEndsTheFlightWhileASilentIntruderApproaches() {
    SceneAircraft hawk = patrolling();
    SceneAircraft other = passing();
    scene.north.launches(circle(30), hawk);
    scene.playUntil(15);
    scene.north.ends(hawk);
    mustSoundAMinuteAhead(hawk, other, 0);
  }

  @Test
  void blockExpiresWhileASilentIntruderApproaches() {
    SceneAircraft hawk = patrolling();
    SceneAircraft other = passing();
    scene.north.launches(circle(30).until(20), hawk);
    mustSoundAMinuteAhead(hawk, other, 0);
  }

  @Test
  void intruderPassesOurHoveringHelicopter() {
    SceneAircraft hawk = scene.aircraft("HAWK1", 0, 0).flies(0, 60, 2_000).at(10).speedTo(0);
    SceneAircraft other = scene.aircraft("OTHER", 3, 13).flies(180, 180, 2_000);
    scene.north.launches(circle(10), hawk);
    mustSoundAMinuteAhead(hawk, other, 0);
  }

  @Test
  void soundForALostIntruderDoesNotCoverASilentOne() {
    scene.aircraft("OTHER", 3, 0).flies(0, 120, 12_000).at(110).heightTo(10_000, 2_000);
    scene.aircraft("LOST", -15, 0).flies(0, 120, 16_000).at(20).vanishes();
    scene.north.launches(circle(30), patrolling());
    mustSound(110, 116, TRAFFIC);
  }

  @Test
  void scrambleHeadsForSouthsAirspace() {
    SceneAircraft hawk = scene.aircraft("HAWK1", 0, 2).flies(0, 420, 16_000);
    scene.set("aircraft", Map.of("ours", List.of(hawk.address())));
    southDeclares(circle(5).around(0, 35));
    scene.playUntil(30);
    String target = SceneArea.place(0, 50).typedPlace();
    scene.north.submits(
        new NoticeRequest.Scramble(strips().getFirst().number(), target, "FL160", null));
    mustSound(235, 245, IN_SOUTHS_AIRSPACE);
    scene.mustHaveSounded(30, 185, IN_SOUTHS_AIRSPACE);
  }
}
