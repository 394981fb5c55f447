package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.hasElementWithField;
import static hotline.cli.TwoPartyLine.runForJson;
import static hotline.cli.TwoPartyLine.submit;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.command.ExitCode;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Checks that each problem that stops a node from starting or being reached is reported in one line
 * that says what to do.
 */
@Timeout(180) // A node that started despite the fault would never exit.
@GateTest
class StartupFailureTest {
  private static final byte[] LOOPBACK_ADDRESS_BYTES = {127, 0, 0, 1};

  @TempDir private Path temp;
  private TwoPartyLine line;

  @BeforeEach
  void createFolders() throws IOException {
    line = new TwoPartyLine(temp).useRatis();
  }

  @AfterEach
  void stopLine() throws IOException {
    line.close();
  }

  @Test
  void upCommandWithoutLineExplainsHowToCreateOne() {
    Path fresh = temp.resolve("fresh");
    Cli.CommandResult result = Cli.run("up --disclosure exact --party east --data", fresh);
    assertThat(result.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(result.out()).contains("party export", "party add", "line found", "line join");
    assertThat(fresh.resolve("hotline.toml")).content().contains("party = \"east\"");
    assertThat(runSuccessfully("line show --data", fresh).out()).contains("no line yet");
  }

  @Test
  void startupErrorNamesInvalidSetting() throws IOException {
    assertNorthDoesNotStart("misspelt", "exercise or test", "--mode", "misspelt");
    assertNorthDoesNotStart("listen", "0.0.0.0", "--listen", "0.0.0.0:8401");
    assertNorthDoesNotStart("tls", "--peer-listen", "--tls");
    assertNorthDoesNotStart("south", "https://", "--peer", "south=http://192.0.2.9:8401");
    assertNorthDoesNotStart(
        "not a host name or IP address", "addresses", "--address", "https://here");
    Path settings = line.northData.resolve("hotline.toml");
    Files.writeString(settings, "prty = \"north\"\n" + Files.readString(settings));
    assertNorthDoesNotStart("prty", "hotline.toml");
  }

  @Test
  void recordIsServedWithoutAuthenticationOnlyIfThatIsAskedForByName() throws IOException {
    Path settings = line.northData.resolve("hotline.toml");
    Files.writeString(settings, Files.readString(settings).replace("plain-peers = true", ""));

    assertNorthDoesNotStart("--peer-listen", "--plain-peers");
  }

  @Test
  void startupErrorNamesPortInUse() throws IOException {
    try (ServerSocket taken =
        new ServerSocket(0, 1, InetAddress.getByAddress(LOOPBACK_ADDRESS_BYTES))) {
      assertNorthDoesNotStart(
          Integer.toString(taken.getLocalPort()),
          "in use",
          "--listen",
          "127.0.0.1:" + taken.getLocalPort());
    }
    line.startNode(line.northData);
    line.stopNode(line.northData);
  }

  @Test
  void secondNodeOnAFolderIsRefusedAndTheFirstContinues() throws IOException {
    line.startNode(line.northData);
    assertNorthDoesNotStart("Another node is running", line.northData.toString());
    assertThat(runSuccessfully("status show --data", line.northData).out()).contains("Test line");
  }

  @Test
  void stoppedNodeIsReportedAsUnreachable() throws IOException {
    line.startNode(line.northData);
    line.stopNode(line.northData);
    Cli.CommandResult result = Cli.run("status show --data", line.northData);
    assertThat(result.code()).isEqualTo(ExitCode.UNREACHABLE);
    assertThat(result.err()).contains("is the node of this folder running?");
  }

  @Test
  void worldReadableOrMissingKeyIsRefused() throws IOException {
    Path key = line.northData.resolve("keys/node.key");
    Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));
    assertNorthDoesNotStart("node.key", "can be read");
    Files.delete(key);
    assertNorthDoesNotStart("node.key", "missing");
  }

  /** Recreating these files would silently start a different party or line. */
  @Test
  void missingIdentityFilesAreNeverRecreated() throws IOException {
    line.startBothNodes();
    long _ = TwoPartyLine.awaitConfirmed(line.northData);
    line.close();
    for (String name : new String[] {"keys", "genesis.cbor", "hotline.toml"}) {
      Path original = line.northData.resolve(name);
      Path away = temp.resolve("away");
      Files.move(original, away);
      assertNorthDoesNotStart(
          name.equals("hotline.toml") ? "--party" : name, line.northData.toString());
      assertThat(original).doesNotExist();
      Files.move(away, original);
    }
    line.startBothNodes();
  }

  @Test
  void corruptFileIsNamedAndTheNodeStartsOnceItIsRestored() throws IOException {
    line.startBothNodes();
    line.agreeOnFirstTerms();
    // Add entries, because damage at the very end of a file is treated as a torn write and
    // truncated.
    for (String text : new String[] {"One.", "Two."}) {
      runSuccessfully("message send text", text, "--data", line.southData);
    }
    line.close();
    for (Path data : new Path[] {line.northData, line.southData}) {
      // A damaged record does not prevent a start; see UrgentOnlyModeTest.
      assertCorruptionIsDetected(data, "genesis.cbor", 40);
      // Changing the nonce gives a valid genesis, but of another line.
      assertCorruptionIsDetected(
          data, "genesis.cbor", (int) Files.size(data.resolve("genesis.cbor")) - 1);
      assertCorruptionIsDetected(
          data, "parties/" + (data.equals(line.northData) ? "south" : "north") + ".party", 200);
    }
    line.startBothNodes();
    assertThat(submit(line.northData, "message send text Again.")).hasSize(64);
  }

  @Test
  void hostRestoredFromAnOldBackupStopsItsSequencerAndWarns() throws IOException {
    line.startBothNodes();
    line.agreeOnFirstTerms();
    line.close();
    Path backup = temp.resolve("backup");
    copyDirectory(line.northData, backup);
    line.startBothNodes();
    String id = submit(line.northData, "message send text Later.");
    awaitJson(
        line.southData,
        "record show --limit 1000",
        entries ->
            entries
                .valueStream()
                .anyMatch(each ->
                    each.get("id").asString().equals(id) && each.get("confirmed").asBoolean()));
    line.close();
    Files.move(line.northData, temp.resolve("lost"));
    copyDirectory(backup, line.northData);
    line.startBothNodes();
    JsonNode shown =
        awaitJson(
            line.northData,
            "status show",
            status ->
                hasElementWithField(status.get("line").get("troubles"), "code", "record-lost"));
    assertThat(shown.get("line").get("record").get("sequencer").asString()).isEqualTo("STOPPED");
    assertThat(runSuccessfully("status show --data", line.northData).out())
        .contains("warning since ", "south", "sequencer stopped");
    assertThat(Cli.run("record verify", line.southData).code()).isEqualTo(ExitCode.SUCCESS);
  }

  /**
   * A party without an address receives nothing, yet no call fails, so the node must warn about it.
   */
  @Test
  void partyWithoutAnAddressRaisesAWarningAtStartup() throws IOException {
    Path silent = temp.resolve("silent");
    Path file = line.scratchFile("silent");
    Cli.CommandResult exported =
        runSuccessfully(
            "party export --disclosure exact --party silent --data", silent, "--out", file);
    assertThat(exported.out()).contains("names no address");
    Path east = temp.resolve("east");
    runSuccessfully(
        "party export --disclosure exact --party east --listen",
        TwoPartyLine.freeAddress(),
        "--data",
        east,
        "--out",
        line.scratchFile("east"));
    runSuccessfully("party add --data", east, file);
    runSuccessfully("line found Silence --data", east);
    line.startNode(east);
    JsonNode warnings = runForJson(east, "status show").get("line").get("troubles");
    assertThat(warnings).hasSize(1);
    assertThat(runSuccessfully("status show --data", east).out())
        .contains("No address of silent", "[peers]");
    line.stopNode(east);
  }

  /**
   * Changes one byte of a file, asserts that the node refuses to start and names the file, and then
   * restores it.
   */
  private void assertCorruptionIsDetected(Path data, String name, int byteOffset)
      throws IOException {
    Path file = data.resolve(name);
    byte[] good = Files.readAllBytes(file);
    byte[] corrupted = good.clone();
    corrupted[byteOffset] = (byte) (corrupted[byteOffset] == 'A' ? 'B' : 'A');
    Files.write(file, corrupted);
    assertDoesNotStart(data, name.substring(name.indexOf('/') + 1), "");
    Files.write(file, good);
  }

  private static void copyDirectory(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path each : files.toList()) {
        Files.copy(each, to.resolve(from.relativize(each)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  /** Asserts that North's node refuses to start, with a one-line error that contains both texts. */
  private void assertNorthDoesNotStart(
      String firstExpectedText, String secondExpectedText, String... flags) {
    assertDoesNotStart(line.northData, firstExpectedText, secondExpectedText, flags);
  }

  private static void assertDoesNotStart(
      Path data, String firstExpectedText, String secondExpectedText, String... flags) {
    Cli.CommandResult result = Cli.run("up --data", data, new Cli.ArgumentGroup((Object[]) flags));
    assertThat(result.code())
        .as("%s%n%s", result.out(), result.err())
        .isEqualTo(ExitCode.UNREACHABLE);
    assertThat(result.err().lines()).hasSize(1);
    assertThat(result.err())
        .contains(firstExpectedText, secondExpectedText)
        .doesNotContain("Exception");
  }
}
