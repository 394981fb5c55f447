package hotline.console.todo;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.TermsViews;
import hotline.console.ConsoleClient;
import hotline.console.FakeLine;
import hotline.text.Sentence;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the card of a conflict advises while the line is suspended. */
class SuspendedConflictTest {
  @ParameterizedTest
  @CsvSource({"2, which blocks moves. Telephone", "3, If a move is refused"})
  void cardSaysWhenToTelephone(int rules, String advice) {
    FakeLine line = new FakeLine();
    line.rules = new TermsViews.Rules(rules, 3, List.of(), false, null, Sentence.EMPTY, List.of());
    line.setPartyStatus("south", "IN_FORCE", null, "");
    assertThat(new ConsoleClient(line).fetchHtml("/todo")).doesNotContain(advice);

    line.setPartyStatus("south", "SUSPENDED", null, "");

    assertThat(new ConsoleClient(line).fetchHtml("/todo")).contains(advice);
  }
}
