package hotline.node.scenario.maps;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ImportApi;
import hotline.api.query.LayerApi;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.LayerRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the map layers of a real node over HTTP, as a map does. */
@GateTest
@RealTime
class MapLayerTest {
  private static final String HOSTILE_LABEL = "<b>&\"]]>";

  @TempDir private Path folder;

  /** Starts a line on which a triangle of North conflicts with a circle of South. */
  private TwoNodes startWithConflict() throws IOException {
    TwoNodes line = TwoNodes.inRealTime(folder);
    line.servesHttp = true;
    line.start().agreeOnTerms();
    Instant start = Instant.now().truncatedTo(ChronoUnit.MINUTES).plusSeconds(3_617);
    NoticeRequest.Volume triangle =
        new NoticeRequest.Volume(
            List.of("47.0123 N 8.0123 E", "47.0123 N 8.0987 E", "47.0876 N 8.0456 E"),
            null,
            "10347 ft STD",
            "FL120",
            start.toString(),
            start.plusSeconds(600).toString(),
            null);
    assertSucceeded(
        line.north()
            .submit(
                NoticeRequest.Declare.builder("transit")
                    .label(HOSTILE_LABEL)
                    .volumes(List.of(triangle))
                    .build()));
    assertSucceeded(
        line.south().submit(TwoNodes.circleNotice(start, "47.03 N 8.05 E", "2 NM", 10_411)));
    line.waitUntil(
        () ->
            line.north().conflicts().conflicts(false).stream()
                .anyMatch(each -> each.place() != null),
        "north knows the exact conflict");
    return line;
  }

  private static String create(TwoNodes line, String name, boolean exact) {
    return assertSucceeded(line.north().submit(new LayerRequest.Create(name, exact, null))).id();
  }

  private static HttpResponse<String> get(String url, String... headers) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url));
      return client.send(
          (headers.length == 0 ? request : request.headers(headers)).build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }

  private static List<String> summarise(String geoJson) {
    return JsonMapper.shared()
        .readTree(geoJson)
        .get("features")
        .valueStream()
        .map(feature -> feature.get("properties"))
        .map((JsonNode each) ->
            String.join(
                    " ",
                    each.path("kind").asString(),
                    each.path("party").asString(""),
                    each.path("precision").asString(""))
                .strip())
        .toList();
  }

  @Test
  void layerShowsAKeepOutExactly() throws Exception {
    try (TwoNodes line = startWithConflict()) {
      var area =
          new KeepOutRequest.KeepOutVolume(
              List.of("46 N 7 E"), "9 NM", null, null, null, null, null);
      assertSucceeded(line.north().submit(new KeepOutRequest.SendKeepOut(area, null)));

      assertThat(summarise(get(create(line, "liaison", false) + LayerApi.GEOJSON_FILE).body()))
          .contains("keep-out north exact");
    }
  }

  @Test
  void layerRevealsOnlyWhatItsCreatorChoseAndOnlyUntilItIsRevoked() throws Exception {
    try (TwoNodes line = startWithConflict()) {
      String rough = create(line, "liaison", false);
      String exact = create(line, "command-post", true);
      assertThat(summarise(get(rough + LayerApi.GEOJSON_FILE).body()))
          .containsExactlyInAnyOrder(
              "zone",
              "flight north approximate",
              "flight south approximate",
              "conflict south approximate",
              "time");
      assertThat(summarise(get(exact + LayerApi.GEOJSON_FILE).body()))
          .containsExactlyInAnyOrder(
              "zone",
              "flight north exact",
              "flight south approximate",
              "flight south exact",
              "conflict south exact",
              "time");
      String[] exactValues = {"8.0987", "10347", "10411", "]]"};
      for (String file : List.of(LayerApi.GEOJSON_FILE, LayerApi.KML_FILE)) {
        assertThat(get(exact + file).body())
            .contains(exactValues)
            .contains("Hotline north, as of 20");
        assertThat(get(rough + file).body())
            .doesNotContain("8.0987,", "10347 ft", "10411 ft", "&lt;b&gt;", "<b>");
      }
      assertThat(get(exact + LayerApi.KML_FILE).body())
          .contains("<name>&lt;b&gt;&amp;\"]]&gt; N-", "<description>&amp;lt;b&amp;gt;");
      assertThat(get(exact + LayerApi.LINK_FILE).body())
          .contains("<href>" + exact + LayerApi.KML_FILE + "<");
      assertImportReadsBack(line, get(exact + LayerApi.GEOJSON_FILE).body());
      assertImportReadsBack(line, get(exact + LayerApi.KML_FILE).body());

      String secret = exact.replaceAll(".*/layers/|/", "");
      assertThat(Files.readString(line.dataFolder(NORTH).resolve("layers.json")))
          .contains("command-post")
          .doesNotContain(secret);
      String api = line.nodes.get(NORTH).address() + "/line/v1/notices";
      assertThat(get(api, "Authorization", "Bearer " + secret).statusCode()).isEqualTo(401);
      assertThat(line.north().submit(new LayerRequest.Create("liaison", true, null)).code())
          .isEqualTo("layer-name");

      assertSucceeded(line.north().submit(new LayerRequest.Revoke("command-post")));
      assertThat(get(exact + LayerApi.KML_FILE).statusCode()).isEqualTo(404);
      line.stop(NORTH);
      String address = line.start(NORTH).address();
      assertThat(line.north().layers().mapLayers())
          .extracting(LayerApi.Layer::name)
          .containsExactly("liaison");
      assertThat(get(address + URI.create(exact).getPath() + LayerApi.KML_FILE).statusCode())
          .isEqualTo(404);
      assertThat(get(address + URI.create(rough).getPath() + LayerApi.KML_FILE).statusCode())
          .isEqualTo(200);
    }
  }

  /** Imports the export at South, and compares the triangle with North's own. */
  private static void assertImportReadsBack(TwoNodes line, String export) {
    ImportApi imports = line.south().imports();
    String file = imports.importFile(export.getBytes(StandardCharsets.UTF_8)).file();
    List<ImportApi.ImportItem> items =
        imports.reviewImport(new ImportApi.ImportQuery(file, null, null, null)).items();
    assertThat(items).filteredOn(each -> each.declare() != null).hasSize(3);
    ImportApi.ImportItem item =
        items.stream().filter(each -> each.label().equals(HOSTILE_LABEL)).findFirst().orElseThrow();
    FlightViews.Volume original =
        line.north().notices().notices(false).stream()
            .filter(FlightViews.Notice::own)
            .findFirst()
            .orElseThrow()
            .volumes()
            .getFirst();
    assertThat(item.warnings()).isEmpty();
    assertThat(item.outlines()).hasSize(1);
    assertThat(item.outlines().getFirst())
        .containsExactlyInAnyOrderElementsOf(original.outlineLatLngNanodegrees());
    assertThat(List.of(item.from(), item.until()))
        .containsExactly(original.start(), original.end());
    NoticeRequest.Volume read = item.declare().volumes().getFirst();
    assertThat(List.of(item.declare().category(), read.floor(), read.ceiling()))
        .containsExactly("transit", "10347 ft STD", "FL120");
  }

  @Test
  @LongTest
  void gdalReadsBothFormatsFromTheirUrls() throws Exception {
    try (TwoNodes line = startWithConflict()) {
      String url = create(line, "qgis", true);
      for (String file : List.of(LayerApi.GEOJSON_FILE, LayerApi.KML_FILE)) {
        ProcessBuilder command = new ProcessBuilder("ogrinfo", "-ro", "-al", url + file);
        command.environment().put("no_proxy", "127.0.0.1");
        Process ogrinfo = command.redirectErrorStream(true).start();
        String output = new String(ogrinfo.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(ogrinfo.waitFor()).as(output).isZero();
        assertThat(output)
            .contains(
                "Feature Count: 6", "= " + HOSTILE_LABEL + " N-", "floor (String) = 10347 ft STD")
            .contains("8.0123 47.0123", "Hotline north, as of")
            .doesNotContain("ERROR", "Warning");
      }
    }
  }
}
