package hotline.node.scenario.record;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.line.party.Genesis;
import hotline.node.keys.LineFolder;
import hotline.node.peer.ExternalWitness;
import hotline.node.scenario.GoTool;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.Waiting;
import hotline.record.note.Checkpoint;
import hotline.record.note.Note;
import hotline.record.note.VerifierKey;
import hotline.testkit.FreePort;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the host with a third-party witness, torchwood's litewitness, which cosigns the record and
 * the outcomes log. Both parties then restore an old backup and record different entries. Neither
 * party can detect the fork, but the witness refuses to cosign it.
 */
@LongTest
@RealTime
class OutsideWitnessTest {
  private static final String WITNESS_NAME = "witness.example/outside";
  private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(20);
  private static final Pattern FINGERPRINT_PATTERN = Pattern.compile("SHA256:\\S+");
  private static final Pattern VERIFIER_KEY_PATTERN = Pattern.compile("vkey=(\\S+)");

  @TempDir Path folder;
  private Process sshAgentProcess;
  private Process witnessProcess;

  @AfterEach
  void stopProcesses() throws InterruptedException {
    for (Process each :
        Stream.of(witnessProcess, sshAgentProcess).filter(java.util.Objects::nonNull).toList()) {
      each.destroy();
      int _ = each.waitFor();
    }
  }

  @Test
  void witnessCosignsOneHistoryAndRefusesAFork() throws Exception {
    try (TwoNodes line = TwoNodes.inRealTime(folder)) {
      line.externalWitnesses.add(
          startWitness(new LineFolder(line.dataFolder(NORTH)).readGenesis().orElseThrow(), line));
      line.start().agreeOnTerms();
      long agreedSize = line.north().line().record().size();
      line.waitUntil(
          () -> witnessCosignedEntryCount(line, NORTH) >= agreedSize, "the witness cosigns");
      stopBothNodes(line);
      for (String party : List.of(NORTH, SOUTH)) {
        copyRecursively(line.dataFolder(party), folder.resolve("backup").resolve(party));
      }

      line.start();
      long firstIndex = sendTextAndGetIndex(line, "what will be unsaid");
      line.waitUntil(
          () -> witnessCosignedEntryCount(line, NORTH) > firstIndex,
          "North publishes the witness's cosignature");
      assertThat(line.north().line().troubles()).isEmpty();
      stopBothNodes(line);
      for (String party : List.of(NORTH, SOUTH)) {
        Files.move(line.dataFolder(party), folder.resolve("lost-" + party));
        copyRecursively(folder.resolve("backup").resolve(party), line.dataFolder(party));
      }

      line.start();
      long latestIndex = 0;
      while (latestIndex <= firstIndex + 2) {
        latestIndex = sendTextAndGetIndex(line, "another history");
      }
      line.waitUntil(() -> hasWitnessRefused(line), "the witness refuses the forked history");
      assertThat(witnessCosignedEntryCount(line, NORTH))
          .as("no part of the fork is cosigned")
          .isLessThan(firstIndex);
    }
  }

  private static boolean hasWitnessRefused(TwoNodes line) {
    return line.north().line().troubles().stream()
        .filter(each -> each.code().equals("cosigning-" + WITNESS_NAME))
        .map(trouble -> trouble.sentence().toString())
        .anyMatch(each ->
            each.contains("is not cosigning our record: its node answers with HTTP status 422"));
  }

  private static long sendTextAndGetIndex(TwoNodes line, String text) {
    return assertSucceeded(
            line.north().submit(MessageRequest.Send.toAll(MessageKind.TEXT, text, "en")))
        .index();
  }

  private static void stopBothNodes(TwoNodes line) throws IOException {
    line.stop(SOUTH);
    line.stop(NORTH);
  }

  /**
   * Returns the number of entries that a party's published checkpoint covers, or 0 if the witness
   * has not cosigned that checkpoint.
   */
  private static long witnessCosignedEntryCount(TwoNodes line, String party) {
    try {
      Note note =
          Note.parse(Files.readAllBytes(line.dataFolder(party).resolve("record/checkpoint")))
              .orThrow();
      boolean hasWitnessSignature =
          note.signatures().stream().anyMatch(each -> each.name().equals(WITNESS_NAME));
      return hasWitnessSignature ? Checkpoint.of(note).size() : 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Starts the witness with its key in a dedicated ssh-agent, and registers the record and the
   * outcomes log with it.
   */
  private ExternalWitness startWitness(Genesis genesis, TwoNodes line) throws Exception {
    GoTool tool = GoTool.install(GoTool.LITEWITNESS_PACKAGE, folder.resolve("bin"));
    Path secret = folder.resolve("w.key");
    Path socket = folder.resolve("s");
    runSshCommand("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", secret.toString());
    Matcher fingerprint =
        FINGERPRINT_PATTERN.matcher(runSshCommand("ssh-keygen", "-lf", secret.toString()));
    assertThat(fingerprint.find()).isTrue();
    sshAgentProcess = new ProcessBuilder("ssh-agent", "-D", "-a", socket.toString()).start();
    Waiting.until(() -> Files.exists(socket), "ssh-agent has started", STARTUP_TIMEOUT, Map.of());
    runSshCommand("ssh-add", "-q", secret.toString());
    int port = FreePort.next();
    Path database = folder.resolve("witness.db");
    Path log = folder.resolve("witness.log");
    witnessProcess =
        tool.newProcessBuilder(
                "-name=" + WITNESS_NAME,
                "-key=" + fingerprint.group(),
                "-ssh-agent=" + socket,
                "-db=" + database,
                "-listen=127.0.0.1:" + port)
            .redirectOutput(log.toFile())
            .start();
    Waiting.until(
        () -> verifierKeyMatcher(log).find(), "the witness has started", STARTUP_TIMEOUT, Map.of());
    Matcher vkey = verifierKeyMatcher(log);
    assertThat(vkey.find()).isTrue();
    var host = LineFolder.toPartyTerms(line.partyFile(NORTH));
    registerLogs(database, genesis.recordLogVerifierKey(host), genesis.outcomeLogVerifierKey(host));
    return new ExternalWitness(
        VerifierKey.parse(vkey.group(1)).orThrow(), URI.create("http://127.0.0.1:" + port));
  }

  private static Matcher verifierKeyMatcher(Path log) {
    try {
      return VERIFIER_KEY_PATTERN.matcher(Files.exists(log) ? Files.readString(log) : "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Registers logs directly in the witness's database. Each log gets one row with the root hash of
   * the empty tree and one row with its key. The witness's own tool, witnessctl, is not used
   * because it needs a Go module that is not available everywhere.
   */
  private static void registerLogs(Path database, VerifierKey... logKeys) throws SQLException {
    String emptyRoot = "47DEQpj8HBSa+/TImW+5JCeuQeRkm5NMpJWZG3hSuFU=";
    try (Connection db = DriverManager.getConnection("jdbc:sqlite:" + database);
        PreparedStatement log = db.prepareStatement("INSERT INTO log VALUES (?, 0, ?)");
        PreparedStatement key = db.prepareStatement("INSERT INTO key VALUES (?, ?)")) {
      for (VerifierKey each : logKeys) {
        log.setString(1, each.name());
        log.setString(2, emptyRoot);
        key.setString(1, each.name());
        key.setString(2, each.toString());
        assertThat(log.executeUpdate() + key.executeUpdate()).isEqualTo(2);
      }
    }
  }

  private String runSshCommand(String... command) throws IOException, InterruptedException {
    ProcessBuilder tool = new ProcessBuilder(command).redirectErrorStream(true);
    tool.environment().put("SSH_AUTH_SOCK", folder.resolve("s").toString());
    return GoTool.runAndReadOutput(tool);
  }

  private static void copyRecursively(Path from, Path to) throws IOException {
    Files.createDirectories(to.getParent());
    try (Stream<Path> paths = Files.walk(from)) {
      for (Path each : paths.toList()) {
        Files.copy(each, to.resolve(from.relativize(each)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }
}
