package hotline.node.scenario.record;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.view.NoticeStatus;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.RatisInGate;
import hotline.testkit.RealTime;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that notices declared in bulk, as by an import, are sent to the host without waiting for
 * each other, and that each still gets its own result.
 */
@GateTest
@RatisInGate
@RealTime
class BulkDeclarationTest {
  private static final int NOTICE_COUNT = 20;

  @TempDir Path folder;

  @Test
  void noticesAreSignedWithoutWaitingForHostAndStaleNoticeIsRetried() throws Exception {
    try (TwoNodes line = TwoNodes.inRealTime(folder).start().agreeOnTerms()) {
      List<Request> requests = new ArrayList<>();
      for (int i = 0; i < NOTICE_COUNT; i++) {
        requests.add(line.circleNotice("47 N 8 E", "2 NM", 5_000, 60 + 120 * i));
      }
      requests.add(3, line.circleNotice("nowhere", "2 NM", 5_000, 60));
      requests.add(new NoticeRequest.ChangeState("N-00000", NoticeStatus.ENDED));
      CompletableFuture<Boolean> open = new CompletableFuture<>();
      line.interceptNorth(host -> new BlockingHost(host, open));

      var submitted = CompletableFuture.supplyAsync(() -> line.south().submitAll(requests));
      try {
        line.waitUntil(() -> countQueuedNotices(line) == NOTICE_COUNT, "all notices are signed");
        // North declares a notice that overlaps South's first one. South signed that one without
        // knowing of North's, so it is refused as stale and must be signed again.
        TwoNodes.assertSucceeded(line.north().submit(requests.getFirst()));
      } finally {
        open.complete(true);
      }

      List<Reply> replies = new ArrayList<>(submitted.get());
      assertThat(replies).hasSameSizeAs(requests);
      assertThat(replies.removeLast().code()).isEqualTo("notice-unknown");
      assertThat(replies.remove(3).done()).isFalse();
      assertThat(replies).allMatch(each -> each.done() && each.index() != null);
      assertThat(replies.getFirst().index()).isGreaterThan(replies.getLast().index());
      assertThat(line.south().notices().notices(false)).hasSize(NOTICE_COUNT + 1);
    }
  }

  private static long countQueuedNotices(TwoNodes line) {
    return line.south().line().outbox().statements().stream()
        .filter(each -> each.kind().equals("NOTICE"))
        .count();
  }

  /** A host that blocks all submissions until {@code open} completes. */
  private record BlockingHost(PeerEndpoints host, CompletableFuture<Boolean> open)
      implements PeerEndpoints {
    @Override
    public PeerReply post(Call call, byte[] body) {
      if (call == Call.STATEMENTS || call == Call.BATCH || call == Call.NEXT_BATCH) {
        boolean _ = open.join();
      }
      return host.post(call, body);
    }

    @Override
    public PeerReply serveFile(Log log, String path) {
      return host.serveFile(log, path);
    }
  }
}
