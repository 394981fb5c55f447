package hotline.node.watch.feed;

import hotline.node.peer.HttpCalls;
import hotline.node.peer.PeerEndpoints;
import hotline.traffic.readsb.AircraftJson;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.time.Duration;

/**
 * Polls an {@code aircraft.json} URL once a second. Redirects are not followed, so only the
 * configured address is contacted.
 */
final class AircraftJsonSource implements FeedSource {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

  private final HttpRequest request;
  private final HttpClient client =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .followRedirects(HttpClient.Redirect.NEVER)
          .connectTimeout(REQUEST_TIMEOUT)
          .build();
  private final StoppableWait pollWait = new StoppableWait();

  AircraftJsonSource(String url) {
    request = HttpRequest.newBuilder(URI.create(url)).timeout(REQUEST_TIMEOUT).build();
  }

  @Override
  public void read(FeedQueue queue, Runnable onOpened) throws IOException {
    AircraftJsonReader reader = new AircraftJsonReader();
    try {
      do {
        PeerEndpoints.PeerReply response =
            HttpCalls.send(client, request, REQUEST_TIMEOUT, AircraftJson.BYTES_MAX);
        if (response.status() != 200) {
          throw new FeedException("feed.trouble.status", response.status());
        }
        onOpened.run();
        reader.decodeFile(response.body(), queue);
      } while (pollWait.await(POLL_INTERVAL));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("stopped", e);
    }
  }

  @Override
  public void close() {
    pollWait.cancel();
    client.shutdownNow();
  }
}
