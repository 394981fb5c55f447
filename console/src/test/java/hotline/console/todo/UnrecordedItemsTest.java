package hotline.console.todo;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.console.FakeLine;
import hotline.console.Screen;
import hotline.console.ShowPages;
import hotline.node.api.DirectApi.Unrecorded;
import org.junit.jupiter.api.Test;

/** Statements that arrived directly, on the pages. */
class UnrecordedItemsTest {
  private final FakeLine line = new FakeLine();
  private final Screen screen = new Screen(line);

  @Test
  void eachStatementIsShownOnceAndMarkedAsNotRecorded() {
    ShowPages.stage(line, "unrecorded");

    String list = screen.html("/todo").split("id=\"todo-all\"", 2)[1].split("</main>", 2)[0];

    assertThat(list.replaceAll("<[^>]*>", ""))
        .containsOnlyOnce("South has suspended the line (not yet recorded)")
        .containsOnlyOnce("Answer from South (not yet recorded)")
        .containsOnlyOnce("South has withdrawn a statement")
        .doesNotContain("The node reports a problem");
    assertThat(screen.html("/status")).contains("Suspension, not yet recorded");
    Unrecorded first = line.unrecorded.getFirst();
    assertThat(screen.get("/unrecorded/" + first.id()).status()).isEqualTo(200);
  }
}
