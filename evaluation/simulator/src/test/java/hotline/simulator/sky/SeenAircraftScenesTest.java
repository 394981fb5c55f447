package hotline.simulator.sky;

import static hotline.simulator.sky.SceneArea.circle;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.NoticeRequest.ChangeInFlight;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.NoticeStatus;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a track of our aircraft silences no danger that the track cannot rule out. */
@LongTest
class SeenAircraftScenesTest extends FollowedFlightScenes {
  private static final String TRAFFIC = "^(PROXIMITY|(PREDICTED_)?SEPARATION_LOSS)";
  private static final String OVERDUE = "^OUT_OF_TIME_FLIGHT";

  private SceneAircraft patrolling() {
    return scene.aircraft("HAWK1", 0, 0).flies(0, 120, 10_000);
  }

  /** Adds an aircraft that flies 3 NM abeam of {@link #patrolling}. */
  private SceneAircraft abeam(int feet) {
    return scene.aircraft("OTHER", 3, 0).flies(0, 120, feet);
  }

  private void mustSoundAhead(SceneAircraft ours, SceneAircraft other, int fromS, int leadS) {
    int lossS = ours.firstLossOfSeparationS(other, 600);
    scene.playUntil(lossS);
    scene.mustHaveSounded(fromS, lossS - leadS, TRAFFIC);
  }

  @ParameterizedTest
  @CsvSource({"13500, 3000, 0", "13500, 0, 3000", "13500, 1500, 1500", "17000, 0, 3000"})
  void levelsBeginToConverge(int feet, int climbFpm, int descentFpm) {
    mustSoundAMinuteBeforeLevelsMeet(feet, climbFpm, descentFpm);
  }

  @GateTest
  @ParameterizedTest
  @CsvSource({"14500, 2000, 2000", "15000, 0, 6000"})
  void levelsBeginToConvergeQuickly(int feet, int climbFpm, int descentFpm) {
    mustSoundAMinuteBeforeLevelsMeet(feet, climbFpm, descentFpm);
  }

  private void mustSoundAMinuteBeforeLevelsMeet(int feet, int climbFpm, int descentFpm) {
    SceneAircraft hawk = patrolling().at(30).heightTo(20_000, climbFpm);
    SceneAircraft other = abeam(feet).at(30).heightTo(5_000, descentFpm);
    scene.north.launches(circle(30), hawk);
    mustSoundAhead(hawk, other, 0, 60);
  }

  @Test
  void intruderThatOnlyARadarShowsBeginsToDescend() {
    SceneAircraft hawk = patrolling();
    SceneAircraft other = abeam(14_500).seenBy(SceneFeed.RADAR).at(30).heightTo(10_000);
    scene.north.launches(circle(30), hawk);
    mustSoundAhead(hawk, other, 0, 60);
  }

  @Test
  void bothAircraftTurnTowardsEachOther() {
    SceneAircraft hawk = patrolling().speedTo(300, 50).at(30).turnsTo(90, 6);
    SceneAircraft other = scene.aircraft("OTHER", 14, 0).flies(0, 300, 10_000);
    other.at(30).turnsTo(270, -6);
    scene.north.launches(circle(30), hawk);
    mustSoundAhead(hawk, other, 0, 60);
  }

  @Test
  void ourHelicopterLeavesItsHoverTowardsASlowIntruder() {
    SceneAircraft hawk = scene.aircraft("HAWK1", 0, 0).flies(90, 0, 3_000).at(30).speedTo(130);
    SceneAircraft other = scene.aircraft("OTHER", 7, -1).flies(0, 80, 3_000);
    scene.north.launches(circle(30), hawk);
    mustSoundAhead(hawk, other, 0, 60);
  }

  @Test
  void intruderThatHasLeftOurReachSoundsWhenItReturns() {
    SceneAircraft hawk = patrolling();
    SceneAircraft other = abeam(13_500).at(5).heightTo(16_000).at(120).heightTo(10_000);
    scene.north.launches(circle(30), hawk);
    mustSoundAhead(hawk, other, 120, 60);
  }

  @ParameterizedTest
  @CsvSource({"13000, 2000", "14000, 3000"})
  void acknowledgedIntruderSoundsAgainWhenItDescends(int feet, int descentFpm) {
    SceneAircraft hawk = patrolling();
    SceneAircraft other = abeam(feet).at(130).heightTo(10_000, descentFpm);
    scene.north.launches(circle(30), hawk);
    mustSoundAhead(hawk, other, 130, 50);
  }

  /** The intruder first passes over the leader, unless the leader is 20 NM further west. */
  @GateTest
  @ParameterizedTest
  @ValueSource(ints = {-20, 0})
  void intruderDescendsOntoADistantWingman(int leaderEastNm) {
    SceneAircraft hawk = scene.aircraft("HAWK1", leaderEastNm, 0).flies(0, 120, 10_000);
    SceneAircraft wingman = scene.aircraft("HAWK2", 20, 0).flies(0, 120, 10_000);
    SceneAircraft other = scene.aircraft("OTHER", 0, 3).flies(80, 300, 13_000);
    other.at(150).heightTo(10_000);
    scene.north.launches(circle(40), hawk, wingman);
    mustSoundAhead(wingman, other, 30, 60);
  }

  @Test
  void secondIntruderComesWithinReach() {
    SceneAircraft hawk = patrolling();
    var _ = abeam(13_000);
    SceneAircraft second = scene.aircraft("SECOND", -3, 0).flies(0, 120, 4_000);
    second.at(20).heightTo(10_000);
    scene.north.launches(circle(30), hawk);
    mustSoundAhead(hawk, second, 20, 60);
  }

  /** What happens at the end of HAWK1's hop. */
  enum Arrival {
    WINGMAN_ORBITS,
    WINGMAN_IS_LOST,
    WINGMAN_IS_NEVER_SEEN,
    LEAVES_AGAIN,
    LEAVES_AGAIN_AND_IS_LOST,
    REAPPEARS_IN_THE_AIR,
    GOES_AROUND,
    RADAR_SHOWS_IT_FLYING,
    ALL_LAND
  }

  @ParameterizedTest
  @EnumSource
  void overdueFlightSoundsUnlessAllItsAircraftStayOnTheGround(Arrival arrival) {
    SceneAircraft hawk = leavingAt("HAWK1", 0, 10);
    lands(hawk, 10);
    String[] members = {"HAWK2"};
    switch (arrival) {
      case WINGMAN_ORBITS -> leavingAt("HAWK2", 0.3, 10).at(180).turns(3);
      case WINGMAN_IS_LOST -> leavingAt("HAWK2", 0.3, 10).at(150).vanishes();
      case WINGMAN_IS_NEVER_SEEN -> {}
      case ALL_LAND -> lands(leavingAt("HAWK2", 0.3, 10), 10);
      default -> members = new String[0];
    }
    switch (arrival) {
      case LEAVES_AGAIN -> liftsOff(hawk, 260);
      case LEAVES_AGAIN_AND_IS_LOST -> liftsOff(hawk, 230).at(255).vanishes();
      case REAPPEARS_IN_THE_AIR ->
          liftsOff(hawk.at(230).vanishes(), 260).at(310).seenBy(SceneFeed.ADSB);
      case GOES_AROUND -> liftsOff(hawk, 190);
      case RADAR_SHOWS_IT_FLYING ->
          leavingAt("HAWK1", 0, 10)
              .at(0)
              .seenBy(SceneFeed.RADAR)
              .squawks(hawk.squawk())
              .at(125)
              .heightTo(1_500)
              .at(180)
              .turns(3);
      default -> {}
    }
    String flight = declareSortie(HOP, 10, false, members);
    southDeclares(SceneArea.circle(3).around(0, 9).between(0, 4_000).from(900).until(1_200));
    scene.playUntil(10);
    reportFlying(flight, null);
    scene.playUntil(320);

    switch (arrival) {
      case ALL_LAND -> scene.assertSounds().isEmpty();
      // The node follows these tracks, so the flight is lengthened and does not become overdue.
      case WINGMAN_ORBITS, GOES_AROUND, RADAR_SHOWS_IT_FLYING ->
          scene.mustHaveSounded(190, 320, "^OWN_AIRCRAFT_OFF_PLAN");
      default -> scene.mustHaveSounded(300, 320, OVERDUE);
    }
  }

  private static SceneAircraft liftsOff(SceneAircraft aircraft, int second) {
    return aircraft.at(second).onGround(false).speedTo(90).heightTo(2_000).turns(3);
  }

  private String launchNorthbound(String level) {
    String legs =
        "%s [%s, 180 kt] to %s".formatted(BASE, level, SceneArea.place(0, 40).typedPlace());
    String flight = declareSortie(legs, 0, false);
    activate(flight);
    return flight;
  }

  /** Makes a change whatever its answer says, and returns whether the node has allowed it. */
  private boolean make(ChangeInFlight change) {
    var api = scene.north.api();
    if (!api.submit(change).done()) {
      return false;
    }
    long answer =
        requireNonNull(api.departures().takeOff(change.entity()).orElseThrow().answer()).id();
    scene.north.submits(
        new NoticeRequest.AcceptTakeOff(change.entity(), TakeOffChoice.NOW, answer));
    return true;
  }

  @ParameterizedTest
  @CsvSource({"2500 ft AMSL, 2500, true", "FL100, 10000, false"})
  void diversionProtectsAnAircraftWhoseHeightCannotBeConfirmed(
      String level, int feet, boolean sendsHeight) {
    SceneAircraft hawk = scene.aircraft("HAWK1", 0, 0).flies(0, 180, feet).sendsHeight(sendsHeight);
    hawk.at(75).turnsTo(92, 3);
    String flight = launchNorthbound(level);
    scene.playUntil(20);

    String place = SceneArea.place(60, 3).typedPlace();
    assertThat(make(new ChangeInFlight(flight, FlightChange.DIVERT, null, null, null, place)))
        .isTrue();

    assertProtected(hawk, 90);
    assertProtected(hawk, 240);
  }

  @Test
  void taxiingAircraftWithoutAHeightIsNotDeclaredAsFlown() {
    var _ = scene.aircraft("HAWK1", 0, 0).flies(0, 20, 500).sendsHeight(false);
    String flight = launchNorthbound("FL100");
    scene.playUntil(15);
    scene.north.submits(new NoticeRequest.ChangeState(flight, NoticeStatus.NONCONFORMING));

    assertThat(make(new ChangeInFlight(flight, FlightChange.AS_FLOWN))).isFalse();
  }

  /** HAWK1 climbs 3,000 ft above its level, and its altitude report may then fail. */
  @GateTest
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void levelDeviationEndsOnlyIfTheRealLevelIsDeclared(boolean sendsHeight) {
    SceneAircraft hawk =
        scene.aircraft("HAWK1", 0, 0).flies(0, 180, 10_000).heightTo(13_000, 6_000);
    hawk.at(45).sendsHeight(sendsHeight);
    String flight = launchNorthbound("FL100");
    scene.playUntil(40);
    scene.mustHaveSounded(0, 40, "^OWN_AIRCRAFT_OFF_PLAN");
    scene.north.submits(new NoticeRequest.ChangeState(flight, NoticeStatus.NONCONFORMING));
    scene.playUntil(90);

    boolean _ = make(new ChangeInFlight(flight, FlightChange.AS_FLOWN));
    scene.playUntil(95);

    boolean isProtected = !southChecks(hawk.blockAt(200)).preview().conflicts().isEmpty();
    assertThat(stateAtSouth(flight))
        .isEqualTo(isProtected ? NoticeStatus.ACTIVATED : NoticeStatus.NONCONFORMING);
  }
}
