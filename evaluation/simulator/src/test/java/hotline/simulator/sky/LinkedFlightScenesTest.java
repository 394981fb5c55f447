package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.FlightCheck;
import hotline.api.request.NoticeRequest;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which flights with one call sign count as one aircraft. They have the default tolerances,
 * and 60 NM take 1,200 s.
 */
@GateTest
class LinkedFlightScenesTest extends FollowedFlightScenes {
  @BeforeEach
  void useDefaultTolerances() {
    scene.set("tolerances", Map.of());
  }

  private static String leg(double x, double fromY, double toY) {
    return "%s [take off 500 ft, 180 kt, rate 2000 ft/min] to %s [FL030, land 500 ft]"
        .formatted(SceneArea.place(x, fromY).typedPlace(), SceneArea.place(x, toY).typedPlace());
  }

  @ParameterizedTest
  @CsvSource({
    // It begins where and when the first flight ends, at 600 s.
    "0, 600, 2",
    "0, 840, 2",
    // It begins elsewhere, long before that end, or long after it.
    "40, 600, 1",
    "0, 200, 1",
    "0, 1000, 1"
  })
  void lateTakeOffMovesOnlyAFlightThatContinuesIt(double x, int startS, int version) {
    String late = declareSortie(leg(0, 0, 60), -600, false);
    String other = declareSortie(leg(x, 60, 120), startS, false);
    scene.playUntil(0);
    reportFlying(late, "now");
    scene.playUntil(5);

    assertThat(own(late).version()).isEqualTo(2);
    assertThat(own(other).version()).isEqualTo(version);
  }

  @Test
  void flightThatHasLeftIsNotMovedAndConflictsWithTheLateOne() {
    String late = declareSortie(leg(0, 0, 60), -1_200, false);
    String other = declareSortie(leg(0, 60, 0), 0, false);
    scene.playUntil(0);
    reportFlying(other, at(0).toString());
    List<Long> before = declaredSeconds(other);
    reportFlying(late, at(-600).toString());
    scene.playUntil(5);

    assertThat(own(late).version()).isEqualTo(2);
    assertThat(declaredSeconds(other)).isEqualTo(before);
    assertThat(scene.north.api().flightAttention().ownMeetings()).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void oneCallSignExcusesAReturnFlightButNoHeadOnPair(boolean isBroad) {
    var _ = declareSortie(leg(0, 0, 60), 600, isBroad);

    assertThat(check(leg(0, 60, 0), 1_800, isBroad).free()).isTrue();
    assertThat(check(leg(0, 60, 0), 600, isBroad).free()).isFalse();
    assertThat(check(leg(0, 60, 0), 1_560, isBroad).free()).isFalse();

    var _ = declareSortie(leg(0, 60, 0), 600, isBroad);
    assertThat(scene.north.api().flightAttention().ownMeetings()).hasSize(1);
  }

  private FlightCheck check(String legs, int startS, boolean isBroad) {
    var route =
        new NoticeRequest.Route(List.of(legs), null, null, null, at(startS).toString(), null, null);
    return scene
        .north
        .api()
        .flightChecks()
        .checkFlight(
            NoticeRequest.Declare.builder("transit")
                .label("HAWK1")
                .route(route)
                .broad(isBroad)
                .build());
  }
}
