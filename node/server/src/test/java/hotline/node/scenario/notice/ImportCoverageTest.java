package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static hotline.node.scenario.notice.ImportTest.DEFAULT_CATEGORY_FIELD_MAPPING;
import static hotline.node.scenario.notice.ImportTest.FIELD_MAPPING_WITH_ALL_DEFAULTS;
import static hotline.node.scenario.notice.ImportTest.GEOJSON_FEATURE;
import static hotline.node.scenario.notice.ImportTest.describeVolumes;
import static hotline.node.scenario.notice.ImportTest.readSampleFile;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Footprint;
import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.api.query.ImportApi.ImportItem;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.request.NoticeRequest.Volume;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an imported item covers the places, heights and times of its file, or warns. */
@GateTest
class ImportCoverageTest {
  private static TwoNodes line;

  @BeforeAll
  static void startLine(@TempDir Path folder) throws Exception {
    line = new TwoNodes(folder).start().agreeOnTerms();
  }

  @AfterAll
  static void closeLine() throws IOException {
    line.close();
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          notam-corridor.txt | 1 | 46.558 N 7.571 E | SFC/FL095 | ''
          notam-radius-after-number.txt | 1 | 46.523 N 7.5072 E | SFC/FL095 | ''
          notam-ellipse-or-arc.txt | 1 | 46.5 N 7.694 E | SFC/FL095 | ''
          notam-last-corner.txt | 1 | 46.45 N 7.5727 E | SFC/FL095 | 462700N0073422
          kml-drawn-low.kml | 1 | 46.5 N 7.5 E | GND/900 m AMSL | FL245
          openair-metres-glued.txt | 1 | 46.5 N 7.5 E | GND/2150 M AMSL | 2150mSL
          notam-deactivated.txt | 1 | 46.5 N 7.5 E | SFC/FL095 | Set aside
          notam-no-airspace.txt | 1 | 46.5 N 7.5 E | GND/UNL | Set aside
          notam-daily.txt | 3 | 46.5 N 7.5 E | SFC/FL095 | ''
          openair-periods.txt | 2 | 46.5 N 7.5 E | GND/FL095 | ''
          notam-outline-then-text.txt | 1 | 46.549 N 7.572 E | SFC/FL095 | ''
          notam-floor-msl.txt | 1 | 46.5 N 7.5 E | 0 FT AMSL/FL095 | ''
          openair-keyhole.txt | 1 | 46.5 N 7.5 E | GND/FL095 | ''
          openair-small-crossing.txt | 1 | 46.498 N 7.7252 E | GND/FL095 | ''
          unlimited.geojson | 1 | 46.5 N 7.5 E | 240 FL/UNL | ''
          openaip-list.json | 1 | 46.5 N 7.5 E | 0 ft AGL/130 FL STD | ''
          """)
  void sampleFileCoversItsTextOrWarns(
      String name, int count, String inside, String heights, String warning) throws IOException {
    List<ImportItem> items =
        importItems(
            readSampleFile("faults/" + name),
            name.startsWith("openaip")
                ? FIELD_MAPPING_WITH_ALL_DEFAULTS
                : new String[] {DEFAULT_CATEGORY_FIELD_MAPPING, "start=", "end="});
    assertThat(items).hasSize(count);
    for (ImportItem item : items) {
      assertThat(describeVolumes(item)).singleElement().asString().endsWith(heights);
      Volume volume = requireNonNull(item.declare()).volumes().getFirst();
      InputReader input = InputReader.at(0);
      assertThat(
              input.footprint(volume.outline(), volume.radius()).contains(input.position(inside)))
          .isTrue();
      assertWarns(item, warning);
    }
  }

  @Test
  void schedulesAndLongValiditiesBecomePeriodsWithoutGaps() throws IOException {
    String daily = readSampleFile("faults/notam-daily.txt");
    assertThat(importItems(daily, DEFAULT_CATEGORY_FIELD_MAPPING))
        .map(item -> item.from() + "/" + item.until())
        .containsExactly(
            "2090-03-04T07:00:00Z/2090-03-04T15:00:00Z",
            "2090-03-05T07:00:00Z/2090-03-05T15:00:00Z",
            "2090-03-06T07:00:00Z/2090-03-06T15:00:00Z");
    String permanent = daily.replace("9003061500\nD) DAILY 0700-1500", "PERM");
    List<ImportItem> days = importItems(permanent);
    assertThat(days).hasSize(7).allMatch(item -> item.faults().isEmpty());
    for (int i = 1; i < days.size(); i++) {
      assertThat(days.get(i).from()).isEqualTo(days.get(i - 1).until());
    }
    assertThat(days.getLast().notes().toString()).contains("may continue");
    assertThat(importItems(permanent, "horizon=2 d").getFirst().warnings().toString())
        .contains("begins later");
    importItems(permanent, "horizon=");
  }

  private static void assertWarns(ImportItem item, String quoted) {
    assertThat(item.faults()).isEmpty();
    String warnings =
        item.warnings().stream()
            .filter(each -> !each.key().startsWith("import.far"))
            .map(Object::toString)
            .reduce("", String::concat);
    assertThat(warnings).contains(quoted);
    assertThat(warnings.isEmpty()).as(warnings).isEqualTo(quoted.isEmpty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          8.1,47.1 | 8.1,47.1,7000 | 7000 m
          8.1,47.1 | 8.1,47.1,3300 | ''
          "floor" | "upper2":245,"floor" | upper2 = 245
          "floor" | "max_alt_m":5000,"floor" | max_alt_m = 5000
          "floor" | "lower_ft":0,"floor" | lower_ft = 0
          "floor" | "upper_m":3658,"lowerValue":100,"stroke-width":90,"floor" | ''
          "floor" | "buffer_nm":2,"floor" | buffer_nm = 2
          "floor" | "note":"within 30 NM of the summit","floor" | 30 NM
          "floor" | "remarks":[{"text":"unlimited on request"}],"floor" | UNLIMITED
          "floor" | "note":"active 10:00-16:00","floor" | 10:00-16:00
          "floor" | "end2":"2090-01-02T11:00Z","floor" | 2090-01-02
          "floor" | "note":"active 10:00-11:00","updated":"2089-05-01T08:00Z","floor" | ''
          """)
  void unusedPartOfAFeatureIsQuotedIfItMayLieOutside(String from, String to, String quoted) {
    String feature =
        GEOJSON_FEATURE
            .replace(from, to)
            .replace(
                "\"ceiling\"",
                "\"validFrom\":\"2090-01-01T10:00Z\",\"validTo\":\"2090-01-01T11:00Z\",\"ceiling\"");
    assertWarns(importItems(feature, DEFAULT_CATEGORY_FIELD_MAPPING).getFirst(), quoted);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          W | WI 2NM RADIUS OF $a | AREA 2 UP TO FL200 | FL200
          W | WI 2NM RADIUS OF $a | ALSO 3NM RADIUS OF $b | 3NM RADIUS
          W | WI 2NM RADIUS OF $a | EXTENDED UNTIL 1800 | 1800
          W | WI 2NM RADIUS OF $a | CREATED: 01 MAR 2090 06:00:00 SOURCE: LSSNYNYX | ''
          W | WI 2NM RADIUS OF $a. BACKUP 05 MAR | '' | 05 MAR
          W | WI $a - $b THEN ALONG THE BORDER TO $a | '' | ALONG THE BORDER
          W | WI $a - $b FOLLOWING THE RIVER TO $a | '' | RIVER
          W | WI BOUNDARY OF $a - $b - 463200N0073000E - $a | '' | ''
          W | IN LS-R7 | '' | ''
          W | IN D098E WI $a - $b - 463200N0073000E - $a | '' | ''
          W | WI $a - $b THENCE THE ARC RADIUS 2NM CENTRED ON 463000N0073006E BTN $b - 463200N0073000E - $a | '' | ''
          AW | IN BERN TMA | '' | BERN TMA
          """)
  void notamIsUsableWithoutAMappingUnlessAPartIsNotCovered(
      String scope, String text, String trailer, String quoted) {
    String notam =
        """
        A0007/90 NOTAMN
        Q) LSAS/QWMLW/IV/BO/%s/000/095/4630N00730E005
        A) LSAS B) 9003040700 C) 9003041500
        E) FIRING %s
        F) SFC G) FL095
        %s
        """
            .formatted(scope, text, trailer)
            .replace("$a", "463000N0073000E")
            .replace("$b", "463000N0073300E");
    ImportItem item = importItems(notam, "category-default=").getFirst();
    assertWarns(item, quoted);
    assertThat(item.notes().toString())
        .contains("“" + requireNonNull(item.declare()).category() + "”, the first in the terms");
  }

  @Test
  void ed318ScheduleBecomesOneItemForEachDay() {
    // 6 March 2090 is a Monday.
    String zone =
        GEOJSON_FEATURE.replace(
            "\"floor\"",
            """
            "limitedApplicability":[{"startDateTime":"2090-03-06T09:00:00Z",
            "endDateTime":"2090-03-10T00:00:00Z","schedule":[
            {"day":["MON","WED"],"startTime":"08:00:00Z","endTime":"10:00:00Z"},
            {"day":["TUE"],"startTime":"22:00:00Z","endTime":"02:00:00Z"}]}],"floor"
            """);
    assertThat(importItems(zone, DEFAULT_CATEGORY_FIELD_MAPPING))
        .map(item -> item.from() + "/" + item.until())
        .containsExactly(
            "2090-03-06T09:00:00Z/2090-03-06T10:00:00Z",
            "2090-03-07T22:00:00Z/2090-03-08T02:00:00Z",
            "2090-03-08T08:00:00Z/2090-03-08T10:00:00Z");
    List<ImportItem> whole = importItems(zone.replace("22:00:00Z", "22:00:00+02:00"));
    assertThat(whole).hasSize(4).allMatch(item -> item.notes().toString().contains("whole time"));
    assertThat(whole.getLast().until()).isEqualTo("2090-03-10T00:00:00Z");
  }

  @Test
  void replacingANotamWithFewerPeriodsEndsTheRemainingFlights() throws Exception {
    String daily = readSampleFile("faults/notam-daily.txt").replaceFirst("\\w+/\\d+", "A0100/90");
    for (ImportItem day : importItems(daily, DEFAULT_CATEGORY_FIELD_MAPPING)) {
      assertSucceeded(line.south().submit(requireNonNull(day.declare())));
    }
    line.waitUntil(() -> line.south().notices().notices(false).size() == 3, "all are declared");

    List<ImportItem> replacing =
        importItems(
            daily
                .replace("A0100/90 NOTAMN", "A0101/90 NOTAMR A0100/90")
                .replace("9003061500", "9003051500")
                .replace("0700-1500", "0900-1500"));
    assertThat(replacing).map(item -> item.end() != null).containsExactly(false, false, true);
    for (ImportItem item : replacing) {
      assertSucceeded(
          line.south().submit(item.end() == null ? requireNonNull(item.declare()) : item.end()));
    }
    line.waitUntil(() -> line.south().notices().notices(false).size() == 2, "one has ended");
    assertThat(line.south().notices().notices(false))
        .map(notice -> notice.label() + " " + notice.version() + " " + notice.start())
        .containsExactlyInAnyOrder(
            "A0101/90 2 2090-03-04T09:00:00Z", "A0101/90 2 2090-03-05T09:00:00Z");

    for (ImportItem item : importItems("A0102/90 NOTAMC A0101/90\nA) LSAS B) 9003040700")) {
      assertSucceeded(line.south().submit(requireNonNull(item.end())));
    }
    line.waitUntil(() -> line.south().notices().notices(false).isEmpty(), "all have ended");
  }

  @Test
  void simplifiedOutlineContainsEveryOriginalVertex() {
    Chance.seeds()
        .limit(20)
        .mapToObj(Chance::of)
        .forEach(chance -> {
          Position centre =
              Position.ofDegrees(
                  (double) chance.between(-75, 75), chance.pick(List.of(8.0, 180.0)));
          long radiusMm = chance.between(100_000, 200_000_000);
          long noiseMm = radiusMm / chance.pick(List.of(10, 1_000, 100_000));
          List<Position> ring =
              IntStream.range(0, 720)
                  .mapToObj(i -> centre.toward(500L * i, radiusMm + chance.between(0, noiseMm)))
                  .toList();
          var json =
              ring.stream()
                  .map(at -> List.of(at.lngNanodegrees() / 1e9, at.latNanodegrees() / 1e9))
                  .toList();
          Footprint outline =
              ImportTest.firstFootprint(
                  importItems(
                          GEOJSON_FEATURE.replace("[[8,47],[8.1,47],[8.1,47.1]]", json.toString()),
                          FIELD_MAPPING_WITH_ALL_DEFAULTS)
                      .getFirst());
          assertThat(ring).allMatch(outline::contains);
          assertThat(outline.contains(centre.toward(0, 2 * radiusMm))).isFalse();
        });
  }

  @Test
  void lastItemOfAVeryLargeFileCanBeFound() {
    String id =
        line.south()
            .imports()
            .importFile(
                (GEOJSON_FEATURE.repeat(19_999) + GEOJSON_FEATURE.replace("FL120", "FL125"))
                    .getBytes(UTF_8))
            .file();
    assertThat(line.south().imports().reviewImport(new ImportQuery(id, null, null, 51)).next())
        .isEqualTo(101);
    assertThat(
            line.south().imports().reviewImport(new ImportQuery(id, null, "fl125", null)).items())
        .extracting(ImportItem::number)
        .containsExactly(20_000);
    assertThat(line.south().imports().reviewImport(new ImportQuery(id, null, "#7", null)).items())
        .extracting(ImportItem::number)
        .containsExactly(7);
  }
}
