package hotline.simulator.sky;

import static hotline.simulator.sky.SceneArea.circle;
import static hotline.simulator.sky.SceneFeed.ADSB;
import static hotline.simulator.sky.SceneFeed.SOUTH;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.MessageRequest;
import hotline.api.request.ProximityRequest;
import hotline.api.view.NoticeStatus;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scenes with South's shared positions and with questions about its aircraft. */
@GateTest
class OtherPartyScenesTest {
  @AutoClose private final Scene scene = new Scene();

  /**
   * Lets our aircraft meet South's head-on, and returns South's. Each is seen only by its own
   * party. They share a block, whose area warning is off.
   */
  private SceneAircraft meetingAt(int second) {
    double nm = second * 200 / 3_600.0;
    var ours = scene.aircraft("HAWK1", 0, -nm).flies(0, 200, 15_000);
    var theirs = scene.aircraft("OTHER", 0, nm).flies(180, 200, 15_000).seenBy(SOUTH);
    SceneArea block = circle(60).between(14_000, 16_000);
    scene.north.launches(block, ours);
    scene.south.launches(block, theirs);
    scene.north.submits(
        new ProximityRequest.Switch(null, scene.north.flightId(ours), false, "duty", ""));
    return theirs;
  }

  /** Sends "Is this yours?", and returns what South's card shows beside the question. */
  private String whatSouthKnowsWhenAskedAbout(SceneAircraft aircraft) {
    var draft =
        scene.north.api().boundaries().questionDrafts("track:" + aircraft.address()).getFirst();
    scene.north.submits(
        new MessageRequest.Send(
            draft.kind(),
            List.of("south"),
            draft.text(),
            "en",
            draft.position(),
            null,
            null,
            List.of(),
            null));
    scene.playOneSecond();
    String id = scene.south.api().messages().openMessages().getFirst().id();
    return scene.south.api().boundaries().questionContext(id).orElseThrow().toString();
  }

  @Test
  void collisionCourseWithAReportedAircraftAlerts() {
    meetingAt(120);
    scene.playUntil(70);
    scene.mustHaveSounded(0, 70, "REPORTED_ALERT HAWK1.*too close");
  }

  @Test
  void questionAboutSouthsAircraftShowsItToSouth() {
    var theirs = scene.aircraft("OTHER", 0, 0).flies(0, 300, 15_000).seenBy(ADSB, SOUTH);
    scene.south.launches(theirs);
    scene.playUntil(40);
    assertThat(whatSouthKnowsWhenAskedAbout(theirs)).contains("OTHER");
  }

  @Test
  void trackNamesTheFlightOfSouthsThatItIsInsideUntilItLeaves() {
    var passing = scene.aircraft("OTHER", 0, 0).flies(0, 900, 15_000);
    scene.aircraft("ABOVE", 0, 0).flies(180, 100, 25_000);
    scene.south.declares(
        circle(1).between(14_000, 16_000), scene.aircraft("BEAR1", 0, 0).vanishes());

    scene.playUntil(5);
    assertThat(scene.north.api().proximity().surroundingFlights())
        .containsOnlyKeys(passing.address())
        .allSatisfy((_, words) -> assertThat(words.toString()).contains("in or near", "South"));

    scene.playUntil(50);
    assertThat(scene.north.api().proximity().surroundingFlights()).isEmpty();
  }

  /** South never sends such a position, so North can learn only that one is missing. */
  @Test
  void reportedAircraftThatNeverHadIntegritySounds() {
    meetingAt(220).hasIntegrity(false);
    scene.playUntil(100);
    scene.mustHaveSounded(0, 100, "POSITIONS_MISSING.*South.*HAWK1");
  }

  @ParameterizedTest
  @CsvSource({"true,1", "false,0"})
  void automaticWarningIsSentOnlyForAnAircraftWithAnActiveFlight(boolean isActive, int sent) {
    scene.set("alerts", Map.of("warn", "automatic"));
    var ours = scene.aircraft("HAWK1", 0, 0).flies(0, 300, 25_000);
    scene.aircraft("OTHER", 0, 15).flies(180, 300, 25_000);
    scene.north.declares(circle(60), ours);
    if (isActive) {
      scene.north.changesState(ours, NoticeStatus.ACTIVATED);
    }
    scene.playUntil(40);
    scene.mustHaveSounded(0, 40, Scene.ALERT);
    assertThat(scene.south.api().messages().messages(10)).hasSize(sent);
  }
}
