package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.MessageKind;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the pages with hard-coded lists of statement kinds are complete. */
class KindsOnPagesTest {

  @Test
  void paperFormDoesNotCallALiftingAWarning() {
    FakeLine line = new FakeLine();
    line.addMessage(SampleMessages.liftingMessage(Samples.statementId(7)));
    assertThat(new ConsoleClient(line).fetchHtml("/paper/" + Samples.statementId(95)))
        .contains("☒ ")
        .doesNotContain("☒ WARNING");
  }

  @Test
  void paperFormListsEveryMessageKindExceptConflict() {
    String page = new ConsoleClient(new FakeLine()).fetchHtml("/paper");
    int start = page.indexOf("w12 kinds");
    String kinds = page.substring(start, page.indexOf("</div>", start));
    assertThat(Stream.of(MessageKind.values()))
        .filteredOn(kind -> !kinds.contains(">" + kind.word() + "<"))
        .as("kinds that record/paper.jte lacks")
        .containsExactly(MessageKind.CONFLICT);
  }
}
