package hotline.node.scenario.recovery;

import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.node.peer.PeerEndpoints;
import hotline.node.record.LocalRecord;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.Waiting;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a STOP is signed, sent, verified and persisted while another thread holds the lock on
 * the host's record.
 */
@GateTest
@RealTime
class LockedRecordTest {
  private static final int HTTP_STATUS_PERSISTED = 204;

  @TempDir Path folder;

  private final CompletableFuture<Boolean> recordLockReleaseSignal = new CompletableFuture<>();
  private final AtomicBoolean recordLockHeld = new AtomicBoolean();
  private final AtomicInteger persistedStopCount = new AtomicInteger();

  @ParameterizedTest
  @ValueSource(strings = {TwoNodes.NORTH, TwoNodes.SOUTH})
  void stopDoesNotWaitForTheRecordLock(String sender) throws IOException {
    try (TwoNodes line = TwoNodes.inRealTime(folder).useRatis().start().agreeOnTerms();
        ExecutorService officers = Executors.newCachedThreadPool()) {
      line.waitUntil(() -> line.south().line().outbox().waiting() == 0, "South's outbox is empty");
      line.awaitAllEntriesConfirmedAtSouth();
      line.interceptNorth(this::withStopCounter);
      line.interceptSouth(this::withStopCounter);
      line.onClockRead = this::blockWhileApplyingEntry;
      try {
        officers.execute(() -> sendMessage(line, TwoNodes.NORTH, MessageKind.TEXT));
        waitUntil(recordLockHeld::get, "the host applies an entry");
        officers.execute(() -> sendMessage(line, sender, MessageKind.STOP));
        waitUntil(() -> persistedStopCount.get() > 0, "the other node has persisted the STOP");
      } finally {
        recordLockReleaseSignal.complete(true);
      }
    }
  }

  /**
   * Waits until the condition is true. Unlike the usual wait, it does not query the nodes for
   * diagnostics on timeout, because a query would block on the record's lock.
   */
  private static void waitUntil(BooleanSupplier condition, String description) {
    Waiting.until(condition, description, Duration.ofSeconds(20), Map.of());
  }

  private static void sendMessage(TwoNodes line, String party, MessageKind kind) {
    var _ = line.api(party).submit(MessageRequest.Send.toAll(kind, "Now.", "en"));
  }

  /**
   * Blocks the calling thread if it is applying an entry to the record. The test calls this method
   * on every clock read, and the record reads the clock for each entry while it holds its lock.
   */
  private void blockWhileApplyingEntry() {
    boolean isApplyingEntry =
        StackWalker.getInstance()
            .walk(frames ->
                frames.anyMatch(each ->
                    each.getClassName().equals(LocalRecord.class.getName())
                        && each.getMethodName().equals("recordStatement")));
    if (isApplyingEntry) {
      recordLockHeld.set(true);
      boolean _ = recordLockReleaseSignal.join();
    }
  }

  private PeerEndpoints withStopCounter(PeerEndpoints delegate) {
    return new PeerEndpoints() {
      @Override
      public PeerReply post(Call call, byte[] body) {
        PeerReply reply = delegate.post(call, body);
        if (call == Call.URGENT && reply.status() == HTTP_STATUS_PERSISTED) {
          persistedStopCount.incrementAndGet();
        }
        return reply;
      }

      @Override
      public PeerReply serveFile(Log log, String path) {
        return delegate.serveFile(log, path);
      }
    };
  }
}
