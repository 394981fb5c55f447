package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.FlightAttentionApi.LateFlight;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Flies a route at another time than declared. */
@GateTest
class LateFlightScenesTest extends LateRouteScenes {
  @BeforeEach
  void offerInsteadOfFollowing() {
    scene.leaveStepsToOfficer();
  }

  @Test
  void lateAircraftIsOfferedItsFlightAtTheTimeItFlies() {
    cruising("HAWK1", 0);
    String flight = declare(-240, 40, false);
    scene.playUntil(15);
    scene.mustList("LATE_FLIGHT HAWK1 is 4 min late");
    scene.assertSounds().isEmpty();

    FlightViews.Notice before = own(flight);
    accept(lateFlights().getFirst());
    scene.north.submits(new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED));
    scene.playUntil(45);
    assertThat(own(flight).volumes().getFirst().start())
        .isEqualTo(before.volumes().getFirst().start().plusSeconds(240));
    scene.assertListed("LATE_FLIGHT|PILOT_INSTRUCTION|OFF_PLAN").isEmpty();
    scene.assertSounds().isEmpty();
  }

  @Test
  void offerSoundsIfTheShiftedFlightMeetsAnotherParty() {
    cruising("HAWK1", 0);
    String flight = declare(-300, 40, false);
    var block = SceneArea.circle(2).around(0, 35).between(14_300, 15_700).from(360).until(600);
    scene.south.submits(
        NoticeRequest.Declare.builder("transit")
            .volumes(List.of(block.toVolume(scene.zero())))
            .build());
    scene.playUntil(15);
    assertThat(own(flight).conflicts()).isZero();
    scene.mustHaveSounded(0, 15, "LATE_FLIGHT");

    assertThat(lateFlights().getFirst().conflicts()).hasSize(1);
    accept(lateFlights().getFirst());
    scene.playUntil(30);
    assertThat(own(flight).conflicts()).isOne();
  }

  @Test
  void aircraftThatFliesItsNextFlightOnTimeIsNotLateForTheLast() {
    cruising("HAWK1", 0);
    var _ = declare(-400, 40, false);
    var _ = declare(0, 40, false);
    scene.playUntil(15);
    assertThat(lateFlights()).isEmpty();
  }

  @Test
  void lateActivationOfAnUnseenFlightCountsAsItsTakeOff() {
    String flight = declare(0, 40, false);
    scene.playUntil(115);
    assertThat(lateFlights()).isEmpty();

    scene.north.submits(new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED));
    assertThat(own(flight).volumes().getFirst().start())
        .isBetween(scene.zero().plusSeconds(85), scene.zero().plusSeconds(86));
    assertThat(lateFlights()).isEmpty();
  }

  @Test
  void flightThatWasDeclaredUnderWayIsNotLate() {
    String flight = declare(-240, 40, false);
    scene.north.submits(new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED));
    assertThat(lateFlights()).isEmpty();
  }

  @Test
  void broadFlightStaysBroadAndOnTheQuarters() {
    cruising("HAWK1", 0);
    String flight = declare(-60, 40, true);
    scene.north.submits(new NoticeRequest.Retime(flight, 23 * 60, null));
    scene.restartNorth();
    assertThat(own(flight).broad()).isNotNull();
    assertThat(own(flight).volumes())
        .allMatch(each -> each.path() == null && each.start().getEpochSecond() % 900 == 0);
    assertThat(scene.north.api().submit(new NoticeRequest.Retime(flight, 3_660, null)).done())
        .isFalse();
  }

  private void accept(LateFlight offer) {
    scene.north.submits(new NoticeRequest.Retime(offer.entity(), offer.seconds(), offer.version()));
  }
}
