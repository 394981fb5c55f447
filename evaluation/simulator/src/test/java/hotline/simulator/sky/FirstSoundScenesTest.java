package hotline.simulator.sky;

import static hotline.simulator.sky.SceneArea.circle;

import hotline.api.query.ItemKind;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The encounters of {@link DaySoundsTest} in which a quieter rule could lose the first warning,
 * each reduced to its two aircraft. Each must sound a minute before it loses separation, or as soon
 * as an entry into the airspace is predicted.
 */
@GateTest
class FirstSoundScenesTest {
  private static final int END_S = 300;

  /** The airspace of a helicopter at the airfield, which lies at the origin. */
  private static final SceneArea AIRFIELD = circle(5).between(0, 4_000);

  @AutoClose private final Scene scene = new Scene();

  /** Adds a helicopter that reaches the airfield from the west after five minutes. */
  private SceneAircraft arriving(String callsign) {
    return scene.aircraft(callsign, -10.8, 0).flies(90, 130, 2_500);
  }

  /** Adds a helicopter that waits at the airfield, and lifts off after three minutes. */
  private SceneAircraft departing(String callsign) {
    SceneAircraft parked = scene.aircraft(callsign, 0, 0).isParked();
    return parked.at(180).onGround(false).speedTo(130).heightTo(3_500, 1_700).at(0);
  }

  /** Declares a flight whose airspace its aircraft has left behind, as a late one does. */
  private void launchElsewhere(SceneAircraft aircraft) {
    scene.north.launches(circle(3).around(-40, 0), aircraft);
  }

  private void mustSoundAMinuteAhead(SceneAircraft one, SceneAircraft other, String pattern) {
    int lossS = one.firstLossOfSeparationS(other, END_S);
    scene.playUntil(lossS);
    scene.mustHaveSounded(0, lossS - 60, pattern);
  }

  /** PEDRO1 and HIP2 in North's room. */
  @Test
  void otherPartysHelicopterThatIsNeitherSeenNorActivated() {
    SceneAircraft pedro = arriving("PEDRO1");
    SceneAircraft hip = departing("HIP2").vanishes();
    scene.north.launches(circle(15).between(0, 4_000), pedro);
    scene.south.declares(AIRFIELD, hip);

    mustSoundAMinuteAhead(pedro, hip, "^PROXIMITY .*South.*PEDRO1");
  }

  /** PEDRO1 and HIP2 in South's room. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void ourHelicopterThatHasNotTakenOff(boolean isSeenOnTheGround) {
    SceneAircraft pedro = arriving("PEDRO1");
    SceneAircraft hip = departing("HIP2");
    if (!isSeenOnTheGround) {
      hip.vanishes().at(180).seenBy(SceneFeed.ADSB);
    }
    scene.north.declares(AIRFIELD, hip);

    mustSoundAMinuteAhead(pedro, hip, "^PROXIMITY .*HIP2.*PEDRO1");
  }

  /** QRA1 and FENCER1. A track in South's airspace does not show that South's flight is seen. */
  @Test
  void scrambleTowardsAnOrbitWhoseAircraftIsSeen() {
    scene.set("aircraft", Map.of("ours", List.of("QRA1")));
    SceneAircraft qra = scene.aircraft("QRA1", 0, 32).flies(180, 480, 18_000);
    SceneAircraft fencer = scene.aircraft("FENCER1", -3.5, 0).flies(0, 450, 18_000).turns(2);
    scene.south.declares(circle(10).between(16_000, 20_000), fencer);

    mustSoundAMinuteAhead(qra, fencer, "^PROXIMITY .*South.*QRA1");
  }

  /** PEDRO1 and PEDRO2. */
  @Test
  void ourLateHelicopterArrivesWhereAnotherOfOursIsNotSeenYet() {
    SceneAircraft second = arriving("PEDRO2");
    SceneAircraft first = departing("PEDRO1").vanishes().at(180).seenBy(SceneFeed.ADSB);
    launchElsewhere(second);
    scene.north.declares(AIRFIELD, first);

    mustSoundAMinuteAhead(first, second, "^PROXIMITY .*PEDRO1.*PEDRO2");
  }

  /** HIP1 and HIP2. */
  @Test
  void ourLateHelicopterArrivesWhereAnotherOfOursIsActivatedAndParked() {
    SceneAircraft first = arriving("HIP1");
    SceneAircraft second = departing("HIP2");
    launchElsewhere(first);
    scene.north.launches(AIRFIELD, second);

    mustSoundAMinuteAhead(first, second, "^PROXIMITY .*HIP2.*HIP1");
  }

  /**
   * CANDID1 and HIP2. The pair becomes a threat only ten seconds before the loss, so it must sound
   * as soon as the warning of its entry into the airspace is listed.
   */
  @Test
  void ourTransportDescendsTowardsOurHelicopter() {
    SceneAircraft hip = scene.aircraft("HIP2", 0, 0).flies(225, 130, 3_500);
    SceneAircraft candid =
        scene.aircraft("CANDID1", -16, -16).flies(45, 270, 9_000).heightTo(1_000, 2_000);
    launchElsewhere(candid);
    scene.north.launches(circle(10).between(0, 5_000), hip);

    int lossS = hip.firstLossOfSeparationS(candid, END_S);
    int listedS = 0;
    while (!scene.listedKinds().contains(ItemKind.PROXIMITY) && listedS < lossS) {
      scene.playUntil(++listedS);
    }
    scene.mustHaveSounded(
        0, Math.min(listedS, lossS - 50), "^(PROXIMITY|PREDICTED_SEPARATION_LOSS) .*HIP2");
  }

  /** The prediction expects the descent to end at a level, and so raises its alert late. */
  @Test
  void ourOtherAircraftDescendsThroughTheLevelOfTheFlight() {
    scene.set("aircraft", Map.of("ours", List.of("HAWK2")));
    SceneAircraft hawk = scene.aircraft("HAWK1", 0, 0).flies(0, 120, 10_000);
    SceneAircraft other =
        scene.aircraft("HAWK2", 3, 0).flies(0, 120, 16_000).heightTo(5_000, 2_000);
    scene.north.launches(circle(30), hawk);

    mustSoundAMinuteAhead(hawk, other, "^PROXIMITY .*HAWK1.*HAWK2");
    scene.assertSounds(0, 120, "").hasSize(1);
  }

  /** FENCE91 and HIP81, which pass too far apart for a close pass. */
  @Test
  void jetCrossesTheAirspaceOfOurHelicopter() {
    SceneAircraft hip = scene.aircraft("HIP81", 0, 0).flies(0, 120, 5_500);
    SceneAircraft jet = scene.aircraft("FENCE91", -24, 3).flies(90, 420, 5_500);
    scene.north.launches(circle(12).between(0, 7_000), hip);

    mustSoundAMinuteAhead(hip, jet, "^(PROXIMITY|PREDICTED_SEPARATION_LOSS) .*HIP81.*FENCE91");
  }

  /** FLANK72 and HIP82, which never become a threat to each other. */
  @Test
  void ourJetClimbsPastOurHelicopter() {
    SceneAircraft hip = scene.aircraft("HIP82", 0, 0).flies(0, 120, 6_500);
    SceneAircraft jet =
        scene.aircraft("FLANK72", 3.5, 26).flies(180, 400, 1_500).heightTo(15_000, 1_800);
    launchElsewhere(jet);
    scene.north.launches(circle(15).between(0, 8_000), hip);

    mustSoundAMinuteAhead(hip, jet, "^(PROXIMITY|PREDICTED_SEPARATION_LOSS) .*HIP82");
  }
}
