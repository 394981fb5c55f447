package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.ArrangementRequest;
import hotline.api.request.ArrangementRequest.Step;
import hotline.api.request.MessageRequest;
import hotline.api.view.ArrangementViews.ArrangementState;
import hotline.api.view.MessageKind;
import hotline.testkit.LongTest;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that arrangements keep their states when all of South's earlier messages are evicted. */
@LongTest
class ArrangementEvictionTest extends ArrangementScenario {
  @Test
  void endedArrangementStaysEndedAndReplacedOneStaysReplaced() throws IOException {
    String ended = arrangeLevels();
    submit(SOUTH, new ArrangementRequest.Decide(ended, Step.END));
    awaitEnd(orlan);
    String second = declareForSouth("ORLAN2", 120, 180, 12, 60);
    agree(SOUTH, second, idOf(levels(NORTH, second, "FL160", "FL150")));
    String replacement = idOf(levels(SOUTH, second, "FL160", "FL150"));
    agree(NORTH, second, replacement);

    var text =
        new MessageRequest.Send(
            MessageKind.TEXT,
            List.of(),
            "Ж".repeat(1_000),
            null,
            null,
            null,
            null,
            List.of(),
            null);
    for (int sent = 0; sent < 2_400; sent++) {
      submit(SOUTH, text);
    }
    line.awaitAllEntriesConfirmedAtSouth();
    line.stop(NORTH);
    var _ = line.start(NORTH);
    awaitComparison(orlan);
    awaitComparison(second);

    for (String party : PARTIES) {
      assertThat(arrangement(party).state()).isEqualTo(ArrangementState.ENDED);
      assertThat(conflict(party, second).arranged()).isTrue();
      assertThat(requireNonNull(conflict(party, second).arrangement()).id()).isEqualTo(replacement);
    }
  }
}
