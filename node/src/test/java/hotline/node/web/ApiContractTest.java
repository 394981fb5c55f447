package hotline.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.dialect.Dialects;
import hotline.api.Reply;
import hotline.api.query.Features;
import hotline.api.query.LineApi;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.lang.reflect.Method;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests that the OpenAPI document describes exactly the node's operations, and that randomly
 * generated responses match its schemas.
 */
@GateTest
class ApiContractTest {
  private static final String DOCUMENT_URI = "https://line.test/openapi.json";

  /** A request body for every POST operation, with nulls where they are allowed. */
  private static final Map<String, String> REQUEST_BODIES =
      Map.ofEntries(
          Map.entry(
              "post-notices",
              """
              {"entity": null, "category": "patrol", "label": "DLH4YK", "answers": null, "volumes": [
                {"outline": ["N 47 0 E 8 0"], "radius": "5 NM", "floor": "FL100", "ceiling": "FL120",
                 "start": "+20min", "end": "+40min", "path": null}]}\
              """),
          Map.entry(
              "post-notices-draft",
              """
              {"entity": null, "category": "patrol", "label": null, "answers": null, "volumes": [
                {"outline": ["N 47 0 E 8 0"], "radius": "5 NM", "floor": "FL100", "ceiling": "FL120",
                 "start": "+20min", "end": "+40min", "path": null}]}\
              """),
          Map.entry(
              "post-notices-check",
              """
              {"category": "patrol", "route": {"points": ["N 47 0 E 8 0", "N 46 0 E 7 0"],
                "level": "FL200", "start": "+20min", "speed": "250 kt"}}\
              """),
          Map.entry("post-notices-batch", "{\"flights\": [{\"category\": \"patrol\"}]}"),
          Map.entry("post-notices-shift", "{\"verticalFeet\": 500}"),
          Map.entry("post-notices-find-shift", ""),
          Map.entry("post-notices-find-moves", ""),
          Map.entry("post-notices-lock", "{\"level\": true}"),
          Map.entry("post-plan", "{\"twiceAsFar\": true}"),
          Map.entry("post-plan-apply", "{\"notices\": [\"N-23456\"]}"),
          Map.entry("post-plan-unable", ""),
          Map.entry("post-undeclared-flights-accept", ""),
          Map.entry("post-pilot-instructions-confirm", "{\"ids\": [\"00.2\"]}"),
          Map.entry("post-notices-state", "{\"state\": \"ENDED\"}"),
          Map.entry(
              "post-disputes", "{\"entity\": \"00\", \"ground\": \"OTHER\", \"reason\": \"x\"}"),
          Map.entry(
              "post-messages",
              """
              {"kind": "TEXT", "to": ["south"], "text": "hello", "language": "en", "position": null,
               "floor": null, "ceiling": null, "notices": [], "replyWithinSeconds": 60,
               "passed": "14:02Z"}\
              """),
          Map.entry("post-messages-displayed", "{\"post\": \"ops\"}"),
          Map.entry(
              "post-floods-accept", "{\"through\": 1, \"post\": \"ops\", \"officer\": \"o\"}"),
          Map.entry("post-messages-accept", "{\"post\": \"ops\", \"officer\": \"M. Okafor\"}"),
          Map.entry("post-messages-answer", "{\"word\": \"WILCO\", \"text\": null}"),
          Map.entry("post-calls", "{\"party\": \"south\", \"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry("post-calls-answer", "{\"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry("post-calls-decline", ""),
          Map.entry("post-calls-hang-up", ""),
          Map.entry("post-calls-summaries", "{\"text\": \"t\"}"),
          Map.entry("post-calls-attach", "{\"incident\": \"I-KQWM\"}"),
          Map.entry("post-stop", ""),
          Map.entry("post-messages-lift", ""),
 Map.entry("post-messages-details", "{\"text\": \"t\"}"),
 Map.entry("post-keep-out", "{\"volume\": {\"outline\": [\"Bern to Chur\"]}}"),
 Map.entry("post-keep-out-preview", "{\"volume\": {\"outline\": [\"Bern to Chur\"]}}"),
 Map.entry("post-keep-outs-change", "{\"volume\": {\"outline\": [\"Bern to Chur\"]}}"),
 Map.entry("post-keep-outs-checking", "{\"checked\": false, \"officer\": \"o\"}"),
          Map.entry("post-watch-take", "{\"officer\": \"M. Okafor\"}"),
          Map.entry("post-watch-handover", "{\"toOfficer\": \"B\", \"openItems\": [\"00\"]}"),
          Map.entry("post-watch-sounding", ""),
          Map.entry(
              "post-status",
              """
              {"state": "SUSPENDED", "effective": null, "words": "why", "condition":
                {"words": "only", "rules": [{"category": "rescue", "zone": null}]}}\
              """),
          Map.entry(
              "post-offers", "{\"condition\": null, \"words\": \"w\", \"lapsesInSeconds\": 60}"),
          Map.entry("post-offers-accept", ""),
          Map.entry("post-offers-refuse", "{\"reason\": \"no\"}"),
          Map.entry("post-offers-withdraw", "{}"),
          Map.entry("post-terms", "terms"),
          Map.entry("post-terms-sheet-check", "{\"after\": null, \"hash\": null, \"clauses\": []}"),
          Map.entry(
              "post-terms-sheet",
              """
              {"after": null, "hash": null, "clauses": [{"name": "reply-by", "values": ["2 min"]}]}\
              """),
          Map.entry("post-keys", "statement"),
          Map.entry("post-keys-requests", "{\"officer\": \"Anna\", \"key\": \"0188\"}"),
          Map.entry(
              "post-reviews", "{\"wordings\": [\"00\"], \"stands\": true, \"officer\": \"Anna\"}"),
          Map.entry("post-rules-propose", ""),
          Map.entry("post-terms-sign", ""),
          Map.entry("post-terms-refuse", "{\"reason\": \"no\", \"scope\": \"the area\"}"),
          Map.entry("post-terms-withdraw", ""),
          Map.entry("post-terms-begin", "{}"),
          Map.entry(
              "post-breaches",
              """
              {"party": "south", "clause": null, "notice": "N-23456", "track": null, "from": "1200Z",
               "to": "1230Z", "position": null, "floor": null, "ceiling": null, "zone": null,
               "words": "w"}\
              """),
          Map.entry(
              "post-breaches-answer",
              "{\"word\": \"NEEDS_TIME\", \"until\": \"+2h\", \"text\": null}"),
          Map.entry("post-breaches-follow-up", "{\"step\": \"COMMENT\", \"words\": \"w\"}"),
          Map.entry(
              "post-incidents",
              """
              {"title": "t", "from": "1200Z", "to": "1230Z", "position": null, "floor": null,
               "ceiling": null, "words": "w", "refers": ["00"]}\
              """),
          Map.entry("post-incidents-account", "{\"words\": \"w\"}"),
          Map.entry("post-incidents-from", "{\"alert\": 1, \"message\": null}"),
          Map.entry("post-waiting-items-seen", ""),
          Map.entry("post-warnings-close", ""),
          Map.entry(
              "post-incidents-disclosures",
              "{\"notice\": \"N-23456\", \"version\": 1, \"item\": 0, \"evidence\": null}"),
          Map.entry("post-incidents-attach", "{\"item\": \"00\"}"),
          Map.entry("post-incidents-exchanges", "{\"notice\": \"N-23456\", \"exchange\": null}"),
          Map.entry("post-incidents-facts", "{\"words\": \"w\", \"refers\": []}"),
          Map.entry("post-incidents-close", "{\"words\": \"\", \"seat\": null}"),
          Map.entry("post-incidents-reopen", "{\"words\": \"w\"}"),
          Map.entry("post-cases-close", "{\"words\": \"w\", \"seat\": \"chair\"}"),
          Map.entry("post-cases-reopen", "{\"words\": \"w\", \"seat\": \"chair\"}"),
          Map.entry("post-incidents-findings", "{\"words\": \"w\", \"refers\": [\"00\"]}"),
          Map.entry(
              "post-incidents-dues", "{\"party\": \"south\", \"words\": \"w\", \"due\": \"+2h\"}"),
          Map.entry(
              "post-evidence",
              """
              {"sort": "TRACK", "title": "t", "sha256": "00", "bytes": 9, "from": null, "to": null,
               "incident": null}\
              """),
          Map.entry("post-evidence-bytes", "bytes"),
          Map.entry("post-stick", "file"),
          Map.entry("post-import", "file"),
          Map.entry("post-import-review", "{\"file\": \"00\"}"),
          Map.entry("post-import-declare", "{\"file\": \"00\", \"keys\": [\"k\"]}"),
          Map.entry(
              "post-claims",
              "{\"words\": \"w\", \"from\": \"+1h\", \"to\": \"+2h\", \"narrows\": null}"),
          Map.entry("post-items-assess", "{\"word\": \"DISPUTES\", \"reason\": \"r\"}"),
          Map.entry("post-items-agree", "{\"dissent\": null, \"seat\": \"chair\"}"),
          Map.entry("post-items-veto", "{\"scope\": \"s\", \"reason\": \"r\", \"seat\": null}"),
          Map.entry("post-items-retract", "{\"reason\": \"r\"}"),
          Map.entry("post-dues-done", "{\"words\": \"w\"}"),
          Map.entry(
              "post-cases",
              "{\"title\": \"t\", \"agenda\": [\"a\"], \"refers\": [], \"seat\": \"chair\"}"),
          Map.entry("post-cases-positions", "{\"item\": 1, \"words\": \"w\", \"seat\": \"chair\"}"),
          Map.entry(
              "post-cases-proposals",
              "{\"words\": \"w\", \"narrows\": \"00\", \"seat\": \"chair\"}"),
          Map.entry(
              "post-cases-minutes", "{\"words\": \"w\", \"next\": null, \"seat\": \"chair\"}"),
          Map.entry("post-cases-facts", "{\"words\": \"w\", \"refers\": []}"),
          Map.entry(
              "post-cases-dues", "{\"party\": \"south\", \"words\": \"w\", \"due\": \"+2h\"}"),
          Map.entry("post-messages-hand-off", "{\"file\": null, \"words\": \"w\"}"),
          Map.entry("post-third-parties-reach", "{\"can\": true, \"words\": \"w\"}"),
          Map.entry(
              "post-relays",
              "{\"message\": \"00\", \"to\": \"aid\", \"state\": \"HANDED_ON\", \"words\": \"w\"}"),
          Map.entry(
              "post-alerts-accept", "{\"numbers\": [1], \"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry(
              "post-todo-acknowledge",
              "{\"items\": [\"a:\"], \"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry(
              "post-alerts-nuisance", "{\"nuisance\": true, \"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry("post-alerts-warn", "{\"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry("post-proximity-accept", "{\"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry(
              "post-proximity-switch",
              "{\"category\": \"c\", \"on\": false, \"post\": \"p\", \"officer\": \"o\"}"),
          Map.entry("post-positions-sending", "{\"party\": \"south\", \"on\": false}"),
          Map.entry("post-positions-receiving", "{\"party\": \"south\", \"on\": false}"),
          Map.entry("post-connectors-test", ""),
          Map.entry("post-layers", "{\"name\": \"gis\", \"exact\": true, \"officer\": \"o\"}"),
          Map.entry("post-layers-revoke", ""),
          Map.entry("post-feeds-run", "{\"running\": true}"),
          Map.entry(
              "post-notices-flown-by",
              "{\"callsign\": \"SWR12AB\", \"address\": null, \"squawk\": null, \"track\": null}"),
          Map.entry("post-host-sequencer", "{\"running\": false}"),
          Map.entry("post-tickets", ""));

  @TempDir Path folder;

  @Test
  void everyResponseMatchesItsSchema() throws Exception {
    Map<JsonNode, SchemaRegistry> registries = new HashMap<>();
    for (long seed : Chance.seeds().limit(8).toArray()) {
      try (WebFixture web = new WebFixture(Files.createTempDirectory(folder, "s"), seed)) {
        JsonNode document =
            JsonMapper.shared().readTree(web.getWithToken("/line/v1/openapi.json").body());
        SchemaRegistry registry =
            registries.computeIfAbsent(document, ApiContractTest::createSchemaRegistry);
        for (Operation operation : operations(document)) {
          for (int i = 0; i < 3; i++) {
            assertResponseMatchesSchema(web, registry, operation, i == 2);
          }
        }
      }
    }
  }

  private static void assertResponseMatchesSchema(
      WebFixture web, SchemaRegistry registry, Operation operation, boolean queriesPastInstant)
      throws Exception {
    HttpResponse<String> response = callOperation(web, operation, queriesPastInstant);
    assertThat(response.statusCode()).as(operation.id()).isIn(200, 202, 404);
    JsonNode content = operation.node().at("/responses/" + response.statusCode() + "/content");
    if (response.statusCode() == 404) {
      content = operation.node().at("/responses/default/content");
    }
    String type = response.headers().firstValue("Content-Type").orElseThrow().replaceAll(";.*", "");
    assertThat(content.has(type)).as("%s answers %s", operation.id(), type).isTrue();
    if (type.endsWith("json")) {
      String pointer = "#" + operation.responsePointer(response.statusCode(), type);
      Schema schema = registry.getSchema(SchemaLocation.of(DOCUMENT_URI + pointer));
      assertThat(schema.validate(response.body(), InputFormat.JSON))
          .as("%s: %s", operation.id(), response.body())
          .isEmpty();
      assertThat(schema.validate("{\"surprise\": 1}", InputFormat.JSON)).isNotEmpty();
    }
  }

  @Test
  void onlyUrgentOperationsWorkWhileRecordIsUnavailable() throws Exception {
    try (WebFixture web = new WebFixture(folder, 1)) {
      JsonNode document =
          JsonMapper.shared().readTree(web.getWithToken("/line/v1/openapi.json").body());
      web.fakeNode.recordUnavailable = true;
      Set<String> answered = new TreeSet<>();
      for (Operation operation : operations(document)) {
        if (callOperation(web, operation, false).statusCode() != 503) {
          answered.add(operation.id());
        }
      }
      assertThat(answered.stream().filter(each -> each.contains("calls")))
          .containsExactly(
              "get-calls",
              "get-calls-audio",
              "get-calls-one",
              "get-calls-proof",
              "get-calls-proof-package",
              "get-calls-reception",
              "get-current-calls",
              "post-calls",
              "post-calls-answer",
              "post-calls-decline",
              "post-calls-hang-up");
      answered.removeIf(each -> each.contains("calls"));
      assertThat(String.join(" ", answered))
          .isEqualTo(
              "get-alarms get-connectors get-floods-one get-health get-keep-outs get-messages"
                  + " get-messages-one get-metrics get-open-items get-open-messages get-todo"
                  + " post-floods-accept post-keep-out post-keep-out-preview post-keep-outs-change"
                  + " post-keep-outs-checking post-messages post-messages-accept"
                  + " post-messages-answer post-messages-details post-messages-displayed"
                  + " post-messages-lift post-stop post-tickets post-todo-acknowledge");
    }
  }

  @Test
  void everyMethodOfTheLineApiIsReachableOverHttp() throws Exception {
    try (WebFixture web = new WebFixture(folder, 1)) {
      JsonNode document =
          JsonMapper.shared().readTree(web.getWithToken("/line/v1/openapi.json").body());
      Set<String> reached = new TreeSet<>();
      for (Operation operation : operations(document)) {
        web.fakeNode.receivedCalls.clear();
        callOperation(web, operation, operation.id().startsWith("get-past"));
        web.fakeNode.receivedCalls.forEach(call -> reached.add(call.replaceAll("\\[.*", "")));
      }
      reached.addAll(List.of("awaitChange", "urgentOnly", "fieldReader", "declareOnce"));
      reached.add("declareAllOnce");
      // A WebSocket, which the OpenAPI document cannot describe, reaches this method.
      reached.add("joinCall");
      // Only the pages and the pagers, which run in the node, use these methods.
      reached.addAll(List.of("readList", "acknowledgeItems", "findAcknowledgement"));
      reached.addAll(List.of("displayImport", "noticeDeclaredAt", "enteredFlight"));
      reached.add("pastSharedTraffic");
      // The node calls this method when it executes a TodoRequest.
      reached.add("acknowledge");
      // Only the rules of the to-do list use this method.
      reached.add("isRestoringConflicts");
      Set<String> all =
          Stream.concat(
                  Stream.of(LineApi.class),
                  Features.findFeatureAccessors(LineApi.class).stream().map(Method::getReturnType))
              .flatMap(type -> Stream.of(type.getMethods()))
              .filter(method -> !Features.isFeatureAccessor(method))
              .map(Method::getName)
              .collect(Collectors.toSet());
      assertThat(reached).containsExactlyInAnyOrderElementsOf(all);
    }
  }

  @Test
  void requestFieldsReachTheNodeUnchanged() throws Exception {
    try (WebFixture web = new WebFixture(folder, 1)) {
      web.postWithToken("/line/v1/stop", "");
      assertThat(web.fakeNode.receivedCalls)
          .last()
          .isEqualTo(
              "submit[Stop[to=null, text=null, language=null, position=null, floor=null,"
                  + " ceiling=null, notices=null, replyWithinSeconds=null]]");
      web.postWithToken(
          "/line/v1/messages/ab/answer",
          "{\"word\": \"UNABLE\", \"text\": \"a \\\"b\\\" \\u202e\"}");
      assertThat(web.fakeNode.receivedCalls)
          .last()
          .isEqualTo("submit[Answer[message=ab, word=UNABLE, text=a \"b\" \u202e, version=null]]");
    }
  }

  @Test
  void enumValuesAreCaseInsensitiveAndInvalidOnesAreRefused() throws Exception {
    try (WebFixture web = new WebFixture(folder, 1)) {
      web.postWithToken(
          "/line/v1/messages", "{\"kind\": \"line-check\", \"to\": [], \"notices\": []}");
      assertThat(web.fakeNode.receivedCalls.getLast()).contains("kind=LINE-CHECK");
      String path = "/line/v1/notices/ab/state";
      assertThat(web.postWithToken(path, "{\"state\": \"accepted\"}").body())
          .contains("422", "unknown-state", "ACTIVATED, NONCONFORMING");
      assertThat(web.postWithToken(path, "{\"state\": 1}").statusCode()).isEqualTo(400);
    }
  }

  @Test
  void refusalsCarryCodeAndMessage() throws Exception {
    try (WebFixture web = new WebFixture(folder, 1)) {
      web.fakeNode.cannedReply =
          Reply.refused("zone-unknown", "There is no zone z; choose one of the terms.");
      HttpResponse<String> refused = web.postWithToken("/line/v1/stop", "{}");
      assertThat(refused.statusCode()).isEqualTo(422);
      assertThat(refused.headers().firstValue("Content-Type")).contains("application/problem+json");
      assertThat(refused.body())
          .contains("\"code\":\"zone-unknown\"", "There is no zone z; choose one of the terms.");
      web.fakeNode.cannedReply = new Reply(false, Reply.State.REFUSED, "stale", "Again.", "ab", 9L);
      HttpResponse<String> stale = web.postWithToken("/line/v1/stop", "{}");
      assertThat(stale.statusCode()).isEqualTo(409);
      assertThat(stale.body()).contains("\"id\":\"ab\"", "\"index\":9");
      web.fakeNode.cannedReply = new Reply(true, Reply.State.QUEUED, "ok", "Kept.", "ab", null);
      assertThat(web.postWithToken("/line/v1/stop", "{}").statusCode()).isEqualTo(202);
    }
  }

  @Test
  void tokenFileIsOwnerOnly() throws Exception {
    try (WebFixture web = new WebFixture(folder, 1)) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(web.tokenFile)))
          .isEqualTo("rw-------");
      assertThat(web.bearerHeader()).hasSizeGreaterThan(40);
    }
  }

  private record Operation(String id, String method, String path, JsonNode node, String pointer) {
    String responsePointer(int status, String type) {
      String response = status == 404 ? "default" : Integer.toString(status);
      return pointer + "/responses/" + response + "/content/" + type.replace("/", "~1") + "/schema";
    }
  }

  private static List<Operation> operations(JsonNode document) {
    List<Operation> all = new ArrayList<>();
    for (String path : document.get("paths").propertyNames()) {
      for (String method : document.at("/paths/" + path.replace("/", "~1")).propertyNames()) {
        String pointer = "/paths/" + path.replace("/", "~1") + "/" + method;
        JsonNode node = document.at(pointer);
        if (!path.endsWith("/events")) {
          all.add(new Operation(node.get("operationId").asString(), method, path, node, pointer));
        }
      }
    }
    assertThat(all).hasSizeGreaterThan(30);
    assertThat(all.stream().map(Operation::id).distinct()).hasSameSizeAs(all);
    return all;
  }

  /**
   * Calls an operation. If {@code queriesPastInstant} is true and the operation has an {@code at}
   * parameter, queries a past instant.
   */
  private static HttpResponse<String> callOperation(
      WebFixture web, Operation operation, boolean queriesPastInstant) throws Exception {
    String path =
        operation.path().replaceAll("\\{(index|number)\\}", "3").replaceAll("\\{[a-z]+\\}", "00ab");
    if (operation.method().equals("get")) {
      boolean hasAtParameter = operation.node().path("parameters").toString().contains("\"at\"");
      boolean queryPast =
          hasAtParameter && (queriesPastInstant || operation.id().startsWith("get-past"));
      return web.getWithToken(queryPast ? path + "?at=2026-11-22T19:04:05Z" : path);
    }
    assertThat(REQUEST_BODIES).containsKey(operation.id());
    String body = REQUEST_BODIES.getOrDefault(operation.id(), "");
    for (String type :
        List.of("application/cbor", "application/cose", "application/octet-stream")) {
      if (operation.node().at("/requestBody/content").has(type)) {
        return web.send(
            HttpRequest.newBuilder(web.uri(path))
                .header("Authorization", web.bearerHeader())
                .header("Content-Type", type)
                .POST(BodyPublishers.ofString(body)));
      }
    }
    return web.postWithToken(path, body);
  }

  private static SchemaRegistry createSchemaRegistry(JsonNode document) {
    return SchemaRegistry.withDialect(
        Dialects.getOpenApi31(),
        builder -> builder.schemas(Map.of(DOCUMENT_URI, document.toString())));
  }
}
