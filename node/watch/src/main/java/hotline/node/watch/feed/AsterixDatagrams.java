package hotline.node.watch.feed;

import hotline.traffic.asterix.Asterix;
import hotline.traffic.pcap.Capture;
import hotline.traffic.pcap.CaptureReader;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the datagrams of a packet capture, or the blocks of a raw ASTERIX recording. */
public final class AsterixDatagrams {
  static final int BLOCK_HEADER_BYTES = 3;

  private final RecordingFile file;
  private final Consumer<String> onSkipped;
  private final @Nullable CaptureReader packets;

  /** Creates a reader that passes the reason for everything that it skips to the consumer. */
  public AsterixDatagrams(RecordingFile file, boolean isCapture, Consumer<String> onSkipped) {
    this.file = file;
    this.onSkipped = onSkipped;
    packets =
        isCapture
            ? new CaptureReader(file::readBytes, reason -> onSkipped.accept(reason.name()))
            : null;
  }

  /** Returns the next datagram or block, or null at the end. The time of a block is 0. */
  public Capture.@Nullable Datagram next() {
    if (packets != null) {
      return packets.next();
    }
    byte[] header = file.readBytes(BLOCK_HEADER_BYTES);
    int length = header.length < BLOCK_HEADER_BYTES ? 0 : ByteBuffer.wrap(header).getChar(1);
    if (length <= BLOCK_HEADER_BYTES) {
      if (header.length > 0) {
        onSkipped.accept(Asterix.Reject.BAD_LENGTH.name());
      }
      return null;
    }
    byte[] rest = file.readBytes(length - BLOCK_HEADER_BYTES);
    return new Capture.Datagram(
        0, 0, ByteBuffer.allocate(BLOCK_HEADER_BYTES + rest.length).put(header).put(rest).array());
  }
}
