package hotline.node.web.http;

import hotline.api.RecordUnavailableException;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.view.Content;
import hotline.node.base.RequestMemory;
import hotline.node.site.TrustedProxies;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.http.Headers;
import io.helidon.http.Method;
import io.helidon.http.Status;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts the HTTP server's requests to {@link WebRequest}, and writes each {@link WebResponse}
 * back.
 */
public final class HttpAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(HttpAdapter.class);

  private static final byte[] EMPTY_BODY = {};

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
  public static void handle(
      ServerRequest request,
      ServerResponse response,
      Function<ServerRequest, Optional<WebResponse>> handler) {
    RequestReader reader = RequestReader.current();
    try (RequestMemory _ = RequestMemory.open(RequestMemory.Budget.PROCESS)) {
      Optional<WebResponse> result = runHandler(request, handler);
      if (reader.isUpgraded()) {
        throw new CloseConnectionException("the WebSocket has been closed");
      }
      result.ifPresent(each -> {
        addCommonHeaders(response);
        response.header("Content-Type", each.mediaType());
        send(request, response, each, reader);
      });
    } finally {
      reader.endRequest();
    }
  }

  /**
   * Responds to another party's node. The headers that protect browsers are omitted, because they
   * would make up most of the traffic of an idle line.
   */
  public static void handlePeerRequest(
      ServerRequest request,
      ServerResponse response,
      Function<ServerRequest, WebResponse> handler) {
    RequestReader reader = RequestReader.current();
    try (RequestMemory _ = RequestMemory.open(RequestMemory.Budget.PROCESS)) {
      WebResponse webResponse = runHandler(request, handler.andThen(Optional::of)).orElseThrow();
      if (webResponse.content().length() > 0) {
        response.header("Content-Type", webResponse.mediaType());
      }
      send(request, response, webResponse, reader);
    } finally {
      reader.endRequest();
    }
  }

  private static Optional<WebResponse> runHandler(
      ServerRequest request, Function<ServerRequest, Optional<WebResponse>> handler) {
    try {
      Optional<WebResponse> result = handler.apply(request);
      result.ifPresent(each -> reserveMemoryForSending(request, each.content()));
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
      LOG.error("could not answer {} {}", request.prologue().method(), e.toString(), e);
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
  private static void reserveMemoryForSending(ServerRequest request, Content content) {
    if (content.heapBytes() <= SMALL_RESPONSE_BYTES_MAX) {
      return;
    }
    if (request.prologue().method().equals(Method.GET)) {
      RequestMemory.current().resize(content.heapBytes());
    } else {
      boolean _ = RequestMemory.current().tryResize(content.heapBytes());
    }
  }

  public static WebRequest toWebRequest(ServerRequest request) {
    var headers = request.headers();
    Map<String, List<String>> query = UrlDecoder.decodeFields(request.query().rawValue());
    return new WebRequest(
        request.prologue().method().text(),
        request.localPeer().port(),
        clientAddress(request),
        UrlDecoder.decodePath(request.prologue().uriPath().rawPath()),
        query,
        name -> headerValue(headers, name),
        (maxBytes, memory) -> RequestReader.current().openBody(request, maxBytes, memory));
  }

  /**
   * Returns the value of a header as {@link WebRequest#header} defines it. A proxy may add a line
   * of its own after the {@code X-Forwarded-For} that the client sent, so all of those are needed.
   */
  public static Optional<String> headerValue(Headers headers, String name) {
    HeaderName header = HeaderNames.create(name);
    return name.equals(TrustedProxies.HEADER) ? headers.value(header) : headers.first(header);
  }

  private static String clientAddress(ServerRequest request) {
    return request.remotePeer().address() instanceof InetSocketAddress from
            && from.getAddress() != null
        ? from.getAddress().getHostAddress()
        : "?";
  }

  /** Adds the security and caching headers that all responses to browsers and API clients carry. */
  public static void addCommonHeaders(ServerResponse response) {
    response.header("X-Content-Type-Options", "nosniff");
    response.header("Referrer-Policy", "same-origin");
    response.header("Cross-Origin-Resource-Policy", "same-origin");
    response.header("Cross-Origin-Opener-Policy", "same-origin");
    response.header("Cache-Control", "no-store");
  }

  /**
   * Sends a response. For HEAD it sends only the length, because the server would otherwise send
   * the body too and the client would read it as the start of the next response.
   */
  private static void send(
      ServerRequest request,
      ServerResponse response,
      WebResponse webResponse,
      RequestReader reader) {
    Content content = webResponse.content();
    RequestMemory memory = RequestMemory.current();
    memory.endTurn();
    if (content.heapBytes() <= SMALL_RESPONSE_BYTES_MAX) {
      // The client may send its next body as soon as it has the response, while the rest of a
      // refused body is still being discarded.
      memory.resize(0);
    }
    response.status(Status.create(webResponse.status()));
    webResponse
        .headers()
        .forEach((name, values) ->
            response.header(HeaderValues.create(HeaderNames.create(name), values)));
    if (!request.content().consumed() || reader.isHttp10()) {
      // Close the connection, or the server would read the rest of the unread body, however long it
      // is. An HTTP/1.0 client expects the connection to be closed.
      response.header(HeaderValues.CONNECTION_CLOSE);
    }
    reader.startResponseTimeout(content.length());
    if (request.prologue().method().equals(Method.HEAD)) {
      response.contentLength(content.length());
      response.send(EMPTY_BODY);
    } else if (content.length() <= ResponseStream.PIECE_BYTES) {
      response.send(content.toByteArray());
    } else {
      ResponseStream.send(content, response, reader);
    }
    memory.close();
    try {
      webResponse.afterSent().run();
    } catch (RuntimeException e) {
      LOG.error("an action after a response failed", e);
    }
    if (response.headers().contains(HeaderValues.CONNECTION_CLOSE)) {
      // Throw to force the connection to close. The server would otherwise keep it open and read
      // the rest of the body as the next request.
      throw request.content().consumed()
          ? new CloseConnectionException("answered")
          : reader.drainAndClose();
    }
  }
}
