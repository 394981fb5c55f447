package hotline.cli.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import hotline.api.BuildInfo;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.view.Content;
import hotline.cli.client.UnreachableException.ConnectionLostException;
import hotline.node.account.ScopedToken;
import hotline.node.tls.ClientTls;
import hotline.node.web.auth.TokenProof;
import hotline.text.json.JsonMappers;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Type;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * An HTTP connection to one node's API at {@code /line/v1}, which exchanges JSON. This class is
 * thread-safe.
 */
final class ApiConnection implements AutoCloseable {
  static final JsonMapper JSON = JsonMappers.shared();

  /** Omits null members, so that more flights fit into the limit of a request. */
  private static final JsonMapper REQUEST_MAPPER =
      JsonMappers.builder()
          .changeDefaultPropertyInclusion(
              all -> all.withValueInclusion(JsonInclude.Include.NON_NULL))
          .build();

  /** The response timeout, which is longer than any time for which the API itself waits. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(60);

  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

  private static final int DOWNLOAD_PIECE_BYTES = 64 << 10;

  private final URI nodeUri;
  private final Optional<String> token;
  private final HttpClient http;
  private final Consumer<Optional<String>> releaseListener;

  /** Whether the node has proved that it knows the token. The token is not sent until it has. */
  private volatile boolean isNodeVerified;

  ApiConnection(
      URI nodeUri,
      Optional<String> token,
      Optional<SSLContext> tls,
      Consumer<Optional<String>> releaseListener) {
    this.releaseListener = releaseListener;
    this.nodeUri = nodeUri;
    this.token = token;
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_TIMEOUT);
    tls.ifPresent(client::sslContext);
    this.http = CommandEnvironment.current().clientFactory().apply(client);
  }

  /** Sends a GET request and returns the body of the response, or empty if the status is 404. */
  Optional<byte[]> get(String path) {
    HttpResponse<byte[]> response = getResponse(path);
    if (response.statusCode() == 404) {
      return Optional.empty();
    }
    return Optional.of(requireSuccess(response));
  }

  /** The headers of a successful response, and its body, which has not been read yet. */
  record Download(HttpHeaders headers, Content content) {}

  /**
   * Sends a GET request for a file that may be too large for memory.
   *
   * @param isOptional whether the status 404 results in an empty value instead of a refusal
   */
  Optional<Download> download(String path, boolean isOptional) {
    HttpResponse<InputStream> response =
        send(newRequest(path).GET().build(), BodyHandlers.ofInputStream());
    long length = response.headers().firstValueAsLong("Content-Length").orElse(-1);
    Content.Writer body = out -> copy(response.body(), out);
    // A proxy may omit the length, which is then known only when everything has been read.
    Content content =
        length < 0 ? Content.of(Content.of(0, 0, body).toByteArray()) : Content.of(length, 0, body);
    if (response.statusCode() < 300) {
      return Optional.of(new Download(response.headers(), content));
    }
    ProblemBody problem = parseProblem(response.statusCode(), content.toByteArray());
    if (isOptional && response.statusCode() == 404) {
      return Optional.empty();
    }
    throw new RefusedException(problem.code(), problem.detail());
  }

  /** Copies a body. An {@code IOException} is always a failure of {@code out}. */
  private void copy(InputStream body, OutputStream out) throws IOException {
    try (body) {
      for (byte[] piece = readPiece(body); piece.length > 0; piece = readPiece(body)) {
        out.write(piece);
      }
    }
  }

  private byte[] readPiece(InputStream body) {
    try {
      return body.readNBytes(DOWNLOAD_PIECE_BYTES);
    } catch (IOException e) {
      throw new ConnectionLostException(
          "The node at " + nodeUri + " closed the connection unexpectedly. Try again.", e);
    }
  }

  /** Sends a GET request and returns the response without checking its status. */
  HttpResponse<byte[]> getResponse(String path) {
    return send(newRequest(path).GET().build());
  }

  /** Sends a GET request and returns the body of the response. A 404 is thrown as a refusal. */
  byte[] getRequired(String path) {
    return get(path)
        .orElseThrow(() ->
            new RefusedException(RefusalCodes.NOT_FOUND, "The node has no resource " + path + "."));
  }

  /** Percent-encodes a path segment or a query value. */
  static String urlEncode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Sends a POST request and returns the response without checking its status. */
  HttpResponse<byte[]> post(String path, @Nullable Object body) {
    byte[] bytes = body == null ? new byte[0] : REQUEST_MAPPER.writeValueAsBytes(body);
    return send(
        newRequest(path)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofByteArray(bytes))
            .build());
  }

  HttpResponse<byte[]> postBytes(String path, String mediaType, byte[] body) {
    return send(
        newRequest(path)
            .header("Content-Type", mediaType)
            .POST(BodyPublishers.ofByteArray(body))
            .build());
  }

  /**
   * Returns the body of a successful response, and throws {@code RefusedException} for any other.
   */
  static byte[] requireSuccess(HttpResponse<byte[]> response) {
    if (response.statusCode() >= 300) {
      ProblemBody problem = parseProblem(response);
      throw new RefusedException(problem.code(), problem.detail());
    }
    return response.body();
  }

  /** Returns the RFC 9457 problem in a response, or a generic problem if it contains none. */
  static ProblemBody parseProblem(HttpResponse<byte[]> response) {
    return parseProblem(response.statusCode(), response.body());
  }

  private static ProblemBody parseProblem(int status, byte[] body) {
    if (status == 401
        && !new String(body, StandardCharsets.UTF_8).contains(RefusalCodes.TOKEN_EXPIRED)) {
      return new ProblemBody(
          "not-signed-in",
          "The node requires its API token: give --data DIR or --token-file DIR/api.token.",
          null,
          null);
    }
    try {
      ProblemBody problem = JSON.readValue(body, ProblemBody.class);
      if (problem != null && problem.code() != null && problem.detail() != null) {
        return problem;
      }
    } catch (JacksonException e) {
      // The response came from a program other than a node.
    }
    return new ProblemBody(
        "status-" + status, "The node responded with HTTP status " + status + ".", null, null);
  }

  <T> T parseJson(byte[] body, Class<T> type) {
    return type.cast(parseJson(body, (Type) type));
  }

  Object parseJson(byte[] body, Type type) {
    try {
      return JSON.readValue(body, JSON.constructType(type));
    } catch (JacksonException e) {
      throw new RefusedException(
          RefusalCodes.NOT_A_NODE, "The response of the server at " + nodeUri + " cannot be read.");
    }
  }

  /**
   * Reads the node's event stream until its change counter exceeds {@code lastSeenChange} or the
   * timeout expires.
   */
  long awaitChange(long lastSeenChange, long timeoutMs) throws InterruptedException {
    long deadlineNs = System.nanoTime() + Duration.ofMillis(timeoutMs).toNanos();
    HttpRequest request = newRequest("events").header("Accept", "text/event-stream").GET().build();
    long change = lastSeenChange;
    try (Stream<String> lines = exchange(request, BodyHandlers.ofLines()).body()) {
      for (String line : (Iterable<String>) lines::iterator) {
        if (line.startsWith("data:") && line.contains("\"change\"")) {
          change =
              parseJson(line.substring(5).getBytes(StandardCharsets.UTF_8), ChangeEvent.class)
                  .change();
        }
        if (change > lastSeenChange || System.nanoTime() > deadlineNs) {
          break;
        }
      }
    } catch (UncheckedIOException e) {
      throw new UnreachableException(
          "The node at " + nodeUri + " closed the connection unexpectedly.", e);
    }
    return change;
  }

  private record ChangeEvent(long change) {}

  private HttpRequest.Builder newRequest(String path) {
    HttpRequest.Builder request = newUnauthenticatedRequest(path);
    token.ifPresent(secret -> {
      if (!isNodeVerified) {
        requireTokenProof(secret);
        isNodeVerified = true;
      }
      request.header("Authorization", "Bearer " + secret);
    });
    return request;
  }

  private HttpRequest.Builder newUnauthenticatedRequest(String path) {
    return HttpRequest.newBuilder(nodeUri.resolve("/line/v1/" + path)).timeout(RESPONSE_TIMEOUT);
  }

  /**
   * Verifies that the server knows the token, so that the token is never sent to another party's
   * node or to another program.
   */
  private void requireTokenProof(String secret) {
    byte[] nonce = new byte[32];
    new SecureRandom().nextBytes(nonce);
    String challenge = HexFormat.of().formatHex(nonce);
    HttpResponse<byte[]> response =
        send(newUnauthenticatedRequest(TokenProof.requestPath(secret, challenge)).GET().build());
    String proof = new String(response.body(), StandardCharsets.US_ASCII).strip();
    if (proof.equals(TokenProof.expectedProof(secret, challenge))) {
      releaseListener.accept(
          response.headers().firstValue(TokenProof.RELEASE_HEADER).filter(BuildInfo::isVersion));
      return;
    }
    String remedy = "Start the node (hotline up), or give its address with --node URL.";
    if (ScopedToken.idOf(secret).isPresent()) {
      remedy = "Check the address, and that the token has not been revoked (hotline token list).";
    }
    throw new RefusedException(
        RefusalCodes.TOKEN,
        "The server at %s is not the node of this token, so nothing was sent to it. %s"
            .formatted(nodeUri, remedy));
  }

  private HttpResponse<byte[]> send(HttpRequest request) {
    return send(request, BodyHandlers.ofByteArray());
  }

  private <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> reader) {
    try {
      return exchange(request, reader);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new UnreachableException("Interrupted while waiting for " + nodeUri + ".", e);
    }
  }

  private <T> HttpResponse<T> exchange(HttpRequest request, HttpResponse.BodyHandler<T> reader)
      throws InterruptedException {
    try {
      return http.send(request, reader);
    } catch (ConnectException e) {
      throw new UnreachableException(
          "No node answers at " + nodeUri + ": start it (hotline up), or give --node URL.", e);
    } catch (HttpTimeoutException e) {
      throw new UnreachableException("The node at " + nodeUri + " did not answer in time.", e);
    } catch (SSLException e) {
      throw new UnreachableException(
          "The server at "
              + nodeUri
              + " is not trusted: "
              + ClientTls.describeFailure(e)
              + ". Give --data DIR, or --ca FILE with its party's CA certificate.",
          e);
    } catch (IOException e) {
      String remedy =
          request.method().equals("GET")
              ? "Try again."
              : "The request may have taken effect, so check that before you repeat it.";
      throw new ConnectionLostException(
          "The node at " + nodeUri + " closed the connection unexpectedly. " + remedy, e);
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
