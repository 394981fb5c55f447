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
      String traffic =
          "get-alerts get-alerts-counts get-alerts-one get-boundary-switches get-conformance"
              + " get-crossings get-crossings-counts get-emergencies get-feeds get-formations"
              + " get-positions get-proximity get-proximity-exclusions get-tracks get-traffic"
              + " get-unreliable-traffic post-alerts-accept post-alerts-nuisance post-alerts-warn"
              + " post-feeds-run post-proximity-accept get-strips post-strips-release"
              + " post-strips-release-expected";
      List<String> ofLiveTraffic = List.of(traffic.split(" ", -1));
      assertThat(answered).containsAll(ofLiveTraffic);
      ofLiveTraffic.forEach(answered::remove);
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
      reached.add("unstatedTolerances");
      reached.addAll(List.of("readList", "acknowledgeItems", "findAcknowledgement"));
      reached.addAll(List.of("readSortie", "outlook", "outlookAfterChange"));
      reached.addAll(
          List.of("displayImport", "noticeDeclaredAt", "enteredFlight", "watchedAircraftOf"));
      reached.addAll(
          List.of(
              "pastSharedTraffic",
              "flightEvents",
              "readTrack",
              "sealedTrack",
              "loggedAlert",
              "readLineFile",
              "recentAlarms",
              "ownTrackIds",
              "surroundingFlights",
              "updateReply"));
      reached.addAll(
          List.of("onLine", "forFlight", "ifSuspended", "responsesTo", "departedParties"));
      // The node calls this method when it executes a TodoRequest.
      reached.add("acknowledge");
      // Only the rules of the to-do list use these methods.
      reached.addAll(
          List.of(
              "isRestoringConflicts",
              "stripsNeedingAttention",
              "broadFlightsDue",
              "nextTakeOffs",
              "noticeHeading",
              "proposalsShownOnConflicts",
              "backstopFindings"));
      // Only the pages and the signed forms use these methods.
      reached.addAll(List.of("fromMemory", "isEnrolledOfficerKey", "isBroadUnlessChosen"));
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
    assertThat(SampleRequestBodies.BY_OPERATION_ID).containsKey(operation.id());
    String body = SampleRequestBodies.BY_OPERATION_ID.getOrDefault(operation.id(), "");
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
