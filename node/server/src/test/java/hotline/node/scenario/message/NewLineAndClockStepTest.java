package hotline.node.scenario.message;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests two states that look like a failed record: missing terms, and a clock that was wrong. */
@GateTest
class NewLineAndClockStepTest {
  @TempDir Path folder;

  @Test
  void lineWithoutTermsIsQuietAndAnAnsweredLineCheckCountsAsATest() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start()) {
      var check = MessageRequest.Send.toAll(MessageKind.LINE_CHECK, "Test.", "en");
      String id = Objects.requireNonNull(assertSucceeded(line.north().submit(check)).id());
      line.waitUntil(() -> line.south().messages().message(id).isPresent(), "the check arrives");
      assertThat(line.north().todo().todoItems())
          .anyMatch(item -> item.kind() == ItemKind.LINE_UNTESTED);

      assertSucceeded(line.south().submit(new MessageRequest.Answer(id, AnswerWord.ROGER, null)));
      line.waitUntil(() -> line.north().line().lastProven() != null, "the line counts as tested");
      assertThat(line.north().todo().todoItems())
          .noneMatch(item -> item.kind() == ItemKind.LINE_UNTESTED || item.sounding());

      line.agreeOnTerms();
      line.waitUntil(
          () ->
              line.north().record().entries(0, 100).stream().anyMatch(each -> each.id().equals(id)),
          "the line check is recorded once there are terms");
    }
  }

  @Test
  void pairThatLookedExpiredIsComparedAgainWhenTheClockStepsBack() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      assertSucceeded(line.south().submit(line.circleNotice("47.0 N 8.0 E", "3 NM", 9_000, 20)));
      line.stop(SOUTH);
      assertSucceeded(line.north().submit(line.circleNotice("47.0 N 8.0 E", "3 NM", 9_000, 20)));
      line.stop(NORTH);

      line.advanceClockMinutes(60);
      line.start(NORTH);
      line.start(SOUTH);
      line.awaitAllEntriesConfirmedAtSouth();
      line.waitUntil(
          () ->
              !line.north().conflicts().conflicts(true).isEmpty()
                  && !line.south().conflicts().conflicts(true).isEmpty(),
          "both nodes have seen the expired pair");
      line.advanceClockMinutes(-60);

      for (String party : List.of(NORTH, SOUTH)) {
        line.waitUntil(
            () ->
                line.api(party).conflicts().conflicts(false).stream()
                    .anyMatch(each -> each.certainty().name().equals("EXACT")),
            party + " knows the conflict exactly");
      }
    }
  }
}
