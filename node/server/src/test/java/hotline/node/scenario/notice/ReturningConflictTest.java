package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoApi.ListedItem;
import hotline.api.request.NoticeRequest;
import hotline.api.request.TodoRequest;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests on real nodes that an acknowledgement lasts as long as its conflict, and no longer. */
@GateTest
class ReturningConflictTest {
  @Test
  void cleanRestartSoundsNothingButAReturningConflictDoes(@TempDir Path folder) throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      assertSucceeded(line.north().submit(line.circleNotice("47 N 8 E", "5 NM", 20_000, 5)));
      assertSucceeded(line.south().submit(line.circleNotice("47 N 8 E", "5 NM", 22_000, 5)));
      line.waitUntil(
          () ->
              hasExactConflict(line)
                  && line.north().conflicts().conflicts(false).getFirst().messageId() != null,
          "South is asked to move");
      String key = Objects.requireNonNull(sounding(line).getFirst().key());
      assertSucceeded(
          line.north().submit(new TodoRequest.AcknowledgeItems(List.of(key), "duty", "Ann")));
      assertThat(sounding(line)).isEmpty();

      line.stop(NORTH);
      line.start(NORTH);
      line.waitUntil(
          () -> {
            boolean isCompared = hasExactConflict(line);
            assertThat(sounding(line)).as("after the restart").isEmpty();
            return isCompared;
          },
          "North has compared the flights again");

      shiftSouth(line, 2_000);
      line.waitUntil(
          () ->
              line.north().todo().todoItems().stream()
                  .noneMatch(each -> each.kind() == ItemKind.CONFLICT),
          "the conflict has left the list");
      shiftSouth(line, -2_000);
      line.waitUntil(
          () -> sounding(line).stream().anyMatch(each -> key.equals(each.key())),
          "the same conflict sounds again");
    }
  }

  private static void shiftSouth(TwoNodes line, long feet) {
    FlightViews.Notice flight =
        line.south().notices().notices(false).stream()
            .filter(FlightViews.Notice::own)
            .findAny()
            .orElseThrow();
    assertSucceeded(
        line.south().submit(new NoticeRequest.Shift(flight.entity(), feet, 0L, null, null, null)));
  }

  private static boolean hasExactConflict(TwoNodes line) {
    return line.north().conflicts().conflicts(false).stream()
        .anyMatch(each -> each.certainty() == Certainty.EXACT);
  }

  private static List<ListedItem> sounding(TwoNodes line) {
    return line.north().todo().todoItems().stream().filter(ListedItem::sounding).toList();
  }
}
