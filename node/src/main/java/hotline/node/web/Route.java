package hotline.node.web;

import hotline.node.api.LineApi;
import hotline.node.api.RecordUnavailableException;
import hotline.node.api.Reply;
import hotline.node.api.TypedInput;
import hotline.node.api.Visitor;
import hotline.text.BadInput;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * One operation of {@code /line/v1}, for dispatch and for the OpenAPI document.
 *
 * @param template below {@code /line/v1}, with parts in braces
 * @param body the request's body
 * @param answer the response after a success
 */
record Route(
    String method,
    String template,
    String summary,
    List<Parameter> parameters,
    Body body,
    Produces answer,
    Handler handler) {
  static final String BASE = "/line/v1";

  /**
   * A query parameter: {@code type} is {@code boolean}, {@code integer}, {@code instant} or {@code
   * string}.
   */
  record Parameter(String name, String type, String description) {}

  /** The body of a request. */
  sealed interface Body {
    /** No body; one that is sent is ignored. */
    record Nothing() implements Body {}

    /** A JSON object; {@code optional}: the empty body means the empty object. */
    record Json(Class<? extends Record> type, boolean optional) implements Body {}

    /** Bytes as they are. */
    record Bytes(String mediaType, int maxBytes) implements Body {}
  }

  /** The body of a successful answer. */
  sealed interface Produces {
    /** One object. */
    record One(Class<? extends Record> type) implements Produces {}

    /** An array of objects. */
    record Many(Class<? extends Record> type) implements Produces {}

    /** A {@link Reply}: 200, 202 if queued, 409 or 422. */
    record Replies() implements Produces {}

    /** Bytes or text. */
    record Bytes(String mediaType) implements Produces {}

    /** A stream of events. */
    record Events() implements Produces {}
  }

  @FunctionalInterface
  interface Handler {
    WebResponse handle(Call call);
  }

  /** A request with the parts of its path taken out, and who asks. For one thread. */
  static final class Call {
    private final WebRequest request;
    private final Map<String, String> parts;
    private final Visitor visitor;
    private byte @Nullable [] text;

    Call(WebRequest request, Map<String, String> parts, Visitor visitor) {
      this.request = request;
      this.parts = parts;
      this.visitor = visitor;
    }

    WebRequest request() {
      return request;
    }

    Visitor visitor() {
      return visitor;
    }

    /** The JSON body, which can be read only once. */
    private byte[] text() {
      byte[] read = text;
      if (read == null) {
        read = BodyReader.read(request, BodyReader.MAX);
        text = read;
      }
      return read;
    }

    /** A text of the JSON body; empty if there is none of this name. */
    String field(String name) {
      return Json.text(text(), name);
    }

    String part(String name) {
      return Optional.ofNullable(parts.get(name)).orElseThrow();
    }

    /** A body that has to be there. */
    <T extends Record> T json(Class<T> type) {
      requireType("application/json");
      return Json.read(text(), type, _ -> {});
    }

    /**
     * A record whose members are in the body, but for some that are known.
     *
     * @param apart the values from the path, the query or the body's bytes, by member
     * @param officer the member that names who acts; null: none does
     * @param sameSubject whether a text in the body and one in the URL identify the same thing
     */
    Record record(
        Class<? extends Record> type,
        Map<String, @Nullable Object> apart,
        @Nullable String officer,
        BiPredicate<String, String> sameSubject) {
      boolean isBytes = apart.values().stream().anyMatch(byte[].class::isInstance);
      byte[] body = isBytes ? new byte[0] : text();
      if (body.length > 0) {
        requireType("application/json");
      }
      return Json.read(
          body,
          type,
          members -> {
            apart.forEach((name, value) -> Json.add(members, name, value, sameSubject));
            if (officer != null && members.path(officer).isString()) {
              members.put(officer, visitor.actsAs(members.path(officer).asString()));
            }
          });
    }

    byte[] bytes(String mediaType, int maxBytes) {
      requireType(mediaType);
      return BodyReader.file(request, maxBytes);
    }

    boolean flag(String name) {
      return switch (request.parameter(name).orElse("false")) {
        case "true" -> true;
        case "false" -> false;
        default -> throw Problem.refusal(400, "query-malformed", name + " is true or false.");
      };
    }

    long number(String name, long otherwise, long min, long max) {
      String text = request.parameter(name).orElse(Long.toString(otherwise));
      if (text.matches("[0-9]{1,18}")) {
        long value = Long.parseLong(text);
        if (value >= min && value <= max) {
          return value;
        }
      }
      String sentence = name + " is a whole number from " + min + " to " + max + ".";
      throw Problem.refusal(400, "query-malformed", sentence);
    }

    /** A whole number that is a part of the path. */
    long numberInPath(String name) {
      String text = part(name);
      if (!text.matches("[0-9]{1,18}")) {
        String sentence = "The " + name + " is a whole number from 0.";
        throw Problem.refusal(400, name + "-malformed", sentence);
      }
      return Long.parseLong(text);
    }

    /** An instant that is in the query, if it is. */
    Optional<Instant> instant(String name) {
      Optional<String> text = request.parameter(name);
      try {
        return text.map(typed -> TypedInput.lookBack(typed, Instant.now()));
      } catch (BadInput wrong) {
        throw Problem.refusal(400, "query-malformed", name + ": " + wrong.getMessage());
      }
    }

    private void requireType(String mediaType) {
      if (!request.mediaType().equals(mediaType)) {
        String sentence = "Send the body as Content-Type: " + mediaType + ".";
        throw Problem.refusal(415, "content-type", sentence);
      }
    }
  }

  /**
   * Returns this route, refused while the record is closed. Some features stay available then for
   * the pages, but their results would be incomplete.
   *
   * @param urgent whether it works all the same, except for the past
   */
  Route guarded(LineApi line, boolean urgent) {
    Handler guarded =
        call -> {
          var why = line.urgentOnly();
          if (why.isPresent() && (!urgent || call.request().parameter("at").isPresent())) {
            throw new RecordUnavailableException(why.get());
          }
          return handler.handle(call);
        };
    return new Route(method, template, summary, parameters, body, answer, guarded);
  }

  /** The answer to something that was to be said over the line. */
  static WebResponse said(Reply said) {
    if (!said.done()) {
      return WebResponse.problem(Problem.refused(said));
    }
    return WebResponse.json(said.state() == Reply.State.QUEUED ? 202 : 200, said);
  }

  static Problem.ProblemException missing(String what) {
    return Problem.refusal(404, "unknown", "There is no such " + what + " here.");
  }
}
