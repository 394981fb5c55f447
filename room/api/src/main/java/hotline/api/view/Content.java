package hotline.api.view;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;

/**
 * Bytes whose length is known before they are written, and which need not be in memory. Whoever
 * returns an instance has already decided every refusal, so only a failure of the disk or the
 * network can interrupt the writing. An instance may be written only once, and needs no closing.
 */
public interface Content {
  long length();

  /** Returns an estimate of the memory that this object occupies until it has been written. */
  long heapBytes();

  /** Writes exactly {@link #length} bytes, and leaves the stream open. */
  void writeTo(OutputStream out) throws IOException;

  /** Returns all bytes. The caller must know that they are few. */
  default byte[] toByteArray() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(Math.toIntExact(length()));
    try {
      writeTo(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Writes bytes to a stream. */
  @FunctionalInterface
  interface Writer {
    void writeTo(OutputStream out) throws IOException;
  }

  /** Returns content that consists of the given array, which is not copied. */
  static Content of(byte[] bytes) {
    return of(bytes.length, bytes.length, out -> out.write(bytes));
  }

  /** Returns content that {@code writer} produces. */
  static Content of(long length, long heapBytes, Writer writer) {
    record Produced(long length, long heapBytes, Writer writer) implements Content {
      @Override
      public void writeTo(OutputStream out) throws IOException {
        writer.writeTo(out);
      }
    }
    return new Produced(length, heapBytes, writer);
  }
}
