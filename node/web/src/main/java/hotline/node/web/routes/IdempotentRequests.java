package hotline.node.web.routes;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.node.base.BoundedMap;
import hotline.node.web.http.Problem;
import hotline.node.web.http.Route;
import hotline.node.web.http.WebResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Submits requests, and applies the header {@code Idempotency-Key} to declarations and STOPs.
 *
 * <p>A second STOP is safer than a lost one. A key therefore never refuses or delays a STOP, and
 * suppresses one only if the same caller has recently sent an identical one that is still in
 * effect.
 *
 * <p>This class is thread-safe.
 */
final class IdempotentRequests {
  static final String HEADER = "Idempotency-Key";

  private static final Pattern VALID_KEY = Pattern.compile("[ -~]{1,255}");
  private static final Duration STOP_KEY_LIFETIME = Duration.ofMinutes(10);
  private static final int STOP_KEYS_MAX = 1_000;

  private record SentStop(MessageRequest.Stop request, Reply reply, long sentAtNs) {}

  private final LineApi line;
  private final LongSupplier nanoTime;
  private final Map<String, SentStop> stopsByKey =
      Collections.synchronizedMap(BoundedMap.evictingOldest(STOP_KEYS_MAX));

  IdempotentRequests(LineApi line, LongSupplier nanoTime) {
    this.line = line;
    this.nanoTime = nanoTime;
  }

  static boolean acceptsKey(Class<?> requestType) {
    return requestType == NoticeRequest.Declare.class || requestType == MessageRequest.Stop.class;
  }

  Reply submit(Route.Call call, Request request) {
    return call.request()
        .header()
        .apply(HEADER)
        .map(key -> submit(callerOf(call), key, request))
        .orElseGet(() -> line.submit(request));
  }

  Reply submit(String caller, String key, Request request) {
    boolean isValid = VALID_KEY.matcher(key).matches();
    String callersKey = caller + "\n" + key;
    return switch (request) {
      case MessageRequest.Stop stop when isValid -> submitStop(callersKey, stop);
      case NoticeRequest.Declare declaration when isValid ->
          line.declareOnce(callersKey, declaration);
      case NoticeRequest.Declare _ -> throw malformedKeyException();
      default -> line.submit(request);
    };
  }

  /** Executes a batch of declarations. A refusal of its key is the response to the whole batch. */
  static WebResponse declareAll(
      LineApi line, Route.Call call, List<NoticeRequest.Declare> flights) {
    String key = call.request().header().apply(HEADER).orElse(null);
    if (key == null) {
      return WebResponse.json(200, line.submitAll(List.copyOf(flights)));
    }
    if (!VALID_KEY.matcher(key).matches()) {
      throw malformedKeyException();
    }
    try {
      return WebResponse.json(200, line.declareAllOnce(callerOf(call) + "\n" + key, flights));
    } catch (RefusedException e) {
      return Route.toResponse(e.reply());
    }
  }

  private static Problem.ProblemException malformedKeyException() {
    return Problem.newException(
        400,
        RefusalCodes.KEY_MALFORMED,
        HEADER + " must have 1 to 255 printable ASCII characters. Use a random UUID.");
  }

  private static String callerOf(Route.Call call) {
    return switch (call.visitor().way()) {
      case SIGNED_IN -> "officer " + call.visitor().officer();
      case TOKEN -> "token " + call.request().header().apply("Authorization").orElse("");
      case LINK, ANYBODY -> "node";
    };
  }

  private Reply submitStop(String key, MessageRequest.Stop stop) {
    long nowNs = nanoTime.getAsLong();
    SentStop earlier = stopsByKey.get(key);
    if (earlier != null
        && earlier.request().equals(stop)
        && nowNs - earlier.sentAtNs() < STOP_KEY_LIFETIME.toNanos()
        && isInEffect(earlier.reply())) {
      return earlier.reply();
    }
    Reply reply = line.submit(stop);
    stopsByKey.put(key, new SentStop(stop, reply, nowNs));
    return reply;
  }

  private boolean isInEffect(Reply reply) {
    try {
      return reply.done()
          && !reply.notKept()
          && Optional.ofNullable(reply.id())
              .flatMap(id -> line.messages().message(id))
              .filter(message -> message.understood().lifted() == null)
              .isPresent();
    } catch (RuntimeException unknown) {
      return false;
    }
  }
}
