package hotline.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.MessageRequest;
import hotline.api.view.DisclosureDirection;
import hotline.api.view.MessageKind;
import hotline.node.peer.PeerEndpoints;
import hotline.simulator.duty.PlannedFlight;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.Machine;
import hotline.simulator.world.Seed;
import hotline.simulator.world.World;
import hotline.testkit.GateTest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that simulated nodes overlap their calls and their rules, as real nodes do. */
@GateTest
class OverlappingCallsTest {
  private static final int FLIGHT_COUNT = 8;

  @Test
  void severalRequestsAreAnsweredBeforeTheFirstAnswerIsStored() {
    try (World world = new World(new Seed(0), 2)) {
      new LineSetup(world).createLine();
      LineApi south = world.machine("south").api();
      List<Long> storedAnswersAtEachCall = new ArrayList<>();
      world
          .network()
          .addObserver((caller, _, call, _, _) -> {
            if (call == PeerEndpoints.Call.DETAILS && caller.party().equals("south")) {
              storedAnswersAtEachCall.add(countStoredAnswers(south));
            }
          });

      runFor(world, 5);
      declareFlights(world, "south");
      runFor(world, 5);
      // South learns of all of North's flights at once, when the link returns.
      world.network().cutLink("south", "north");
      world.network().cutLink("north", "south");
      declareFlights(world, "north");
      runFor(world, 5);
      world.network().repairLink("south", "north");
      world.network().repairLink("north", "south");
      runFor(world, 30);

      assertThat(world.violations()).isEmpty();
      assertThat(south.conflicts().conflicts(false)).hasSize(FLIGHT_COUNT);
      assertThat(Set.copyOf(storedAnswersAtEachCall))
          .hasSizeLessThan(storedAnswersAtEachCall.size());
    }
  }

  @Test
  void checkpointsOfTheRecordOvertakeThoseOfTheOutcomes() {
    try (World world = new World(new Seed(0), 2)) {
      new LineSetup(world).createLine();
      StringBuilder cosignedLogs = new StringBuilder();
      world
          .network()
          .addObserver((_, _, call, body, answer) -> {
            if (call == PeerEndpoints.Call.ADD_CHECKPOINT && answer.status() == 200) {
              boolean isOutcomes = new String(body, StandardCharsets.UTF_8).contains("/outcomes");
              cosignedLogs.append(isOutcomes ? 'O' : 'R');
              // The record's checkpoints go first only on a long link.
              world.eventQueue().advanceTime(Duration.ofMillis(200));
            }
          });
      LineApi north = world.machine("north").api();
      for (int i = 0; i < 40; i++) {
        var _ = north.submit(MessageRequest.Send.toAll(MessageKind.TEXT, "text " + i, "en"));
        boolean _ = world.runUntil(Duration.ofMillis(10), () -> false, _ -> {});
      }
      runFor(world, 5);

      assertThat(cosignedLogs.toString()).contains("ORR").doesNotContain("RRRRRR").endsWith("O");
      assertThat(north.line().record().confirmedSize()).isEqualTo(north.line().record().size());
      assertThat(world.violations()).isEmpty();
    }
  }

  @Test
  void rulesOfTheListCanRunAfterItsReaderHasLeft() {
    try (World world = new World(new Seed(0), 2)) {
      new LineSetup(world).createLine();
      runFor(world, 5);
      Machine north = world.machine("north");
      var _ = north.api().todo().readList(TodoApi.Patience.LONG);
      var _ =
          world
              .machine("south")
              .api()
              .submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null));
      runFor(world, 1);

      assertThat(north.readListBeforeRulesHaveRun().items()).noneMatch(TodoItem::isAlarm);
      runFor(world, 1);
      assertThat(north.readListBeforeRulesHaveRun().items()).anyMatch(TodoItem::isAlarm);
      assertThat(world.violations()).isEmpty();
    }
  }

  private static void declareFlights(World world, String party) {
    Instant start = world.machine(party).clock().instant().plus(Duration.ofHours(2));
    for (int i = 0; i < FLIGHT_COUNT; i++) {
      PlannedFlight flight = new PlannedFlight(party + i, 4_700, 500 + 100L * i, 10_000, start);
      assertThat(world.machine(party).api().submit(flight.toDeclareRequest()).done()).isTrue();
      runFor(world, 1);
    }
  }

  private static void runFor(World world, int seconds) {
    boolean _ = world.runUntil(Duration.ofSeconds(seconds), () -> false, _ -> {});
  }

  private static long countStoredAnswers(LineApi api) {
    return api.disclosures().disclosures(1_000).stream()
        .filter(each -> each.direction() == DisclosureDirection.RECEIVED)
        .count();
  }
}
