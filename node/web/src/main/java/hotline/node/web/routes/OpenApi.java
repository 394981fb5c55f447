package hotline.node.web.routes;

import hotline.api.Reply;
import hotline.api.request.Operations;
import hotline.api.request.Request;
import hotline.api.request.RequestEnumParser;
import hotline.node.web.http.Json;
import hotline.node.web.http.Problem;
import hotline.node.web.http.Route;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Generates the OpenAPI 3.1 document from the routes and their record types. */
public final class OpenApi {
  private static final Pattern PATH_PARAMETER_PATTERN = Pattern.compile("\\{([a-z]+)\\}");

  /**
   * The path parameters that keep their names in the OpenAPI document. All others are published as
   * {@code id}.
   */
  private static final Set<String> PATH_PARAMETERS_PUBLISHED_BY_NAME =
      Set.of("hash", "index", "name", "number", "post", "from");

  private final Map<String, Object> schemasByName = new TreeMap<>();
  private final Set<String> visitedSchemaNames = new HashSet<>();
  private final Properties releasedSchemaNames = new Properties();

  private OpenApi() {
    try (InputStream names = OpenApi.class.getResourceAsStream("schema-names.properties")) {
      releasedSchemaNames.load(names);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static byte[] generateDocument(List<Route> routes) {
    OpenApi document = new OpenApi();
    Map<String, Map<String, Object>> paths = new TreeMap<>();
    for (Route route : routes) {
      paths
          .computeIfAbsent(Route.BASE_PATH + publishedPath(route), _ -> new TreeMap<>())
          .put(
              route.method().toLowerCase(java.util.Locale.ROOT), document.describeOperation(route));
    }
    document.schemaReference(Problem.class);
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("openapi", "3.1.0");
    all.put("jsonSchemaDialect", "https://json-schema.org/draft/2020-12/schema");
    all.put(
        "info",
        Map.of(
            "title",
            "Hotline line API",
            "version",
            "1",
            "description",
            "All operations that a node offers to its own party. Times are UTC and IDs are"
                + " lower-case hexadecimal. A refusal carries a stable code and a message that says"
                + " what to do."));
    all.put("security", List.of(Map.of("token", List.of())));
    all.put("paths", paths);
    Map<String, Object> components = new LinkedHashMap<>();
    components.put("securitySchemes", Map.of("token", Map.of("type", "http", "scheme", "bearer")));
    components.put("schemas", document.schemasByName);
    all.put("components", components);
    return OpenApiDescriptions.addDescriptionsTo(Json.write(all));
  }

  private static String publishedPath(Route route) {
    return PATH_PARAMETER_PATTERN
        .matcher(route.template())
        .replaceAll(part ->
            PATH_PARAMETERS_PUBLISHED_BY_NAME.contains(part.group(1)) ? part.group() : "{id}");
  }

  private Map<String, Object> describeOperation(Route route) {
    Map<String, Object> operation = new LinkedHashMap<>();
    operation.put("operationId", operationId(route));
    operation.put("summary", route.summary());
    List<Object> parameters = new ArrayList<>();
    PATH_PARAMETER_PATTERN
        .matcher(publishedPath(route))
        .results()
        .forEach(part -> parameters.add(describeParameter(part.group(1), "path", "string", "")));
    for (Route.Parameter query : route.parameters()) {
      parameters.add(describeParameter(query.name(), "query", query.type(), query.description()));
    }
    if (route.body() instanceof Route.Body.Json json
        && (json.type() == ApiRoutes.FlightBatch.class
            || (route.responseType() instanceof Route.ResponseType.SubmissionReply
                && IdempotentRequests.acceptsKey(json.type())))) {
      parameters.add(describeParameter(IdempotentRequests.HEADER, "header", "string", ""));
    }
    if (!parameters.isEmpty()) {
      operation.put("parameters", parameters);
    }
    switch (route.body()) {
      case Route.Body.NoBody _ -> {}
      case Route.Body.Json json ->
          operation.put(
              "requestBody",
              Map.of(
                  "required",
                  !json.optional(),
                  "content",
                  Map.of("application/json", Map.of("schema", requestBodySchema(json.type())))));
      case Route.Body.Bytes bytes ->
          operation.put(
              "requestBody",
              Map.of(
                  "required",
                  true,
                  "content",
                  Map.of(
                      bytes.mediaType(),
                      Map.of("schema", Map.of("type", "string", "format", "binary")))));
    }
    operation.put("responses", describeResponses(route.responseType()));
    return operation;
  }

  static String operationId(Route route) {
    // The suffix distinguishes the operation on a single item from that on its collection.
    String template = route.template().replaceAll("[}]$", "}/one");
    String path =
        PATH_PARAMETER_PATTERN.matcher(template).replaceAll("").replaceAll("[^a-z]+", "-");
    return (route.method().toLowerCase(java.util.Locale.ROOT) + path).replaceAll("-+$", "");
  }

  private static Map<String, Object> describeParameter(
      String name, String location, String type, String description) {
    Map<String, Object> parameter = new LinkedHashMap<>();
    parameter.put("name", name);
    parameter.put("in", location);
    parameter.put("required", location.equals("path"));
    if (!description.isEmpty()) {
      parameter.put("description", description);
    }
    parameter.put(
        "schema",
        type.equals("instant")
            ? Map.of("type", "string", "format", "date-time")
            : Map.of("type", type));
    return parameter;
  }

  private Map<String, Object> describeResponses(Route.ResponseType responseType) {
    Map<String, Object> responses = new LinkedHashMap<>();
    switch (responseType) {
      case Route.ResponseType.SingleObject one ->
          responses.put("200", jsonResponse("The answer.", schemaReference(one.type())));
      case Route.ResponseType.ObjectArray many ->
          responses.put(
              "200",
              jsonResponse(
                  "The answer.", Map.of("type", "array", "items", schemaReference(many.type()))));
      case Route.ResponseType.SubmissionReply _ -> {
        responses.put(
            "200", jsonResponse("The statement is in the record.", schemaReference(Reply.class)));
        responses.put(
            "202",
            jsonResponse(
                "The statement is signed and stored, but not yet recorded.",
                schemaReference(Reply.class)));
        responses.put(
            "409",
            problemResponse(
                "The request conflicts with a newer change. Read the current state and retry."));
        responses.put(
            "422",
            problemResponse("The rules refused the request. The code and detail give the reason."));
      }
      case Route.ResponseType.Bytes bytes ->
          responses.put(
              "200", mediaTypeResponse("The content in the given media type.", bytes.mediaType()));
      case Route.ResponseType.Events _ ->
          responses.put(
              "200",
              mediaTypeResponse(
                  "`entry` events carry the log index as id; `change` events carry the change"
                      + " counter and the size, at least once a second.",
                  "text/event-stream"));
    }
    responses.put("default", problemResponse("An error, as problem details (RFC 9457)."));
    return responses;
  }

  private Map<String, Object> problemResponse(String description) {
    return Map.of(
        "description",
        description,
        "content",
        Map.of(Problem.MEDIA_TYPE, Map.of("schema", schemaReference(Problem.class))));
  }

  private static Map<String, Object> jsonResponse(String description, Object schema) {
    return Map.of(
        "description",
        description,
        "content",
        Map.of("application/json", Map.of("schema", schema)));
  }

  private static Map<String, Object> mediaTypeResponse(String description, String mediaType) {
    return Map.of("description", description, "content", Map.of(mediaType, Map.of()));
  }

  /** Returns the schema of a request's body. */
  private Map<String, Object> requestBodySchema(Class<?> type) {
    return Operations.all().stream()
        .filter(endpoint -> endpoint.type() == type)
        .findFirst()
        .map(endpoint -> schemaReference(schemaName(type), RequestRoutes.bodyComponents(endpoint)))
        .orElseGet(() -> schemaReference(type));
  }

  private Map<String, Object> schemaReference(Class<?> type) {
    return schemaReference(
        type.isRecord() && Request.class.isAssignableFrom(type)
            ? "Whole" + schemaName(type)
            : schemaName(type),
        List.of(type.getRecordComponents()));
  }

  /** Returns a reference to a record's schema, and adds the schema to the document on first use. */
  private Map<String, Object> schemaReference(String name, List<RecordComponent> components) {
    String published = releasedSchemaNames.getProperty(name, name);
    if (visitedSchemaNames.add(name)) {
      Map<String, Object> properties = new LinkedHashMap<>();
      List<String> required = new ArrayList<>();
      for (RecordComponent component : components) {
        properties.put(
            component.getName(),
            propertySchema(component.getAnnotatedType(), name + "." + component.getName()));
        if (!component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
          required.add(component.getName());
        }
      }
      Map<String, Object> schema = new LinkedHashMap<>();
      schema.put("type", "object");
      schema.put("properties", properties);
      schema.put("required", required);
      schema.put("additionalProperties", false);
      Object previousSchema = schemasByName.put(published, schema);
      if (previousSchema != null && !previousSchema.equals(schema)) {
        throw new IllegalStateException("two different schemas are named " + published);
      }
    }
    return Map.of("$ref", "#/components/schemas/" + published);
  }

  /**
   * Returns a record's schema name. The enclosing class's name distinguishes request records from
   * views.
   */
  private static String schemaName(Class<?> type) {
    Class<?> outer = type.getEnclosingClass();
    String name = outer == null ? "" : outer.getSimpleName();
    if (name.endsWith("Request")) {
      return name.substring(0, name.length() - "Request".length())
          + type.getSimpleName()
          + "Request";
    }
    return (outer != null && outer.isRecord() ? name : "") + type.getSimpleName();
  }

  private Object propertySchema(AnnotatedType annotated, String path) {
    boolean nullable = annotated.isAnnotationPresent(Nullable.class);
    Type type = annotated.getType();
    if (type instanceof ParameterizedType) {
      AnnotatedType element =
          ((AnnotatedParameterizedType) annotated).getAnnotatedActualTypeArguments()[0];
      Map<String, Object> array = new LinkedHashMap<>();
      array.put("type", nullable ? List.of("array", "null") : "array");
      array.put("items", propertySchema(element, path + "[]"));
      return array;
    }
    Class<?> raw = (Class<?>) type;
    if (raw.isRecord()) {
      return nullable
          ? Map.of("anyOf", List.of(schemaReference(raw), Map.of("type", "null")))
          : schemaReference(raw);
    }
    Map<String, Object> simple = new LinkedHashMap<>();
    String jsonType =
        raw == boolean.class || raw == Boolean.class
            ? "boolean"
            : isIntegerType(raw) ? "integer" : "string";
    simple.put("type", nullable ? List.of(jsonType, "null") : jsonType);
    if (raw == Instant.class) {
      simple.put("format", "date-time");
    }
    if (raw.isEnum() && path.contains("Request.")) {
      // The values are listed as examples, not as an enum, because any letter case is accepted.
      simple.put("examples", RequestEnumParser.validConstants(raw));
    } else if (raw.isEnum()) {
      List<@Nullable Object> constants = new ArrayList<>(Arrays.asList(raw.getEnumConstants()));
      if (nullable) {
        constants.add(null);
      }
      simple.put("enum", constants);
    }
    return simple;
  }

  private static boolean isIntegerType(Class<?> raw) {
    return raw == int.class || raw == long.class || raw == Long.class || raw == Integer.class;
  }
}
