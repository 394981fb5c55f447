package hotline.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TileDownloadsTest {
  private static final String PATH = "record/tile/entries/000.p/9";

  private final TileDownloads downloads = new TileDownloads(new LinkMeter(() -> 0));
  private final byte[] tile = new byte[5_000];
  private int servedBytes;

  TileDownloadsTest() {
    new Random(1).nextBytes(tile);
  }

  private TimedReply serve(PeerRequest request) {
    String header = Objects.requireNonNull(request.headers().get("Range"));
    FileRange range = FileRange.parseRangeHeader(header, tile.length).orElseThrow();
    servedBytes += range.to() - range.from();
    Map<String, String> headers =
        Map.of(
            "content-range",
            "bytes " + range.from() + "-" + (range.to() - 1) + "/" + tile.length,
            "etag",
            FileRange.entityTag(tile));
    byte[] body = Arrays.copyOfRange(tile, range.from(), range.to());
    return new TimedReply(new HttpReply(206, headers, body, true), Duration.ZERO);
  }

  @Test
  void offeredPrefixIsNotDownloaded() throws IOException {
    downloads.offerPrefix(PATH, Arrays.copyOf(tile, 4_600));

    assertThat(downloads.read(PATH, 10_000, this::serve).body()).isEqualTo(tile);
    assertThat(servedBytes).isEqualTo(401);
  }

  @Test
  void wrongPrefixIsDiscarded() throws IOException {
    downloads.offerPrefix(PATH, new byte[4_600]);

    assertThat(downloads.read(PATH, 10_000, this::serve).body()).isEqualTo(tile);
  }
}
