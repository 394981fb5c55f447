package hotline.console.todo;

import static hotline.console.todo.ScriptedApi.sample;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.BoundaryViews;
import hotline.api.view.KeepOutViews;
import hotline.api.view.KeepOutViews.KeepOutCheck;
import hotline.api.view.MessagingViews;
import hotline.text.Sentence;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which items leave a list calm. */
class NothingToDoTest {
  private static TodoItem keepOut(KeepOutCheck check) {
    return TodoItem.of(
        ItemKind.KEEP_OUT,
        "keep-out:1",
        sample(
            KeepOutViews.KeepOut.class,
            "check",
            check,
            "message",
            sample(MessagingViews.Message.class)),
        Sentence.EMPTY);
  }

  private static long attentionFor(TodoItem item) {
    return new TodoList(List.of(item), AdviceMode.INCLUDED).attentionCount();
  }

  @Test
  void onlyCountsAndIdleKeepOutsNeedNoAttention() {
    assertThat(
            attentionFor(
                TodoItem.of(
                    ItemKind.CROSSINGS,
                    "crossings:river",
                    sample(BoundaryViews.CrossingCount.class),
                    Sentence.EMPTY)))
        .isZero();
    assertThat(attentionFor(keepOut(KeepOutCheck.CHECKED))).isZero();
    assertThat(attentionFor(keepOut(KeepOutCheck.STOPPED))).isOne();
    assertThat(attentionFor(keepOut(KeepOutCheck.CHECKED).withRank(TodoItem.Rank.STOP))).isOne();
  }
}
