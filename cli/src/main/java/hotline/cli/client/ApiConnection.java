package hotline.cli.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import hotline.node.api.RefusedException;
import hotline.node.tls.ClientTls;
import hotline.node.web.TokenProof;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Type;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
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
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Requests and answers of {@code /line/v1}: JSON in, JSON out, one node. Thread-safe. */
final class ApiConnection implements AutoCloseable {
  static final JsonMapper JSON = JsonMapper.shared();

  /** Omits null members, because a node of an older release refuses those that it does not know. */
  private static final JsonMapper REQUESTS =
      JsonMapper.builder()
          .changeDefaultPropertyInclusion(
              all -> all.withValueInclusion(JsonInclude.Include.NON_NULL))
          .build();

  /** Longer than any wait of the API itself. */
  private static final Duration ANSWER_WITHIN = Duration.ofSeconds(60);

  private static final Duration CONNECT_WITHIN = Duration.ofSeconds(3);

  private final URI node;
  private final Optional<String> token;
  private final HttpClient http;

  /** Whether the node has shown that the token is its own; until then the token is not sent. */
  private volatile boolean isOwn;

  ApiConnection(URI node, Optional<String> token, Optional<SSLContext> tls) {
    this.node = node;
    this.token = token;
    HttpClient.Builder client =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_WITHIN);
    tls.ifPresent(client::sslContext);
    this.http = client.build();
  }

  /** The body of a GET; empty after a 404. */
  Optional<byte[]> get(String path) {
    HttpResponse<byte[]> answer = answer(path);
    if (answer.statusCode() == 404) {
      return Optional.empty();
    }
    return Optional.of(done(answer));
  }

  /** The raw answer to a GET; the caller judges its status. */
  HttpResponse<byte[]> answer(String path) {
    return send(request(path).GET().build());
  }

  /** The body of a GET; a 404 is a refusal. */
  byte[] need(String path) {
    return get(path)
        .orElseThrow(() -> new RefusedException("not-found", "The node knows no " + path + "."));
  }

  /** A part of a path or a query. */
  static String part(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** The raw answer to a POST; the caller judges its status. */
  HttpResponse<byte[]> post(String path, @Nullable Object body) {
    byte[] bytes = body == null ? new byte[0] : REQUESTS.writeValueAsBytes(body);
    return send(
        request(path)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofByteArray(bytes))
            .build());
  }

  HttpResponse<byte[]> postBytes(String path, String mediaType, byte[] body) {
    return send(
        request(path)
            .header("Content-Type", mediaType)
            .POST(BodyPublishers.ofByteArray(body))
            .build());
  }

  /** The body of an answer, which is no refusal. */
  static byte[] done(HttpResponse<byte[]> answer) {
    if (answer.statusCode() >= 300) {
      ProblemBody problem = problem(answer);
      throw new RefusedException(problem.code(), problem.detail());
    }
    return answer.body();
  }

  /** The problem of RFC 9457 in an answer, or the best that can be said without one. */
  static ProblemBody problem(HttpResponse<byte[]> answer) {
    if (answer.statusCode() == 401) {
      return new ProblemBody(
          "not-signed-in",
          "The node asks for its token: give --data DIR or --token-file DIR/api.token.",
          null,
          null);
    }
    try {
      ProblemBody problem = JSON.readValue(answer.body(), ProblemBody.class);
      if (problem != null && problem.code() != null && problem.detail() != null) {
        return problem;
      }
    } catch (JacksonException notJson) {
      // Some other program answered.
    }
    return new ProblemBody(
        "status-" + answer.statusCode(), "The node said " + answer.statusCode() + ".", null, null);
  }

  <T> T read(byte[] body, Class<T> type) {
    return type.cast(read(body, (Type) type));
  }

  Object read(byte[] body, Type type) {
    try {
      return JSON.readValue(body, JSON.constructType(type));
    } catch (JacksonException other) {
      throw new RefusedException(
          "not-a-node", "What answers at " + node + " is not a node of this version.");
    }
  }

  /** Reads the node's event stream until its change counter passes {@code seen}, or time is up. */
  long changeAfter(long seen, long atMostMs) throws InterruptedException {
    long deadlineNs = System.nanoTime() + Duration.ofMillis(atMostMs).toNanos();
    HttpRequest request = request("events").header("Accept", "text/event-stream").GET().build();
    long change = seen;
    try (Stream<String> lines = exchange(request, BodyHandlers.ofLines()).body()) {
      for (String line : (Iterable<String>) lines::iterator) {
        if (line.startsWith("data:") && line.contains("\"change\"")) {
          change = read(line.substring(5).getBytes(StandardCharsets.UTF_8), Change.class).change();
        }
        if (change > seen || System.nanoTime() > deadlineNs) {
          break;
        }
      }
    } catch (UncheckedIOException broken) {
      throw new UnreachableException("The node at " + node + " broke off.", broken);
    }
    return change;
  }

  private record Change(long change) {}

  private HttpRequest.Builder request(String path) {
    HttpRequest.Builder request = bare(path);
    token.ifPresent(secret -> {
      if (!isOwn) {
        requireOwn(secret);
        isOwn = true;
      }
      request.header("Authorization", "Bearer " + secret);
    });
    return request;
  }

  private HttpRequest.Builder bare(String path) {
    return HttpRequest.newBuilder(node.resolve("/line/v1/" + path)).timeout(ANSWER_WITHIN);
  }

  /** Refuses a node that does not know the token: it is another party's, or another program. */
  private void requireOwn(String secret) {
    byte[] chance = new byte[32];
    new SecureRandom().nextBytes(chance);
    String challenge = HexFormat.of().formatHex(chance);
    HttpResponse<byte[]> answer =
        send(bare(TokenProof.PATH + "?challenge=" + challenge).GET().build());
    String proof = new String(answer.body(), StandardCharsets.US_ASCII).strip();
    if (!proof.equals(TokenProof.of(secret, challenge)) && !isReleased(answer)) {
      throw new RefusedException(
          "token",
          "What answers at "
              + node
              + " is not the node of this token, so nothing was sent to it. Start the node"
              + " (hotline up), or give its address with --node URL.");
    }
  }

  /** Whether a node of release 0.1.0 answers: it asks for the token before anything else. */
  private static boolean isReleased(HttpResponse<byte[]> answer) {
    return answer.statusCode() == 401
        && new String(answer.body(), StandardCharsets.UTF_8).contains("\"code\":\"token\"");
  }

  private HttpResponse<byte[]> send(HttpRequest request) {
    try {
      return exchange(request, BodyHandlers.ofByteArray());
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new UnreachableException("Interrupted while waiting for " + node + ".", stopped);
    }
  }

  private <T> HttpResponse<T> exchange(HttpRequest request, HttpResponse.BodyHandler<T> reader)
      throws InterruptedException {
    try {
      return http.send(request, reader);
    } catch (ConnectException nobody) {
      throw new UnreachableException(
          "No node answers at " + node + ": start it (hotline up), or give --node URL.", nobody);
    } catch (HttpTimeoutException late) {
      throw new UnreachableException("The node at " + node + " did not answer in time.", late);
    } catch (SSLException refused) {
      throw new UnreachableException(
          "What answers at "
              + node
              + " is not believed: "
              + ClientTls.why(refused)
              + ". Give --data DIR, or --ca FILE with its party's authority.",
          refused);
    } catch (IOException broken) {
      throw new UnreachableException("The node at " + node + " broke off.", broken);
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
