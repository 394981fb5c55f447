package hotline.alarms;

import hotline.api.alarm.Severity;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.query.TodoItem.Rank;
import hotline.api.view.KeepOutViews.KeepOut;
import hotline.api.view.KeepOutViews.KeepOutCheck;
import hotline.api.view.KeepOutViews.KeepOutPeriod;
import hotline.api.view.MessagingViews;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Creates the to-do items for the keep-outs in effect. Until a keep-out is answered, {@link
 * MessageItems} lists it like any other STOP, so that its alarm does not wait for this rule.
 */
final class KeepOutItems {
  private KeepOutItems() {}

  /**
   * Returns whether a message is a keep-out that every addressee has answered, and none refused.
   */
  static boolean isSettled(MessagingViews.Message message) {
    return message.understood().keepOut() != null
        && message.delivery().answered() != null
        && !(message.own()
            && message.answers().stream().anyMatch(each -> each.word().isNegative()));
  }

  static List<TodoItem> of(RuleContext context) {
    List<KeepOut> keepOuts = context.api().keepOuts().keepOutsInEffect();
    if (keepOuts.isEmpty()) {
      return List.of();
    }
    Set<String> listedAsMessage =
        context.openItems().messages().stream()
            .filter(each -> !isSettled(each))
            .map(MessagingViews.Message::id)
            .collect(Collectors.toSet());
    List<TodoItem> items = new ArrayList<>();
    for (KeepOut each : keepOuts) {
      MessagingViews.Message message = each.message();
      if (each.own() && each.period() == KeepOutPeriod.OVER && message != null) {
        items.add(toOverItem(each));
      } else if (each.check() != KeepOutCheck.TOO_MANY
          && !listedAsMessage.contains(each.id())
          // An unanswered one is counted in the row of a flood, which cannot name flights.
          && (message == null || isSettled(message) || mayAffectAny(each))) {
        items.add(toItem(each));
      }
    }
    keepOuts.stream()
        .filter(KeepOut::senderExceedsLimit)
        .map(KeepOut::from)
        .distinct()
        .forEach(party -> items.add(toUncheckedItem(party, keepOuts)));
    return items;
  }

  private static boolean mayAffectAny(KeepOut keepOut) {
    var effect = keepOut.affected();
    return effect != null && (effect.affectsAny() || !effect.unchecked().isEmpty());
  }

  private static TodoItem toItem(KeepOut keepOut) {
    Sentence title = KeepOutTitles.of(keepOut.from(), keepOut.own(), keepOut.area().label());
    TodoItem item =
        TodoItem.of(
                ItemKind.KEEP_OUT,
                "keep-out-in-effect-" + keepOut.from() + ":" + keepOut.id(),
                keepOut,
                title)
            .withRaised(keepOut.signed())
            .withTime(
                keepOut.period() == KeepOutPeriod.UPCOMING
                    ? keepOut.area().start()
                    : keepOut.area().end())
            .withParty(keepOut.own() ? null : keepOut.from())
            .withStatement(keepOut.message() == null ? null : keepOut.id());
    return mayAffectAny(keepOut) || keepOut.check() == KeepOutCheck.RECORD_CLOSED
        ? item.withRank(Rank.STOP).withSeverity(Severity.CRITICAL)
        : item;
  }

  private static TodoItem toOverItem(KeepOut keepOut) {
    return TodoItem.of(
            ItemKind.KEEP_OUT_OVER,
            "keep-out-over:" + keepOut.id(),
            keepOut,
            Sentence.of(
                "keep-out.todo.ended",
                KeepOutTitles.of(keepOut.from(), true, keepOut.area().label())))
        .withRaised(keepOut.area().end())
        .withTime(keepOut.area().end())
        .withStatement(keepOut.id());
  }

  private static TodoItem toUncheckedItem(String party, List<KeepOut> keepOuts) {
    long checked =
        keepOuts.stream()
            .filter(each -> each.from().equals(party))
            .map(KeepOut::check)
            .filter(each -> each == KeepOutCheck.CHECKED || each == KeepOutCheck.RECORD_CLOSED)
            .count();
    return TodoItem.of(
            ItemKind.KEEP_OUTS_UNCHECKED,
            "keep-outs-unchecked:" + party,
            null,
            Sentence.of("keep-out.todo.too-many", TitleNames.party(party), checked))
        .withParty(party);
  }
}
