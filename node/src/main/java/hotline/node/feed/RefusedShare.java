package hotline.node.feed;

import hotline.text.Sentence;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The share of a feed's recent records that was refused. Not thread-safe. */
final class RefusedShare {
  /** More refused records in a hundred are a trouble. */
  private static final int PERCENT_MAX = 3;

  /** A connection may begin and end in the middle of a record. */
  private static final int REFUSED_MIN = 3;

  /** The share is that of the running period and the one before. */
  private static final long PERIOD_US = 30_000_000;

  private Period before = new Period();
  private Period running = new Period();
  private long beganUs;

  private static final class Period {
    private final Map<String, Long> refused = new TreeMap<>();
    private long records;
    private Sentence example = Sentence.EMPTY;
  }

  /** Counts records, used or not. Periods end only here: a feed that has ended keeps its share. */
  void count(long records, long nowUs) {
    if (nowUs - beganUs >= PERIOD_US) {
      before = running;
      running = new Period();
      beganUs = nowUs;
    }
    running.records += records;
  }

  /** Marks records that were counted as refused. */
  void refuse(String reason, long records) {
    running.refused.merge(reason, records, Long::sum);
  }

  /** Says where in its file a refused record stands; the first of a period is kept. */
  void example(Sentence where) {
    if (running.example.isEmpty()) {
      running.example = where;
    }
  }

  /** The warning; null if few records are refused. */
  @Nullable Sentence trouble() {
    Map<String, Long> reasons = new TreeMap<>(before.refused);
    running.refused.forEach((reason, count) -> reasons.merge(reason, count, Long::sum));
    long refused = reasons.values().stream().mapToLong(Long::longValue).sum();
    if (refused < REFUSED_MIN
        || 100 * refused <= PERCENT_MAX * (before.records + running.records)) {
      return null;
    }
    String most = Collections.max(reasons.entrySet(), Map.Entry.comparingByValue()).getKey();
    return Sentence.of("feed.trouble.refused", PERCENT_MAX, Sentence.word("feed.reason", most))
        .then(before.example.isEmpty() ? running.example : before.example);
  }
}
