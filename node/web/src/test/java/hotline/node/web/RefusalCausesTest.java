package hotline.node.web;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that a refusal of the API names its cause, and has a status that fits it. It needs a port,
 * because some refusals depend on how the body arrives.
 */
@RealTime
class RefusalCausesTest {
  private WebFixture web;

  @BeforeEach
  void startServer(@TempDir Path folder) throws IOException {
    web = new WebFixture(folder, 1);
  }

  @AfterEach
  void stopServer() {
    web.close();
  }

  @ParameterizedTest
  @CsvSource({
    "disk, 503",
    "busy, 503",
    "plan-busy, 503",
    "urgent-only, 503",
    "sequencer-failed, 503",
    "host-not-reached, 503",
    "amendment-waits, 409",
    "too-many-volumes, 422"
  })
  void statusSaysWhetherToRetry(String code, int status) throws Exception {
    web.fakeNode.cannedReply = Reply.refused(code, "Nothing was sent.");

    var response = web.postWithToken("/line/v1/notices", "{\"category\": \"patrol\"}");

    assertThat(response.statusCode()).isEqualTo(status);
    assertThat(response.body()).contains("\"code\":\"" + code + "\"");
    assertThat(response.headers().firstValue("Retry-After").isPresent()).isEqualTo(status == 503);
  }

  /** Building any of the flights would fail with another code, because each lacks its category. */
  @Test
  void batchIsCountedBeforeItsFlightsAreBuilt() throws Exception {
    String batch = "{\"flights\":[" + "{},".repeat(349_000) + "{}]}";

    var response = web.postWithToken("/line/v1/notices/batch", batch);

    assertThat(response.statusCode()).isEqualTo(413);
    assertThat(response.body()).contains("too-many-flights", "at most 1000 flights");
  }

  @Test
  void validJsonPastALimitIsRefusedWithTheLimits() throws Exception {
    for (String member :
        List.of(
            "\"" + "a".repeat(65) + "\":0",
            "\"text\":" + "[".repeat(12) + "]".repeat(12),
            "\"text\":\"" + "a".repeat(600_000) + "\"")) {
      var response = web.postWithToken("/line/v1/stop", "{" + member + "}");

      assertThat(response.statusCode()).isEqualTo(400);
      assertThat(response.body()).contains("12 levels", "64 characters", "string 524288");
    }
  }

  @Test
  void textInAnotherEncodingIsRefusedInsteadOfChanged() throws Exception {
    String stop = "{\"text\":\"Zürich\"}";

    assertThat(postStop(stop.getBytes(ISO_8859_1)).body()).contains("not encoded in UTF-8");
    assertThat(web.fakeNode.receivedCalls).isEmpty();
    assertThat(postStop(stop.getBytes(UTF_8)).statusCode()).isLessThan(300);
  }

  private HttpResponse<String> postStop(byte[] body) throws Exception {
    return web.send(
        HttpRequest.newBuilder(web.uri("/line/v1/stop"))
            .header("Authorization", web.bearerHeader())
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofByteArray(body)));
  }

  @Test
  void clientThatSendsItsWholeFileBeforeReadingLearnsTheLimit() throws Exception {
    int mebibytes = 80;
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), web.server.port())) {
      socket.setSoTimeout(60_000);
      String head =
          String.join(
              "\r\n",
              "POST /line/v1/import HTTP/1.1",
              "Host: 127.0.0.1:" + web.server.port(),
              "Authorization: " + web.bearerHeader(),
              "Content-Type: application/octet-stream",
              "Content-Length: " + (mebibytes << 20),
              "\r\n");
      socket.getOutputStream().write(head.getBytes(UTF_8));
      byte[] mebibyte = new byte[1 << 20];
      for (int i = 0; i < mebibytes; i++) {
        socket.getOutputStream().write(mebibyte);
      }
      socket.shutdownOutput();

      assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
          .startsWith("HTTP/1.1 413")
          .contains("\"too-large\"", "larger than 67108864 bytes");
    }
  }
}
