package hotline.node.service.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedDistance;
import hotline.api.query.ImportApi.ImportItem;
import hotline.api.request.NoticeRequest.Volume;
import hotline.formats.AirspaceFile;
import hotline.line.terms.Terms;
import hotline.node.scenario.TwoNodes;
import hotline.node.service.common.LineArea;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that an imported item is preselected only if it covers everything that its text describes.
 * The cases and their expected results are model-written.
 *
 * <p>A case begins with {@code === RESULT: title}, where the result is {@code ticked}, {@code
 * unticked} or {@code aside}. Lines that begin with {@code > covers} or {@code > omits} follow.
 * They list a position with an optional radius, heights, and times in March 2090. The remaining
 * lines are the file, in which the {@link #ABBREVIATIONS} are expanded. A NOTAM gets default values
 * for the items that it omits.
 */
@GateTest
class ImportCasesTest {
  private static final InputReader INPUT =
      new InputReader(
          Instant.parse("2089-01-01T00:00:00Z").toEpochMilli() * 1_000, List.of(), 3_000);
  private static final Map<String, String> MAPPING =
      Map.of(
          "category-default", "transit",
          "start-default", "2090-03-04T07:00Z",
          "end-default", "2090-03-04T15:00Z",
          "height-reference", "AMSL",
          "radius-unit", "m",
          "ground", "500 m");
  private static final Map<String, String> ABBREVIATIONS =
      Map.of(
          "c", "463000N0073000E",
          "p", "462700N0072538E",
          "q", "463300N0072538E",
          "r", "463300N0073422E",
          "s", "462700N0073422E",
          "limits", "\"floor\":\"GND\",\"ceiling\":\"FL095\"",
          "geometry",
              """
              "geometry":{"type":"Polygon","coordinates":[[[7.4,46.4],[7.6,46.4],[7.5,46.6]]]}\
              """,
          "polygon",
              """
              <Polygon><extrude>1</extrude><altitudeMode>absolute</altitudeMode><outerBoundaryIs>
              <LinearRing><coordinates>7.4,46.4,900 7.6,46.4,900 7.5,46.6,900</coordinates>
              </LinearRing></outerBoundaryIs></Polygon>\
              """);

  private static Terms terms;

  @BeforeAll
  static void createTerms(@TempDir Path folder) throws IOException {
    try (TwoNodes line = new TwoNodes(folder)) {
      terms = line.defaultTerms();
    }
  }

  static Stream<Named<String>> cases() throws IOException {
    List<Named<String>> cases = new ArrayList<>();
    for (String name : List.of("notam-cases.txt", "file-cases.txt")) {
      try (var in = requireNonNull(ImportCasesTest.class.getResourceAsStream(name))) {
        Stream.of(new String(in.readAllBytes(), UTF_8).split("\n=== ", -1))
            .skip(1)
            .forEach(text -> cases.add(Named.of(text.lines().findFirst().orElseThrow(), text)));
      }
    }
    return cases.stream();
  }

  @ParameterizedTest
  @MethodSource("cases")
  void itemIsPreselectedOnlyIfItCoversItsText(String abbreviated) {
    String text = abbreviated;
    for (var each : ABBREVIATIONS.entrySet()) {
      text = text.replaceAll("\\$" + each.getKey() + "\\b", each.getValue());
    }
    List<ImportItem> items = review(completeNotam(text.replaceAll("\\A.*\n(> .*\n)*", "")));
    String description =
        text.lines().findFirst().orElseThrow()
            + items.stream().limit(1).map(item -> " " + item.faults() + item.warnings()).toList();
    assertThat(items.stream().map(ImportCasesTest::resultOf).distinct())
        .as(description)
        .containsExactly(text.substring(0, text.indexOf(':')));
    for (String line : text.lines().filter(each -> each.startsWith("> ")).toList()) {
      List<String> words = List.of(line.split(" ", -1));
      for (Predicate<Volume> contains : parseProbes(words.subList(2, words.size()))) {
        boolean isCovered =
            items.stream()
                .flatMap(item -> requireNonNull(item.declare()).volumes().stream())
                .anyMatch(contains);
        assertThat(isCovered).as(description + line).isEqualTo(words.get(1).equals("covers"));
      }
    }
  }

  private static String completeNotam(String text) {
    if (!text.contains("E) ")) {
      return text;
    }
    String notam =
        text.contains("B) ")
            ? text
            : text.replaceFirst("(?m)^E\\) ", "B) 9003040700 C) 9003041500\nE) ");
    notam = notam.replaceFirst("B\\) ", "A) LSAS B) ");
    if (!text.startsWith("Q) ")) {
      notam = "Q) LSAS/QWMLW/IV/BO/W/000/999/4630N00730E007\n" + notam;
      notam += text.contains("G) ") ? "" : "F) SFC G) FL095";
    }
    return "A0001/90 NOTAMN\n" + notam;
  }

  private static List<ImportItem> review(String text) {
    AirspaceFile file = AirspaceFile.read(text.getBytes(UTF_8), Long.MAX_VALUE);
    var context =
        new ItemReview.Context(
            new PropertyMapping(MAPPING, file.propertyNames()),
            BandReader.withoutTerrain(INPUT),
            terms,
            new LineArea(terms, List.of()),
            Map.of());
    return file.items().stream()
        .flatMap(item -> ItemReview.reviewPeriods(context, item, 1).stream())
        .toList();
  }

  private static String resultOf(ImportItem item) {
    if (item.setAside()) {
      return "aside";
    }
    return item.faults().isEmpty() && item.warnings().isEmpty() ? "ticked" : "unticked";
  }

  /** Returns one test of a volume for each position, point of a circle, height and time. */
  private static List<Predicate<Volume>> parseProbes(List<String> words) {
    List<Predicate<Volume>> probes = new ArrayList<>();
    for (String word : words) {
      if (word.matches("\\d+N\\d+E")) {
        probes.add(contains(INPUT.position(word)));
      } else if (word.matches("[\\d.]+(NM|KM|M)")) {
        long radiusMm = TypedDistance.mm(word) - 1_000;
        for (long bearing = 0; bearing < 360_000; bearing += 30_000) {
          probes.add(contains(INPUT.position(words.getFirst()).toward(bearing, radiusMm)));
        }
      } else if (word.contains(":")) {
        long us = INPUT.nearestUs("2090-03-" + word + "Z");
        probes.add(each -> INPUT.nearestUs(each.start()) <= us && us < INPUT.nearestUs(each.end()));
      } else {
        long feet = feetOf(word.replace('_', ' '));
        probes.add(each -> feetOf(each.floor()) <= feet && feet <= feetOf(each.ceiling()));
      }
    }
    return probes;
  }

  private static Predicate<Volume> contains(Position position) {
    return volume -> INPUT.footprint(volume.outline(), volume.radius()).contains(position);
  }

  private static long feetOf(String height) {
    return INPUT.height(height).value();
  }
}
