package hotline.cli;

import static hotline.cli.RecordOutage.CLOSED;
import static hotline.cli.RecordOutage.LOCKED;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.TokenScope;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.Request;
import hotline.api.view.MessageKind;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.account.ScopedTokens;
import hotline.node.wiring.Node;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests South's pages, forms, event stream and API over HTTP while its record cannot be read. The
 * tests share one line, and each acknowledges the messages that it sends to South.
 */
@GateTest
@RealTime
class PagesDuringOutageTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(12);
  private static final String FAILED_CARD = "Part of this list cannot be shown";

  @TempDir static Path folder;
  private static TwoPartyLine line;
  private static LineApi north;
  private static Node south;
  private static HttpClient http;
  private static String cookie;
  private static String csrf;
  private static String namedToken;

  @BeforeAll
  static void startLine() throws Exception {
    line = new TwoPartyLine(folder);
    north = line.startNode(line.northData).api();
    south = line.startNode(line.southData);
    line.agreeOnFirstTerms();
    http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    HttpRequest.Builder link =
        HttpRequest.newBuilder(URI.create(south.pageLink()))
            .header("Origin", south.address())
            .POST(BodyPublishers.noBody());
    cookie = send(link).headers().firstValue("Set-Cookie").orElseThrow().replaceFirst(";.*", "");
    csrf = get(page("/messages")).replaceFirst("(?s).*?name=\"csrf\" value=\"([^\"]+)\".*", "$1");
    namedToken =
        ScopedTokens.inDataFolder(line.southData)
            .create("board", List.of(TokenScope.values()), null, Instant.now())
            .secret();
  }

  @AfterAll
  static void stopLine() throws IOException {
    http.shutdownNow();
    line.close();
  }

  @BeforeEach
  void awaitOpenRecord() throws Exception {
    await(() -> south.api().urgentOnly().isEmpty(), "the record is open");
  }

  private static Closeable begin(RecordOutage outage) throws Exception {
    return outage.begin(line, south, line.southData);
  }

  private static void await(Await.Condition<Exception> condition, String description)
      throws Exception {
    Await.atMost(TIMEOUT).until(condition, description);
  }

  private static HttpRequest.Builder page(String path) {
    return HttpRequest.newBuilder(URI.create(south.address() + path)).header("Cookie", cookie);
  }

  private static HttpRequest.Builder api(String token, String path) {
    return HttpRequest.newBuilder(URI.create(south.address() + "/line/v1" + path))
        .header("Authorization", "Bearer " + token);
  }

  private static HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return http.send(request.timeout(TIMEOUT).build(), BodyHandlers.ofString());
  }

  private static String get(HttpRequest.Builder request) throws Exception {
    HttpResponse<String> response = send(request);
    assertThat(response.statusCode()).as("%s", response.uri()).isEqualTo(200);
    return response.body();
  }

  /** Submits a form that must succeed, and returns the last segment of the next page's path. */
  private static String submitForm(String path, String fields) throws Exception {
    HttpResponse<String> response =
        send(
            page(path)
                .header("Origin", south.address())
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString("csrf=" + csrf + "&" + fields)));
    assertThat(response.statusCode()).as(path).isEqualTo(303);
    return response.headers().firstValue("Location").orElseThrow().replaceAll(".*/|\\?.*", "");
  }

  private static String sendFromNorth(Request request) {
    return Objects.requireNonNull(north.submit(request).id());
  }

  private static String sendFromNorth(MessageKind kind) {
    return sendFromNorth(MessageRequest.Send.toAll(kind, "Now.", "en"));
  }

  private static void awaitAtNorth(String id) throws Exception {
    await(() -> north.messages().message(id).isPresent(), "North has the message");
  }

  /** An open event stream, and the lines that it has delivered. */
  private static final class Events implements AutoCloseable {
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final CompletableFuture<?> reading;
    private final HttpClient client = HttpClient.newHttpClient();

    Events(HttpRequest.Builder request) throws Exception {
      Stream<String> body =
          client.send(request.timeout(TIMEOUT).build(), BodyHandlers.ofLines()).body();
      reading =
          CompletableFuture.runAsync(() -> body.forEach(lines::add), Thread::startVirtualThread);
      awaitText("change");
    }

    void awaitText(String text) throws Exception {
      await(() -> lines.stream().anyMatch(each -> each.contains(text)), "the stream has " + text);
      assertThat(lines.stream().anyMatch(each -> each.contains(FAILED_CARD))).isFalse();
      assertThat(reading.isDone()).as("the stream has ended").isFalse();
    }

    /** Waits for a message's card, and acknowledges it with the card's form. */
    void acknowledge(String id) throws Exception {
      awaitText(TodoItem.MESSAGE_ID_PREFIX + id);
      submitForm("/act/todo/accept", "post=duty&item=" + TodoItem.MESSAGE_ID_PREFIX + id);
      await(
          () -> north.messages().message(id).orElseThrow().delivery().accepted() != null,
          "North has the acknowledgement");
    }

    @Override
    public void close() {
      client.shutdownNow();
    }
  }

  @ParameterizedTest
  @EnumSource
  void streamThatOpensDuringTheOutageShowsEveryKindOfAlarm(RecordOutage outage) throws Exception {
    var area =
        new KeepOutRequest.KeepOutVolume(List.of("47 N 8 E"), "5 NM", null, null, null, null, null);
    try (Closeable _ = begin(outage);
        Events events = new Events(page("/events"))) {
      events.acknowledge(sendFromNorth(new KeepOutRequest.SendKeepOut(area, null)));
      events.acknowledge(sendFromNorth(MessageKind.DISTRESS));
      String warning = sendFromNorth(MessageKind.WARNING);
      events.acknowledge(warning);

      assertThat(submitForm("/act/messages/" + warning + "/answer", "word=ROGER")).isNotNull();
    }
  }

  @Test
  void streamSurvivesTheClosingAndReopeningOfTheRecord() throws Exception {
    try (Events events = new Events(page("/events"))) {
      try (Closeable _ = begin(CLOSED)) {
        events.acknowledge(sendFromNorth(MessageKind.STOP));
      }
      events.acknowledge(sendFromNorth(MessageKind.STOP));
    }
  }

  @Test
  void streamThatResumesWhileTheRecordIsClosedRepeatsNoEntry() throws Exception {
    Closeable outage = begin(CLOSED);
    try (Events events = new Events(api(namedToken, "/events").header("Last-Event-ID", "1"))) {
      outage.close();
      events.awaitText("entry");
      await(() -> events.lines.stream().anyMatch(each -> each.startsWith("id:")), "it has an id");

      assertThat(events.lines.stream().filter(each -> each.startsWith("id:")).findFirst())
          .map(each -> each.substring(3).strip())
          .hasValue("2");
    }
  }

  @ParameterizedTest
  @EnumSource
  void stopIsSentDetailedAndLiftedWithForms(RecordOutage outage) throws Exception {
    try (Closeable _ = begin(outage)) {
      String stop = submitForm("/act/urgent", "do=STOP");
      awaitAtNorth(stop);
      awaitAtNorth(
          submitForm(
              "/act/messages/" + stop + "/details", "position=47+N+8+E&floor=FL100&ceiling=FL200"));

      assertThat(submitForm("/act/messages/" + stop + "/lift", "")).isNotNull();
    }
  }

  @ParameterizedTest
  @EnumSource
  void keepOutIsSentWithItsForm(RecordOutage outage) throws Exception {
    try (Closeable _ = begin(outage)) {
      awaitAtNorth(submitForm("/act/keep-out", "do=send&where=46+N+7+E+radius+5+NM"));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"STALLED", "CLOSED"})
  void everyPageShowsTheStopAndDownloadsAreRefused(RecordOutage outage) throws Exception {
    try (Closeable _ = begin(outage);
        Events events = new Events(page("/events"))) {
      String stop = sendFromNorth(MessageKind.STOP);
      events.awaitText(stop);
      String paths =
          "/ /flights /todo /traffic /messages /keep-out /calls /paper /settings /menu /help";
      for (String path : (paths + " /messages/" + stop + " /paper/" + stop).split(" ", -1)) {
        String html = get(page(path));
        assertThat(html.contains("alarm-title") && !html.contains(FAILED_CARD)).as(path).isTrue();
      }
      events.acknowledge(stop);

      for (String path : List.of("/encounters/csv", "/spreadsheet/template")) {
        assertThat(send(api(namedToken, path)).body()).contains("urgent-only");
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void namedTokenSendsAStopAndReadsTheList(RecordOutage outage) throws Exception {
    try (Closeable _ = begin(outage)) {
      HttpRequest.Builder stop =
          api(namedToken, "/stop")
              .header("Content-Type", "application/json")
              .POST(BodyPublishers.ofString("{}"));
      HttpResponse<String> reply = send(stop);
      assertThat(reply.statusCode()).as(reply.body()).isLessThan(300);
      awaitAtNorth(reply.body().replaceFirst("(?s).*?\"id\" *: *\"(\\w+)\".*", "$1"));

      if (outage != LOCKED) {
        assertThat(get(api(namedToken, "/todo"))).contains("URGENT_ONLY");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void queriesThatHangOnTheRecordLockNobodyOut(boolean isNamed) throws Exception {
    String token =
        isNamed ? namedToken : Files.readString(line.southData.resolve("api.token")).strip();
    var lock = RecordOutage.lockOf(south);
    try (Closeable _ = begin(LOCKED)) {
      int queued = lock.getQueueLength();
      HttpRequest query = api(token, "/notices").build();
      var queries =
          Stream.generate(() -> http.sendAsync(query, BodyHandlers.discarding())).limit(4).toList();
      await(
          () ->
              lock.getQueueLength() >= queued + 4
                  || queries.stream().anyMatch(CompletableFuture::isDone),
          "the queries wait for the record");

      try (Closeable _ = RecordOutage.reportStall(south)) {
        assertThat(get(api(token, "/alarms"))).startsWith("[");
        assertThat(get(page("/"))).contains("Urgent messages only");
      }
    }
  }

  @Test
  void trafficAlertHasItsCardInEveryOutage() throws Exception {
    StringBuilder rows =
        new StringBuilder(
            "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg\n");
    for (int second = 0; second < 400; second++) {
      String row = "%d,%s,50.0,%.6f,31000,100,%d\n";
      double flown = second * 0.00072;
      rows.append(String.format(Locale.ROOT, row, second, "4b0001,ALPHA", 12 + flown, 90));
      rows.append(String.format(Locale.ROOT, row, second, "4b0002,BRAVO", 12.13 - flown, 270));
    }
    Files.writeString(
        line.southData.resolve("hotline.toml"),
        "\n[feeds.own]\nkind = 'csv'\nat = '%s'\n"
            .formatted(Files.writeString(folder.resolve("feed.csv"), rows)),
        StandardOpenOption.APPEND);
    line.reloadNode(line.southData);
    await(() -> !soundingAlerts().isEmpty(), "the alert sounds");

    for (RecordOutage outage : RecordOutage.values()) {
      try (Closeable _ = begin(outage);
          Events events = new Events(page("/events"))) {
        events.awaitText("ALPHA");
        if (outage == CLOSED) {
          assertThat(get(page("/"))).contains("ALPHA", "data-advice").doesNotContain(FAILED_CARD);
          submitForm("/act/todo/accept", "item=" + soundingAlerts().getFirst());
          await(() -> soundingAlerts().isEmpty(), "the alert is silent");
        }
      }
    }
  }

  private static List<String> soundingAlerts() {
    return south.api().todo().readList(TodoApi.Patience.BRIEF).items().stream()
        .filter(each -> each.subject() instanceof TrafficViews.Alert && each.sounds())
        .map(TodoItem::key)
        .toList();
  }
}
