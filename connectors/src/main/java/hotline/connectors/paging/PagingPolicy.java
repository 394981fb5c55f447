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
 */
record PagingPolicy(
    Set<PagedKind> kinds,
    Duration stopAfter,
    Duration after,
    Duration repeat,
    @Nullable Duration heartbeat) {
  private static final Duration ONE_SECOND = Duration.ofSeconds(1);
  private static final Duration ONE_DAY = Duration.ofDays(1);

  /**
   * Reads the policy from a connector's settings.
   *
   * @param fixedRepeat the repeat interval that the protocol requires; null if the user may
   *     configure it
   */
  static PagingPolicy parse(
      SettingsTable table, @Nullable Duration fixedRepeat, @Nullable Duration heartbeat) {
    Set<PagedKind> kinds =
        table
            .strings("alarms")
            .map(PagingPolicy::parseKinds)
            .orElseGet(() -> EnumSet.allOf(PagedKind.class));
    if (kinds.isEmpty() && heartbeat == null) {
      throw SettingsTable.invalid(
          "alarms", "nothing would be sent; list a kind of alarm, or remove this setting");
    }
    return new PagingPolicy(
        kinds,
        table.duration("stop-after", Duration.ZERO, ONE_DAY).orElse(Duration.ZERO),
        table.duration("after", Duration.ZERO, ONE_DAY).orElse(Duration.ofSeconds(30)),
        fixedRepeat != null
            ? fixedRepeat
            : table.duration("repeat", ONE_SECOND, ONE_DAY).orElse(Duration.ofMinutes(2)),
        heartbeat);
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

  Duration pagingDelayOf(PagedKind kind) {
    return kind.isStopOrDistress() ? stopAfter : after;
  }
}
