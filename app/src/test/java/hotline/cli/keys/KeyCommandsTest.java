package hotline.cli.keys;

import static hotline.cli.Cli.runExpectingRefusal;
import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.Cli.singleArgument;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.runForJson;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.Cli;
import hotline.cli.TwoPartyLine;
import hotline.cli.command.ExitCode;
import hotline.testkit.GateTest;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Follows the procedures in docs/operations/keys.md for a stolen key and for key rotation. */
@GateTest
class KeyCommandsTest {
  @TempDir Path temp;

  @Test
  void stolenKeyIsReplacedUsingTheOfflineRootKey() throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(temp).startBothNodes().agreeOnFirstTerms()) {
      Path rootKeyFile = temp.resolve("south.root");
      assertThat(runSuccessfully("key away --data", line.southData, "--to", rootKeyFile).out())
          .contains("and nowhere else");
      assertThat(line.southData.resolve("keys/root.key")).doesNotExist();
      assertThat(runExpectingRefusal("key away --data", line.southData, "--to", rootKeyFile).err())
          .contains("missing");
      String stolen = findKeyInUse(line.southData).get("id").asString();

      assertThat(
              runSuccessfully(
                      "key revoke --data",
                      line.southData,
                      "--root",
                      rootKeyFile,
                      stolen.substring(0, 6),
                      "--reason",
                      singleArgument("stolen with a laptop"))
                  .out())
          .contains("The key change takes effect on this node at once");
      assertThat(runExpectingRefusal("message send TEXT hello --data", line.southData).err())
          .contains("refused (key-revoked)", "hotline key new");
      String next = runForJson(line.southData, "key new").get("key").asString();
      runSuccessfully("key enrol --data", line.southData, "--root", rootKeyFile, next);
      awaitJson(
          line.northData,
          "key list",
          keys -> TwoPartyLine.hasElementWithField(keys, "key", next) && isRevoked(keys, stolen));
      assertThat(runExpectingRefusal("key use --data", line.southData).err()).contains("running");
      line.stopNode(line.southData);
      runSuccessfully("key use --data", line.southData);
      line.startNode(line.southData);
      assertThat(findKeyInUse(line.southData).get("key").asString()).isEqualTo(next);
      runSuccessfully("message send TEXT hello --data", line.southData);
      assertThat(runSuccessfully("key list --data", line.northData).out())
          .contains("stolen with a laptop", "revoked at entry", "enrolled at entry");
    }
  }

  @Test
  void officerKeyIsEnrolledUnderTheOfficersName() throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(temp).startBothNodes().agreeOnFirstTerms()) {
      Path root = line.southData.resolve("keys/root.key");
      String key = runForJson(line.southData, "key new").get("key").asString();
      runSuccessfully(
          "key enrol --data",
          line.southData,
          "--root",
          root,
          key,
          "--officer",
          singleArgument("Anna K."));
      awaitJson(line.northData, "key list", keys -> enrolmentIndex(keys, key) >= 0);
      assertThat(runSuccessfully("key list --data", line.northData).out())
          .contains("officer Anna K.");
    }
  }

  /** The verifier has only the genesis, the terms and two proof files. */
  @Test
  void statementByANewKeyIsVerifiedWithItsEnrolment() throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(temp).startBothNodes().agreeOnFirstTerms()) {
      Path root = line.southData.resolve("keys/root.key");
      String next = runForJson(line.southData, "key new").get("key").asString();
      runSuccessfully("key enrol --data", line.southData, "--root", root, next);
      awaitJson(line.southData, "key list", keys -> enrolmentIndex(keys, next) >= 0);
      long entry = enrolmentIndex(runForJson(line.southData, "key list"), next);
      line.stopNode(line.southData);
      runSuccessfully("key use --data", line.southData);
      line.startNode(line.southData);
      Path statementProof =
          awaitAndWriteProof(
              line, runForJson(line.southData, "message send TEXT hello").get("id").asString());
      Path enrolment = awaitAndWriteProof(line, Long.toString(entry));
      Path earlier = awaitAndWriteProof(line, Long.toString(entry - 1));

      assertThat(verifyProof(line, statementProof).out())
          .contains("FAILS   no key", "--enrolment FILE");
      Cli.CommandResult withEnrolment = verifyProof(line, statementProof, "--enrolment", enrolment);
      assertThat(withEnrolment.out()).contains("its root key enrolled at entry " + entry);
      assertThat(withEnrolment.code()).isEqualTo(ExitCode.SUCCESS);
      assertThat(verifyProof(line, enrolment).code()).isEqualTo(ExitCode.SUCCESS);
      assertThat(verifyProof(line, statementProof, "--enrolment", earlier).out())
          .contains("FAILS   the enrolment: the entry does not enrol a key");
      assertThat(verifyProof(line, statementProof, "--enrolment", statementProof).code())
          .isEqualTo(ExitCode.REFUSED);
      Path tampered = temp.resolve("bent");
      Files.writeString(
          tampered, Files.readString(enrolment).replaceFirst("index \\d+", "index " + (entry + 1)));
      assertThat(verifyProof(line, statementProof, "--enrolment", tampered).out())
          .contains("FAILS   the enrolment: ");
    }
  }

  /** Verifies a proof with the genesis, the terms and the given options, as a third party would. */
  private static Cli.CommandResult verifyProof(TwoPartyLine line, Path proof, Object... more) {
    return Cli.run(
        "proof verify",
        proof,
        "--genesis",
        line.scratchFile("genesis"),
        "--terms",
        line.scratchFile("terms"),
        new Cli.ArgumentGroup(more));
  }

  /**
   * Waits until a statement, given by its id or entry number, is confirmed, and writes its proof to
   * a file.
   */
  private Path awaitAndWriteProof(TwoPartyLine line, String idOrIndex) {
    awaitJson(
        line.northData,
        "record show --limit 1000",
        entries ->
            entries
                .valueStream()
                .filter(each -> each.get("confirmed").asBoolean())
                .anyMatch(each ->
                    each.get("id").asString().equals(idOrIndex)
                        || each.get("index").asString().equals(idOrIndex)));
    Path file = temp.resolve(idOrIndex + ".proof");
    runSuccessfully("record prove --data", line.northData, idOrIndex, "--out", file);
    return file;
  }

  /** Returns the index of the entry that enrolled a key, or -1 if there is none yet. */
  private static long enrolmentIndex(JsonNode keys, String key) {
    return keys.valueStream()
        .filter(each -> each.get("key").asString().equals(key) && !each.get("enrolled").isNull())
        .mapToLong(each -> each.get("enrolled").asLong())
        .findFirst()
        .orElse(-1);
  }

  /** The root key is on a machine without a node, and South's own machine is compromised. */
  @Test
  void revocationSignedOfflineIsAcceptedByAnyNode() throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(temp).startBothNodes().agreeOnFirstTerms()) {
      Path rootKeyFile = line.southData.resolve("keys/root.key");
      String key = findKeyInUse(line.southData).get("key").asString();
      Path revocation = temp.resolve("south.revocation");
      Path genesis = line.scratchFile("genesis");
      assertThat(Cli.run("key revoke --root", rootKeyFile, key, "--genesis", genesis).code())
          .isEqualTo(ExitCode.USAGE);
      assertThat(
              Cli.run(
                      "key enrol --root",
                      rootKeyFile,
                      key,
                      "--genesis",
                      genesis,
                      "--out",
                      revocation)
                  .code())
          .as("an offline enrolment needs --for")
          .isEqualTo(ExitCode.USAGE);
      runSuccessfully(
          "key revoke --root", rootKeyFile, key, "--genesis", genesis, "--out", revocation);
      assertThat(Files.size(revocation)).isLessThan(1_000);
      runSuccessfully("key send --data", line.northData, revocation);
      awaitJson(line.southData, "key list", keys -> isRevoked(keys, keyIdOf(keys, key)));
      assertThat(runExpectingRefusal("message send TEXT hello --data", line.southData).err())
          .contains("refused (key-revoked)");
      assertThat(runExpectingRefusal("key send --data", line.northData, genesis).err())
          .contains("refused (malformed)");
      assertThat(
              runExpectingRefusal("key revoke --data", line.southData, "--root", rootKeyFile, "00")
                  .err())
          .contains("There is no key 00", "at least 6 characters");
      assertThat(
              runExpectingRefusal(
                      "key revoke --data",
                      line.southData,
                      "--root",
                      rootKeyFile,
                      keyIdOf(runForJson(line.southData, "key list"), key).substring(0, 5))
                  .err())
          .as("a short prefix is refused even if it is unique")
          .contains("at least 6 characters");
    }
  }

  private static String keyIdOf(JsonNode keys, String key) {
    return keys.valueStream()
        .filter(each -> each.get("key").asString().equals(key))
        .findFirst()
        .orElseThrow()
        .get("id")
        .asString();
  }

  private static boolean isRevoked(JsonNode keys, String id) {
    return keys.valueStream()
        .anyMatch(each -> each.get("id").asString().equals(id) && !each.get("revoked").isNull());
  }

  private static JsonNode findKeyInUse(Path data) {
    return runForJson(data, "key list")
        .valueStream()
        .filter(each -> each.get("used").asBoolean())
        .findFirst()
        .orElseThrow();
  }
}
