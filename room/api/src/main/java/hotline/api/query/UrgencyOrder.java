package hotline.api.query;

import hotline.api.alarm.Severity;
import hotline.api.query.TodoItem.Rank;
import hotline.api.query.TodoItem.State;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.TrafficViews;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The order of the to-do list. Items are ordered by rank and then by time, and information follows
 * everything that needs action.
 *
 * <p>Immediate items are divided into tiers. Within a tier of alerts, this party's aircraft come
 * first, and then the soonest closest approach. Acknowledging an alert therefore does not move it
 * while its aircraft converge.
 */
final class UrgencyOrder {
  private enum Tier {
    /** A STOP or DISTRESS that has not been answered. */
    CRITICAL,
    OWN_FEED_ALERT,
    OTHER,
    REPORTED_ALERT,
    /** An acknowledged alert whose aircraft do not converge, such as those of an escort. */
    STEADY_ALERT
  }

  private UrgencyOrder() {}

  static Comparator<TodoItem> create() {
    Comparator<@Nullable Instant> earliestFirst = Comparator.nullsLast(Comparator.naturalOrder());
    return Comparator.comparing(TodoItem::isInformation)
        .thenComparing(TodoItem::effectiveRank)
        .thenComparing(UrgencyOrder::tierOf)
        .thenComparing(UrgencyOrder::yieldsWithinTier)
        .thenComparing(UrgencyOrder::closestApproachOf, earliestFirst)
        .thenComparing(item -> item.rank() == Rank.IMMEDIATE ? item.severity() : Severity.CRITICAL)
        .thenComparing(TodoItem::isKeepOut)
        .thenComparing(TodoItem::time, earliestFirst);
  }

  private static Tier tierOf(TodoItem item) {
    if (item.rank() != Rank.IMMEDIATE) {
      return Tier.OTHER;
    }
    boolean isSteady = item.state() == State.ACCEPTED && closestApproachOf(item) == null;
    return switch (item.subject()) {
      case TrafficViews.Alert _ -> isSteady ? Tier.STEADY_ALERT : Tier.OWN_FEED_ALERT;
      case ReportedAlert _ -> isSteady ? Tier.STEADY_ALERT : Tier.REPORTED_ALERT;
      case null, default -> item.severity() == Severity.CRITICAL ? Tier.CRITICAL : Tier.OTHER;
    };
  }

  /** Returns true for an alert of others' aircraft, and for any other silent immediate item. */
  private static boolean yieldsWithinTier(TodoItem item) {
    return item.rank() == Rank.IMMEDIATE
        && switch (item.subject()) {
          case TrafficViews.Alert alert -> !alert.first().own() && !alert.second().own();
          case ReportedAlert alert -> alert.aircraft() == null || !alert.aircraft().own();
          case null, default -> !item.sounds();
        };
  }

  private static @Nullable Instant closestApproachOf(TodoItem item) {
    if (item.rank() != Rank.IMMEDIATE) {
      return null;
    }
    if (item.parts().size() > 1) {
      return item.parts().stream()
          .flatMap(each -> Stream.ofNullable(closestApproachOf(each)))
          .min(Comparator.naturalOrder())
          .orElse(null);
    }
    return switch (item.subject()) {
      case TrafficViews.Alert alert -> alert.closestApproach();
      case ReportedAlert alert -> alert.closestApproach();
      case null, default -> null;
    };
  }
}
