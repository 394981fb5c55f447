package hotline.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.MessageRequest;
import hotline.api.request.Request;
import hotline.api.view.MessageKind;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.Seed;
import hotline.simulator.world.World;
import hotline.testkit.GateTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/**
 * Tests that simulated nodes use pipelined batches, and that every message is recorded even if
 * batches arrive out of order.
 */
@GateTest
class PipelinedBatchesTest {
  @Test
  void allMessagesAreRecordedWhenBatchesArriveOutOfOrder() {
    try (World world = new World(new Seed(0), 2)) {
      new LineSetup(world).createLine();
      List<Integer> statuses = new ArrayList<>();
      world
          .network()
          .addObserver((_, _, call, _, answer) -> {
            if (call == Call.NEXT_BATCH) {
              statuses.add(answer.status());
            }
          });
      List<String> ids = new ArrayList<>();
      for (int i = 0; i < 150; i++) {
        Request text = MessageRequest.Send.toAll(MessageKind.TEXT, "text " + i, "en");
        ids.add(Objects.requireNonNull(world.machine("south").api().submit(text).id()));
        boolean _ = world.runUntil(Duration.ofMillis(10), () -> false, _ -> {});
      }
      boolean _ = world.runUntil(Duration.ofSeconds(5), () -> false, _ -> {});

      assertThat(statuses)
          .as("the responses to a recorded batch and an out-of-order batch")
          .contains(200, 503);
      assertThat(ids)
          .allMatch(each -> world.machine("north").api().messages().message(each).isPresent());
      assertThat(world.violations()).isEmpty();
    }
  }
}
