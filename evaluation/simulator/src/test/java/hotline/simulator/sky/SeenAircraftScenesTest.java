package hotline.simulator.sky;

import static hotline.simulator.sky.SceneArea.circle;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.request.NoticeRequest.ChangeInFlight;
import hotline.api.request.TakeOffChoice;
import hotline.api.request.TrafficRequest;
import hotline.api.view.NoticeStatus;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import java.util.List;
import java.util.function.Consumer;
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

  /** Checks a change and accepts it despite any conflict. Returns false if it is refused. */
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

  private SceneAircraft member(String callsign, double x, double y) {
    return scene.aircraft(callsign, x, y).flies(0, 120, 10_000);
  }

  /** Adds an intruder that passes over the origin, and descends towards a place 20 NM east. */
  private SceneAircraft crossingEast() {
    return scene.aircraft("OTHER", 0, 3).flies(80, 300, 13_000).at(150).heightTo(10_000);
  }

  /** What happens before the intruder reaches the second aircraft of a flight. */
  enum FirstPass {
    OVER_THE_WINGMAN,
    WITH_AN_ALERT,
    BEFORE_A_RESTART,
    OVER_A_BROAD_FLIGHT,
    OVER_A_MEMBER_THAT_LEAVES_THE_FLIGHT,
    OVER_A_MEMBER_THAT_LANDS
  }

  @ParameterizedTest
  @EnumSource
  void intruderSoundsForTheSecondAircraftThatItReaches(FirstPass pass) {
    SceneAircraft hawk = member("HAWK1", -20, 0);
    boolean isReversed = pass == FirstPass.OVER_THE_WINGMAN;
    SceneAircraft two = member("HAWK2", isReversed ? 20 : 0, 0);
    SceneAircraft three = member("HAWK3", isReversed ? 0 : 20, 0);
    SceneAircraft other = crossingEast();
    switch (pass) {
      case WITH_AN_ALERT -> other.at(0).flies(80, 300, 10_000).heightTo(13_000);
      case OVER_A_BROAD_FLIGHT -> scene.set("disclosure", "broad");
      case OVER_A_MEMBER_THAT_LANDS ->
          two.flies(0, 60, 8_000).heightTo(500, 8_000).at(58).onGround(true).speedTo(0, 20);
      default -> {}
    }
    scene.north.launches(circle(40), hawk, two, three);
    scene.playUntil(60);
    switch (pass) {
      case BEFORE_A_RESTART -> scene.restartNorth();
      case OVER_A_MEMBER_THAT_LEAVES_THE_FLIGHT ->
          scene.north.submits(
              new TrafficRequest.FlownBy(
                  scene.north.flightId(hawk), "HAWK1", null, null, null, List.of("HAWK3")));
      default -> {}
    }
    SceneAircraft second = isReversed ? two : three;
    int lossS = second.firstLossOfSeparationS(other, 600);
    scene.playUntil(lossS - 60);
    scene.mustHaveSounded(55, lossS - 60, TRAFFIC + ".*OTHER");
  }

  @Test
  void wingmanThatSplitsOffSoundsForAnIntruderThatHasSoundedForTheFormation() {
    SceneAircraft hawk = member("HAWK1", 0, 0);
    SceneAircraft wingman = member("HAWK2", 0.5, 0).turnsTo(90, 6).speedTo(300);
    SceneAircraft other = scene.aircraft("OTHER", 7, 2).flies(90, 200, 13_000);
    other.at(90).heightTo(10_000);
    scene.north.launches(circle(40), hawk, wingman);
    mustSoundAhead(wingman, other, 0, 60);
  }

  /** How a formation flies while an intruder stays 3,000 ft above it, and 3 NM to its right. */
  enum Formation {
    CLOSE,
    SPLITS_AWAY_FROM_THE_INTRUDER,
    JOINS
  }

  @ParameterizedTest
  @EnumSource
  void intruderThatComesNoNearerToAFormationSoundsOnce(Formation formation) {
    SceneAircraft hawk = member("HAWK1", 0, 0);
    SceneAircraft wingman = member("HAWK2", formation == Formation.JOINS ? 6 : -1, 0);
    switch (formation) {
      case SPLITS_AWAY_FROM_THE_INTRUDER -> wingman.turnsTo(270, -6).speedTo(240);
      case JOINS -> wingman.driftsEast(-100);
      case CLOSE -> {}
    }
    var _ = abeam(13_000);
    scene.north.launches(circle(30), hawk, wingman);
    scene.playUntil(85);

    scene.assertSounds(0, 85, TRAFFIC).hasSize(1);
  }

  @Test
  void intruderThatOvertakesAFormationInTrailSoundsOnce() {
    var _ = scene.aircraft("OTHER", 1, -22).flies(0, 420, 13_000);
    scene.north.launches(
        circle(40),
        member("HAWK1", 0, 0),
        member("HAWK2", 0, -3),
        member("HAWK3", 0, -6),
        member("HAWK4", 0, -9));
    scene.playUntil(70);

    scene.assertSounds(0, 70, TRAFFIC).hasSize(1);
  }

  /** The intruder orbits just outside the block, and HAWK1 is out of its reach on the first lap. */
  @ParameterizedTest
  @ValueSource(doubles = {12.5, 14})
  void orbitingIntruderSoundsOnTheFirstLapWithinReach(double eastNm) {
    SceneAircraft hawk = scene.aircraft("HAWK1", -4, 0).flies(90, 180, 10_000).at(250).turns(3);
    SceneAircraft other = scene.aircraft("OTHER", eastNm, 0).flies(180, 180, 13_000).turns(3);
    other.at(220).heightTo(10_000);
    scene.north.launches(circle(10), hawk);
    mustSoundAhead(hawk, other, 0, 60);
  }

  /** Lets HAWK1 climb 3,000 ft above its level, and reports it as off its plan at 40 s. */
  private String deviateInLevel(String level, int feet, Consumer<SceneAircraft> script) {
    script.accept(scene.aircraft("HAWK1", 0, 0).flies(0, 180, feet).heightTo(feet + 3_000, 6_000));
    String flight = launchNorthbound(level);
    scene.playUntil(40);
    scene.north.submits(new NoticeRequest.ChangeState(flight, NoticeStatus.NONCONFORMING));
    return flight;
  }

  private void mustBeProtectedOrOffPlan(String flight, int feet) {
    scene.playUntil(85);
    SceneArea ahead =
        circle(0.3).around(0, 10).between(feet - 100, feet + 100).from(198).until(202);
    boolean isProtected = !southChecks(ahead).preview().conflicts().isEmpty();
    assertThat(isProtected || stateAtSouth(flight) == NoticeStatus.NONCONFORMING).isTrue();
  }

  /** The altitude report fails at 28 s, and HAWK1 climbs on to FL160. */
  @ParameterizedTest
  @EnumSource(names = {"AS_FLOWN", "DIVERT"})
  void changeAfterTheAltitudeHasFailedInAClimbLeavesNoLevelUnprotected(FlightChange kind) {
    String flight =
        deviateInLevel("FL100", 10_000, it -> it.at(28).sendsHeight(false).heightTo(16_000));
    String place = kind == FlightChange.DIVERT ? SceneArea.place(0, 80).typedPlace() : null;
    boolean _ = make(new ChangeInFlight(flight, kind, null, null, null, place));
    mustBeProtectedOrOffPlan(flight, 16_000);
  }

  @Test
  void flightThatWasPlannedAboveSeaLevelIsDeclaredAtItsRealLevel() {
    String flight = deviateInLevel("4000 ft AMSL", 4_000, _ -> {});
    boolean _ = make(new ChangeInFlight(flight, FlightChange.AS_FLOWN));
    mustBeProtectedOrOffPlan(flight, 7_000);
  }

  @Test
  void flightIsDeclaredAsFlownOnceItsAltitudeReturns() {
    String flight =
        deviateInLevel("FL100", 10_000, it -> it.at(5).sendsHeight(false).at(50).sendsHeight(true));
    assertThat(make(new ChangeInFlight(flight, FlightChange.AS_FLOWN))).isFalse();
    scene.playUntil(60);

    assertThat(make(new ChangeInFlight(flight, FlightChange.AS_FLOWN))).isTrue();
    mustBeProtectedOrOffPlan(flight, 13_000);
  }

  @Test
  void answerIsNotAcceptedOnceTheAltitudeHasFailed() {
    String flight = deviateInLevel("FL100", 10_000, it -> it.at(43).sendsHeight(false));
    scene.north.submits(new ChangeInFlight(flight, FlightChange.AS_FLOWN));
    scene.playUntil(80);

    var press = new NoticeRequest.AcceptTakeOff(flight, TakeOffChoice.NOW, null);
    assertThat(scene.north.api().submit(press).done()).isFalse();
  }
}
