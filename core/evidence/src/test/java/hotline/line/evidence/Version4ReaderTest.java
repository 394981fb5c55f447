package hotline.line.evidence;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.evidence.track.EvidenceTrack;
import hotline.line.evidence.track.Version4Reader;
import hotline.testkit.GateTest;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.zip.CRC32;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keeps the reader of bundle versions 3 and 4, and the classes that it uses, as released. */
class Version4ReaderTest {
  private static final List<String> SAMPLES =
      List.of(
          "time,lat,lon,pressure_ft,callsign\nT:00Z,47.05,8.3,5000,RLF21\nT:10Z,47.055,8.307,5000,RLF21\nT:20Z,0,0,1,RLF21\n",
          "Log\r\nUTC;Latitude (°);N/S;Longitude (°);E/W;FL\r\nT:00Z;34,05;S;58,3;W;50\r\nT:10Z;34,06;South;58,31;W;5.000\r\n",
          "time\tlat deg\tlat min\tlon deg\tlon min\rT:00Z\t47\t30\t8\t24\r\ufeffT:10Z\t47\t31\t8\t25\r",
          "time|position|aircraft\nT:00Z|32T MT 49791 60945|a\nT:10Z|47°30'00\"N 008°20'00\"E|a\nT:20Z|4730N00820E|a\nT:30Z|32T 449791 5260945|a\n",
          "<gpx><trk><name>Zoë</name><trkpt lat='47.05' lon='8.3'><time>T:00Z</time></trkpt>\n<trkpt lat='47.06' lon='8.3'><time>T:10Z</time></trkpt></trk></gpx>");

  private static final List<String> ENCODINGS =
      List.of("UTF-8", "UTF-8", "windows-1252", "UTF-16", "UTF-16LE", "UTF-16BE", "x-UTF-32LE-BOM");

  /** Returns samples in several encodings, most of them with a few bytes changed. */
  static List<byte[]> files() {
    Random random = new Random(4);
    byte[] alphabet = "0189,;.-+e\"\r\n\t NSEW°\ufeff".getBytes(UTF_8);
    List<byte[]> files = new ArrayList<>();
    for (int i = 0; i < 3_000; i++) {
      String text = SAMPLES.get(i % SAMPLES.size()).replace("T:", "2026-11-22T14:02:");
      byte[] file = text.getBytes(Charset.forName(ENCODINGS.get(i % ENCODINGS.size())));
      for (int changes = random.nextInt(3); changes > 0; changes--) {
        file[random.nextInt(file.length)] = alphabet[random.nextInt(alphabet.length)];
      }
      files.add(file);
    }
    return files;
  }

  /** Describes what a bundle shows of a track. */
  static String describe(EvidenceTrack track) {
    return track.points().isEmpty()
        ? ""
        : track.omitted()
            + track.points().stream()
                .map(it -> it.position().latNanodegrees() + "," + it.position().lngNanodegrees())
                .toList()
                .toString();
  }

  private static String checksumOf(String text) {
    var checksum = new CRC32();
    checksum.update(text.getBytes(UTF_8));
    return Long.toHexString(checksum.getValue());
  }

  /** The checksums were computed with the reader of release 0.10.0. Never change them. */
  @GateTest
  @ParameterizedTest
  @CsvSource({"true, b2e4bc0", "false, 27ac8927"})
  void filesYieldTheTracksOfTheRelease(boolean isVersion3, String expected) {
    List<String> tracks =
        files().stream()
            .map(file ->
                Version4Reader.read(file, isVersion3).map(Version4ReaderTest::describe).orElse(""))
            .toList();

    assertThat(checksumOf(String.join("\n", tracks))).isEqualTo(expected);
  }

  /** No sample can show that a class accepts a new notation, so the code itself is compared. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          evidence, line/evidence/track/Version4Reader, c2c54e83
          evidence, line/evidence/track/Version4Table, 99cc42c5
          evidence, line/evidence/track/Version4Column, 97e38862
          evidence, line/evidence/track/GpxTrack, 7f0c293b
          evidence, line/evidence/track/TrackBuilder, 62bf405c
          evidence, line/evidence/track/TrackTimes, 8db55bd
          traffic, traffic/csv/CsvReader, aa7ed781
          traffic, traffic/csv/CsvColumns, 3206a490
          traffic, traffic/csv/CsvNumberParser, 7f4bfc60
          airspace, airspace/typed/TypedPosition, cfa13312
          airspace, airspace/typed/TypedGrid, bea7655d
          airspace, airspace/typed/TransverseMercator, de0d2e65
          airspace, airspace/typed/TypedNumber, 1c206dea
          airspace, airspace/typed/TextNormaliser, d83e62bb
          airspace, airspace/typed/Typed, e02b177a
          airspace, airspace/Position, 101813b
          airspace, airspace/Ellipsoid, c3d7b9ab
          text, text/XmlFiles, 883a2794
          """)
  void classThatTheReaderUsesIsUnchanged(String module, String name, String expected)
      throws IOException {
    String source =
        Files.readString(
            ProjectRoot.resolve("core/" + module + "/src/main/java/hotline/" + name + ".java"));
    String code =
        source.replaceAll("(?ms)^ */\\*.*?\\*/|^ *(//|import )[^\\n]*", "").replaceAll("\\s", "");

    assertThat(checksumOf(code))
        .as(
            "If %s now reads any text differently, give Version4Reader a copy of the former class. Otherwise update the checksum.",
            name)
        .isEqualTo(expected);
  }
}
