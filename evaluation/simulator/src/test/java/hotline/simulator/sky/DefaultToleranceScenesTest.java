package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.TakeOffWords;
import hotline.api.view.NoticeStatus;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.PreciseRoutes;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Flies routes with the default tolerances, which consist of blocks and have no path. */
@LongTest
class DefaultToleranceScenesTest extends FollowedFlightScenes {
  private static final String OFF_PLAN = "^OWN_AIRCRAFT_OFF_PLAN";
  private static final String PROXIMITY = "^PROXIMITY";

  @BeforeEach
  void useTheDefaults() {
    scene.set(PreciseRoutes.SECTION, Map.of());
  }

  /** The intruder follows at the same level, where one turn would cost the separation. */
  @GateTest
  @ParameterizedTest
  @CsvSource({"0, true", "4, true", "0, false"})
  void ourCorridorIsQuietWhileItsAircraftIsSeen(double eastNm, boolean isSeen) {
    SceneAircraft hawk = cruising("HAWK1", eastNm);
    scene.aircraft("OTHER", 0, -9).flies(0, 300, 15_000);
    scene.north.launchesOnRoute(900, isSeen ? hawk : hawk.vanishes());
    scene.playUntil(120);

    assertThat(scene.sounds(PROXIMITY).isEmpty()).as("%s", scene.sounds("")).isEqualTo(isSeen);
  }

  /** Ours crosses the route 20 NM ahead of South's aircraft, which is a minute late. */
  @ParameterizedTest
  @CsvSource({
    "3, 0, 15000, true",
    "7, 0, 15000, false",
    "3, 180, 15000, false",
    "3, 0, 16000, false"
  })
  void southsCorridorIsQuietOnlyWhileAnAircraftFollowsIt(
      double eastNm, int track, int feet, boolean isQuiet) {
    scene.set("aircraft", Map.of("ours", List.of("HAWK1")));
    scene.reaching("HAWK1", 0, 35, 240, it -> it.flies(90, 300, 15_000));
    scene.reaching("CANDID1", eastNm, 15, 240, it -> it.flies(track, 300, feet));
    scene.north.declares(
        SceneArea.circle(10).around(-17, 35).between(14_000, 16_000).until(600),
        scene.aircraft("SPARE1", 90, 90).isParked().vanishes());
    scene.south.launchesOnRoute(900, scene.aircraft("CANDID1", 90, 0).isParked().vanishes());
    scene.playUntil(280);

    assertThat(scene.sounds(PROXIMITY + ".*South").isEmpty())
        .as("%s", scene.sounds(""))
        .isEqualTo(isQuiet);
  }

  @GateTest
  @ParameterizedTest
  @CsvSource({"14600, true", "15400, true", "16000, false"})
  void unseenAircraftIsProtectedAboveAndBelowItsLevel(int feet, boolean sounds) {
    scene.reaching("OTHER", 0, 10, 100, it -> it.flies(90, 300, feet));
    scene.north.launchesOnRoute(900, cruising("HAWK1", 0).vanishes());
    scene.playUntil(60);

    assertThat(scene.sounds(PROXIMITY).isEmpty()).isEqualTo(!sounds);
  }

  /** Nothing is disclosed, so only the recorded extents of South's flight are known. */
  @Test
  void ourAircraftJustBelowSouthsLevelSounds() {
    scene.set("aircraft", Map.of("ours", List.of("HAWK1")));
    scene.reaching("HAWK1", 0, 10, 100, it -> it.flies(90, 300, 14_700));
    scene.south.launchesOnRoute(900, cruising("CANDID1", 0).vanishes());
    scene.playUntil(60);

    scene.mustHaveSounded(0, 60, PROXIMITY + ".*South");
  }

  @ParameterizedTest
  @CsvSource({
    "FL060, 6300, false",
    "FL060, 7000, true",
    "6000 ft AMSL, 6900, false",
    "6000 ft AMSL, 11000, true"
  })
  void onlyAnAircraftOffItsLevelIsOffItsPlan(String level, int feet, boolean isOutside) {
    scene.aircraft("HAWK1", 0, 0).flies(0, 120, feet);
    activate(
        declareSortie(
            "%s [120 kt] to %s [%s]".formatted(BASE, SceneArea.place(0, 30).typedPlace(), level),
            0,
            false));
    scene.playUntil(40);

    assertThat(scene.sounds(OFF_PLAN).isEmpty()).isEqualTo(!isOutside);
  }

  /** The route has been flown for 40 minutes by the plan, so its margin is 8 minutes. */
  @ParameterizedTest
  @CsvSource({"4.9, 0, false", "0, 420, false", "-4.9, -420, false", "6, 0, true", "0, 780, true"})
  void onlyAnAircraftOutsideItsTolerancesIsOffItsPlan(double eastNm, int lateS, boolean isOutside) {
    scene.leaveStepsToOfficer();
    scene.aircraft("HAWK1", eastNm, 200 - lateS / 12.0).flies(0, 300, 15_000);
    String flight = declare(-2_400, 300, false);
    reportFlying(flight, "planned");
    scene.playUntil(60);

    assertThat(scene.sounds(OFF_PLAN).isEmpty()).as("%s", scene.sounds("")).isEqualTo(!isOutside);
    assertThat(lateFlights().isEmpty()).isEqualTo(lateS < 780);
  }

  /** The aircraft loses 25 s in each 100 s, and the margin gains 15 s in each 100 s by the plan. */
  @Test
  void nodeAmendsASlowFlightOnlyWhenItOutrunsItsMargin() {
    scene.aircraft("HAWK1", 0, 0).flies(0, 225, 15_000);
    String flight = declare(0, 150, false);
    scene.playUntil(800);
    assertThat(own(flight).version()).isOne();

    scene.playUntil(940);
    assertThat(own(flight).version()).isEqualTo(2);
    scene.assertSounds().isEmpty();
  }

  @GateTest
  @ParameterizedTest
  @CsvSource({"0, 1", "100, 1", "150, 2"})
  void takeOffIsAmendedOnlyBeyondItsMargin(int lateS, int version) {
    String flight = declare(70 - lateS, 100, false);
    scene.playUntil(70);
    reportFlying(flight, "now");
    scene.playUntil(80);

    assertThat(own(flight).version()).isEqualTo(version);
  }

  @ParameterizedTest
  @ValueSource(ints = {-600, 480})
  void southProtectsAFlightThatIsActivatedOffItsTimeAndNotAmended(int lateS) {
    SceneAircraft hawk =
        scene.reaching("HAWK1", 0, 0, 70, it -> it.flies(0, 300, 15_000)).vanishes();
    String flight = declare(70 - lateS, 100, false);
    scene.playUntil(70);
    reportFlying(flight, TakeOffWords.COPIED);
    scene.playUntil(80);

    assertThat(own(flight).version()).isOne();
    assertProtected(hawk, 190);
  }

  @Test
  void plainRouteIsEndedWhenItsAircraftHasLandedAtItsLastPoint() {
    lands(leavingAt("HAWK1", 0, 10), 10);
    String flight =
        declareSortie(
            BASE + " [180 kt] to " + SceneArea.place(0, 9).typedPlace() + " [FL000-FL040]",
            10,
            false);
    scene.playUntil(420);

    assertThat(stateAtSouth(flight)).isEqualTo(NoticeStatus.ENDED);
  }

  /** The track ends four minutes after the planned end, which is within the margin of five. */
  @Test
  void lossAtTheEndOfTheRouteIsExpectedWithinTheMargin() {
    scene.aircraft("HAWK1", 0, 95).flies(0, 300, 15_000).at(60).vanishes();
    reportFlying(declare(-1_380, 100, false), "planned");
    scene.playUntil(150);

    scene.mustList("^EXPECTED_LOSSES");
    scene.mustNotHaveSounded(0, 150, "LOST");
  }

  /** The route ends after 120 s, and its last volume after 258 s. */
  @ParameterizedTest
  @CsvSource({"110, false", "20, true"})
  void broadFlightMayLeaveItsLevelOnlyAtTheEndOfItsRoute(int leavesS, boolean sounds) {
    cruising("HAWK1", 0).at(leavesS).heightTo(10_000, 3_000).at(125).turns(3);
    activate(declare(0, 10, true));
    scene.playUntil(200);

    assertThat(scene.sounds(OFF_PLAN).isEmpty()).as("%s", scene.sounds("")).isEqualTo(!sounds);
  }

  @Test
  void trafficOverAStopIsNoIntruder() {
    lands(leavingAt("HAWK1", 0, 10), 10);
    scene.reaching("OTHER", 0, 9, 600, it -> it.flies(90, 180, 2_000));
    declareSortie(
        outboundTo(9) + ", land 500 ft, stay 15 min] to " + BASE + " [FL030, land 500 ft]",
        10,
        false);
    scene.playUntil(700);

    scene.assertSounds().isEmpty();
    scene.assertListed(PROXIMITY).isEmpty();
  }
}
