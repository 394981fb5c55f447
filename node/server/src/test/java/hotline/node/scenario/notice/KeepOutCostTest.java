package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.view.KeepOutViews;
import hotline.api.view.NoticeStatus;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the cost of listing keep-outs by the memory that it allocates, which no load changes. */
@GateTest
class KeepOutCostTest {
  private static final int FLIGHT_COUNT = 240;
  private static final int KEEP_OUT_COUNT = 60;

  @TempDir Path folder;

  @Test
  void listCostsTheSumOfFlightsAndKeepOutsAndStillFindsEachCrossing() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      List<Request> flights =
          IntStream.range(0, FLIGHT_COUNT)
              .<Request>mapToObj(i -> line.circleNotice("47 N 8 E", "2 NM", 10_000, 60 + 20 * i))
              .toList();
      assertThat(line.north().submitAll(flights)).allMatch(Reply::done);
      sendDistantKeepOuts(line, 0, 1);
      long forFlights = bytesToList(line.north());

      sendDistantKeepOuts(line, 1, KEEP_OUT_COUNT);
      long forKeepOuts = bytesToList(line.south());

      assertThat(bytesToList(line.north())).isLessThan((forFlights + forKeepOuts) * 3 / 2);
      assertThat(affectedFlights(line)).isEmpty();

      assertSucceeded(line.north().submit(line.circleNotice("30 N 10 E", "2 NM", 10_000, 60)));
      assertThat(affectedFlights(line)).hasSize(1);
      String crossing = affectedFlights(line).getFirst();
      assertSucceeded(
          line.north().submit(new NoticeRequest.ChangeState(crossing, NoticeStatus.ENDED)));
      assertThat(affectedFlights(line)).isEmpty();
    }
  }

  private static void sendDistantKeepOuts(TwoNodes line, int from, int to) {
    for (int i = from; i < to; i++) {
      List<String> centre = List.of("%d N %d E".formatted(30 + i % 10, 10 + i / 10));
      var volume = new KeepOutRequest.KeepOutVolume(centre, "10 NM", null, null, null, null, null);
      assertSucceeded(line.south().submit(new KeepOutRequest.SendKeepOut(volume, null)));
    }
    line.waitUntil(
        () -> line.north().keepOuts().keepOutsInEffect().size() == to, "North has the keep-outs");
  }

  /** Measures a repeated query. In simulated time, all of its work is on the calling thread. */
  private static long bytesToList(LineApi party) {
    var thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    assertThat(party.keepOuts().keepOutsInEffect()).isNotEmpty();
    long before = thread.getCurrentThreadAllocatedBytes();
    assertThat(party.keepOuts().keepOutsInEffect()).isNotEmpty();
    return thread.getCurrentThreadAllocatedBytes() - before;
  }

  private static List<String> affectedFlights(TwoNodes line) {
    return line.north().keepOuts().keepOutsInEffect().stream()
        .flatMap(each -> requireNonNull(each.affected()).flights().stream())
        .map(KeepOutViews.AffectedFlight::entity)
        .toList();
  }
}
