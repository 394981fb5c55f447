package hotline.record.cbor;

import java.util.BitSet;

/**
 * Enumerates all valid CBOR encodings of one to three bytes, written by hand from the standard's
 * tables.
 */
final class ValidCborEncodings {
  private ValidCborEncodings() {}

  /** Returns the valid encodings of the given length, each as a big-endian number. */
  static BitSet ofLength(int length) {
    BitSet encodings = new BitSet();
    switch (length) {
      case 1 -> addOneByteEncodings(encodings);
      case 2 -> addTwoByteEncodings(encodings);
      default -> addThreeByteEncodings(encodings);
    }
    return encodings;
  }

  private static void addOneByteEncodings(BitSet encodings) {
    encodings.set(0x00, 0x18);
    encodings.set(0x20, 0x38);
    for (int lone : new int[] {0x40, 0x60, 0x80, 0xa0, 0xf4, 0xf5, 0xf6}) {
      encodings.set(lone);
    }
  }

  private static void addTwoByteEncodings(BitSet encodings) {
    encodings.set(0x1818, 0x1900);
    encodings.set(0x3818, 0x3900);
    encodings.set(0x4100, 0x4200);
    encodings.set(0x6100, 0x6180);
    ofLength(1).stream().forEach(item -> encodings.set(0x8100 | item));
  }

  private static void addThreeByteEncodings(BitSet encodings) {
    encodings.set(0x190100, 0x1a0000);
    encodings.set(0x390100, 0x3a0000);
    encodings.set(0x420000, 0x430000);
    for (int first = 0; first < 0x80; first++) {
      encodings.set(0x620000 | first << 8, (0x620000 | first << 8) + 0x80);
    }
    for (int first = 0xc2; first < 0xe0; first++) {
      encodings.set(0x620080 | first << 8, 0x6200c0 | first << 8);
    }
    ofLength(2).stream().forEach(item -> encodings.set(0x810000 | item));
    ofLength(1).stream()
        .forEach(first ->
            ofLength(1).stream()
                .forEach(second -> {
                  encodings.set(0x820000 | first << 8 | second);
                  if (first < 0x38) {
                    encodings.set(0xa10000 | first << 8 | second);
                  }
                }));
  }
}
