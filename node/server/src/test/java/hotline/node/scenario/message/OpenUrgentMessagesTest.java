package hotline.node.scenario.message;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.OpenItems;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import hotline.testkit.SqliteDamage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the list of open urgent messages while the record or the ledger cannot be used. */
@GateTest
class OpenUrgentMessagesTest {
  @TempDir Path folder;

  private static String send(LineApi sender, MessageKind kind) {
    return Objects.requireNonNull(
        assertSucceeded(sender.submit(MessageRequest.Send.toAll(kind, "Now.", "en"))).id());
  }

  private static List<String> openStops(LineApi api) {
    return api.fromMemory().messages().openMessages().stream()
        .filter(each -> each.kind() == MessageKind.STOP)
        .map(Message::id)
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"nothing", "urgent", "messages.db"})
  void liftedStopStaysLiftedAfterARestartWithoutTheRecord(String alsoLost) throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String lifted = send(line.north(), MessageKind.STOP);
      String standing = send(line.north(), MessageKind.STOP);
      assertSucceeded(line.north().submit(new MessageRequest.Lift(lifted)));
      // Only the ledger lists a flood, so this one shows that it has stored the earlier messages.
      IntStream.range(0, 5).forEach(_ -> send(line.north(), MessageKind.DISTRESS));
      line.waitUntil(
          () ->
              line.south().messages().openItems().floods().stream()
                  .anyMatch(each -> each.through() < 1_000),
          "the ledger has stored the messages");
      line.awaitAllEntriesConfirmedAtSouth();
      line.stop(SOUTH);
      line.stop(NORTH);
      SqliteDamage.obstruct(line.dataFolder(SOUTH).resolve("private.db"));
      Files.deleteIfExists(line.dataFolder(SOUTH).resolve(alsoLost));

      LineApi south = line.start(SOUTH).api();

      assertThat(south.urgentOnly()).isPresent();
      assertThat(openStops(south)).containsExactly(standing);
    }
  }

  @RealTime
  @Test
  void floodIsCountedAndAcknowledgedWhileTheLedgerHangs() throws IOException {
    var released = new CompletableFuture<Boolean>();
    try (TwoNodes line = TwoNodes.inRealTime(folder).start().agreeOnTerms()) {
      line.onClockRead =
          () -> {
            if (Thread.currentThread().getName().endsWith("message ledger")) {
              boolean _ = released.join();
            }
          };
      try {
        IntStream.range(0, 8).forEach(_ -> send(line.north(), MessageKind.STOP));
        line.waitUntil(
            () -> floodsOf(line.south()).stream().anyMatch(each -> each.count() == 8),
            "the flood is counted");
        OpenItems.Flood shown = floodsOf(line.south()).getFirst();
        String later = send(line.north(), MessageKind.STOP);
        line.waitUntil(() -> openStops(line.south()).contains(later), "another STOP arrives");

        assertSucceeded(
            line.south()
                .submit(
                    new MessageRequest.AcceptFlood(shown.key(), shown.through(), "duty", "Bo")));

        assertThat(line.south().messages().alarms())
            .hasSize(9)
            .filteredOn(each -> each.alarm() == MessageAlarm.UNACCEPTED)
            .extracting(Message::id)
            .containsExactly(later);
        assertThat(floodsOf(line.south()))
            .singleElement()
            .returns(OpenItems.FloodStage.ACKNOWLEDGED, OpenItems.Flood::stage)
            .returns(8L, OpenItems.Flood::count);
      } finally {
        released.complete(true);
      }
    }
  }

  private static List<OpenItems.Flood> floodsOf(LineApi api) {
    return api.fromMemory().messages().openItems().floods();
  }

  /** A view of the past copies the whole state, and reads the times from disk. */
  @Test
  void factsPushedWithEachEntryEqualThoseReadFromTheRecord() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      int count = 100;
      for (int i = 0; i < count; i++) {
        String id = send(line.south(), MessageKind.WARNING);
        line.waitUntil(
            () -> line.north().submit(new MessageRequest.Accept(id, "duty", "Al")).done(),
            "it is acknowledged");
      }

      line.waitUntil(
          () -> {
            List<Message> pushed = line.north().fromMemory().messages().messages(count);
            return pushed.stream().filter(each -> each.delivery().confirmed() != null).count()
                    == count
                && pushed.equals(
                    line.north().viewAsOf(line.clock.instant()).messages().messages(count));
          },
          "both views show the same");
    }
  }
}
