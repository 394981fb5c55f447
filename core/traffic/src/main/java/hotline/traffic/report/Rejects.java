package hotline.traffic.report;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;

/**
 * Counts rejected records by reason. This class is not thread-safe.
 *
 * @param <R> the enum of reasons
 */
public final class Rejects<R extends Enum<R>> {
  private final Map<R, Long> counts;

  /** Creates a counter with no rejects. */
  public Rejects(Class<R> reasons) {
    counts = new EnumMap<>(reasons);
  }

  /** Counts one reject for the given reason. */
  public void add(R reason) {
    counts.merge(reason, 1L, Long::sum);
  }

  /** Returns a snapshot of the counts in enum order, omitting reasons that did not occur. */
  public Map<R, Long> counts() {
    return Collections.unmodifiableMap(new EnumMap<>(counts));
  }

  /** Returns the number of rejects for all reasons. */
  public long total() {
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }
}
