package hotline.voice;

import hotline.voice.stream.StreamItem;
import java.io.ByteArrayOutputStream;

/**
 * Holds the items of one stream until they are written, so that speech never waits for the disk.
 */
final class RecordingBuffer {
  /**
   * The buffer size above which the disk is assumed to have failed. It holds about five minutes of
   * one person's speech.
   */
  private static final int BYTES_MAX = 1 << 20;

  private ByteArrayOutputStream bytes = new ByteArrayOutputStream();

  void add(StreamItem item) {
    bytes.writeBytes(item.encode());
  }

  boolean isOverfull() {
    return bytes.size() > BYTES_MAX;
  }

  /** Returns the buffered bytes, and empties the buffer. */
  byte[] drain() {
    byte[] all = bytes.toByteArray();
    bytes = new ByteArrayOutputStream();
    return all;
  }
}
