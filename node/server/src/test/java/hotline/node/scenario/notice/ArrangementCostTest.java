package hotline.node.scenario.notice;

import static hotline.node.scenario.PlannerFixture.WEST_POSITION;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.request.ArrangementRequest;
import hotline.api.view.ArrangementViews.ArrangementForm;
import hotline.api.view.FlightViews.Conflict;
import hotline.node.scenario.PlannerFixture;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Arranges every conflict of one flight by levels, and prints the processor time that both nodes
 * take for it. The first run warms up the JVM.
 */
@LongTest
class ArrangementCostTest {
  private static final int LISTED_CONFLICTS = 24_000;

  @Test
  void oneFlightCanHaveManyArrangements(@TempDir Path folder) throws IOException {
    for (int count : List.of(60, 12, 120)) {
      try (var line = new TwoNodes(Files.createDirectory(folder.resolve("line" + count)))) {
        arrangeAndList(line.start().agreeOnTerms(), count);
      }
    }
  }

  private static void arrangeAndList(TwoNodes line, int count) {
    var flights = new PlannerFixture(line);
    flights.declareFlight(
        line.north(), flights.blockNotice("ORBIT", WEST_POSITION, 140, 180, 120, 780));
    for (int i = 0; i < count; i++) {
      flights.declareFlight(
          line.south(),
          flights.blockNotice("CROSS" + i, WEST_POSITION, 140, 180, 130 + 5 * i, 134 + 5 * i));
    }
    flights.awaitConflicts(count);

    long startNs = processorNs();
    for (Conflict each : conflictsAt(line.north())) {
      var proposal =
          new ArrangementRequest.Propose(
              each.reference(), ArrangementForm.LEVELS, "FL170", "FL150", null, null, null);
      String id = requireNonNull(assertSucceeded(line.north().submit(proposal)).id());
      line.awaitAllEntriesConfirmedAtSouth();
      assertSucceeded(
          line.south().submit(new ArrangementRequest.Decide(id, ArrangementRequest.Step.AGREE)));
    }
    long madeNs = processorNs();
    int lists = LISTED_CONFLICTS / count;
    for (int i = 0; i < lists; i++) {
      assertThat(conflictsAt(line.north())).hasSize(count).allMatch(Conflict::arranged);
    }
    System.out.printf(
        Locale.ROOT,
        "%d arrangements: %.1f ms to make each, %.2f ms to list all%n",
        count,
        (madeNs - startNs) / 1e6 / count,
        (processorNs() - madeNs) / 1e6 / lists);
  }

  private static List<Conflict> conflictsAt(LineApi party) {
    return party.conflicts().conflicts(false);
  }

  private static long processorNs() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos();
  }
}
