package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TakeOffChoice;
import hotline.api.view.NoticeStatus;
import hotline.testkit.GateTest;
import org.junit.jupiter.api.Test;

/** Accepts a take-off of South at second 100, while the host cannot be reached for 40 s. */
@GateTest
class QueuedTakeOffScenesTest extends CrossingScenes {
  @Test
  void takeOffTimeIsThatOfTheRelease() {
    String crow = acceptDuringOutage();

    assertThat(own(crow).state()).isEqualTo(NoticeStatus.ACTIVATED);
    assertThat(scene.south.api().departures().takenOff(crow).orElseThrow().at())
        .isAfterOrEqualTo(at(140));
  }

  @Test
  void flightIsHeldIfItIsNoLongerClearAtTheTimeOfItsRelease() {
    // The protected airspace of a take-off at second 100 has left this place just in time.
    var _ =
        scene.north.closes(
            SceneArea.circle(0.5).around(-25, 75).between(19_000, 21_000).from(260).until(600));

    assertThat(own(acceptDuringOutage()).state()).isEqualTo(NoticeStatus.ACCEPTED);
  }

  private String acceptDuringOutage() {
    String crow = declare(scene.south, flight("CROW1", "FL200", 0, 90));
    scene.playUntil(99);
    assertThat(ready(scene.south, crow).result()).isEqualTo(TakeOffResult.NO_KNOWN_CONFLICT);
    scene.sky().cutLink("south", "north");
    var _ =
        scene.south.api().submit(new NoticeRequest.AcceptTakeOff(crow, TakeOffChoice.NOW, null));
    scene.playUntil(140);
    scene.sky().repairLink("south", "north");
    scene.playUntil(170);
    return crow;
  }
}
