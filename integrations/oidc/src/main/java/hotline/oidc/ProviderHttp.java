package hotline.oidc;

import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import hotline.oidc.SsoException.Reason;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Sends HTTP requests to the provider. It replaces the library's transport, which limits only the
 * time between two bytes. Here the whole exchange has a deadline, the response has a size limit,
 * and redirects are not followed. This class is thread-safe.
 */
final class ProviderHttp implements AutoCloseable {
  private static final int RESPONSE_BYTES_MAX = 256 * 1024;

  private final HttpClient client;
  private final Duration timeout;

  /** Creates a client that trusts the given context, or the runtime's authorities if it is null. */
  ProviderHttp(@Nullable SSLContext trust, @Nullable URI proxy, Duration timeout) {
    HttpClient.Builder builder =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(timeout);
    if (proxy != null) {
      builder.proxy(
          ProxySelector.of(InetSocketAddress.createUnresolved(proxy.getHost(), proxy.getPort())));
    }
    this.client = (trust == null ? builder : builder.sslContext(trust)).build();
    this.timeout = timeout;
  }

  /**
   * Sends a GET request and returns the response's body. Any status other than 200 is a failure.
   */
  String get(URI url) throws SsoException {
    return bodyOf(url, exchange(HttpRequest.newBuilder(url)));
  }

  /** Works like {@link #get(URI)}, but presents an access token. */
  String get(URI url, String accessToken) throws SsoException {
    if (!accessToken.matches("[!-~]+")) {
      throw new SsoException(Reason.INVALID, "the access token is malformed");
    }
    return bodyOf(
        url,
        exchange(HttpRequest.newBuilder(url).header("Authorization", "Bearer " + accessToken)));
  }

  private static String bodyOf(URI url, HttpResponse<String> response) throws SsoException {
    if (response.statusCode() != 200) {
      throw unexpectedStatus(url, response);
    }
    return response.body();
  }

  /**
   * Sends a POST request that the OpenID Connect library has built. Any status other than 200 or
   * 4xx is reported as an outage of the provider.
   */
  HTTPResponse post(HTTPRequest request) throws SsoException {
    HttpRequest.Builder builder =
        HttpRequest.newBuilder(request.getURI())
            .POST(HttpRequest.BodyPublishers.ofString(request.getBody()));
    request.getHeaderMap().forEach((name, values) -> builder.header(name, values.getFirst()));
    HttpResponse<String> response = exchange(builder);
    if (response.statusCode() != 200 && response.statusCode() / 100 != 4) {
      throw unexpectedStatus(request.getURI(), response);
    }
    HTTPResponse converted = new HTTPResponse(response.statusCode());
    converted.setHeader("Content-Type", response.headers().firstValue("Content-Type").orElse(""));
    converted.setBody(response.body());
    return converted;
  }

  private static SsoException unexpectedStatus(URI url, HttpResponse<String> response) {
    return new SsoException(Reason.UNAVAILABLE, url + " returned HTTP " + response.statusCode());
  }

  private HttpResponse<String> exchange(HttpRequest.Builder builder) throws SsoException {
    HttpRequest request = builder.header("Accept", "application/json").build();
    CompletableFuture<HttpResponse<String>> pending =
        client.sendAsync(
            request,
            BodyHandlers.limiting(
                BodyHandlers.ofString(StandardCharsets.UTF_8), RESPONSE_BYTES_MAX));
    try {
      return pending.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new SsoException(Reason.UNAVAILABLE, request.uri() + " did not answer in time", e);
    } catch (ExecutionException e) {
      throw new SsoException(Reason.UNAVAILABLE, request.uri() + ": " + describe(e), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SsoException(Reason.UNAVAILABLE, "the node is stopping", e);
    } finally {
      pending.cancel(true);
    }
  }

  private static String describe(ExecutionException failure) {
    return switch (failure.getCause()) {
      case ConnectException _ -> "no connection";
      case SSLException tls -> "TLS failed; check sso: ca-file (" + tls.getMessage() + ")";
      case null, default -> String.valueOf(failure.getMessage());
    };
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
