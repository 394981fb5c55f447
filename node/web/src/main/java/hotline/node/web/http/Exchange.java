package hotline.node.web.http;

import hotline.api.view.Content;
import hotline.node.base.RequestMemory;
import hotline.node.peer.LinkLimits;
import hotline.node.site.TrustedProxies;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.Content.Sink;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.websocket.server.ServerWebSocketContainer;
import org.eclipse.jetty.websocket.server.WebSocketCreator;

/**
 * One request and its response. Every write blocks, under a deadline that disconnects a client that
 * reads too slowly. An instance is confined to its request's thread.
 */
public final class Exchange {
  /**
   * The maximum number of bytes of a refused request body that are read and discarded before the
   * connection of an unauthenticated client is closed. For any other client, only the time is
   * limited, because many programs send their whole body before they read the refusal.
   */
  private static final int DISCARDED_BODY_BYTES_MAX = 1 << 20;

  /** The base timeout for sending a response, which is extended in proportion to its length. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(20);

  private static final int RESPONSE_BYTES_PER_SECOND_MIN = 16_384;

  /**
   * How long a response may make no progress. A blocked write resumes only when about a megabyte of
   * the socket's buffer has drained, which takes over a minute at the lowest rate.
   */
  private static final Duration RESPONSE_STALL_TIMEOUT = Duration.ofMinutes(2);

  private final Request request;
  private final Response response;
  private final HttpFields headers;
  private final Callback completion;
  private final Connection http;
  private final LimitedEndPoint endPoint;
  private final RequestBody body;

  private boolean authenticated;
  private boolean slowLinkAllowed;
  private long responseDeadlineNs;
  private boolean upgraded;

  Exchange(Request request, Response response, Callback completion) {
    this.request = request;
    this.response = response;
    headers = request.getHeaders();
    this.completion = completion;
    http = request.getConnectionMetaData().getConnection();
    endPoint = LimitedEndPoint.of(http.getEndPoint());
    body = new RequestBody(request, http);
    endPoint.onRequest();
  }

  /** Decodes the request, and refuses it if its address is malformed. */
  public WebRequest toWebRequest() {
    return new WebRequest(
        method(),
        endPoint.getChannel().socket().getLocalPort(),
        endPoint.getChannel().socket().getInetAddress().getHostAddress(),
        UrlDecoder.decodePath(request.getHttpURI().getPath()),
        UrlDecoder.decodeFields(Objects.requireNonNullElse(request.getHttpURI().getQuery(), "")),
        this::header,
        (maxBytes, memoryFactor) -> body.open(maxBytes, memoryFactor, slowLinkAllowed));
  }

  String method() {
    return request.getMethod();
  }

  /**
   * Returns the value of a header as {@link WebRequest#header} defines it. A proxy may add a line
   * of its own after the {@code X-Forwarded-For} that the client sent, so all of those are needed.
   */
  Optional<String> header(String name) {
    List<String> values = headers.getValuesList(name);
    return name.equals(TrustedProxies.HEADER) && !values.isEmpty()
        ? Optional.of(String.join(",", values))
        : values.stream().findFirst();
  }

  /** Returns the certificate that the client presented in the TLS handshake. */
  public Optional<X509Certificate> clientCertificate() {
    return Optional.ofNullable(http.getEndPoint().getSslSessionData())
        .map(EndPoint.SslSessionData::peerCertificates)
        .map(chain -> chain[0]);
  }

  /**
   * Sets the user to whom the request and its connection belong. Equal objects must be passed for
   * all requests of the same user.
   */
  public void setOwner(Object owner) {
    authenticated = true;
    endPoint.limits().setOwner(owner);
    RequestMemory.current().setUser(owner);
  }

  /**
   * Extends the time limits for the body and the response by their transfer time on the slowest
   * supported link. This method must be called only for an authenticated party.
   */
  public void allowSlowLink() {
    slowLinkAllowed = true;
  }

  /** Sets a header of the response, and replaces any earlier values. */
  void setHeader(String name, String... values) {
    response.getHeaders().remove(name);
    for (String value : values) {
      response.getHeaders().add(name, value);
    }
  }

  /** Sets the response's status, and starts the timeout for a response of the given size. */
  void startResponse(int status, long bytes) {
    response.setStatus(status);
    if (!body.hasEnded()
        || request.getConnectionMetaData().getHttpVersion() != HttpVersion.HTTP_1_1) {
      // An unread body must never be read as the next request.
      setHeader("Connection", "close");
    }
    startResponseTimeout(bytes);
  }

  void startResponseTimeout(long bytes) {
    Duration transferTime =
        slowLinkAllowed
            ? LinkLimits.transferTimeAtLowestRate(bytes)
            : Duration.ofSeconds(bytes / RESPONSE_BYTES_PER_SECOND_MIN);
    responseDeadlineNs = System.nanoTime() + RESPONSE_TIMEOUT.plus(transferTime).toNanos();
    restartStallTimeout();
  }

  private void restartStallTimeout() {
    long remainingNs = responseDeadlineNs - System.nanoTime();
    long stallNs = slowLinkAllowed ? remainingNs : RESPONSE_STALL_TIMEOUT.toNanos();
    endPoint.limits().setTimeout(Duration.ofNanos(Math.min(remainingNs, stallNs)));
  }

  /** Sends a whole response, or only its length if the request is a HEAD. */
  void send(int status, Content content) throws IOException {
    startResponse(status, content.length());
    response.getHeaders().put(HttpHeader.CONTENT_LENGTH, content.length());
    if (method().equals("HEAD")) {
      write(BufferUtil.EMPTY_BUFFER);
    } else if (content.length() <= ResponseStream.PIECE_BYTES) {
      write(ByteBuffer.wrap(content.toByteArray()));
    } else {
      ResponseStream.send(content, this);
    }
  }

  /** Sends a part of the response at once. The first part is preceded by the headers. */
  void write(ByteBuffer part) throws IOException {
    Sink.write(response, false, part);
    restartStallTimeout();
  }

  /** Returns whether any part of the response has been sent. */
  boolean isCommitted() {
    return response.isCommitted();
  }

  /**
   * Answers a WebSocket's handshake, and returns false if the request is not one. The WebSocket
   * opens when the request's handler has returned.
   */
  boolean upgrade(WebSocketCreator creator) {
    upgraded =
        ServerWebSocketContainer.get(request.getContext())
            .upgrade(creator, request, response, completion);
    if (upgraded) {
      endPoint.onWebSocketOpening();
    }
    return upgraded;
  }

  LimitedEndPoint endPoint() {
    return endPoint;
  }

  /** Ends the response, and lets the connection wait for another request if it can carry one. */
  void finish() throws IOException {
    if (upgraded) {
      return;
    }
    if (body.hasEnded()) {
      Sink.write(response, true, BufferUtil.EMPTY_BUFFER);
      endPoint.awaitRequest(http);
      completion.succeeded();
    } else {
      body.discard(authenticated ? Long.MAX_VALUE : DISCARDED_BODY_BYTES_MAX);
      abort();
    }
  }

  /**
   * Closes the connection, so that the client cannot mistake a part of a response for the whole.
   */
  void abort() {
    http.getEndPoint().close();
    completion.failed(new Request.Handler.AbortException("the connection has been closed"));
  }
}
