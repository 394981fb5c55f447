package hotline.cli;

import static hotline.cli.Cli.runExpectingRefusal;
import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static hotline.cli.TwoPartyLine.apiAddress;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.awaitStatus;
import static hotline.cli.TwoPartyLine.hasElementWithField;
import static hotline.cli.TwoPartyLine.runForJson;
import static hotline.cli.TwoPartyLine.submit;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.WatchRequest;
import hotline.cli.client.LineClient;
import hotline.cli.command.ExitCode;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Runs the commands against two real nodes, which are themselves set up through the command line.
 */
@RealTime
class CommandsTest {
  @TempDir private static Path temp;
  private static TwoPartyLine line;
  private static Path northDir;
  private static Path southDir;

  @BeforeAll
  static void startLine() throws IOException {
    line = new TwoPartyLine(temp).startBothNodes().agreeOnFirstTerms();
    northDir = line.northData;
    southDir = line.southData;
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  @Test
  void fingerprintsAndTheLineAreTheSameOnBothSides() {
    JsonNode atNorth = runForJson(northDir, "party list");
    JsonNode atSouth = runForJson(southDir, "party list");
    assertThat(atNorth.get(0).get("fingerprint")).isEqualTo(atSouth.get(1).get("fingerprint"));
    assertThat(atNorth.get(1).get("fingerprint")).isEqualTo(atSouth.get(0).get("fingerprint"));
    assertThat(runForJson(northDir, "line show")).isEqualTo(runForJson(southDir, "line show"));
    assertThat(runSuccessfully("party list --data", northDir).out())
        .contains("north (own)", "fingerprint");
    assertThat(runSuccessfully("terms show --data", southDir).out())
        .contains("in force", "5 NM", "zurich");
  }

  @Test
  void invalidFilesAreRefused() throws IOException {
    Path junk = Files.writeString(line.scratchFile("junk"), "not CBOR");
    assertThat(runExpectingRefusal("party add --data", northDir, junk).err())
        .contains("not a valid party file");
    assertThat(runExpectingRefusal("line join --data", southDir, junk).err())
        .contains("this file is not a");
    assertThat(runExpectingRefusal("line found --data", northDir, "Again").err())
        .startsWith("hotline: ");
    assertThat(runExpectingRefusal("terms propose --data", northDir, junk).err())
        .contains("is not a valid sheet of terms: line 1");
    Path empty = Files.createFile(line.scratchFile("empty"));
    assertThat(runExpectingRefusal("terms propose --data", northDir, empty).err())
        .as("an empty sheet must not be signed")
        .contains("is not a valid sheet of terms: it has no clause");
    assertThat(
            runExpectingRefusal("terms propose --data", northDir, line.scratchFile("terms")).err())
        .as("terms 1 are in force")
        .startsWith("refused (terms-not-next)");
    assertThat(runExpectingRefusal("terms sign ffff --data", southDir).err())
        .contains("There is no proposal of terms ffff");
    assertThat(runExpectingRefusal("terms refuse ffff --reason No --data", southDir).err())
        .contains("ffff");
  }

  @Test
  void stopIsDeliveredAcknowledgedAnsweredAndHandedOver() throws IOException {
    runSuccessfully("watch take --data", northDir, "duty Ann");
    String id = submit(southDir, "stop Now.");
    awaitJson(northDir, "message list", all -> hasElementWithField(all, "id", id));
    String idPrefix = id.substring(0, 16);
    assertThat(runSuccessfully("message alarms --data", northDir).out()).contains("ALARM", "Now.");
    runSuccessfully("message displayed --post duty --data", northDir, idPrefix);
    runSuccessfully("message accept --data", northDir, idPrefix, "--post duty --officer Ann");
    runSuccessfully("message answer --data", northDir, idPrefix, "wilco Stopped.");
    awaitJson(
        southDir,
        "message list",
        all ->
            all.valueStream()
                .anyMatch(each ->
                    each.get("id").asString().equals(id)
                        && each.get("delivery").get("answer").asString("").equals("WILCO")));
    assertThat(runSuccessfully("message list --data", southDir).out())
        .contains("STOP", "WILCO", "Now.");
    assertThat(runSuccessfully("watch show --data", northDir).out()).contains("Ann");
    runSuccessfully("watch handover --data", northDir, "duty Bea --open", id);
    awaitJson(southDir, "watch show", posts -> hasElementWithField(posts, "handingTo", "Bea"));
    awaitJson(northDir, "watch show", posts -> hasElementWithField(posts, "handingTo", "Bea"));
    String token = Files.readString(northDir.resolve("api.token")).strip();
    try (LineClient client =
        LineClient.create(URI.create(apiAddress(northDir)), Optional.of(token))) {
      assertThat(client.submit(new WatchRequest.Take("duty", "Bea", false)).code())
          .isEqualTo("open-items-not-read");
    }
    Cli.CommandResult taken = runSuccessfully("watch take --data", northDir, "duty Bea");
    assertThat(taken.out()).startsWith("Ann hands over with 1 open item.").contains("STOP " + id);
    awaitJson(northDir, "watch show", posts -> hasElementWithField(posts, "officer", "Bea"));
    assertThat(
            runExpectingRefusal("message accept ffff --post duty --officer A --data", northDir)
                .err())
        .contains("There is no message ffff");
    assertThat(runExpectingRefusal("message answer ffff roger --data", northDir).err())
        .contains("ffff");
    assertThat(runExpectingRefusal("watch take kitchen Ann --data", northDir).err())
        .startsWith("refused (post-unknown)");
  }

  @Test
  void everyKindOfMessageIsSent() {
    for (String kind : new String[] {"distress", "warning", "query", "line-check", "text"}) {
      String id =
          submit(
              southDir, "message send", kind, singleArgument("About " + kind), "--to north/duty");
      awaitJson(northDir, "message list", all -> hasElementWithField(all, "id", id));
    }
    String warningId =
        submit(
            southDir,
            "message send warning --floor FL300 --ceiling FL310 --language en --reply-within 30",
            singleArgument("Balloon."),
            "--at",
            singleArgument("46.5 N 8.5 E"));
    JsonNode all =
        awaitJson(
            northDir,
            "message list --limit 1000",
            list -> hasElementWithField(list, "id", warningId));
    assertThat(all.toString()).contains("Balloon.");
    assertThat(
            runExpectingRefusal(
                    "message send warning --data", southDir, "--at", singleArgument("91 N 8.5 E"))
                .err())
        .startsWith("refused (not-understood)");
    assertThat(runExpectingRefusal("message send gossip Psst. --data", southDir).err())
        .startsWith("refused (unknown-kind)");
    assertThat(runExpectingRefusal("message send text Hello. --to east --data", southDir).err())
        .startsWith("refused (addressee-unknown)");
  }

  @Test
  void offersAreRefusedWithdrawnAndAccepted() {
    runSuccessfully("status restore --data", northDir, "Open.");
    runSuccessfully("status suspend --data", southDir, singleArgument("After an incident."));
    awaitStatus(northDir, "south", "SUSPENDED");
    String first = submit(southDir, "status offer --lapses-in 300", singleArgument("As before."));
    awaitJson(
        northDir, "status show", shown -> hasElementWithField(shown.get("offers"), "id", first));
    runSuccessfully("status refuse --reason Why? --data", northDir, first.substring(0, 10));
    String taken = submit(southDir, "status offer --only any:east", singleArgument("East."));
    runSuccessfully("status withdraw --data", southDir, taken);
    String offer =
        submit(
            southDir,
            "status offer --only patrol:east",
            singleArgument("Patrols in the east only."));
    awaitJson(
        northDir, "status show", shown -> hasElementWithField(shown.get("offers"), "id", offer));
    runSuccessfully("status accept --data", northDir, offer.substring(0, 10));
    awaitStatus(southDir, "south", "IN_FORCE");
    awaitStatus(southDir, "north", "IN_FORCE");
    assertThat(runSuccessfully("status show --data", southDir).out())
        .contains("Test line", "only patrol in east", "in force", "accepted", "refused")
        .doesNotContain("warning since");
    assertThat(runExpectingRefusal("status accept --data", northDir, offer).err())
        .startsWith("refused (offer-ended)");
    assertThat(runExpectingRefusal("status offer --only patrol:moon Moon. --data", southDir).err())
        .startsWith("refused (unknown-zone)");
    runSuccessfully("status restore --data", northDir, singleArgument("Without condition."));
    runSuccessfully("status restore --data", southDir, singleArgument("Without condition."));
  }

  @Test
  void lateOrEarlyFlightIsRetimedBeyondTheLimitOfAMove() {
    String reference = declareNotice(northDir, "LATE1", "47.6 N 6.1 E");
    runSuccessfully("notice retime --data", northDir, reference, "25");
    runSuccessfully("notice retime --data", northDir, reference, "-7");
    assertThat(runSuccessfully("notice list --data", northDir).out())
        .containsPattern(reference + " v3.*2030-01-01 10:18:00Z");
    runSuccessfully("notice end --data", northDir, reference);
  }

  @Test
  void noticeIsDeclaredAmendedDisputedAndEnded() {
    String reference = declareNotice(northDir, "ABC123", "46.9 N 9.8 E");
    runSuccessfully("notice shift --feet 500 --data", northDir, reference);
    assertThat(runExpectingRefusal("notice shift --feet 501 --data", northDir, reference).err())
        .startsWith("refused (shift-not-allowed)");
    assertThat(runSuccessfully("notice list --data", northDir).out())
        .contains(reference + " v2", "transit", "ABC123", "2030-01-01 10:00:00Z");
    runSuccessfully(
        "notice amend --data",
        northDir,
        reference,
        circleNoticeArguments("DEF456", "46.9 N 9.8 E"));
    assertThat(runSuccessfully("notice show --data", northDir, reference).out())
        .contains(reference + " v3", "DEF456", "circle of 5.0 NM", "FL310", "id      ");
    awaitJson(
        southDir, "notice list", notices -> hasElementWithField(notices, "reference", reference));
    assertThat(runSuccessfully("notice show --data", southDir, reference).out())
        .contains(reference, "record  ")
        .doesNotContain("volume", "DEF456");
    runSuccessfully("notice dispute --ground other --reason Why? --data", southDir, reference);
    assertThat(runSuccessfully("notice show --data", southDir, reference).out())
        .contains("dispute south, ");
    runSuccessfully("notice activate --data", northDir, reference);
    runSuccessfully("notice report --data", northDir, reference, "nonconforming");
    assertThat(runSuccessfully("notice list --data", northDir).out()).contains("nonconforming");
    runSuccessfully("notice end --data", northDir, reference);
    assertThat(runSuccessfully("notice list --data", northDir).out()).doesNotContain(reference);
    assertThat(runSuccessfully("notice list --all --data", northDir).out()).contains("ended");
    for (String verb : new String[] {"show", "end", "activate", "shift --feet 500"}) {
      assertThat(runExpectingRefusal("notice", verb, "N-NONE0 --data", northDir).err())
          .contains("no notice N-NONE0");
    }
  }

  @Test
  void invalidPositionIsRefusedWithoutAStackTrace() {
    assertThat(
            runExpectingRefusal(
                    "notice declare --data", northDir, circleNoticeArguments("X", "91 N 9.8 E"))
                .err())
        .startsWith("refused (not-understood)")
        .doesNotContain("Exception");
    assertThat(
            runExpectingRefusal(
                    "notice declare --data", northDir, circleNoticeArguments("X", "somewhere"))
                .err())
        .startsWith("refused (not-understood)");
  }

  @Test
  void conflictIsNotifiedAnsweredAndCleared() {
    String first = declareNotice(northDir, "N1", "46.3 N 6.5 E");
    awaitJson(southDir, "notice list", notices -> hasElementWithField(notices, "reference", first));
    assertThat(
            runSuccessfully(
                    "notice draft --data", southDir, circleNoticeArguments("S1", "46.3 N 6.5 E"))
                .out())
        .contains("no agreed line");
    assertThat(
            runExpectingRefusal(
                    "notice draft --data", southDir, circleNoticeArguments("S1", "95 N 6.5 E"))
                .err())
        .startsWith("refused (not-understood)");
    String later = declareNotice(southDir, "S1", "46.3 N 6.5 E");
    JsonNode conflicts =
        awaitJson(
            southDir,
            "conflict list",
            all -> all.size() == 1 && !all.get(0).get("messageId").asString("").isEmpty());
    String conflict = conflicts.get(0).get("reference").asString();
    assertThat(runSuccessfully("conflict list --data", northDir).out())
        .contains(first, later + " (south)");
    runSuccessfully(
        "conflict answer --data", southDir, conflict, "unable", singleArgument("No fuel."));
    awaitJson(northDir, "conflict list", all -> hasElementWithField(all, "state", "UNABLE"));
    runSuccessfully("notice shift --find --data", southDir, later);
    awaitJson(northDir, "conflict list", JsonNode::isEmpty);
    assertThat(runSuccessfully("conflict list --data", northDir).out()).contains("No conflicts.");
    assertThat(runSuccessfully("conflict list --all --data", northDir).out()).contains("cleared");
    assertThat(runSuccessfully("record disclosures --data", northDir).out())
        .contains("south", "DISCLOSED");
    assertThat(runExpectingRefusal("conflict answer C-NONE unable --data", southDir).err())
        .contains("C-NONE");
    runSuccessfully("notice end --data", northDir, first);
    runSuccessfully("notice end --data", southDir, later);
  }

  /** Returns the arguments for a circle of 5 NM, in 2030. */
  private static Cli.ArgumentGroup circleNoticeArguments(String label, String at) {
    return new Cli.ArgumentGroup(
        "--category transit --floor FL310 --ceiling FL320",
        "--start 2030-01-01T10:00Z --end 2030-01-01T10:30Z --label",
        label,
        "--at",
        singleArgument(at),
        "--radius",
        singleArgument("5 NM"));
  }

  /** Declares a notice and returns its reference. */
  private static String declareNotice(Path data, String label, String at) {
    runSuccessfully("notice declare --data", data, circleNoticeArguments(label, at));
    JsonNode all =
        awaitJson(data, "notice list", notices -> hasElementWithField(notices, "label", label));
    return all.valueStream()
        .filter(each -> each.get("label").asString("").equals(label))
        .map(each -> each.get("reference").asString())
        .findFirst()
        .orElseThrow();
  }

  /**
   * North signs two different trees of the same size. A third party needs only the genesis and the
   * terms to verify this.
   */
  @Test
  void recordIsShownProvedAndVerified() throws IOException {
    String id = submit(northDir, "message send text Hello.");
    awaitJson(
        northDir,
        "record show --limit 1000",
        entries ->
            entries
                .valueStream()
                .anyMatch(each ->
                    each.get("id").asString().equals(id) && each.get("confirmed").asBoolean()));
    Path proof = line.scratchFile("proof");
    Path terms = line.scratchFile("terms");
    runSuccessfully("record prove --data", northDir, id, "--out", proof);
    assertThat(runSuccessfully("record show --from 0 --limit 2 --data", southDir).out())
        .contains("BEGIN");
    assertThat(
            runSuccessfully(
                    "proof verify --data",
                    southDir,
                    proof,
                    "--genesis",
                    line.scratchFile("genesis"))
                .out())
        .contains("holds   entry ", "cosigned by ", "a statement of north", "of the line ");
    assertThat(
            runSuccessfully(
                    "proof verify",
                    proof,
                    "--genesis",
                    line.scratchFile("genesis"),
                    "--terms",
                    terms)
                .out())
        .contains("cosigned by south", "signed by the key that the terms name")
        .doesNotContain("open ");
    assertThat(Cli.run("proof verify", proof, "--genesis", terms, "--terms", terms).code())
        .isEqualTo(ExitCode.USAGE);
    assertThat(runSuccessfully("record verify", southDir).out())
        .contains("holds ", "Test line", "south at");
    String lineId = runForJson(southDir, "line show").get("id").asString();
    assertThat(runSuccessfully("record verify --line", lineId, apiAddress(northDir)).out())
        .doesNotContain("open ");
    assertThat(Cli.run("record verify --line", "00".repeat(32), northDir).code())
        .isEqualTo(ExitCode.REFUSED);
    assertThat(runExpectingRefusal("record prove --data", northDir, "00".repeat(32)).err())
        .contains("is in the record");
    Path tampered = line.scratchFile("bent");
    Files.writeString(tampered, Files.readString(proof).replaceFirst("index \\d+", "index 0"));
    Cli.CommandResult result = Cli.run("proof verify --data", southDir, tampered);
    assertThat(result.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(result.out()).contains("FAILS");
  }

  @Test
  void recordIsExportedWithoutSecrets() throws IOException {
    Path copy = temp.resolve("for a stranger");
    assertThat(runSuccessfully("record export --data", southDir, "--out", copy).out())
        .contains("holds ");
    assertThat(runSuccessfully("record verify", copy).out()).contains("Test line");
    try (var files = Files.list(copy)) {
      assertThat(files.map(each -> each.getFileName().toString()))
          .containsExactlyInAnyOrder(
              "record", "outcomes", "record.vkey", "outcomes.vkey", "genesis.cbor", "policy");
    }
    assertThat(Cli.run("record export --data", southDir, "--out", copy).code())
        .as("an existing folder is never overwritten")
        .isEqualTo(ExitCode.USAGE);
  }

  @Test
  void onlyTheHostCanStopAndStartTheSequencer() {
    runSuccessfully("host sequencer stop --data", northDir);
    assertThat(runSuccessfully("status show --data", northDir).out()).contains("sequencer stopped");
    runSuccessfully("host sequencer start --data", northDir);
    assertThat(runExpectingRefusal("host sequencer stop --data", southDir).err())
        .startsWith("refused (not-host)");
  }

  @Test
  void wrongTokenIsRefused() throws IOException {
    Path token = Files.writeString(line.scratchFile("token"), "x".repeat(43) + "\n");
    assertThat(
            runExpectingRefusal("status show --node", apiAddress(northDir), "--token-file", token)
                .err())
        .contains("token")
        .doesNotContain("Exception");
  }

  @Test
  void pageLinkIsNewEachTime() throws IOException {
    String one = runSuccessfully("page --data", northDir).out();
    assertThat(one).startsWith(apiAddress(northDir) + "/open?ticket=");
    assertThat(runSuccessfully("page --data", northDir).out()).isNotEqualTo(one);
  }
}
