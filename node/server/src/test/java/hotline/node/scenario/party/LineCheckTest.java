package hotline.node.scenario.party;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.api.view.Views;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the warning that is shown when no line check has been answered within the interval that the
 * terms require.
 */
@GateTest
class LineCheckTest {
  @TempDir private Path folder;

  private static boolean hasLineCheckOverdueWarning(LineApi node, String party) {
    return node.line().troubles().stream()
        .map(Views.Trouble::code)
        .anyMatch(("line-check-" + party)::equals);
  }

  @Test
  void overdueLineCheckWarnsUntilOneIsAnswered() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      int minutes = (int) (line.defaultTerms().times().lineCheckEveryUs() / 60_000_000);
      assertThat(hasLineCheckOverdueWarning(line.north(), TwoNodes.SOUTH)).isFalse();
      line.advanceClockMinutes(minutes + 1);
      assertThat(hasLineCheckOverdueWarning(line.north(), TwoNodes.SOUTH)).isTrue();
      assertThat(hasLineCheckOverdueWarning(line.south(), TwoNodes.NORTH)).isTrue();
      String check =
          Objects.requireNonNull(
              TwoNodes.assertSucceeded(
                      line.north()
                          .submit(MessageRequest.Send.toAll(MessageKind.LINE_CHECK, null, null)))
                  .id());
      line.waitUntil(
          () -> line.south().messages().message(check).isPresent(), "the line check arrives");
      assertThat(hasLineCheckOverdueWarning(line.north(), TwoNodes.SOUTH))
          .as("still overdue until it is answered")
          .isTrue();
      TwoNodes.assertSucceeded(
          line.south().submit(new MessageRequest.Answer(check, AnswerWord.ROGER, null)));
      line.waitUntil(
          () -> !hasLineCheckOverdueWarning(line.north(), TwoNodes.SOUTH),
          "the warning is cleared");
    }
  }
}
