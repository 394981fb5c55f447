package hotline.node.service.message;

import hotline.api.alarm.CheckName;
import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.api.view.Views;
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
 * Tracks when each party was last heard from, by any route, and how far its clock differed from
 * this node's at its last call. The data covers only the time since this node started. This class
 * is thread-safe.
 */
public final class PeerClocks {
  /**
   * The clock difference above which a warning is raised. It is large because a request between
   * nodes can take seconds, and the time in its header is imprecise.
   */
  static final Duration CLOCK_SKEW_WARNING_THRESHOLD = Duration.ofSeconds(10);

  /** The clock difference above which the warning sounds, because conflicts may be missed. */
  private static final Duration CLOCK_SKEW_ALARM_THRESHOLD = Duration.ofMinutes(1);

  /** The difference below which that alarm ends. The gap keeps it from sounding repeatedly. */
  private static final Duration CLOCK_SKEW_ALARM_END = Duration.ofSeconds(50);

  /**
   * How long a clock difference must persist before a warning is raised. After a pause, a node
   * first processes old requests, whose times wrongly suggest a difference.
   */
  static final Duration SKEW_DURATION_BEFORE_WARNING = Duration.ofSeconds(5);

  private final InstantSource clock;
  private final Warnings warnings;
  private final Map<String, Instant> lastContactByParty = new ConcurrentHashMap<>();
  private final Map<String, ClockOffset> clockOffsetByParty = new ConcurrentHashMap<>();
  private volatile Runnable furtherBehindListener = () -> {};

  /**
   * How far a party's clock is ahead of this node's, and since when the difference has exceeded
   * {@link #CLOCK_SKEW_WARNING_THRESHOLD}.
   */
  private record ClockOffset(Duration ahead, @Nullable Instant since, boolean alarm) {}

  /**
   * Creates a tracker that compares other parties' clocks with {@code clock}, and reports large
   * differences to {@code warnings}.
   */
  public PeerClocks(InstantSource clock, Warnings warnings) {
    this.clock = clock;
    this.warnings = warnings;
  }

  /** Sets the listener that runs when a party's clock proves to be further behind than known. */
  public void setFurtherBehindListener(Runnable listener) {
    furtherBehindListener = listener;
  }

  /** Records that a signed statement from the party has arrived. */
  public void recordContact(String party) {
    lastContactByParty.put(party, clock.instant());
  }

  /** Records contact with the party that signed a new entry. */
  public void onRecorded(ApplyResult.Recorded recorded) {
    recordContact(recorded.statement().header().chain().party());
  }

  /** Returns when the party was last heard from, or null. */
  public @Nullable Instant lastContactTime(String party) {
    return lastContactByParty.get(party);
  }

  /**
   * Records the time that a party's clock showed when its node sent a request, and raises or clears
   * the warning about that party's clock.
   */
  public void recordPeerTime(String party, Instant peerTime) {
    Instant now = clock.instant();
    Duration peerClockLead = Duration.between(now, peerTime);
    boolean skewed = peerClockLead.abs().compareTo(CLOCK_SKEW_WARNING_THRESHOLD) > 0;
    ClockOffset before = clockOffsetByParty.get(party);
    Instant since =
        before == null || before.since() == null || before.since().isAfter(now)
            ? now
            : before.since();
    Duration alarmThreshold =
        before != null && before.alarm() ? CLOCK_SKEW_ALARM_END : CLOCK_SKEW_ALARM_THRESHOLD;
    boolean alarm = peerClockLead.abs().compareTo(alarmThreshold) > 0;
    Duration leadLost = clockOffsetOf(party).minus(peerClockLead);
    clockOffsetByParty.put(party, new ClockOffset(peerClockLead, skewed ? since : null, alarm));
    if (leadLost.compareTo(CLOCK_SKEW_WARNING_THRESHOLD) > 0) {
      furtherBehindListener.run();
    }
    WarningId warning = WarningKind.CLOCK_OFFSET.about(party.toLowerCase(Locale.ROOT));
    if (!skewed) {
      warnings.heartbeats().recordSuccess(CheckName.CLOCK, party);
      warnings.clear(warning);
    } else if (!since.plus(SKEW_DURATION_BEFORE_WARNING).isAfter(now)) {
      warnings.raise(
          new Views.Trouble(now, warning, describeClockOffset(party, peerClockLead), alarm));
    }
  }

  private static Sentence describeClockOffset(String party, Duration peerClockLead) {
    long seconds = peerClockLead.abs().toSeconds();
    // Round the difference, so that the warning's text does not change every second.
    long roundedSeconds = seconds < 120 ? seconds / 10 * 10 : seconds / 60 * 60;
    return Sentence.of(
        peerClockLead.isNegative() ? "clock.behind" : "clock.ahead",
        party,
        Duration.ofSeconds(roundedSeconds));
  }

  /**
   * Returns how far the party's clock was ahead of this node's clock in the party's most recent
   * request, or zero if that is unknown.
   */
  public Duration clockOffsetOf(String party) {
    ClockOffset known = clockOffsetByParty.get(party);
    return known == null ? Duration.ZERO : known.ahead();
  }
}
