package hotline.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.peer.PeerHandlers;
import hotline.record.merkle.Merkle;
import hotline.record.tiles.TileSource;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the requests that a generic C2SP monitor makes to a witness. */
class WitnessServerTest {
  private static final Map<Log, TileSource> TILE_SOURCES =
      Map.of(
          Log.RECORD,
          logWithCheckpoint("example/line"),
          Log.OUTCOMES,
          logWithCheckpoint("example/line/outcomes"));

  private static TileSource logWithCheckpoint(String origin) {
    byte[] note = (origin + "\n5\n").getBytes(StandardCharsets.UTF_8);
    return (path, _) -> path.equals(TileSource.CHECKPOINT) ? Optional.of(note) : Optional.empty();
  }

  @Test
  void logIsFoundByTheHashOfItsOrigin() throws Exception {
    try (WitnessServer server =
            WitnessServer.start(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new PeerHandlers(Map.of(), TILE_SOURCES));
        HttpClient monitor = HttpClient.newHttpClient()) {
      for (String origin : new String[] {"example/line", "example/line/outcomes"}) {
        HttpResponse<String> found = get(monitor, server, originHash(origin) + "/checkpoint");
        assertThat(found.statusCode()).isEqualTo(200);
        assertThat(found.body()).isEqualTo(origin + "\n5\n");
      }
      for (String path :
          new String[] {originHash("other") + "/checkpoint", originHash("example/line") + "/x"}) {
        assertThat(get(monitor, server, path).statusCode()).as(path).isEqualTo(404);
      }
    }
  }

  private static String originHash(String origin) {
    return Merkle.plain(origin.getBytes(StandardCharsets.UTF_8)).hex();
  }

  private static HttpResponse<String> get(HttpClient monitor, WitnessServer server, String path)
      throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + server.port() + "/peer/v1/" + path);
    return monitor.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
  }
}
