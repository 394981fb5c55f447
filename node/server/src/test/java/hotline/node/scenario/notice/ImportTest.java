package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.airspace.Footprint;
import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.api.query.ImportApi.ImportItem;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.request.NoticeRequest.Volume;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import hotline.text.BadInput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the import of airspace files on a real node. */
@GateTest
class ImportTest {
  static final String DEFAULT_CATEGORY_FIELD_MAPPING = "category-default=transit";
  static final String[] FIELD_MAPPING_WITH_ALL_DEFAULTS = {
    "category=-",
    DEFAULT_CATEGORY_FIELD_MAPPING,
    "start=-",
    "start-default=+20",
    "end=-",
    "end-default=for 1 h"
  };
  static final String GEOJSON_FEATURE =
      """
      {"type":"Feature","properties":{"floor":"FL100","ceiling":"FL120"},\
      "geometry":{"type":"Polygon","coordinates":[[[8,47],[8.1,47],[8.1,47.1]]]}}
      """;
  private static TwoNodes line;

  @BeforeAll
  static void startLine(@TempDir Path folder) throws Exception {
    line = new TwoNodes(folder).start().agreeOnTerms();
  }

  @AfterAll
  static void closeLine() throws IOException {
    line.close();
  }

  static String readSampleFile(String name) throws IOException {
    try (var in = requireNonNull(ImportTest.class.getResourceAsStream("imports/" + name))) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static List<ImportItem> importItems(String text, String... fieldMappings) {
    return importItems(text.getBytes(UTF_8), fieldMappings);
  }

  private static List<ImportItem> importItems(byte[] bytes, String... fieldMappings) {
    String id = line.south().imports().importFile(bytes).file();
    return line.south()
        .imports()
        .reviewImport(new ImportQuery(id, List.of(fieldMappings), null, null))
        .items();
  }

  /** Returns a one-line description of each volume. */
  static List<String> describeVolumes(ImportItem item) {
    assertThat(item.faults()).isEmpty();
    return requireNonNull(item.declare()).volumes().stream()
        .map(ImportTest::describeVolume)
        .toList();
  }

  private static String describeVolume(Volume volume) {
    return volume.outline()
        + (volume.radius() == null ? "" : volume.radius())
        + " "
        + volume.floor()
        + "/"
        + volume.ceiling();
  }

  private static byte[] createZip(String name, byte[] content) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var zip = new ZipOutputStream(bytes)) {
      zip.putNextEntry(new ZipEntry(name));
      zip.write(content);
    }
    return bytes.toByteArray();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "multi-one-part",
        "z-zero",
        "not-closed",
        "null-label",
        "single-feature",
        "corner-twice"
      })
  void commonGeoJsonVariantsAreRead(String name) throws IOException {
    ImportItem item =
        importItems(readSampleFile(name + ".geojson"), FIELD_MAPPING_WITH_ALL_DEFAULTS).getFirst();
    assertThat(describeVolumes(item))
        .containsExactly("[47.5 N 8.25 E, 47.5 N 8.5 E, 47.75 N 8.5 E] FL100/FL120");
    assertThat(item.label()).isEqualTo(name.equals("null-label") ? "" : "A1");
    assertThat(item.warnings()).isEmpty();
  }

  @Test
  void unsupportedFormatsAreNamed() throws IOException {
    assertThatThrownBy(() -> importItems("<gpx version='1.1'/>")).hasMessageContaining("GPX");
    assertThatThrownBy(() -> importItems("<m:AIXMBasicMessage/>")).hasMessageContaining("AIXM");
    byte[] xls = HexFormat.of().parseHex("d0cf11e0a1b11ae1" + "00".repeat(504));
    assertThatThrownBy(() -> importItems(xls)).hasMessageContainingAll(".xls", "Save it");
    byte[] shapefile = createZip("zones.shp", new byte[] {0, 0, 0x27, 0x0a});
    assertThatThrownBy(() -> importItems(shapefile)).hasMessageContaining("Shapefile");
  }

  @Test
  void wrongCrsAndSwappedCoordinatesAreReported() throws IOException {
    String pulkovo = readSampleFile("crs-pulkovo.geojson");
    assertThatThrownBy(() -> importItems(pulkovo)).hasMessageContainingAll("4284", "EPSG:4326");
    for (String crs : List.of("EPSG::4326", "OGC:1.3:CRS84")) {
      assertThat(importItems(pulkovo.replace("EPSG::4284", crs)).toString())
          .contains("NM from any place known to this")
          .doesNotContain("swapped");
    }
    assertThat(importItems(readSampleFile("lat-lon-swapped.geojson")).toString())
        .contains("NM from any place known to this", "swapped");
  }

  @Test
  void invalidItemDoesNotAffectOthers() {
    List<ImportItem> items =
        importItems(
            GEOJSON_FEATURE.replace("[8,47]", "[1e999999,0]")
                + (char) 0x1e
                + GEOJSON_FEATURE
                + GEOJSON_FEATURE.replace("FL100", "10.000 ft")
                + "{\"geometry\":null}"
                + GEOJSON_FEATURE.replace("]]]", "],[8.2,47.05]]]"),
            FIELD_MAPPING_WITH_ALL_DEFAULTS);
    assertThat(items.get(0).faults().toString()).contains("not in degrees");
    assertThat(describeVolumes(items.get(1))).hasSize(1);
    assertThat(items.get(2).line()).isEqualTo(3);
    assertThat(items.get(2).faults().toString()).contains("Floor", "10000 or 10");
    assertThat(items.get(3).faults().toString()).contains("no polygon");
    assertThat(items.get(4).warnings().toString()).contains("cross");
  }

  @Test
  void timeWithoutDateProducesWarning() {
    String dayAndTime =
        GEOJSON_FEATURE.replace(
            "\"floor\"", "\"day\":\"2090-01-01\",\"start\":\"10:00\",\"floor\"");
    assertThat(importItems(dayAndTime).getFirst().warnings().toString()).contains("without a day");
  }

  @Test
  void lenientButUnambiguousJsonIsRead() {
    String lenientJson =
        "// zones\n"
            + GEOJSON_FEATURE
                .replace("8.1", "\"8.1\"")
                .replace("120\"", "120\",\"label\":NaN,\"name\":\"A\\nB\",");
    ImportItem item = importItems(lenientJson, FIELD_MAPPING_WITH_ALL_DEFAULTS).getFirst();
    assertThat(describeVolumes(item))
        .containsExactly("[47 N 8 E, 47 N 8.1 E, 47.1 N 8.1 E] FL100/FL120");
    assertThat(item.label()).isEqualTo("A B");
  }

  @Test
  void polygonSpikesAreRemovedAndHolesAreFilled() {
    String holes = "]],[[8.08,47.01],[8.09,47.01],[8.09,47.02]],[[7.8,47],[7.9,47],[7.9,47.1]]]";
    ImportItem item =
        importItems(
                GEOJSON_FEATURE
                    .replace("[8.1,47],", "[8.1,47],[8.2,46.9],[8.1,47.000001],")
                    .replace("]]]", holes),
                FIELD_MAPPING_WITH_ALL_DEFAULTS)
            .getFirst();
    assertThat(describeVolumes(item))
        .hasSize(2)
        .startsWith("[47 N 8 E, 47 N 8.1 E, 47.1 N 8.1 E] FL100/FL120");
    assertThat(item.notes().toString()).contains("spike", "Holes");
  }

  @Test
  void unknownCategoryIsReportedAndNotReplacedByDefault() {
    ImportItem item =
        importItems(
                GEOJSON_FEATURE.replace("\"floor\"", "\"category\":\"other\",\"floor\""),
                DEFAULT_CATEGORY_FIELD_MAPPING)
            .getFirst();
    assertThat(item.faults().toString()).contains("no category “other”");
  }

  @Test
  void mappingSurvivesRestartAndAppliesOnlyToTheSameFieldNames() throws Exception {
    String customFields = GEOJSON_FEATURE.replace("\"floor\":\"FL100\"", "\"unten\":3000");
    assertThat(
            importItems(customFields, FIELD_MAPPING_WITH_ALL_DEFAULTS)
                .getFirst()
                .faults()
                .toString())
        .contains("Floor: missing");
    assertThatThrownBy(() -> importItems(customFields, "floor=oben"))
        .hasMessageContaining("ceiling, unten");
    assertThat(importItems(customFields, "floor=unten").getFirst().faults().toString())
        .contains("unit and reference");
    importItems(customFields, "height-unit=ft", "height-reference=AMSL");
    line.stop(TwoNodes.SOUTH);
    line.start(TwoNodes.SOUTH);
    assertThat(
            describeVolumes(importItems(customFields.replace("3000", "4000")).getFirst())
                .getFirst())
        .endsWith("4000 ft AMSL/FL120");
    assertThat(importItems(customFields.replace("unten", "lower")).getFirst().faults().toString())
        .contains("unit and reference");
    String withUnitFields =
        customFields.replace(
            "\"unten\"", "\"lower_uom\":\"M\",\"lowerReference\":\"MSL\",\"lower\"");
    assertThat(
            describeVolumes(importItems(withUnitFields, FIELD_MAPPING_WITH_ALL_DEFAULTS).getFirst())
                .getFirst())
        .endsWith("3000 M MSL/FL120");
  }

  @Test
  void ed318FileIsRead() throws IOException {
    List<ImportItem> items =
        importItems(readSampleFile("ed318.json"), DEFAULT_CATEGORY_FIELD_MAPPING, "ground=900 m");
    assertThat(describeVolumes(items.get(0)))
        .containsExactly(
            "[47 N 8 E]926.1250 m 0 m AGL/1020 m AMSL",
            "[47 N 8 E, 47 N 8.1 E, 47.1 N 8.1 E] 3000 ft AMSL/5000 ft AMSL");
    assertThat(items.get(0).label()).isEqualTo("Field");
    assertThat(items.get(0).from()).isEqualTo("2090-01-01T10:00:00Z");
    assertThat(items.get(1).notes().toString()).contains("schedule", "widened");
    assertThat(importItems(readSampleFile("ed318.json") + " ").getFirst().faults().toString())
        .as("the ground elevation is not reused for another file")
        .contains("highest ground");
  }

  @Test
  void kmlAndKmzFilesAreRead() throws IOException {
    List<ImportItem> items =
        importItems(readSampleFile("zones.kml"), DEFAULT_CATEGORY_FIELD_MAPPING);
    assertThat(items).extracting(ImportItem::label).containsExactly("Zürich", "Route", "More");
    assertThat(describeVolumes(items.get(0)))
        .containsExactly("[47 N 8 E, 47 N 8.1 E, 47.1 N 8.1 E] GND/1500 m AMSL");
    assertThat(describeVolumes(items.get(1)))
        .hasSize(2)
        .allMatch(each -> each.endsWith("100 fl/FL 120"));
    assertThat(items.get(2).faults().toString()).contains("not followed");
    assertThat(importItems(createZip("../doc.KML", readSampleFile("zones.kml").getBytes(UTF_8))))
        .isEqualTo(items);
  }

  @Test
  void openAirFileIsRead() throws IOException {
    List<ImportItem> items =
        importItems(readSampleFile("openair.txt"), FIELD_MAPPING_WITH_ALL_DEFAULTS);
    assertThat(describeVolumes(items.get(0)).getFirst()).endsWith("GND/4500FT AMSL");
    Position centre = Position.ofDegrees(47, 8);
    Footprint sector = firstFootprint(items.get(0));
    for (long bearing = 250; bearing < 360_000; bearing += 500) {
      assertThat(sector.contains(centre.toward(bearing, 18_520_000)))
          .as("%d", bearing)
          .isEqualTo(bearing < 90_000);
    }
    assertThat(describeVolumes(items.get(1)))
        .containsExactly("[47.508333333 N 8.25 E]1.5 NM 2500 FT MSL/FL95");
    assertThat(items.get(2).faults().toString()).contains("Line 20", "below 60");
  }

  static Footprint firstFootprint(ImportItem item) {
    assertThat(item.faults()).isEmpty();
    return InputReader.at(0)
        .footprint(requireNonNull(item.declare()).volumes().getFirst().outline(), null);
  }

  @Test
  void notamsAreDeclaredReplacedAndCancelled() throws Exception {
    String notams = readSampleFile("notams.txt");
    List<ImportItem> items = importItems(notams, DEFAULT_CATEGORY_FIELD_MAPPING);
    assertThat(items.stream().flatMap(item -> describeVolumes(item).stream()))
        .containsExactly(
            "[47 N 8 E, 47 N 8.1 E, 47.1 N 8.1 E] SFC/9000FT AMSL",
            "[47 N 8 E]1.5 NM FL050/FL100",
            "[47 N 8 E]22 NM GND/UNL");
    assertThat(items.get(1).notes().toString()).contains("EST", "1000-1030");
    assertThat(
            importItems(notams.replace("470600.00N 008", "470600.00 008"))
                .getFirst()
                .notes()
                .toString())
        .as("a misspelt corner")
        .contains("Q line");
    assertSucceeded(line.south().submit(requireNonNull(items.get(2).declare())));
    line.waitUntil(
        () -> importItems(notams).get(2).warnings().toString().contains("declared already"),
        "the NOTAM is declared");

    String replacing = notams.replace("W0003/90 NOTAMN", "W0004/90 NOTAMR W0003/90");
    assertSucceeded(line.south().submit(requireNonNull(importItems(replacing).get(2).declare())));
    line.waitUntil(
        () -> line.south().notices().notices(false).getFirst().version() == 2,
        "the notice is amended");

    List<ImportItem> cancelling =
        importItems(replacing + "W0005/90 NOTAMC W0004/90\nA) LSAS B) 9001011000");
    assertThat(cancelling.get(2).faults().toString()).contains("line 19 replaces or cancels");
    assertSucceeded(line.south().submit(requireNonNull(cancelling.get(3).end())));
    line.waitUntil(() -> line.south().notices().notices(false).isEmpty(), "the notice is ended");
  }

  @ParameterizedTest
  @ValueSource(strings = {"z-zero.geojson", "ed318.json", "zones.kml", "openair.txt", "notams.txt"})
  void importIsIndependentOfCharsetAndCorruptFileGivesImportError(String name) throws IOException {
    String text = readSampleFile(name) + "\n";
    for (String charset : List.of("UTF-16", "UTF-16LE", "windows-1252")) {
      assertThat(
              importItems(
                  text.replace("\n", "\r\n").getBytes(Charset.forName(charset)),
                  "encoding=" + charset))
          .usingRecursiveFieldByFieldElementComparatorOnFields("key", "line", "label", "outlines")
          .isEqualTo(importItems("\ufeff" + text));
    }
    Chance.seeds()
        .limit(100)
        .mapToObj(Chance::of)
        .forEach(chance -> {
          byte[] bytes = text.getBytes(UTF_8);
          for (long i = chance.between(1, 4); i > 0; i--) {
            bytes[(int) chance.between(0, bytes.length - 1)] =
                bytes[(int) chance.between(0, bytes.length - 1)];
          }
          try {
            assertThat(importItems(bytes, "encoding=windows-1252")).isNotEmpty();
          } catch (BadInput e) {
            assertThat(e.sentence().key()).startsWith("import.");
          }
        });
  }

  @Test
  void maliciousAndMalformedFilesAreRejected(@TempDir Path folder) throws IOException {
    Path local = Files.writeString(folder.resolve("local"), "text");
    Map.of(
            "<!DOCTYPE k [<!ENTITY e SYSTEM '" + local.toUri() + "'>]><kml>&e;</kml>",
            "DOCTYPE",
            "<!DOCTYPE k [<!ENTITY a 'aa'><!ENTITY b '&a;&a;'>]><kml>&b;</kml>",
            "DOCTYPE",
            "<a>".repeat(10_000),
            "not valid XML",
            "<kml a='" + "a".repeat(3_000_000),
            "too large",
            "{\"a\":".repeat(10_000),
            "not valid JSON",
            "{\"a\":1,\"a\":2}",
            "not valid JSON",
            "{\n  \"type\": nonsense}",
            "Line 2, column",
            "",
            "No airspace")
        .forEach((text, reason) ->
            assertThatThrownBy(() -> importItems(text))
                .isInstanceOf(BadInput.class)
                .hasMessageContaining(reason));
    for (String name : List.of("doc.kml", "picture.png")) {
      byte[] bomb = createZip(name, ("<kml>" + "<a/>".repeat(1_000_000)).getBytes(UTF_8));
      assertThatThrownBy(() -> importItems(bomb)).hasMessageContaining("too much");
    }
    byte[] truncated =
        Arrays.copyOf(createZip("doc.kml", readSampleFile("zones.kml").getBytes(UTF_8)), 200);
    assertThatThrownBy(() -> importItems(truncated)).hasMessageContaining("damaged");
  }
}
