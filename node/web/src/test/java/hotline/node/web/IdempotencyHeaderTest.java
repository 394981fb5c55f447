package hotline.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpRequest;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the routes pass the header {@code Idempotency-Key} to the node. */
class IdempotencyHeaderTest {
  private static final String FLIGHT = "{\"category\": \"patrol\"}";

  @Test
  void idempotencyKeyReachesTheNodeWithItsCaller(@TempDir Path folder) throws Exception {
    try (WebFixture web = new WebFixture(folder, 1)) {
      assertThat(post(web, "notices", FLIGHT)).startsWith("declareOnce[node\n7f3a, Declare[");
      assertThat(post(web, "notices/batch", "{\"flights\": [" + FLIGHT + "]}"))
          .startsWith("declareAllOnce[node\n7f3a, [Declare[");
    }
  }

  /** Posts a request with a key, and returns the call that the node has received. */
  private static String post(WebFixture web, String path, String body) throws Exception {
    web.send(
        HttpRequest.newBuilder(web.uri("/line/v1/" + path))
            .header("Authorization", web.bearerHeader())
            .header("Content-Type", "application/json")
            .header("idempotency-key", "7f3a")
            .POST(HttpRequest.BodyPublishers.ofString(body)));
    return web.fakeNode.receivedCalls.getLast();
  }
}
