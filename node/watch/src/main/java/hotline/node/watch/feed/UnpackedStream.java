package hotline.node.watch.feed;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * Decompresses a stream. If the data is truncated, for example because its recorder was killed, the
 * stream ends at that point. Any other damage causes an exception. This class is not thread-safe.
 */
final class UnpackedStream extends InputStream {
  /** Creates the decompressor of one format. */
  interface Format {
    InputStream open(InputStream packed) throws IOException;
  }

  private final InputStream packed;
  private final Format format;
  private final int readBytesMax;
  private final Runnable onCutOff;
  private @Nullable InputStream unpacked;
  private boolean isPackedAtEnd;
  private boolean isCutOff;

  /**
   * Creates a stream that opens its decompressor at the first read.
   *
   * @param readBytesMax the most to read at once, if a failing read loses what it has unpacked
   */
  UnpackedStream(InputStream source, Format format, int readBytesMax, Runnable onCutOff) {
    this.format = format;
    this.readBytesMax = readBytesMax;
    this.onCutOff = onCutOff;
    packed =
        new FilterInputStream(source) {
          @Override
          public int read() throws IOException {
            return noteEnd(super.read());
          }

          @Override
          public int read(byte[] bytes, int offset, int length) throws IOException {
            return noteEnd(super.read(bytes, offset, length));
          }
        };
  }

  private int noteEnd(int result) {
    isPackedAtEnd |= result < 0;
    return result;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    if (isCutOff) {
      return -1;
    }
    try {
      if (unpacked == null) {
        unpacked = format.open(packed);
      }
      return unpacked.read(bytes, offset, Math.min(length, readBytesMax));
    } catch (IOException e) {
      if (!isPackedAtEnd) {
        throw e;
      }
      isCutOff = true;
      onCutOff.run();
      return -1;
    }
  }

  @Override
  public void close() throws IOException {
    if (unpacked != null) {
      unpacked.close();
    }
  }
}
