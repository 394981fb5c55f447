package hotline.node.scenario.record;

import static hotline.node.scenario.ThreeNodes.EAST;
import static hotline.node.scenario.ThreeNodes.NORTH;
import static hotline.node.scenario.ThreeNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;

import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.line.terms.TermsDefaults;
import hotline.node.config.TrafficConfig;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerProblems;
import hotline.node.scenario.ThreeNodes;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@GateTest
@RealTime
class SlowFollowerTest {
  @TempDir Path folder;

  private final CountDownLatch logReadStartedLatch = new CountDownLatch(1);
  private final CountDownLatch logReadReleaseLatch = new CountDownLatch(1);

  /**
   * South refuses the checkpoints that North pushes, so it has to poll for new entries. While
   * polling it also reads East's copy of the record, and that read blocks.
   */
  @Test
  void unresponsiveFollowerDoesNotBlockOtherFollowers() throws Exception {
    try (ThreeNodes line =
        ThreeNodes.inRealTime(folder, TrafficConfig.WITHOUT_FEEDS, TermsDefaults.TIMES)) {
      line.endpointInterceptorsByParty.put(EAST, this::withBlockedLogReads);
      line.endpointInterceptorsByParty.put(SOUTH, SlowFollowerTest::withCheckpointsRefused);
      logReadStartedLatch.await();
      try {
        var _ =
            assertSucceeded(
                line.api(NORTH)
                    .submit(MessageRequest.Send.toAll(MessageKind.TEXT, "Hello.", "en")));
        line.waitUntil(
            () -> !line.api(SOUTH).messages().messages(10).isEmpty(), "South has the message");
      } finally {
        logReadReleaseLatch.countDown();
      }
    }
  }

  /** Returns endpoints that block every read of a log until the test ends. */
  private PeerEndpoints withBlockedLogReads(PeerEndpoints delegate) {
    return new PeerEndpoints() {
      @Override
      public PeerReply post(Call call, byte[] body) {
        return delegate.post(call, body);
      }

      @Override
      public PeerReply serveFile(Log log, String path) {
        logReadStartedLatch.countDown();
        try {
          logReadReleaseLatch.await();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
        return delegate.serveFile(log, path);
      }
    };
  }

  private static PeerEndpoints withCheckpointsRefused(PeerEndpoints delegate) {
    return new PeerEndpoints() {
      @Override
      public PeerReply post(Call call, byte[] body) {
        return call == Call.ADD_CHECKPOINT
            ? PeerProblems.problem(503, "no-way", "Nobody brings anything here.")
            : delegate.post(call, body);
      }

      @Override
      public PeerReply serveFile(Log log, String path) {
        return delegate.serveFile(log, path);
      }
    };
  }
}
