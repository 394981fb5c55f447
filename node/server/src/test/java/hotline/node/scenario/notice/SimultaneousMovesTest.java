package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Officers of one party move their flights at the same time. */
@GateTest
@RealTime
class SimultaneousMovesTest {
  @Test
  void moveThatAwaitsAnAnswerDelaysNoOtherAndIsCheckedAgain(@TempDir Path folder) throws Exception {
    try (TwoNodes line = TwoNodes.inRealTime(folder).start().agreeOnTerms()) {
      Instant start = line.clock.instant().plusSeconds(7_200);
      String early = declare(line, "HAWK1", start);
      String late = declare(line, "HAWK2", start.plusSeconds(3_600));
      // The coarse airspace of this flight is in the way of both moves, but its volume is not.
      assertSucceeded(
          line.south()
              .submit(
                  TwoNodes.circleNotice(start.plusSeconds(1_800), "47.16 N 8 E", "2 NM", 20_000)));
      line.awaitAllEntriesConfirmedAtSouth();

      var second = new AtomicReference<Reply>();
      onFirstEnquiry(
          line,
          () ->
              second.set(
                  CompletableFuture.supplyAsync(() -> reschedule(line, late, -1_800)).join()));
      Reply first = reschedule(line, early, 1_800);

      assertSucceeded(requireNonNull(second.get(), "South was not asked: " + first));
      assertThat(first.code()).isEqualTo(RefusalCodes.MOVE_CONFLICTS);
    }
  }

  @Test
  void twoMovesAtOnceDoNotTakeTheSameAirspace(@TempDir Path folder) throws Exception {
    try (TwoNodes line = TwoNodes.inRealTime(folder).start().agreeOnTerms();
        ExecutorService officers = Executors.newVirtualThreadPerTaskExecutor()) {
      Instant start = line.clock.instant().plusSeconds(7_200);
      String early = declare(line, "HAWK1", start);
      String late = declare(line, "HAWK2", start.plusSeconds(3_600));
      List<Callable<Reply>> moves =
          List.of(() -> reschedule(line, early, 1_800), () -> reschedule(line, late, -1_800));

      assertThat(officers.invokeAll(moves))
          .extracting(Future::resultNow)
          .filteredOn(reply -> !reply.done())
          .extracting(Reply::code)
          .containsExactly(RefusalCodes.MOVE_CONFLICTS);
    }
  }

  @Test
  void everyOneOfManyFreeMovesIsApplied(@TempDir Path folder) throws Exception {
    try (TwoNodes line = TwoNodes.inRealTime(folder).start().agreeOnTerms();
        ExecutorService officers = Executors.newVirtualThreadPerTaskExecutor()) {
      Instant start = line.clock.instant().plusSeconds(7_200);
      List<Callable<Reply>> moves = new ArrayList<>();
      for (int i = 0; i < 16; i++) {
        String flight = declare(line, "HAWK" + i, start.plusSeconds(i * 3_600L));
        moves.add(() -> reschedule(line, flight, 60));
      }

      for (Future<Reply> reply : officers.invokeAll(moves)) {
        assertSucceeded(reply.get());
      }
    }
  }

  private static String declare(TwoNodes line, String label, Instant start) {
    assertSucceeded(
        line.north()
            .submit(
                TwoNodes.circleNotice(start, "47 N 8 E", "2 NM", 20_000).toBuilder()
                    .label(label)
                    .build()));
    return line.north().notices().notices(false).stream()
        .max(Comparator.comparing(FlightViews.Notice::start))
        .orElseThrow()
        .entity();
  }

  private static Reply reschedule(TwoNodes line, String flight, long seconds) {
    return line.north().submit(new NoticeRequest.Reschedule(flight, null, seconds, null, null));
  }

  /** Makes South run an action before it answers its first enquiry. */
  private static void onFirstEnquiry(TwoNodes line, Runnable action) {
    var isFirst = new AtomicBoolean(true);
    line.interceptSouth(honest ->
        new PeerEndpoints() {
          @Override
          public PeerReply post(Call call, byte[] body) {
            if (call == Call.DETAILS && isFirst.getAndSet(false)) {
              action.run();
            }
            return honest.post(call, body);
          }

          @Override
          public PeerReply serveFile(Log log, String path) {
            return honest.serveFile(log, path);
          }
        });
  }
}
