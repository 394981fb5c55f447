package hotline.node.scenario.paging;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.standardwebhooks.Webhook;
import hotline.api.alarm.CheckName;
import hotline.api.query.HealthApi.HealthCheck;
import hotline.api.request.AlertRequest;
import hotline.api.request.CallRequest;
import hotline.api.request.ConnectorRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.CheckState;
import hotline.api.view.MessageKind;
import hotline.api.view.OpenItems;
import hotline.api.view.Views;
import hotline.line.body.Kind;
import hotline.node.base.Micros;
import hotline.node.config.NodeConfigFile;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.TwoNodes;
import hotline.record.cbor.CborMap;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statements;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import hotline.testkit.RecordingHttpServer;
import hotline.testkit.RecordingHttpServer.Received;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests paging from a real node to a webhook, with the settings of the manual. */
@GateTest
@RealTime
class PagingTest {
  private static final String SECRET = "whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3";
  private static final String NEW_SECRET = "whsec_YWJjZGVmZ2hpamtsbW5vcHFyc3R1dnd4";

  @TempDir Path folder;
  private RecordingHttpServer receiver;
  private TwoNodes line;

  @BeforeEach
  void createLine() throws IOException {
    receiver = new RecordingHttpServer();
    line = TwoNodes.inRealTime(folder);
    writeSecret("pager.secret", SECRET);
  }

  @AfterEach
  void closeLine() throws IOException {
    line.close();
    receiver.close();
  }

  private void writeSecret(String name, String secret) throws IOException {
    Files.writeString(line.dataFolder(NORTH).resolve(name), secret + "\n");
  }

  /** Configures the manual's webhook, followed by further lines. */
  private void configure(String moreSettings) throws IOException {
    String manual = ManualSettings.blocks("Webhook", "toml").getFirst();
    line.northConnectors =
        ManualSettings.parse(
            (manual + moreSettings).replaceAll("https://\\w+\\.example\\.org", receiver.url()));
  }

  private String send(MessageKind kind) {
    var message =
        new MessageRequest.Send(
            kind, List.of(), "SWR12AB", "en", "N 47 0 E 8 0", null, null, List.of(), null);
    return Objects.requireNonNull(assertSucceeded(line.south().submit(message)).id());
  }

  /**
   * Sends a STOP, and waits until North has signed its receipt. The pager orders alarms by their
   * receipts, and a later STOP overtakes one that is still being delivered.
   */
  private String sendStopAndAwaitDelivery() {
    String id = send(MessageKind.STOP);
    line.waitUntil(
        () ->
            line.north().messages().message(id).stream()
                .anyMatch(each -> each.delivery().delivered() != null),
        "the STOP is delivered");
    return id;
  }

  private void acknowledge(String id) {
    assertSucceeded(line.north().submit(new MessageRequest.Accept(id, "duty", "Ann")));
  }

  private static JsonNode json(Received request) {
    return JsonMapper.shared().readTree(request.body());
  }

  /** Returns the accepted events of a type whose bodies contain the given text. */
  private List<Received> events(String type, String text) {
    return receiver.requests().stream()
        .filter(each -> each.status() == 204 && each.body().contains(text))
        .filter(each -> json(each).path("type").asString("").equals(type))
        .toList();
  }

  private JsonNode awaitEvent(String type, String text) {
    line.waitUntil(() -> !events(type, text).isEmpty(), type + " with " + text);
    return json(events(type, text).getLast()).get("data");
  }

  private HealthCheck connectorCheck() {
    return line.north().health().checks().stream()
        .filter(each -> each.name() == CheckName.CONNECTOR)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void stopIsPagedWithoutDetailsAndSignedAndItsAcknowledgementIsReported() throws Exception {
    configure("");
    line.start().agreeOnTerms();
    line.waitUntil(() -> connectorCheck().state() == CheckState.HEALTHY, "the probe succeeds");
    String id = send(MessageKind.STOP);
    JsonNode page = awaitEvent("alarm.raised", id);
    JsonNode documented =
        JsonMapper.shared().readTree(ManualSettings.blocks("Webhook", "json").getFirst());
    assertThat(page.propertyNames())
        .containsExactlyElementsOf(documented.get("data").propertyNames());
    for (String member : List.of("party", "mode", "title", "kind", "from", "count")) {
      assertThat(page.get(member)).isEqualTo(documented.get("data").get(member));
    }
    acknowledge(id);
    assertThat(awaitEvent("alarm.acknowledged", id).get("acknowledgedBy").asString())
        .contains("Ann");
    for (Received request : receiver.requests()) {
      new Webhook(SECRET).verify(request.body(), request.headers());
      assertThatThrownBy(() -> new Webhook(NEW_SECRET).verify(request.body(), request.headers()));
      assertThat(request.body()).doesNotContain("SWR12AB", "47°", "Zurich");
    }
  }

  @Test
  void lateStopIsPagedAsLate() throws IOException {
    configure("");
    line.start().agreeOnTerms();
    line.unreachableTargets.put(NORTH, true);
    String id = send(MessageKind.STOP);
    line.advanceClockMinutes(11);
    line.unreachableTargets.clear();
    assertThat(awaitEvent("alarm.raised", id).get("title").asString()).contains("arrived late");
  }

  @Test
  @LongTest
  void faultIsPagedWithTheNameIdAndTimeOfItsItem() throws IOException {
    configure("");
    line.start().agreeOnTerms();
    line.stop(TwoNodes.SOUTH);
    JsonNode page = awaitEvent("alarm.raised", "South is not reachable");
    assertThat(line.north().todo().todoItems())
        .filteredOn(item -> item.id().equals(page.get("alarm").asString()))
        .extracting(item -> item.raised().getEpochSecond())
        .containsExactly(Instant.parse(page.get("time").asString()).getEpochSecond());
  }

  @Test
  @GateTest
  void faultThatIsSilentInTheMessageDeskPagesAReceiverThatAsksForMaintenance() throws IOException {
    configure("alarms = ['maintenance']\nafter = '0s'");
    Files.writeString(line.dataFolder(NORTH).resolve("undeclared.json"), "{");
    line.start();
    JsonNode page = awaitEvent("alarm.raised", "The list of undeclared flights cannot be read");
    assertThat(page.get("kind").asString()).isEqualTo("maintenance");
    assertThat(line.north().todo().todoItems()).noneMatch(item -> item.sounding());
  }

  @Test
  @GateTest
  void unreadableStopIsPagedAsAStopUntilItIsDismissed() throws IOException {
    configure("alarms = ['stop']");
    line.start().agreeOnTerms();
    Header header =
        new Header(
            LineId.of(HexFormat.of().parseHex(line.north().line().lineId())),
            new Chain(
                TwoNodes.SOUTH, line.south().line().node(), new Incarnation(7, 7), Lane.URGENT),
            0,
            null,
            null,
            null,
            Mode.LIVE,
            Kind.STOP.code(),
            Micros.fromInstant(line.clock.instant()));
    PartyKeys keys =
        PartyKeys.openOrGenerate(line.dataFolder(TwoNodes.SOUTH).resolve("keys"), line.random);
    byte[] stop = Statements.sign(keys.node(), header, CborMap.empty()).bytes();
    assertThat(line.peerEndpoints(NORTH).post(PeerEndpoints.Call.URGENT, stop).status())
        .isEqualTo(422);

    JsonNode page = awaitEvent("alarm.raised", "South sent a STOP that cannot be read: call South");
    assertThat(page.get("kind").asString()).isEqualTo("stop");
    assertSucceeded(line.north().submit(new RecordRequest.CloseWarning("unreadable-stop-south")));
    awaitEvent("alarm.ended", page.get("alarm").asString());
  }

  @Test
  void invalidSettingSoundsAtTheStartAndEveryExampleOfTheManualIsValid() throws IOException {
    configure("after = 'soon'");
    assertThat(line.start(NORTH).api().line().troubles())
        .filteredOn(each -> each.code().equals("connector-pager") && each.alarm())
        .singleElement()
        .asString()
        .contains("connectors: pager: after: give a duration");
    for (String file : List.of("watchdog.secret", "mail.secret", "ntfy.token")) {
      writeSecret(file, SECRET);
    }
    for (String example : ManualSettings.allSettings()) {
      assertThat(ManualSettings.parse(example).load(line.dataFolder(NORTH)))
          .isNotEmpty()
          .allMatch(each -> each.error().isEmpty());
    }
  }

  @Test
  void failingReceiverFailsTheHealthCheckAndIsRetriedWithTheSameId() throws Exception {
    configure("");
    line.servesHttp = true;
    line.start().agreeOnTerms();
    receiver.answerWith(500, Map.of());
    String id = send(MessageKind.DISTRESS);
    line.waitUntil(() -> connectorCheck().state() == CheckState.FAILED, "the check fails");
    assertThat(connectorCheck().problem()).contains("HTTP 500").doesNotContain("/hotline");
    assertThat(metrics()).contains("hotline_connector_up{connector=\"pager\",kind=\"webhook\"} 0");
    assertThat(line.north().submit(new ConnectorRequest.Test("pager")).code())
        .isEqualTo("connector-failed");
    assertThat(line.north().submit(new ConnectorRequest.Test("other")).code())
        .isEqualTo("connector-unknown");

    receiver.answerWith(204, Map.of());
    awaitEvent("alarm.raised", id);
    assertThat(
            receiver.requests().stream()
                .filter(each -> each.body().contains(id))
                .map(each -> each.headers().get("webhook-id") + each.body()))
        .hasSizeGreaterThan(1)
        .satisfies(all -> assertThat(all.stream().distinct()).hasSize(1));
    line.waitUntil(() -> connectorCheck().passed(), "the check passes again");
    assertSucceeded(line.north().submit(new ConnectorRequest.Test("pager")));
    assertThat(events("test", "")).hasSize(1);
  }

  private String metrics() throws Exception {
    String token = Files.readString(line.dataFolder(NORTH).resolve("metrics.token")).strip();
    URI uri = URI.create(Objects.requireNonNull(line.nodes.get(NORTH)).address() + "/metrics");
    try (HttpClient client = HttpClient.newHttpClient()) {
      var request = HttpRequest.newBuilder(uri).header("Authorization", "Bearer " + token).build();
      return client.send(request, BodyHandlers.ofString()).body();
    }
  }

  @Test
  void restartPagesWhatStillSoundsAndReportsWhatTheReceiverMissed() throws IOException {
    configure("");
    line.useRatis().start().agreeOnTerms();
    String open = send(MessageKind.STOP);
    String missed = send(MessageKind.STOP);
    String finished = send(MessageKind.STOP);
    List.of(open, missed, finished).forEach(id -> awaitEvent("alarm.raised", id));
    acknowledge(finished);
    awaitEvent("alarm.acknowledged", finished);
    // The pager saves its state in the background, and a stopping node waits only briefly for it.
    Path stateFile = line.dataFolder(NORTH).resolve("connectors/pager.json");
    Await.atMost(Duration.ofSeconds(60))
        .until(
            () -> Files.exists(stateFile) && Files.readString(stateFile).contains(missed),
            "the pager has saved the paged alarm");
    receiver.answerWith(503, Map.of());
    acknowledge(missed);
    line.stop(NORTH);

    receiver.answerWith(204, Map.of());
    line.start(NORTH);
    line.waitUntil(() -> events("alarm.raised", open).size() == 2, "the open STOP is paged again");
    assertThat(awaitEvent("alarm.acknowledged", missed).get("text").asString()).contains("Ann");
    assertSucceeded(line.south().submit(new MessageRequest.Lift(open)));
    assertThat(awaitEvent("alarm.ended", open).get("outcome").asString()).isEqualTo("lifted");
    assertThat(events("alarm.raised", missed)).hasSize(1);
    assertThat(events("alarm.raised", finished)).hasSize(1);
  }

  @Test
  void reloadAppliesANewSecretAndAHeartbeatButNotAnInvalidSetting() throws Exception {
    configure("");
    line.start().agreeOnTerms();
    var north = Objects.requireNonNull(line.nodes.get(NORTH));
    writeSecret("pager.secret", "not a secret");
    north.reload(() -> line.config(NORTH));
    assertThat(line.north().line().troubles())
        .filteredOn(each -> each.code().equals("not-reloaded"))
        .extracting(Views.Trouble::sentence)
        .singleElement()
        .asString()
        .contains("hotline.toml: connectors: pager: secret: give whsec_")
        .doesNotContain("not a secret");

    writeSecret("pager.secret", NEW_SECRET);
    writeSecret("watchdog.secret", SECRET);
    configure(
        "previous-secret = '%s'\n".formatted(SECRET)
            + ManualSettings.blocks("Heartbeat", "toml").getFirst());
    north.reload(() -> line.config(NORTH));
    awaitEvent("heartbeat", "");
    String id = send(MessageKind.STOP);
    awaitEvent("alarm.raised", id);
    Received page = events("alarm.raised", id).getFirst();
    new Webhook(SECRET).verify(page.body(), page.headers());
    new Webhook(NEW_SECRET).verify(page.body(), page.headers());
    assertThat(events("heartbeat", "")).extracting(Received::path).containsOnly("/ping/north");
    assertThat(events("alarm.raised", "")).extracting(Received::path).containsOnly("/hotline");
  }

  @Test
  void ringingCallIsPagedAsACallUntilItIsAnsweredOrGivenUp() throws IOException {
    configure("after = '0s'");
    line.start().agreeOnTerms();
    String missed = ring();
    assertThat(awaitEvent("alarm.raised", missed).get("title").asString())
        .isEqualTo("Call from south");
    assertSucceeded(line.south().submit(new CallRequest.HangUp(missed)));
    assertThat(awaitEvent("alarm.ended", missed).get("outcome").asString()).isEqualTo("over");

    String answered = ring();
    awaitEvent("alarm.raised", answered);
    assertSucceeded(line.north().submit(new CallRequest.AnswerCall(answered, "duty", "Ann")));
    assertThat(awaitEvent("alarm.acknowledged", answered).get("text").asString()).contains("Ann");
    assertThat(receiver.requests()).allMatch(each -> each.body().contains("\"kind\":\"call\""));
  }

  private String ring() {
    var request = new CallRequest.RingParty(NORTH, "duty", "Bo");
    return Objects.requireNonNull(assertSucceeded(line.south().submit(request)).id());
  }

  @Test
  @LongTest
  void floodOfStopsIsCollapsedAndEndsWithItsAcknowledgement() throws IOException {
    configure("");
    line.start().agreeOnTerms();
    String newest = "";
    for (int i = 0; i < 30; i++) {
      newest = sendStopAndAwaitDelivery();
    }
    assertThat(
            awaitEvent("alarm.raised", "\"count\":30,\"newest\":\"message-" + newest).get("title"))
        .hasToString("\"STOP from south (30 in total)\"");
    assertThat(events("alarm.raised", "").size()).isLessThan(10);
    line.waitUntil(
        () -> line.north().messages().openItems().floods().stream().anyMatch(f -> f.count() == 30),
        "the list shows the whole flood");
    OpenItems.Flood flood = line.north().messages().openItems().floods().getFirst();
    assertSucceeded(
        line.north()
            .submit(new MessageRequest.AcceptFlood(flood.key(), flood.through(), "duty", "Ann")));
    assertThat(awaitEvent("alarm.acknowledged", "flood-stop-south").get("text").asString())
        .contains("Ann");
  }

  @Test
  void questionTrafficAlertAndProximityWarningArePagedWithDetailsIfChosen() throws IOException {
    StringBuilder rows =
        new StringBuilder(
            "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,"
                + "vertical_rate_fpm\n");
    for (int s = 0; s < 100; s++) {
      rows.append(
          String.format(
              Locale.ROOT,
              "%d,00000a,NORTH1,%.6f,7,30000,466,0,0%n%1$d,00000b,SOUTH1,%.6f,7,30200,466,180,0%n",
              s,
              46 + s * 0.00216,
              46.25 - s * 0.00216));
    }
    Files.writeString(folder.resolve("near.csv"), rows);
    line.northTrafficConfig =
        NodeConfigFile.parse(
                "party = 'north'\nfeeds.near = {kind = 'csv', at = 'near.csv', start = false}")
            .toNodeConfig(folder)
            .traffic();
    configure("after = '0s'\ndetails = true");
    line.start().agreeOnTerms();
    assertThat(awaitEvent("alarm.raised", send(MessageKind.QUERY)).get("details").toString())
        .contains("SWR12AB", "Zurich");

    assertSucceeded(line.north().submit(line.circleNotice("46.05 N 7 E", "5 NM", 29_000, 0)));
    assertSucceeded(line.north().submit(new TrafficRequest.RunFeed("near", true)));
    assertThat(awaitEvent("alarm.raised", "traffic-1").get("text").asString())
        .contains("NORTH1", "SOUTH1");
    assertThat(awaitEvent("alarm.raised", "proximity-").get("text").asString()).contains("NORTH1");
    assertSucceeded(line.north().submit(new AlertRequest.Accept(List.of(1L), "duty", "Ann")));
    assertThat(awaitEvent("alarm.acknowledged", "traffic-1").get("text").asString())
        .contains("Ann");
  }
}
