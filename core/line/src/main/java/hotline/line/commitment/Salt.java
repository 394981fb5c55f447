package hotline.line.commitment;

import hotline.record.cbor.CborBytes;
import java.util.HexFormat;

/**
 * An unpredictable 32-byte value that is hashed together with a volume, so that other parties
 * cannot guess the volume from its hash.
 */
public record Salt(CborBytes value) {
  public static final int LENGTH_BYTES = 32;

  public Salt {
    if (value.length() != LENGTH_BYTES) {
      throw new IllegalArgumentException("a salt must have 32 bytes, not " + value.length());
    }
  }

  public Salt(byte[] bytes) {
    this(new CborBytes(bytes));
  }

  /** Returns a copy of the bytes. */
  public byte[] bytes() {
    return value.bytes();
  }

  @Override
  public String toString() {
    return HexFormat.of().formatHex(bytes());
  }
}
