package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Tests {@code hotline replay} with recorded feeds. */
class FeedReplayTest {
  private static final Path SAMPLES =
      ProjectRoot.resolve("core/traffic/src/test/resources/hotline/traffic");
  private static final long START_S = 1_700_000_000;

  @TempDir private Path temp;

  /**
   * Returns 150 files in which two aircraft fly head-on, a third is jammed at 30 s, and a fourth
   * has no position.
   */
  private static List<String> sky() {
    return IntStream.range(0, 150)
        .mapToObj(t ->
            String.format(
                Locale.ROOT,
                "{\"now\":%d,\"aircraft\":[%s,%s,%s,{\"hex\":\"000004\",\"alt_baro\":9000,\"seen\":0}]}",
                START_S + t,
                entry(1, 0, t - 140, 90, 8),
                entry(2, 0, 140 - t, 270, 8),
                entry(3, 1, t, 90, t < 30 ? 8 : 0)))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private static String entry(int number, int lat, int secondsEast, int track, int nic) {
    return String.format(
        Locale.ROOT,
        "{\"hex\":\"00000%d\",\"flight\":\"TEST%d\",\"lat\":%d,\"lon\":%.5f,\"alt_baro\":30000,\"gs\":360,\"track\":%d,\"version\":2,\"nic\":%d,\"seen\":0,\"seen_pos\":0}",
        number,
        number,
        lat,
        10 + secondsEast / 600.0,
        track,
        nic);
  }

  private static JsonNode replay(Path path) {
    return Cli.runSuccessfully("replay", path, "--json --sound all --ours test3,ABSENT")
        .outputAsJson();
  }

  private JsonNode replay(List<String> lines) throws IOException {
    return replay(Files.write(temp.resolve("sky.jsonl"), lines));
  }

  private static List<String> causes(JsonNode result, String list) {
    return result
        .get(list)
        .valueStream()
        .map(each -> each.get("cause").asString() + " " + each.get("aircraft").get(0).asString())
        .toList();
  }

  @Test
  void reportsSoundsDoubtsAndUncheckedAircraft() throws IOException {
    JsonNode result = replay(sky());
    assertThat(causes(result, "sounds"))
        .contains("NOT_RELIABLY_CHECKED 000003", "LOSS_OF_SEPARATION 000001");
    assertThat(result.at("/sounds/1/words").asString())
        .contains("TEST1 and TEST2 will be too close");
    assertThat(causes(result, "doubts")).containsExactly("INTEGRITY_LOST 000003");
    assertThat(result.at("/doubts/0/atS").asDouble()).isBetween(30.0, 32.0);
    assertThat(causes(result, "unchecked")).containsExactly("NO_POSITION 000004");
    assertThat(result.at("/recording/notes").toString()).contains("ABSENT").doesNotContain("test3");
    assertThat(Cli.runSuccessfully("replay", temp.resolve("sky.jsonl"), "--sound all").out())
        .contains("WOULD HAVE SOUNDED", "are too close now")
        .doesNotContain("Not reliably checked");
  }

  @Test
  void silentAlertsCanBeCountedInsteadOfListed() throws IOException {
    Path file = Files.write(temp.resolve("sky.jsonl"), sky());

    assertThat(Cli.runSuccessfully("replay", file, "--count-silent").out())
        .contains("WOULD HAVE SOUNDED")
        .containsPattern("listed in silence: predicted loss +1")
        .doesNotContain("LISTED IN SILENCE");
    assertThat(Cli.run("replay", file, "--count-silent --json").err()).contains("Leave out");
  }

  @Test
  void strangersSoundOnceAndTheirSilentPeriodIsListedWithDistances() throws IOException {
    JsonNode result =
        Cli.runSuccessfully("replay", Files.write(temp.resolve("sky.jsonl"), sky()), "--json")
            .outputAsJson();
    assertThat(causes(result, "sounds")).containsExactly("COLLISION_COURSE 000001");
    assertThat(causes(result, "silent")).containsExactly("PREDICTED_LOSS 000001");
    assertThat(result.at("/sounds/0/distances").asString())
        .matches("FL300 and FL300, 15.* NM apart; .* and 0 ft in 7\\d s");
  }

  @Test
  void hoverWithAFalseGroundFlagSoundsThroughTheBackstop() throws IOException {
    String hover =
        "{\"hex\":\"000009\",\"lat\":0,\"lon\":10,\"alt_baro\":\"ground\",\"gs\":0,\"seen\":0}";
    String ours =
        "{\"hex\":\"000003\",\"flight\":\"TEST3\",\"lat\":%.4f,\"lon\":10,\"alt_baro\":900,"
            + "\"gs\":216,\"track\":0,\"seen\":0}";
    String file = "{\"now\":%d,\"aircraft\":[" + hover + "," + ours + "]}";
    JsonNode result =
        replay(
            IntStream.range(0, 60)
                .mapToObj(t -> String.format(Locale.ROOT, file, START_S + t, (t - 50) * 0.001))
                .toList());
    assertThat(causes(result, "sounds")).containsExactly("BACKSTOP 000003");
    assertThat(result.at("/sounds/0/atS").asDouble()).isBetween(10.0, 20.0);
  }

  @Test
  void aircraftThatTheDecoderDropsIsListedAsNotChecked() throws IOException {
    JsonNode result =
        replay(
            sky().stream().map(each -> each.replace("2\",\"lat\":0", "2\",\"lat\":95")).toList());
    assertThat(causes(result, "unchecked")).contains("DROPPED 000002");
    assertThat(result.at("/recording/notes").toString()).contains("alerts may be missing");
  }

  @ParameterizedTest
  @ValueSource(strings = {"A<B>", "ÄBC12", "ABC12\\u0000", "ABC12\t"})
  void unreadableCallSignHidesNoCollision(String callsign) throws IOException {
    JsonNode result = replay(sky().stream().map(each -> each.replace("TEST2", callsign)).toList());
    assertThat(causes(result, "sounds")).contains("LOSS_OF_SEPARATION 000001");
    assertThat(result.at("/recording/rejects")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "cat021_permanent_alert.bin, 4b1c10, EMERGENCY, '', 39",
    "cat021_change_of_squawk.bin, 4b1c10, '', '', 39",
    "cat021_minimum_fuel.bin, 4b1c10, EMERGENCY, fuel, 39",
    "trace_mlat_details.json, 4b1c10, '', '', 312",
    "beast_reduced_dump.bin, 4b1c10, COLLISION_COURSE, '', 29",
    "opensky_trino.csv, 4b1c10, COLLISION_COURSE, '', 38",
    "sbs_cut_off.bz2, 4b1c10, COLLISION_COURSE, is cut off, 499",
    "json_without_seen.json, DKXYZ, COLLISION_COURSE, `seen`, 90"
  })
  void outputOfOtherProgramsSoundsAsItShould(
      String name, String ours, String cause, String words, int seconds) {
    JsonNode result =
        Cli.runSuccessfully("replay", SAMPLES.resolve("feeds/" + name), "--json --ours", ours)
            .outputAsJson();
    List<String> sounds = result.get("sounds").findValuesAsString("cause");
    assertThat(sounds).matches(all -> cause.isEmpty() ? all.isEmpty() : all.contains(cause));
    assertThat(result.toString()).contains(words);
    assertThat(result.at("/recording/seconds").asInt()).isEqualTo(seconds);
  }

  @Test
  void aircraftThatATableLosesEntirelyIsNamed() throws IOException {
    List<String> rows = new ArrayList<>(List.of("time_s,icao24,lat_deg,lon_deg,baro_alt_ft"));
    for (int t = 0; t < 50; t++) {
      rows.add((START_S + t) + ",00a001," + (t < 12 ? "x" : "0") + ",10,30000");
      rows.add((START_S + t) + ",00a002,1,10,30000");
      rows.add((START_S + t) + ",00a003,2N,10,30000");
    }
    assertThat(Cli.run("replay", Files.write(temp.resolve("sky.csv"), rows)).err())
        .contains("all 50 rows of aircraft 00a003")
        .doesNotContain("aircraft 00a001");
  }

  @Test
  void resultDoesNotDependOnHowTheFilesWereSaved() throws IOException {
    List<String> files = sky();
    JsonNode expected = replay(files);
    Path folder = Files.createDirectory(temp.resolve("folder"));
    for (int i = 0; i < files.size(); i++) {
      Files.writeString(
          folder.resolve("history_" + (i + 70) % files.size() + ".json"), files.get(i));
    }
    assertThat(replay(folder)).isEqualTo(expected);
    assertThat(replay(files.stream().map(each -> each.replace("},", "},\r\n")).toList()))
        .isEqualTo(expected);
    assertThat(replay(List.of(String.join("", files)))).isEqualTo(expected);
    assertThat(replay(Files.write(temp.resolve("wide"), files, StandardCharsets.UTF_16)))
        .isEqualTo(expected);
  }

  @Test
  void damagedLineOrWrongTimestampCostsOnlyItself() throws IOException {
    List<String> files = sky();
    List<String> expected = causes(replay(files), "sounds");
    files.set(50, files.get(50).substring(0, 100));
    files.set(60, files.get(60).replace("\"now\":17", "\"now\":18"));
    files.set(70, files.get(70).replace("\"now\":17", "\"now\":16"));
    JsonNode result = replay(files);
    assertThat(causes(result, "sounds")).isEqualTo(expected);
    assertThat(result.at("/recording/seconds").asInt()).isEqualTo(149);
    assertThat(result.at("/recording/rejects/MALFORMED").asInt()).isEqualTo(1);
  }

  @Test
  void gapIsAnOutageButAJoinIsNoJump() throws IOException {
    List<String> files = sky();
    files.addAll(sky());
    assertThat(causes(replay(files), "doubts")).containsOnly("INTEGRITY_LOST 000003");
    files.subList(50, 140).clear();
    assertThat(replay(files).get("sounds").toString()).contains("CONTACT_LOST", "FEED_FAULT");
  }

  @ParameterizedTest
  @CsvSource({
    "swiss_10min_cat062.pcap, cat062, 1244",
    "swiss_10min_cat021.pcap, cat021, 1244",
    "beast_sample.bin, beast, 135"
  })
  void cleanRecordingIsRecognisedAndSilent(String name, String format, int reports) {
    JsonNode result = replay(SAMPLES.resolve(name));
    assertThat(result.at("/recording/formats/0").asString()).isEqualTo(format);
    assertThat(result.at("/recording/reports").asInt()).isEqualTo(reports);
    assertThat(result.get("sounds")).isEmpty();
    assertThat(result.get("doubts")).isEmpty();
  }

  @Test
  void unusableInputIsRefusedWithItsReason() throws IOException {
    Path avr = Files.writeString(temp.resolve("raw"), "*8D4840D6202CC371C32CE0576098;\n");
    Path untimed = Files.writeString(temp.resolve("untimed"), "{\"aircraft\":[]}\n");
    assertThat(Cli.run("replay", avr).err()).contains("AVR", "30005");
    assertThat(Cli.run("decode --format beast", avr).out()).contains("AVR");
    assertThat(Cli.run("replay --format aircraft-json", untimed).err()).contains("timestamps");
    assertThat(Cli.run("replay --declared", untimed).err())
        .contains("--declared applies only to tables");
    assertThat(Cli.run("replay --ours D-KXYZ", avr).err())
        .contains("'D-KXYZ' is not a call sign")
        .doesNotContain("\tat ");
    assertThat(Cli.run("replay", temp).err()).contains("no copies of aircraft.json");
  }

  @Test
  void feedsAndTablesYieldTheLogOfEncounters() throws IOException {
    List<String> joined = sky();
    joined.addAll(sky());
    Path feed = Files.write(temp.resolve("sky.jsonl"), joined);
    List<String> rows =
        new ArrayList<>(
            List.of(
                "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg"));
    for (int t = 0; t < 150; t++) {
      rows.add((START_S + t) + ",000001,TEST1,0," + (10 + (t - 140) / 600.0) + ",30000,360,90");
      rows.add((START_S + t) + ",000002,TEST2,0," + (10 + (140 - t) / 600.0) + ",30000,360,270");
    }
    Path out = temp.resolve("log.csv");
    for (Path each : List.of(feed, Files.write(temp.resolve("sky.csv"), rows))) {
      Cli.runSuccessfully("replay", each, "--encounters", out);

      assertThat(Files.readAllLines(out).stream().skip(1))
          .hasSize(each.equals(feed) ? 2 : 1)
          .allSatisfy(row ->
              assertThat(row)
                  .startsWith("2023-11-14T")
                  .contains(",TEST1 | TEST2,'000001 | 000002,")
                  .containsPattern(",0\\.0\\d\\d,0,infringed"));
    }
    assertThat(Cli.run("replay", feed, "--encounters", feed).err())
        .contains("the recording itself");
  }
}
