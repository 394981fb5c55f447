package hotline.api.request;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The table of all API operations, built once from the records that implement {@link Request}. */
public final class Operations {
  private static final Pattern PATH_VARIABLE = Pattern.compile("\\{([A-Za-z]+)\\}");
  private static final List<Endpoint> EXPANDED_ENDPOINTS = new ArrayList<>();

  /**
   * The endpoints with their path templates exactly as annotated. A variable of an enum type, such
   * as {@code verb}, is not expanded to one path for each constant.
   */
  private static final List<Endpoint> DECLARED_ENDPOINTS = new ArrayList<>();

  static {
    addEndpointsOfSubtypes(Request.class);
  }

  private Operations() {}

  /**
   * One URL path at which a request can be submitted.
   *
   * @param path the path template relative to {@code /line/v1}, with the names of request fields in
   *     braces
   * @param fixed the enum fields whose values appear literally in the path, with those values
   */
  public record Endpoint(
      Class<? extends Request> type, Operation operation, String path, Map<String, String> fixed) {

    /** Returns whether the request field with the given name is sent as part of the URL path. */
    public boolean isInPath(String component) {
      return fixed.containsKey(component) || path.contains("{" + component + "}");
    }
  }

  /** The endpoint that matches a path, and the values of its path variables. */
  public record Match(Endpoint way, Map<String, String> parts) {}

  /** Returns all endpoints, in the order in which the requests are declared. */
  public static List<Endpoint> all() {
    return List.copyOf(EXPANDED_ENDPOINTS);
  }

  /** Returns the endpoint that matches a path relative to {@code /line/v1} or {@code /act}. */
  public static Optional<Match> findMatch(List<String> segments) {
    return DECLARED_ENDPOINTS.stream()
        .flatMap(endpoint ->
            PathTemplate.match(endpoint.path(), segments)
                .map(pathVariables -> new Match(endpoint, pathVariables))
                .stream())
        .findFirst();
  }

  /** Returns the value of one field of a request record, by reflection. */
  public static Object componentValue(Record request, RecordComponent component) {
    try {
      return component.getAccessor().invoke(request);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot read a request's component by reflection", e);
    }
  }

  private static void addEndpointsOfSubtypes(Class<?> type) {
    for (Class<?> each : type.getPermittedSubclasses()) {
      if (each.isInterface()) {
        addEndpointsOfSubtypes(each);
      } else {
        addEndpoints(each.asSubclass(Request.class));
      }
    }
  }

  private static void addEndpoints(Class<? extends Request> type) {
    Operation operation = type.getAnnotation(Operation.class);
    if (operation == null) {
      throw new IllegalStateException(type.getName() + " needs an @Operation annotation");
    }
    for (String path : operation.path()) {
      DECLARED_ENDPOINTS.add(new Endpoint(type, operation, path, Map.of()));
      RecordComponent verb =
          Arrays.stream(type.getRecordComponents())
              .filter(each -> each.getType().isEnum() && path.contains("{" + each.getName() + "}"))
              .findFirst()
              .orElse(null);
      if (verb == null) {
        EXPANDED_ENDPOINTS.add(new Endpoint(type, operation, path, Map.of()));
        continue;
      }
      for (Object constant : verb.getType().getEnumConstants()) {
        String text = constant.toString();
        EXPANDED_ENDPOINTS.add(
            new Endpoint(
                type,
                operation,
                path.replace("{" + verb.getName() + "}", text.toLowerCase(Locale.ROOT)),
                Map.of(verb.getName(), text)));
      }
    }
  }

  /**
   * Returns a request's path relative to {@code /line/v1}, with each variable encoded by {@code
   * encoder}.
   */
  public static String pathOf(Request request, java.util.function.UnaryOperator<String> encoder) {
    Operation operation = request.getClass().getAnnotation(Operation.class);
    Map<String, String> values = new HashMap<>();
    for (RecordComponent each : request.getClass().getRecordComponents()) {
      if (operation.path()[0].contains("{" + each.getName() + "}")) {
        String text = String.valueOf(componentValue((Record) request, each));
        values.put(each.getName(), each.getType().isEnum() ? text.toLowerCase(Locale.ROOT) : text);
      }
    }
    // Requests with two paths accept either an incident or a case. Use the second path, under
    // /cases, if the reference is that of a case.
    boolean isCase = values.getOrDefault("file", "").startsWith("K-");
    String path = operation.path()[isCase ? operation.path().length - 1 : 0];
    return PATH_VARIABLE
        .matcher(path)
        .replaceAll(found ->
            java.util.regex.Matcher.quoteReplacement(
                encoder.apply(values.getOrDefault(found.group(1), ""))));
  }
}
