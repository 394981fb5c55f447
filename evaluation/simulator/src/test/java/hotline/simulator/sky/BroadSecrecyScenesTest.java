package hotline.simulator.sky;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.NoticeRequest;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;

/**
 * Ordinary events that must not reveal the route of a broad flight, even if the node reports by
 * itself.
 */
@GateTest
class BroadSecrecyScenesTest {
  /** Two areas in the same blocks. Every event takes place at the first. */
  private static final SceneArea HERE =
      SceneArea.circle(4).around(8, 8).between(14_000, 16_000).from(0).until(700);

  private static final SceneArea ELSEWHERE = HERE.around(22, 22).until(800);

  @Test
  void sharedPositionsCannotProbeTheRoute() {
    assertSouthReceivesTheSame((day, area) -> {
      var theirs = day.aircraft("THEIRS", 8, 16).flies(180, 300, 15_000).seenBy(SceneFeed.SOUTH);
      day.north.launches(area, day.aircraft("HAWK1", 0, 0).isParked().vanishes());
      day.south.launches(SceneArea.circle(5).around(80, 80), theirs);
    });
  }

  @Test
  void strangerInTheAreaSendsNothing() {
    assertSouthReceivesTheSame((day, area) -> {
      var _ = day.aircraft("OTHER", 8, 16).flies(180, 300, 15_000);
      day.north.launches(area, day.aircraft("HAWK1", 0, 0).isParked().vanishes());
    });
  }

  @Test
  void keepOutOnTheAreaSendsNothing() {
    assertSouthReceivesTheSame((day, area) -> {
      day.north.launches(area, day.aircraft("HAWK1", 0, 0).isParked().vanishes());
      day.south.closes(HERE);
    });
  }

  @Test
  void aircraftOutsideItsAreaIsNotReportedWhileItIsInTheBlocks() {
    assertSouthReceivesTheSame((day, area) -> {
      var ours = day.aircraft("HAWK1", 8, 8).flies(0, 300, 15_000).turns(3);
      day.north.launches(area, ours.at(50).vanishes());
    });
  }

  @Test
  void checkedMoveInFlightRevealsOnlyBlocks() {
    assertSouthReceivesTheSame((day, area) -> {
      var ours = day.aircraft("HAWK1", 0, 0).isParked().vanishes();
      day.north.launches(area, ours);
      day.north.submits(
          new NoticeRequest.Shift(day.north.flightId(ours), 2_000L, null, null, null, true));
      day.south.declares(HERE, day.aircraft("THEIRS", 0, -50).isParked().vanishes());
    });
  }

  private static void assertSouthReceivesTheSame(BiConsumer<Scene, SceneArea> script) {
    assertThat(receivedBySouth(script, ELSEWHERE))
        .isNotEmpty()
        .containsExactlyElementsOf(receivedBySouth(script, HERE));
  }

  private static List<String> receivedBySouth(BiConsumer<Scene, SceneArea> script, SceneArea area) {
    List<String> received = new ArrayList<>();
    try (var day = new Scene()) {
      day.set("disclosure", "broad");
      day.set("alerts", Map.of("warn", "automatic"));
      day.set("conformance", Map.of("raise", "say"));
      day.sky()
          .observe((caller, _, call, request, reply) ->
              received.add(
                  "%s %s %s"
                      .formatted(
                          caller.clock().instant(),
                          call,
                          HexFormat.of()
                              .formatHex(
                                  caller.party().equals("north") ? request : reply.body()))));
      script.accept(day, area);
      day.playUntil(90);
    }
    return received;
  }
}
