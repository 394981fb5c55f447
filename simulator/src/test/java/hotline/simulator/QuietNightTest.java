package hotline.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.Machine;
import hotline.simulator.world.Seed;
import hotline.simulator.world.World;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests that nothing sounds on a working line while it is idle, or when a node restarts. */
@GateTest
class QuietNightTest {
  private final World world = new World(new Seed(0), 2);

  @Test
  void idleNightAndCleanRestartsSoundNothing() {
    try (world) {
      new LineSetup(world).createLine();
      assertSilentFor(
          Duration.ofMinutes(Suite.sizeForCurrentSuite(20, 20, 480)), Duration.ofSeconds(10));
      for (Machine machine : world.machinesByParty()) {
        machine.close();
        assertThat(machine.boot()).isEmpty();
        assertSilentFor(Duration.ofSeconds(90), Duration.ofMillis(250));
      }
      assertThat(world.violations()).isEmpty();
    }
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
