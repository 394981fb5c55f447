package hotline.record.cbor;

/** The major types and special values in the first byte of an item (RFC 8949 §3). */
final class CborHead {
  static final int MAJOR_TYPE_UNSIGNED = 0;
  static final int MAJOR_TYPE_NEGATIVE = 1;
  static final int MAJOR_TYPE_BYTES = 2;
  static final int MAJOR_TYPE_TEXT = 3;
  static final int MAJOR_TYPE_ARRAY = 4;
  static final int MAJOR_TYPE_MAP = 5;
  static final int MAJOR_TYPE_SIMPLE = 7;

  static final int SIMPLE_VALUE_FALSE = 20;
  static final int SIMPLE_VALUE_TRUE = 21;
  static final int SIMPLE_VALUE_NULL = 22;

  /**
   * The largest argument that fits in the first byte. The values 24 to 27 mean that the argument
   * follows in 1, 2, 4 or 8 bytes.
   */
  static final int INLINE_ARGUMENT_MAX = 23;

  static final int INDEFINITE_LENGTH_MARKER = 31;

  private CborHead() {}

  /** Returns how many bytes follow the first in an argument's shortest form: 0, 1, 2, 4 or 8. */
  static int argumentByteCount(long unsigned) {
    if (unsigned >= 0 && unsigned <= INLINE_ARGUMENT_MAX) {
      return 0;
    }
    return unsigned >>> 8 == 0 ? 1 : unsigned >>> 16 == 0 ? 2 : unsigned >>> 32 == 0 ? 4 : 8;
  }
}
