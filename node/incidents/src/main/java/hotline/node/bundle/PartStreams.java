package hotline.node.bundle;

import hotline.line.evidence.bundle.BundlePart;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Connects {@link BundlePart}, whose module knows neither files nor streams, to both. An I/O error
 * passes through that module as an {@link UncheckedIOException}.
 */
public final class PartStreams {
  private static final int PIECE_BYTES = 64 << 10;

  private PartStreams() {}

  /** A {@link BundlePart.Source} that reads from the disk. */
  @FunctionalInterface
  interface DiskSource {
    void emit(Consumer<byte[]> sink) throws IOException;
  }

  /**
   * Reads a sealed file once, and returns a part that reads it again on demand.
   *
   * @param file a file that is named by its SHA-256 hash
   * @throws IOException if the file cannot be read or no longer matches its name
   */
  public static BundlePart measureSealedFile(Path file) throws IOException {
    BundlePart part =
        measure(sink -> {
          try (InputStream in = Files.newInputStream(file)) {
            byte[] piece;
            do {
              piece = new byte[PIECE_BYTES];
              int length = in.readNBytes(piece, 0, PIECE_BYTES);
              piece = length == PIECE_BYTES ? piece : Arrays.copyOf(piece, length);
              sink.accept(piece);
            } while (piece.length == PIECE_BYTES);
          }
        });
    if (!file.endsWith(part.sha256())) {
      throw new IOException(
          "the file " + file.getFileName() + " no longer matches its sealed digest");
    }
    return part;
  }

  static BundlePart measure(DiskSource source) throws IOException {
    try {
      return BundlePart.measure(sink -> {
        try {
          source.emit(sink);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /** Writes the bytes of a part. */
  public static void copy(BundlePart part, OutputStream out) throws IOException {
    try {
      part.source()
          .emit(piece -> {
            try {
              out.write(piece);
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
          });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }
}
