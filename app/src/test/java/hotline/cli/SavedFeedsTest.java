package hotline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Replays one head-on encounter at FL300, saved in the ways in which people save feeds. */
class SavedFeedsTest {
  private static final long START_S = 1_700_000_000;

  @TempDir private Path temp;

  /** Fills in a pattern for each of the two aircraft at each time. */
  private static String rows(String pattern, int stepS, int... aircraft) {
    var text = new StringBuilder();
    for (int t = 0; t <= 120; t += stepS) {
      for (int each : aircraft) {
        text.append(
                pattern
                    .replace('\'', '"')
                    .replace("HEX", "00a00" + each)
                    .replace("EPOCH", String.valueOf(START_S + t))
                    .replace("ISO", Instant.ofEpochSecond(START_S + t).toString())
                    .replace("OFFSET", String.valueOf(t))
                    .replace("LON", String.valueOf(10 + (each == 1 ? t - 130 : 130 - t) / 600.0))
                    .replace("TRACK", each == 1 ? "90" : "270"))
            .append('\n');
      }
    }
    return text.toString();
  }

  static String baseStation(String prefix) {
    return rows(prefix + "MSG,3,1,1,HEX,1,,,,,,30000,360,TRACK,1.0,LON,0,,,,,0", 2, 1, 2);
  }

  private static String trace(int aircraft, int stepS, int flags) {
    return "{\"icao\":\"00a00%d\",\"timestamp\":%d,\"trace\":[%s]}"
        .formatted(
            aircraft,
            START_S,
            rows("[OFFSET,1,LON,30000,360,TRACK," + flags + ",0,null]", stepS, aircraft)
                .strip()
                .replace("\n", ",\n"));
  }

  private Path save(String text) throws IOException {
    return Files.writeString(temp.resolve("saved"), text);
  }

  private Path zip(Map<String, String> files) throws IOException {
    try (var zip = new ZipOutputStream(Files.newOutputStream(temp.resolve("saved.zip")))) {
      for (var each : files.entrySet()) {
        zip.putNextEntry(new ZipEntry(each.getKey()));
        zip.write(each.getValue().getBytes(UTF_8));
      }
    }
    return temp.resolve("saved.zip");
  }

  private static JsonNode replay(Path path) {
    return Cli.runSuccessfully("replay", path, "--json --ours 00a001").outputAsJson();
  }

  private static void assertEncounterSounds(Path path) {
    JsonNode result = replay(path);
    assertThat(result.get("sounds").toString())
        .contains("00a001", "00a002")
        .doesNotContain("CONTACT_LOST");
    assertThat(result.at("/recording/seconds").asInt()).isEqualTo(120);
    assertThat(result.at("/recording/rejects")).isEmpty();
    assertThat(result.get("doubts")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"ISO,", "[ISO] ", "EPOCH.25\t", "EPOCH000;"})
  void baseStationIsTimedByItsLogger(String prefix) throws IOException {
    assertEncounterSounds(save(baseStation(prefix)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{'now':EPOCH,%s}", "{'ac':[{%s}],'msg':'No error','now':EPOCH000}"})
  void jsonOfReadsbAndOfReceiverNetworksIsRead(String envelope) throws IOException {
    String entry = "'hex':'HEX','lat':1,'lon':LON,'alt_baro':30000,'gs':360,'track':TRACK,'seen':0";
    assertEncounterSounds(save(rows(envelope.formatted(entry), 2, 1, 2)));
  }

  @Test
  void tracesAreMergedAndInterpolatedExceptAcrossGapsInReception() throws IOException {
    assertEncounterSounds(
        zip(
            Map.of(
                "01/full.json",
                trace(1, 30, 0),
                "01/recent.json",
                trace(1, 30, 0),
                "02/full.json",
                trace(2, 20, 0))));
    assertThat(replay(save(trace(1, 20, 0))).at("/recording/reports").asInt()).isEqualTo(31);
    assertThat(replay(save(trace(1, 20, 1))).at("/recording/reports").asInt()).isEqualTo(7);
  }

  @Test
  void openSkyTableIsSortedAndConvertedWithoutItsRepeatedStates() throws IOException {
    String header = "time,icao24,lat,lon,velocity,heading,baroaltitude,lastposupdate,lastcontact\n";
    String row = "ISO,HEX,1,LON,185.2,TRACK,9144,EPOCH,EPOCH";
    String repeated = "1700000300,00a001,1,10,185.2,90,9144,1700000120,1700000120\n";
    assertEncounterSounds(save(header + rows(row, 10, 1) + repeated + rows(row, 10, 2)));
    // 610 is a safe distance in metres, but not in feet.
    assertThat(
            replay(save(header + rows(row, 10, 1) + rows(row.replace("9144", "9754"), 10, 2)))
                .get("sounds"))
        .isEmpty();
  }

  @Test
  void openSkyTableKeepsItsFirstRowAndHasItsDecimalMarkAndUnitsChecked() throws IOException {
    String header = "time;icao24;lat;lon;velocity;heading;baroaltitude\n";
    String table = rows("EPOCH;HEX;1;LON;185.125;TRACK;9144", 10, 1, 2).replace('.', ',');

    assertThat(replay(save(header + table)).at("/recording/reports").asInt()).isEqualTo(26);
    assertThat(Cli.run("replay", save(header + "s;;deg;deg;m/s;deg;ft\n" + table)).err())
        .contains("baroaltitude", "ft");
  }

  @Test
  void dateWithoutSeparatorsIsNotTakenForSecondsSince1970() throws IOException {
    assertThat(Cli.run("replay", save(baseStation("20231114221320 "))).err())
        .contains("timestamps");
  }

  @Test
  void tableIsPlayedAsAFeedIfOurAircraftAreNamed() throws IOException {
    assertEncounterSounds(
        save(
            "time_s,icao24,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg\n"
                + rows("OFFSET,HEX,1,LON,30000,360,TRACK", 5, 1, 2)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"gz", "xz", "bzip2"})
  void compressedFileIsUnpacked(String method) throws IOException {
    Path file = temp.resolve("packed");
    try (OutputStream out =
        new CompressorStreamFactory()
            .createCompressorOutputStream(method, Files.newOutputStream(file))) {
      out.write(baseStation("ISO ").getBytes(UTF_8));
    }
    assertEncounterSounds(file);

    byte[] packed = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(packed, packed.length - 2));
    assertEncounterSounds(file);
    assertThat(replay(file).at("/recording/notes").toString()).contains("cut off");
    Path table = temp.resolve("part.csv");
    var decoded = Cli.run("decode --format sbs", file, "--out", table);
    assertThat(decoded.code()).isEqualTo(3);
    assertThat(decoded.out()).contains("truncated file");
    assertThat(decoded.err()).contains("cut off");
    assertThat(Files.readAllLines(table)).hasSizeGreaterThan(1);
    var asJson = Cli.run("decode --json --format sbs", file);
    assertThat(asJson.code()).isEqualTo(3);
    assertThat(asJson.out()).hasLineCount(1).contains("BROKEN_OFF");
    Files.write(file, Arrays.copyOf(packed, 11));
    assertThat(Cli.run("replay", file).err()).contains("cut off");
    packed[packed.length / 2] ^= 1;
    Files.write(file, packed);
    assertThat(Cli.run("replay", file).code()).isNotZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ISO MSG,3,1,1,HEX,1,,,,,,30000,360,TRACK,1.0,LON,0,,,,,0",
        "{'now':EPOCH,'hex':'HEX','lat':1,'lon':LON,'alt_baro':30000,'seen':0}"
      })
  void recordingThatIsNotInTimeOrderIsRefused(String row) throws IOException {
    String first = rows(row, 5, 1);
    for (long lines : new long[] {25, 4}) {
      Path file =
          save(String.join("\n", first.lines().limit(lines).toList()) + "\n" + rows(row, 5, 2));
      assertThat(Cli.runExpectingRefusal("replay", file).err()).contains("sorted by aircraft");
    }
    String newestFirst = String.join("\n", rows(row, 2, 1, 2).lines().toList().reversed());
    assertThat(Cli.runExpectingRefusal("replay", save(newestFirst)).err()).contains("backwards");
  }

  @Test
  void recordingWhoseClockIsStuckIsRefused() throws IOException {
    assertThat(Cli.runExpectingRefusal("replay", save(baseStation("1700000000 "))).err())
        .contains("same timestamp");
  }

  @Test
  void unreadableCellOfOpenSkyCostsOnlyItselfUnlessItIsAnAge() throws IOException {
    String header = "time,icao24,lat,lon,velocity,heading,baroaltitude,vertrate,lastposupdate\n";
    String table = header + rows("EPOCH,HEX,1,LON,185.2,TRACK,9144,x,EPOCH", 10, 1, 2);
    assertEncounterSounds(save(table.replace("1700000000", "1.7E9")));
    JsonNode result = replay(save(table.replaceAll("x,\\d+", "0,1.7E+09")));
    assertThat(result.get("doubts").findValuesAsString("cause")).containsOnly("SUSPECT");
    assertThat(result.at("/recording/notes").toString()).contains("lastposupdate");
  }

  @Test
  void zipFileMustHoldOneRecording() throws IOException {
    String feed = baseStation("ISO ");
    assertEncounterSounds(
        zip(Map.of("day/feed.txt", feed, "__MACOSX/day/._feed.txt", "x", "README.txt", "x")));
    assertThat(Cli.run("replay", zip(Map.of("a.txt", feed, "b.txt", feed))).err())
        .contains("name one file");
  }

  @Test
  void formatThatIsNotReadIsNamed() throws IOException {
    Map<String, String> namesByContents =
        Map.of(
            "(\265/\375",
            "zstd -d",
            "x".repeat(257) + "ustar",
            "tar -xf",
            "PK\3\4",
            "cut off",
            "{\"files\":[{\"now\":1,\"aircraft\":[[\"00a001\"]]}]}",
            "tar1090",
            "{\"acList\":[]}",
            "Virtual Radar Server",
            baseStation("ISO,").replace(',', ';'),
            "BaseStation that another program",
            "{\"icao24\":\"3e0a01\"}",
            "is JSON, but",
            "<?xml version='1.0'?><a icao24='3e0a01'/>",
            "is XML",
            "$GPRMC,123519,A",
            "NMEA",
            "\1\377\377",
            "binary file");
    for (var each : namesByContents.entrySet()) {
      Path file =
          Files.writeString(temp.resolve("other"), each.getKey(), StandardCharsets.ISO_8859_1);
      assertThat(Cli.run("replay", file).err()).contains(each.getValue());
    }
  }
}
