package hotline.node.scenario.message;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.RecordRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.MessageWay;
import hotline.api.view.MessagingViews;
import hotline.api.view.SequencerState;
import hotline.node.peer.PeerEndpoints;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.RatisInGate;
import hotline.testkit.RealTime;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@RatisInGate
class UrgentTest {
  private static final MessageRequest.Send STOP_REQUEST =
      MessageRequest.Send.toAll(MessageKind.STOP, null, null);

  @TempDir Path folder;

  @Test
  void stopIsDeliveredDirectlyWhileSequencerIsStoppedAndRecordedOnceLater() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      TwoNodes.assertSucceeded(line.north().submit(new RecordRequest.Sequencer(false)));
      assertThat(line.north().line().record().sequencer()).isEqualTo(SequencerState.STOPPED);
      line.waitUntil(
          () -> line.south().line().record().sequencer() == SequencerState.UNREACHED,
          "South sees that the sequencer is unreachable");
      String id = sendStop(line.south());
      line.waitUntil(() -> findMessage(line.north(), id).isPresent(), "the alarm sounds at North");
      MessagingViews.Message alarm = findMessage(line.north(), id).orElseThrow();
      assertThat(alarm.alarm()).isEqualTo(MessageAlarm.UNACCEPTED);
      assertThat(alarm.index()).isNull();
      assertThat(alarm.way()).isEqualTo(MessageWay.DIRECT);
      TwoNodes.assertSucceeded(line.north().submit(new MessageRequest.Displayed(id, "duty")));
      TwoNodes.assertSucceeded(
          line.north().submit(new MessageRequest.Accept(id, "duty", "Lt Smith")));
      TwoNodes.assertSucceeded(
          line.north().submit(new MessageRequest.Answer(id, AnswerWord.WILCO, null)));
      line.waitUntil(
          () ->
              findMessage(line.south(), id)
                  .filter(each -> each.delivery().answered() != null)
                  .isPresent(),
          "South receives the answer without the record");
      assertThat(findMessage(line.south(), id).orElseThrow().delivery().acceptedBy())
          .contains("Lt Smith");

      TwoNodes.assertSucceeded(line.north().submit(new RecordRequest.Sequencer(true)));
      line.waitUntil(
          () -> isRecorded(line.north(), id) && isRecorded(line.south(), id),
          "the STOP is recorded on both nodes");
      line.waitUntil(() -> line.south().line().outbox().waiting() == 0, "South's outbox is empty");
      assertThat(
              line.north().record().entries(0, 1000).stream()
                  .filter(each -> each.kind().equals("STOP"))
                  .toList())
          .hasSize(1);
      assertThat(findMessage(line.north(), id).orElseThrow().way()).isEqualTo(MessageWay.BOTH);
    }
  }

  @GateTest
  @Test
  void stopWorksWithoutTermsAndStaysAcknowledgedAfterRestart() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start()) {
      String id = sendStop(line.south());
      line.waitUntil(() -> findMessage(line.north(), id).isPresent(), "the alarm sounds at North");
      TwoNodes.assertSucceeded(
          line.north().submit(new MessageRequest.Accept(id, "duty", "Lt Smith")));
      line.stop(TwoNodes.NORTH);
      line.start(TwoNodes.NORTH);
      assertThat(findMessage(line.north(), id).orElseThrow().alarm())
          .isEqualTo(MessageAlarm.ACCEPTED);
      assertThat(line.north().line().unacceptedAlarms()).isEqualTo(0);
      // Under load, the reply may be returned before the STOP is delivered, so send STOPs until a
      // reply reports delivery.
      line.waitUntil(
          () ->
              line.south().submit(STOP_REQUEST).sentence().toString().equals("Delivered to north."),
          "the reply reports the delivery");
    }
  }

  @Test
  void finalAnswerAcknowledgesTheAlarmButStandbyDoesNot() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start()) {
      String id = sendStop(line.south());
      line.waitUntil(() -> findMessage(line.north(), id).isPresent(), "the alarm sounds at North");
      TwoNodes.assertSucceeded(
          line.north().submit(new MessageRequest.Answer(id, AnswerWord.STANDBY, null)));
      assertThat(findMessage(line.north(), id).orElseThrow().alarm())
          .isEqualTo(MessageAlarm.UNACCEPTED);
      assertThat(line.north().line().unacceptedAlarms()).isEqualTo(1);
      TwoNodes.assertSucceeded(
          line.north().submit(new MessageRequest.Answer(id, AnswerWord.WILCO, null)));
      assertThat(findMessage(line.north(), id).orElseThrow().alarm())
          .isEqualTo(MessageAlarm.ACCEPTED);
      assertThat(line.north().line().unacceptedAlarms()).isEqualTo(0);
    }
  }

  /**
   * A STOP can be in the record but missing from the file of urgent messages. This happens after a
   * crash between the two writes, or after a backup is restored.
   */
  @Test
  void stopFoundOnlyInTheRecordRaisesAlarmAfterRestart() throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      line.unreachableTargets.put(TwoNodes.NORTH + " URGENT", true);
      String id = sendStop(line.south());
      line.waitUntil(
          () -> line.north().line().unacceptedAlarms() == 1, "the alarm sounds at North");
      line.stop(TwoNodes.NORTH);
      Files.delete(line.dataFolder(TwoNodes.NORTH).resolve("urgent"));
      line.start(TwoNodes.NORTH);
      line.waitUntil(
          () -> line.north().line().unacceptedAlarms() == 1,
          "the alarm sounds again after the restart");
      TwoNodes.assertSucceeded(
          line.north().submit(new MessageRequest.Accept(id, "duty", "Lt Smith")));
      line.waitUntil(
          () -> line.north().line().unacceptedAlarms() == 0, "the alarm is acknowledged");
    }
  }

  /**
   * North's urgent endpoint blocks until the end of the test, so the test would hang if South's
   * reply to its officer waited for the delivery.
   */
  @GateTest
  @RealTime
  @Test
  void replyDoesNotWaitForAnUnresponsiveRecipient() throws Exception {
    try (TwoNodes line = TwoNodes.inRealTime(folder).start()) {
      CountDownLatch released = new CountDownLatch(1);
      line.interceptNorth(honest -> new BlockingEndpoints(honest, released));
      Reply reply = TwoNodes.assertSucceeded(line.south().submit(STOP_REQUEST));
      assertThat(reply.deliveries())
          .containsExactly(new Reply.PartyDelivery(TwoNodes.NORTH, false));
      released.countDown();
    }
  }

  private record BlockingEndpoints(PeerEndpoints delegate, CountDownLatch releaseLatch)
      implements PeerEndpoints {
    @Override
    public PeerReply post(Call call, byte[] body) {
      if (call == Call.URGENT) {
        try {
          releaseLatch.await();
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
        }
      }
      return delegate.post(call, body);
    }

    @Override
    public PeerReply serveFile(Log log, String path) {
      return delegate.serveFile(log, path);
    }
  }

  private static String sendStop(LineApi senderApi) {
    Reply reply = TwoNodes.assertSucceeded(senderApi.submit(STOP_REQUEST));
    assertThat(reply.deliveries()).hasSize(1);
    return Objects.requireNonNull(reply.id());
  }

  private static Optional<MessagingViews.Message> findMessage(LineApi api, String id) {
    return api.messages().message(id);
  }

  private static boolean isRecorded(LineApi api, String id) {
    return findMessage(api, id).filter(each -> each.index() != null).isPresent();
  }
}
