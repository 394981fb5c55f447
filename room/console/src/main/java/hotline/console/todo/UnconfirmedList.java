package hotline.console.todo;

import hotline.api.alarm.Severity;
import hotline.api.alarm.WarningKind;
import hotline.api.query.TodoItem;
import hotline.api.view.KeepOutViews.KeepOut;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.Views.Trouble;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.ProximityViews;
import hotline.console.page.PageContext;
import hotline.text.Sentence;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The to-do list of an account that awaits confirmation after a restore. Its user may have been
 * dismissed, so the list shows only the kinds of item that name no declared flight. The other
 * alarms are counted in the item about the account, which sounds for them. Acknowledging that item
 * silences only the screens of unconfirmed accounts, because nobody has read those alarms.
 */
final class UnconfirmedList {
  private static final String KEY_PREFIX = "withheld:";

  private static final Set<WarningKind> SHOWN_WARNINGS =
      Set.of(
          WarningKind.NOT_REACHABLE,
          WarningKind.LINE_CHECK_OVERDUE,
          WarningKind.UNREADABLE_STOP,
          WarningKind.UNREADABLE_DISTRESS,
          WarningKind.STOP_IN_OTHER_MODE,
          WarningKind.FEED_FAULT);

  private UnconfirmedList() {}

  private static boolean isShown(TodoItem item) {
    return switch (item.kind()) {
      case STOP, DISTRESS, WARNING, KEEP_OUT, KEEP_OUT_OVER, KEEP_OUTS_UNCHECKED -> true;
      case OWN_MESSAGE, ANSWER -> item.subjectAs(Message.class).urgent();
      case INCOMING_CALL, ACTIVE_CALL, ENDED_CALL -> true;
      case PREDICTED_SEPARATION_LOSS, SEPARATION_LOSS, PAST_SEPARATION_LOSS, CONTACT_LOST -> true;
      case BACKSTOP, PAST_BACKSTOP, OWN_AIRCRAFT_EMERGENCY, OWN_AIRCRAFT_ADVISORY -> true;
      case REPORTED_ALERT, PAST_REPORTED_ALERT, REPORTED_CONTACT_LOST ->
          item.subjectAs(ReportedAlert.class).aircraft() != null;
      case PROXIMITY, PAST_PROXIMITY, PROXIMITY_CONTACT_LOST ->
          item.subject() instanceof ProximityViews.Warning area
              && (area.keepOut() || area.line() != null);
      case SUSPENSION, ANNOUNCED_SUSPENSION, RESTORATION -> true;
      case URGENT_ONLY, RULE_FAILED, RULE_PENDING -> true;
      case NODE_WARNING -> SHOWN_WARNINGS.contains(item.subjectAs(Trouble.class).id().kind());
      default -> false;
    };
  }

  /** Returns those of the node's items that the account may read. */
  static List<TodoItem> shownAmong(List<TodoItem> all) {
    return all.stream().filter(UnconfirmedList::isShown).map(UnconfirmedList::redact).toList();
  }

  private static TodoItem redact(TodoItem item) {
    return item.subject() instanceof KeepOut keepOut
        ? new TodoItem(
            item.kind(),
            item.key(),
            keepOut.withoutEffect(),
            item.title(),
            item.rank(),
            item.severity(),
            item.state(),
            item.facts())
        : item;
  }

  /** Makes the item about the account stand for the sounding alarms that it may not read. */
  static TodoItem withWithheldAlarms(PageContext page, TodoItem account, List<TodoItem> all) {
    List<TodoItem> alarms = all.stream().filter(each -> each.sounds() && !isShown(each)).toList();
    if (alarms.isEmpty()) {
      return account;
    }
    List<String> occurrences = alarms.stream().map(UnconfirmedList::occurrenceOf).toList();
    TodoItem item =
        account
            .withKey(KEY_PREFIX + page.screenState().registerBatch(occurrences))
            .withTitle(Sentence.of("todo.sign-in.withheld", alarms.size()));
    Optional<Severity> loudest =
        alarms.stream()
            .filter(each -> !page.screenState().isSilencedForUnconfirmed(occurrenceOf(each)))
            .map(TodoItem::severity)
            .min(Comparator.naturalOrder());
    return loudest
        .map(severity -> item.withSeverity(severity).withState(TodoItem.State.UNACCEPTED))
        .orElse(item);
  }

  /** Returns a value that changes when an alarm returns or becomes more severe. */
  private static String occurrenceOf(TodoItem alarm) {
    return alarm.key() + " " + alarm.raised() + " " + alarm.severity();
  }

  /**
   * Silences the withheld alarms if one of the names is that of their item, and returns the names
   * of the items that the account may acknowledge at the node.
   */
  static List<String> acknowledge(PageContext page, List<String> names, List<TodoItem> all) {
    names.stream()
        .filter(each -> each.startsWith(KEY_PREFIX))
        .map(each -> page.screenState().keysRepresentedBy(each.substring(KEY_PREFIX.length())))
        .forEach(page.screenState()::silenceForUnconfirmed);
    List<String> shown =
        shownAmong(all).stream()
            .flatMap(each -> Stream.concat(Stream.of(each), each.parts().stream()))
            .flatMap(each -> Stream.of(each.key(), each.id()))
            .toList();
    return names.stream().filter(shown::contains).toList();
  }
}
