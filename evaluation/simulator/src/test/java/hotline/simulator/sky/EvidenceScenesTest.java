package hotline.simulator.sky;

import static hotline.simulator.sky.Scene.ALERT;
import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.SOUTH;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.BoundaryRequest;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.ProximityRequest;
import hotline.api.view.BoundaryViews.BoundaryWatch;
import hotline.testkit.GateTest;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Scenes in which a danger ends only on evidence, and one acknowledgement covers no other danger.
 */
@GateTest
class EvidenceScenesTest {
  @AutoClose private final Scene scene = new Scene();

  /**
   * Lets our aircraft meet South's head-on, and returns South's. Each is seen only by its own
   * party. They share a block, whose area warning is off.
   */
  private SceneAircraft meetingAt(int second) {
    double nm = second * 200 / 3_600.0;
    var ours = scene.aircraft("HAWK1", 0, -nm).flies(0, 200, 15_000);
    var theirs = scene.aircraft("OTHER", 0, nm).flies(180, 200, 15_000).seenBy(SOUTH);
    SceneArea block = circle(60).between(14_000, 16_000);
    scene.north.launches(block, ours);
    scene.south.launches(block, theirs);
    scene.north.submits(
        new ProximityRequest.Switch(null, scene.north.flightId(ours), false, "duty", ""));
    return theirs;
  }

  @Test
  void alertOutlastsTheHoverOfAStrangerWithoutHeight() {
    scene.north.launches(scene.aircraft("HAWK1", 0, -8).flies(0, 240, 1_500));
    scene.aircraft("OTHER", 0, 1.3).flies(180, 90, 1_500).sendsHeight(false).at(45).speedTo(0);
    scene.playUntil(100);
    scene.mustHaveSounded(0, 55, ALERT);
    scene.mustList(ALERT + "|^CONTACT_LOST");
  }

  @Test
  void acknowledgedEscortThatSlidesInSoundsBeforeContact() {
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 200, 20_000));
    scene
        .aircraft("OTHER", 0.8, 0)
        .flies(0, 200, 20_000)
        .at(100)
        .driftsEast(-40)
        .at(172)
        .driftsEast(0);
    scene.playUntil(170);
    scene.assertSounds(20, 170, ALERT).singleElement().matches(each -> each.second() < 142);
  }

  @Test
  void secondStrangerInOurKeepOutSoundsBeforeItHasLeft() {
    scene.aircraft("FIRST", -9, 0).flies(90, 300, 15_000).at(30).turnsTo(0, -3);
    scene.aircraft("SECOND", 0, -7.9).flies(0, 480, 3_000).vanishes().at(35).seenBy(ADSB);
    scene.north.closes(circle(2));
    scene.playUntil(170);
    scene.mustHaveSounded(15, 34, "PROXIMITY .*FIRST");
    scene.mustHaveSounded(35, 74, "PROXIMITY .*SECOND");
  }

  @Test
  void keepOutThatBeginsWithAStrangerInsideSounds() {
    scene.aircraft("OTHER", -9, 0).flies(90, 144, 3_000);
    scene.north.closes(circle(5).from(120));
    scene.playUntil(200);
    scene.mustHaveSounded(0, 200, "PROXIMITY .*OTHER");
  }

  @Test
  void strangerThatCrossesOurKeepOutBetweenTwoSoundsIsAnnouncedByTheNext() {
    scene.aircraft("FIRST", -3, 0).flies(90, 480, 15_000);
    scene.aircraft("SECOND", 0, -4).flies(0, 480, 3_000).vanishes().at(20).seenBy(ADSB);
    scene.north.closes(circle(1));
    scene.playUntil(200);
    scene.mustNotHaveSounded(20, 55, "");
    scene
        .assertSounds(20, 200, "")
        .singleElement()
        .matches(each -> each.matches("Came and went.*SECOND"));
    scene.assertListed("PROXIMITY").isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {70, 90, 150})
  void changingAKeepOutTwiceKeepsAStrangerThatIsMissingInIt(int second) {
    scene.aircraft("OTHER", -6, 0).flies(90, 120, 900).at(60).vanishes();
    String keepOut = scene.north.closes(circle(5));
    for (int i = 0; i < 2; i++) {
      scene.playUntil(second + 20 * i);
      var change =
          new KeepOutRequest.ChangeKeepOut(
              keepOut, circle(5).until(5_000 + 600 * i).toKeepOut(scene.zero()));
      keepOut = Objects.requireNonNull(scene.north.submits(change).id());
    }
    scene.playUntil(200);
    scene
        .assertSounds(75, 200, "")
        .singleElement()
        .matches(each -> each.matches("CONTACT_LOST.*OTHER"));
    assertThat(scene.north.api().proximity().proximityWarnings(true))
        .anyMatch(each -> each.contactLost() != null);
  }

  @Test
  void changingAKeepOutLosesNoContactWithAStrangerThatIsSeen() {
    scene.aircraft("OTHER", -6, 0).flies(90, 120, 900).sendsHeight(false);
    String keepOut = scene.north.closes(circle(5));
    scene.playUntil(60);
    scene.north.changesKeepOut(keepOut, circle(5).until(5_000));
    scene.playUntil(150);
    scene.mustNotHaveSounded(0, 150, "CONTACT_LOST");
    scene.assertListed("^PROXIMITY ").hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void helicopterThatLandsInOurKeepOutStaysListedUntilItsTakeOffSounds(boolean isOurs) {
    var helicopter = scene.aircraft("HELI", -6, 0).flies(90, 120, 900);
    helicopter.at(60).speedTo(0).heightTo(500, 700).at(100).onGround(true).at(130).vanishes();
    helicopter.at(260).seenBy(ADSB).at(270).onGround(false).speedTo(100).heightTo(1_500);
    if (isOurs) {
      scene.north.launches(helicopter);
    }
    scene.north.closes(circle(5));
    scene.playUntil(250);
    scene.mustList("^PROXIMITY .*HELI");
    scene.playUntil(300);
    scene.mustNotHaveSounded(61, 269, "PROXIMITY");
    scene.mustHaveSounded(270, 300, "^PROXIMITY .*HELI");
  }

  @Test
  void oneAircraftThatIsLostInTwoAlertsSoundsOnce() {
    scene.set("alerts", Map.of("sound", "all"));
    scene.aircraft("OTHER", 0, 0).flies(0, 90, 1_500).at(30).vanishes();
    scene.aircraft("WEST", -3, 0).flies(0, 90, 1_500);
    scene.aircraft("EAST", 3, 0).flies(0, 90, 1_500);
    scene.playUntil(120);
    scene.assertSounds(30, 120, "CONTACT_LOST").hasSize(1);
  }

  @Test
  void delayedSoundNamesEveryAircraftThatHasCrossedTheLine() {
    scene.agreeOnRiver();
    for (int i = 1; i <= 3; i++) {
      scene.aircraft("OTHER" + i, i, 10 * i).flies(270, 300, 15_000);
    }
    scene.playUntil(0);
    scene.north.submits(
        new BoundaryRequest.SwitchWatch(BoundaryWatch.CROSSING_SOUND, "river", true, "duty", ""));
    scene.playUntil(120);
    scene
        .assertSounds(0, 120, "CROSSING")
        .hasSize(2)
        .last()
        .matches(each -> each.matches("OTHER3, OTHER2"));
  }

  @Test
  void twoUnrelatedLossesBothSound() {
    scene.set("alerts", Map.of("sound", "all"));
    scene.aircraft("LIGHT1", 40, 0).flies(0, 90, 1_500).at(30).vanishes();
    scene.aircraft("LIGHT2", 43, 0).flies(0, 90, 1_500);
    scene.aircraft("OTHER", 0, 16).flies(180, 200, 15_300).at(40).vanishes();
    scene.north.launches(
        circle(30).between(14_800, 15_200), scene.aircraft("HAWK1", 0, 0).flies(0, 200, 15_000));
    scene.playUntil(150);
    scene.mustHaveSounded(80, 150, "CONTACT_LOST.*LIGHT1");
    scene.mustHaveSounded(80, 150, "CONTACT_LOST.*OTHER");
  }

  @Test
  void acknowledgedIncompletePositionsDoNotCoverTheNextAircraft() {
    meetingAt(280).at(100).hasIntegrity(false);
    scene.south.launches(
        circle(30).around(48, 0).between(17_200, 18_000),
        scene.aircraft("FOX1", 45, 0).flies(0, 200, 17_500).seenBy(SOUTH),
        scene.aircraft("FOX2", 52, 0).flies(0, 200, 17_500).seenBy(SOUTH));
    scene.playUntil(280);
    scene.assertSounds(100, 279, "POSITIONS_MISSING.*No longer reported").hasSize(1);
  }
}
