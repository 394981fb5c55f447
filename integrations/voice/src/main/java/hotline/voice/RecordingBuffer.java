package hotline.voice;

import hotline.voice.stream.StreamItem;
import java.io.ByteArrayOutputStream;

/**
 * Buffers the items of one audio stream until they are written to the recording, so that live audio
 * never waits for the disk.
 */
final class RecordingBuffer {
  /**
   * The buffer size above which the disk is assumed to have failed. This size corresponds to about
   * five minutes of one person's speech.
   */
  private static final int BUFFERED_BYTES_MAX = 1 << 20;

  private ByteArrayOutputStream buffer = new ByteArrayOutputStream();

  void add(StreamItem item) {
    buffer.writeBytes(item.encode());
  }

  boolean isOverfull() {
    return buffer.size() > BUFFERED_BYTES_MAX;
  }

  /** Returns the buffered bytes, and empties the buffer. */
  byte[] drain() {
    byte[] all = buffer.toByteArray();
    buffer = new ByteArrayOutputStream();
    return all;
  }
}
