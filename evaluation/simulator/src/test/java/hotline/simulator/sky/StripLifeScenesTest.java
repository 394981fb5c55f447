package hotline.simulator.sky;

import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.RADAR;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.NoticeRequest;
import hotline.api.request.StripRequest;
import hotline.api.view.NoticeStatus;
import hotline.api.view.StripViews.AircraftStrip;
import hotline.api.view.StripViews.StripState;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Scenes that take a strip through its life: take-off, landing, loss, restart and release. */
@GateTest
class StripLifeScenesTest extends OwnAircraftScenes {
  /** Adds a helicopter that lifts off, flies a circuit, and sinks below coverage at 130 s. */
  private SceneAircraft approachBelowCoverage(String callsign, double x) {
    var aircraft = scene.aircraft(callsign, x, 0).isParked();
    aircraft.at(10).onGround(false).speedTo(90).heightTo(2_000, 2_000).turns(3);
    return aircraft.at(70).heightTo(500, 800).at(130).vanishes();
  }

  private List<Long> numbers() {
    return strips().stream().map(AircraftStrip::number).toList();
  }

  private void acceptOffer(NoticeStatus expected) {
    AircraftStrip strip = strips().getFirst();
    assertThat(strip.offer()).isEqualTo(expected);
    scene.mustList("FLIGHT_STATE_DUE.*HAWK1");
    var flight = Objects.requireNonNull(strip.flight());
    scene.north.submits(new NoticeRequest.ChangeState(flight.entity(), expected, flight.version()));
    scene.playOneSecond();
    scene.assertListed("FLIGHT_STATE_DUE").isEmpty();
  }

  @Test
  void takeOffAndLandingEachOfferTheChangeOfTheFlight() {
    var ours = scene.aircraft("HAWK1", 0, 0).isParked();
    ours.at(10).onGround(false).speedTo(90).heightTo(1_000).at(40).heightTo(500, 1_000).speedTo(0);
    scene.north.declares(circle(20), ours.at(75).onGround(true));
    scene.playUntil(8);
    assertThat(strips()).extracting(AircraftStrip::state).containsExactly(StripState.EXPECTED);
    scene.playUntil(25);
    acceptOffer(NoticeStatus.ACTIVATED);
    scene.playUntil(90);
    acceptOffer(NoticeStatus.ENDED);
    assertThat(strips()).extracting(AircraftStrip::state).containsExactly(StripState.LANDED);
    scene.assertSounds().isEmpty();
  }

  @Test
  void endIsNotOfferedWhileAWingmanFlies() {
    var leader = scene.aircraft("HAWK1", 0, 0).flies(0, 130, 700).heightTo(500, 800);
    scene.north.launches(leader.at(15).onGround(true).speedTo(0), cruising("HAWK2", 10));
    scene.playUntil(60);
    assertThat(strips())
        .extracting(AircraftStrip::state)
        .containsExactly(StripState.AIRBORNE, StripState.LANDED);
    scene.assertListed("FLIGHT_STATE_DUE").isEmpty();
  }

  @Test
  void landedAircraftThatFliesAgainAfterItsFlightIsWarnedOfAKeepOut() {
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 60, 700).heightTo(500, 800).speedTo(0);
    ours.at(20)
        .onGround(true)
        .at(30)
        .vanishes()
        .at(150)
        .seenBy(ADSB)
        .at(160)
        .onGround(false)
        .speedTo(150)
        .heightTo(3_000);
    scene.north.launches(ours);
    scene.south.closes(circle(2).around(0, 6));
    scene.playUntil(40);
    scene.north.ends(ours);
    scene.playUntil(260);
    scene
        .assertSounds()
        .isNotEmpty()
        .allMatch(each -> each.second() > 160 && each.matches("PROXIMITY"));
  }

  @Test
  void lossAfterTheEndOfTheFlightSoundsAndSurvivesARestartUntilItIsReleased() {
    var ours = cruising("HAWK1", 0).at(40).vanishes();
    scene.north.launches(ours);
    scene.playUntil(20);
    scene.north.ends(ours);
    scene.playUntil(120);
    scene.mustHaveSoundedOnly("OWN_AIRCRAFT_LOST.*HAWK1");
    scene.restartNorth();
    scene.playUntil(140);
    scene.assertSounds(121, 140, "").hasSizeLessThan(2);
    scene.mustList("OWN_AIRCRAFT_LOST.*HAWK1");
    scene.north.submits(new StripRequest.Release(numbers(), "duty", "Ann"));
    scene.playUntil(145);
    scene.restartNorth();
    scene.playUntil(160);
    scene.assertListed("HAWK1").isEmpty();
    assertThat(scene.north.api().ownAircraft().stripReleases())
        .singleElement()
        .matches(each ->
            "Ann".equals(each.officer())
                && each.name().equals("HAWK1")
                && each.state() == StripState.NOT_SEEN);
  }

  @Test
  void endAndReleaseEndsTheWatchOverTheNamedAircraftOnly() {
    var leader = cruising("HAWK1", 0).at(40).vanishes();
    scene.north.launches(leader, cruising("HAWK2", 10).at(40).vanishes());
    scene.playUntil(20);
    String flight = scene.north.flightId(leader);
    List<Long> named = numbers().subList(0, 1);
    assertThat(
            scene
                .north
                .api()
                .submit(new StripRequest.EndAndRelease(flight, 7, numbers(), "duty", "Ann"))
                .done())
        .as("an outdated version")
        .isFalse();
    scene.north.submits(new StripRequest.EndAndRelease(flight, 1, named, "duty", "Ann"));
    scene.playUntil(130);
    assertThat(scene.north.api().ownAircraft().conformance()).isEmpty();
    scene.mustHaveSoundedOnly("OWN_AIRCRAFT_LOST.*HAWK2");
  }

  @Test
  void formationStaysSilentWhenItsFlightIsEnded() {
    var leader = cruising("HAWK1", 0);
    scene.north.launches(leader, cruising("HAWK2", 0.3));
    scene.playUntil(20);
    scene.north.ends(leader);
    scene.playUntil(80);
    scene.assertSounds().isEmpty();
  }

  @Test
  void formationThatLeavesItsBlockSoundsOnceButListsEachAircraft() {
    scene.north.launches(circle(3), cruising("HAWK1", 0), cruising("HAWK2", 0.5));
    scene.playUntil(70);
    scene.mustHaveSoundedOnly("OWN_AIRCRAFT_OFF_PLAN.*HAWK[12]");
    scene.assertListed("OWN_AIRCRAFT_OFF_PLAN").hasSize(2);
  }

  @Test
  void eachLossSoundsSeparately() {
    scene.north.launches(
        cruising("HAWK1", 0).at(20).vanishes(), cruising("HAWK2", 0.5).at(30).vanishes());
    scene.playUntil(100);
    scene.assertSounds(0, 100, "OWN_AIRCRAFT_LOST").hasSize(2);
  }

  @Test
  void lossDuringAnEmergencySoundsOnceMoreAndKeepsTheEmergencyListed() {
    scene.north.launches(approachBelowCoverage("HAWK1", 0).at(100).squawks("7700"));
    scene.playUntil(600);
    scene.mustHaveSoundedOnly("OWN_AIRCRAFT_EMERGENCY.*HAWK1", "OWN_AIRCRAFT_EMERGENCY.*HAWK1");
    scene.mustList("OWN_AIRCRAFT_EMERGENCY");
    scene.mustList("OWN_AIRCRAFT_LOST");
  }

  @Test
  void presumedLandingsAreSilentAndOnePressReleasesThem() {
    scene.north.launches(approachBelowCoverage("HAWK1", 0), approachBelowCoverage("HAWK2", 20));
    scene.playUntil(200);
    scene.assertSounds().isEmpty();
    scene.mustList("EXPECTED_LOSSES.*HAWK1, HAWK2");
    scene.north.submits(new StripRequest.ReleaseExpected("duty", "Ann"));
    scene.playOneSecond();
    scene.assertListed("EXPECTED_LOSSES").isEmpty();
    assertThat(scene.north.api().ownAircraft().stripReleases()).hasSize(2);
  }

  @Test
  void aircraftOfTheStandingListNeedsNoFlight() {
    scene.set("aircraft", Map.of("ours", List.of("HAWK1")));
    scene.agreeOnRiver();
    scene.aircraft("HAWK1", -7, 0).flies(90, 300, 15_000).at(100).squawks("7700");
    scene.playUntil(110);
    scene.mustHaveSounded(0, 84, "PROXIMITY.*HAWK1.*River");
    scene.mustHaveSounded(100, 110, "EMERGENCY");
    assertThat(scene.south.api().notices().notices(true)).isEmpty();
  }

  @Test
  void warningForTheLineOutlastsTheFlight() {
    scene.agreeOnRiver();
    var ours = scene.aircraft("HAWK1", -3, 0).flies(90, 300, 15_000);
    scene.north.launches(circle(19.5).around(-20, 0), ours);
    scene.playUntil(60);
    scene.north.ends(ours);
    scene.playUntil(90);
    scene.mustList("^PROXIMITY .*River");
    scene.mustNotHaveSounded(61, 90, "");
  }

  @Test
  void radarTrackIsFollowedAcrossARestartWithoutItsFlight() {
    var ours =
        cruising("HAWK1", 0).seenBy(RADAR).at(41).hasTrackNumber(3_002).at(120).squawks("7700");
    scene.north.launches(ours);
    scene.north.entersSquawk(ours);
    scene.playUntil(20);
    scene.north.ends(ours);
    scene.playUntil(40);
    scene.restartNorth();
    scene.playUntil(140);
    scene.mustHaveSoundedOnly("EMERGENCY");
  }

  @Test
  void withoutAFeedStripsStayExpectedAndCloseWithTheirFlight() {
    var leader = new SceneAircraft(1, "HAWK1", 0, 0);
    scene.north.launches(leader, new SceneAircraft(2, "HAWK2", 0, 0));
    scene.playUntil(90);
    assertThat(strips()).hasSize(2).allMatch(each -> each.state() == StripState.EXPECTED);
    scene.north.ends(leader);
    assertThat(strips()).isEmpty();
    scene.assertSounds().isEmpty();
  }
}
