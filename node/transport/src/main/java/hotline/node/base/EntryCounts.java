package hotline.node.base;

import java.util.concurrent.atomic.LongAdder;

/**
 * Counts the entries that have been added to the record since the node started, and how many of
 * them the line's rules refused.
 */
public record EntryCounts(LongAdder recorded, LongAdder refused) {
  public EntryCounts() {
    this(new LongAdder(), new LongAdder());
  }
}
