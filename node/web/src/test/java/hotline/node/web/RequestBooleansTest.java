package hotline.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks every boolean of every request body. One whose value false stops or withdraws something is
 * a required {@code boolean}. Any other is an optional {@code @Nullable Boolean}.
 */
@GateTest
class RequestBooleansTest {
  /** The required booleans, each with the other members that its request needs. */
  private static final List<Required> REQUIRED =
      List.of(
          new Required("host/sequencer", "running", Map.of()),
          new Required("feeds/{name}/run", "running", Map.of()),
          new Required("alerts/{number}/nuisance", "nuisance", Map.of("post", "a", "officer", "b")),
          new Required("proximity/switch", "on", Map.of("post", "a", "officer", "b")),
          new Required(
              "boundary-switches",
              "on",
              Map.of("watch", "CROSSING_SOUND", "subject", "river", "post", "a", "officer", "b")),
          new Required("keep-outs/{id}/checking", "checked", Map.of("officer", "b")),
          new Required("notices/{id}/meeting", "intended", Map.of("other", "a")),
          new Required("points/mark", "airfield", Map.of("name", "a")),
          new Required("positions/sending", "on", Map.of("party", "south")),
          new Required("positions/receiving", "on", Map.of("party", "south")),
          new Required("reviews", "stands", Map.of("wordings", List.of(), "officer", "b")),
          new Required("third-parties/{name}/reach", "can", Map.of("words", "")));

  private static final Set<String> OPTIONAL =
      Set.of(
          "import/review setAside",
          "keep-outs/{id}/change onlyIfCovering",
          "layers exact",
          "messages readsBack",
          "notices broad",
          "notices enteredLater",
          "notices estimated",
          "notices/batch broad",
          "notices/batch enteredLater",
          "notices/batch estimated",
          "notices/check broad",
          "notices/check enteredLater",
          "notices/check estimated",
          "notices/draft broad",
          "notices/draft enteredLater",
          "notices/draft estimated",
          "notices/{id}/lock level",
          "notices/{id}/lock time",
          "notices/{id}/retime followers",
          "notices/{id}/shift onlyIfClear",
          "notices/{id}/change laterLegs",
          "notices/{id}/lock stays",
          "notices/{id}/reschedule partial",
          "plan moveHeld",
          "plan moveStays",
          "plan twiceAsFar",
          "points airfield",
          "watch/{post}/take read");

  private record Required(String path, String member, Map<String, Object> otherMembers) {}

  @TempDir private Path folder;

  @Test
  void everyBooleanIsClassifiedAndPublishedAccordingly() throws Exception {
    JsonNode document;
    try (WebFixture web = new WebFixture(folder, 1)) {
      document = JsonMapper.shared().readTree(web.getWithToken("/line/v1/openapi.json").body());
    }
    List<String> required = new ArrayList<>();
    Set<String> optional = new TreeSet<>();
    for (Map.Entry<String, JsonNode> path : document.path("paths").properties()) {
      String name = path.getKey().replace("/line/v1/", "");
      for (JsonNode schema : schemasIn(path.getValue().at("/post/requestBody"), document)) {
        schema
            .path("properties")
            .forEachEntry((member, property) -> {
              if (property.path("type").toString().contains("boolean")) {
                boolean isRequired =
                    schema.path("required").toString().contains('"' + member + '"');
                (isRequired ? required : optional).add(name + " " + member);
              }
            });
      }
    }
    assertThat(required)
        .containsExactlyInAnyOrderElementsOf(
            REQUIRED.stream().map(each -> each.path() + " " + each.member()).toList());
    assertThat(optional).containsExactlyInAnyOrderElementsOf(OPTIONAL);
  }

  /** Returns the schemas to which an element refers, directly or indirectly. */
  private static List<JsonNode> schemasIn(JsonNode element, JsonNode document) {
    List<JsonNode> schemas = new ArrayList<>();
    for (String reference : element.findValuesAsString("$ref")) {
      JsonNode schema = document.at(reference.substring(1));
      schemas.add(schema);
      schemas.addAll(schemasIn(schema, document));
    }
    return schemas;
  }

  @Test
  void requiredBooleanIsRefusedIfMissingOrNullAndAcceptedIfGiven() throws Exception {
    try (WebFixture web = new WebFixture(folder, 1)) {
      for (Required each : REQUIRED) {
        String path = "/line/v1/" + each.path().replaceAll("\\{\\w+}", "1");
        ObjectNode body = JsonMapper.shared().valueToTree(each.otherMembers());
        web.fakeNode.receivedCalls.clear();
        for (JsonNode invalid : List.of(body, body.deepCopy().putNull(each.member()))) {
          HttpResponse<String> response = web.postWithToken(path, invalid.toString());
          assertThat(response.statusCode()).as("%s %s", path, invalid).isEqualTo(400);
          assertThat(response.body())
              .contains("Member " + each.member() + " is missing; give true or false.");
        }
        assertThat(web.fakeNode.receivedCalls).noneMatch(call -> call.startsWith("submit"));
        for (boolean value : new boolean[] {false, true}) {
          web.postWithToken(path, body.put(each.member(), value).toString());
          assertThat(web.fakeNode.receivedCalls)
              .anyMatch(call -> call.contains(each.member() + "=" + value));
        }
      }
    }
  }

  @Test
  void messageIsAcceptedWithoutItsOptionalBoolean() throws Exception {
    try (WebFixture web = new WebFixture(folder, 1)) {
      String body = "{\"kind\": \"STOP\", \"to\": [], \"notices\": []}";
      assertThat(web.postWithToken("/line/v1/messages", body).statusCode()).isEqualTo(200);
    }
  }
}
