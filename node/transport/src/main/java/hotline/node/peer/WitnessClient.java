package hotline.node.peer;

import hotline.node.peer.PeerEndpoints.PeerReply;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;

/**
 * Requests cosignatures from a third-party witness with the C2SP call {@code
 * <prefix>/add-checkpoint}. It presents no client certificate, and over {@code https} it accepts
 * any server certificate that this machine's trust store accepts. Security does not depend on TLS,
 * because only a cosignature made with the witness's key is accepted.
 */
public final class WitnessClient implements Closeable {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(20);
  private static final int RESPONSE_BYTES_MAX = 64 << 10;

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final URI addCheckpointUri;

  /** Creates a client for the witness with the given submission prefix. */
  public WitnessClient(URI submissionUrlPrefix) {
    this.addCheckpointUri =
        URI.create(submissionUrlPrefix.toString().replaceAll("/+$", "") + "/add-checkpoint");
  }

  /** Requests a cosignature, which the caller must verify. */
  public PeerReply requestCosignature(byte[] body) throws IOException {
    HttpRequest request =
        HttpRequest.newBuilder(addCheckpointUri)
            .header("Content-Type", "text/plain; charset=utf-8")
            .POST(BodyPublishers.ofByteArray(body))
            .build();
    return HttpCalls.send(
        client,
        request,
        RESPONSE_TIMEOUT.plus(LinkLimits.transferTimeAtLowestRate(body.length)),
        RESPONSE_BYTES_MAX);
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
