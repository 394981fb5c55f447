package hotline.connectors.paging;

import hotline.connectors.paging.DeliveryFailure.Reason;
import hotline.connectors.paging.HttpExchange.Head;
import hotline.connectors.spi.Secret;
import hotline.text.Sentence;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodySubscribers;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A channel that posts JSON over HTTP. Only a status of 2xx is success. Redirects are not followed
 * and no proxy is used unless one is set, so a message goes only to the configured URL. The
 * response's body is discarded.
 */
abstract class JsonPostChannel implements PagerChannel {
  private static final int RESPONSE_BYTES_MAX = 65_536;
  private static final int RETRY_AFTER_DEFAULT_S = 10;
  private static final int RETRY_AFTER_MAX_S = 60;

  private final HttpReceiver receiver;
  private @Nullable HttpClient client;
  private boolean closed;

  JsonPostChannel(HttpReceiver receiver) {
    this.receiver = receiver;
  }

  /**
   * Returns the HTTP client. The client is created on first use, so that its creation does not
   * delay the node's startup.
   */
  private synchronized HttpClient getOrCreateClient() throws DeliveryFailure {
    if (closed) {
      throw receiver.endpoint().unreachableFailure();
    }
    if (client == null) {
      client =
          HttpClient.newBuilder()
              .version(HttpClient.Version.HTTP_1_1)
              .followRedirects(HttpClient.Redirect.NEVER)
              .proxy(HttpClient.Builder.NO_PROXY)
              .connectTimeout(ReceiverEndpoint.CONNECT_TIMEOUT)
              .sslContext(receiver.endpoint().createSslContext())
              .build();
    }
    return client;
  }

  static byte[] toBytes(JsonNode json) {
    return JsonMapper.shared().writeValueAsBytes(json);
  }

  final void post(URI uri, byte[] body, Map<String, String> headers) throws DeliveryFailure {
    Map<String, String> all = new LinkedHashMap<>(headers);
    all.put("Content-Type", "application/json");
    all.put("User-Agent", "Hotline");
    Secret authorization = receiver.authorization();
    if (authorization != null) {
      all.put("Authorization", authorization.value());
    }
    Head response;
    if (receiver.endpoint().proxy() == null) {
      HttpRequest.Builder request =
          HttpRequest.newBuilder(uri).POST(HttpRequest.BodyPublishers.ofByteArray(body));
      all.forEach(request::header);
      response = sendRequest(request.build());
    } else {
      response = sendThroughProxy(URI.create(uri.toASCIIString()), body, all);
    }
    if (response.status() / 100 != 2) {
      throw toDeliveryFailure(response);
    }
  }

  private Head sendThroughProxy(URI uri, byte[] body, Map<String, String> headers)
      throws DeliveryFailure {
    headers.put("Host", uri.getRawAuthority());
    headers.put("Content-Length", Integer.toString(body.length));
    headers.put("Connection", "close");
    String path = uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
    String target = uri.getRawQuery() == null ? path : path + "?" + uri.getRawQuery();
    Socket socket = new Socket(Proxy.NO_PROXY);
    try (var _ = new SocketDeadline(socket, ReceiverEndpoint.ATTEMPT_TIMEOUT)) {
      return HttpExchange.send(
          receiver.endpoint().connect(socket, true), "POST", target, headers, body);
    } catch (IOException _) {
      throw receiver.endpoint().noResponseFailure();
    }
  }

  /** Sends a request, and returns as soon as the response's headers have arrived. */
  private Head sendRequest(HttpRequest request) throws DeliveryFailure {
    CompletableFuture<Head> head = new CompletableFuture<>();
    var exchange =
        getOrCreateClient()
            .sendAsync(
                request,
                response -> {
                  head.complete(new Head(response.statusCode(), response.headers()));
                  return BodySubscribers.limiting(BodySubscribers.discarding(), RESPONSE_BYTES_MAX);
                });
    var _ =
        exchange.whenComplete((_, failure) -> {
          if (failure != null) {
            head.completeExceptionally(failure);
          }
        });
    long timeoutMs = ReceiverEndpoint.ATTEMPT_TIMEOUT.toMillis();
    CompletableFuture.delayedExecutor(timeoutMs + 100, TimeUnit.MILLISECONDS)
        .execute(() -> exchange.cancel(true));
    ReceiverEndpoint endpoint = receiver.endpoint();
    try {
      return head.get(timeoutMs, TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      throw switch (e.getCause()) {
        case SSLException _ -> endpoint.tlsFailure();
        case ConnectException _, HttpConnectTimeoutException _ -> endpoint.unreachableFailure();
        case null, default -> endpoint.noResponseFailure();
      };
    } catch (TimeoutException _) {
      throw endpoint.noResponseFailure();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw endpoint.noResponseFailure();
    }
  }

  private DeliveryFailure toDeliveryFailure(Head response) {
    String server = receiver.endpoint().hostAndPort();
    int status = response.status();
    if (status == 410) {
      return new DeliveryFailure(Reason.GONE, Sentence.of("paging.problem.gone", server));
    }
    if (status == 429) {
      return new DeliveryFailure(
          Reason.THROTTLED,
          Sentence.of("paging.problem.throttled", server),
          parseRetryAfter(response.headers()));
    }
    String code = "HTTP " + status;
    return new DeliveryFailure(
        reasonOf(status),
        status == 401 || status == 403
            ? Sentence.of("paging.problem.credentials", server, code)
            : status / 100 == 3
                ? Sentence.of("paging.problem.redirect", server, code)
                : Sentence.of("paging.problem.refused", server, code));
  }

  private static Reason reasonOf(int status) {
    return switch (status) {
      case 401 -> Reason.ACCESS_DENIED;
      // Some reverse proxies answer 404 while the service behind them restarts.
      case 404, 408, 409, 425 -> Reason.NOT_ACCEPTED;
      default -> status >= 300 && status < 500 ? Reason.REFUSED : Reason.NOT_ACCEPTED;
    };
  }

  /**
   * Returns the delay that the {@code Retry-After} header requests, up to a limit. If the header
   * holds a date, the delay is measured from the response's {@code Date} header, because the
   * receiver's clock may differ from this node's.
   */
  static Duration parseRetryAfter(HttpHeaders headers) {
    String retryAfter = headers.firstValue("Retry-After").orElse("");
    long pauseS;
    try {
      pauseS =
          retryAfter.matches("[0-9]{1,18}")
              ? Long.parseLong(retryAfter)
              : parseHttpDateToEpochSecond(retryAfter)
                  - parseHttpDateToEpochSecond(headers.firstValue("Date").orElse(""));
    } catch (DateTimeException _) {
      pauseS = RETRY_AFTER_DEFAULT_S;
    }
    return Duration.ofSeconds(Math.clamp(pauseS, 0, RETRY_AFTER_MAX_S));
  }

  private static long parseHttpDateToEpochSecond(String httpDate) {
    return DateTimeFormatter.RFC_1123_DATE_TIME.parse(httpDate, Instant::from).getEpochSecond();
  }

  @Override
  public final void probe() throws DeliveryFailure {
    // Create the HTTP client in advance, so that its creation does not delay the first page.
    var _ = getOrCreateClient();
    boolean tls = receiver.uri().getScheme().equals("https");
    Socket socket = new Socket(Proxy.NO_PROXY);
    try (var _ = new SocketDeadline(socket, ReceiverEndpoint.ATTEMPT_TIMEOUT)) {
      ReceiverEndpoint.closeQuietly(receiver.endpoint().connect(socket, tls));
    }
  }

  @Override
  public final synchronized void close() {
    closed = true;
    if (client != null) {
      client.shutdownNow();
    }
  }
}
