package hotline.connectors.paging;

import static hotline.connectors.paging.SampleAlarms.START_TIME;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.view.LineMode;
import hotline.connectors.paging.DeliveryFailure.Reason;
import hotline.connectors.paging.PagerMessage.EventType;
import hotline.connectors.spi.Secret;
import hotline.connectors.spi.SettingsTable;
import hotline.testkit.FreePort;
import hotline.testkit.GateTest;
import hotline.testkit.RecordingHttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpHeaders;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** Tests the bytes that each channel sends, and its handling of receivers that misbehave. */
@GateTest
class PagerChannelsTest {
  private static final String WEBHOOK_SECRET = "whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3";
  private static final PagerText PAGER_TEXT = SampleAlarms.pagerText(LineMode.LIVE, "en", false);
  private static final PagerMessage STOP_PAGE =
      PagerMessage.of(
          EventType.ALARM_RAISED,
          START_TIME,
          SampleAlarms.alarm("s", PagedKind.STOP, "south", START_TIME, "text"));

  private static SettingsTable settingsTable(Map<String, Object> values) {
    return new SettingsTable(values, Path.of("."));
  }

  private static PagerChannel openWebhookChannel(String url) {
    return WebhookChannel.Settings.parse(
            settingsTable(Map.of("url", url, "secret", WEBHOOK_SECRET)))
        .open(PAGER_TEXT);
  }

  /**
   * The expected signature was computed with the Java and Python reference libraries of Standard
   * Webhooks.
   */
  @Test
  void signatureMatchesTheReferenceLibraries() {
    byte[] body = "{\"type\":\"alarm.raised\"}".getBytes(UTF_8);
    assertThat(WebhookChannel.sign(new Secret(WEBHOOK_SECRET), "msg_1", 1_804_154_400, body))
        .isEqualTo("v1,aq5xL6GPIm156NXEJ1ZRKk4WbLrB3VLi5yn0BOPC+LI=");
  }

  @Test
  void ntfyMessageIsPostedToTheRootWithTheToken() throws Exception {
    try (RecordingHttpServer server = new RecordingHttpServer();
        PagerChannel channel =
            NtfyChannel.Settings.parse(
                    settingsTable(Map.of("url", server.url(), "topic", "duty", "token", "tk_1")))
                .open(PAGER_TEXT)) {
      channel.probe();
      channel.send(STOP_PAGE);
      assertThat(server.requests()).hasSize(1);
      var request = server.requests().getFirst();
      assertThat(request.path()).isEqualTo("/");
      assertThat(request.headers()).containsEntry("authorization", List.of("Bearer tk_1"));
      assertThat(JsonMapper.shared().readValue(request.body(), Object.class))
          .isEqualTo(
              Map.of(
                  "topic", "duty",
                  "priority", 5,
                  "title", "STOP from south",
                  "message", PAGER_TEXT.body(STOP_PAGE),
                  "click", "https://hotline.example/messages/s"));
    }
  }

  @Test
  void statusOtherThan2xxIsAFailureAndRedirectsAreNotFollowed() throws Exception {
    try (RecordingHttpServer server = new RecordingHttpServer();
        PagerChannel channel = openWebhookChannel(server.url() + "/HIDDEN")) {
      for (int status : List.of(302, 307, 400, 401, 410, 429, 500)) {
        server.answerWith(
            status, Map.of("Location", server.url() + "/other", "Retry-After", "900"));
        assertThatThrownBy(() -> channel.send(STOP_PAGE))
            .hasMessageContaining("HTTP " + status)
            .hasMessageNotContaining("HIDDEN")
            .isInstanceOfSatisfying(
                DeliveryFailure.class,
                failure -> {
                  assertThat(failure.reason())
                      .isEqualTo(
                          switch (status) {
                            case 401 -> Reason.ACCESS_DENIED;
                            case 410 -> Reason.GONE;
                            case 429 -> Reason.THROTTLED;
                            case 500 -> Reason.NOT_ACCEPTED;
                            default -> Reason.REFUSED;
                          });
                  assertThat(failure.retryAfter())
                      .isEqualTo(Duration.ofSeconds(status == 429 ? 60 : 0));
                });
      }
      assertThat(server.requests()).hasSize(7).allMatch(each -> each.path().equals("/HIDDEN"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "2 | 2",
        "86400000000 | 60",
        "Thu, 04 Mar 2027 10:00:03 GMT | 3",
        "Thu, 04 Mar 2027 09:00:00 GMT | 0",
        "soon | 10",
        "-1 | 10"
      })
  void retryAfterMayBeSecondsOrADate(String retryAfter, int expectedS) {
    Map<String, List<String>> headers =
        Map.of(
            "Retry-After", List.of(retryAfter), "Date", List.of("Thu, 04 Mar 2027 10:00:00 GMT"));
    assertThat(JsonPostChannel.parseRetryAfter(HttpHeaders.of(headers, (_, _) -> true)))
        .hasSeconds(expectedS);
  }

  @Test
  void alertmanagerAlertIsNamedAfterItsKindInCamelCase() throws Exception {
    try (RecordingHttpServer server = new RecordingHttpServer();
        PagerChannel channel =
            AlertmanagerChannel.Settings.parse(settingsTable(Map.of("url", server.url())), null)
                .open(PAGER_TEXT)) {
      PagedAlarm alarm = SampleAlarms.alarm("o", PagedKind.OFF_PLAN, "south", START_TIME);
      channel.send(PagerMessage.of(EventType.ALARM_RAISED, START_TIME, alarm));
      assertThat(server.requests().getFirst().body()).contains("\"alertname\":\"HotlineOffPlan\"");
    }
  }

  @ParameterizedTest
  @CsvSource({"en", "ru", "ar", "tr"})
  void pageWithLongDetailsFitsNtfyAndIsSentWithoutThemIfItIsRefused(String language)
      throws Exception {
    PagerText text = SampleAlarms.pagerText(LineMode.LIVE, language, true);
    String[] details = Collections.nCopies(50, "🚁".repeat(400)).toArray(String[]::new);
    PagerMessage page =
        PagerMessage.of(
            EventType.ALARM_RAISED,
            START_TIME,
            SampleAlarms.alarm("s", PagedKind.STOP, "south", START_TIME, details));
    assertThat(text.body(page).getBytes(UTF_8).length).isBetween(1_200, 4_096);
    try (RecordingHttpServer server = new RecordingHttpServer();
        PagerChannel channel =
            new DetailsFallbackChannel(
                NtfyChannel.Settings.parse(settingsTable(Map.of("url", server.url(), "topic", "t")))
                    .open(text),
                text)) {
      server.answerWith(403, Map.of());
      assertThatThrownBy(() -> channel.send(page)).hasMessageContaining("HTTP 403");
      assertThat(server.requests())
          .extracting(each -> JsonMapper.shared().readTree(each.body()).get("message").asString())
          .containsExactly(text.body(page), text.body(page.withoutDetails()));
    }
  }

  @Test
  void closedPortIsReportedAsUnreachable() throws IOException {
    try (PagerChannel channel = openWebhookChannel("http://127.0.0.1:" + FreePort.next())) {
      assertThatThrownBy(channel::probe).hasMessageContaining("cannot be reached");
      assertThatThrownBy(() -> channel.send(STOP_PAGE)).hasMessageContaining("cannot be reached");
    }
  }

  @Test
  void connectionIsClosedWhenAResponseIsTooLong() throws Exception {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        PagerChannel webhook = openWebhookChannel("http://127.0.0.1:" + server.getLocalPort())) {
      CompletableFuture<Boolean> cutOff = sendOversizedResponse(server, "HTTP/1.1 200 OK\r\n\r\n");
      webhook.send(STOP_PAGE);
      assertThat(cutOff.get()).isTrue();

      Map<String, Object> settings =
          Map.of(
              "server",
              "127.0.0.1:" + server.getLocalPort(),
              "from",
              "a@example.org",
              "to",
              List.of("b@example.org"));
      PagerChannel mail = MailReceiver.parse(settingsTable(settings)).open(PAGER_TEXT);
      cutOff = sendOversizedResponse(server, "220-");
      assertThatThrownBy(() -> mail.send(STOP_PAGE)).hasMessageContaining("no valid answer");
      assertThat(cutOff.get()).isTrue();
    }
  }

  /**
   * Answers one connection with up to 64 MiB, and returns whether the client closed the connection
   * before the end.
   */
  private static CompletableFuture<Boolean> sendOversizedResponse(
      ServerSocket server, String beginning) {
    return CompletableFuture.supplyAsync(
        () -> {
          try (Socket socket = server.accept()) {
            if (beginning.startsWith("HTTP")) {
              var _ = socket.getInputStream().read();
            }
            socket.getOutputStream().write(beginning.getBytes(UTF_8));
            byte[] filler = "x".repeat(65_536).getBytes(UTF_8);
            for (int i = 0; i < 1_024; i++) {
              socket.getOutputStream().write(filler);
            }
            return false;
          } catch (IOException _) {
            return true;
          }
        },
        Thread.ofPlatform().daemon()::start);
  }
}
