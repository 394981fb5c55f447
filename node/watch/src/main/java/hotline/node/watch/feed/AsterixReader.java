package hotline.node.watch.feed;

import hotline.traffic.asterix.Asterix;
import java.util.Arrays;

/** Decodes ASTERIX datagrams of one category. Each chunk is a whole datagram. */
record AsterixReader(int category) implements FeedStreamDecoder {
  @Override
  public void decodeChunk(byte[] bytes, int length, FeedQueue queue) {
    Asterix decoded =
        Asterix.decode(Arrays.copyOf(bytes, length), queue.nowUs(), category, queue::noteDropped);
    decoded.reports().forEach(queue::add);
    queue.countRejected(decoded.rejects());
  }
}
