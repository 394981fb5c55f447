package hotline.record.cbor;

/** An immutable CBOR value. Two values are equal if their canonical encodings are equal. */
public sealed interface CborValue
    permits CborInt, CborBytes, CborText, CborArray, CborMap, CborBool, CborNull {
  /** The maximum nesting depth of arrays and maps. */
  int DEPTH_MAX = 8;

  /** Returns an integer value. */
  static CborInt of(long value) {
    return new CborInt(value);
  }

  /** Returns a byte string, copying the array. */
  static CborBytes of(byte[] value) {
    return new CborBytes(value);
  }

  /**
   * Returns a text string.
   *
   * @throws IllegalArgumentException if the text has an unpaired surrogate, which UTF-8 cannot
   *     encode
   */
  static CborText of(String value) {
    return new CborText(value);
  }

  /** Returns a boolean value. */
  static CborBool of(boolean value) {
    return value ? CborBool.TRUE : CborBool.FALSE;
  }

  /** Returns the nesting depth of arrays and maps, which is 0 for any other value. */
  default int depth() {
    return 0;
  }

  /** Returns the canonical encoding of this value. */
  default byte[] encode() {
    CborWriter writer = new CborWriter();
    writer.write(this);
    return writer.toByteArray();
  }
}
