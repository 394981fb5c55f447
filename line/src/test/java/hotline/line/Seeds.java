package hotline.line;

import hotline.testkit.Suite;
import java.util.stream.LongStream;

/** The seeds of properties over whole histories, which are the most expensive ones here. */
final class Seeds {
  private Seeds() {}

  /**
   * Returns a quarter of {@code count} seeds in the quick suite, half in the gate, and ten times as
   * many in the long suite.
   */
  static LongStream some(int count) {
    return Suite.seeds(Math.ceilDiv(count, 4), 10 * count);
  }
}
