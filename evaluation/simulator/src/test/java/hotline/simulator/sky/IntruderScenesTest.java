package hotline.simulator.sky;

import static hotline.simulator.sky.SceneArea.circle;

import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the rules which keep declared airspace quiet hide no danger. */
@GateTest
class IntruderScenesTest extends FollowedFlightScenes {
  private static final String TRAFFIC = "^(PROXIMITY|(PREDICTED_)?SEPARATION_LOSS|REPORTED_ALERT)";
  private static final SceneArea AIRFIELD = circle(3).between(0, 4_000);

  private SceneAircraft patrolling() {
    return scene.aircraft("HAWK1", 0, 0).flies(0, 120, 10_000);
  }

  /** Adds an aircraft that passes 3 NM from {@link #patrolling}, which is no threat. */
  private SceneAircraft passing() {
    return scene.aircraft("OTHER", 3, 22).flies(180, 300, 10_000);
  }

  /** Adds an aircraft that leaves {@link #AIRFIELD} at 15 s, and is back in it at about 285 s. */
  private SceneAircraft returning(String callsign) {
    SceneAircraft added = scene.aircraft(callsign, 2.5, 0).flies(90, 120, 2_000);
    return added.at(135).turnsTo(270, 6).at(0);
  }

  private void mustSoundAMinuteAhead(SceneAircraft ours, SceneAircraft other, int fromS) {
    int lossS = ours.firstLossOfSeparationS(other, 600);
    scene.playUntil(lossS);
    scene.mustHaveSounded(fromS, lossS - 60, TRAFFIC);
  }

  @ParameterizedTest
  @EnumSource(names = {"RADAR", "SLOW_RADAR"})
  void intruderThatOnlyARadarShows(SceneFeed feed) {
    SceneAircraft hawk = patrolling();
    SceneAircraft other = passing().seenBy(feed);
    scene.north.launches(circle(30), hawk);
    mustSoundAMinuteAhead(hawk, other, 0);
  }

  @Test
  void intruderThatOnlySouthReports() {
    SceneAircraft hawk = patrolling();
    SceneAircraft other = passing().seenBy(SceneFeed.SOUTH);
    scene.north.launches(circle(30), hawk);
    scene.south.launches(circle(3).around(3, 40), other);
    mustSoundAMinuteAhead(hawk, other, 0);
  }

  @Test
  void intruderWithADoubtfulPosition() {
    SceneAircraft hawk = patrolling();
    SceneAircraft other = passing().hasIntegrity(false);
    scene.north.launches(circle(30), hawk);
    mustSoundAMinuteAhead(hawk, other, 0);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 20})
  void ourAircraftReportsNoHeight(int fromS) {
    SceneAircraft hawk = patrolling().at(fromS).sendsHeight(false);
    SceneAircraft other = passing();
    scene.north.launches(circle(30), hawk);
    mustSoundAMinuteAhead(hawk, other, 0);
  }

  @Test
  void ourAircraftDescendsAfterItsHeightHasFailed() {
    SceneAircraft hawk = scene.aircraft("HAWK1", 0, 0).flies(0, 120, 14_000);
    hawk.at(20).sendsHeight(false).at(25).heightTo(10_000);
    SceneAircraft other = passing();
    scene.north.launches(circle(30), hawk);
    mustSoundAMinuteAhead(hawk, other, 0);
  }

  @Test
  void intruderDescendsAfterItsHeightHasFailed() {
    SceneAircraft hawk = patrolling();
    SceneAircraft other = passing().flies(180, 300, 14_000);
    other.at(20).sendsHeight(false).at(25).heightTo(10_000);
    scene.north.launches(circle(30), hawk);
    mustSoundAMinuteAhead(hawk, other, 0);
  }

  @Test
  void wingmanIsNotSeen() {
    SceneAircraft hawk = scene.aircraft("HAWK1", -20, 0).flies(0, 120, 10_000);
    SceneAircraft wingman = scene.aircraft("HAWK2", 0, 0).flies(0, 120, 10_000).vanishes();
    SceneAircraft other = passing();
    scene.north.launches(circle(30), hawk, wingman);
    mustSoundAMinuteAhead(wingman, other, 0);
  }

  @Test
  void wingmanHasSplitOff() {
    SceneAircraft hawk = scene.aircraft("HAWK1", -20, 0).flies(0, 120, 10_000);
    SceneAircraft wingman = scene.aircraft("HAWK2", 0, 0).flies(0, 120, 10_000);
    SceneAircraft other = passing();
    scene.north.launches(circle(30), hawk, wingman);
    mustSoundAMinuteAhead(wingman, other, 0);
  }

  @Test
  void wingmanIsStillParked() {
    SceneAircraft hawk = scene.aircraft("HAWK1", -20, 0).flies(0, 120, 10_000);
    SceneAircraft wingman = leavingAt("HAWK2", 0, 90);
    SceneAircraft other = scene.aircraft("OTHER", -6, 0).flies(90, 120, 1_500);
    scene.north.launches(circle(30), hawk, wingman);
    mustSoundAMinuteAhead(wingman, other, 0);
  }

  @Test
  void ourTrackIsLostWhileASilentIntruderIsInside() {
    SceneAircraft hawk = patrolling().at(30).vanishes();
    passing().flies(180, 300, 16_000);
    scene.north.launches(circle(30), hawk);
    scene.playUntil(80);
    scene.mustNotHaveSounded(0, 30, "");
    scene.mustHaveSounded(30, 80, "^PROXIMITY .*OTHER");
  }

  @Test
  void silentIntruderVanishes() {
    SceneAircraft hawk = patrolling();
    passing().at(30).vanishes();
    scene.north.launches(circle(30), hawk);
    scene.playUntil(110);
    scene.assertSounds(30, 110, "OTHER").isNotEmpty();
  }

  @Test
  void restartWhileASilentIntruderApproaches() {
    SceneAircraft hawk = patrolling();
    SceneAircraft other = passing();
    scene.north.launches(circle(30), hawk);
    scene.playUntil(30);
    scene.restartNorth();
    mustSoundAMinuteAhead(hawk, other, 50);
  }

  @Test
  void amendmentWithoutTheHostWhileAnIntruderApproaches() {
    SceneAircraft hawk = patrolling();
    SceneAircraft other = passing();
    scene.north.launches(circle(30), hawk);
    scene.playUntil(20);
    scene.north.amends(hawk, circle(28));
    setHostPresent(false);
    mustSoundAMinuteAhead(hawk, other, 0);
  }

  @Test
  void ourAircraftClimbsAfterTakeOffTowardsAnIntruder() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 5).heightTo(9_000, 2_500);
    SceneAircraft other = scene.aircraft("OTHER", 3, 14).flies(180, 120, 7_000);
    scene.north.launches(circle(30), hawk);
    mustSoundAMinuteAhead(hawk, other, 0);
  }

  @Test
  void ourAircraftLandsInItsBlockAndLeavesAgain() {
    SceneAircraft hawk = landing().at(200).onGround(false).speedTo(100).heightTo(2_000);
    scene.aircraft("OTHER", -9, 0).flies(90, 120, 1_500);
    scene.north.launches(AIRFIELD, hawk);
    scene.playUntil(140);
    scene.mustHaveSounded(60, 140, "^PROXIMITY .*OTHER");
  }

  /** The helicopter lands between two circuits, half an hour before the end of its sortie. */
  @Test
  void ourHelicopterLandsAtItsBaseDuringAStayThere() {
    SceneAircraft hawk = circuit().at(70).heightTo(500, 1_500).at(135).onGround(true).speedTo(0);
    hawk.turns(0).at(290).onGround(false).speedTo(90).heightTo(2_000);
    scene.aircraft("OTHER", -13, 0).flies(90, 120, 1_500);
    String legs =
        "%s [take off 500 ft, 90 kt, rate 2000 ft/min] to %s [FL010-030, stay 30 min, 4 NM] to %1$s [land 500 ft]"
            .formatted(BASE, SceneArea.place(0, 1).typedPlace());
    var _ = declareSortie(legs, 10, false);
    scene.playUntil(230);
    scene.mustHaveSounded(150, 230, "^PROXIMITY .*OTHER");
  }

  @Test
  void intruderReturnsBeforeOurTakeOff() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 300);
    returning("OTHER");
    scene.north.declares(AIRFIELD, hawk);
    scene.playUntil(290);
    scene.mustHaveSounded(0, 15, "^PROXIMITY .*OTHER");
    scene.mustHaveSounded(150, 290, "^PROXIMITY .*OTHER");
  }

  @Test
  void ourFlightLeavesUnseenWhileAnAcknowledgedIntruderIsInside() {
    SceneAircraft hawk = patrolling().vanishes();
    passing();
    scene.north.declares(circle(30), hawk);
    scene.playUntil(30);
    activate(scene.north.flightId(hawk));
    scene.playUntil(45);
    scene.mustHaveSounded(30, 45, "^PROXIMITY .*OTHER");
  }

  @Test
  void secondIntruderAfterAnAcknowledgedOne() {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 300);
    scene.aircraft("FIRST", 0, 2).flies(90, 90, 3_500).turns(3);
    scene.aircraft("SECOND", -7, 0).flies(90, 120, 1_500);
    scene.north.declares(AIRFIELD, hawk);
    scene.playUntil(75);
    scene.mustHaveSounded(50, 75, "^PROXIMITY .*SECOND");
  }

  /** The prediction expects each change of level to end early, and so raises its alert late. */
  @Test
  void intruderPassesOurLevelTwice() {
    scene.set("aircraft", Map.of("ours", List.of("HAWK2")));
    SceneAircraft hawk = patrolling();
    SceneAircraft other = scene.aircraft("HAWK2", 3, 0).flies(0, 120, 13_000);
    other.heightTo(4_000, 2_000).at(280).heightTo(16_000);
    scene.north.launches(circle(30).between(8_000, 12_000), hawk);
    scene.playUntil(436);
    scene.mustHaveSounded(280, 436 - 60, TRAFFIC);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void ourAircraftReturnsToSouthsAirspace(boolean isDisclosed) {
    scene.set("aircraft", Map.of("ours", List.of("HAWK1")));
    SceneAircraft hawk = scene.aircraft("HAWK1", 0, 0).flies(0, 60, 3_000);
    hawk.heightTo(12_000, 6_000).at(200).heightTo(3_000);
    southDeclares(circle(10).between(0, 4_000));
    if (isDisclosed) {
      scene.north.launches(circle(30), hawk);
    }
    scene.playUntil(290);
    scene.mustHaveSounded(0, 10, "^PROXIMITY .*South.*HAWK1");
    scene.mustHaveSounded(200, 290, "^PROXIMITY .*South.*HAWK1");
  }

  @Test
  void southAmendsItsBlockOntoOurAircraft() {
    SceneAircraft hawk = patrolling();
    SceneAircraft theirs = scene.aircraft("ORLAN1", 20, 0).flies(0, 120, 10_000).vanishes();
    scene.north.launches(circle(30), hawk);
    scene.south.declares(circle(5).around(20, 0), theirs);
    scene.playUntil(30);
    scene.south.amends(theirs, circle(8));
    scene.playUntil(40);
    scene.mustHaveSounded(30, 40, "^PROXIMITY .*South.*HAWK1");
  }

  @Test
  void southsBlockHoldsADistantTrackWhoseOwnerSharesIt() {
    SceneAircraft hawk = scene.aircraft("HAWK1", 0, -14).flies(0, 120, 10_000);
    SceneAircraft theirs = scene.aircraft("ORLAN1", 0, 6).flies(0, 90, 20_000).turns(3);
    theirs.seenBy(SceneFeed.ADSB, SceneFeed.SOUTH);
    scene.north.launches(circle(30), hawk);
    scene.south.launches(circle(10), theirs);
    scene.playUntil(125);
    scene.mustHaveSounded(0, 65, "^PROXIMITY .*South.*HAWK1");
    scene.mustHaveSounded(115, 125, "^PROXIMITY .*South.*HAWK1");
  }

  @Test
  void wingmanFollowsItsLeaderIntoSouthsAirspace() {
    SceneAircraft hawk = scene.aircraft("HAWK1", 0, -11).flies(0, 120, 10_000);
    SceneAircraft wingman = scene.aircraft("HAWK2", 0, -16).flies(0, 120, 10_000);
    scene.north.launches(circle(30), hawk, wingman);
    southDeclares(circle(10));
    scene.playUntil(125);
    scene.mustHaveSounded(110, 125, "^PROXIMITY .*South.*HAWK2");
  }

  @Test
  void intruderOnABroadFlight() {
    scene.set("disclosure", "broad");
    SceneAircraft hawk = patrolling();
    SceneAircraft other = passing();
    scene.north.launches(circle(30), hawk);
    mustSoundAMinuteAhead(hawk, other, 0);
  }

  /** The node withdraws its amendment after some minutes, which must not clear the list. */
  @ParameterizedTest
  @ValueSource(ints = {3_500, 3_700})
  void flightThatIsAnHourLateCannotBeAmended(int delayS) {
    leavingAt("HAWK1", 0, 10);
    var _ = declareSortie(outboundTo(190) + ", land 500 ft]", 10 - delayS, false);
    scene.playUntil(0);
    setHostPresent(false);
    scene.playUntil(420);
    scene.mustHaveSounded(10, 120, "^(STEP_NOT_RECORDED|LATE_FLIGHT|OWN_AIRCRAFT_OFF_PLAN)");
    scene.mustList("^(STEP_NOT_RECORDED|UNDECLARED_FLIGHT)");
  }

  @ParameterizedTest
  @CsvSource({"12000, 2000", "14000, 3000"})
  void separatedIntruderSuddenlyDescends(int feet, int feetPerMinute) {
    SceneAircraft hawk = patrolling();
    SceneAircraft other = scene.aircraft("OTHER", 3, 0).flies(0, 120, feet);
    other.at(60).heightTo(10_000, feetPerMinute);
    scene.north.launches(circle(30), hawk);
    mustSoundAMinuteAhead(hawk, other, 0);
  }

  @Test
  void separatedIntruderSuddenlyTurns() {
    SceneAircraft hawk = patrolling();
    SceneAircraft other = scene.aircraft("OTHER", 7, 0).flies(0, 240, 10_000);
    other.at(60).turnsTo(250, -3);
    scene.north.launches(circle(30), hawk);
    mustSoundAMinuteAhead(hawk, other, 0);
  }

  @ParameterizedTest
  @CsvSource({"3, 18000", "12, 10000"})
  void intruderThatNoManoeuvreBringsTooCloseWithinAMinuteIsSilent(int eastNm, int feet) {
    SceneAircraft hawk = patrolling();
    var _ = scene.aircraft("OTHER", eastNm, 0).flies(0, 120, feet);
    scene.north.launches(circle(30), hawk);
    scene.playUntil(90);
    scene.mustList("^PROXIMITY .*OTHER");
    scene.mustNotHaveSounded(0, 90, "");
  }
}
