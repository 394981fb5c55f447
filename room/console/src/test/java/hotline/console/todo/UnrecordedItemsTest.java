package hotline.console.todo;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.UnrecordedStatementApi.Unrecorded;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.UnrecordedState;
import hotline.console.ConsoleClient;
import hotline.console.FakeLine;
import hotline.console.SamplePageServer;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how the pages show statements that arrived directly and are not yet recorded. */
class UnrecordedItemsTest {
  private final FakeLine line = new FakeLine();
  private final ConsoleClient screen = new ConsoleClient(line);

  @Test
  void eachStatementIsShownOnceAndMarkedAsNotRecorded() {
    SamplePageServer.setUpScene(line, "unrecorded");

    String list = screen.fetchHtml("/todo").split("id=\"todo-all\"", 2)[1].split("</main>", 2)[0];

    assertThat(list.replaceAll("<[^>]*>", ""))
        .containsOnlyOnce("South has suspended the line (not yet recorded)")
        .containsOnlyOnce("Answer from South (not yet recorded)")
        .containsOnlyOnce("South has withdrawn a statement")
        .doesNotContain("A statement of South is not recorded");
    assertThat(screen.fetchHtml("/status"))
        .contains("Suspension, not yet recorded")
        .doesNotContain("No party has suspended anything");
    Unrecorded first = line.unrecordedStatements.getFirst();
    assertThat(screen.getPage("/unrecorded/" + first.id()).status()).isEqualTo(200);
  }

  @Test
  void floodsShareRowsAndDoNotHideTheNewestSuspension() {
    SamplePageServer.setUpScene(line, "unrecorded");
    List<Unrecorded> samples = List.copyOf(line.unrecordedStatements);
    line.unrecordedStatements.clear();
    for (int i = 0; i < 60; i++) {
      for (Unrecorded each : samples) {
        line.unrecordedStatements.add(
            new Unrecorded(
                "%064x".formatted(line.unrecordedStatements.size()),
                each.party(),
                each.kind(),
                each.signed(),
                each.received(),
                each.state(),
                each.code(),
                each.open(),
                each.status(),
                each.text(),
                each.message(),
                each.word()));
      }
    }

    String list = screen.fetchHtml("/todo").split("id=\"todo-all\"", 2)[1].split("</main>", 2)[0];

    assertThat(ConsoleClient.countOccurrences(list, "data-key=\"unrecorded-"))
        .isLessThanOrEqualTo(samples.size());
    assertThat(list.replaceAll("<[^>]*>", ""))
        .contains("South has suspended the line (not yet recorded)")
        .contains("Statements from South that are not in the record: 60")
        .doesNotContain("Answer from South (not yet recorded)");
  }

  @Test
  void unrecordedQuestionCanBeAnswered() {
    MessagingViews.Message question =
        line.openMessages().stream()
            .filter(each -> each.kind() == MessageKind.QUERY && !each.own())
            .findFirst()
            .orElseThrow();
    line.unrecordedStatements.add(
        new Unrecorded(
            question.id(),
            "south",
            "QUERY",
            question.signed(),
            question.signed(),
            UnrecordedState.PENDING,
            null,
            true,
            null,
            question.text(),
            null,
            null));

    String item = screen.fetchHtml("/todo").split("data-key=\"unrecorded-query-south:", 2)[1];

    assertThat(item.split("</li>", 2)[0]).contains("Not yet recorded", "value=\"AFFIRM\"");
  }
}
