package hotline.node.service.imports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Footprint;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.EarthSurface;
import hotline.airspace.typed.InputReader;
import hotline.api.query.ImportApi.ImportItem;
import hotline.formats.AirspaceFile;
import hotline.line.terms.Terms;
import hotline.node.scenario.TwoNodes;
import hotline.node.service.common.LineArea;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the disclosure and the heights of the items of GeoJSON and KML files. */
@GateTest
class ItemReviewTest {
  private static final InputReader INPUT =
      new InputReader(
          Instant.parse("2089-01-01T00:00:00Z").toEpochMilli() * 1_000, List.of(), 3_000);
  private static final BandReader NO_TERRAIN = BandReader.withoutTerrain(INPUT);
  private static final String DEFAULTS =
      "category-default=transit;start-default=2090-03-04T07:00Z;end-default=2090-03-04T08:00Z"
          + ";radius-default=200 m;floor-default=GND;";
  private static final String POINT =
      "\"geometry\":{\"type\":\"Point\",\"coordinates\":[7.5,46.5]}";

  /** Ground that lies between 400 and 700 m everywhere. */
  private static final class Hills implements EarthSurface {
    @Override
    public SeaLevel seaLevel(Footprint footprint) {
      return new SeaLevel(48_000, 48_000);
    }

    @Override
    public Ground ground(Footprint footprint) {
      return new Ground(400_000, 700_000, 30_000);
    }
  }

  private static Terms terms;

  @BeforeAll
  static void createTerms(@TempDir Path folder) throws IOException {
    try (TwoNodes line = new TwoNodes(folder)) {
      terms = line.defaultTerms();
    }
  }

  /** Reviews the first item of a file under settings that are separated by semicolons. */
  private static ImportItem review(String text, String settings, BandReader bands) {
    Map<String, String> mapping = new HashMap<>();
    Stream.of((DEFAULTS + settings).split(";", -1))
        .filter(each -> !each.isEmpty())
        .map(each -> each.split("=", 2))
        .forEach(pair -> mapping.put(pair[0], pair[1]));
    AirspaceFile file = AirspaceFile.read(text.getBytes(UTF_8), Long.MAX_VALUE);
    var context =
        new ItemReview.Context(
            new PropertyMapping(mapping, file.propertyNames()),
            bands,
            terms,
            new LineArea(terms, List.of()),
            Map.of());
    ImportItem item = ItemReview.reviewPeriods(context, file.items().getFirst(), 1).getFirst();
    assertThat(item.faults()).isEmpty();
    return item;
  }

  private static String warningOr(ImportItem item, String result) {
    return item.warnings().isEmpty() ? result : item.warnings().getFirst().toString();
  }

  private static String disclosureOf(String file, String settings) {
    ImportItem item = review(file, "ceiling-default=FL100;" + settings, NO_TERRAIN);
    boolean isBroad = Boolean.TRUE.equals(requireNonNull(item.declare()).broad());
    return warningOr(item, isBroad ? "ticked broad" : "ticked exact");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "disclosure":"broad"                      | ''               | ticked broad
          "Раскрытие":"Обобщённый"                  | ''               | ticked broad
          "hotline":{"disclosure":"geniş"}          | ''               | ticked broad
          "action":"broad","disclosure":"exact"     | ''               | ticked broad
          "remarks":"declare broad"                 | disclosure=broad | ticked broad
          "disclosure":"exact"                      | disclosure=broad | ticked exact
          "name":"Broadway","broad":false           | ''               | ticked exact
          "remarks":"declare broad"                 | ''               | may ask for a broad flight
          "tags":["relief","broad"]                 | ''               | may ask for a broad flight
          "broad":true                              | ''               | may ask for a broad flight
          "exact":false                             | ''               | may ask for a broad flight
          "disclosure":"secret"                     | ''               | may ask for a broad flight
          "disclosure":"exact","note":"keep broad"  | ''               | may ask for a broad flight
          """)
  void propertiesDecideTheDisclosureOrUntick(String properties, String settings, String expected) {
    String feature = "{\"type\":\"Feature\",\"properties\":{" + properties + "}," + POINT + "}";
    assertThat(disclosureOf(feature, settings)).contains(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          <kml><Placemark><ExtendedData><Data name="disclosure"><value>broad</value></Data></ExtendedData>$kml | ticked broad
          <kml><Placemark><description>Please declare <b>broad</b></description>$kml | may ask for a broad flight
          <kml><name>Broad flights</name><Placemark>$kml | may ask for a broad flight
          <kml><Folder><name>Broad flights</name></Folder><Placemark>$kml | ticked exact
          <kml><Placemark><LineString><coordinates>7.4,46.4,0 7.6,46.6,0</coordinates></LineString>$high | mentions 4000 m
          {"features":[{"type":"Feature",$json}],"disclosure":"broad"} | may ask for a broad flight
          {"type":"Feature","broad":true,"properties":{},$json} | may ask for a broad flight
          {"features":[{"properties":{"name":"WP1"},$json},{"properties":{"name":"WP2"},$json}]} | the legs between
          {"features":[{"properties":{"route_point_id":0},$json},{"properties":{"route_point_id":1},$json}]} | the legs between
          {"features":[{"properties":{"name":"Site 1"},$json},{"properties":{"name":"Site 2"},$json}]} | ticked exact
          """)
  void restOfTheFileIsTakenIntoAccount(String file, String expected) {
    String kml = "<Point><coordinates>7.5,46.5</coordinates></Point></Placemark></kml>";
    assertThat(
            disclosureOf(
                file.replace("$high", kml.replace("46.5", "46.5,4000"))
                    .replace("$kml", kml)
                    .replace("$json", POINT),
                ""))
        .contains(expected);
  }

  private static String heightsOf(
      String mode, int first, int last, String settings, BandReader bands) {
    String route =
        """
        <kml xmlns:wpml="urn:x"><Placemark><LineString><altitudeMode>%s</altitudeMode>
        <coordinates>7.5,46.5,%d 7.5,46.51,%d 7.56,46.53,%3$d</coordinates>
        </LineString></Placemark></kml>
        """
            .formatted(mode, first, last);
    ImportItem item = review(route, settings, bands);
    return warningOr(
        item, "ticked to " + requireNonNull(item.declare()).volumes().getFirst().ceiling());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          absolute           | 0    | 120  | ground=500m;ceiling-default=500 ft AGL | below the ground
          absolute           | 120  | 120  | ground=500m                            | below the ground
          absolute           | 0    | 600  | ground=500m                            | below the ground
          absolute           | 120  | 120  | ''                                     | Enter the highest ground
          absolute           | 520  | 600  | ground=500m;ceiling-default=500 ft AGL | lower than your ceiling
          relativeToGround   | 50   | 60   | ground=500m;ceiling-default=500 ft AGL | lower than your ceiling
          absolute           | 450  | 900  | ground=500m;ceiling-default=500 ft AGL | ticked to 900 m AMSL
          absolute           | 0    | 120  | ground=0m                              | ticked to 120 m AMSL
          absolute           | 900  | 1500 | ''                                     | ticked to 1500 m AMSL
          absolute           | 0    | 120  | floor=-;ceiling=-;ceiling-default=FL50 | ticked to FL50
          absolute           | 600  | 2000 | floor=-;floor-default=FL50             | mentions 600 m
          clampToGround      | 900  | 2000 | ceiling-default=FL50                   | mentions 2000 m
          clampToGround      | 0    | 0    | ceiling-default=FL50                   | ticked to FL50
          relativeToSeaFloor | 900  | 900  | ceiling-default=FL50                   | mentions 900 m AGL
          """)
  void routeIsTickedOnlyIfItsHeightsAreCovered(
      String mode, int first, int last, String settings, String expected) {
    assertThat(heightsOf(mode, first, last, settings, NO_TERRAIN)).contains(expected);
  }

  @Test
  void routeIsComparedWithTheTerrain() {
    var hills = new BandReader(INPUT, new Hills(), 200);
    assertThat(heightsOf("absolute", 0, 120, "", hills)).contains("below the ground");
    assertThat(heightsOf("absolute", 100, 800, "", hills)).contains("below the ground");
    assertThat(heightsOf("absolute", 400, 480, "", hills)).isEqualTo("ticked to 480 m AMSL");
  }
}
