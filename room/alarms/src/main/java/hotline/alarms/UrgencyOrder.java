package hotline.alarms;

import hotline.api.alarm.Severity;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.query.TodoItem.Rank;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.traffic.BackstopFinding;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.TrafficViews.Alert;
import java.time.Instant;
import java.util.Comparator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The order of the to-do list. An unanswered STOP or DISTRESS comes first, and the grave dangers
 * follow by their {@link Gravity}. The other items are ordered by rank and then by time, and
 * information follows everything that needs action.
 *
 * <p>Of two equally grave alerts, one from this node's feeds precedes one that rests on another
 * party's report, and then the sooner closest approach decides.
 */
public final class UrgencyOrder {
  private static final Comparator<@Nullable Instant> EARLIEST_FIRST =
      Comparator.nullsLast(Comparator.naturalOrder());

  public static final Comparator<TodoItem> MOST_URGENT_FIRST =
      Comparator.comparing(TodoItem::isInformation)
          .thenComparing(item -> !isUnansweredStop(item))
          .thenComparing(item -> Gravity.isGraveDanger(item) ? Gravity.of(item) : Gravity.OTHER)
          .thenComparing(UrgencyOrder::effectiveRank)
          .thenComparing(item -> item.isDanger() && !Gravity.isOpenDanger(item))
          .thenComparing(Gravity::of)
          .thenComparing(item -> item.isDanger() ? item.rank() : Rank.IMMEDIATE)
          .thenComparing(item -> item.subject() instanceof ReportedAlert)
          .thenComparing(item -> isImmediate(item) && !item.isDanger() && !item.sounds())
          .thenComparing(UrgencyOrder::closestApproachOf, EARLIEST_FIRST)
          .thenComparing(item -> isImmediate(item) ? item.severity() : Severity.CRITICAL)
          .thenComparing(TodoItem::isKeepOut)
          // The aircraft of a late flight is unprotected now, which precedes every deadline.
          .thenComparing(item -> item.kind() != ItemKind.LATE_FLIGHT)
          // An officer has just asked for this answer, and a pilot is waiting for it.
          .thenComparing(item -> item.kind() != ItemKind.TAKE_OFF_CHECK)
          .thenComparing(TodoItem::time, EARLIEST_FIRST)
          .thenComparing(UrgencyOrder::conflictStartOf, EARLIEST_FIRST);

  private UrgencyOrder() {}

  private static boolean isImmediate(TodoItem item) {
    return item.rank() == Rank.IMMEDIATE;
  }

  private static boolean isUnansweredStop(TodoItem item) {
    return effectiveRank(item) == Rank.IMMEDIATE
        && item.severity() == Severity.CRITICAL
        && !item.isDanger();
  }

  /**
   * Returns the rank for sorting. An open danger never follows a lesser one because of its rank,
   * and an ongoing condition is ranked as due while it sounds. A STOP that cannot be read cannot be
   * answered either, so acknowledging it counts as the answer.
   */
  private static Rank effectiveRank(TodoItem item) {
    if (Gravity.isOpenDanger(item) && Gravity.of(item).compareTo(Gravity.OTHER) <= 0) {
      return Rank.IMMEDIATE;
    }
    if (item.kind() == ItemKind.NODE_WARNING && isImmediate(item) && !item.sounds()) {
      return Rank.STOP;
    }
    return item.rank() == Rank.STANDING && item.sounds() ? Rank.DUE : item.rank();
  }

  private static @Nullable Instant conflictStartOf(TodoItem item) {
    return item.subject() instanceof Conflict conflict ? conflict.overlapStart() : null;
  }

  private static @Nullable Instant closestApproachOf(TodoItem item) {
    if (!item.isDanger()) {
      return null;
    }
    return item.parts().stream()
        .flatMap(part ->
            switch (part.subject()) {
              case Alert alert -> Stream.ofNullable(alert.closestApproach());
              case ReportedAlert alert -> Stream.ofNullable(alert.closestApproach());
              case BackstopFinding finding -> Stream.ofNullable(finding.collision());
              case null, default -> Stream.<Instant>empty();
            })
        .min(Comparator.naturalOrder())
        .orElse(null);
  }
}
