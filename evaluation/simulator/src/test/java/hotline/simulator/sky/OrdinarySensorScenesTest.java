package hotline.simulator.sky;

import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;
import static hotline.simulator.sky.SceneFeed.SLOW_RADAR;
import static hotline.simulator.sky.SceneFeed.SOUTH;

import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

/** Dangers of ordinary flying under jamming, or in the cover of a radar alone. */
@GateTest
class OrdinarySensorScenesTest extends TwoPartyScenes {
  /** A fighter without a transponder overtakes our drone from behind at 180 s. */
  @Test
  void primaryOnlyFighterRunsDownOurDrone() {
    var ours = meeting("REAPER1", 180, a -> a.flies(45, 170, 18_000).seenBy(ADSB, RADAR));
    meeting(
        "BEAR1", 180, a -> a.flies(45, 420, 18_000).seenBy(RADAR).squawks("").sendsHeight(false));
    scene.north.launches(circle(30).between(17_000, 19_000), ours);
    mustSound(40, 150, ALERT);
  }

  /** Our jet flies with ADS-B off, and is known by its squawk. The collision is at 160 s. */
  @Test
  void ourRadarOnlyJetCrossesAReportedJet() {
    var ours = meeting("VIPER1", 160, a -> a.flies(90, 450, 16_000).seenBy(RADAR));
    var theirs = meeting("BEAR1", 160, a -> a.flies(0, 450, 16_000).seenBy(SOUTH));
    scene.north.launches(circle(30).between(15_000, 17_000), ours);
    scene.north.entersSquawk(ours);
    scene.south.launches(elsewhere(), theirs);
    mustSound(20, 130, ALERT);
  }

  /** Jamming takes both positions from 80 s, and our radar shows both. They meet at 200 s. */
  @Test
  void jammingOfBothSidesUnderRadarCover() {
    var ours =
        meeting(
            "HAWK1",
            200,
            a -> a.flies(0, 300, 14_000).seenBy(ADSB, RADAR).at(80).sendsPosition(false));
    var theirs =
        meeting(
            "BEAR1",
            200,
            a -> a.flies(250, 380, 14_000).seenBy(SOUTH, RADAR).at(80).sendsPosition(false));
    scene.north.launches(circle(30).between(13_000, 15_000), ours);
    scene.south.launches(elsewhere(), theirs);
    mustSound(60, 170, ALERT);
  }

  /** South's position loses its integrity 100 s before the collision at 200 s. */
  @Test
  void reportedJetIsJammedOnItsWayToOurs() {
    var ours = meeting("HAWK1", 200, a -> a.flies(0, 300, 14_000));
    var theirs =
        meeting(
            "BEAR1", 200, a -> a.flies(180, 380, 14_000).seenBy(SOUTH).at(100).hasIntegrity(false));
    scene.north.launches(circle(18).between(13_000, 15_000), ours);
    scene.south.launches(elsewhere(), theirs);
    mustSound(100, 170, "REPORTED_CONTACT_LOST.*HAWK1");
  }

  /** Both parties happen to use one code, and only a radar shows them. They meet at 180 s. */
  @Test
  void southsJetWithOurSquawkMeetsOursInRadar() {
    var ours = meeting("VIPER1", 180, a -> a.flies(0, 400, 17_000).seenBy(RADAR).squawks("4321"));
    meeting(
        "BEAR1",
        180,
        a -> a.flies(220, 400, 17_000).squawks("4321").vanishes().at(40).seenBy(RADAR));
    scene.north.launches(circle(25).between(16_000, 18_000), ours);
    scene.north.entersSquawk(ours);
    mustSound(40, 150, ALERT);
  }

  /** Our flight is declared but not activated. South's jet is jammed 150 s before they meet. */
  @Test
  void southsJetIsJammedWhileOursFliesWithoutActivation() {
    var ours = meeting("HAWK1", 240, a -> a.flies(0, 200, 9_000));
    var theirs =
        meeting(
            "BEAR1", 240, a -> a.flies(150, 400, 9_000).seenBy(SOUTH).at(90).hasIntegrity(false));
    scene.north.declares(circle(14).between(8_000, 10_000).around(0, -6), ours);
    scene.south.launches(elsewhere(), theirs);
    mustSound(90, 210, "REPORTED_CONTACT_LOST.*HAWK1");
  }

  /** A slow radar misses every third scan of South's jet, which meets ours at 200 s. */
  @Test
  void jetInASlowRadarThatMissesScans() {
    standingList("HAWK1");
    meeting("HAWK1", 200, a -> a.flies(0, 250, 12_000));
    meeting(
        "BEAR1",
        200,
        a -> {
          a.flies(90, 420, 12_000).seenBy(SLOW_RADAR).at(120).turnsTo(180, 3);
          for (int s = 14; s < 200; s += 36) {
            a.at(s).vanishes().at(s + 4).seenBy(SLOW_RADAR);
          }
        });
    mustSound(100, 170, ALERT);
  }

  /** Our radar-only jet is told to change its code, and is renumbered. A primary track meets it. */
  @Test
  void ourJetChangesCodeAndNumberAndMeetsAPrimaryTrack() {
    var ours =
        meeting(
            "VIPER1",
            200,
            a -> a.flies(0, 350, 15_000).seenBy(RADAR).at(145).squawks("4411").hasTrackNumber(77));
    meeting(
        "BEAR1",
        200,
        a ->
            a.flies(270, 400, 15_000)
                .squawks("")
                .sendsHeight(false)
                .vanishes()
                .at(147)
                .seenBy(RADAR));
    scene.north.launches(circle(30).between(14_000, 16_000), ours);
    scene.north.entersSquawk(ours);
    mustSound(145, 175, ALERT);
  }

  /** A helicopter hovers at 5,000 ft, and only a radar shows it. */
  @Test
  void hoverThatOnlyARadarShowsSounds() {
    standingList("HAWK1");
    meeting("HAWK1", 160, a -> a.flies(0, 250, 5_000));
    meeting("HIP1", 160, a -> a.flies(90, 15, 5_000).seenBy(RADAR));
    mustSound(1, 130, ALERT);
  }
}
