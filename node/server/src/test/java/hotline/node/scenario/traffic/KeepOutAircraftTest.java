package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.KeepOutRequest;
import hotline.api.request.TrafficRequest;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a keep-out names the aircraft in it, and the flights that might be. */
@GateTest
class KeepOutAircraftTest {
  @TempDir private Path folder;

  @Test
  void receiverNamesItsOwnAircraftAndAPreviewNamesAll() throws IOException {
    TwoNodes line = new TwoNodes(folder);
    line.northTrafficConfig =
        ScriptedFlights.feed(
            folder.resolve("north.csv"),
            new ScriptedFlights.Aircraft("4b0001", "OURS", 47.0, 8.0, 31_000, 5, 90),
            new ScriptedFlights.Aircraft("4b0002", "OTHER", 46.8, 8.0, 31_000, 5, 90));
    try (line) {
      line.start().agreeOnTerms();
      ScriptedFlights.activate(line, line.north(), "OURS", "47 N 8 E", 30_000);
      ScriptedFlights.activate(line, line.north(), "SILENT", "45 N 8 E", 30_000);
      assertSucceeded(line.north().submit(new TrafficRequest.RunFeed("own", true)));
      var keepOut =
          new KeepOutRequest.SendKeepOut(
              new KeepOutRequest.KeepOutVolume(
                  List.of("47 N 8 E"), "20 NM", null, null, null, null, null),
              null);

      assertSucceeded(line.south().submit(keepOut));

      line.waitUntil(
          () ->
              line.north().keepOuts().keepOutsInEffect().stream()
                  .map(each -> each.summary().toString())
                  .anyMatch(each ->
                      each.startsWith("Inside now: OURS. Your flights that cross it: OURS (")
                          && each.endsWith("possibly inside: SILENT.")),
          "North's aircraft and its unseen flight are named");
      assertThat(line.north().keepOuts().previewKeepOut(keepOut).summary().toString())
          .contains("OURS", "OTHER");
    }
  }
}
