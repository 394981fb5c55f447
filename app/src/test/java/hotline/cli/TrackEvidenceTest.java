package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.TwoPartyLine.awaitConfirmed;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.submit;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.page.Pages;
import hotline.console.Console;
import hotline.node.bundle.Archive;
import hotline.record.merkle.Merkle;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows track files from the preview to both parties' pages and the bundle, on real nodes. */
@GateTest
class TrackEvidenceTest {
  private static final String LONGITUDE_FIRST =
      """
      time,lon,lat,callsign
      HOUR:02:00Z,8.3,47.05,RLF21
      HOUR:02:10Z,8.307,47.055,RLF21
      """;

  private static final String WITH_LON =
      """
      time,lat,lon,pressure_ft,callsign
      HOUR:02:00Z,47.05,8.3,5000,RLF21
      HOUR:02:10Z,47.055,8.307,5000,RLF21
      """;

  private static final String GPX =
      """
      <gpx version="1.1" xmlns="http://www.topografix.com/GPX/1/1"><trk><name>RLF21</name><trkseg>
      <trkpt lat="47.05" lon="8.3"><ele>1524</ele><time>HOUR:02:00Z</time></trkpt>
      <trkpt lat="47.055" lon="8.307"><ele>1524</ele><time>HOUR:02:10Z</time></trkpt>
      </trkseg></trk></gpx>
      """;

  private static final String WITH_DATUM =
      """
      time,Lat W84,Lon W84,callsign
      HOUR:02:00Z,47.05,8.3,RLF21
      HOUR:02:10Z,47.055,8.307,RLF21
      """;

  @TempDir private static Path temp;
  private static TwoPartyLine line;
  private static Console north;
  private static Console south;
  private static String hour;

  private String incident;

  @BeforeAll
  static void startLine() throws IOException {
    line = new TwoPartyLine(temp);
    hour = line.now().minus(2, ChronoUnit.HOURS).toString().substring(0, 13);
    north = new Console(line.startNode(line.northData).api());
    south = new Console(line.startNode(line.southData).api());
    line.agreeOnFirstTerms();
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  @BeforeEach
  void openIncident() {
    incident =
        submit(
            line.northData,
            "incident open --start %1$s:02Z --end %1$s:04Z Pass Close.".formatted(hour));
  }

  private Path write(String content) throws IOException {
    return Files.writeString(
        line.scratchFile(UUID.randomUUID().toString()), content.replace("HOUR", hour));
  }

  private String seal(Path file, String sort, String title) {
    String id =
        submit(
            line.northData,
            "incident seal --sort",
            sort,
            "--title",
            title,
            "--incident",
            incident,
            file);
    runSuccessfully("incident keep --data", line.northData, file);
    return id;
  }

  private void handOver(String seal) {
    runSuccessfully("incident hand-over --to south --data", line.northData, incident, seal);
    awaitJson(
        line.northData,
        "incident transfers " + incident,
        all -> all.toString().contains("DELIVERED"));
  }

  private String pageOf(Console console) {
    return render(
        console,
        new Pages.Request("GET", "/incidents/" + incident, Map.of(), Map.of(), "", Map.of()));
  }

  private static String render(Console console, Pages.Request request) {
    return new String(console.renderPage(request).content().toByteArray(), UTF_8);
  }

  private String preview(Path file, String sort) throws IOException {
    Map<String, List<String>> form =
        Map.of(
            "checked",
            List.of("/act/evidence"),
            "incident",
            List.of(incident),
            "sort",
            List.of(sort));
    return render(
        north,
        new Pages.Request(
            "POST", "/act/check", Map.of(), form, Files.readAllBytes(file), "", Map.of()));
  }

  private record Export(Map<String, byte[]> files, String warning) {
    String text(String name) {
      return new String(files.getOrDefault(name, new byte[0]), UTF_8);
    }
  }

  /** Exports the incident, and verifies the bundle. */
  private Export export(String options) throws Exception {
    awaitConfirmed(line.northData);
    Path zip = line.scratchFile(UUID.randomUUID().toString());
    String warning =
        runSuccessfully(
                ("incident export " + options).strip(),
                "--data",
                line.northData,
                "--out",
                zip,
                incident)
            .err();
    runSuccessfully("proof verify --data", line.northData, zip);
    return new Export(Archive.unpack(Files.readAllBytes(zip)), warning);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {LONGITUDE_FIRST, GPX, WITH_DATUM, WITH_LON + "HOUR:02:20Z,,,5000,RLF21\n"})
  void previewPageAndBundleDrawTheSameTrack(String content) throws Exception {
    Path file = write(content);
    String firstFix = "47050000000,8300000000";
    assertThat(preview(file, "FILE")).contains("<track-map", "RLF21", firstFix);

    seal(file, "track", "Log");

    assertThat(pageOf(north)).contains("RLF21", firstFix).doesNotContain("added no tracks");
    Export bundle = export("--include-withheld");
    assertThat(bundle.text("derived/tracks.geojson"))
        .contains("[[8.300000000,47.050000000],[8.307000000,47.055000000]]");
  }

  @Test
  void fileWithTwoAircraftIsNotDrawnAsOneTrack() throws Exception {
    seal(write(WITH_LON), "track", "Log");
    seal(write(WITH_LON + "HOUR:02:20Z,46,7,5000,SOU7\n"), "track", "Two");
    assertThat(export("--include-withheld").text("derived/tracks.geojson"))
        .contains("Log")
        .doesNotContain("Two");
  }

  @Test
  void bundleReadsHemisphereColumns() throws Exception {
    String table =
        "time,lat,N/S,lon,E/W\nHOUR:02:00Z,34.05,S,58.3,W\nHOUR:02:10Z,34.05,S,58.31,W\n";
    seal(write(table), "track", "Log");
    Export chosen = export("--include-withheld");
    assertThat(chosen.text("BUNDLE")).startsWith("hotline/6 ");
    assertThat(chosen.text("derived/tracks.geojson")).contains("[[-58.300000000,-34.050000000]");
  }

  @Test
  void senderAndReceiverSeeTheSameReason() throws IOException {
    Path file = write(WITH_LON.replace("lon", "x"));
    String reason = "lacks these columns";
    assertThat(preview(file, "FILE")).contains(reason, "can still seal");
    assertThat(runSuccessfully("incident seal --sort track --data", line.northData, file).err())
        .contains(reason);

    handOver(seal(file, "track", "Log"));

    assertThat(pageOf(north)).contains(reason).doesNotContain("added no tracks");
    assertThat(pageOf(south)).contains(reason).doesNotContain("No tracks have reached");
  }

  @Test
  void trackOfAnotherTimeIsExplainedButAFileThatIsNoTrackIsNot() throws IOException {
    Path notes = write("The pilot's notes.");
    assertThat(preview(notes, "FILE")).doesNotContain("track-preview");
    assertThat(preview(notes, "TRACK")).contains("neither GPX nor");
    seal(notes, "file", "Notes");
    assertThat(pageOf(north)).doesNotContain("cannot be drawn");

    Path late = write(WITH_LON.replace(":02:", ":40:"));
    assertThat(preview(late, "FILE")).contains("<track-map", "does not come within");
    seal(late, "file", "Late");
    assertThat(pageOf(north)).contains("does not come within");
  }

  @Test
  void damagedCopyIsNotShownAsReceivedAndCanBeReplaced() throws IOException {
    Path file = write("The tower's log.");
    String seal = seal(file, "file", "Tower");
    handOver(seal);
    assertThat(pageOf(south)).contains("Download the file", "Delete our copy");
    String digest = Merkle.plain(Files.readAllBytes(file)).hex();

    Files.writeString(line.southData.resolve("transfers/from/north/" + digest), "The tower's dog.");
    Files.writeString(line.northData.resolve("sealed/" + digest), "The tower's dog.");

    assertThat(runSuccessfully("incident transfers --data", line.southData, incident).out())
        .contains("damaged");
    assertThat(TwoPartyLine.runForJson(line.southData, "incident show " + incident).toString())
        .doesNotContain("HOLDS");
    assertThat(pageOf(south))
        .contains("no longer matches its seal")
        .doesNotContain("Download the file");
    runSuccessfully("incident keep --data", line.northData, file);
    handOver(seal);
    assertThat(pageOf(south)).contains("Download the file").doesNotContain("no longer matches");
  }

  @Test
  void filesThatWereNotHandedOverAreLeftOutUnlessAskedForByName() throws Exception {
    handOver(seal(write(WITH_LON.replace("RLF21", "RLF22")), "track", "Shared"));
    assertThat(pageOf(north)).doesNotContain("bundle-note");
    assertThat(export("").warning()).isEmpty();
    seal(write(WITH_LON.replace("47.055", "47.777")), "track", "Private");

    Export usual = export("");
    assertThat(usual.warning()).contains("Private", "--include-withheld").doesNotContain("Shared");
    assertThat(usual.files().keySet()).filteredOn(name -> name.startsWith("evidence/")).hasSize(1);
    assertThat(usual.files().keySet()).noneMatch(name -> usual.text(name).contains("47.777"));

    Export whole = export("--include-withheld");
    assertThat(whole.warning()).contains("includes", "Private");
    assertThat(whole.text("derived/tracks.geojson")).contains("47.777");

    assertThat(pageOf(north)).contains("we have not handed over", "bundle?include-withheld=true");
    assertThat(bundleFromPage(Map.of())).contains("RLF22").doesNotContain("47.777");
    assertThat(bundleFromPage(Map.of("include-withheld", List.of("true")))).contains("47.777");
  }

  private String bundleFromPage(Map<String, List<String>> query) {
    String path = "/incidents/" + incident + "/bundle";
    return render(north, new Pages.Request("GET", path, query, Map.of(), "", Map.of()));
  }
}
