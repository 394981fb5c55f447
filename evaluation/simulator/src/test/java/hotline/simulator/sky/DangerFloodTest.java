package hotline.simulator.sky;

import static hotline.simulator.sky.DoubtfulTrafficTest.MEETING;
import static hotline.simulator.sky.DoubtfulTrafficTest.aircraft;
import static hotline.simulator.sky.DoubtfulTrafficTest.flight;
import static hotline.simulator.sky.DoubtfulTrafficTest.sky;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.request.PositionRequest;
import hotline.api.view.traffic.TrafficViews;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that neither a spoofer nor another party can wear the officer out, or hide a real alert.
 */
@GateTest
class DangerFloodTest {
  private static void assertAtMostOnceAMinute(List<Integer> seconds) {
    for (int i = 1; i < seconds.size(); i++) {
      assertThat(seconds.get(i) - seconds.get(i - 1)).as("%s", seconds).isGreaterThanOrEqualTo(59);
    }
  }

  static List<Boolean> ghostMovements() {
    return Suite.selectCases(List.of(true, false), 1, 1);
  }

  /**
   * The ghosts are captured one after the other, and either circle as one or fly across each other.
   */
  @ParameterizedTest
  @MethodSource("ghostMovements")
  void fiftySpoofedAircraftSoundOnceAMinuteBelowARealAlert(boolean moveAsOne) {
    List<SkyAircraft> all =
        new ArrayList<>(
            List.of(aircraft(1, SkyFeed.WEB, MEETING, 0), aircraft(2, SkyFeed.WEB, MEETING, 180)));
    Fix point = MEETING.moved(270, 90);
    for (int i = 0; i < 50; i++) {
      SkyAircraft ghost = aircraft(100 + i, SkyFeed.WEB, MEETING.moved(90, 100 + 12 * i), 0);
      Fix scattered = point.moved(47 * i, i % 12).withVelocity(400, 133 * i);
      ghost.spoofs.add(
          new SkyAircraft.Spoof(
              SkyFault.SPOOFED_CIRCLE,
              10 + i,
              (_, t) ->
                  moveAsOne
                      ? point.moved(1.2 * t, 0.8).withVelocity(60, 1.2 * t + 90)
                      : scattered.after(t - 80)));
      all.add(ghost);
    }
    Predicate<TodoItem> isReal =
        item ->
            item.subject() instanceof TrafficViews.Alert alert
                && alert.first().id().equals("a10001");
    Predicate<TodoItem> isGhostly =
        isReal.negate().and(item -> item.isDanger() || item.kind() == ItemKind.UNRELIABLE_TRAFFIC);
    try (var sky = sky(all, Map.of("alerts", Map.of("sound", "all")))) {
      List<Integer> sounds = new ArrayList<>();
      for (int second = 15; second < 200; second += 5) {
        sounds.addAll(sky.soundsUntil(second, isGhostly));
        if (second < 110) {
          assertThat(sky.northsList().getFirst()).matches(isReal).matches(TodoItem::sounds);
        }
      }
      assertThat(sounds).isNotEmpty();
      assertAtMostOnceAMinute(sounds);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void partyThatTogglesItsPositionsSoundsOnceAMinuteWhileOurFlightIsActive(boolean isActive) {
    SkyAircraft ours = aircraft(1, SkyFeed.WEB, MEETING, 0);
    SkyAircraft theirs = aircraft(2, SkyFeed.SOUTH, MEETING.moved(90, 100), 0);
    try (var sky =
        isActive
            ? sky(List.of(ours, theirs), Map.of(), flight("north", ours), flight("south", theirs))
            : sky(List.of(theirs), Map.of(), flight("south", theirs))) {
      List<Integer> sounds = new ArrayList<>();
      for (int second = 0; second < 200; second += 5) {
        sky.submit("south", new PositionRequest.Sending("north", second % 30 < 10));
        sounds.addAll(
            sky.soundsUntil(second + 5, item -> item.kind() == ItemKind.POSITIONS_MISSING));
      }
      assertThat(sounds.size()).isBetween(isActive ? 2 : 0, isActive ? 4 : 0);
      assertAtMostOnceAMinute(sounds);
    }
  }
}
