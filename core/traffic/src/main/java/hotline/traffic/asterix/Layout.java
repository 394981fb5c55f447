package hotline.traffic.asterix;

import java.util.List;
import java.util.function.Predicate;

/** Determines the length of a data item, for each item format of EUROCONTROL-SPEC-0149, part 1. */
sealed interface Layout {
  /**
   * Returned instead of an offset if an item is malformed or extends beyond the available bytes.
   */
  int INVALID_OFFSET = -1;

  /** Returns the offset after the item that starts at {@code from}, or {@link #INVALID_OFFSET}. */
  int endOffset(byte[] bytes, int from, int until);

  private static int endIfInBounds(int endOffset, int until) {
    return endOffset <= until ? endOffset : INVALID_OFFSET;
  }

  /** A fixed number of bytes. */
  record Fixed(int length) implements Layout {
    @Override
    public int endOffset(byte[] bytes, int from, int until) {
      return endIfInBounds(from + length, until);
    }
  }

  /** Parts of {@code length} bytes each. If the last bit of a part is set, another part follows. */
  record Extended(int length) implements Layout {
    @Override
    public int endOffset(byte[] bytes, int from, int until) {
      int offset = from + length;
      while (offset <= until && (bytes[offset - 1] & 1) != 0) {
        offset += length;
      }
      return endIfInBounds(offset, until);
    }
  }

  /** One byte, and a second if its last bit is set. The last bit of the second may be data. */
  record OneOrTwoBytes() implements Layout {
    @Override
    public int endOffset(byte[] bytes, int from, int until) {
      return from < until ? endIfInBounds(from + 1 + (bytes[from] & 1), until) : INVALID_OFFSET;
    }
  }

  /** A one-byte count, followed by that many parts of {@code length} bytes each. */
  record Repeated(int length) implements Layout {
    @Override
    public int endOffset(byte[] bytes, int from, int until) {
      return from < until
          ? endIfInBounds(from + 1 + length * (bytes[from] & 0xff), until)
          : INVALID_OFFSET;
    }
  }

  /** A one-byte length that includes itself, followed by the data. */
  record Explicit() implements Layout {
    @Override
    public int endOffset(byte[] bytes, int from, int until) {
      int length = from < until ? bytes[from] & 0xff : 0;
      return length == 0 ? INVALID_OFFSET : endIfInBounds(from + length, until);
    }
  }

  /** An unassigned item. Its length is unknown, so a record that contains it cannot be decoded. */
  record Spare() implements Layout {
    @Override
    public int endOffset(byte[] bytes, int from, int until) {
      return INVALID_OFFSET;
    }
  }

  /**
   * A bitmap of the parts that are present, followed by those parts. An entire record also has this
   * form.
   */
  record Compound(List<Layout> parts) implements Layout {
    private static final int PRESENCE_BITS_PER_BYTE = 7;

    public Compound {
      parts = List.copyOf(parts);
    }

    static Compound of(Layout... parts) {
      return new Compound(List.of(parts));
    }

    @Override
    public int endOffset(byte[] bytes, int from, int until) {
      return locateParts(bytes, from, until, new int[parts.size()]);
    }

    /**
     * Returns whether records of this layout fill a block exactly, and the offsets of each pass the
     * test.
     */
    boolean recordsFillBlock(byte[] bytes, int from, int until, Predicate<int[]> test) {
      int offset = from;
      while (offset < until) {
        int[] offsets = new int[parts.size()];
        offset = locateParts(bytes, offset, until, offsets);
        if (offset == INVALID_OFFSET || !test.test(offsets)) {
          return false;
        }
      }
      return true;
    }

    /**
     * Stores the offset of each part that is present, and returns the offset after the last one.
     * Returns {@link #INVALID_OFFSET} if a part does not fit or is unknown.
     */
    int locateParts(byte[] bytes, int from, int until, int[] offsets) {
      int head = new Extended(1).endOffset(bytes, from, until);
      int offset = head;
      for (int part = 0;
          offset != INVALID_OFFSET && part < PRESENCE_BITS_PER_BYTE * (head - from);
          part++) {
        if ((bytes[from + part / PRESENCE_BITS_PER_BYTE] & 0x80 >> part % PRESENCE_BITS_PER_BYTE)
            != 0) {
          if (part >= parts.size()) {
            return INVALID_OFFSET;
          }
          offsets[part] = offset;
          offset = parts.get(part).endOffset(bytes, offset, until);
        }
      }
      return offset;
    }
  }
}
