package hotline.node.web.http;

import hotline.api.RecordUnavailableException;
import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.auth.Visitor;
import hotline.api.input.TypedInput;
import hotline.api.query.LineApi;
import hotline.text.BadInput;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * One operation of {@code /line/v1}, used both for dispatch and for the OpenAPI document.
 *
 * @param template the path below {@code /line/v1}, with parameters in braces
 * @param body the type of the request's body
 * @param responseType the type of a successful response
 */
public record Route(
    String method,
    String template,
    String summary,
    List<Parameter> parameters,
    Body body,
    ResponseType responseType,
    Handler handler) {
  public static final String BASE_PATH = "/line/v1";

  /**
   * A query parameter of a route. Its {@code type} is {@code boolean}, {@code integer}, {@code
   * instant} or {@code string}.
   */
  public record Parameter(String name, String type, String description) {}

  /** The kind of request body that a route accepts. */
  public sealed interface Body {
    /** The route takes no request body, and ignores one that is sent anyway. */
    record NoBody() implements Body {}

    /**
     * The request body is a JSON object. If {@code optional} is true, an empty body is treated as
     * an empty object.
     */
    record Json(Class<? extends Record> type, boolean optional) implements Body {}

    /** The request body consists of raw bytes of the given media type. */
    record Bytes(String mediaType, int maxBytes) implements Body {}
  }

  /** The kind of body that a route returns in a successful response. */
  public sealed interface ResponseType {
    /** The response is a single JSON object of the given type. */
    record SingleObject(Class<? extends Record> type) implements ResponseType {}

    /** The response is a JSON array of objects of the given type. */
    record ObjectArray(Class<? extends Record> type) implements ResponseType {}

    /**
     * The response is the {@link Reply} to a submitted request. Its status is 200 if the request
     * was carried out, or 202 if it is queued. A refused request gets an error response, usually
     * with status 409 or 422.
     */
    record SubmissionReply() implements ResponseType {}

    /** The response consists of bytes or text of the given media type. */
    record Bytes(String mediaType) implements ResponseType {}

    /** The response is a stream of server-sent events. */
    record Events() implements ResponseType {}
  }

  @FunctionalInterface
  public interface Handler {
    WebResponse handle(Call call);
  }

  /**
   * A request with its path parameters and its authenticated caller. This class is not thread-safe.
   */
  public static final class Call {
    private final WebRequest request;
    private final Map<String, String> pathParameters;
    private final Visitor visitor;
    private byte @Nullable [] cachedBody;

    public Call(WebRequest request, Map<String, String> pathParameters, Visitor visitor) {
      this.request = request;
      this.pathParameters = pathParameters;
      this.visitor = visitor;
    }

    public WebRequest request() {
      return request;
    }

    public Visitor visitor() {
      return visitor;
    }

    /** Returns the JSON body. It is cached, because the request's stream can be read only once. */
    private byte[] bodyBytes() {
      byte[] bytes = cachedBody;
      if (bytes == null) {
        bytes = BodyReader.readJson(request);
        cachedBody = bytes;
      }
      return bytes;
    }

    /** Returns a string field of the JSON body, or an empty string if there is none. */
    public String bodyStringField(String name) {
      return Json.readStringField(bodyBytes(), name);
    }

    public String pathParameter(String name) {
      return Optional.ofNullable(pathParameters.get(name)).orElseThrow();
    }

    /** Parses the request body, which must be JSON, as a record of the given type. */
    public <T extends Record> T parseJsonBody(Class<T> type) {
      return parseJsonBody(type, _ -> {});
    }

    /**
     * Acts like {@link #parseJsonBody(Class)}, but lets {@code check} refuse the body before any
     * record is built from it.
     */
    public <T extends Record> T parseJsonBody(Class<T> type, Consumer<ObjectNode> check) {
      requireContentType("application/json");
      return Json.read(bodyBytes(), type, check);
    }

    /**
     * Builds a record from the JSON body and from values that were bound elsewhere.
     *
     * @param boundValues the values from the path, the query or the raw body, by component name
     * @param officerComponentName the component that names the acting officer, or null if there is
     *     none
     * @param isSameIdentifier tests whether a string in the body and one in the URL identify the
     *     same thing
     */
    public Record bindRecord(
        Class<? extends Record> type,
        Map<String, @Nullable Object> boundValues,
        @Nullable String officerComponentName,
        BiPredicate<String, String> isSameIdentifier) {
      boolean hasRawBody = boundValues.values().stream().anyMatch(byte[].class::isInstance);
      byte[] body = hasRawBody ? new byte[0] : bodyBytes();
      if (body.length > 0) {
        requireContentType("application/json");
      }
      return Json.read(
          body,
          type,
          jsonObject -> {
            boundValues.forEach(
                (name, value) -> Json.addFieldFromUrl(jsonObject, name, value, isSameIdentifier));
            if (officerComponentName != null && jsonObject.path(officerComponentName).isString()) {
              jsonObject.put(
                  officerComponentName,
                  visitor.actingName(jsonObject.path(officerComponentName).asString()));
            }
          });
    }

    public byte[] readRawBody(String mediaType, int maxBytes) {
      requireContentType(mediaType);
      return BodyReader.readFileBody(request, maxBytes);
    }

    public boolean booleanParameter(String name) {
      return switch (request.queryParameter(name).orElse("false")) {
        case "true" -> true;
        case "false" -> false;
        default ->
            throw Problem.newException(
                400, RefusalCodes.QUERY_MALFORMED, name + " must be true or false.");
      };
    }

    public long integerParameter(String name, long defaultValue, long min, long max) {
      String text = request.queryParameter(name).orElse(Long.toString(defaultValue));
      if (text.matches("[0-9]{1,18}")) {
        long value = Long.parseLong(text);
        if (value >= min && value <= max) {
          return value;
        }
      }
      String detail = name + " must be a whole number from " + min + " to " + max + ".";
      throw Problem.newException(400, RefusalCodes.QUERY_MALFORMED, detail);
    }

    /** Returns a path parameter as a non-negative whole number. */
    public long numericPathParameter(String name) {
      String text = pathParameter(name);
      if (!text.matches("[0-9]{1,18}")) {
        String detail = "The " + name + " must be a non-negative whole number.";
        throw Problem.newException(400, name + "-malformed", detail);
      }
      return Long.parseLong(text);
    }

    /** Returns a query parameter as an instant, if it is present. */
    public Optional<Instant> instantParameter(String name) {
      Optional<String> text = request.queryParameter(name);
      try {
        return text.map(typed -> TypedInput.parsePast(typed, Instant.now()));
      } catch (BadInput e) {
        throw Problem.newException(400, RefusalCodes.QUERY_MALFORMED, name + ": " + e.getMessage());
      }
    }

    private void requireContentType(String mediaType) {
      if (!request.mediaType().equals(mediaType)) {
        String detail = "Send the body as Content-Type: " + mediaType + ".";
        throw Problem.newException(415, RefusalCodes.CONTENT_TYPE, detail);
      }
    }
  }

  /**
   * Returns a copy of this route that refuses requests while the node's record is unavailable,
   * because its results would then be incomplete.
   *
   * @param worksWithoutRecord whether the route still works without the record, except for queries
   *     about the past
   */
  public Route requiringRecord(LineApi line, boolean worksWithoutRecord) {
    Handler requiringRecord =
        call -> {
          var reason = line.urgentOnly();
          if (reason.isPresent()
              && (!worksWithoutRecord || call.request().queryParameter("at").isPresent())) {
            throw new RecordUnavailableException(reason.get());
          }
          return handler.handle(call);
        };
    return new Route(method, template, summary, parameters, body, responseType, requiringRecord);
  }

  /** Converts the reply to a submitted request into a response. */
  public static WebResponse toResponse(Reply result) {
    if (!result.done()) {
      return WebResponse.problem(Problem.fromRefusedReply(result));
    }
    return WebResponse.json(result.state() == Reply.State.QUEUED ? 202 : 200, result);
  }

  public static Problem.ProblemException notFoundException(String resourceName) {
    return Problem.newException(
        404, RefusalCodes.UNKNOWN, "There is no such " + resourceName + " here.");
  }
}
