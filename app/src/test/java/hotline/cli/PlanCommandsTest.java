package hotline.cli;

import static hotline.cli.Cli.runExpectingRefusal;
import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.hasElementWithField;
import static hotline.cli.TwoPartyLine.runForJson;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the planner's commands and HTTP operations against two real nodes. */
@GateTest
class PlanCommandsTest {
  @TempDir private Path folder;
  private TwoPartyLine line;

  @BeforeEach
  void startLine() throws IOException {
    line = new TwoPartyLine(folder).startBothNodes().agreeOnFirstTerms();
  }

  @AfterEach
  void stopLine() throws IOException {
    line.close();
  }

  @Test
  @LongTest
  @RealTime
  void planCanUseDoubledLimitsAndBeAppliedInPart() {
    String easy = declareConflictingFlights("EASY", "46.3 N 6.5 E", "FL310", "FL320");
    String deep = declareConflictingFlights("DEEP", "46.3 N 7.5 E", "FL310", "FL340");
    String locked = declareConflictingFlights("LOCKED", "46.3 N 8.5 E", "FL310", "FL320");
    assertThat(runSuccessfully("conflict lock --level --data", line.southData, locked).out())
        .contains("level locked, time not locked");
    assertThat(runSuccessfully("conflict locks --data", line.southData).out()).contains(locked);

    assertThat(runSuccessfully("conflict resolve --data", line.southData).out())
        .contains(easy + " EASY", "2000 ft", "proposed", "NOT MOVED YET", "resolves 1 of 3")
        .contains("The limits do not allow", "A lock on the flight");
    String plan =
        runForJson(line.southData, "conflict resolve --twice-as-far").get("id").asString();
    assertThat(
            runExpectingRefusal("conflict resolve --plan P-0 --apply --data", line.southData).err())
        .startsWith("refused (plan-unknown)");
    assertThat(
            runExpectingRefusal(
                    "conflict resolve --apply --plan",
                    plan,
                    "--only",
                    locked,
                    "--data",
                    line.southData)
                .err())
        .startsWith("refused (move-unknown)");
    assertThat(
            runSuccessfully(
                    "conflict resolve --apply --plan",
                    plan,
                    "--only",
                    deep,
                    "--data",
                    line.southData)
                .out())
        .contains("Moved 1 flight.", "applied", "proposed");
    awaitJson(line.northData, "conflict list", all -> all.size() == 2);

    assertThat(
            runSuccessfully("conflict resolve --move-held --apply --unable --data", line.southData)
                .out())
        .contains("Moved 1 flight.", "Answered UNABLE for 1 conflict.");
    JsonNode offered =
        awaitJson(
            line.northData,
            "conflict list",
            all -> all.size() == 1 && all.get(0).hasNonNull("counterMessageId"));
    assertThat(runSuccessfully("conflict list --data", line.northData).out())
        .contains("ours to try");
    runSuccessfully(
        "conflict answer --data",
        line.northData,
        offered.get(0).get("reference").asString(),
        "unable");
    awaitJson(
        line.southData, "conflict list", all -> hasElementWithField(all, "unresolvable", "true"));

    runSuccessfully("conflict unlock --data", line.southData, locked);
    runSuccessfully("conflict resolve --apply --data", line.southData);
    awaitJson(line.southData, "conflict list", JsonNode::isEmpty);
  }

  @Test
  void resultOfFindShiftCanBePostedUnchanged() throws Exception {
    String flight = declareConflictingFlights("POSTED", "46.3 N 9.5 E", "FL310", "FL320");
    String found = postToSouth("notices/" + flight + "/find-shift", "").body();
    String shift = JsonMapper.shared().readTree(found).get("shift").toString();

    String other = declareFlight(line.southData, "OTHER", "47.3 N 9.5 E", "FL310", "FL320");
    HttpResponse<String> contradictory = postToSouth("notices/" + other + "/shift", shift);
    assertThat(contradictory.statusCode()).isEqualTo(400);
    assertThat(contradictory.body()).contains("differs from its value in the URL");

    assertThat(postToSouth("notices/" + flight + "/shift", shift).statusCode()).isBetween(200, 202);
    awaitJson(line.southData, "conflict list", JsonNode::isEmpty);
  }

  /** Declares the same block for both parties, and returns the reference of South's. */
  private String declareConflictingFlights(String label, String at, String floor, String ceiling) {
    String first = declareFlight(line.northData, label, at, floor, ceiling);
    awaitJson(line.southData, "notice list", all -> hasElementWithField(all, "reference", first));
    String later = declareFlight(line.southData, label, at, floor, ceiling);
    awaitJson(
        line.southData,
        "conflict list",
        all ->
            hasElementWithField(all, "ownReference", later)
                && all.valueStream().allMatch(each -> each.get("toBeAnsweredHere").asBoolean()));
    return later;
  }

  private String declareFlight(Path party, String label, String at, String floor, String ceiling) {
    runSuccessfully(
        "notice declare --category transit --start 2030-01-01T10:00Z --end 2030-01-01T11:00Z",
        "--label " + label + " --floor " + floor + " --ceiling " + ceiling,
        "--radius",
        singleArgument("5 NM"),
        "--at",
        singleArgument(at),
        "--data",
        party);
    return awaitJson(party, "notice list", all -> hasElementWithField(all, "label", label))
        .valueStream()
        .filter(each -> each.get("label").asString("").equals(label))
        .findFirst()
        .orElseThrow()
        .get("reference")
        .asString();
  }

  private HttpResponse<String> postToSouth(String path, String body) throws Exception {
    String token = Files.readString(line.southData.resolve("api.token")).strip();
    try (HttpClient client = TwoPartyLine.newHttpClient()) {
      return client.send(
          HttpRequest.newBuilder(
                  URI.create(TwoPartyLine.apiAddress(line.southData)).resolve("/line/v1/" + path))
              .header("Authorization", "Bearer " + token)
              .header("Content-Type", "application/json")
              .POST(HttpRequest.BodyPublishers.ofString(body))
              .build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }
}
