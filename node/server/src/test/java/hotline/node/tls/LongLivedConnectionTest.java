package hotline.node.tls;

import static hotline.node.tls.TlsNodePair.NORTH;
import static hotline.node.tls.TlsNodePair.SOUTH;
import static hotline.node.tls.TlsNodePair.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests, with an adjustable clock, that a long-lived connection is not used after its certificate
 * has expired.
 */
@GateTest
@RealTime
class LongLivedConnectionTest {
  private static final MessageRequest.Send STOP_REQUEST =
      MessageRequest.Send.toAll(MessageKind.STOP, null, null);

  @TempDir private Path folder;

  private final AtomicReference<Duration> clockOffset = new AtomicReference<>(Duration.ZERO);
  private final InstantSource clock = () -> Instant.now().plus(clockOffset.get());

  @Test
  void connectionDoesNotOutliveItsCertificate() throws Exception {
    try (TlsNodePair line = new TlsNodePair(folder)) {
      line.start(NORTH, clock);
      line.start(SOUTH, clock);
      line.awaitFirstCheckpoint();
      assertStopsAreDelivered(line);
      // Like an older release, this client keeps one connection open with its original certificate.
      try (HttpClient oldClient =
          HttpClient.newBuilder()
              .version(HttpClient.Version.HTTP_1_1)
              .sslContext(ClientTls.contextForNode(line.dataFolder(SOUTH)))
              .build()) {
        HttpRequest urgent =
            HttpRequest.newBuilder(line.peerUri(NORTH).resolve("/peer/v1/urgent"))
                .POST(HttpRequest.BodyPublishers.ofByteArray(new byte[1_000]))
                .build();
        assertThat(oldClient.send(urgent, BodyHandlers.ofString()).statusCode()).isEqualTo(422);

        clockOffset.set(Certificates.NODE_VALIDITY.plusDays(1));
        assertStopsAreDelivered(line);
        HttpResponse<String> late = oldClient.send(urgent, BodyHandlers.ofString());
        assertThat(late.statusCode()).isEqualTo(401);
        assertThat(late.body()).contains("has expired");
        assertThat(late.headers().firstValue("Connection")).hasValue("close");
      }
    }
  }

  private static void assertStopsAreDelivered(TlsNodePair line) {
    for (String party : List.of(NORTH, SOUTH)) {
      String id =
          Objects.requireNonNull(assertSucceeded(line.api(party).submit(STOP_REQUEST)).id());
      line.waitUntil(
          () ->
              line.api(party)
                  .messages()
                  .message(id)
                  .filter(each -> each.delivery().delivered() != null)
                  .isPresent(),
          "the STOP of " + party + " is delivered");
    }
  }
}
