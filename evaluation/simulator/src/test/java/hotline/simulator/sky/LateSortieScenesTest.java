package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.FlightAttentionApi.LateFlight;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.FlightViews;
import hotline.testkit.GateTest;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Flies late sorties north from the origin at 300 kt, and acts on what they are offered. */
@GateTest
class LateSortieScenesTest extends OwnAircraftScenes {
  private static final SceneArea AHEAD =
      SceneArea.circle(2).around(0, 35).between(14_300, 15_700).from(360).until(600);

  @Test
  void lateFlightCanStillChangeLevelAfterItsShift() {
    String flight = declare(0);
    scene.north.submits(new NoticeRequest.Retime(flight, 900, null));
    scene.north.submits(new NoticeRequest.Shift(flight, 1_000L, 0L, null));
  }

  @Test
  void offerSoundsIfTheShiftedFlightEntersAKeepOut() {
    cruising("HAWK1", 0);
    var _ = declare(-300);
    scene.south.submits(new KeepOutRequest.SendKeepOut(AHEAD.toKeepOut(scene.zero()), null));
    scene.playUntil(15);
    assertThat(lateFlights()).hasSize(1);
    scene.mustHaveSounded(0, 15, "LATE_FLIGHT");
  }

  @Test
  void offerStaysAndSoundsOnceWhileTheAircraftLeavesItsPathForAMoment() {
    cruising("HAWK1", 0).at(20).turnsTo(60, 6).at(35).turnsTo(330, 6).at(75).turnsTo(0, 6);
    var _ = declare(-300);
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
    String flight = declare(-240);
    scene.north.submits(
        new TrafficRequest.FlownBy(flight, "HAWK1", null, null, null, List.of("HAWK2")));
    scene.playUntil(15);
    assertThat(lateFlights()).hasSize(1);
  }

  @Test
  void flightThatIsLateByItsWholeDurationIsOfferedItsShift() {
    cruising("HAWK1", 0);
    var _ = declare(-480);
    scene.playUntil(15);
    assertThat(lateFlights()).extracting(LateFlight::seconds).containsExactly(480L);
  }

  private String declare(int startS) {
    var route =
        new NoticeRequest.Route(
            List.of(SceneArea.place(0, 0).typedPlace(), SceneArea.place(0, 40).typedPlace()),
            "FL150",
            null,
            null,
            scene.zero().plusSeconds(startS).toString(),
            scene.zero().plusSeconds(startS + 480).toString(),
            null);
    scene.north.submits(NoticeRequest.Declare.of("transit", "HAWK1", route));
    return scene.north.api().notices().notices(false).stream()
        .filter(FlightViews.Notice::own)
        .findFirst()
        .orElseThrow()
        .entity();
  }

  private List<LateFlight> lateFlights() {
    return scene.north.api().flightAttention().lateFlights();
  }
}
