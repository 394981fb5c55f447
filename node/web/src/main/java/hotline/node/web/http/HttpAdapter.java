package hotline.node.web.http;

import hotline.api.RecordUnavailableException;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.view.Content;
import hotline.node.base.RequestMemory;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the handler of a request within its share of memory, and sends the result. */
public final class HttpAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(HttpAdapter.class);

  /**
   * The maximum size of a response that is exempt from the memory budget, so that alarms and
   * ordinary pages are served even when the budget is exhausted.
   */
  private static final int SMALL_RESPONSE_BYTES_MAX = 256 << 10;

  private HttpAdapter() {}

  /**
   * Responds with the result of {@code handler}, or with a problem if it fails. If {@code handler}
   * returns empty, it has already sent the response itself.
   */
  public static void handle(Exchange exchange, Supplier<Optional<WebResponse>> handler)
      throws IOException {
    try (RequestMemory _ = RequestMemory.open(RequestMemory.Budget.PROCESS)) {
      Optional<WebResponse> result = runHandler(exchange.method(), handler);
      if (result.isPresent()) {
        addCommonHeaders(exchange);
        exchange.setHeader("Content-Type", result.get().mediaType());
        send(exchange, result.get());
      }
    }
  }

  /**
   * Responds to another party's node. The headers that protect browsers are omitted, because they
   * would make up most of the traffic of an idle line.
   */
  public static void handlePeerRequest(Exchange exchange, Supplier<WebResponse> handler)
      throws IOException {
    try (RequestMemory _ = RequestMemory.open(RequestMemory.Budget.PROCESS)) {
      WebResponse response =
          runHandler(exchange.method(), () -> Optional.of(handler.get())).orElseThrow();
      if (response.content().length() > 0) {
        exchange.setHeader("Content-Type", response.mediaType());
      }
      send(exchange, response);
    }
  }

  /** Returns the result of {@code handler}, or a problem if it fails, without sending it. */
  public static WebResponse respond(String method, Supplier<WebResponse> handler) {
    try (RequestMemory _ = RequestMemory.open(RequestMemory.Budget.PROCESS)) {
      return runHandler(method, () -> Optional.of(handler.get())).orElseThrow();
    }
  }

  private static Optional<WebResponse> runHandler(
      String method, Supplier<Optional<WebResponse>> handler) {
    try {
      Optional<WebResponse> result = handler.get();
      result.ifPresent(each -> reserveMemoryForSending(method, each.content()));
      return result;
    } catch (Problem.ProblemException e) {
      return Optional.of(WebResponse.problem(e.problem()));
    } catch (RecordUnavailableException e) {
      return Optional.of(
          WebResponse.problem(
              Problem.of(503, RefusalCodes.URGENT_ONLY, String.valueOf(e.getMessage()))));
    } catch (RefusedException e) {
      return Optional.of(WebResponse.problem(Problem.fromRefusal(e)));
    } catch (RuntimeException e) {
      LOG.error("could not answer {} {}", method, e.toString(), e);
      return Optional.of(
          WebResponse.problem(
              Problem.of(
                  500,
                  RefusalCodes.INTERNAL,
                  "The node failed to answer. See its log for the cause.")));
    }
  }

  /**
   * Reserves the memory that a response occupies while a slow client reads it. Only a GET is
   * refused for lack of memory, because any other request has already taken effect.
   */
  private static void reserveMemoryForSending(String method, Content content) {
    if (content.heapBytes() <= SMALL_RESPONSE_BYTES_MAX) {
      return;
    }
    if (method.equals("GET")) {
      RequestMemory.current().resize(content.heapBytes());
    } else {
      boolean _ = RequestMemory.current().tryResize(content.heapBytes());
    }
  }

  /** Adds the security and caching headers that all responses to browsers and API clients carry. */
  static void addCommonHeaders(Exchange exchange) {
    exchange.setHeader("X-Content-Type-Options", "nosniff");
    exchange.setHeader("Referrer-Policy", "same-origin");
    exchange.setHeader("Cross-Origin-Resource-Policy", "same-origin");
    exchange.setHeader("Cross-Origin-Opener-Policy", "same-origin");
    exchange.setHeader("Cache-Control", "no-store");
  }

  private static void send(Exchange exchange, WebResponse response) throws IOException {
    if (exchange.isCommitted()) {
      throw new IOException("the handler failed after it had begun its own response");
    }
    Content content = response.content();
    RequestMemory memory = RequestMemory.current();
    memory.endTurn();
    if (content.heapBytes() <= SMALL_RESPONSE_BYTES_MAX) {
      // The client may send its next body as soon as it has the response, while the rest of a
      // refused body is still being discarded.
      memory.resize(0);
    }
    response
        .headers()
        .forEach((name, values) -> exchange.setHeader(name, values.toArray(String[]::new)));
    exchange.send(response.status(), content);
    memory.close();
    try {
      response.afterSent().run();
    } catch (RuntimeException e) {
      LOG.error("an action after a response failed", e);
    }
  }
}
