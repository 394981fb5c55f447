package hotline.alarms;

import hotline.api.RecordUnavailableException;
import hotline.api.alarm.TodoSection;
import hotline.api.query.IfRecordOpen;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.Certainty;
import hotline.api.view.ConflictState;
import hotline.api.view.FlightViews;
import hotline.api.view.FlightViews.Conflict;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Creates the to-do items for conflicts between declared flights. There can be hundreds, so only
 * the most pressing ones become cards.
 */
final class ConflictItems {
  private static final int CARDS_MAX = 2;

  private ConflictItems() {}

  static List<TodoItem> of(RuleContext context) {
    boolean restoring = isRestoring(context);
    Map<String, Sentence> titlesByFlight = new HashMap<>();
    return context.api().conflicts().conflicts(false).stream()
        .filter(conflict -> conflict.overlapEnd().isAfter(context.now()))
        .map(conflict ->
            toItem(
                context,
                conflict,
                titlesByFlight.computeIfAbsent(conflict.ownEntity(), _ -> title(context, conflict)),
                restoring))
        .toList();
  }

  /** Returns whether the conflicts are being rebuilt, so that the absence of one proves nothing. */
  static boolean isRestoring(RuleContext context) {
    try {
      return context.api().progress().isRestoringConflicts();
    } catch (RecordUnavailableException _) {
      // An evaluation is incomplete anyway while the record is closed.
      return false;
    }
  }

  /** Returns whether this party, rather than the other one, has to take the next step. */
  private static boolean isForThisParty(Conflict conflict) {
    return conflict.unresolvable()
        || conflict.offersMoveToThisParty()
        || (!conflict.toMove().equals(conflict.otherParty())
            && conflict.state() != ConflictState.UNABLE);
  }

  private static TodoItem toItem(
      RuleContext context, Conflict conflict, Sentence title, boolean restoring) {
    boolean soon = TodoSection.isImminent(conflict.overlapStart(), context.now());
    boolean due =
        !conflict.quiet()
            && !(restoring && conflict.certainty() == Certainty.POSSIBLE)
            && (soon || conflict.toBeAnsweredHere() || conflict.offersMoveToThisParty());
    String stage = conflict.unresolvable() ? "UNRESOLVABLE" : conflict.state().name();
    TodoSection distant = isForThisParty(conflict) ? TodoSection.LATER : TodoSection.WAITING;
    return TodoItem.of(
            due ? ItemKind.CONFLICT : ItemKind.DISTANT_CONFLICT,
            "conflict:"
                + conflict.reference()
                + "-"
                + stage
                + "-"
                + conflict.overlapStart()
                + "-"
                + soon,
            conflict,
            title)
        .withTime(conflict.overlapStart())
        .withStatement(conflict.conflictMessageIdForThisParty())
        .inSection(soon ? TodoSection.NEXT : distant);
  }

  private static Sentence title(RuleContext context, Conflict conflict) {
    String name =
        IfRecordOpen.queryOrEmpty(() -> context.api().notices().notice(conflict.ownEntity()))
            .map(FlightViews.Notice::label)
            .filter(label -> !label.isBlank())
            .orElse(conflict.ownReference());
    return Sentence.of("todo.conflict", new TitleNames.Identifier(name));
  }

  /**
   * Moves the first conflicts of a sorted list that sound, or that this party must resolve soon, to
   * the section of the cards.
   */
  static List<TodoItem> withMostPressingAsCards(List<TodoItem> items, Instant now) {
    List<TodoItem> result = new ArrayList<>();
    int cards = 0;
    for (TodoItem item : items) {
      boolean card =
          cards < CARDS_MAX
              && item.subject() instanceof Conflict conflict
              && (item.sounds()
                  || (item.section(now) == TodoSection.NEXT && isForThisParty(conflict)));
      cards += card ? 1 : 0;
      result.add(card ? item.inSection(TodoSection.ACT_NOW) : item);
    }
    return result;
  }
}
