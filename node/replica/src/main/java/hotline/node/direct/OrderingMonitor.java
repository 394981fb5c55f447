package hotline.node.direct;

import hotline.api.alarm.CheckName;
import hotline.api.alarm.WarningKind;
import hotline.api.view.Views;
import hotline.node.base.Warnings;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Raises a warning while the host is not recording this node's statements. That is the case if none
 * of the waiting statements has been recorded for a while, or if one has waited for a minute
 * although others are being recorded. A slow link that makes progress therefore raises no warning.
 *
 * <p>The verified record is the only evidence used. The warning is therefore the same whether the
 * host refuses calls, promises an index and does not record, or records only the other parties'
 * statements. Waiting is measured from when a statement was first seen here, because its signed
 * time may come from a wrong clock.
 *
 * <p>The warning sounds only for time in which the link to the host has worked, because a failed
 * link has its own alarm.
 */
final class OrderingMonitor {
  /** How long the host may record none of the waiting statements, if the link is fast. */
  static final Duration RECORDING_DELAY_MAX = Duration.ofSeconds(10);

  /** How long any statement may wait. */
  private static final Duration WAITING_TIME_MAX = Duration.ofMinutes(1);

  /** The round trips allowed for recording a statement and learning of it, despite lost packets. */
  private static final int ROUND_TRIPS_ALLOWED = 40;

  /** The age of the host's last answer from which a heartbeat must have been missed. */
  private static final Duration HEARTBEAT_AGE_MAX = Duration.ofSeconds(7);

  private final Warnings warnings;
  private final Predicate<StatementId> isRecorded;
  private final Function<String, Duration> roundTripByParty;
  private Map<StatementId, Instant> firstSeenByStatementId = Map.of();

  /**
   * The start time of the warning that the host is not recording statements, or null if that
   * warning is not active. It stays the same as long as any statement is overdue.
   */
  private @Nullable Instant warningSince;

  private Instant lastProgress = Instant.MIN;
  private Instant lastUnreachable = Instant.MIN;
  private Instant lastMissedHeartbeat = Instant.MIN;

  OrderingMonitor(
      Warnings warnings,
      Predicate<StatementId> isRecorded,
      Function<String, Duration> roundTripByParty) {
    this.warnings = warnings;
    this.isRecorded = isRecorded;
    this.roundTripByParty = roundTripByParty;
  }

  /**
   * Raises the warning that the host is not recording this node's statements if they have waited
   * too long, and clears it otherwise.
   *
   * @param unrecordedStatements this node's statements that are not yet recorded
   * @param partiesNotReached returns the parties that have not received a statement signed before
   *     the given time
   * @return whether the warning is raised
   */
  boolean update(
      List<Statement> unrecordedStatements,
      String host,
      Instant now,
      Function<Instant, List<String>> partiesNotReached) {
    Instant oldest = observeStatements(unrecordedStatements, now);
    observeLink(host, now);
    Duration stallMax =
        RECORDING_DELAY_MAX.plus(roundTripByParty.apply(host).multipliedBy(ROUND_TRIPS_ALLOWED));
    boolean overdue =
        hasElapsed(WAITING_TIME_MAX, now, oldest)
            || hasElapsed(stallMax, now, oldest, lastProgress)
            || (warningSince != null && hasElapsed(RECORDING_DELAY_MAX, now, oldest));
    if (!overdue) {
      warningSince = null;
      warnings.clear(WarningKind.NOT_ORDERED);
      return false;
    }
    Instant start = warningSince == null ? oldest : warningSince;
    warningSince = start;
    Sentence text = Sentence.of("warning.not-ordered", host);
    List<String> behind = partiesNotReached.apply(now.minus(RECORDING_DELAY_MAX.dividedBy(2)));
    if (!behind.isEmpty()) {
      text = text.followedBy(Sentence.of("warning.not-ordered.undelivered", behind));
    }
    boolean escalated =
        hasElapsed(WAITING_TIME_MAX, now, oldest, lastUnreachable)
            || hasElapsed(
                stallMax, now, oldest, lastProgress, lastUnreachable, lastMissedHeartbeat);
    warnings.raise(new Views.Trouble(start, WarningKind.NOT_ORDERED, text, escalated));
    return true;
  }

  /** Notes any progress, and returns since when the oldest statement has waited. */
  private Instant observeStatements(List<Statement> unrecordedStatements, Instant now) {
    Map<StatementId, Instant> seen = new HashMap<>();
    for (Statement each : unrecordedStatements) {
      Instant first = firstSeenByStatementId.getOrDefault(each.id(), now);
      seen.put(each.id(), first.isAfter(now) ? now : first);
    }
    if (lastProgress.isAfter(now)
        || firstSeenByStatementId.keySet().stream()
            .anyMatch(id -> !seen.containsKey(id) && isRecorded.test(id))) {
      lastProgress = now;
    }
    firstSeenByStatementId = seen;
    return seen.values().stream().min(Comparator.naturalOrder()).orElse(now);
  }

  private void observeLink(String host, Instant now) {
    if (lastUnreachable.isAfter(now) || warnings.isActive(WarningKind.NOT_REACHABLE.about(host))) {
      lastUnreachable = now;
    }
    if (lastMissedHeartbeat.isAfter(now)
        || warnings
            .heartbeats()
            .timeSinceLastSuccess(CheckName.PEER, host)
            .filter(age -> age.compareTo(HEARTBEAT_AGE_MAX) > 0)
            .isPresent()) {
      lastMissedHeartbeat = now;
    }
  }

  /** Returns whether the duration has passed since each of the given times. */
  private static boolean hasElapsed(Duration duration, Instant now, Instant... times) {
    return Stream.of(times).noneMatch(time -> time.plus(duration).isAfter(now));
  }
}
