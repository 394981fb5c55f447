package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.FlightAttentionApi.LateFlight;
import hotline.api.request.NoticeRequest;
import hotline.api.view.NoticeStatus;
import hotline.testkit.GateTest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Checks flights against an aircraft that takes off at second 120, and that a feed shows for only a
 * part of its flight. It passes the crossing after 900 s.
 */
@GateTest
class LateTrackScenesTest extends CrossingScenes {
  @BeforeEach
  void offerInsteadOfFollowing() {
    scene.leaveStepsToOfficer();
  }

  @Test
  void delayOutlastsALostTrackAndARestart() {
    departing().at(150).vanishes();
    leaves(declare(0, 150, false));
    scene.playUntil(170);
    scene.restartNorth();
    scene.playUntil(180);

    assertProtectedAtItsRealTime();
  }

  @Test
  void aircraftThatIsSeenOnlyOnItsStandHasTheDelayOfItsTakeOff() {
    scene.aircraft("HAWK1", 0, 0).isParked().at(100).vanishes();
    leaves(declare(0, 150, false));
    scene.playUntil(180);

    assertProtectedAtItsRealTime();
  }

  @Test
  void aircraftThatIsSeenOnlyOnTheRunwayHeadingHasTheDelayOfItsTakeOff() {
    scene.aircraft("HAWK1", 0, 0).isParked().at(120).flies(200, 160, 15_000).at(145).vanishes();
    leaves(declare(0, 150, false));
    scene.playUntil(180);

    assertProtectedAtItsRealTime();
  }

  @Test
  void lateReportOfAPunctualAircraftInventsNoDelay() {
    scene.aircraft("HAWK1", 0, 0).flies(0, 300, 15_000).at(130).turnsTo(90, 3);
    String hawk = declare(0, 150, false);
    scene.playUntil(120);
    activate(hawk);
    scene.playUntil(360);
    assertThat(own(hawk).volumes().getFirst().start()).isBefore(scene.zero());

    assertThat(lateFlights()).isEmpty();
  }

  @Test
  void trackOfALateAircraftAgreesWithItsTakeOffAfterTheShift() {
    var _ = departing();
    String hawk = declare(0, 150, false);
    leaves(hawk);
    scene.playUntil(140);
    scene.north.submits(new NoticeRequest.Retime(hawk, lateFlights().getFirst().seconds(), null));
    scene.restartNorth();
    scene.playUntil(170);

    assertThat(lateFlights()).isEmpty();
    scene.mustNotHaveSounded(0, 170, "LATE_FLIGHT");
  }

  private SceneAircraft departing() {
    return scene.aircraft("HAWK1", 0, 0).isParked().at(120).flies(0, 300, 15_000);
  }

  private void leaves(String flight) {
    // The node does not amend a flight that is first reported off its plan.
    scene.playUntil(120);
    scene.north.submits(new NoticeRequest.ChangeState(flight, NoticeStatus.NONCONFORMING));
    activate(flight);
  }

  private void assertProtectedAtItsRealTime() {
    assertThat(lateFlights()).extracting(LateFlight::seconds).containsExactly(120L);
    assertThat(
            scene
                .north
                .api()
                .flightChecks()
                .checkFlight(flight("NEXT1", "FL150", 720, 90))
                .ownFlights())
        .hasSize(1);
  }
}
