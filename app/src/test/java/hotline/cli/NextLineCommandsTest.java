package hotline.cli;

import static hotline.cli.Cli.runExpectingRefusal;
import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.runForJson;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/**
 * Tests moving from a line that must end to its successor. The terms and notices are carried over,
 * and all keys except the root keys are replaced.
 */
@LongTest
@RealTime
class NextLineCommandsTest {
  @TempDir private Path temp;

  private Path northSuccessorDirectory;
  private Path southSuccessorDirectory;

  @BeforeEach
  void resolveSuccessorDirectories() {
    northSuccessorDirectory = temp.resolve("north-2");
    southSuccessorDirectory = temp.resolve("south-2");
  }

  @Test
  void termsAndNoticesAreCarriedOverToTheNextLine() throws IOException {
    Path notices = temp.resolve("notices.json");
    try (TwoPartyLine line = new TwoPartyLine(temp).startBothNodes().agreeOnFirstTerms()) {
      declareActiveNotice(line.southData);
      runSuccessfully("notice save --data", line.southData, "--out", notices);
      String before = runForJson(line.northData, "terms show").get(0).get("hash").asString();
      runSuccessfully(
          "terms save --data", line.northData, before, "--out", line.scratchFile("like"));
      foundSuccessorLine(line);
      line.stopNode(line.southData);
      line.stopNode(line.northData);
      line.startNode(northSuccessorDirectory);
      line.startNode(southSuccessorDirectory);
      agreeOnCarriedOverTerms(line);
      assertThat(runSuccessfully("notice load --data", southSuccessorDirectory, notices).out())
          .contains("ACTIVATED");
      assertThat(runSuccessfully("notice load --data", southSuccessorDirectory, notices).out())
          .as("loading the file again is harmless")
          .contains("declared");
      JsonNode listed =
          awaitJson(northSuccessorDirectory, "notice list", all -> all.size() == 1).get(0);
      assertThat(listed.get("party").asString()).isEqualTo("south");
      Path again = temp.resolve("again.json");
      runSuccessfully("notice save --data", southSuccessorDirectory, "--out", again);
      assertThat(readWithoutNoticeReferences(again))
          .isEqualTo(readWithoutNoticeReferences(notices));
      // A reported take-off amends the copy.
      runSuccessfully(
          "notice took-off --data",
          southSuccessorDirectory,
          listed.get("reference").asString(),
          "now");
      var _ =
          awaitJson(
              southSuccessorDirectory, "notice list", all -> all.at("/0/version").asInt() == 2);
      assertThat(runSuccessfully("notice load --data", southSuccessorDirectory, notices).out())
          .as("an amended copy is not declared again")
          .contains(listed.get("reference").asString());
      // After a restore, a notice that was declared since the backup has no volumes.
      ArrayNode saved = (ArrayNode) JsonMapper.shared().readTree(again);
      ((ArrayNode) saved.at("/0/notice/volumes")).removeAll();
      Files.writeString(again, saved.toString());
      assertThat(Cli.run("notice load --data", southSuccessorDirectory, again).out())
          .contains("volumes-missing: The exact volumes of this flight are not stored");
      line.stopNode(southSuccessorDirectory);
      line.stopNode(northSuccessorDirectory);
    }
  }

  @Test
  void loadedSortieHasItsLegsAndLocksAndNamesWhatStaysBehind() throws IOException {
    Path file = temp.resolve("notices.json");
    try (TwoPartyLine line = new TwoPartyLine(temp).startBothNodes().agreeOnFirstTerms()) {
      Path data = line.northData;
      runSuccessfully(
          "notice declare --category transit --label HAWK1 --start +120min --data",
          data,
          "--route",
          Cli.singleArgument(
              "46.00N 6.00E [take off 1465 ft, 300 kt] to 46.30N 8.00E [FL190, stay 20 min, 8 NM]"
                  + " to 46.00N 6.00E [land 1465 ft]"));
      String reference =
          awaitJson(data, "notice list", all -> all.size() == 1).at("/0/reference").asString();
      runSuccessfully("notice shift --feet 1000 --data", data, reference);
      var _ = awaitJson(data, "notice list", all -> all.at("/0/version").asInt() == 2);
      runSuccessfully("conflict lock --level --data", data, reference);
      runSuccessfully("notice save --data", data, "--out", file);
      runSuccessfully("notice end --data", data, reference);
      var _ = awaitJson(data, "notice list", JsonNode::isEmpty);

      assertThat(runSuccessfully("notice load --data", data, file).out())
          .contains("Not carried over: the total of earlier moves.");

      Path again = temp.resolve("again.json");
      runSuccessfully("notice save --data", data, "--out", again);
      JsonNode state = JsonMapper.shared().readTree(again).at("/0/privateState");
      assertThat(state.at("/legs/points/0").asString()).contains("[FL200, stay 20 min");
      assertThat(state.get("items").findValuesAsString("kind"))
          .containsExactly("label", "legs", "locks");
    }
  }

  /** Declares and activates a notice with one volume and a path. */
  private void declareActiveNotice(Path data) throws IOException {
    Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(600);
    Path volumes = temp.resolve("volumes.json");
    String json =
        """
        [{"outline": ["46.9 N 9.4 E", "47.1 N 9.6 E", "46.8 N 9.8 E"], "floor": "3000 m W84",
          "ceiling": "4000.123 m W84", "start": "%1$s", "end": "%2$s",
          "path": ["%1$s 46.95 N 9.5 E 3500 m W84", "%2$s 46.96 N 9.55 E 3600.5 m W84"]}]
        """
            .formatted(start, start.plusSeconds(900));
    Files.writeString(volumes, json);
    runSuccessfully(
        "notice declare --category patrol --label XY1 --data", data, "--volumes", volumes);
    JsonNode listed = awaitJson(data, "notice list", all -> all.size() == 1);
    runSuccessfully("notice activate --data", data, listed.get(0).get("reference").asString());
    awaitJson(data, "notice list", all -> all.get(0).get("state").asString().equals("ACTIVATED"));
  }

  private void foundSuccessorLine(TwoPartyLine line) throws IOException {
    runSuccessfully("line renew --data", line.northData, northSuccessorDirectory);
    runSuccessfully("line renew --data", line.southData, southSuccessorDirectory);
    assertThat(
            runExpectingRefusal("line renew --data", line.southData, southSuccessorDirectory).err())
        .contains("already exists");
    for (String key : List.of("node.key", "log.key", "cosigner.key", "disclosure.secret")) {
      assertThat(northSuccessorDirectory.resolve("keys").resolve(key))
          .content()
          .isNotEqualTo(Files.readString(line.northData.resolve("keys").resolve(key)));
    }
    runSuccessfully(
        "party export --data", northSuccessorDirectory, "--out", line.scratchFile("north-2"));
    runSuccessfully(
        "party export --data", southSuccessorDirectory, "--out", line.scratchFile("south-2"));
    runSuccessfully("party add --data", northSuccessorDirectory, line.scratchFile("south-2"));
    runSuccessfully("party add --data", southSuccessorDirectory, line.scratchFile("north-2"));
    assertThat(runForJson(southSuccessorDirectory, "party list").get(1).get("fingerprint"))
        .isEqualTo(runForJson(line.southData, "party list").get(1).get("fingerprint"));
    runSuccessfully(
        "line found --data",
        northSuccessorDirectory,
        singleArgument("Test line 2"),
        "--out",
        line.scratchFile("genesis-2"));
    runSuccessfully("line join --data", southSuccessorDirectory, line.scratchFile("genesis-2"));
  }

  private void agreeOnCarriedOverTerms(TwoPartyLine line) {
    Path first = temp.resolve("first.cbor");
    runSuccessfully(
        "terms draft --rvsm-approved yes --data",
        northSuccessorDirectory,
        "--like",
        line.scratchFile("like"),
        "--out",
        first);
    awaitJson(northSuccessorDirectory, "record show", entries -> !entries.isEmpty());
    runSuccessfully("terms propose --data", northSuccessorDirectory, first);
    JsonNode proposed = awaitJson(southSuccessorDirectory, "terms show", terms -> !terms.isEmpty());
    runSuccessfully(
        "terms sign --data", southSuccessorDirectory, proposed.get(0).get("hash").asString());
    awaitJson(
        southSuccessorDirectory,
        "terms show",
        all -> all.get(0).get("state").asString().equals("IN_FORCE"));
    assertThat(runSuccessfully("terms show --data", southSuccessorDirectory).out())
        .contains("zurich", "East");
    runSuccessfully("status restore --data", northSuccessorDirectory, "Open.");
    runSuccessfully("status restore --data", southSuccessorDirectory, "Open.");
  }

  private static String readWithoutNoticeReferences(Path file) throws IOException {
    return Files.readString(file)
        .replaceAll("N-[0-9A-Z]{5}|\"(entity|former)\":(\"[0-9a-f]+\"|null)", "N");
  }
}
