package hotline.formats;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import hotline.text.BadInput;
import hotline.text.Sentence;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a file of a known kind is refused by name. The samples are model-written. */
class UnsupportedFormatsTest {
  private static final String KML =
      "<kml><Placemark><Point><coordinates>8,47</coordinates></Point></Placemark></kml>";

  private static void assertRefusedAs(byte[] file, String name) {
    assertThatExceptionOfType(BadInput.class)
        .isThrownBy(() -> AirspaceFile.read(file, Long.MAX_VALUE))
        .satisfies(e -> assertThat(e.sentence().toString()).contains(name));
  }

  /** Returns an archive in which every entry holds the same placemark. */
  private static byte[] zipOf(String... names) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var zip = new ZipOutputStream(bytes)) {
      for (String name : names) {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(KML.getBytes(UTF_8));
      }
    }
    return bytes.toByteArray();
  }

  /** A tilde stands for a line break. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          QGroundControl   | {~  "fileType": "Plan",~  "geoFence": {"polygons": []}, "version": 1}
          Mission Planner  | QGC WPL 110~0\t1\t0\t16\t0\t0\t0\t0\t47.39\t8.54\t488\t1
          Litchi           | latitude,longitude,altitude(m),heading(deg),curvesize(m)~47,8,30,0,0.2
          DJI              | <kml><Placemark><wpml:height>900</wpml:height></Placemark></kml>
          Garmin           | <?xml version="1.0"?>~<flight-plan xmlns="urn:x"><route/></flight-plan>
          Garmin           | FPN/RI:F:LSZB:F:WIL:F:LSZR
          SkyDemon         | <?xml version="1.0"?>~<DivelementsFlightPlanner><PrimaryRoute/>
          Little Navmap    | <?xml version="1.0"?>~<LittleNavmap xmlns:xsi="urn:x"><Flightplan/>
          Flight Simulator | <SimBase.Document Type="AceXML"><FlightPlan.FlightPlan>
          X-Plane          | I~1100 Version~CYCLE 2701~ADEP LSZB
          GPX              | <gpx version="1.1"><rte><rtept lat="47" lon="8"/></rte></gpx>
          IGC              | AXXX001~HFDTE040327~B1101354700000N00800000EA0058700558
          IGC              | AXXX001~HFDTEDATE:040327,01~B1101354700000N00800000EA0058700558
          (ACO)            | UNCLAS~EXER/TEST//~MSGID/ACO/CAOC//~ACMID/ACM:ROZ/NAME:A/CIRCLE/USE:ROZ//
          SSIM             | 1AIRLINE STANDARD SCHEDULE DATA SET     1~2UXX  0008S27
          SSIM             | 3 XX   120101J28MAR2730OCT271234567 ZRH06300630+0100  GVA07200720+0100
          SSIM             | SSM~UTC~NEW~XX120~28MAR27 30OCT27 1234567
          """)
  void textIsRefusedByName(String name, String lines) {
    for (byte[] file :
        List.of(
            lines.replace("~", "\n").getBytes(UTF_8),
            lines.replace("~", "\r\n").getBytes(UTF_16))) {
      assertRefusedAs(file, name);
      assertThatExceptionOfType(BadInput.class)
          .isThrownBy(() -> UnsupportedFormats.rejectKnownText(file));
    }
  }

  @Test
  void pdfAndArchivesAreRefusedByName() throws IOException {
    assertRefusedAs("%PDF-1.7".getBytes(UTF_8), "PDF");
    assertRefusedAs(zipOf("wpmz/template.kml", "wpmz/waylines.wpml"), "DJI");
    assertRefusedAs(zipOf("survey.plan"), "survey.plan");
  }

  @Test
  void itemsOfAnArchiveThatIsReadInPartHaveAWarning() throws IOException {
    assertThat(warningsOf(zipOf("doc.kml", "route.gpx"))).containsExactly("import.zip-unread");
    assertThat(warningsOf(zipOf("doc.kml", "files/icon.png"))).isEmpty();
  }

  @Test
  void notamThatQuotesAFlightPlanIsRead() {
    String notam =
        """
        A0101/31 NOTAMN
        Q) LSAS/QRTCA/IV/BO/W/000/095/4630N00730E005
        A) LSAS B) 3109170700 C) 3109171500
        E) TEMPO RESTRICTED AREA. FILE AS FOLLOWS
        (FPL-HBABC-VG
        """;
    assertThat(AirspaceFile.read(notam.getBytes(UTF_8), Long.MAX_VALUE).items()).hasSize(1);
  }

  private static List<String> warningsOf(byte[] file) {
    return AirspaceFile.read(file, Long.MAX_VALUE).items().getFirst().warnings.stream()
        .map(Sentence::key)
        .toList();
  }
}
