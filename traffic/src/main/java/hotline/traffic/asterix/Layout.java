package hotline.traffic.asterix;

import java.util.List;
import java.util.function.Predicate;

/** Determines the length of a data item, for each item format of EUROCONTROL-SPEC-0149, part 1. */
sealed interface Layout {
  /**
   * Returned instead of an offset if an item is malformed or extends beyond the available bytes.
   */
  int BROKEN = -1;

  /** Returns the offset after the item that starts at {@code from}, or {@link #BROKEN}. */
  int end(byte[] bytes, int from, int until);

  private static int within(int end, int until) {
    return end <= until ? end : BROKEN;
  }

  /** A fixed number of bytes. */
  record Fixed(int length) implements Layout {
    @Override
    public int end(byte[] bytes, int from, int until) {
      return within(from + length, until);
    }
  }

  /** Parts of {@code length} bytes each. If the last bit of a part is set, another part follows. */
  record Extended(int length) implements Layout {
    @Override
    public int end(byte[] bytes, int from, int until) {
      int offset = from + length;
      while (offset <= until && (bytes[offset - 1] & 1) != 0) {
        offset += length;
      }
      return within(offset, until);
    }
  }

  /** One byte, and a second if its last bit is set. The last bit of the second may be data. */
  record OneOrTwo() implements Layout {
    @Override
    public int end(byte[] bytes, int from, int until) {
      return from < until ? within(from + 1 + (bytes[from] & 1), until) : BROKEN;
    }
  }

  /** A one-byte count, followed by that many parts of {@code length} bytes each. */
  record Repeated(int length) implements Layout {
    @Override
    public int end(byte[] bytes, int from, int until) {
      return from < until ? within(from + 1 + length * (bytes[from] & 0xff), until) : BROKEN;
    }
  }

  /** A one-byte length that includes itself, followed by the data. */
  record Explicit() implements Layout {
    @Override
    public int end(byte[] bytes, int from, int until) {
      int length = from < until ? bytes[from] & 0xff : 0;
      return length == 0 ? BROKEN : within(from + length, until);
    }
  }

  /** An unassigned item. Its length is unknown, so a record that contains it cannot be decoded. */
  record Spare() implements Layout {
    @Override
    public int end(byte[] bytes, int from, int until) {
      return BROKEN;
    }
  }

  /**
   * A bitmap of the parts that are present, followed by those parts. An entire record also has this
   * form.
   */
  record Compound(List<Layout> parts) implements Layout {
    private static final int BITS = 7;

    public Compound {
      parts = List.copyOf(parts);
    }

    static Compound of(Layout... parts) {
      return new Compound(List.of(parts));
    }

    @Override
    public int end(byte[] bytes, int from, int until) {
      return walk(bytes, from, until, new int[parts.size()]);
    }

    /**
     * Returns whether records of this layout fill a block exactly, and the offsets of each pass the
     * test.
     */
    boolean fills(byte[] bytes, int from, int until, Predicate<int[]> test) {
      int offset = from;
      while (offset < until) {
        int[] offsets = new int[parts.size()];
        offset = walk(bytes, offset, until, offsets);
        if (offset == BROKEN || !test.test(offsets)) {
          return false;
        }
      }
      return true;
    }

    /**
     * Stores the offset of each part that is present, and returns the offset after the last one.
     * Returns {@link #BROKEN} if a part does not fit or is unknown.
     */
    int walk(byte[] bytes, int from, int until, int[] offsets) {
      int head = new Extended(1).end(bytes, from, until);
      int offset = head;
      for (int part = 0; offset != BROKEN && part < BITS * (head - from); part++) {
        if ((bytes[from + part / BITS] & 0x80 >> part % BITS) != 0) {
          if (part >= parts.size()) {
            return BROKEN;
          }
          offsets[part] = offset;
          offset = parts.get(part).end(bytes, offset, until);
        }
      }
      return offset;
    }
  }
}
