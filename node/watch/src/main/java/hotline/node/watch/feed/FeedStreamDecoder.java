package hotline.node.watch.feed;

import hotline.api.view.traffic.FeedKind;
import java.util.Arrays;

/**
 * Decodes the byte stream of one connection, which may arrive in chunks of any size.
 * Implementations are not thread-safe.
 */
interface FeedStreamDecoder {
  /**
   * Decodes the first {@code length} bytes of {@code bytes} into the queue. Malformed input is
   * counted as rejected and never causes an exception.
   */
  void decodeChunk(byte[] bytes, int length, FeedQueue queue);

  /** Creates the decoder for a kind of feed that reads bytes from the network. */
  static FeedStreamDecoder create(FeedKind kind) {
    return switch (kind) {
      case SBS -> new SbsReader();
      case BEAST -> new BeastReader();
      case CAT062 -> new AsterixReader(62);
      case CAT021 -> new AsterixReader(21);
      case AIRCRAFT_JSON -> {
        AircraftJsonReader reader = new AircraftJsonReader();
        yield (bytes, length, queue) -> reader.decodeFile(Arrays.copyOf(bytes, length), queue);
      }
      case TAK, CSV, PCAP, RECORDING ->
          throw new IllegalArgumentException(kind + " reads no byte stream");
    };
  }
}
