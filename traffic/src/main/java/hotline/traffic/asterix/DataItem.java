package hotline.traffic.asterix;

/** The numbers of an item, most significant byte first. All places lie inside the bytes. */
final class DataItem {
  private DataItem() {}

  /** Up to eight bytes without a sign. */
  static long unsigned(byte[] bytes, int at, int length) {
    long value = 0;
    for (int i = 0; i < length; i++) {
      value = value << 8 | (bytes[at + i] & 0xff);
    }
    return value;
  }

  /** Up to seven bytes in two's complement. */
  static long signed(byte[] bytes, int at, int length) {
    return low(unsigned(bytes, at, length), 8 * length);
  }

  /** Whether a bit is set in the byte of this number, from 0; an extended item may end before. */
  static boolean isSet(byte[] bytes, int at, int part, int bit) {
    int last = at;
    while (at > 0 && last < at + part && (bytes[last] & 1) != 0) {
      last++;
    }
    return at > 0 && last == at + part && (bytes[last] & bit) != 0;
  }

  /** The low bits of a value in two's complement. */
  static long low(long value, int bits) {
    return value << (Long.SIZE - bits) >> (Long.SIZE - bits);
  }

  /** A count of {@code 180° / 2^bits}, to the nearest 10⁻⁹ degree. */
  static long nanodegrees(long count, int bits) {
    return Math.round(count * 180e9 / (1L << bits));
  }
}
