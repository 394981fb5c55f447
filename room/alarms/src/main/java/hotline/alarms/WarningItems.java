package hotline.alarms;

import hotline.api.alarm.Severity;
import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.api.query.IfRecordOpen;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.query.TodoItem.Rank;
import hotline.api.query.TodoItem.State;
import hotline.api.view.Views;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Creates an item for each warning of the node that no other rule reports. */
final class WarningItems {
  private WarningItems() {}

  /** Returns the items that need no record, which include the alarm for an unreadable STOP. */
  static List<TodoItem> ofNode(RuleContext context) {
    List<TodoItem> items = toItems(context, false);
    if (!context.isRecordOpen()) {
      items.add(urgentOnlyItem(context));
    }
    return items;
  }

  static List<TodoItem> ofRecord(RuleContext context) {
    return toItems(context, true);
  }

  private static List<TodoItem> toItems(RuleContext context, boolean ofRecord) {
    List<TodoItem> items = new ArrayList<>();
    for (Views.Trouble warning : context.line().troubles()) {
      if (needsRecord(warning.id().kind()) == ofRecord
          && !isReportedByAnotherRule(context, warning.id())) {
        items.add(toItem(warning));
      }
    }
    return items;
  }

  /** Returns whether the record is read to raise a warning, or to decide whether to list it. */
  private static boolean needsRecord(WarningKind kind) {
    return switch (kind) {
      case HANDOVER_PENDING, LINE_CHECK_OVERDUE, PROFILE_EXCEEDED, NOTICES_OUTSIDE -> true;
      case KEY_REVOKED, KEYS_LOW, TEXTS_LOW, NOTICES_LOW, STARTS_LOW -> true;
      case NOTICE_WITHDRAWN, STATEMENT_REFUSED -> true;
      default -> false;
    };
  }

  private static boolean isReportedByAnotherRule(RuleContext context, WarningId id) {
    return switch (id.kind()) {
      case UNACKNOWLEDGED_MESSAGE, URGENT_ONLY, CONFORMANCE -> true;
      case DIRECT_SUSPENSION, DIRECT_OVERDUE, DIRECT_WITHDRAWN, DIRECT_REFUSED -> true;
      case NOTICE_WITHDRAWN -> hasUndeclaredFlight(context, true);
      case STATEMENT_REFUSED ->
          id.subject().equals("notice") && hasUndeclaredFlight(context, false);
      default -> false;
    };
  }

  private static boolean hasUndeclaredFlight(RuleContext context, boolean withdrawn) {
    return IfRecordOpen.queryOrEmptyList(() -> context.api().flightAttention().undeclaredFlights())
        .stream()
        .anyMatch(flight -> flight.withdrawn() == withdrawn);
  }

  static TodoItem toItem(Views.Trouble warning) {
    String code = warning.code();
    String key = code.split("-", 2)[0] + ":" + code + "-" + warning.since().getEpochSecond();
    TodoItem item =
        TodoItem.of(ItemKind.NODE_WARNING, key, warning, WarningTitles.of(warning))
            .withState(warning.alarm() ? State.UNACCEPTED : State.QUIET)
            .withRaised(warning.since())
            .withTime(warning.since());
    return switch (warning.id().kind()) {
      case NOT_REACHABLE, STOP_IN_OTHER_MODE -> item.withRank(Rank.DUE);
      case CONNECTOR_NOT_STARTED, SSO_NOT_STARTED, TERRAIN_UNUSABLE ->
          item.withCause("start-" + warning.since());
      case FEED_FAULT ->
          item.withCause(ContactLossItems.causeOf(warning.id().subject(), warning.since()));
      case UNREADABLE_STOP, UNREADABLE_DISTRESS ->
          item.withRank(Rank.IMMEDIATE)
              .withSeverity(Severity.CRITICAL)
              .withParty(warning.id().subject());
      default -> item;
    };
  }

  /** Returns the item for a closed record. It sounds after a failure, but not during a start. */
  private static TodoItem urgentOnlyItem(RuleContext context) {
    Instant since =
        context.findWarning(WarningKind.URGENT_ONLY).map(Views.Trouble::since).orElse(null);
    TodoItem item =
        TodoItem.of(
            ItemKind.URGENT_ONLY,
            "urgent-only:" + Objects.toString(since, ""),
            null,
            Sentence.of("todo.urgent-only"));
    return since == null ? item.withState(State.QUIET) : item.withRaised(since).withTime(since);
  }
}
