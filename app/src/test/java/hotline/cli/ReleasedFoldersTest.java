package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.hasElementWithField;
import static hotline.cli.TwoPartyLine.runForJson;
import static hotline.cli.TwoPartyLine.submit;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.setup.NodeSettings;
import hotline.cli.setup.PartyFolder;
import hotline.console.Console;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.wiring.Environment;
import hotline.node.wiring.Node;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import hotline.testkit.Released;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;

/**
 * Checks that the current build opens the data folders, backups and bundles that each release
 * wrote.
 */
@Timeout(180)
@GateTest
class ReleasedFoldersTest {
  @TempDir private Path temp;
  private Clock releaseClock = Clock.systemUTC();
  private Instant upgradeTime = Instant.EPOCH;
  private Path northDataDirectory;
  private Path southDataDirectory;

  @BeforeEach
  void resolveDataDirectories() {
    northDataDirectory = temp.resolve("north");
    southDataDirectory = temp.resolve("south");
  }

  /**
   * Unpacks a release's files, and sets the nodes' clock back to its date, because certificates and
   * offers expire.
   */
  private void unpackRelease(Released release) throws IOException {
    release.unpackZip("folders.zip", temp);
    upgradeTime = release.timeAtWhichStoredDataIsValid();
    releaseClock =
        Clock.offset(
            Clock.systemUTC(),
            Duration.between(Instant.now(), release.timeAtWhichStoredDataIsValid()));
  }

  @Test
  @RealTime
  void foldersOfRelease010OpenWithAllTheirData() throws Exception {
    unpackRelease(Released.V0_1_0);
    String northAddress = TwoPartyLine.freeAddress();
    String southAddress = TwoPartyLine.freeAddress();
    try (Node host =
            startWithTls(northDataDirectory, northAddress, "--peer south=https://" + southAddress);
        Node _ =
            startWithTls(southDataDirectory, southAddress, "--follow https://" + northAddress)) {
      assertThat(countsBeforeUpgrade(northDataDirectory))
          .isEqualTo(withoutVolatileCounts(expectedCounts("north")));
      assertThat(countsBeforeUpgrade(southDataDirectory))
          .isEqualTo(withoutVolatileCounts(expectedCounts("south")));
      assertThat(
              withoutRecordHead(LineSummary.figuresAt(northDataDirectory, "2026-12-22T23:23:12Z")))
          .isEqualTo(withoutRecordHead(expectedCounts("north-at")));
      assertThat(fetchOwnEvidence(northDataDirectory, "I-XFA44"))
          .hasSameBinaryContentAs(temp.resolve("own.csv"));
      assertThat(signIn(host, "anna", Files.readString(temp.resolve("anna.txt")))).isEqualTo(303);
      // That release wrongly cleared a pair of flights that violate the minima.
      for (Path data : List.of(northDataDirectory, southDataDirectory)) {
        awaitJson(
            data,
            "conflict list",
            all ->
                hasElementWithField(all, "state", "OPEN")
                    && hasElementWithField(all, "state", "UNABLE")
                    && !hasElementWithField(all, "certainty", "POSSIBLE"));
      }
      assertLineContinuesAfter(169);
    }
  }

  @Test
  @RealTime
  void foldersOfRelease020OpenWithAllTheirData() throws Exception {
    unpackRelease(Released.V0_2_0);
    String northAddress = TwoPartyLine.freeAddress();
    String southAddress = TwoPartyLine.freeAddress();
    try (Node _ =
            startNode(
                northDataDirectory,
                "--listen " + northAddress + " --peer south=http://" + southAddress);
        Node _ =
            startNode(
                southDataDirectory,
                "--listen " + southAddress + " --follow http://" + northAddress)) {
      assertThat(countsBeforeUpgrade(northDataDirectory))
          .isEqualTo(withoutVolatileCounts(expectedCounts("north")));
      assertThat(countsBeforeUpgrade(southDataDirectory))
          .isEqualTo(withoutVolatileCounts(expectedCounts("south")));
      assertThat(countOwnVolumes(northDataDirectory)).isEqualTo(1_038);
      assertThat(countOwnVolumes(southDataDirectory)).isEqualTo(1_171);
      assertThat(runForJson(northDataDirectory, "record disclosures")).hasSize(20);
      assertThat(fetchOwnEvidence(northDataDirectory, "I-D7XD3")).hasSize(7_567);
      assertLineContinuesAfter(1_404);
    }
  }

  @Test
  @RealTime
  void backupsOfRelease020AreRestored() throws Exception {
    unpackRelease(Released.V0_2_0);
    northDataDirectory = temp.resolve("restored-north");
    southDataDirectory = temp.resolve("restored-south");
    JsonNode host =
        runSuccessfully(
                "restore --json --data", northDataDirectory, temp.resolve("small-north.backup"))
            .outputAsJson();
    assertThat(host.propertyNames()).contains("party", "line", "lineId", "entries", "role");
    assertThat(host.get("role").asString()).isEqualTo("HOST");
    runSuccessfully("restore --data", southDataDirectory, temp.resolve("small-south.backup"));
    String northAddress = TwoPartyLine.freeAddress();
    String southAddress = TwoPartyLine.freeAddress();
    String toHost = "--follow https://" + northAddress + " --peer north=https://" + northAddress;
    try (Node _ =
            startWithTls(northDataDirectory, northAddress, "--peer south=https://" + southAddress);
        Node _ = startWithTls(southDataDirectory, southAddress, toHost)) {
      // That release was silent about South's STOP, which is late and was never acknowledged.
      awaitJson(
          northDataDirectory,
          "status show",
          status -> status.at("/line/unacceptedAlarms").asInt() == 1);
      assertThat(runForJson(northDataDirectory, "message open").valueStream())
          .filteredOn(message -> message.get("alarm").asString().equals("UNACCEPTED"))
          .singleElement()
          .matches(stop -> stop.get("late").asBoolean() && stop.at("/delivery/accepted").isNull());
      assertThat(LineSummary.currentFigures(northDataDirectory))
          .isEqualTo(
              expectedCounts("small-north").stream()
                  .map(line -> line.replaceFirst("^(alarms not accepted +)0$", "$1\\1"))
                  .toList());
      assertThat(LineSummary.currentFigures(southDataDirectory))
          .isEqualTo(expectedCounts("small-south"));
      assertThat(runForJson(northDataDirectory, "message open").valueStream())
          .as("North's STOP was lifted; South's is still in effect")
          .filteredOn(message -> message.get("kind").asString().equals("STOP"))
          .extracting(message -> message.get("from").asString())
          .containsExactly("south");
      assertLineContinuesAfter(20);

      JsonNode backup =
          runSuccessfully(
                  "backup --plain-text --json --data",
                  northDataDirectory,
                  "--out",
                  temp.resolve("new"))
              .outputAsJson();
      assertThat(backup.propertyNames())
          .contains("file", "party", "time", "entries", "bytes", "hasRootKey");
      assertThat(
              Cli.run("check --json --data", northDataDirectory)
                  .outputAsJson()
                  .get(0)
                  .propertyNames())
          .contains("check", "result", "detail", "advice");
    }
  }

  @ParameterizedTest
  @CsvSource({"V0_1_0, 2", "V0_2_0, 3"})
  void recordVerifiesWithTheSameResult(Released release, int refusedCount) throws IOException {
    unpackRelease(release);
    JsonNode record = runSuccessfully("record verify --json", northDataDirectory).outputAsJson();
    assertThat(
            Files.readString(temp.resolve("verify-north.txt")).replaceAll("(?<=\\d),(?=\\d)", ""))
        .contains(
            record.get("lineId").asString(),
            "holds     " + record.get("entries") + " entries",
            "outcomes  " + record.get("outcomes") + " compared",
            record.get("root").asString(),
            record.get("cosigned").get(0).asString());
    assertThat(record.get("refused")).hasSize(refusedCount);
  }

  /** Verification derives the report and the timeline again, and compares them byte by byte. */
  @ParameterizedTest
  @CsvSource({
    "V0_1_0, near-pass.zip, line.genesis, 14, 1",
    "V0_2_0, incident-1.zip, south/genesis.cbor, 12, 2",
    "V0_2_0, lifted-stop.zip, lifted-stop.genesis, 13, 1"
  })
  void bundleVerifiesWithItsDerivedFiles(
      Released release, String file, String genesis, int passedCheckCount, int openCheckCount)
      throws IOException {
    unpackRelease(release);
    JsonNode result =
        runSuccessfully(
                "proof verify --json", temp.resolve(file), "--genesis", temp.resolve(genesis))
            .outputAsJson();
    assertThat(result.get("held"))
        .hasSize(passedCheckCount)
        .anyMatch(it -> it.asString().contains("derived"));
    assertThat(result.get("open")).hasSize(openCheckCount);
  }

  private void assertLineContinuesAfter(long entries) {
    String id = submit(northDataDirectory, "message send text Again.");
    awaitJson(
        southDataDirectory, "message list", messages -> hasElementWithField(messages, "id", id));
    awaitJson(
        northDataDirectory,
        "status show",
        status ->
            status.at("/line/record/size").asLong() > entries
                && status.at("/line/record/size").equals(status.at("/line/record/confirmedSize")));
  }

  private Node startWithTls(Path data, String peerAddress, String flags) throws IOException {
    return startNode(data, "--listen 127.0.0.1:0 --peer-listen " + peerAddress + " " + flags);
  }

  private Node startNode(Path data, String flags) throws IOException {
    NodeSettings settings = new NodeSettings();
    var _ = new CommandLine(settings).parseArgs(Cli.splitCommandLine(flags));
    return Node.start(
        PartyFolder.open(settings.loadConfig(data)).settings(),
        Console::new,
        new Environment(releaseClock, new SecureRandom(), HttpPeerTransport::new, true));
  }

  /** Returns a node's counts, without the CONFLICT messages that it sent after the upgrade. */
  private List<String> countsBeforeUpgrade(Path data) {
    List<String> now = LineSummary.currentFigures(data);
    List<String> before = LineSummary.figuresAt(data, upgradeTime.toString());
    return withoutVolatileCounts(
        IntStream.range(0, now.size())
            .mapToObj(i -> now.get(i).startsWith("messages by kind") ? before.get(i) : now.get(i))
            .toList());
  }

  private static List<String> withoutVolatileCounts(List<String> counts) {
    return withoutRecordHead(withoutConflicts(counts));
  }

  /**
   * Omits the record's size and roots, which change as soon as an upgraded node reports a conflict.
   * {@link #recordVerifiesWithTheSameResult} checks the stored record.
   */
  private static List<String> withoutRecordHead(List<String> counts) {
    return counts.stream().filter(line -> !line.matches("(entries|root) .*")).toList();
  }

  private List<String> expectedCounts(String name) throws IOException {
    return Files.readAllLines(temp.resolve("counts-" + name + ".txt"));
  }

  /**
   * Omits the count of conflicts. Conflicts are computed rather than stored, and a later version
   * may find more among real flights.
   */
  private static List<String> withoutConflicts(List<String> counts) {
    return counts.stream().filter(line -> !line.startsWith("conflicts by state")).toList();
  }

  private static int countOwnVolumes(Path data) {
    return runForJson(data, "notice list --all")
        .valueStream()
        .filter(notice -> notice.get("own").asBoolean())
        .mapToInt(notice -> notice.get("volumes").size())
        .sum();
  }

  /** Fetches the one file that a party has sealed for an incident. */
  private Path fetchOwnEvidence(Path data, String incident) {
    Path fetched = temp.resolve("fetched");
    for (JsonNode each : runForJson(data, "incident show " + incident).get("exhibits")) {
      if (each.get("sort").asString().equals("EVIDENCE") && each.at("/by/own").asBoolean()) {
        runSuccessfully(
            "incident fetch", each.at("/by/id").asString(), "--data", data, "--out", fetched);
      }
    }
    return fetched;
  }

  private static int signIn(Node node, String name, String password) throws Exception {
    String form = "name=" + name + "&password=" + password.strip() + "&code=";
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(node.address() + "/sign-in"))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .header("Origin", node.address())
            .POST(BodyPublishers.ofString(form))
            .build();
    try (HttpClient browser = HttpClient.newHttpClient()) {
      return browser.send(request, BodyHandlers.discarding()).statusCode();
    }
  }
}
