package hotline.simulator.sky;

import static hotline.simulator.sky.Scene.ALERT;
import static hotline.simulator.sky.SceneArea.circle;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.traffic.EncounterViews;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenes for each row of the table that decides which alerts sound. */
@GateTest
class SoundTableScenesTest {
  @AutoClose private final Scene scene = new Scene();

  /**
   * Adds our aircraft, which flies north at 300 kt and has no airspace that a stranger could enter.
   */
  private SceneAircraft ours(int feet) {
    scene.set("aircraft", Map.of("ours", List.of("HAWK1")));
    return scene.aircraft("HAWK1", 0, 0).flies(0, 300, feet);
  }

  /** Adds a stranger that passes abeam at 120 s. */
  private SceneAircraft opposite(double missNm, int feet) {
    return scene.aircraft("OTHER", missNm, 20).flies(180, 300, feet);
  }

  @Test
  void wideMissAtLowLevelIsListedInSilenceAndLeavesTheListByItself() {
    ours(10_000);
    opposite(2.5, 10_000);
    scene.playUntil(120);
    scene.mustList("^SEPARATION_LOSS");
    scene.playUntil(165);
    scene.assertListed("SEPARATION").isEmpty();
    scene.assertSounds().isEmpty();
  }

  @Test
  void wideMissAtHeightSoundsAheadAndAtTheLoss() {
    ours(19_500);
    opposite(2.5, 19_300);
    scene.playUntil(130);
    scene.mustHaveSounded(1, 34, ALERT);
    scene.mustHaveSoundedOnly(
        "PREDICTED_SEPARATION_LOSS HAWK1 and OTHER", "^SEPARATION_LOSS HAWK1 and OTHER");
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 25_000})
  void closePassSoundsAheadAndAtTheLoss(int feet) {
    ours(feet);
    opposite(1.25, feet);
    scene.playUntil(130);
    scene.mustHaveSounded(1, 46, ALERT);
    scene.mustHaveSoundedOnly(
        "PREDICTED_SEPARATION_LOSS HAWK1 and OTHER", "^SEPARATION_LOSS HAWK1 and OTHER");
  }

  @Test
  void strangerWithoutAnAddressSoundsAtTheMinima() {
    ours(10_000);
    opposite(2.5, 10_000).seenBy(SceneFeed.RADAR);
    scene.playUntil(40);
    scene.mustHaveSounded(1, 40, ALERT);
  }

  @Test
  void strangerThatHasLeftSouthsAirspaceSoundsAtTheMinimaAfterARestart() {
    ours(10_000);
    scene.aircraft("OTHER", 2.5, 50).flies(180, 300, 10_000);
    scene.south.declares(circle(2).around(2.5, 50), scene.aircraft("BEAR1", 0, 90).vanishes());
    scene.playUntil(170);
    scene.restartNorth();
    scene.playUntil(215);
    scene.mustHaveSounded(171, 215, ALERT);
  }

  @Test
  void strangerThatHasCrossedTheLineSoundsAtTheMinima() {
    scene.agreeOnRiver();
    scene.set("aircraft", Map.of("ours", List.of("HAWK1")));
    scene.aircraft("HAWK1", -24, 0).flies(90, 300, 10_000);
    scene.aircraft("OTHER", 1, 2.5).flies(270, 300, 10_000);
    scene.playUntil(65);
    scene.mustHaveSounded(1, 65, ALERT);
  }

  @Test
  void southsDeclarationsCauseOneSoundAMinuteAndDelayNoClosePass() {
    ours(10_000);
    for (int i = 0; i < 4; i++) {
      scene.aircraft("WIDE" + i, -3, 19 + 2 * i).flies(180, 300, 10_000);
    }
    opposite(1.25, 10_000);
    scene.south.declares(circle(40), scene.aircraft("BEAR1", 0, 90).vanishes());
    scene.playUntil(70);
    scene.assertSounds(0, 70, ALERT + ".*WIDE").hasSize(1);
    scene.mustHaveSounded(1, 46, ALERT + ".*OTHER");
  }

  @ParameterizedTest
  @CsvSource({"1.25, 0", "0, 1"})
  void strangersSoundOnceAndOnlyForACollisionCourse(double missNm, int sounds) {
    scene.aircraft("ONE", 0, 0).flies(0, 300, 30_000);
    opposite(missNm, 30_000);
    scene.playUntil(125);
    scene.mustList("^SEPARATION_LOSS");
    scene.assertSounds(0, 45, ALERT).hasSize(sounds);
    scene.mustNotHaveSounded(46, 125, "");
  }

  @Test
  void membersSoundOnlyShortlyBeforeTheyWouldCollide() {
    scene.north.launches(
        scene.aircraft("HAWK1", 0, 0).flies(0, 300, 20_000),
        scene.aircraft("HAWK2", 0, -2).flies(0, 400, 20_000));
    scene.playUntil(70);
    scene.mustHaveSounded(36, 42, ALERT);
    scene.mustHaveSoundedOnly("SEPARATION_LOSS HAWK1 and HAWK2");
  }

  @Test
  void closePassOutsideSmallMinimaSoundsButIsNoInfringementAndSendsNothing() {
    scene.set("separation", Map.of("minima", "0.5nm,250ft", "lookahead", "10s"));
    scene.set("alerts", Map.of("warn", "automatic"));
    scene.north.launches(ours(3_000));
    opposite(1.25, 3_000);
    scene.playUntil(140);
    scene.mustHaveSounded(1, 46, ALERT);
    assertThat(scene.log(EncounterViews.EncounterKind.ALERT).getFirst().findings()).isEmpty();
    assertThat(scene.north.api().alerts().alerts(true).getFirst().life().warned()).isNull();
  }

  @Test
  void alertThatSendsAWarningSounds() {
    scene.set("alerts", Map.of("warn", "automatic"));
    scene.north.launches(ours(10_000));
    opposite(2.5, 10_000);
    scene.playUntil(40);
    scene.assertSounds(1, 40, ALERT).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"true, 70, 1", "true, 125, 0", "false, 70, 0"})
  void silentAlertSoundsForALostContactOnlyIfTheStrangerWasApproachingOurs(
      boolean isOurs, int lostS, int sounds) {
    ours(10_000).sendsCallsign(isOurs);
    opposite(2.5, 10_000).at(lostS).vanishes();
    scene.playUntil(lostS + 70);
    scene.assertListed("^CONTACT_LOST").hasSize(1 - sounds);
    scene.assertSounds().hasSize(sounds).allMatch(each -> each.matches("CONTACT_LOST.*OTHER"));
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, 3})
  void intruderInOurBlockSoundsAsAnAlertAtTheMinima(double missNm) {
    scene.north.launches(circle(12), scene.aircraft("HAWK1", 0, 0).flies(0, 300, 10_000));
    opposite(missNm, 10_000);
    scene.playUntil(125);
    scene.mustList("^PROXIMITY");
    scene.mustHaveSounded(1, 45, ALERT);
    scene.mustNotHaveSounded(0, 125, "^PROXIMITY");
  }

  @Test
  void separatedIntruderIsSilentUntilOurAircraftIsLost() {
    scene.north.launches(
        circle(30), scene.aircraft("HAWK1", 0, 0).flies(0, 120, 10_000).at(60).vanishes());
    scene.aircraft("OTHER", 20, 0).flies(0, 120, 10_000);
    scene.playUntil(60);
    scene.mustList("^PROXIMITY");
    scene.assertSounds().isEmpty();
    scene.playUntil(100);
    scene.assertSounds(61, 100, "^PROXIMITY .*OTHER").hasSize(1);
  }

  @Test
  void intruderSoundsOnceBeforeOurTakeOffHoweverOftenTheFlightIsAmended() {
    SceneAircraft hawk = scene.aircraft("HAWK1", 0, 0).isParked();
    scene.aircraft("OTHER", -13, 0).flies(90, 240, 10_000);
    scene.north.declares(circle(8), hawk);
    scene.playUntil(100);
    scene.north.amends(hawk, circle(8).between(20_000, 30_000));
    scene.playUntil(130);
    scene.north.amends(hawk, circle(9));
    scene.playUntil(150);
    scene.mustList("^PROXIMITY .*inside");
    scene.mustHaveSoundedOnly("^PROXIMITY .*about to enter.*OTHER");
  }

  @ParameterizedTest
  @CsvSource({"20, 0", "90, 1"})
  void southsAirspaceSoundsAgainOnlyIfItHasBeenClearForAMinute(int clearS, int sounds) {
    SceneAircraft bear = scene.aircraft("BEAR1", 0, 90).vanishes();
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 120, 10_000));
    scene.south.declares(circle(20), bear);
    scene.playUntil(30);
    scene.mustHaveSounded(0, 30, "^PROXIMITY .*inside.*South");
    scene.south.amends(bear, circle(20).between(30_000, 35_000));
    scene.playUntil(30 + clearS);
    scene.south.amends(bear, circle(20));
    scene.playUntil(50 + clearS);
    scene.mustList("^PROXIMITY .*inside.*South");
    scene.assertSounds(31, 50 + clearS, "^PROXIMITY").hasSize(sounds);
  }

  /** The stranger is just beyond the minimum when it begins a turn that would lead back. */
  @Test
  void lossOfSeparationDoesNotTurnBackIntoAPredictionWhileThePairMovesApart() {
    ours(20_000);
    scene.aircraft("OTHER", 3, 3).flies(30, 300, 20_000).at(26).turns(-2).at(33).turns(0);
    scene.playUntil(5);
    scene.mustList("^SEPARATION_LOSS");
    for (int second = 5; second < 90; second++) {
      scene.playOneSecond();
      scene.assertListed("^PREDICTED").isEmpty();
    }
  }
}
