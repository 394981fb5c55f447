package hotline.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import hotline.testkit.Released;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests that a client written for the API of the latest release still works with the current one,
 * apart from the intended removals.
 */
class ReleasedApiTest {
  @TempDir private Path folder;

  @GateTest
  @Test
  void currentApiRetainsEveryReleasedOperationAndField() throws Exception {
    JsonNode currentDocument;
    try (WebFixture web = new WebFixture(folder, 1)) {
      currentDocument =
          JsonMapper.shared().readTree(web.getWithToken("/line/v1/openapi.json").body());
    }
    JsonNode released = releasedDocumentWithReplacement("", "");
    List<String> broken =
        new ArrayList<>(ApiCompatibility.findBreakingChanges(released, currentDocument));
    for (String schema : released.at("/components/schemas").propertyNames()) {
      if (!currentDocument.at("/components/schemas").has(schema)) {
        broken.add("the schema " + schema + " is gone");
      }
    }
    assertThat(broken).hasSameElementsAs(Released.intendedRemovals("api"));
  }

  /**
   * Every peer API call and log file that a released node uses must still be served. Otherwise such
   * a node would keep retrying for ever.
   */
  @Test
  void everyPeerCallOfAReleasedNodeIsStillAccepted() throws Exception {
    Map<String, Integer> calls =
        Map.of(
            "statements", 16_384,
            "batch", 65_536,
            "urgent", 16_384,
            "add-checkpoint", 65_536,
            "details", 65_536,
            "telemetry", 1_024);
    try (WebFixture web = new WebFixture(folder, 1)) {
      for (Map.Entry<String, Integer> call : calls.entrySet()) {
        String longest = "x".repeat(call.getValue());
        assertThat(web.postWithToken("/peer/v1/" + call.getKey(), longest).body())
            .as(call.getKey())
            .isEqualTo(longest);
      }
      for (String log : List.of("record", "outcomes")) {
        for (String file : List.of("checkpoint", "tile/0/000.p/7", "tile/entries/000")) {
          assertThat(web.getAsBrowser("/peer/v1/" + log + "/" + file).statusCode()).isEqualTo(200);
        }
      }
    }
  }

  @Test
  void compatibilityCheckReportsEachKindOfBreakingChange() throws IOException {
    assertBreakingChangeReported("Checked\"", "Preview\"", "Checked is renamed to Preview");
    assertBreakingChangeReported(
        "\"get-alarms\"", "\"get-rings\"", "get /line/v1/alarms has another operationId");
    assertBreakingChangeReported(
        "/prove/{id}", "/prove/{entry}", "get /line/v1/record/prove/{id} is gone");
    assertBreakingChangeReported(
        "\"/line/v1/alarms\":", "\"/line/v1/rings\":", "get /line/v1/alarms is gone");
    assertBreakingChangeReported(
        "\"name\":\"limit\"", "\"name\":\"most\"", "get /line/v1/messages?limit is gone");
    assertBreakingChangeReported("\"overdue\":{", "\"late\":{", "Due.overdue is gone");
    assertBreakingChangeReported(
        "\"ceiling\":{\"type\":\"integer\"",
        "\"ceiling\":{\"type\":\"string\"",
        "Band.ceiling was [integer] and is [string]");
    assertBreakingChangeReported(
        "\"enum\":[\"OPEN\",\"CLEARED\",\"UNABLE\"]",
        "\"enum\":[\"OPEN\",\"CLEARED\",\"NOBODY\"]",
        "Conflict.state was one of [CLEARED, OPEN, UNABLE] and is one of [CLEARED, NOBODY, OPEN]");
    assertBreakingChangeReported(
        "\"words\":{\"type\":\"string\"",
        "\"words\":{\"type\":[\"string\",\"null\"]",
        "Due.words may newly be null");
    assertBreakingChangeReported(
        "\"required\":[\"toOfficer\"",
        "\"required\":[\"toPost\"",
        "HandingOver.toPost is newly required");
  }

  private static void assertBreakingChangeReported(
      String original, String replacement, String expectedMessage) throws IOException {
    assertThat(
            ApiCompatibility.findBreakingChanges(
                releasedDocumentWithReplacement("", ""),
                releasedDocumentWithReplacement(original, replacement)))
        .contains(expectedMessage);
  }

  private static JsonNode releasedDocumentWithReplacement(String original, String replacement)
      throws IOException {
    return JsonMapper.shared()
        .readTree(Released.latest().readText("openapi.json").replace(original, replacement));
  }
}
