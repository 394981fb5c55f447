package hotline.cli;

import hotline.node.web.LineServer;
import hotline.node.web.http.UrlDecoder;
import hotline.node.web.http.WebRequest;
import hotline.node.web.http.WebResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Authenticator;
import java.net.ConnectException;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;

/**
 * An HTTP client that calls the routes of a {@link LineServer} on the calling thread, without a
 * socket. It supports only blocking requests, and no event streams.
 */
final class InProcessHttpClient extends HttpClient {
  private final Function<URI, Optional<LineServer>> serverAt;

  InProcessHttpClient(Function<URI, Optional<LineServer>> serverAt) {
    this.serverAt = serverAt;
  }

  @Override
  public synchronized <T> HttpResponse<T> send(
      HttpRequest request, HttpResponse.BodyHandler<T> reader) throws IOException {
    LineServer server = serverAt.apply(request.uri()).orElseThrow(ConnectException::new);
    WebResponse response = server.respondTo(toWebRequest(request));
    byte[] bytes = response.body();
    response.afterSent().run();

    Map<String, List<String>> fields = new HashMap<>(response.headers());
    fields.put("Content-Type", List.of(response.mediaType()));
    fields.put("Content-Length", List.of(String.valueOf(bytes.length)));
    Head head =
        new Head(response.status(), HttpHeaders.of(fields, (_, _) -> true), Version.HTTP_1_1);
    HttpResponse.BodySubscriber<T> body = reader.apply(head);
    try (var publisher = new SubmissionPublisher<List<ByteBuffer>>(Runnable::run, 1)) {
      publisher.subscribe(body);
      if (bytes.length > 0) {
        int _ = publisher.submit(List.of(ByteBuffer.wrap(bytes)));
      }
    }
    return new Response<>(
        request, head.statusCode(), head.headers(), body.getBody().toCompletableFuture().join());
  }

  private static WebRequest toWebRequest(HttpRequest request) {
    URI uri = request.uri();
    byte[] body = request.bodyPublisher().map(InProcessHttpClient::bytesOf).orElse(new byte[0]);
    return new WebRequest(
        request.method(),
        uri.getPort(),
        "127.0.0.1",
        UrlDecoder.decodePath(uri.getRawPath()),
        UrlDecoder.decodeFields(Objects.requireNonNullElse(uri.getRawQuery(), "")),
        name ->
            switch (name) {
              case "Host" -> Optional.of(uri.getAuthority());
              case "Content-Length" -> Optional.of(String.valueOf(body.length));
              default -> request.headers().firstValue(name);
            },
        (_, _) -> new ByteArrayInputStream(body));
  }

  private static byte[] bytesOf(Flow.Publisher<ByteBuffer> publisher) {
    HttpResponse.BodySubscriber<byte[]> bytes = HttpResponse.BodySubscribers.ofByteArray();
    publisher.subscribe(
        new Flow.Subscriber<>() {
          @Override
          public void onSubscribe(Flow.Subscription subscription) {
            bytes.onSubscribe(subscription);
          }

          @Override
          public void onNext(ByteBuffer part) {
            bytes.onNext(List.of(part));
          }

          @Override
          public void onError(Throwable failure) {
            bytes.onError(failure);
          }

          @Override
          public void onComplete() {
            bytes.onComplete();
          }
        });
    return bytes.getBody().toCompletableFuture().join();
  }

  private record Head(int statusCode, HttpHeaders headers, Version version)
      implements HttpResponse.ResponseInfo {}

  private record Response<T>(HttpRequest request, int statusCode, HttpHeaders headers, T body)
      implements HttpResponse<T> {
    @Override
    public Optional<HttpResponse<T>> previousResponse() {
      return Optional.empty();
    }

    @Override
    public Optional<SSLSession> sslSession() {
      return Optional.empty();
    }

    @Override
    public URI uri() {
      return request.uri();
    }

    @Override
    public Version version() {
      return Version.HTTP_1_1;
    }
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request, HttpResponse.BodyHandler<T> reader) {
    throw new UnsupportedOperationException("this needs a test in real time");
  }

  @Override
  public <T> CompletableFuture<HttpResponse<T>> sendAsync(
      HttpRequest request,
      HttpResponse.BodyHandler<T> reader,
      HttpResponse.PushPromiseHandler<T> pushes) {
    throw new UnsupportedOperationException("this needs a test in real time");
  }

  @Override
  public SSLContext sslContext() {
    throw new UnsupportedOperationException("this needs a test in real time");
  }

  @Override
  public SSLParameters sslParameters() {
    throw new UnsupportedOperationException("this needs a test in real time");
  }

  @Override
  public Optional<CookieHandler> cookieHandler() {
    return Optional.empty();
  }

  @Override
  public Optional<Duration> connectTimeout() {
    return Optional.empty();
  }

  @Override
  public Optional<ProxySelector> proxy() {
    return Optional.empty();
  }

  @Override
  public Optional<Authenticator> authenticator() {
    return Optional.empty();
  }

  @Override
  public Optional<Executor> executor() {
    return Optional.empty();
  }

  @Override
  public Redirect followRedirects() {
    return Redirect.NEVER;
  }

  @Override
  public Version version() {
    return Version.HTTP_1_1;
  }
}
