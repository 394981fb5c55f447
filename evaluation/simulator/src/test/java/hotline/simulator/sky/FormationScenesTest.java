package hotline.simulator.sky;

import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;
import static hotline.simulator.sky.SceneFeed.SECOND_RADAR;

import hotline.api.request.PointRequest;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Scenes in which our formations land, park, depart and join, before both the main watch and the
 * backstop. Their strip lies at the origin at 500 ft, and is not in the atlas.
 */
@GateTest
class FormationScenesTest extends TwoPartyScenes {
  private static final int TOUCHDOWN_S = 40;
  private static final int TANKERS = 10;

  @BeforeEach
  void countTheBackstopsSoundsToo() {
    scene.includeBackstop();
  }

  private static SceneFeed[] feeds(boolean hasRadar) {
    return hasRadar ? new SceneFeed[] {ADSB, RADAR} : new SceneFeed[] {ADSB};
  }

  private void launch(int count, IntFunction<SceneAircraft> member) {
    List<SceneAircraft> all = IntStream.range(0, count).mapToObj(member).toList();
    scene.north.launches(all.getFirst(), all.stream().skip(1).toArray(SceneAircraft[]::new));
  }

  /**
   * Adds an aircraft that touches down at the origin 15 s after the one before it. It taxis on, and
   * stops 75 s after its touchdown, just behind that one.
   */
  private SceneAircraft landing(String callsign, int index, boolean hasRadar) {
    int downS = TOUCHDOWN_S + 15 * index;
    var aircraft =
        scene.reaching(
            callsign,
            0,
            0,
            downS,
            a -> a.flies(0, 140, 500 + 12.5 * downS).heightTo(500, 750).seenBy(feeds(hasRadar)));
    return aircraft.at(downS).onGround(true).speedTo(15, 4).at(downS + 72 - 4 * index).speedTo(0);
  }

  private static SceneAircraft takesOff(SceneAircraft aircraft, int rollS) {
    return aircraft.at(rollS).speedTo(250, 6).at(rollS + 24).onGround(false).heightTo(4_000);
  }

  @ParameterizedTest
  @CsvSource({"2, false", "4, false", "4, true"})
  void formationLandsParksAndTakesOffAgainInSilence(int count, boolean hasRadar) {
    launch(count, i -> takesOff(landing("HAWK" + (i + 1), i, hasRadar), 170 + 10 * i));
    soundsAtMost(0, 260);
  }

  /** The last aircraft departs first, and so rolls past the three that are parked. */
  @Test
  void departurePastParkedMembersAfterARestartIsSilent() {
    launch(
        4,
        i -> {
          var parked = scene.aircraft("HAWK" + (i + 1), 0.03, 0.35 * i).isParked();
          return i == 0 ? takesOff(parked.at(25).speedTo(15), 45) : parked;
        });
    scene.playUntil(20);
    scene.restartNorth();
    soundsAtMost(0, 100);
  }

  @Test
  void restartWhileTheFormationTaxisInAndParksIsSilent() {
    launch(4, i -> landing("HAWK" + (i + 1), i, false));
    scene.playUntil(125);
    scene.restartNorth();
    soundsAtMost(0, 190);
  }

  @Test
  void taxiingPastEachOtherAndAVisitorIsSilent() {
    scene.aircraft("VISITOR", 0.02, 0.2).isParked();
    launch(
        2,
        i ->
            scene
                .aircraft("HAWK" + (i + 1), 0.02 * i, 0.5 * i)
                .isParked()
                .flies(180 * i, 0, 500)
                .at(10)
                .speedTo(20));
    soundsAtMost(0, 70);
  }

  /** The second helicopter follows 15 s behind, and lands 40 m beside the first. */
  @ParameterizedTest
  @CsvSource({"true, false", "true, true", "false, false"})
  void helicoptersLandSideBySideInSilence(boolean setsFlag, boolean hasRadar) {
    launch(
        2,
        i -> {
          int downS = 80 + 15 * i;
          return scene.reaching(
              "HELI" + (i + 1),
              0.02 * i,
              0,
              downS,
              a -> {
                a.flies(0, 80, 1_000).seenBy(feeds(hasRadar)).at(downS - 60).heightTo(500, 500);
                a.at(downS - 45).speedTo(0, 2).at(downS).onGround(setsFlag);
              });
        });
    soundsAtMost(0, 120);
  }

  /** A pair runs in 1,000 ft above its landed leader, breaks at an interval of 5 s, and slows. */
  @Test
  void breakOverAParkedMemberIsSilent() {
    launch(
        3,
        i -> {
          if (i == 0) {
            return landing("HAWK1", 0, false);
          }
          var jet =
              scene.reaching("HAWK" + (i + 1), 0.03 * i, 0.8, 125, a -> a.flies(0, 320, 1_500));
          return jet.at(122 + 5 * i).turnsTo(180, -10).speedTo(190, 6);
        });
    soundsAtMost(0, 180);
  }

  /** The wingman turns away, flies a mile abeam, and then cuts back in at a closure of 40 kt. */
  @Test
  void rejoinAfterABreakIsSilent() {
    var leader = scene.aircraft("HAWK1", 0, 0).flies(0, 240, 9_000);
    var wingman = scene.aircraft("HAWK2", 0.05, -0.05).flies(0, 240, 8_950);
    wingman.at(10).turnsTo(45, 9).at(30).turnsTo(0, -9).at(50).speedTo(255).turnsTo(351, -3);
    wingman.at(135).turnsTo(0, 3).speedTo(240);
    scene.north.launches(leader, wingman);
    soundsAtMost(0, 160);
  }

  /**
   * The receiver starts 1,000 ft below and 2 NM behind, and overtakes by 40 kt until it is there.
   */
  @ParameterizedTest
  @CsvSource({"300, true", "220, false", "110, true"})
  void memberJoinsItsTankerInSilence(int knots, boolean hasRadar) {
    var tanker = scene.aircraft("SHELL1", 0, 0).flies(0, knots, 12_000).seenBy(feeds(hasRadar));
    var receiver =
        scene.aircraft("VIPER1", 0, -2).flies(0, knots + 40, 11_000).seenBy(feeds(hasRadar));
    receiver.at(110).heightTo(11_950, 1_000).at(174).speedTo(knots);
    scene.north.launches(tanker, receiver);
    soundsAtMost(0, 200);
  }

  /** Which feeds show the aircraft after ADS-B has identified them. */
  enum Cover {
    ONE_RADAR,
    ADSB_AND_RADAR,
    ADSB_AND_TWO_RADARS
  }

  /**
   * Launches tankers that are 10 NM apart, so that each has other radar errors, and returns their
   * receivers. Each receiver climbs late from 1,000 ft below, and reaches its tanker at 126 s.
   */
  private List<SceneAircraft> launchReceivers(Cover cover, int overtakeKnots) {
    SceneFeed[] feeds =
        switch (cover) {
          case ONE_RADAR -> new SceneFeed[] {RADAR};
          case ADSB_AND_RADAR -> new SceneFeed[] {ADSB, RADAR};
          case ADSB_AND_TWO_RADARS -> new SceneFeed[] {ADSB, RADAR, SECOND_RADAR};
        };
    List<SceneAircraft> receivers = new ArrayList<>();
    for (int i = 0; i < TANKERS; i++) {
      var tanker = scene.aircraft("SHELL" + i, 10 * i - 45, 0).flies(0, 280, 25_000);
      var receiver =
          scene
              .aircraft("VIPER" + i, 10 * i - 45, -overtakeKnots * 126 / 3_600.0)
              .flies(0, 280 + overtakeKnots, 24_000);
      tanker.hasNoiseSeed(7_919L * i + 1).seenBy(ADSB, RADAR).at(20).seenBy(feeds);
      receiver.hasNoiseSeed(104_729L * i + 5).seenBy(ADSB, RADAR).at(20).seenBy(feeds);
      receivers.add(receiver.at(70).heightTo(24_950, 2_000));
      scene.north.launches(SceneArea.circle(80), tanker, receiver);
    }
    return receivers;
  }

  /** Single scans of a radar show these joins at more than 50 kt. */
  @ParameterizedTest
  @EnumSource
  void radarScatterDoesNotSoundInAJoinFromBelow(Cover cover) {
    launchReceivers(cover, 40).forEach(each -> each.at(120).speedTo(280));
    soundsAtMost(0, 140);
  }

  @ParameterizedTest
  @EnumSource
  void receiverThatOverrunsItsTankerSoundsDespiteRadarScatter(Cover cover) {
    var _ = launchReceivers(cover, 65);
    for (int i = 0; i < TANKERS; i++) {
      String pair = " (SHELL%1$d.*VIPER%1$d|VIPER%1$d.*SHELL%1$d)".formatted(i);
      mustSound(1, 101, "(SEPARATION_LOSS|BACKSTOP)" + pair);
      // The main watch must find it too, at the latest one scan later.
      mustSound(1, 105, "SEPARATION_LOSS" + pair);
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 370", "25, 300", "180, 300"})
  void membersOnACollisionCourseSound(int track, int knots) {
    scene.north.launches(
        meeting("HAWK1", 70, a -> a.flies(0, 300, 12_000)),
        meeting("HAWK2", 70, a -> a.flies(track, knots, 12_000)));
    mustSound(1, 45, "(SEPARATION_LOSS|BACKSTOP) (HAWK1.*HAWK2|HAWK2.*HAWK1)");
  }

  /** Both descend as if to land, but far above the ground, and the second is 70 kt faster. */
  @Test
  void memberThatOverrunsItsLeaderInADescentSounds() {
    scene.north.launches(
        meeting("HAWK1", 70, a -> a.flies(0, 110, 5_000).heightTo(2_000, 700)),
        meeting("HAWK2", 70, a -> a.flies(0, 180, 5_000).heightTo(2_000, 700)));
    mustSound(1, 45, "BACKSTOP (HAWK1.*HAWK2|HAWK2.*HAWK1)");
  }

  /** A stranger lands towards our parked aircraft, which would sound at any other landing site. */
  @Test
  void visitorLandsAtANamedBaseInSilence() {
    String position = SceneArea.place(0, 0.5).typedPlace();
    scene.set("bases", Map.of("strip", Map.of("position", position, "elevation", "500 ft")));
    standingList("HAWK1");
    scene.aircraft("HAWK1", 0.03, 0.1).isParked().seenBy(ADSB, RADAR);
    landing("VISITOR", 0, false);
    soundsAtMost(0, 70);
  }

  @Test
  void visitorLandsInSilenceAtAPointThatHasJustBeenMarked() {
    standingList("HAWK1");
    scene.aircraft("HAWK1", 0.03, 0.1).isParked().seenBy(ADSB, RADAR);
    landing("VISITOR", 0, false);
    String position = SceneArea.place(0, 0.5).typedPlace();
    var _ = scene.north.api().submit(new PointRequest.Save("Strip", position, true, "500 ft"));
    soundsAtMost(0, 70);
  }
}
