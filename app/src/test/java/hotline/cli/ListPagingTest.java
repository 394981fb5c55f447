package hotline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.request.WatchRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.cli.setup.PartyFolder;
import hotline.console.Console;
import hotline.node.config.NodeConfigFile;
import hotline.node.wiring.Node;
import hotline.testkit.Await;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import hotline.testkit.RecordingHttpServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests the paging of items that sound only on the officer's list, on real nodes with pages. */
@LongTest
@RealTime
class ListPagingTest {
  private static final Await AWAIT =
      Await.atMost(Duration.ofSeconds(60)).pollingEvery(Duration.ofMillis(50));

  @TempDir Path folder;
  private final CompletableFuture<Pages> northPages = new CompletableFuture<>();

  @Test
  void itemsArePagedUntilAnOfficerAcknowledgesThemOnThePage() throws IOException {
    try (RecordingHttpServer pager = new RecordingHttpServer();
        TwoPartyLine line = new TwoPartyLine(folder);
        Node northNode = startNorth(line.northData, pager)) {
      LineApi north = northNode.api();
      LineApi south = line.startNode(line.southData).api();
      line.agreeOnFirstTerms();
      submit(north, new StatusRequest.State(PartyState.IN_FORCE, null, null, ""));
      submit(south, new StatusRequest.State(PartyState.IN_FORCE, null, null, ""));
      submit(north, new WatchRequest.Take("duty", "Ann"));

      submit(north, flight("EAGLE1"));
      submit(south, flight("HAWK2"));
      assertThat(await(pager, "/plain", "alarm.raised", "conflict").get("title").asString())
          .startsWith("Conflict between declared flights");
      assertThat(await(pager, "/detailed", "alarm.raised", "conflict").get("details").toString())
          .contains("EAGLE1");

      AWAIT.until(() -> south.notices().notices(false).size() == 2, "south knows both flights");
      String hawk =
          south.notices().notices(false).stream()
              .filter(FlightViews.Notice::own)
              .findAny()
              .orElseThrow()
              .entity();
      submit(south, new NoticeRequest.ChangeState(hawk, NoticeStatus.ACTIVATED, null));
      submit(south, new NoticeRequest.ChangeState(hawk, NoticeStatus.NONCONFORMING, null));
      assertThat(await(pager, "/plain", "alarm.raised", "off-plan").get("title").asString())
          .isEqualTo("A flight of south has left its plan");
      acknowledge("off-plan-");
      assertAcknowledgedByAnn(pager, "off-plan");

      submit(south, new StatusRequest.State(PartyState.SUSPENDED, null, null, "Bad weather"));
      assertThat(await(pager, "/plain", "alarm.raised", "suspension").get("title").asString())
          .isEqualTo("Suspension declared by south");
      acknowledge("suspended:");
      assertAcknowledgedByAnn(pager, "suspension");

      submit(south, MessageRequest.Send.toAll(MessageKind.STOP, "", "en"));
      var _ = await(pager, "/plain", "alarm.raised", "stop");
      submit(south, new StatusRequest.State(PartyState.IN_FORCE, null, null, ""));
      assertThat(await(pager, "/detailed", "alarm.raised", "other").get("details").toString())
          .as("the restoration is paged, and the STOP is not paged a second time")
          .contains("South")
          .doesNotContain("STOP");
      assertThat(pager.requests())
          .filteredOn(each -> each.path().equals("/plain"))
          .allSatisfy(each -> assertThat(each.body()).doesNotContain("EAGLE1", "Bad weather"));
    }
  }

  private Node startNorth(Path data, RecordingHttpServer pager) throws IOException {
    Files.writeString(
        data.resolve(NodeConfigFile.FILE_NAME),
        """

        [connectors.plain]
        kind = "webhook"
        url = "%1$s/plain"
        secret = "%2$s"
        after = "0s"

        [connectors.detailed]
        kind = "webhook"
        url = "%1$s/detailed"
        secret = "%2$s"
        after = "0s"
        details = true
        """
            .formatted(pager.url(), "whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3"),
        StandardOpenOption.APPEND);
    return Node.start(
        PartyFolder.open(NodeConfigFile.readFrom(data).toNodeConfig(data)).settings(),
        api -> {
          northPages.complete(new Console(api));
          return northPages.join();
        });
  }

  private static void submit(LineApi api, Request request) {
    Reply reply = api.submit(request);
    assertThat(reply.done()).as("%s", reply).isTrue();
  }

  /** Returns a flight that begins soon enough for its conflicts to sound. */
  private static NoticeRequest.Declare flight(String label) {
    Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(300);
    NoticeRequest.Volume circle =
        new NoticeRequest.Volume(
            List.of("47.0 N 9.8 E"),
            "5 NM",
            "FL100",
            "FL120",
            start.toString(),
            start.plusSeconds(600).toString(),
            null);
    return NoticeRequest.Declare.builder("transit").label(label).volumes(List.of(circle)).build();
  }

  /** Presses "Acknowledge" on the item whose key has the given prefix. */
  private void acknowledge(String keyPrefix) {
    Pages pages = northPages.join();
    var request = new Pages.Request("GET", "/todo", Map.of(), Map.of(), "", Map.of());
    Pattern keyPattern = Pattern.compile("data-key=\"(" + keyPrefix + "[^\"]+)");
    List<String> keys = new ArrayList<>();
    // A suspension can be missing from a page that is rendered while it is being recorded.
    AWAIT.until(
        () -> {
          var matcher = keyPattern.matcher(new String(pages.renderPage(request).body(), UTF_8));
          return matcher.find() && keys.add(matcher.group(1));
        },
        "the list shows " + keyPrefix);
    Map<String, List<String>> form = Map.of("item", List.of(keys.getFirst()));
    var post = new Pages.Request("POST", "/act/todo/accept", Map.of(), form, "", Map.of());
    assertThat(pages.renderPage(post).status()).isEqualTo(303);
  }

  private static void assertAcknowledgedByAnn(RecordingHttpServer pager, String kind) {
    JsonNode report = await(pager, "/plain", "alarm.acknowledged", kind);
    assertThat(report.get("acknowledgedBy").asString()).isEqualTo("Ann");
  }

  private static List<JsonNode> events(
      RecordingHttpServer pager, String path, String type, String kind) {
    return pager.requests().stream()
        .filter(each -> each.path().equals(path))
        .map(each -> JsonMapper.shared().readTree(each.body()))
        .filter(each -> each.get("type").asString().equals(type))
        .map(each -> each.get("data"))
        .filter(each -> each.get("kind").asString().equals(kind))
        .toList();
  }

  private static JsonNode await(RecordingHttpServer pager, String path, String type, String kind) {
    AWAIT.until(
        () -> !events(pager, path, type, kind).isEmpty(),
        () -> type + " " + kind + " among " + pager.requests());
    return events(pager, path, type, kind).getFirst();
  }
}
