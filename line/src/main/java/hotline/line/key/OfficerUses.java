package hotline.line.key;

import hotline.record.merkle.Hash;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.OptionalLong;

/**
 * The latest {@value #KEPT_MAX} signatures of one officer key. Each is packed into 32 bytes,
 * because a party may have thousands of keys.
 */
final class OfficerUses {
  private static final int KEPT_MAX = 256;

  /**
   * The number of longs per row: the time, two for the first 16 bytes of the nonce's hash, and the
   * entry index.
   */
  private static final int COLUMNS = 4;

  /** The rows, sorted by time and then by nonce. */
  private long[] rows = new long[4 * COLUMNS];

  private int size;
  private long forgottenUs = -1;

  void add(OfficerUse use) {
    long[] row = row(use.nonce());
    row[0] = use.timeUs();
    row[3] = use.index();
    int at = size;
    while (at > 0 && isAfter(at - 1, row)) {
      at--;
    }
    if (rows.length == size * COLUMNS) {
      rows = Arrays.copyOf(rows, 2 * rows.length);
    }
    System.arraycopy(rows, at * COLUMNS, rows, (at + 1) * COLUMNS, (size - at) * COLUMNS);
    System.arraycopy(row, 0, rows, at * COLUMNS, COLUMNS);
    size++;
    if (size > KEPT_MAX) {
      forgottenUs = rows[0];
      size--;
      System.arraycopy(rows, COLUMNS, rows, 0, size * COLUMNS);
    }
  }

  private static long[] row(Hash nonce) {
    ByteBuffer bytes = ByteBuffer.wrap(nonce.bytes());
    return new long[] {0, bytes.getLong(), bytes.getLong(), 0};
  }

  private boolean isAfter(int rowIndex, long[] row) {
    int first = rowIndex * COLUMNS;
    int byTime = Long.compare(rows[first], row[0]);
    int byHigh = Long.compareUnsigned(rows[first + 1], row[1]);
    int byLow = Long.compareUnsigned(rows[first + 2], row[2]);
    return byTime > 0 || (byTime == 0 && (byHigh > 0 || (byHigh == 0 && byLow > 0)));
  }

  /** Returns the index of the entry that used a nonce, if it is still retained. */
  OptionalLong entry(Hash nonce) {
    long[] row = row(nonce);
    for (int i = 0; i < size * COLUMNS; i += COLUMNS) {
      if (rows[i + 1] == row[1] && rows[i + 2] == row[2]) {
        return OptionalLong.of(rows[i + 3]);
      }
    }
    return OptionalLong.empty();
  }

  /** Returns whether a signature made at the given time may have been evicted. */
  boolean mayHaveForgotten(long timeUs) {
    return timeUs <= forgottenUs;
  }
}
