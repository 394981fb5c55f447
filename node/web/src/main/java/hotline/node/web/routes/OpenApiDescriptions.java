package hotline.node.web.routes;

import hotline.text.json.JsonMappers;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Properties;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Adds the texts of {@code descriptions.properties} to the OpenAPI document. The keys use published
 * names, so moving or renaming a Java record does not affect them.
 *
 * <p>An element without a text is left unchanged, so a missing text never prevents the node from
 * serving the document. {@code OpenApiDescriptionsTest} reports missing and unused texts.
 */
final class OpenApiDescriptions {
  private final Properties descriptionsByKey = new Properties();

  private OpenApiDescriptions() {
    try (Reader resource =
        new InputStreamReader(
            OpenApiDescriptions.class.getResourceAsStream("descriptions.properties"),
            StandardCharsets.UTF_8)) {
      descriptionsByKey.load(resource);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the descriptions of the API", e);
    }
  }

  /**
   * Returns a copy of the OpenAPI document in which descriptions have been added to the operations,
   * parameters, schemas and properties.
   */
  static byte[] addDescriptionsTo(byte[] json) {
    OpenApiDescriptions descriptions = new OpenApiDescriptions();
    JsonNode document = JsonMappers.shared().readTree(json);
    for (JsonNode path : document.path("paths")) {
      path.forEach(descriptions::addOperationDescriptions);
    }
    document.at("/components/schemas").forEachEntry(descriptions::addSchemaDescriptions);
    return JsonMappers.shared().writeValueAsBytes(document);
  }

  private void addOperationDescriptions(JsonNode operation) {
    String id = operation.path("operationId").asString();
    addDescription(id, operation);
    for (JsonNode parameter : operation.path("parameters")) {
      addDescription(id + "." + parameter.path("name").asString(), parameter);
    }
  }

  private void addSchemaDescriptions(String name, JsonNode schema) {
    addDescription(name, schema);
    for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
      addDescription(name + "." + property.getKey(), property.getValue());
    }
  }

  private void addDescription(String key, JsonNode element) {
    String text = descriptionsByKey.getProperty(key);
    if (text != null) {
      ((ObjectNode) element).put("description", text);
    }
  }
}
