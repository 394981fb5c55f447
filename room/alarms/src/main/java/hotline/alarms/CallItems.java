package hotline.alarms;

import hotline.api.alarm.Severity;
import hotline.api.alarm.TodoSection;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.CallViews.CallState;
import hotline.api.view.CallViews.VoiceCall;
import hotline.text.Sentence;
import java.util.List;
import java.util.Objects;

/**
 * Creates a card in the to-do list for each call that is ringing, is connected or has just ended. A
 * card ranks below every STOP and every unanswered alarm. Acknowledging a ring only silences it:
 * the other party learns nothing, and the call can still be answered.
 */
final class CallItems {
  private CallItems() {}

  static List<TodoItem> of(RuleContext context) {
    return context.api().calls().currentCalls().stream()
        .filter(call -> call.own() || call.state() != CallState.DECLINED)
        .map(CallItems::toItem)
        .toList();
  }

  private static TodoItem toItem(VoiceCall call) {
    // The party in the key gives each party's calls a separate group, so that the sidebar never
    // omits a call.
    String suffix = call.otherParty() + ":" + call.id();
    TodoItem item;
    if (call.state() == CallState.RINGING || call.state() == CallState.CONNECTED) {
      boolean incoming = call.state() == CallState.RINGING && !call.own();
      ItemKind kind = incoming ? ItemKind.INCOMING_CALL : ItemKind.ACTIVE_CALL;
      item =
          TodoItem.of(kind, "call-" + suffix, call, title(call))
              .withRaised(call.rang())
              .withTime(Objects.requireNonNullElse(call.answered(), call.rang()))
              .inSection(TodoSection.ACT_NOW);
    } else {
      item = TodoItem.of(ItemKind.ENDED_CALL, "call-over-" + suffix, call, title(call));
    }
    boolean needsAction = call.state() == CallState.UNANSWERED || call.fallback() != null;
    return (needsAction ? item.withSeverity(Severity.MAJOR) : item).withParty(call.otherParty());
  }

  private static Sentence title(VoiceCall call) {
    String key =
        switch (call.state()) {
          case RINGING -> call.own() ? "call.title.ringing" : "call.from";
          case CONNECTED -> "call.title.connected";
          case ENDED -> "call.title.ended";
          case DECLINED -> "call.title.declined";
          case UNANSWERED -> call.own() ? "call.title.unanswered" : "call.title.missed";
        };
    return Sentence.of(key, TitleNames.party(call.otherParty()));
  }
}
