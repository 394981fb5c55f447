package hotline.node.web.routes;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.web.WebFixture;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Compares the served OpenAPI document with {@code descriptions.properties}. */
class OpenApiDescriptionsTest {
  /**
   * The description of each element of the served OpenAPI document, keyed as in {@code
   * descriptions.properties}. The value is empty if the element has no description.
   */
  private static final Map<String, String> servedDescriptionsByKey = new TreeMap<>();

  @BeforeAll
  static void readServedDocument(@TempDir Path folder) throws Exception {
    JsonNode document;
    try (WebFixture web = new WebFixture(folder, 1)) {
      document = JsonMapper.shared().readTree(web.getWithToken("/line/v1/openapi.json").body());
    }
    for (JsonNode path : document.path("paths")) {
      for (JsonNode operation : path) {
        String id = operation.path("operationId").asString();
        collectDescription(id, operation);
        // A client generator skips an operation whose body has no schema.
        assertThat(operation.at("/requestBody/content"))
            .as(id)
            .allMatch(body -> body.has("schema"));
        for (JsonNode parameter : operation.path("parameters")) {
          collectDescription(id + "." + parameter.path("name").asString(), parameter);
        }
      }
    }
    for (Map.Entry<String, JsonNode> schema : document.at("/components/schemas").properties()) {
      collectDescription(schema.getKey(), schema.getValue());
      for (Map.Entry<String, JsonNode> field : schema.getValue().path("properties").properties()) {
        collectDescription(schema.getKey() + "." + field.getKey(), field.getValue());
      }
    }
  }

  private static void collectDescription(String key, JsonNode element) {
    assertThat(servedDescriptionsByKey.put(key, element.path("description").asString("")))
        .as("a second element with the key %s", key)
        .isNull();
  }

  @Test
  void everyOperationParameterSchemaAndPropertyHasADescription() {
    assertThat(servedDescriptionsByKey)
        .containsKeys("post-stop", "get-notices-one.id", "Notice", "Notice.entity");
    List<String> missing =
        servedDescriptionsByKey.entrySet().stream()
            .filter(each -> each.getValue().isBlank())
            .map(Map.Entry::getKey)
            .toList();
    assertThat(missing).as("keys to add to descriptions.properties").isEmpty();
  }

  @Test
  void everyDescriptionIsServed() throws Exception {
    Properties texts = new Properties();
    try (Reader resource =
        new InputStreamReader(
            OpenApiDescriptions.class.getResourceAsStream("descriptions.properties"),
            StandardCharsets.UTF_8)) {
      texts.load(resource);
    }
    List<String> unused =
        texts.stringPropertyNames().stream()
            .filter(key -> !texts.getProperty(key).equals(servedDescriptionsByKey.get(key)))
            .sorted()
            .toList();
    assertThat(unused).as("unused keys in descriptions.properties").isEmpty();
  }
}
