package hotline.connectors.paging;

import hotline.connectors.spi.SettingsTable;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings that decide which alarms one receiver is paged for, and when.
 *
 * @param stopAfter how long a STOP or DISTRESS sounds before it is paged
 * @param after how long any other alarm sounds before it is paged
 * @param heartbeat the interval between heartbeats; null if none are sent
 * @param receiverHoldsAlerts whether the receiver repeats pages itself, as Alertmanager does. A
 *     repetition then merely refreshes its alert, and the end of an alarm is resent.
 * @param dailyLimit the number of messages that the receiver accepts in a day; zero for no limit
 */
record PagingPolicy(
    Set<PagedKind> kinds,
    Duration stopAfter,
    Duration after,
    Duration repeat,
    @Nullable Duration heartbeat,
    boolean receiverHoldsAlerts,
    int dailyLimit) {
  private static final Duration ONE_SECOND = Duration.ofSeconds(1);
  private static final Duration ONE_DAY = Duration.ofDays(1);
  private static final Duration BACKED_OFF_REPEAT_MAX = Duration.ofHours(1);
  private static final int DAILY_LIMIT_MAX = 1_000_000;

  /** How often a STOP or DISTRESS is repeated at the full rate if the receiver has a quota. */
  private static final int STOP_REPETITIONS_BEFORE_BACKOFF = 15;

  /**
   * Reads the policy from a connector's settings.
   *
   * @param fixedRepeat the repeat interval that the protocol requires; null if the user may
   *     configure it
   * @param defaultDailyLimit the default of {@code daily-limit}
   */
  static PagingPolicy parse(
      SettingsTable table,
      @Nullable Duration fixedRepeat,
      @Nullable Duration heartbeat,
      int defaultDailyLimit) {
    Set<PagedKind> kinds =
        table
            .strings("alarms")
            .map(PagingPolicy::parseKinds)
            .orElseGet(() -> EnumSet.complementOf(EnumSet.of(PagedKind.MAINTENANCE)));
    if (kinds.isEmpty() && heartbeat == null) {
      throw SettingsTable.invalid(
          "alarms", "nothing would be sent; list a kind of alarm, or remove this setting");
    }
    int dailyLimit =
        fixedRepeat != null
            ? 0
            : table.count("daily-limit", DAILY_LIMIT_MAX).orElse(defaultDailyLimit);
    if (dailyLimit > 0 && heartbeat != null) {
      throw SettingsTable.invalid(
          "daily-limit", "heartbeats would use up the limit; give them a connector of their own");
    }
    return new PagingPolicy(
        kinds,
        table.duration("stop-after", Duration.ZERO, ONE_DAY).orElse(Duration.ZERO),
        table.duration("after", Duration.ZERO, ONE_DAY).orElse(Duration.ofSeconds(30)),
        fixedRepeat != null
            ? fixedRepeat
            : table.duration("repeat", ONE_SECOND, ONE_DAY).orElse(Duration.ofMinutes(2)),
        heartbeat,
        fixedRepeat != null,
        dailyLimit);
  }

  static @Nullable Duration parseHeartbeatInterval(SettingsTable table) {
    return table.duration("heartbeat", ONE_SECOND, Duration.ofHours(1)).orElse(null);
  }

  private static Set<PagedKind> parseKinds(List<String> words) {
    List<String> known = Stream.of(PagedKind.values()).map(PagedKind::externalName).toList();
    if (!known.containsAll(words)) {
      throw SettingsTable.invalid("alarms", "list only " + String.join(", ", known));
    }
    Set<PagedKind> kinds = EnumSet.allOf(PagedKind.class);
    kinds.removeIf(kind -> !words.contains(kind.externalName()));
    return kinds;
  }

  /**
   * Returns the interval before the next repetition of a page. It doubles with each repetition, up
   * to an hour. A STOP or DISTRESS backs off only if the receiver has a quota, and later.
   */
  Duration repeatIntervalOf(PagedKind kind, int repetitionsSent) {
    if (receiverHoldsAlerts
        || (kind.isStopOrDistress() && dailyLimit == 0)
        || repeat.compareTo(BACKED_OFF_REPEAT_MAX) >= 0) {
      return repeat;
    }
    int doublings =
        repetitionsSent - (kind.isStopOrDistress() ? STOP_REPETITIONS_BEFORE_BACKOFF - 1 : 0);
    Duration interval = repeat.multipliedBy(1L << Math.clamp(doublings, 0, 12));
    return interval.compareTo(BACKED_OFF_REPEAT_MAX) < 0 ? interval : BACKED_OFF_REPEAT_MAX;
  }

  /** Returns how long the report of an alarm's end is resent after the receiver has accepted it. */
  Duration endOfAlarmResendPeriod() {
    return receiverHoldsAlerts ? AlertmanagerChannel.RESOLVED_RESEND_PERIOD : Duration.ZERO;
  }

  Duration pagingDelayOf(PagedKind kind) {
    return kind.isStopOrDistress() ? stopAfter : after;
  }
}
