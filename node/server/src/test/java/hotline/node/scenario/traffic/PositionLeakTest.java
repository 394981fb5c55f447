package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.auth.TokenScope;
import hotline.api.query.LayerApi;
import hotline.api.request.LayerRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.connectors.ConnectorPlan;
import hotline.line.terms.TermsDefaults;
import hotline.line.terms.Times;
import hotline.node.account.ScopedTokens;
import hotline.node.config.ConnectorsConfig;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.paging.ManualSettings;
import hotline.node.scenario.traffic.ScriptedFlights.Aircraft;
import hotline.testkit.FakeTakServer;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import hotline.testkit.RecordingHttpServer;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Lets South report a recognisable aircraft, both as a shared position and as telemetry, and
 * searches for it in everything that North gives to named tokens, map layers and connectors. The
 * routes come from the node's OpenAPI document, so a new route is searched without a change here.
 */
@GateTest
@Timeout(300)
@RealTime
class PositionLeakTest extends SharingScenario {
  private static final Aircraft OWN = new Aircraft("4b0001", "OURS", 46.95, 108.29, 31_500, 300, 0);

  /** It flies due south, so that its longitude, height and speed never change. */
  private static final Aircraft REPORTED =
      new Aircraft("4b0002", "DARK", 47.2, 108.31735, 31_700, 317, 180);

  /** Matches its longitude in degrees, nanodegrees or minutes, its height, and its speed. */
  private static final Pattern REPORTED_VALUE_PATTERN =
      Pattern.compile(
          "108[.,]317[34]|\\b1083173\\d{5}\\b|108\\S{1,6}19[.,]0\\b"
              + "|FL317|31,?700 ft|Ft\":31700\\b|\\b317 kt");

  /** The paths to which the webhook, ntfy and Alertmanager connectors post. */
  private static final List<String> PAGER_PATHS = List.of("/webhook", "/", "/api/v2/alerts");

  private final HttpClient http = HttpClient.newHttpClient();

  @AfterEach
  void closeClient() {
    http.shutdownNow();
  }

  @Test
  void reportedPositionReachesNoNamedTokenLayerOrConnector() throws Exception {
    try (RecordingHttpServer pagers = new RecordingHttpServer();
        MailSink mail = new MailSink();
        FakeTakServer tak = new FakeTakServer(folder);
        TwoNodes line = newLine(OWN)) {
      line.servesHttp = true;
      line.southTrafficConfig = ScriptedFlights.feed(folder.resolve("south.csv"), REPORTED);
      configureEveryKindOfConnector(line, pagers, mail, tak);
      List<String> ids = new ArrayList<>(raiseReportedAlerts(line));
      var stop = MessageRequest.Send.toAll(MessageKind.STOP, null, null);
      String stopId = Objects.requireNonNull(assertSucceeded(line.south().submit(stop)).id());
      ids.add(stopId);

      String namedToken =
          ScopedTokens.inDataFolder(line.dataFolder(NORTH))
              .create(
                  "board",
                  List.of(TokenScope.values()),
                  Instant.now().plusSeconds(3_600),
                  Instant.now())
              .secret();
      Map<String, String> outputs = readEveryRoute(line, namedToken, ids);
      assertThat(outputs).hasSizeGreaterThan(100).containsKeys("/encounters", "/notices", "/todo");
      outputs.put("/events", readEventsUntil(line, namedToken, stopId));
      outputs.putAll(readLayer(line));
      outputs.putAll(awaitConnectors(line, pagers, mail, tak));

      assertThat(findLeaks(outputs)).isEmpty();
      assertDerivedValuesAreWithheld(outputs);

      // The same search succeeds with the node's own token, which shows that it can fail.
      assertThat(findLeaks(readEveryRoute(line, readFile(line, "api.token"), ids)))
          .containsKeys(
              "/positions", "/notices", "/encounters", "/encounters/csv?kind=reported-area");
    }
  }

  private static void configureEveryKindOfConnector(
      TwoNodes line, RecordingHttpServer pagers, MailSink mail, FakeTakServer tak)
      throws IOException {
    Files.writeString(
        line.dataFolder(NORTH).resolve("pager.secret"), "whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3");
    String settings =
        """
        [connectors.webhook]
        kind = "webhook"
        url = "%1$s/webhook"
        secret-file = "pager.secret"
        %3$s
        [connectors.ntfy]
        kind = "ntfy"
        url = "%1$s"
        topic = "north"
        %3$s
        [connectors.alertmanager]
        kind = "alertmanager"
        url = "%1$s"
        %3$s
        [connectors.mail]
        kind = "mail"
        server = "%2$s"
        security = "none"
        from = "hotline@example.org"
        to = ["duty@example.org"]
        %3$s
        """
            .formatted(pagers.url(), mail.address(), "after = '0s'\ndetails = true");
    Map<String, Map<String, Object>> tables =
        new TreeMap<>(ManualSettings.parse(settings).tables());
    tables.put("tak", tak.settings());
    line.northConnectors = new ConnectorsConfig(tables);

    assertThat(
            ConnectorPlan.parseAll(Map.of("none", Map.of()), Path.of("."))
                .getFirst()
                .error()
                .orElseThrow())
        .as("the list of all kinds, which this test must cover")
        .endsWith("one of " + String.join(", ", tables.keySet()));
  }

  /** Waits until North has both kinds of reported alert, and returns the ids of the flights. */
  private static List<String> raiseReportedAlerts(TwoNodes line) throws IOException {
    Times usual = TermsDefaults.TIMES;
    Times withTelemetry =
        new Times(
            usual.replyByUs(),
            usual.acceptByUs(),
            usual.lineCheckEveryUs(),
            usual.noticeLeadUs(),
            1_000_000);
    line.start()
        .agreeOnTerms(termsWithSharing(line).toDraft().set(Times.CLAUSE, withTelemetry).build());
    String ours = ScriptedFlights.activate(line, line.north(), "OURS", "46.95 N 108.29 E", 30_000);
    String block =
        ScriptedFlights.activate(line, line.north(), "BLOCK", "47.13 N 108.29 E", 30_000);
    String dark = ScriptedFlights.activate(line, line.south(), "DARK", "47.25 N 108.4 E", 30_000);
    runFeed(line.north());
    runFeed(line.south());
    assertSucceeded(
        line.south().submit(new NoticeRequest.ChangeState(dark, NoticeStatus.NONCONFORMING)));
    line.waitUntil(() -> line.findNotice(line.north(), dark).seen() != null, "telemetry arrives");
    for (String kind : List.of("reported-alert", "reported-area")) {
      line.waitUntil(
          () ->
              !line.north()
                  .encounters()
                  .encounterLog("", "", kind, false, "", 0, 1)
                  .encounters()
                  .isEmpty(),
          "the log has the kind " + kind);
    }
    return List.of(ours, block, dark);
  }

  /**
   * Requests every GET route but the event stream, with each plausible value for each parameter.
   * Returns the successful answers by their paths.
   */
  private Map<String, String> readEveryRoute(
      TwoNodes line, String token, List<String> flightAndMessageIds) throws Exception {
    List<String> ids = new ArrayList<>(flightAndMessageIds);
    ids.add("1");
    JsonNode paths = parse(get(line, token, "/openapi.json").body()).get("paths");
    Map<String, String> answers = new TreeMap<>();
    for (String template : paths.propertyNames()) {
      String route = template.substring("/line/v1".length());
      JsonNode operation = paths.get(template).get("get");
      if (operation == null || route.equals("/events")) {
        continue;
      }
      Set<String> targets = new TreeSet<>();
      for (String id : ids) {
        for (String query : queriesOf(operation, line)) {
          targets.add(route.replaceAll("\\{\\w+}", id) + query);
        }
      }
      for (String target : targets) {
        HttpResponse<String> response = get(line, token, target);
        assertThat(response.statusCode()).as("%s: %s", target, response.body()).isLessThan(500);
        if (response.statusCode() == 200) {
          answers.put(target, response.body());
        }
      }
    }
    return answers;
  }

  private static List<String> queriesOf(JsonNode operation, TwoNodes line) {
    String track = shared(line.north()).tracks().getFirst().track().id();
    Map<String, List<String>> valuesByName =
        Map.of(
            "at", List.of(line.clock.instant().toString()),
            "kind", List.of("reported-alert", "reported-area"),
            "about", List.of("track:" + track),
            "event", List.of("proximity:1"));
    List<String> queries = new ArrayList<>(List.of(""));
    for (JsonNode parameter : operation.path("parameters")) {
      String name = parameter.get("name").asString();
      boolean isFlag = parameter.at("/schema/type").asString("").equals("boolean");
      for (String value : isFlag ? List.of("true") : valuesByName.getOrDefault(name, List.of())) {
        queries.add("?" + name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8));
      }
    }
    return queries;
  }

  private String readEventsUntil(TwoNodes line, String token, String statementId) throws Exception {
    HttpRequest request = newRequest(line, token, "/events").header("Last-Event-ID", "0").build();
    try (Stream<String> events = http.send(request, BodyHandlers.ofLines()).body()) {
      String text =
          events.takeWhile(each -> !each.contains(statementId)).collect(Collectors.joining("\n"));
      assertThat(text).contains("data:");
      return text;
    }
  }

  private Map<String, String> readLayer(TwoNodes line) throws Exception {
    String url =
        assertSucceeded(line.north().submit(new LayerRequest.Create("map", true, null))).id();
    Map<String, String> files = new HashMap<>();
    for (String name : List.of(LayerApi.KML_FILE, LayerApi.GEOJSON_FILE)) {
      HttpRequest request = HttpRequest.newBuilder(URI.create(url + name)).build();
      String content = http.send(request, BodyHandlers.ofString()).body();
      assertThat(content).contains("BLOCK");
      files.put(name, content);
    }
    return files;
  }

  /** Waits until each pager has paged a reported alert, and TAK has the later STOP. */
  private static Map<String, String> awaitConnectors(
      TwoNodes line, RecordingHttpServer pagers, MailSink mail, FakeTakServer tak) {
    Map<String, String> sent = new HashMap<>();
    line.waitUntil(
        () -> {
          for (String path : PAGER_PATHS) {
            sent.put(
                "pager " + path,
                pagers.requests().stream()
                    .filter(each -> each.path().equals(path))
                    .map(each -> each.headers() + each.body())
                    .collect(Collectors.joining("\n")));
          }
          // Quoted-printable encoding ends a folded line with an equals sign.
          sent.put("mail", String.join("\n", mail.mails()).replace("=\n", ""));
          return sent.values().stream().allMatch(each -> each.contains("reported by south"));
        },
        "every pager has paged the alert");
    var _ = tak.await("b-a-o-tbl", "STOP from south");
    var _ = tak.await("u-d-f", "BLOCK");
    sent.put("tak", tak.received().toString());
    return sent;
  }

  private static Map<String, String> findLeaks(Map<String, String> outputs) {
    Map<String, String> leaks = new TreeMap<>();
    outputs.forEach((source, text) ->
        REPORTED_VALUE_PATTERN
            .matcher(text)
            .results()
            .findFirst()
            .ifPresent(match -> leaks.put(source, match.group())));
    return leaks;
  }

  /** Checks the values that reveal something about the position, but are not recognisable. */
  private static void assertDerivedValuesAreWithheld(Map<String, String> outputs) {
    JsonNode log = parse(Objects.requireNonNull(outputs.get("/encounters")));
    assertThat(log.get("encounters")).isEmpty();
    assertThat(log.get("clusters")).isEmpty();
    assertThat(log.at("/totals/alarms").asInt()).isZero();
    assertThat(parse(Objects.requireNonNull(outputs.get("/todo"))))
        .filteredOn(item -> item.get("kind").asString().equals("REPORTED_ALERT"))
        .isNotEmpty()
        .noneMatch(item -> item.hasNonNull("time"));
  }

  private HttpResponse<String> get(TwoNodes line, String token, String path) throws Exception {
    return http.send(newRequest(line, token, path).build(), BodyHandlers.ofString());
  }

  private static HttpRequest.Builder newRequest(TwoNodes line, String token, String path)
      throws IOException {
    return HttpRequest.newBuilder(URI.create(readFile(line, "api.url") + "/line/v1" + path))
        .header("Authorization", "Bearer " + token);
  }

  private static String readFile(TwoNodes line, String name) throws IOException {
    return Files.readString(line.dataFolder(NORTH).resolve(name)).strip();
  }

  private static JsonNode parse(String json) {
    return JsonMapper.shared().readTree(json);
  }
}
