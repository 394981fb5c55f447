package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.request.TrafficRequest;
import hotline.api.view.traffic.PositionViews.SharingState;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.traffic.ScriptedFlights.Aircraft;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests shared positions when a flight has several aircraft. */
class SharedFormationTest extends SharingScenario {
  @Test
  @LongTest
  void formationHasOneReportedCardAndASplitMakesTheBatchIncomplete() throws IOException {
    Aircraft wing = new Aircraft("4b0004", "WING", 47.005, 8.0, 31_000, 300, 90);
    try (TwoNodes line = newLine(OURS, wing)) {
      line.start().agreeOnTerms(termsWithSharing(line));
      String ours = ScriptedFlights.activate(line, line.north(), "OURS", "47 N 8.1 E", 30_000);
      String dark = ScriptedFlights.activate(line, line.south(), "DARK", "47 N 8.4 E", 30_000);
      assertSucceeded(line.north().submit(members(ours, "WING")));
      runFeed(line.north());
      runFeed(line.south());
      line.waitUntil(
          () ->
              items(line.north(), ItemKind.REPORTED_ALERT).stream()
                  .anyMatch(each -> each.title().toString().startsWith("OURS + WING and ")),
          "one card names both members");
      assertThat(line.north().alerts().alerts(true)).isEmpty();
      awaitState(line, line.north(), SharingState.RUNNING);

      assertSucceeded(line.south().submit(members(dark, "DISTANT")));
      awaitState(line, line.north(), SharingState.INCOMPLETE);
      assertThat(batchesAtNorth).allMatch(each -> payloadOf(each).reports().size() <= 1);
      assertSucceeded(line.south().submit(members(dark)));
      awaitState(line, line.north(), SharingState.RUNNING);
    }
  }

  private static TrafficRequest.FlownBy members(String flight, String... names) {
    return new TrafficRequest.FlownBy(flight, null, null, null, null, List.of(names));
  }
}
