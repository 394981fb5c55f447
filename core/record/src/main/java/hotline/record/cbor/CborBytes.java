package hotline.record.cbor;

import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** An immutable CBOR byte string. */
public final class CborBytes implements CborValue {
  private final byte[] bytes;

  /** Creates a byte string from a copy of the array. */
  public CborBytes(byte[] bytes) {
    this.bytes = bytes.clone();
  }

  /** Returns a copy of the bytes. */
  public byte[] bytes() {
    return bytes.clone();
  }

  /** Returns the number of bytes. */
  public int length() {
    return bytes.length;
  }

  /** Returns the internal array, to save the writer a copy. The caller must not modify it. */
  byte[] internalBytes() {
    return bytes;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof CborBytes that && Arrays.equals(bytes, that.bytes);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(bytes);
  }

  /** Returns the diagnostic notation of RFC 8949 §8, such as {@code h'00ff'}. */
  @Override
  public String toString() {
    return "h'" + HexFormat.of().formatHex(bytes) + "'";
  }
}
