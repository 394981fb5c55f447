package hotline.node.scenario.record;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.StatementBatch;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the statements of many threads that submit concurrently on one node are all recorded,
 * whether or not the host supports batches.
 */
@LongTest
@RealTime
class BatchTest {
  private static final int WRITER_COUNT = 200;

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void statementOfEveryConcurrentWriterIsRecorded(boolean hostSupportsBatches) throws Exception {
    try (TwoNodes line = TwoNodes.inRealTime(folder).start().agreeOnTerms();
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Set<Integer> sizes = ConcurrentHashMap.newKeySet();
      CompletableFuture<Boolean> callsReleased = new CompletableFuture<>();
      line.interceptNorth(
          host -> new BlockingHost(host, hostSupportsBatches, callsReleased, sizes));
      Callable<String> writer =
          () ->
              TwoNodes.assertSucceeded(
                      line.south()
                          .submit(MessageRequest.Send.toAll(MessageKind.TEXT, "hold", "en")))
                  .id();
      List<Future<String>> queued = threads.invokeAll(Collections.nCopies(WRITER_COUNT, writer));
      callsReleased.complete(true);
      for (Future<String> each : queued) {
        String id = each.get();
        line.waitUntil(
            () -> line.north().messages().message(id).isPresent(), "the message is recorded");
      }
      assertThat(sizes).isNotEmpty();
      assertThat(line.dataFolder(TwoNodes.SOUTH).resolve("evidence")).doesNotExist();
    }
  }

  /**
   * A host that blocks all POST calls until {@code gate} completes, and records the sizes of
   * batches.
   */
  private record BlockingHost(
      PeerEndpoints host,
      boolean supportsBatches,
      CompletableFuture<Boolean> gate,
      Set<Integer> batchSizes)
      implements PeerEndpoints {
    @Override
    public PeerReply post(Call call, byte[] body) {
      boolean _ = gate.join();
      if (call != Call.BATCH && call != Call.NEXT_BATCH) {
        return host.post(call, body);
      }
      batchSizes.add(StatementBatch.splitIntoStatementBytes(body).size());
      return supportsBatches ? host.post(call, body) : PeerReply.empty(404);
    }

    @Override
    public PeerReply serveFile(Log log, String path) {
      return host.serveFile(log, path);
    }
  }
}
