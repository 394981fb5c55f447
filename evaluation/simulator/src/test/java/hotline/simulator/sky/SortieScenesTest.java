package hotline.simulator.sky;

import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;

import hotline.testkit.GateTest;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenes of routine flying, which must make few sounds or none. */
@GateTest
class SortieScenesTest {
  @AutoClose private final Scene scene = new Scene();

  @BeforeEach
  void countTheBackstopsSoundsToo() {
    scene.includeBackstop();
  }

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

  @Test
  void sortieThatIsEndedAfterShutdownIsSilent() {
    var ours = circuit("HAWK1", 0, 0, ADSB, ADSB, RADAR);
    scene.north.launches(ours);
    scene.playUntil(460);
    scene.north.ends(ours);
    scene.playUntil(530);
    scene.assertSounds().isEmpty();
  }

  @Test
  void sortieFromAnAirfieldBelowCoverageSoundsAtMostOnce() {
    scene.north.launches(circuit("HAWK1", 0, 0, null, ADSB, RADAR));
    scene.playUntil(530);
    scene.assertSounds().hasSizeLessThanOrEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4})
  void membersThatFlyACircuitInTrailAreSilent(int count) {
    SceneFeed[] feeds = count < 4 ? new SceneFeed[] {ADSB, RADAR} : new SceneFeed[] {ADSB};
    scene.north.launches(
        circuit("HAWK1", 0, 0, ADSB, feeds),
        IntStream.range(1, count)
            .mapToObj(i -> circuit("HAWK" + (i + 1), 15 * i, 0.04 * i / count, ADSB, feeds))
            .toArray(SceneAircraft[]::new));
    scene.playUntil(550);
    scene.assertSounds().isEmpty();
  }

  @Test
  void twoFlightsOnOneRunwaySoundAtMostOnce() {
    scene.north.launches(circuit("HAWK1", 0, 0, ADSB, ADSB));
    scene.north.launches(circuit("HAWK2", 60, 0.02, ADSB, ADSB));
    scene.playUntil(530);
    scene.assertSounds().hasSizeLessThanOrEqualTo(1);
  }

  @Test
  void rejoinSoundsAtMostOnce() {
    var wingman = scene.aircraft("HAWK2", 0.1, -4).flies(0, 300, 21_000);
    wingman.at(10).speedTo(390).at(70).heightTo(21_900, 1_000).at(150).speedTo(300, 2);
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 300, 22_000), wingman);
    scene.playUntil(260);
    scene.assertSounds().hasSizeLessThanOrEqualTo(1);
  }

  @Test
  void tacticalTurnsAreSilent() {
    var leader = scene.aircraft("HAWK1", 0, 0).flies(0, 400, 20_000);
    var wingman = scene.aircraft("HAWK2", 1, 0).flies(0, 400, 20_400);
    leader.at(40).turnsTo(90, 8).at(139).turnsTo(180, 8).at(220).turnsTo(270, 8);
    wingman.at(49).turnsTo(90, 8).at(130).turnsTo(180, 8).at(229).turnsTo(270, 8);
    scene.north.launches(leader, wingman);
    scene.playUntil(330);
    scene.assertSounds().isEmpty();
  }

  @Test
  void orbitBesideTheLineSoundsOnceUntilTheAircraftRollsOutTowardsIt() {
    scene.agreeOnRiver();
    var drone = scene.aircraft("HAWK1", -2.9, 0).flies(0, 180, 18_000).turns(3).at(390).turns(0);
    scene.north.launches(circle(1.8).around(-2, 0), drone);
    scene.playUntil(450);
    scene.assertSounds(0, 390, "").hasSize(1);
    scene.mustHaveSounded(0, 390, "PROXIMITY .*HAWK1.*River");
    scene.assertSounds(391, 412, "PROXIMITY .*HAWK1.*River").hasSize(1);
    scene.assertSounds(425, 450, "PROXIMITY .*HAWK1 has crossed River").hasSize(1);
  }

  @Test
  void orbitInAStrongWindIsSilent() {
    scene.north.launches(
        scene.aircraft("HAWK1", 0, 0).flies(60, 170, 27_000).turns(1.5).driftsEast(85));
    scene.playUntil(500);
    scene.assertSounds().isEmpty();
  }

  @Test
  void refuellingAsMembersIsSilent() {
    var tanker = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 22_000).seenBy(ADSB, RADAR);
    var receiver = scene.aircraft("HAWK2", 0, -2).flies(0, 340, 21_000).seenBy(ADSB, RADAR);
    receiver.at(110).heightTo(21_950, 1_000).at(174).speedTo(300);
    tanker.at(240).turnsTo(180, 1.5);
    receiver.at(240).turnsTo(180, 1.5);
    scene.north.launches(tanker, receiver);
    scene.playUntil(330);
    scene.assertSounds().isEmpty();
  }

  @Test
  void receiverThatSwitchesToStandbySoundsAtMostOnce() {
    var receiver = scene.aircraft("HAWK2", 0, -0.1).flies(0, 300, 21_950);
    receiver.at(40).vanishes().at(220).seenBy(ADSB).heightTo(23_500);
    scene.north.launches(scene.aircraft("HAWK1", 0, 0).flies(0, 300, 22_000), receiver);
    scene.playUntil(330);
    scene.assertSounds().hasSizeLessThanOrEqualTo(1);
  }

  @Test
  void orbitInATightBlockIsSilent() {
    scene.north.launches(
        circle(3),
        scene.aircraft("HAWK1", -1.6, 0).flies(0, 150, 18_000).turns(1.5).seenBy(ADSB, RADAR));
    scene.playUntil(500);
    scene.assertSounds().isEmpty();
  }
}
