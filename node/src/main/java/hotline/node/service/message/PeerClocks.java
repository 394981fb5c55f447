package hotline.node.service.message;

import hotline.node.api.CheckName;
import hotline.node.base.Warnings;
import hotline.node.record.ApplyResult;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * When this node last had a signed word of each party, by any way, and that party's clock at its
 * last call; since its start. Safe for use by many threads.
 */
public final class PeerClocks {
  /**
   * Calls and the headers that carry a time take seconds; a smaller difference raises no warning.
   */
  static final Duration APART = Duration.ofSeconds(10);

  /** A node that stood still reads old calls at first: one difference is told when it lasts. */
  static final Duration LASTING = Duration.ofSeconds(5);

  private final InstantSource clock;
  private final Warnings warnings;
  private final Map<String, Instant> last = new ConcurrentHashMap<>();
  private final Map<String, Difference> differences = new ConcurrentHashMap<>();

  /** How far a party's clock is ahead of ours, and since when it has been {@link #APART}. */
  private record Difference(Duration ahead, @Nullable Instant since) {}

  /** By this clock; clocks that differ are told as a trouble. */
  public PeerClocks(InstantSource clock, Warnings warnings) {
    this.clock = clock;
    this.warnings = warnings;
  }

  /** A signed word of the party came. */
  public void from(String party) {
    last.put(party, clock.instant());
  }

  /** An entry came. */
  public void onRecorded(ApplyResult.Recorded recorded) {
    from(recorded.statement().header().chain().party());
  }

  /** When, if at all. */
  public @Nullable Instant of(String party) {
    return last.get(party);
  }

  /** A call of the party came, which left at {@code theirs} by its own clock. */
  public void clock(String party, Instant theirs) {
    Instant now = clock.instant();
    Duration ahead = Duration.between(now, theirs);
    boolean apart = ahead.abs().compareTo(APART) > 0;
    Difference before = differences.get(party);
    Instant since = before == null || before.since() == null ? now : before.since();
    differences.put(party, new Difference(ahead, apart ? since : null));
    String code = "clock-" + party.toLowerCase(Locale.ROOT);
    if (!apart) {
      warnings.heartbeats().record(CheckName.CLOCK, party);
      warnings.over(code);
    } else if (!since.plus(LASTING).isAfter(now)) {
      warnings.raise(code, sentence(party, ahead));
    }
  }

  private static Sentence sentence(String party, Duration ahead) {
    long seconds = ahead.abs().toSeconds();
    // In whole minutes where it is many, so that it is one sentence and not a new one each second.
    long told = seconds < 120 ? seconds / 10 * 10 : seconds / 60 * 60;
    return Sentence.of(
        ahead.isNegative() ? "clock.behind" : "clock.ahead", party, Duration.ofSeconds(told));
  }

  /** How far the party's clock was ahead of ours at its last call; zero if none has told. */
  public Duration ahead(String party) {
    Difference known = differences.get(party);
    return known == null ? Duration.ZERO : known.ahead();
  }
}
