package hotline.console.todo;

import hotline.api.view.CallViews.CallState;
import hotline.api.view.CallViews.VoiceCall;
import hotline.console.call.CallDescription;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Template;
import hotline.console.todo.TodoItem.Rank;
import hotline.console.todo.TodoItem.State;
import java.util.List;
import java.util.Objects;

/**
 * Creates a card in the to-do list for each call that is ringing, is connected or has just ended. A
 * card ranks below every STOP and every unanswered alarm. Acknowledging a ring only silences it:
 * the other party learns nothing, and the call can still be answered.
 */
final class CallItems {
  static final String KEY_PREFIX = "call-";

  private CallItems() {}

  static List<TodoItem> of(PageContext page) {
    return page.api().calls().currentCalls().stream()
        .filter(call -> call.own() || call.state() != CallState.DECLINED)
        .map(call -> toItem(new CallDescription(page, call)))
        .filter(
            item -> item.state() != State.UNSEEN || !page.acknowledgedItems().contains(item.key()))
        .toList();
  }

  private static TodoItem toItem(CallDescription text) {
    VoiceCall call = text.call();
    Html body = Template.of("call/card", text.page(), "text", text);
    boolean incoming = call.state() == CallState.RINGING && !call.own();
    boolean missed = call.state() == CallState.UNANSWERED;
    String priority = incoming || missed || call.fallback() != null ? "p2" : "p3";
    // The party in the key gives each party's calls a separate group, so that the sidebar never
    // omits a call.
    String suffix = call.otherParty() + ":" + call.id();
    if (!text.isActive()) {
      return new TodoItem(
          KEY_PREFIX + "over-" + suffix,
          Rank.STANDING,
          priority,
          State.UNSEEN,
          text.cardTitle(),
          body);
    }
    State state = incoming ? State.UNACCEPTED : State.QUIET;
    return new TodoItem(KEY_PREFIX + suffix, Rank.DUE, priority, state, text.cardTitle(), body)
        .withTime(Objects.requireNonNullElse(call.answered(), call.rang()))
        .inSection(TodoSection.ACT_NOW);
  }
}
