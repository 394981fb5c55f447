package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.command.ExitCode;
import hotline.testkit.GateTest;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the offline traffic commands: {@code separation}, {@code decode} and {@code replay}. */
class TrafficCommandsTest {
  private static final Path SAMPLES_DIRECTORY =
      ProjectRoot.resolve("core/traffic/src/test/resources/hotline/traffic");

  @TempDir private Path temp;

  @Test
  void separationCommandReproducesSampleVerdicts() throws IOException {
    List<List<String>> sample =
        Files.readAllLines(SAMPLES_DIRECTORY.resolve("cd_cylinder_sample.csv")).stream()
            .map(line -> Arrays.asList(line.split(",", -1)))
            .toList();
    Path cases = temp.resolve("cases.csv");
    Files.write(
        cases,
        sample.stream()
            .map(row -> row.subList(0, 14).stream().collect(Collectors.joining(",")))
            .toList());
    Path out = temp.resolve("out.csv");
    Cli.CommandResult result = Cli.runSuccessfully("separation", cases, "--out", out, "--json");
    assertThat(result.outputAsJson().get("cases").asInt()).isEqualTo(1_000);
    assertThat(result.outputAsJson().get("loss").asInt()).isEqualTo(145);
    List<String> written = Files.readAllLines(out);
    assertThat(written).hasSize(1_001);
    assertThat(written.getFirst())
        .isEqualTo("id," + String.join(",", sample.getFirst().subList(14, 24)));
    for (int i = 1; i <= 1_000; i++) {
      List<String> row = Arrays.asList(written.get(i).split(",", -1));
      assertThat(row.getFirst()).isEqualTo(sample.get(i).getFirst());
      for (int column = 1; column < row.size(); column++) {
        String expected = sample.get(i).get(13 + column);
        if (expected.contains(".")) {
          assertThat(Math.abs(Double.parseDouble(row.get(column)) - Double.parseDouble(expected)))
              .as("row %d, column %d", i, column)
              .isLessThan(1e-6);
        } else {
          assertThat(row.get(column)).as("row %d, column %d", i, column).isEqualTo(expected);
        }
      }
    }
  }

  @Test
  void decodeCommandWritesExpectedRowsForEachFormat() throws IOException {
    Path out = temp.resolve("out.csv");
    for (String format : List.of("cat062", "cat021")) {
      Cli.CommandResult result =
          Cli.runSuccessfully(
              "decode",
              SAMPLES_DIRECTORY.resolve("swiss_10min_" + format + ".pcap"),
              "--format",
              format,
              "--out",
              out,
              "--json");
      assertThat(result.outputAsJson().get("rows").asInt()).isEqualTo(1_244);
      assertThat(result.outputAsJson().get("rejects").isEmpty()).isTrue();
      assertThat(Files.readAllLines(out)).hasSize(1_245);
    }
    assertThat(Files.readAllLines(out).get(1)).contains("020066,RAM816C,47.6786").contains("38000");
    Cli.runSuccessfully(
        "decode", SAMPLES_DIRECTORY.resolve("beast_sample.bin"), "--format", "beast", "--out", out);
    List<String> frames = Files.readAllLines(SAMPLES_DIRECTORY.resolve("beast_sample_frames.csv"));
    List<String> found = Files.readAllLines(out);
    assertThat(found).hasSameSizeAs(frames);
    for (int i = 1; i < frames.size(); i++) {
      List<String> row = Arrays.asList(found.get(i).split(",", -1));
      List<String> expected = Arrays.asList(frames.get(i).split(",", -1));
      assertThat(row.subList(0, 9)).isEqualTo(expected.subList(0, 9));
    }
    Cli.CommandResult lines =
        Cli.runSuccessfully(
            "decode", SAMPLES_DIRECTORY.resolve("swiss_10min_sbs.txt.gz"), "--format", "sbs");
    assertThat(lines.out()).contains("3,732");
  }

  /**
   * PowerShell writes redirected output in these encodings, and the original dump1090 omits
   * timestamps.
   */
  @Test
  void linesSavedOnWindowsAreDecoded() throws IOException {
    Path lines = temp.resolve("lines.txt");
    Path out = temp.resolve("out.csv");
    String line = "MSG,3,,,4B1805,,,,,,,37975,,,46.91234,7.12,,,0,0,0,0";
    for (Charset saved : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16)) {
      String mark = saved.equals(StandardCharsets.UTF_8) ? "\uFEFF" : "";
      Files.writeString(lines, mark + line + "\r\n\r\n" + line + "\r\n", saved);
      Cli.CommandResult result =
          Cli.runSuccessfully("decode", lines, "--format sbs --out", out, "--json");
      assertThat(result.outputAsJson().get("rejects").isEmpty()).isTrue();
      assertThat(Files.readAllLines(out).subList(1, 3))
          .containsOnly(",,4b1805,,46.91234,7.12,37975,,,,,0,,");
    }
  }

  @GateTest
  @Test
  void replayCommandWritesLossesAndAlerts() throws IOException {
    Path recording = temp.resolve("two.csv");
    StringBuilder rows =
        new StringBuilder(
            "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,"
                + "vertical_rate_fpm\n");
    for (int i = 0; i <= 30; i++) {
      String east = String.format(Locale.ROOT, "%.4f", 7 + 0.03 * i);
      String west = String.format(Locale.ROOT, "%.4f", 8 - 0.03 * i);
      rows.append(1000 + 10 * i).append(",aaaaaa,A,47,").append(east).append(",35000,443,90,0\n");
      rows.append(1000 + 10 * i).append(",bbbbbb,B,47,").append(west).append(",35000,443,270,0\n");
    }
    Files.writeString(recording, rows);
    Path pairs = temp.resolve("pairs.csv");
    Path alerts = temp.resolve("alerts.csv");
    Cli.CommandResult result =
        Cli.runSuccessfully(
            "replay",
            recording,
            "--minima 5nm,800ft --lookahead 120s --pairs",
            pairs,
            "--alerts",
            alerts,
            "--json");
    assertThat(result.outputAsJson().get("losses").asInt()).isEqualTo(1);
    assertThat(result.outputAsJson().get("watch").get("foreseenPercent").asDouble()).isEqualTo(100);
    assertThat(result.err())
        .contains("not the sounds of a node", "hotline replay " + recording + " --format csv");
    assertThat(Cli.runSuccessfully("replay", recording, "--format csv").err())
        .doesNotContain("not the sounds of a node");
    List<String> lossRows = Files.readAllLines(pairs);
    assertThat(lossRows.getFirst())
        .isEqualTo("id1,id2,first_time_s,last_time_s,min_dist_nm,min_dz_ft");
    assertThat(lossRows.get(1)).startsWith("aaaaaa,bbbbbb,1150,1180,0.82").endsWith(",0");
    List<String> alertRows = Files.readAllLines(alerts);
    assertThat(alertRows.getFirst())
        .isEqualTo("id1,id2,first_alert_s,last_alert_s,predicted_loss_s,cause");
    assertThat(alertRows.get(1)).startsWith("aaaaaa,bbbbbb,1080,1180,1150,").endsWith(",straight");
    // Each aircraft enters the other's corridor, and both cross the block.
    String block = "--block=47.0N,7.5E;5nm;FL340;FL360";
    var rates =
        Cli.runSuccessfully("replay", recording, "--proximity --json", block)
            .outputAsJson()
            .get("proximity");
    assertThat(rates.findValuesAsString("items")).containsExactly("1", "1", "1");
    assertThat(rates.findValuesAsString("entered")).containsExactly("1", "1", "1");
    assertThat(Cli.run("replay", recording, "--block 5nm").code()).isEqualTo(ExitCode.USAGE);
    assertThat(Cli.runSuccessfully("replay", recording).out())
        .contains("PREDICTOR")
        .contains("the watch");
    Path wide = Files.writeString(temp.resolve("wide.csv"), rows, StandardCharsets.UTF_16);
    assertThat(Cli.runSuccessfully("replay", wide, "--json").outputAsJson().get("losses").asInt())
        .isEqualTo(1);
    assertThat(Cli.run("replay", recording, "--minima 5,800").code()).isEqualTo(ExitCode.USAGE);
    assertThat(Cli.run("replay", recording, "--lookahead 5s").code()).isEqualTo(ExitCode.USAGE);
    Files.writeString(recording, "no heading\n");
    assertThat(Cli.runExpectingRefusal("replay", recording).err()).contains("header row");
  }

  @Test
  void decodeAppliesTheTimeOffsetOfAPcapngInterface() throws IOException {
    Path out = temp.resolve("out.csv");
    Cli.runSuccessfully(
        "decode", SAMPLES_DIRECTORY.resolve("feeds/tsoffset.pcapng"), "--format cat062 --out", out);
    assertThat(Files.readAllLines(out).get(1).split(",", -1)).contains("1700086400.5");
  }

  @Test
  void malformedLineIsReportedWithItsNumber() throws IOException {
    Path cases = temp.resolve("cases.csv");
    Files.writeString(cases, "id,sx_m\n1,2\n");
    assertThat(Cli.runExpectingRefusal("separation", cases).err()).contains("cases.csv, line 1: ");
    assertThat(Cli.run("separation", temp.resolve("none.csv")).code())
        .isEqualTo(ExitCode.UNREACHABLE);
  }

  @Test
  void malformedRowIsReportedAndAMostlyMalformedFileIsRefused() throws IOException {
    String text = Files.readString(SAMPLES_DIRECTORY.resolve("feeds/replay_NA_rate.csv"));
    Path file =
        Files.writeString(
            temp.resolve("day.csv"),
            "Zürich\r\n" + text.replaceFirst("NA", "?"),
            StandardCharsets.ISO_8859_1);
    Cli.CommandResult result = Cli.run("replay", file, "--json");
    assertThat(result.outputAsJson().get("losses").asInt()).isEqualTo(1);
    assertThat(result.err()).contains("day.csv, line 4: Column vertical_rate_fpm");
    Files.writeString(file, text.replace("35000", "?"));
    assertThat(Cli.runExpectingRefusal("replay", file).err()).contains("Column baro_alt_ft");
  }

  /**
   * Each of these files contains a loss of separation, so none may be reported as free of losses.
   */
  @Test
  void incomparableRowsAreCountedOrRefused() throws IOException {
    String text = Files.readString(SAMPLES_DIRECTORY.resolve("feeds/replay_NA_rate.csv"));
    Path file = Files.writeString(temp.resolve("day.csv"), text.replaceFirst(",35000,", ",NA,"));
    assertThat(Cli.runSuccessfully("replay", file, "--json").outputAsJson().get("coverage"))
        .hasToString("{\"rowsWithoutHeight\":1,\"pairsComparedPercent\":100}");
    for (String height : List.of("", "-9999")) {
      Files.writeString(file, text.replace("35000,450,270", height + ",450,270"));
      assertThat(Cli.runExpectingRefusal("replay", file).err()).contains("day.csv: 16 of 32 rows");
    }
    Files.writeString(file, text.replace(",3c0444", ".4,3c0444"));
    assertThat(Cli.runExpectingRefusal("replay", file).err()).contains("at different times");
    Files.writeString(file, text.replaceAll("(?m)^\\d+", "1.79612E+09"));
    assertThat(Cli.runExpectingRefusal("replay", file).err()).contains("line 2: Column time_s");
  }

  @Test
  void decodeCommandReadsGpsTimeAndReportsOldAsterixEdition() throws IOException {
    Path out = temp.resolve("out.csv");
    Cli.runSuccessfully(
        "decode",
        SAMPLES_DIRECTORY.resolve("feeds/beast_gps_time.bin"),
        "--format beast --out",
        out);
    assertThat(Files.readAllLines(out).subList(2, 13)).noneMatch(row -> row.endsWith(",,"));
    assertThat(
            Cli.runSuccessfully(
                    "decode",
                    SAMPLES_DIRECTORY.resolve("feeds/cat021_ed023.bin"),
                    "--format cat021")
                .out())
        .contains("edition 0.23");
  }
}
