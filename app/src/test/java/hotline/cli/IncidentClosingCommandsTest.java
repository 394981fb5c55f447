package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.hasElementWithField;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands that close and reopen an incident. */
@GateTest
class IncidentClosingCommandsTest {
  @Test
  void incidentIsClosedByAllPartiesAndReopenedByOne(@TempDir Path folder) throws IOException {
    try (TwoPartyLine line = new TwoPartyLine(folder).startBothNodes().agreeOnFirstTerms()) {
      Path northDir = line.northData;
      Path southDir = line.southData;
      String opened =
          runSuccessfully(
                  "incident open --data",
                  northDir,
                  singleArgument("Lights"),
                  "--start 2026-11-22T10:00Z",
                  "--end 2026-11-22T10:10Z",
                  singleArgument("They shone at us."),
                  "--json")
              .outputAsJson()
              .get("id")
              .asString();
      String show = "incident show " + opened;
      awaitJson(southDir, "incident list", all -> hasElementWithField(all, "title", "Lights"));
      runSuccessfully(
          "incident close --data", northDir, opened, singleArgument("Nothing is left to say."));
      awaitJson(southDir, show, shown -> shown.get("closings").get("by").size() == 1);
      assertThat(runSuccessfully(show, "--data", southDir).out())
          .contains("for north; open until every party closes it");
      runSuccessfully("incident close --data", southDir, opened, singleArgument("Nor here."));
      awaitJson(northDir, show, shown -> shown.get("closings").get("closed").asBoolean());
      assertThat(runSuccessfully(show, "--data", northDir).out()).contains("Closed by all");
      assertThat(runSuccessfully("incident list --data", northDir).out()).contains("  closed  ");
      runSuccessfully(
          "incident reopen --data", northDir, opened, singleArgument("There is a new recording."));
      awaitJson(southDir, show, shown -> !shown.get("closings").get("closed").asBoolean());
      assertThat(runSuccessfully(show, "--data", southDir).out()).contains("reopened by north");
    }
  }
}
