package hotline.node.service.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedHeight;
import hotline.formats.AirspaceFile;
import hotline.formats.AirspaceItem;
import hotline.formats.Shape;
import hotline.text.Sentence;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests which values of airspace files are mapped to the fields of a notice, using invented
 * airspaces that follow the conventions of real NOTAM offices, format converters and national data
 * sets.
 */
class AirspaceFileTest {
  private static final String NOTAM_FIELDS =
      "Q)LSAS/QRTCA/IV/BO /W /000/004/4700N00800E009\nA)LSAS B)9001011000 C)9001011100\nE)";
  private static final String NOTAM_PREFIX = "(W0001/90 NOTAMN\n" + NOTAM_FIELDS;

  private static AirspaceFile parseAirspaceFile(String fileText) {
    return AirspaceFile.read(fileText.getBytes(UTF_8), Long.MAX_VALUE);
  }

  /**
   * Returns the message key of the airspace item's error, if it has one. Otherwise returns the
   * radius of each of its circles and the number of vertices of each of its polygons.
   */
  private static String describeArea(AirspaceItem item) {
    return item.error != null
        ? item.error.key()
        : item.shapes.stream()
            .map(each -> each.properties().getOrDefault("radius", "" + each.positions().size()))
            .collect(joining(", "));
  }

  private static List<String> mappedFieldValues(String fileText, String fieldName) {
    AirspaceFile file = parseAirspaceFile(fileText);
    var mapping =
        new PropertyMapping(
            Map.of("height-unit", "ft", "height-reference", "STD"), file.propertyNames());
    return file.items().stream()
        .map(item -> mapping.fieldValue(fieldName, item.properties))
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UAS | 400 ft AGL
          UAS UP TO 120M AGL | 400 ft AGL
          UAS UP TO 400FT AMSL | 400 ft AMSL
          UAS.F)SFC.G)150M AMSL) | 150M AMSL
          UAS F) SFC G) FL150 CREATED: 01 Jan 2090 | FL150
          SEE~W0002/90~FOR MORE~F) SFC G) FL150 | FL150
          """)
  void notamCeilingIsExtracted(String fileText, String ceiling) {
    assertThat(mappedFieldValues(NOTAM_PREFIX + fileText.replace('~', '\n'), "ceiling"))
        .containsExactly(ceiling);
  }

  @Test
  void notamNumberWithoutTypeStartsNewNotam() {
    assertThat(
            mappedFieldValues(
                "W0001/90\n" + NOTAM_FIELDS + "PJE\nLSFA-W0002/90\n" + NOTAM_FIELDS, "label"))
        .containsExactly("W0001/90", "W0002/90");
  }

  @Test
  void openAirFromConvertersIsRead() {
    String fileText =
        """
        AN First
        AC R
        AR 130.125
        AH 5000 STD
        V X=46:59:60 N 007:59:60.00 E
        DC 2
        # a lake
        TC Lake
        DP 47:00:00 N 008:00:00 E
        AN Second
        AC R
        AH 1000 ASFC
        V X=47:00:00 N 008:00:00 E
        DB 47:05:00 N 008:00:00 E 46:55:00 N 008:00:00 E
        DB N46:55:00 E008:00:00, N47:05:00 E008:00:00
        """;
    assertThat(mappedFieldValues(fileText, "label")).containsExactly("First", "Second");
    assertThat(mappedFieldValues(fileText, "ceiling"))
        .containsExactly("5000 FT STD", "1000 FT ASFC");
    List<AirspaceItem> items = parseAirspaceFile(fileText).items();
    assertThat(items).map(AirspaceFileTest::describeArea).containsExactly("2 NM", "122");
    assertThat(items.getFirst().shapes.getFirst().positions())
        .containsExactly(Position.ofDegrees(47, 8));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ceiling | "icaoClass":3,"upperLimit":{"value":95,"unit":6,"referenceDatum":2} | 95 FL STD
          ceiling | "upperLimit":{"value":95,"unit":6} | 95 #6
          ceiling | "upperLimit":120,"uomDimensions":"M","upperVerticalReference":"AGL" | 120 M AGL
          ceiling | "upper_limit_altitude":9,"upper_limit_unit":"m","upper_limit_alt_ref":"AGL" | 9 m AGL
          ceiling | "max_altitude":120,"altitude_unit":"m","altitude_reference":"AGL" | 120 m AGL
          ceiling | "UPPER_VAL":7000,"UPPER_UOM":"FT","UPPER_CODE":"MSL" | 7000 FT MSL
          ceiling | "Ceiling (m AGL)":120 | 120 m agl
          ceiling | "UPPERMAMSL":120 | 120 m amsl
          ceiling | "CEILING":"FL95","ceiling":null | FL95
          start | "start_date":"2090-01-01","start_time":"10:00" | 2090-01-01 10:00
          """)
  void unitAndReferenceInTheFileOverrideTheMapping(
      String fieldName, String properties, String value) {
    assertThat(mappedFieldValues("{\"properties\":{" + properties + "}}", fieldName))
        .containsExactly(value);
  }

  @Test
  void mappedPropertyUsesTheUnitInItsName() {
    Map<String, String> properties = Map.of("oben_m_AGL", "120");
    var mapping =
        new PropertyMapping(
            Map.of("ceiling", "oben_m_AGL", "height-unit", "ft"), properties.keySet());
    assertThat(mapping.fieldValue("ceiling", properties)).isEqualTo("120 m agl");
  }

  @Test
  void slopingKmlPolygonYieldsCeilingButNoFloor() {
    String fileText =
        """
        <Placemark><MultiGeometry><Point><coordinates>8,47</coordinates></Point>
        <Polygon><altitudeMode>absolute</altitudeMode><outerBoundaryIs><LinearRing>
        <coordinates>8,47,1499.9 8.1,47,1500 8.1,47.1,1500</coordinates>
        </LinearRing></outerBoundaryIs></Polygon></MultiGeometry></Placemark>
        """;
    assertThat(mappedFieldValues(fileText, "ceiling")).containsExactly("1500 m AMSL");
    assertThat(mappedFieldValues(fileText, "floor")).containsExactly("");
  }

  private static List<String> warningKeysPerItem(String fileText) {
    return parseAirspaceFile(fileText).items().stream()
        .map(item -> item.warnings.stream().map(Sentence::key).collect(joining()))
        .toList();
  }

  @Test
  void handWrittenOpenAirIsRead() {
    String fileText =
        """
        AC C
        AN Inner
        V X=47:00.0 N 008:00.0 E
        DC 5
        AN Outer
        AC C
        DC 10
        AC R
        AN Range
        DP 47:00:00 N 008:00:00 E    c1
        DP 47:00:00 N 008:10:00 E    c2
        DP 47:10:00 N 008:10:00 E
        """;
    assertThat(mappedFieldValues(fileText, "label")).containsExactly("Inner", "Outer", "Range");
    assertThat(parseAirspaceFile(fileText).items())
        .map(AirspaceFileTest::describeArea)
        .containsExactly("5 NM", "10 NM", "3");
    assertThat(mappedFieldValues(fileText.replace(' ', '\u00a0'), "label"))
        .isEqualTo(mappedFieldValues(fileText, "label"));
    assertThat(warningKeysPerItem(fileText)).containsExactly("", "import.earlier-centre", "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          A range<br/>Upper limit: FL 195<br/>Lower limit: SFC | FL 195
          <tr><td>maxAlt</td> <td>3700</td></tr> | 3700 ft STD
          Upper limit: FL65<br>Upper limit: FL195 | FL65; FL195
          Closed below a cloud ceiling: 500 ft AGL | 458 m AGL
          """)
  void limitsInTheDescriptionOverrideTheDrawnAltitude(String html, String ceiling) {
    String fileText =
        """
        <Placemark><description><![CDATA[%s]]></description><Point>
        <altitudeMode>relativeToGround</altitudeMode><coordinates>8,47,457.2</coordinates>
        </Point></Placemark>
        """
            .formatted(html);
    assertThat(mappedFieldValues(fileText, "ceiling")).containsExactly(ceiling);
  }

  @Test
  void ed269ZonesAreRead() {
    String fileText =
        """
        {"UASZoneList":[{"name":"Town","applicability":[{"startDateTime":"2090-01-01T10:00:00Z"}],
        "geometry":[{"uomDimensions":"FT","lowerLimit":"0","lowerVerticalReference":"AGL",
        "upperLimit":2500,"upperVerticalReference":"AMSL",
        "horizontalProjection":{"type":"Circle","center":[8,47],"radius":900}},
        {"horizontalProjection":{"type":"Polygon","coordinates":[[[8,47],[9,47],[9,48]]]}}]}]}
        """;
    assertThat(mappedFieldValues(fileText, "label")).containsExactly("Town");
    assertThat(mappedFieldValues(fileText, "start")).containsExactly("2090-01-01T10:00:00Z");
    assertThat(parseAirspaceFile(fileText).items().getFirst().shapes)
        .map(Shape::properties)
        .containsExactly(
            Map.of(
                "layer.lower", "0 FT AGL", "layer.upper", "2500 FT AMSL", "extent.radius", "900 m"),
            Map.of());
  }

  @ParameterizedTest
  @CsvSource({
    "2030-08-01 10:00, Europe/Zurich, 2030-08-01 10:00 Europe/Zurich",
    "2030-08-01T10:00:00, +02:00, 2030-08-01T10:00:00 +02:00",
    "2030-08-01 10:00, Etc/UTC, 2030-08-01 10:00",
    "2030-08-01T10:00+02:00, Europe/Zurich, 2030-08-01T10:00+02:00",
    "2030-08-01T10:00Z, Europe/Zurich, 2030-08-01T10:00Z"
  })
  void separateTimeZonePropertyIsApplied(String time, String zone, String value) {
    String fileText =
        "{\"properties\":{\"start\":\"%s\",\"time_zone\":\"%s\"}}".formatted(time, zone);
    assertThat(mappedFieldValues(fileText, "start")).containsExactly(value);
  }

  @Test
  void zeroAltitudesAndBareFlightLevelsAreNotGuessedAsCeilings() {
    String zeros =
        """
        <Placemark><Polygon><extrude>1</extrude><altitudeMode>absolute</altitudeMode>
        <LinearRing><coordinates>8,47,0 8.1,47,0 8.1,47.1,0</coordinates></LinearRing>
        </Polygon></Placemark>
        """;
    assertThat(mappedFieldValues(zeros, "ceiling")).containsExactly("");
    assertThat(parseAirspaceFile("AC R\nAH 95\nAC R\nAH 9500").items())
        .map(item -> item.properties.get("AH"))
        .containsExactly("95", "9500 FT AMSL");
  }

  @Test
  void separateHeightReferencePropertyIsApplied() {
    assertThat(
            mappedFieldValues(
                "{\"properties\":{\"ceiling_m\":900,\"ceiling_ref\":\"AGL\"}}", "ceiling"))
        .containsExactly("900 m AGL");
    String aixm =
        """
        {"properties":{"valDistVerLower":500,"uomDistVerLower":"FT","codeDistVerLower":"HEI"}}
        """;
    assertThat(TypedHeight.isAboveGround(mappedFieldValues(aixm, "floor").getFirst())).isTrue();
  }
}
