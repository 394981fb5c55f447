package hotline.line.status;

import hotline.line.rule.Digested;
import org.jspecify.annotations.Nullable;

/**
 * Two statuses that one party has declared and that disagree about the same period. Both are
 * retained so that users can compare them.
 *
 * @param fromUs the start of the period, in µs since 1970 UTC
 * @param toUs the end of the period, or null if it is open-ended
 */
public record Contradiction(
    ChannelStatus earlier, ChannelStatus later, long fromUs, @Nullable Long toUs)
    implements Digested {
  /** Returns the party that declared both statuses. */
  public String party() {
    return later.party();
  }
}
