package hotline.traffic.asterix;

/** Reads big-endian numbers from data items. Callers must ensure that the offsets are in bounds. */
final class DataItem {
  private DataItem() {}

  /** Reads an unsigned number of up to eight bytes. */
  static long readUnsigned(byte[] bytes, int offset, int length) {
    long value = 0;
    for (int i = 0; i < length; i++) {
      value = value << 8 | (bytes[offset + i] & 0xff);
    }
    return value;
  }

  /** Reads a two's complement number of up to seven bytes. */
  static long readSigned(byte[] bytes, int offset, int length) {
    return signExtend(readUnsigned(bytes, offset, length), 8 * length);
  }

  /**
   * Returns whether any of the given bits is set in byte {@code part} (zero-based) of an extended
   * item. Returns false if the item is absent or shorter.
   */
  static boolean isBitSet(byte[] bytes, int offset, int part, int bit) {
    return (partOf(bytes, offset, part) & bit) != 0;
  }

  /** Returns byte {@code part} (zero-based) of an extended item, or 0 if it is absent. */
  static int partOf(byte[] bytes, int offset, int part) {
    int last = offset;
    while (offset > 0 && last < offset + part && (bytes[last] & 1) != 0) {
      last++;
    }
    return offset > 0 && last == offset + part ? bytes[last] & 0xff : 0;
  }

  /** Returns one subfield of an item of data ages in its own unit, or 0 if it is absent. */
  static int ageOf(Layout.Compound ages, byte[] bytes, int offset, int subfield) {
    if (offset == 0) {
      return 0;
    }
    int[] offsets = new int[ages.parts().size()];
    ages.locateParts(bytes, offset, bytes.length, offsets);
    return partOf(bytes, offsets[subfield], 0);
  }

  /** Interprets the lowest {@code bits} bits of the value as a two's complement number. */
  static long signExtend(long value, int bits) {
    return value << (Long.SIZE - bits) >> (Long.SIZE - bits);
  }

  /** Converts a number in units of {@code 180° / 2^bits} to the nearest 10⁻⁹ degree. */
  static long toNanodegrees(long count, int bits) {
    return Math.round(count * 180e9 / (1L << bits));
  }
}
