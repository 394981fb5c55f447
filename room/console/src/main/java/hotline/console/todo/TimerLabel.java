package hotline.console.todo;

import hotline.api.query.TodoItem;
import hotline.api.view.FlightViews;
import hotline.api.view.KeepOutViews;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.OpenItems;
import hotline.api.view.traffic.PositionViews;
import hotline.api.view.traffic.ProximityViews;
import hotline.console.message.MessageText;
import hotline.console.page.PageContext;
import hotline.console.traffic.PredictedPass;
import org.jspecify.annotations.Nullable;

/** What the timer of a to-do item measures, before and after its instant. */
public enum TimerLabel {
  ACKNOWLEDGE("todo.timer.to-acknowledge", "todo.timer.overdue"),
  ANSWER("todo.timer.to-answer", "todo.timer.overdue"),
  START(null, "todo.timer.since-start"),
  OUR_TAKE_OFF("todo.timer.to-take-off", "todo.timer.late"),
  /** A broad flight of this party is urgent from the start of its blocks. */
  OUR_BLOCKS("todo.timer.to-blocks", "todo.timer.since-blocks"),
  THEIR_TAKE_OFF("todo.timer.to-their-start", "todo.timer.since-their-start"),
  END("todo.timer.to-end", "todo.timer.since-end"),
  ENTRY("todo.timer.to-entry", "todo.timer.since-entry"),
  CROSSING("todo.timer.to-line", "todo.timer.since-line"),
  LOSS("todo.timer.to-loss", "todo.timer.since-loss"),
  PASS("todo.timer.to-pass", "todo.timer.since-pass"),
  /** The instant is in the future only if the other party's clock is ahead. */
  SENT("todo.timer.since-sent", "todo.timer.since-sent"),
  AGE("todo.timer.ago", "todo.timer.ago");

  /** Is null if the timer needs no label, and reads as in "in 17 min". */
  public final @Nullable String keyBefore;

  public final String keyAfter;

  TimerLabel(@Nullable String keyBefore, String keyAfter) {
    this.keyBefore = keyBefore;
    this.keyAfter = keyAfter;
  }

  public static TimerLabel of(PageContext page, TodoItem item) {
    TodoItem.Milestone milestone = item.facts().milestone();
    if (milestone == TodoItem.Milestone.THEIR_TAKE_OFF) {
      return THEIR_TAKE_OFF;
    }
    if (milestone != null) {
      String flight = item.subjectAs(FlightViews.Conflict.class).ownEntity();
      boolean isBroad = page.findNotice(flight).filter(each -> each.broad() != null).isPresent();
      return isBroad ? OUR_BLOCKS : OUR_TAKE_OFF;
    }
    if (item.subject() instanceof Message newest) {
      OpenItems.Flood flood = item.flood();
      MessageText text = new MessageText(page, flood == null ? newest : flood.oldest());
      if (text.timerInstant().equals(text.firstPassedAt())) {
        return SENT;
      }
      return text.isAwaitingAcknowledgement() ? ACKNOWLEDGE : ANSWER;
    }
    if (PredictedPass.of(item).isPresent()) {
      return PASS;
    }
    if (item.subject() instanceof PositionViews.ReportedAlert alert) {
      return alert.aircraft() == null ? ENTRY : LOSS;
    }
    return switch (item.kind()) {
      case PREDICTED_SEPARATION_LOSS, SEPARATION_LOSS -> LOSS;
      case BACKSTOP -> PASS;
      case PROXIMITY ->
          item.subjectAs(ProximityViews.Warning.class).line() == null ? ENTRY : CROSSING;
      case KEEP_OUT ->
          item.subjectAs(KeepOutViews.KeepOut.class).period() == KeepOutViews.KeepOutPeriod.UPCOMING
              ? START
              : END;
      case KEEP_OUT_OVER, OFFER, WAITING_OFFER, SIGN_IN_LAPSE -> END;
      case UNRECORDED_QUESTION -> item.state() == TodoItem.State.QUIET ? AGE : ANSWER;
      case RESTORATION, UNRECORDED_STATUS, UNRECORDED_ANSWER, UNRECORDED_ENDED -> AGE;
      default -> START;
    };
  }
}
