package hotline.line.evidence;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.line.evidence.track.EvidenceTrack;
import hotline.line.evidence.track.EvidenceTrack.Point;
import hotline.line.evidence.track.TrackReader;
import hotline.line.evidence.track.Version4Reader;
import hotline.testkit.GateTest;
import java.nio.charset.Charset;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the reading of tracks. Which positions a file yields is part of the bundle format, so a
 * case here may change only in a version that is not released yet.
 */
class TrackReaderTest {
  private static final Instant START = Instant.parse("2026-11-22T14:02:00Z");
  private static final List<Position> POSITIONS =
      List.of(
          new Position(47_050_000_000L, 8_300_000_000L),
          new Position(47_055_000_000L, 8_307_000_000L));

  private static final String TABLE =
      """
      time,lat,lon,pressure_ft,callsign
      2026-11-22T14:02:00Z,47.05,8.3,5000,RLF21
      2026-11-22T14:02:10Z,47.055,8.307,5000,RLF21
      """;

  private static final String GPX =
      """
      <gpx version="1.1" xmlns="http://www.topografix.com/GPX/1/1">
      <metadata><name>Export</name><time>2020-01-01T00:00:00Z</time></metadata>
      <wpt lat="1" lon="2"><name>Base</name></wpt><trk><name>RLF21</name><trkseg>
      <trkpt lat="47.05" lon="8.3"><ele>1524</ele><time>2026-11-22T14:02:00Z</time></trkpt>
      </trkseg><trkseg>
      <trkpt lon="8.307" lat="47.055"><time>2026-11-22T14:02:10Z</time><name>2</name></trkpt>
      </trkseg></trk></gpx>
      """;

  private static EvidenceTrack read(String text) {
    return TrackReader.read(text.getBytes(UTF_8));
  }

  private static List<Position> positionsInVersion3(String text) {
    return Version4Reader.read(text.getBytes(UTF_8), true).orElseThrow().points().stream()
        .map(Point::position)
        .toList();
  }

  @Test
  void hemispheresAndMissingFixesAreReadButVersion3StaysAsReleased() {
    String table =
        """
        time,lat,N/S,lon,E/W
        2026-11-22T14:01:50Z,0,N,0,E
        2026-11-22T14:02:00Z,34.05,S,58.30,W
        2026-11-22T14:02:10Z,34.05,S,58.31,W
        2026-11-22T14:02:20Z,-34.05,N,58.32,W
        """;
    assertThat(read(table).points())
        .extracting(Point::position)
        .containsExactly(Position.ofDegrees(-34.05, -58.3), Position.ofDegrees(-34.05, -58.31));
    assertThat(read(table).omitted()).isEqualTo(2);
    assertThat(positionsInVersion3(table))
        .startsWith(new Position(0, 0), Position.ofDegrees(34.05, 58.3));
  }

  @Test
  void twoAircraftAreNeverJoinedWhateverTheirNames() {
    String first = GPX.substring(GPX.indexOf("<trk>"), GPX.indexOf("</gpx>"));
    String both =
        GPX.replace(first, first + first.replace("47.05", "47.06").replace("RLF21", "RLF22"));
    StringBuilder rows = new StringBuilder("time,lat,lon\n");
    for (int i = 0; i < 10; i++) {
      rows.append("2026-11-22T14:02:0%dZ,%s,8.3\n".formatted(i, i % 2 == 0 ? "47.05" : "47.15"));
    }
    for (String text :
        List.of(
            both.replaceAll("RLF2(\\d)", "RLF2$1 (lead)"),
            both.replaceAll("<name>RLF2\\d</name>", ""),
            rows.toString())) {
      assertNotDrawn(text, "several aircraft");
      assertThat(positionsInVersion3(text)).hasSizeGreaterThan(3);
    }
    String continued = first.replace("14:02:", "14:03:");
    assertThat(read(GPX.replace(first, first + continued)).points()).hasSize(4);
  }

  private static void assertSamplePositions(EvidenceTrack track) {
    assertThat(track.points()).extracting(Point::position).as("%s", track).isEqualTo(POSITIONS);
    assertThat(track.points()).extracting(Point::at).containsExactly(START, START.plusSeconds(10));
  }

  private static void assertNotDrawn(String text, String reason) {
    EvidenceTrack track = read(text);
    assertThat(track.points()).isEmpty();
    assertThat(String.valueOf(track.fault())).startsWith("The track cannot be drawn.");
    assertThat(String.valueOf(track.fault())).contains(reason);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        TABLE,
        "\ufeff" + TABLE,
        "Radar log\n\n" + TABLE + "\n,,,,\n",
        """
        callsign,time,lon,lat,height_ft_std
        RLF21,2026-11-22T14:02:10Z,8.307,47.055,5000
        ,2026-11-22T14:02:00Z,8.3,47.05,"5,000"
        """,
        """
        sep=;
        Date;Time (UTC);Latitude (°);Longitude (°);Pressure altitude (ft);Call sign;
        22.11.2026;14:02:00;47,05;8,3;5.000;RLF21;
        22.11.2026;14:02:10;47,055;8,307;5 000;RLF21;
        """,
        """
        Time,UTC,Callsign,Position,FL
        09:02:00,2026-11-22T14:02:00Z,RLF21,"47.05,8.3",50
        09:02:10,2026-11-22T14:02:10Z,RLF21,"47.055,8.307",050
        """,
        """
        timestamp\tlat\tlng\tbaro_alt_ft\tflight\r
        s\tdeg\tdeg\tft\t\r
        1795356120\t47.05 N\t8.3 E\t5000.0\tRLF21\r
        1795356130\tN47 03.3\tE008 18.42\t5e3\tRLF21\r
        """
      })
  void tableIsReadByItsHeadings(String table) {
    EvidenceTrack track = read(table);

    assertSamplePositions(track);
    assertThat(track.points()).extracting(Point::pressureFeet).containsOnly(5_000.0);
    assertThat(track.callSign()).isEqualTo("RLF21");
    assertThat(track.fault()).isNull();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          lat deg,lat min,lon deg,lon min       | 47,3.0,8,18.0         | 47,3.3,8,18.42
          Lat,Min,Sec,N/S,Lon,Min,Sec,E/W       | 47,3,0,N,8,18,0,E     | 47,3,18,N,8,18,25.2,E
          Latitude,,,Longitude,,                | 47,3,0,8,18,0         | 47,3,18,8,18,25.2
          Latitude (WGS84),Longitude (WGS84),On | 47.05,8.3,N           | 47.055,8.307,W
          Enlem,K/G,Boylam,D/B                  | 47.05,Kuzey,8.3,Doğu  | 47.055,K,8.307,D
          lat,ns,lon,ew                         | 4703.000,N,00818.00,E | 4703.300,N,00818.42,E
          """)
  void positionIsReadInEveryNotationOfATable(String headings, String first, String second) {
    assertSamplePositions(
        read(
            "time,%s\n2026-11-22T14:02:00Z,%s\n2026-11-22T14:02:10Z,%s\n"
                .formatted(headings, first, second)));
  }

  @Test
  void unreadPartOfACoordinateRefusesTheTrack() {
    String rows = "\n2026-11-22T14:02:00Z,47,30,8,24\n2026-11-22T14:02:10Z,47,30,8,24\n";
    assertNotDrawn("Log\ntime,lat,a,lon,b" + rows, "Line 3: A number beside");
  }

  private static EvidenceTrack readSaved(String encoding, String headings, String... positions) {
    return TrackReader.read(
        "%s\n2026-11-22T14:02:00Z,%s\n2026-11-22T14:02:10Z,%s\n"
            .formatted(headings, positions[0], positions[1])
            .getBytes(Charset.forName(encoding)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          windows-1252 | time,lat,lon,Höhe    | 47°03’N,8°18’E,1 | 47°03’18”N,8°18’25.2”E,1
          windows-1251 | время,широта,долгота | 47.05,8.3        | 47.055,8.307
          windows-1254 | zaman,enlem,boylam,Hız | 47.05,8.3,1    | 47.055,8.307,1
          windows-1256 | الوقت,خط العرض,خط الطول | 47.05,8.3      | 47.055,8.307
          UTF-16LE     | time,lat,lon         | 47.05,8.3        | 47.055,8.307
          """)
  void trackIsDrawnIfItsEncodingMakesNoDifference(
      String encoding, String headings, String first, String second) {
    assertSamplePositions(readSaved(encoding, headings, first, second));
  }

  @Test
  void trackIsNotDrawnIfItsEncodingDecidesTheHemispheres() {
    String position = "12.05,76.9,ю.ш.,з.д.";
    EvidenceTrack track = readSaved("windows-1251", "time,lat,lon,С/Ю,В/З", position, position);

    assertThat(track.points()).isEmpty();
    assertThat(String.valueOf(track.fault())).contains("UTF-8");
  }

  @Test
  void encodingIsDetected() {
    assertSamplePositions(TrackReader.read(TABLE.getBytes(UTF_16)));
    assertSamplePositions(TrackReader.read(GPX.getBytes(UTF_16)));
    assertSamplePositions(
        TrackReader.read(TABLE.replace("lat", "lat °").getBytes(Charset.forName("windows-1252"))));
  }

  @Test
  void onlyPressureAltitudesBecomeLevels() {
    for (String file : List.of(GPX, TABLE.replace("pressure_ft", "altitude"))) {
      EvidenceTrack track = read(file);

      assertSamplePositions(track);
      assertThat(track.callSign()).isEqualTo("RLF21");
      assertThat(track.points()).extracting(Point::pressureFeet).containsOnlyNulls();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-11-22 14:02:00",
        "2026-11-22T19:32:00.000+05:30",
        "2026/11/22 15:02:00 +0100",
        "22/11/2026 14:02:00 UTC",
        "11/22/2026 2:02:00 PM",
        "1795356120000",
        "1795356120.0"
      })
  void timeIsReadInItsCommonForms(String time) {
    assertSamplePositions(read(TABLE.replace("2026-11-22T14:02:00Z", time)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2026-11-22T14:02:05Z,,,5000,RLF21 | The position is missing.",
        "2026-11-22T14:02:05Z,NaN,8.3,5000,RLF21 | The position is missing.",
        "2026-11-22T14:02:05Z,91,8.3,5000,RLF21 | degrees up to 90",
        "2026-11-22T14:02:05Z,about 47,8.3,5000,RLF21 | Give a position",
        "2026-11-22T14:02:05Z,47,8.3,1e9,RLF21 | too large",
        "2026-11-22T14:02:05Z,47.0 | does not have the 5 columns",
        "01/02/2026 14:02:05,47,8.3,5000,RLF21 | can mean 2026-02-01 or 2026-01-02",
        "2026-02-30T14:02:05Z,47,8.3,5000,RLF21 | not a date and a time",
        "22.11.2026 14:02,47,8.3,5000,RLF21 | with seconds",
        "14:02:05,47,8.3,5000,RLF21 | not a date and a time"
      })
  void unreadableRowIsLeftOutAndNamed(String row, String reason) {
    EvidenceTrack track = read(TABLE + row);

    assertSamplePositions(track);
    assertThat(track.omitted()).isEqualTo(1);
    assertThat(String.valueOf(track.fault())).contains("left out: 1. Line 4: ", reason);
  }

  @Test
  void fileThatCannotBeDrawnSaysWhy() {
    assertNotDrawn("", "neither GPX nor a text table");
    assertNotDrawn(TABLE.replace("time,lat,lon", "when,y,x"), "neither GPX nor a text table");
    assertNotDrawn(TABLE.replace("time", "local time"), "lacks these columns: time");
    assertNotDrawn(TABLE.replace("lon", "x"), "lacks these columns: lon");
    assertNotDrawn(TABLE.replace("callsign", "latitude"), "column lat twice");
    assertNotDrawn(TABLE.replace("callsign\n", "callsign\n,deg,deg,m,\n"), "The unit “m”");
    assertNotDrawn("time,lat,lon\n", "fewer than two positions");
    assertNotDrawn(TABLE.replaceFirst("RLF21", "SOU7"), "“SOU7” and “RLF21”");
    assertNotDrawn(TABLE.replace("pressure_ft", "aircraft").replaceFirst("5000", "a"), "“a”");
    assertNotDrawn(TABLE.replace("2026-11-22T", ""), "Line 2: “14:02:00Z”");
    assertNotDrawn(TABLE + "x\n".repeat(50_000), "more than");
    assertNotDrawn(TABLE + " ".repeat(TrackReader.FILE_BYTES_MAX), "larger than 4 MiB");
    assertNotDrawn(GPX.replace("trkpt", "rtept"), "no recorded track");
    assertNotDrawn(GPX.replace("time>", "desc>"), "Line 4: ");
    assertNotDrawn(GPX.replace("</gpx>", ""), "not valid XML");
    assertNotDrawn(
        "<!DOCTYPE gpx [<!ENTITY a \"RLF21\">]>" + GPX.replace("RLF21", "&a;"), "not valid XML");
  }

  @Test
  void callSignMayChangeIfTheAircraftIsNamed() {
    assertSamplePositions(
        read(TABLE.replace("pressure_ft", "aircraft").replaceFirst("RLF21", "SOU7")));
  }

  @Test
  void garbledCallSignIsIgnored() {
    EvidenceTrack track = read(TABLE.replaceFirst("RLF21", "RL##1"));

    assertSamplePositions(track);
    assertThat(track.callSign()).isEqualTo("RLF21");
  }

  @Test
  void nameThatIsNotPlainIsDropped() {
    EvidenceTrack track =
        read(TABLE.replace("pressure_ft", "aircraft").replace("5000,RLF21", "\u202e1,<b>NOR1</b>"));

    assertSamplePositions(track);
    assertThat(track.aircraft() + track.callSign()).isEmpty();
  }

  @GateTest
  @Test
  void damagedFileIsDrawnOrExplained() {
    Random random = new Random(1);
    byte[] alphabet = "0189,;.-+e\"\n<>/&:NZ ".getBytes(UTF_8);
    for (int i = 0; i < 3_000; i++) {
      byte[] file = (i % 2 == 0 ? TABLE : GPX).getBytes(UTF_8);
      for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
        file[random.nextInt(file.length)] = alphabet[random.nextInt(alphabet.length)];
      }

      EvidenceTrack track = TrackReader.read(file);

      assertThat(track.points().size() == 2 || track.fault() != null).as("case %d", i).isTrue();
    }
  }
}
