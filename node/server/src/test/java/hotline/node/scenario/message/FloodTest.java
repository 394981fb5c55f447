package hotline.node.scenario.message;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.RecordRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.OpenItems.Flood;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.SqliteDamage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that a flood of messages from one party does not displace any message that still needs
 * attention, and that the flood is shown as one list item with an accurate count.
 */
class FloodTest {
  private static final String STOP_FLOOD_KEY = "live-stop-unacknowledged-south";
  private static final String QUERY_FLOOD_KEY = "live-query-unacknowledged-south";

  @TempDir private Path folder;

  private static String sendMessage(LineApi node, MessageKind kind, String text) {
    return Objects.requireNonNull(
        assertSucceeded(node.submit(MessageRequest.Send.toAll(kind, text, null))).id());
  }

  /** Sends 330 long STOPs from South, which is more than North's urgent lane retains. */
  private static void overflowUrgentLane(TwoNodes line) {
    for (int i = 0; i < 330; i++) {
      sendMessage(line.south(), MessageKind.STOP, i + " " + "ж".repeat(990));
    }
  }

  private static MessagingViews.Message messageAtNorth(TwoNodes line, String id) {
    return line.north().messages().message(id).orElseThrow();
  }

  private static List<String> messageIds(List<MessagingViews.Message> messages) {
    return messages.stream().map(MessagingViews.Message::id).toList();
  }

  private static Flood awaitFlood(TwoNodes line, LineApi node, String floodKey, int messageCount)
      throws Exception {
    List<Flood> found = new ArrayList<>();
    line.waitUntil(
        () ->
            found.addAll(
                node.messages().openItems().floods().stream()
                    .filter(each -> each.key().equals(floodKey) && each.count() == messageCount)
                    .toList()),
        floodKey + " has " + messageCount + " messages");
    return found.getFirst();
  }

  @Test
  @GateTest
  void floodHidesNoMessageAndAcknowledgingItDoesNotCoverLaterMessages() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      LineApi north = line.north();
      String stop = sendMessage(line.south(), MessageKind.STOP, "first");
      String question = sendMessage(line.south(), MessageKind.QUERY, "first");
      line.waitUntil(() -> north.messages().message(stop).isPresent(), "the STOP arrives");
      assertSucceeded(north.submit(new MessageRequest.Answer(stop, AnswerWord.WILCO, null)));
      List<String> stops = new ArrayList<>();
      for (int i = 0; i < 40; i++) {
        stops.add(sendMessage(line.south(), MessageKind.STOP, "number " + i));
        sendMessage(line.south(), MessageKind.QUERY, "number " + i);
      }
      Flood displayed = awaitFlood(line, north, STOP_FLOOD_KEY, 40);
      assertThat(awaitFlood(line, north, QUERY_FLOOD_KEY, 41).oldest().id()).isEqualTo(question);
      assertThat(messageIds(north.messages().openMessages())).hasSize(82).contains(stop, question);
      assertThat(messageIds(north.messages().openItems().messages())).containsExactly(stop);
      assertThat(messageIds(north.messages().floodMessages(STOP_FLOOD_KEY, 0, 100)))
          .containsExactlyInAnyOrderElementsOf(stops);

      String later = sendMessage(line.south(), MessageKind.STOP, "later");
      assertThat(awaitFlood(line, north, STOP_FLOOD_KEY, 41).newest().id()).isEqualTo(later);
      assertSucceeded(
          north.submit(
              new MessageRequest.AcceptFlood(STOP_FLOOD_KEY, displayed.through(), "duty", "Ann")));
      assertThat(north.line().unacceptedAlarms()).isEqualTo(1);
      assertThat(north.messages().message(later).orElseThrow().alarm())
          .isEqualTo(MessageAlarm.UNACCEPTED);
      awaitFlood(line, line.south(), "live-stop-acknowledged-south", 40);

      assertSucceeded(line.south().submit(new MessageRequest.Lift(stops.getFirst())));
      awaitFlood(line, north, "live-stop-acknowledged-south", 39);
    }
  }

  @Test
  @LongTest
  void floodExceedingUrgentStorageSurvivesRestartWithRecordUnavailable() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String first = sendMessage(line.south(), MessageKind.STOP, "first");
      line.waitUntil(() -> line.north().line().unacceptedAlarms() == 1, "the STOP sounds");
      overflowUrgentLane(line);
      for (String party : List.of(NORTH, SOUTH)) {
        awaitFlood(line, party.equals(NORTH) ? line.north() : line.south(), STOP_FLOOD_KEY, 331);
      }
      assertThat(messageIds(line.north().messages().alarms())).contains(first);

      line.stop(NORTH);
      SqliteDamage.obstruct(line.dataFolder(NORTH).resolve("private.db"));
      line.start(NORTH);
      LineApi north = line.north();
      assertThat(north.urgentOnly()).isPresent();
      Flood flood = awaitFlood(line, north, STOP_FLOOD_KEY, 331);
      assertThat(flood.oldest().id()).isEqualTo(first);
      assertThat(north.line().unacceptedAlarms()).isEqualTo(331);
      assertThat(north.messages().floodMessages(STOP_FLOOD_KEY, 300, 100)).hasSize(31);

      assertSucceeded(
          north.submit(
              new MessageRequest.AcceptFlood(STOP_FLOOD_KEY, flood.through(), "duty", "Ann")));
      awaitFlood(line, north, "live-stop-acknowledged-south", 331);
      assertThat(north.line().unacceptedAlarms()).isZero();
    }
  }

  @Test
  @LongTest
  void unrecordedLiftingRemainsValidAfterFloodEvictsIt() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      assertSucceeded(line.north().submit(new RecordRequest.Sequencer(false)));
      String stop = sendMessage(line.south(), MessageKind.STOP, "lifted");
      String lifting =
          Objects.requireNonNull(
              assertSucceeded(line.south().submit(new MessageRequest.Lift(stop))).id());
      line.waitUntil(
          () ->
              Stream.of(stop, lifting)
                  .allMatch(id -> line.north().messages().message(id).isPresent()),
          "both messages arrive");
      overflowUrgentLane(line);
      awaitFlood(line, line.north(), STOP_FLOOD_KEY, 330);

      assertThat(messageAtNorth(line, lifting).understood().lifts()).isEqualTo(stop);
      assertThat(messageAtNorth(line, stop).understood().lifted()).isNotNull();
    }
  }

  @Test
  @LongTest
  void recordedStopStaysLiftedAfterFloodEvictsItsUnrecordedLifting() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String stop = sendMessage(line.south(), MessageKind.STOP, "lifted");
      line.waitUntil(
          () -> line.north().messages().message(stop).map(each -> each.index()).isPresent(),
          "the STOP is recorded");
      assertSucceeded(line.north().submit(new RecordRequest.Sequencer(false)));
      assertSucceeded(line.south().submit(new MessageRequest.Lift(stop)));
      line.waitUntil(
          () -> messageAtNorth(line, stop).understood().lifted() != null, "the lifting arrives");
      overflowUrgentLane(line);
      awaitFlood(line, line.north(), STOP_FLOOD_KEY, 330);

      assertThat(messageAtNorth(line, stop).understood().lifted()).isNotNull();
      assertThat(messageIds(line.north().messages().alarms())).doesNotContain(stop);
    }
  }
}
