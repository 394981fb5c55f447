package hotline.testkit;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * An HTTP server on loopback that records every request, and answers with a status that the test
 * chooses. This class is thread-safe.
 */
public final class RecordingHttpServer implements AutoCloseable {
  /**
   * A request that the server has received.
   *
   * @param headers the headers, with their names in lower case
   * @param status the status of the answer
   * @param receivedNs when the request was complete, by {@link System#nanoTime}
   */
  public record Received(
      String path, Map<String, List<String>> headers, String body, int status, long receivedNs) {}

  private record Answer(int status, Map<String, String> headers) {}

  private final HttpServer server;
  private final List<Received> requests = new CopyOnWriteArrayList<>();
  private volatile Answer answer = new Answer(204, Map.of());

  /** Starts a server on a free port. */
  public RecordingHttpServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext("/", this::handle);
    server.start();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Answer current = answer;
      String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      Map<String, List<String>> headers = new TreeMap<>();
      exchange
          .getRequestHeaders()
          .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values));
      String path = exchange.getRequestURI().getPath();
      requests.add(new Received(path, headers, body, current.status(), System.nanoTime()));
      current.headers().forEach(exchange.getResponseHeaders()::add);
      exchange.sendResponseHeaders(current.status(), -1);
    }
  }

  /** Returns the server's URL, without a final slash. */
  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** Sets the answer to all further requests. Initially, it is 204. */
  public void answerWith(int status, Map<String, String> headers) {
    answer = new Answer(status, headers);
  }

  /** Returns the requests so far, oldest first. */
  public List<Received> requests() {
    return List.copyOf(requests);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
