package hotline.console.todo;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.BoundaryViews;
import hotline.api.view.KeepOutViews;
import hotline.api.view.KeepOutViews.KeepOutCheck;
import hotline.console.SampleMessages;
import hotline.console.Samples;
import hotline.text.Sentence;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which items leave a list calm. */
class NothingToDoTest {
  private static TodoItem keepOut(KeepOutCheck check) {
    var area =
        new KeepOutViews.KeepOutArea(
            KeepOutViews.KeepOutShape.CIRCLE,
            List.of(47_000_000_000L, 8_000_000_000L),
            9_260_000L,
            Samples.bandInFeet(0, 20_000),
            Samples.NOW,
            null,
            null,
            Sentence.EMPTY,
            KeepOutViews.KeepOutLabel.EMPTY);
    var keepOut =
        new KeepOutViews.KeepOut(
            "1",
            "south",
            false,
            Samples.NOW,
            SampleMessages.incomingStop(),
            area,
            List.of(),
            KeepOutViews.KeepOutPeriod.CURRENT,
            check,
            null,
            null,
            null,
            Sentence.EMPTY,
            false);
    return TodoItem.of(ItemKind.KEEP_OUT, "keep-out:1", keepOut, Sentence.EMPTY);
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
                    new BoundaryViews.CrossingCount(
                        "river", "The River", null, null, 0, 0, 0, false, null, null, List.of()),
                    Sentence.EMPTY)))
        .isZero();
    assertThat(attentionFor(keepOut(KeepOutCheck.CHECKED))).isZero();
    assertThat(attentionFor(keepOut(KeepOutCheck.STOPPED))).isOne();
    assertThat(attentionFor(keepOut(KeepOutCheck.CHECKED).withRank(TodoItem.Rank.STOP))).isOne();
  }
}
