package hotline.line.evidence.bundle;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.function.Consumer;
import java.util.zip.CRC32;

/**
 * One file of a bundle, whose bytes are produced on demand. It is read once to find what the index
 * and the archive must state in advance, and again when it is written, so it need not fit into
 * memory.
 *
 * @param sha256 the hash of the bytes, in hexadecimal
 */
public record BundlePart(Source source, long length, String sha256, long crc32) {
  /** Produces the same bytes each time that it is asked. */
  @FunctionalInterface
  public interface Source {
    /** Passes the bytes to {@code sink}, in pieces of any size. */
    void emit(Consumer<byte[]> sink);
  }

  /** Thrown if a file is larger than {@link BundleFiles#FILE_BYTES_MAX}. */
  public static final class TooLargeException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private TooLargeException() {
      super("a file of a bundle has at most " + BundleFiles.FILE_BYTES_MAX + " bytes");
    }
  }

  /** Returns a part that holds the given bytes. */
  public static BundlePart of(byte[] bytes) {
    return measure(sink -> sink.accept(bytes));
  }

  /**
   * Reads a source once, without retaining its bytes.
   *
   * @throws TooLargeException as soon as the source has produced too many bytes
   */
  public static BundlePart measure(Source source) {
    Meter meter = new Meter();
    source.emit(meter);
    return new BundlePart(
        source, meter.length, HexFormat.of().formatHex(meter.hash.digest()), meter.crc.getValue());
  }

  BundleIndex.FileDigest digest() {
    return new BundleIndex.FileDigest(sha256, length);
  }

  private static final class Meter implements Consumer<byte[]> {
    private final MessageDigest hash = newSha256();
    private final CRC32 crc = new CRC32();
    private long length;

    @Override
    public void accept(byte[] piece) {
      length += piece.length;
      if (length > BundleFiles.FILE_BYTES_MAX) {
        throw new TooLargeException();
      }
      hash.update(piece);
      crc.update(piece);
    }

    private static MessageDigest newSha256() {
      try {
        return MessageDigest.getInstance("SHA-256");
      } catch (NoSuchAlgorithmException e) {
        throw new IllegalStateException("SHA-256 is not available", e);
      }
    }
  }
}
