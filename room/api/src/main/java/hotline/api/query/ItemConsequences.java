package hotline.api.query;

import hotline.api.alarm.Consequence;
import hotline.api.alarm.LostFunction;
import hotline.api.alarm.WarningKind;
import hotline.api.query.HealthApi.HealthCheck;
import hotline.api.view.Views;
import java.util.List;

/** Determines the {@link Consequence} of the to-do items that report faults. */
public final class ItemConsequences {
  private ItemConsequences() {}

  /** Returns an item's consequence, which is {@code INFORMATION} unless it reports a fault. */
  public static Consequence of(TodoItem item) {
    return switch (item.kind()) {
      case NODE_WARNING -> item.subjectAs(Views.Trouble.class).id().kind().consequence();
      case CHECK_FAILED -> of(item.subjectAs(HealthCheck.class));
      case URGENT_ONLY -> Consequence.CHECK_AND_ALERTS_LOST;
      case RECORD_STALLED -> Consequence.CHECK_DELAYED;
      case RULE_FAILED -> Consequence.TASK_LOST;
      default -> Consequence.INFORMATION;
    };
  }

  /** Returns the consequence of a health check's failure, if no warning explains it. */
  public static Consequence of(HealthCheck check) {
    return switch (check.name()) {
      case PEER -> Consequence.LINK_LOST;
      case PORT -> Consequence.STOP_LOST;
      case RECORD -> Consequence.CHECK_DELAYED;
      case CLOCK -> Consequence.CHECK_AT_RISK;
      case TRAFFIC -> Consequence.ALERTS_LOST;
      case FEED -> Consequence.ALERTS_AT_RISK;
      case TASK -> Consequence.TASK_LOST;
      case CONNECTOR -> Consequence.MAINTENANCE;
      case STATUS, WATCH, SOUND -> Consequence.INFORMATION;
    };
  }

  /** Returns what an item reports as lost now. Acknowledging the item does not change this. */
  public static LostFunction lossOf(TodoItem item) {
    return item.state() == TodoItem.State.QUIET ? LostFunction.NOTHING : of(item).loss();
  }

  /**
   * Returns what an item reports as lost, given the whole list. A closed record does not stop the
   * traffic alerts if they continue with the last known flights.
   */
  public static LostFunction lossOf(TodoItem item, List<TodoItem> all) {
    LostFunction loss = lossOf(item);
    return loss == LostFunction.CONFLICT_CHECK_AND_TRAFFIC_ALERTS
            && all.stream()
                .anyMatch(each ->
                    each.subject() instanceof Views.Trouble warning
                        && warning.id().kind() == WarningKind.LAST_KNOWN_FLIGHTS)
        ? LostFunction.CONFLICT_CHECK
        : loss;
  }
}
