package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what the command line does when a node closes the connection instead of responding. */
class LostConnectionTest {
  private static final byte[] ACCEPTED_REPLY =
      """
      {"done": true, "state": "QUEUED", "code": "ok", "sentence": "Sent.", "notKept": false}
      """
          .getBytes(StandardCharsets.UTF_8);

  private final List<String> requestBodies = new CopyOnWriteArrayList<>();
  private volatile int connectionsToClose;
  private HttpServer server;

  @BeforeEach
  void startServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.start();
  }

  @AfterEach
  void stopServer() {
    server.stop(0);
  }

  /** Closing an exchange without a response closes its connection. */
  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      requestBodies.add(
          new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
      if (requestBodies.size() > connectionsToClose) {
        exchange.sendResponseHeaders(202, ACCEPTED_REPLY.length);
        exchange.getResponseBody().write(ACCEPTED_REPLY);
      }
    }
  }

  private Cli.CommandResult run(String command) {
    return Cli.run(command + " --node", "http://127.0.0.1:" + server.getAddress().getPort());
  }

  @Test
  void stopIsRepeatedUntilTheNodeResponds() {
    connectionsToClose = 2;

    assertThat(run("stop Now").code()).isZero();
    assertThat(requestBodies).hasSize(3).allMatch(body -> body.contains("STOP"));
  }

  @Test
  void distressIsRepeated() {
    connectionsToClose = 1;

    assertThat(run("message send DISTRESS Mayday").code()).isZero();
    assertThat(requestBodies).hasSize(2);
  }

  @Test
  void stopFailsAfterThreeAttempts() {
    connectionsToClose = Integer.MAX_VALUE;

    assertThat(run("stop").code()).isEqualTo(3);
    assertThat(requestBodies).hasSize(3);
  }

  @Test
  void otherRequestIsNotRepeatedAndItsErrorSaysThatItMayHaveTakenEffect() {
    connectionsToClose = 1;

    Cli.CommandResult result = run("message send TEXT Hello");

    assertThat(result.code()).isEqualTo(3);
    assertThat(result.err()).contains("may have taken effect");
    assertThat(requestBodies).hasSize(1);
  }
}
