package hotline.node.scenario.record;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.RecordRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a query for a node's own STOP always finds it, even at the moment when the directly
 * delivered STOP becomes an entry of the record.
 */
@GateTest
@RealTime
class LookupDuringRecordingTest {
  private static final int STOP_COUNT = 250;

  /**
   * The number of reader threads. It exceeds the number of cores, so that readers are often
   * preempted.
   */
  private static final int READER_THREAD_COUNT = 2 * Runtime.getRuntime().availableProcessors();

  @TempDir Path folder;

  @Test
  void ownStopIsAlwaysFoundWhileBeingRecorded() throws Exception {
    try (TwoNodes line = TwoNodes.inRealTime(folder).start().agreeOnTerms()) {
      LineApi north = line.north();
      line.stop(TwoNodes.SOUTH);
      assertSucceeded(north.submit(new RecordRequest.Sequencer(false)));
      List<String> stopIds = new ArrayList<>();
      for (int i = 0; i < STOP_COUNT; i++) {
        var stop = MessageRequest.Send.toAll(MessageKind.STOP, null, null);
        stopIds.add(Objects.requireNonNull(assertSucceeded(north.submit(stop)).id()));
      }
      ExecutorService threads = Executors.newFixedThreadPool(READER_THREAD_COUNT);
      try {
        List<Future<List<String>>> readers = new ArrayList<>();
        for (int i = 0; i < READER_THREAD_COUNT; i++) {
          readers.add(threads.submit(() -> pollUntilRecordedAndListMissedStops(north, stopIds)));
        }
        assertSucceeded(north.submit(new RecordRequest.Sequencer(true)));
        for (Future<List<String>> each : readers) {
          assertThat(each.get(2, TimeUnit.MINUTES))
              .as("STOPs that were briefly not found")
              .isEmpty();
        }
      } finally {
        var _ = threads.shutdownNow();
      }
    }
  }

  /**
   * Polls each STOP continuously until it is recorded, and returns those that a poll failed to
   * find.
   */
  private static List<String> pollUntilRecordedAndListMissedStops(
      LineApi node, List<String> stopIds) {
    List<String> missedStopIds = new ArrayList<>();
    for (String stop : stopIds) {
      Optional<MessagingViews.Message> message;
      do {
        message = node.messages().message(stop);
      } while (message.isPresent()
          && message.get().index() == null
          && !Thread.currentThread().isInterrupted());
      if (message.isEmpty()) {
        missedStopIds.add(stop);
      }
    }
    return missedStopIds;
  }
}
