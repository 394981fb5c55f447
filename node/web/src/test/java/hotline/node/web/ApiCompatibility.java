package hotline.node.web;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Finds incompatible changes between two OpenAPI documents. Every request of an old client must
 * still be accepted, and every field that it reads must still exist with the same type.
 */
final class ApiCompatibility {
  private final JsonNode oldDocument;
  private final JsonNode newDocument;
  private final List<String> breakingChanges = new ArrayList<>();

  /**
   * The pairs of schemas that have already been compared. The set prevents endless recursion on
   * schemas that refer to themselves.
   */
  private final Set<String> comparedSchemaPairs = new HashSet<>();

  private ApiCompatibility(JsonNode oldDocument, JsonNode newDocument) {
    this.oldDocument = oldDocument;
    this.newDocument = newDocument;
  }

  /**
   * Returns a short description of each change in {@code newDocument} that would break a client of
   * {@code oldDocument}.
   */
  static List<String> findBreakingChanges(JsonNode oldDocument, JsonNode newDocument) {
    var comparison = new ApiCompatibility(oldDocument, newDocument);
    Map<String, JsonNode> current = operationsByMethodAndPath(newDocument);
    operationsByMethodAndPath(oldDocument)
        .forEach((name, operation) -> {
          if (current.containsKey(name)) {
            comparison.compareOperation(name, operation, current.get(name));
          } else {
            comparison.breakingChanges.add(name + " is gone");
          }
        });
    return comparison.breakingChanges;
  }

  /**
   * Returns the operations by method and path. The path includes its parameter names, because
   * generated clients use them.
   */
  private static Map<String, JsonNode> operationsByMethodAndPath(JsonNode document) {
    Map<String, JsonNode> all = new TreeMap<>();
    for (Map.Entry<String, JsonNode> path : document.get("paths").properties()) {
      for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
        all.put(method.getKey() + " " + path.getKey(), method.getValue());
      }
    }
    return all;
  }

  private void compareOperation(String name, JsonNode oldElement, JsonNode current) {
    if (!oldElement.path("operationId").equals(current.path("operationId"))) {
      breakingChanges.add(name + " has another operationId");
    }
    Map<String, JsonNode> currentParameters = queryParameters(current);
    queryParameters(oldElement)
        .forEach((parameter, schema) -> {
          if (currentParameters.containsKey(parameter)) {
            compareSchema(name + "?" + parameter, schema, currentParameters.get(parameter), true);
          } else {
            breakingChanges.add(name + "?" + parameter + " is gone");
          }
        });
    if (current.at("/requestBody/required").asBoolean(false)
        && !oldElement.at("/requestBody/required").asBoolean(false)) {
      breakingChanges.add(name + " newly requires a body");
    }
    compareContent(
        name + " request", oldElement.path("requestBody"), current.path("requestBody"), true);
    for (Map.Entry<String, JsonNode> response : oldElement.get("responses").properties()) {
      compareContent(
          name + " " + response.getKey(),
          response.getValue(),
          current.get("responses").path(response.getKey()),
          false);
    }
  }

  private static Map<String, JsonNode> queryParameters(JsonNode operation) {
    Map<String, JsonNode> parameters = new TreeMap<>();
    for (JsonNode each : operation.path("parameters")) {
      if (each.get("in").asString().equals("query")) {
        parameters.put(each.get("name").asString(), each.get("schema"));
      }
    }
    return parameters;
  }

  private void compareContent(
      String name, JsonNode oldElement, JsonNode current, boolean isRequest) {
    for (Map.Entry<String, JsonNode> type : oldElement.path("content").properties()) {
      JsonNode counterpart = current.path("content").path(type.getKey());
      if (counterpart.isMissingNode()) {
        breakingChanges.add(name + " as " + type.getKey() + " is gone");
      } else if (type.getValue().has("schema")
          || !counterpart.at("/schema/format").asString("").equals("binary")) {
        // A body without a schema and a binary string both mean arbitrary bytes.
        compareSchema(name, type.getValue().path("schema"), counterpart.path("schema"), isRequest);
      }
    }
  }

  /**
   * Compares the old and new schemas of one element of the API, and collects the breaking changes.
   * {@code isRequest} is true if the element is part of a request, and false if it is part of a
   * response.
   */
  private void compareSchema(
      String location, JsonNode oldElement, JsonNode current, boolean isRequest) {
    ResolvedSchema oldForm = ResolvedSchema.of(oldElement, oldDocument);
    ResolvedSchema newForm = ResolvedSchema.of(current, newDocument);
    if (!oldForm.types().equals(newForm.types())) {
      breakingChanges.add(location + " was " + oldForm.types() + " and is " + newForm.types());
      return;
    }
    if (!oldForm.name().equals(newForm.name())) {
      breakingChanges.add(oldForm.name() + " is renamed to " + newForm.name());
    }
    if (isRequest
        ? oldForm.mayBeNull() && !newForm.mayBeNull()
        : newForm.mayBeNull() && !oldForm.mayBeNull()) {
      breakingChanges.add(location + (isRequest ? " may no longer be null" : " may newly be null"));
    }
    if (!newForm.enumValues().containsAll(oldForm.enumValues())
        && !(isRequest && newForm.enumValues().isEmpty())) {
      breakingChanges.add(
          location
              + " was one of "
              + oldForm.enumValues()
              + " and is one of "
              + newForm.enumValues());
    }
    if (oldForm.name().isEmpty()
        || comparedSchemaPairs.add(isRequest + oldForm.name() + " " + newForm.name())) {
      compareFields(
          oldForm.name().isEmpty() ? location : oldForm.name(),
          oldForm.schema(),
          newForm.schema(),
          isRequest);
    }
  }

  private void compareFields(
      String location, JsonNode oldElement, JsonNode current, boolean isRequest) {
    if (oldElement.has("items")) {
      compareSchema(location + "[]", oldElement.get("items"), current.path("items"), isRequest);
    }
    JsonNode oldProperties = oldElement.path("properties");
    for (Map.Entry<String, JsonNode> field : oldProperties.properties()) {
      JsonNode counterpart = current.path("properties").path(field.getKey());
      if (counterpart.isMissingNode()) {
        breakingChanges.add(location + "." + field.getKey() + " is gone");
      } else {
        compareSchema(location + "." + field.getKey(), field.getValue(), counterpart, isRequest);
      }
    }
    for (JsonNode field : current.path("required")) {
      if (isRequest && !oldProperties.has(field.asString())) {
        breakingChanges.add(location + "." + field.asString() + " is newly required");
      }
    }
  }

  /**
   * A schema with its reference resolved.
   *
   * @param name the name of the component, or empty for an inline schema
   * @param types the types other than null, and the format of a string
   * @param enumValues the allowed values of an enum, or empty if any value is allowed
   */
  private record ResolvedSchema(
      String name, JsonNode schema, Set<String> types, boolean mayBeNull, Set<String> enumValues) {
    static ResolvedSchema of(JsonNode schemaOrReference, JsonNode document) {
      JsonNode schema =
          schemaOrReference.has("anyOf")
              ? schemaOrReference.get("anyOf").get(0)
              : schemaOrReference;
      String name = schema.path("$ref").asString("").replaceFirst(".*/", "");
      if (!name.isEmpty()) {
        schema = document.at("/components/schemas/" + name);
      }
      Set<String> types = stringValues(schema.path("type"));
      boolean mayBeNull = types.remove("null") || schemaOrReference.has("anyOf");
      types.addAll(stringValues(schema.path("format")));
      return new ResolvedSchema(name, schema, types, mayBeNull, stringValues(schema.path("enum")));
    }

    private static Set<String> stringValues(JsonNode node) {
      Set<String> texts = new TreeSet<>();
      (node.isArray() ? node.valueStream() : Stream.of(node))
          .filter(JsonNode::isString)
          .forEach(each -> texts.add(each.asString()));
      return texts;
    }
  }
}
