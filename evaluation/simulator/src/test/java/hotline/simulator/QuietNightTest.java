package hotline.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.Machine;
import hotline.simulator.world.Seed;
import hotline.simulator.world.World;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.time.Duration;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests that nothing sounds on a working line while it is idle, or when a node restarts. */
@GateTest
class QuietNightTest {
  private final World world = new World(new Seed(0), 2);

  @Test
  void idleNightAndCleanRestartsSoundNothing() {
    try (world) {
      new LineSetup(world).createLine();
      // The default terms require a line check every 30 minutes, also at night.
      for (int period = 0; period < Suite.sizeForCurrentSuite(1, 1, 24); period++) {
        assertSilentFor(Duration.ofMinutes(20), Duration.ofSeconds(10));
        checkLine(world.machinesByParty().getFirst(), world.machinesByParty().getLast());
        checkLine(world.machinesByParty().getLast(), world.machinesByParty().getFirst());
      }
      for (Machine machine : world.machinesByParty()) {
        machine.close();
        assertThat(machine.boot()).isEmpty();
        assertSilentFor(Duration.ofSeconds(90), Duration.ofMillis(250));
      }
      assertThat(world.violations()).isEmpty();
    }
  }

  private void checkLine(Machine caller, Machine called) {
    Reply check =
        caller.api().submit(MessageRequest.Send.toAll(MessageKind.LINE_CHECK, null, null));
    String id = Objects.requireNonNull(check.id());
    boolean _ = world.runUntil(Duration.ofSeconds(2), () -> false, _ -> {});
    Reply answer = called.api().submit(new MessageRequest.Answer(id, AnswerWord.ROGER, null));
    assertThat(answer.id()).as("the answer to the line check").isNotNull();
  }

  private void assertSilentFor(Duration period, Duration interval) {
    for (long step = 0; step < period.dividedBy(interval); step++) {
      for (Machine machine : world.machinesByParty()) {
        assertThat(machine.api().todo().readList(TodoApi.Patience.LONG).items())
            .filteredOn(TodoItem::sounds)
            .extracting(item -> item.title().toString())
            .as("%s after %s", machine.party(), interval.multipliedBy(step))
            .isEmpty();
      }
      boolean _ = world.runUntil(interval, () -> false, _ -> {});
    }
  }
}
