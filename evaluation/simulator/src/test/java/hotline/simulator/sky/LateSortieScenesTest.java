package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.FlightAttentionApi.LateFlight;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TrafficRequest;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Flies late sorties, and acts on what they are offered. */
@GateTest
class LateSortieScenesTest extends LateRouteScenes {
  @BeforeEach
  void offerInsteadOfFollowing() {
    scene.leaveStepsToOfficer();
  }

  @Test
  void lateFlightCanStillChangeLevelAfterItsShift() {
    String flight = declare(0, 40, false);
    scene.north.submits(new NoticeRequest.Retime(flight, 900, null));
    scene.north.submits(new NoticeRequest.Shift(flight, 1_000L, 0L, null));
  }

  @Test
  void offerSoundsIfTheShiftedFlightEntersAKeepOut() {
    cruising("HAWK1", 0);
    var _ = declare(-300, 40, false);
    scene.south.submits(new KeepOutRequest.SendKeepOut(AHEAD.toKeepOut(scene.zero()), null));
    scene.playUntil(15);
    assertThat(lateFlights()).hasSize(1);
    scene.mustHaveSounded(0, 15, "LATE_FLIGHT");
  }

  @Test
  void offerStaysAndSoundsOnceWhileTheAircraftLeavesItsPathForAMoment() {
    cruising("HAWK1", 0).at(20).turnsTo(60, 6).at(35).turnsTo(330, 6).at(75).turnsTo(0, 6);
    var _ = declare(-300, 40, false);
    scene.south.submits(new KeepOutRequest.SendKeepOut(AHEAD.toKeepOut(scene.zero()), null));
    for (int untilS = 15; untilS <= 100; untilS += 5) {
      scene.playUntil(untilS);
      assertThat(lateFlights()).as("at %d s", untilS).hasSize(1);
    }
    scene.assertSounds(0, 100, "LATE_FLIGHT").hasSize(1);
  }

  @Test
  void lateFormationIsOfferedOneShift() {
    cruising("HAWK1", 0);
    cruising("HAWK2", 0.3);
    String flight = declare(-240, 40, false);
    scene.north.submits(
        new TrafficRequest.FlownBy(flight, "HAWK1", null, null, null, List.of("HAWK2")));
    scene.playUntil(15);
    assertThat(lateFlights()).hasSize(1);
  }

  @Test
  void flightThatIsLateByItsWholeDurationIsOfferedItsShift() {
    cruising("HAWK1", 0);
    var _ = declare(-480, 40, false);
    scene.playUntil(15);
    assertThat(lateFlights()).extracting(LateFlight::seconds).containsExactly(480L);
  }
}
