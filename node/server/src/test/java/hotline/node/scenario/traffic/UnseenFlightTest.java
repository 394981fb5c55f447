package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.NoticeStatus;
import hotline.api.view.traffic.FlightCoverage;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that North's list names the active flights whose aircraft its feed does not show. */
@GateTest
class UnseenFlightTest {
  @TempDir private Path folder;

  @Test
  void activeFlightsAreCountedAgainstTheAircraftThatAreChecked() throws IOException {
    TwoNodes line = new TwoNodes(folder);
    line.northTrafficConfig =
        ScriptedFlights.feed(
            folder.resolve("north.csv"),
            new ScriptedFlights.Aircraft("4b0001", "OURS", 47.0, 8.0, 31_000, 5, 90),
            new ScriptedFlights.Aircraft("4b0002", "OTHER", 46.7, 8.0, 31_000, 5, 90));
    try (line) {
      line.start().agreeOnTerms();
      ScriptedFlights.activate(line, line.north(), "OURS", "47 N 8 E", 30_000);
      String silent = ScriptedFlights.activate(line, line.north(), "SILENT", "45 N 8 E", 30_000);
      String near = ScriptedFlights.activate(line, line.south(), "NEAR", "47.3 N 8 E", 30_000);
      ScriptedFlights.activate(line, line.south(), "FAR", "49 N 8 E", 30_000);
      ScriptedFlights.activate(line, line.south(), "BELOW", "47 N 8 E", 10_000);
      // One unidentified aircraft can stand for only one of these two flights.
      ScriptedFlights.activate(line, line.south(), "FIRST", "46.7 N 8 E", 30_000);
      String second = ScriptedFlights.activate(line, line.south(), "SECOND", "46.7 N 8 E", 30_000);
      assertThat(coverage(line).active()).isEqualTo(5);
      assertThat(coverage(line).notSeen()).isEqualTo(5);

      assertSucceeded(line.north().submit(new TrafficRequest.RunFeed("own", true)));
      line.waitUntil(() -> coverage(line).notSeen() == 3, "two aircraft are seen");
      assertThat(coverage(line).possiblySeen()).isEqualTo(1);
      assertThat(coverage(line).unseenFlights())
          .extracting(FlightCoverage.ExpectedFlight::entity)
          .containsExactly(silent, near, second);
      line.waitUntil(
          () -> unseenTitles(line).equals(List.of("Active flights not seen: 3 of 5")),
          "the list counts them");

      assertSucceeded(
          line.north().submit(new NoticeRequest.ChangeState(silent, NoticeStatus.ENDED)));
      assertSucceeded(line.south().submit(new NoticeRequest.ChangeState(near, NoticeStatus.ENDED)));
      assertSucceeded(
          line.south().submit(new NoticeRequest.ChangeState(second, NoticeStatus.ENDED)));
      line.waitUntil(() -> unseenTitles(line).isEmpty(), "the item ends with the flights");
    }
  }

  private static FlightCoverage coverage(TwoNodes line) {
    return line.north().flightAttention().flightCoverage();
  }

  private static List<String> unseenTitles(TwoNodes line) {
    return line.north().todo().readList(TodoApi.Patience.LONG).items().stream()
        .filter(item -> item.kind() == ItemKind.UNSEEN_FLIGHTS && !item.sounds())
        .map(item -> item.title().toString())
        .toList();
  }
}
