package hotline.node.scenario.message;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews.Message;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the alarms for a STOP that arrives late, or whose answer is late. */
@GateTest
class LateStopTest {
  @TempDir Path folder;

  private static String send(LineApi sender, MessageKind kind) {
    Reply reply = assertSucceeded(sender.submit(MessageRequest.Send.toAll(kind, "Hold.", "en")));
    return Objects.requireNonNull(reply.id());
  }

  private static List<TodoItem> soundingItems(LineApi node, String id) {
    return node.todo().readList(TodoApi.Patience.LONG).items().stream()
        .filter(item -> item.sounds() && id.equals(item.statementId()))
        .toList();
  }

  private static Message awaitMessage(TwoNodes line, LineApi node, String id) {
    line.waitUntil(() -> node.messages().message(id).isPresent(), "the message arrives");
    return node.messages().message(id).orElseThrow();
  }

  private static void acknowledge(LineApi node, String id) {
    assertSucceeded(node.submit(new MessageRequest.Accept(id, "duty", "Ann")));
  }

  @Test
  void lateStopSoundsUntilItIsAcknowledgedButLateWarningIsSilent() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      line.unreachableTargets.put(NORTH, true);
      Reply reply = line.south().submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null));
      assertThat(reply.deliveries()).containsExactly(new Reply.PartyDelivery(NORTH, false));
      assertThat(reply.sentence()).hasToString("NOT DELIVERED to north yet: call now.");
      String stop = Objects.requireNonNull(reply.id());
      String warning = send(line.south(), MessageKind.WARNING);
      line.advanceClockMinutes(11);
      line.unreachableTargets.clear();

      assertThat(awaitMessage(line, line.north(), stop).late()).isTrue();
      assertThat(awaitMessage(line, line.north(), warning).alarm()).isEqualTo(MessageAlarm.NONE);
      line.waitUntil(() -> !soundingItems(line.north(), stop).isEmpty(), "the STOP sounds");
      assertThat(soundingItems(line.north(), warning)).isEmpty();
      assertThat(line.north().messages().alarms()).extracting(Message::id).containsExactly(stop);

      acknowledge(line.north(), stop);
      assertThat(soundingItems(line.north(), stop)).isEmpty();
      assertThat(line.north().line().unacceptedAlarms()).isZero();
    }
  }

  @Test
  void settledStopsThatAreReplayedAfter31DaysStaySilent() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      List<byte[]> captured = new CopyOnWriteArrayList<>();
      line.interceptNorth(honest -> new CapturingEndpoints(honest, captured));
      String lifted = send(line.south(), MessageKind.STOP);
      String acknowledged = send(line.south(), MessageKind.STOP);
      Message _ = awaitMessage(line, line.north(), acknowledged);
      acknowledge(line.north(), acknowledged);
      Reply lifting = assertSucceeded(line.south().submit(new MessageRequest.Lift(lifted)));
      String liftingId = Objects.requireNonNull(lifting.id());
      line.waitUntil(
          () ->
              line.north()
                  .messages()
                  .message(liftingId)
                  .filter(each -> each.index() != null)
                  .isPresent(),
          "the lifting is recorded");
      acknowledge(line.north(), liftingId);
      line.awaitAllEntriesConfirmedAtSouth();
      line.stop(SOUTH);
      line.stop(NORTH);
      line.advanceClockMinutes(31 * 24 * 60);
      line.settleClock(NORTH);
      line.start(NORTH);

      assertThat(captured).hasSizeGreaterThanOrEqualTo(2);
      for (byte[] statement : captured) {
        assertThat(line.peerEndpoints(NORTH).post(PeerEndpoints.Call.URGENT, statement).status())
            .isEqualTo(204);
        assertThat(soundingItems(line.north(), lifted)).isEmpty();
        assertThat(soundingItems(line.north(), acknowledged)).isEmpty();
      }
      assertThat(line.north().line().unacceptedAlarms()).isZero();
    }
  }

  /** Stores every urgent statement that a node receives. */
  private record CapturingEndpoints(PeerEndpoints delegate, List<byte[]> statements)
      implements PeerEndpoints {
    @Override
    public PeerReply post(Call call, byte[] body) {
      if (call == Call.URGENT) {
        statements.add(body);
      }
      return delegate.post(call, body);
    }

    @Override
    public PeerReply serveFile(Log log, String path) {
      return delegate.serveFile(log, path);
    }
  }

  @Test
  void restoredNodeSoundsOnlyTheStopThatIsStillUnacknowledged() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      line.stop(SOUTH);
      Path backup = folder.resolve("backup");
      copyFolder(line.dataFolder(SOUTH), backup);
      line.start(SOUTH);
      String acknowledged = send(line.north(), MessageKind.STOP);
      Message _ = awaitMessage(line, line.south(), acknowledged);
      acknowledge(line.south(), acknowledged);
      line.waitUntil(
          () ->
              line.north().messages().message(acknowledged).orElseThrow().delivery().accepted()
                  != null,
          "North has the acknowledgement");
      String open = send(line.north(), MessageKind.STOP);
      line.waitUntil(
          () ->
              line.north()
                  .messages()
                  .message(open)
                  .filter(each -> each.index() != null && each.delivery().delivered() != null)
                  .isPresent(),
          "the second STOP is delivered and recorded");
      line.awaitAllEntriesConfirmedAtSouth();
      line.stop(SOUTH);
      Files.move(line.dataFolder(SOUTH), folder.resolve("lost"));
      Files.move(backup, line.dataFolder(SOUTH));
      line.advanceClockMinutes(60);
      line.start(SOUTH);

      line.waitUntil(() -> !soundingItems(line.south(), open).isEmpty(), "the open STOP sounds");
      assertThat(awaitMessage(line, line.south(), open).late()).isTrue();
      line.waitUntil(
          () -> soundingItems(line.south(), acknowledged).isEmpty(), "the other is silent");
    }
  }

  private static void copyFolder(Path from, Path to) throws IOException {
    try (var paths = Files.walk(from)) {
      for (Path each : paths.toList()) {
        Files.copy(each, to.resolve(from.relativize(each)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    }
  }

  /** The node reads its clock for every entry, so the test can look at its alarms in between. */
  @Test
  void nodeThatWasDownJudgesOldStopsOnlyAfterItHasCaughtUp() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      line.stop(SOUTH);
      List<String> lifted = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        lifted.add(send(line.north(), MessageKind.STOP));
      }
      String open = send(line.north(), MessageKind.STOP);
      for (String id : lifted) {
        Reply reply = assertSucceeded(line.north().submit(new MessageRequest.Lift(id)));
        line.waitUntil(
            () ->
                line.north()
                    .messages()
                    .message(String.valueOf(reply.id()))
                    .filter(each -> each.index() != null)
                    .isPresent(),
            "the lifting is recorded");
      }
      line.advanceClockMinutes(60);
      line.unreachableTargets.put(SOUTH, true);
      line.unreachableTargets.put(NORTH, true);
      line.start(SOUTH);
      LineApi south = line.south();
      Set<String> sounded = ConcurrentHashMap.newKeySet();
      Set<String> observed = ConcurrentHashMap.newKeySet();
      line.onClockRead =
          () -> {
            if (isApplyingFetchedEntry()) {
              for (String id : lifted) {
                south
                    .messages()
                    .message(id)
                    .filter(each -> each.understood().lifted() == null)
                    .ifPresent(each -> {
                      observed.add(id);
                      if (each.alarm() == MessageAlarm.UNACCEPTED) {
                        sounded.add(id);
                      }
                    });
              }
            }
          };
      line.unreachableTargets.put(SOUTH + " URGENT", true);
      line.unreachableTargets.remove(SOUTH);
      line.unreachableTargets.remove(NORTH);

      line.waitUntil(() -> !soundingItems(south, open).isEmpty(), "the STOP in effect sounds");
      line.onClockRead = () -> {};
      assertThat(observed).containsAll(lifted);
      assertThat(sounded).isEmpty();
    }
  }

  /** Returns whether the urgent lane itself is reading the clock for an entry of the record. */
  private static boolean isApplyingFetchedEntry() {
    List<String> methods =
        StackWalker.getInstance()
            .walk(frames -> frames.map(StackWalker.StackFrame::getMethodName).toList());
    return methods.contains("acceptIncoming")
        && !methods.contains("toViews")
        && !methods.contains("message");
  }

  @Test
  void acknowledgedStopSoundsAtItsSenderWhenTheAnswerIsOverdue() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String stop = send(line.north(), MessageKind.STOP);
      Message _ = awaitMessage(line, line.south(), stop);
      acknowledge(line.south(), stop);
      line.waitUntil(
          () -> line.north().messages().message(stop).orElseThrow().delivery().accepted() != null,
          "North has the acknowledgement");
      Message sent = awaitMessage(line, line.north(), stop);
      assertThat(sent.understood().answerBy())
          .isEqualTo(sent.signed().plusNanos(line.defaultTerms().times().replyByUs() * 1_000));

      line.advanceClockMinutes(30);
      assertThat(soundingItems(line.north(), stop)).hasSize(1);
      assertThat(soundingItems(line.south(), stop)).isEmpty();

      assertSucceeded(line.south().submit(new MessageRequest.Answer(stop, AnswerWord.WILCO, null)));
      line.waitUntil(
          () -> soundingItems(line.north(), stop).isEmpty(), "the answer ends the alarm");
    }
  }

  @Test
  void acknowledgementOfAnItemSurvivesARestart() throws IOException {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      String stop = send(line.north(), MessageKind.STOP);
      Message _ = awaitMessage(line, line.south(), stop);
      assertSucceeded(
          line.south().submit(new MessageRequest.Answer(stop, AnswerWord.UNABLE, "No radio.")));
      line.waitUntil(() -> !soundingItems(line.north(), stop).isEmpty(), "the refusal sounds");
      line.stop(NORTH);
      line.start(NORTH);
      line.waitUntil(() -> !soundingItems(line.north(), stop).isEmpty(), "it still sounds");

      var byAnn = new TodoApi.Acknowledgement("Ann", line.clock.instant());
      line.north().todo().acknowledgeItems(soundingItems(line.north(), stop), byAnn);
      line.stop(NORTH);
      line.start(NORTH);
      assertThat(line.north().todo().readList(TodoApi.Patience.LONG).items())
          .filteredOn(item -> stop.equals(item.statementId()))
          .extracting(TodoItem::state)
          .containsExactly(TodoItem.State.ACCEPTED);
    }
  }
}
