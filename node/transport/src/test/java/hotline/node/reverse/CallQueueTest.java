package hotline.node.reverse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.node.peer.HttpReply;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerRequest;
import hotline.testkit.Chance;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests {@link CallQueue}, which holds calls to another party until that party's node polls for
 * them. The tests use a real {@link Poller} and malformed polls, but no network.
 */
class CallQueueTest {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);
  private static final int REPLY_BYTES_MAX = 1 << 20;

  private final CallQueue queue = new CallQueue(PollLane.ROUTINE, InstantSource.system());
  private final ExecutorService callerExecutor = Executors.newVirtualThreadPerTaskExecutor();

  CallQueueTest() {
    queue.setOpen(true);
  }

  @AfterEach
  void tearDown() {
    queue.shutDown();
    callerExecutor.close();
  }

  private static PeerRequest detailsRequest(int replyLengthBytes) {
    return PeerRequest.post(Call.DETAILS, ByteBuffer.allocate(4).putInt(replyLengthBytes).array());
  }

  private Future<HttpReply> callAsync(int replyLengthBytes) {
    return callerExecutor.submit(
        () -> queue.sendAndAwaitReply(detailsRequest(replyLengthBytes), CALL_TIMEOUT));
  }

  private static byte[] seededBytes(int length) {
    byte[] seededBytes = new byte[length];
    new Random(length).nextBytes(seededBytes);
    return seededBytes;
  }

  /**
   * Returns a reply to the call. The call's body is an integer that gives the length of the reply's
   * body.
   */
  private static HttpReply buildReplyOfRequestedLength(CarriedCall call) {
    int length = ByteBuffer.wrap(call.body().orElseThrow()).getInt();
    return new HttpReply(201, Map.of("ETag", call.path()), seededBytes(length), true);
  }

  private HttpReply sendPoll(byte[] poll) {
    PeerReply answer = queue.poll(Poll.decode(poll).orElseThrow());
    return new HttpReply(answer.status(), Map.of(), answer.body(), true);
  }

  private CarriedCall pollForCall(String nodeName, long generation) {
    PeerReply answer = queue.poll(new Poll(nodeName, generation, true, Optional.empty()));
    return CarriedCall.decode(answer.body()).orElseThrow();
  }

  private int sendReplyPartAndGetStatus(long callId, int offset, int length, boolean isLastPart) {
    Poll.ReplyPart part =
        new Poll.ReplyPart(callId, 200, Map.of(), offset, seededBytes(length), isLastPart);
    return queue.poll(new Poll("a", 1, false, Optional.of(part))).status();
  }

  @Test
  void concurrentCallsGetTheirOwnRepliesOfEverySize() throws Exception {
    int part = Poll.ReplyPart.PART_BYTES_MAX;
    List<Integer> lengths =
        new ArrayList<>(List.of(0, 1, part - 1, part, part + 1, 2 * part, REPLY_BYTES_MAX + 9));
    new Random(1).ints(40, 0, 4 * part).forEach(lengths::add);
    List<Future<HttpReply>> replies = lengths.stream().map(this::callAsync).toList();
    Poller poller =
        new Poller(
            "a", PollLane.ROUTINE, 1, this::sendPoll, CallQueueTest::buildReplyOfRequestedLength);
    poller.start();
    for (int i = 0; i < lengths.size(); i++) {
      HttpReply reply = replies.get(i).get();
      int length = lengths.get(i);
      assertThat(reply.status()).isEqualTo(201);
      assertThat(reply.header("ETag")).contains("details");
      assertThat(reply.body())
          .isEqualTo(Arrays.copyOf(seededBytes(length), Math.min(length, REPLY_BYTES_MAX + 1)));
    }
    assertThat(poller.workerCount()).isBetween(1, PollLane.ROUTINE.concurrentPollsMax());
  }

  @Test
  void callIsResentAfterConnectionLossDuringPoll() throws Exception {
    AtomicInteger losses = new AtomicInteger(2);
    Poller.PollSender lossy =
        poll -> {
          HttpReply answer = sendPoll(poll);
          if (answer.status() == Poll.STATUS_CALL_DELIVERED && losses.getAndDecrement() > 0) {
            throw new IOException("connection reset");
          }
          return answer;
        };
    new Poller("a", PollLane.ROUTINE, 1, lossy, CallQueueTest::buildReplyOfRequestedLength).start();
    assertThat(callAsync(5).get().body()).isEqualTo(seededBytes(5));
    assertThat(losses).hasValue(-1);
  }

  @Test
  void pollOfAnotherNodeDoesNotTakeOverACall() {
    var _ = callAsync(1);
    CarriedCall taken = pollForCall("a", 1);
    assertThat(queue.poll(new Poll("b", 2, false, Optional.empty())).status())
        .isEqualTo(Poll.STATUS_NO_CALL);
    assertThat(pollForCall("a", 2).id()).isEqualTo(taken.id());
  }

  @Test
  void replyWithWrongOffsetTinyPartsOrExcessSizeFailsTheCall() {
    Future<HttpReply> misplaced = callAsync(1);
    assertThat(sendReplyPartAndGetStatus(pollForCall("a", 1).id(), 7, 10, true))
        .isEqualTo(Poll.STATUS_NO_CALL);
    Future<HttpReply> trickling = callAsync(2);
    assertThat(sendReplyPartAndGetStatus(pollForCall("a", 1).id(), 0, 10, false))
        .isEqualTo(Poll.STATUS_NO_CALL);
    Future<HttpReply> oversized = callAsync(3);
    long callId = pollForCall("a", 1).id();
    int parts = 0;
    while (sendReplyPartAndGetStatus(callId, parts * 40_000, 40_000, false)
        == Poll.STATUS_SEND_NEXT_PART) {
      parts++;
    }
    assertThat(parts).isEqualTo(REPLY_BYTES_MAX / 40_000);
    for (Future<HttpReply> failed : List.of(misplaced, trickling, oversized)) {
      assertThatThrownBy(failed::get).hasMessageContaining("malformed");
    }
  }

  @Test
  void callFailsWhenNobodyPollsInTime() {
    assertThatThrownBy(() -> queue.sendAndAwaitReply(detailsRequest(1), Duration.ofMillis(1)))
        .hasMessageContaining("no answer");
  }

  @Test
  void numbersOfCallsAndPollsAreBounded() throws Exception {
    CompletionService<Object> finished = new ExecutorCompletionService<>(callerExecutor);
    for (int i = 0; i <= CallQueue.PENDING_CALLS_MAX; i++) {
      var _ = finished.submit(() -> queue.sendAndAwaitReply(detailsRequest(1), CALL_TIMEOUT));
    }
    assertThatThrownBy(finished.take()::get).hasMessageContaining("too many calls");

    CallQueue idle = new CallQueue(PollLane.URGENT, InstantSource.system());
    idle.setOpen(true);
    CompletionService<PeerReply> polls = new ExecutorCompletionService<>(callerExecutor);
    for (int i = 0; i <= PollLane.URGENT.concurrentPollsMax(); i++) {
      var _ = polls.submit(() -> idle.poll(new Poll("a", 1, true, Optional.empty())));
    }
    assertThat(polls.take().get().status()).isEqualTo(Poll.STATUS_NO_CALL);
    idle.setOpen(false);
    assertThat(polls.take().get().status()).isEqualTo(Poll.STATUS_CHANNEL_NOT_NEEDED);
  }

  @Test
  void closingRejectsUnsentCallsAndLetsCallsInProgressFinish() throws Exception {
    Future<HttpReply> taken = callAsync(1);
    long callId = pollForCall("a", 1).id();
    Future<HttpReply> unsent = callAsync(2);
    queue.setOpen(false);
    assertThatThrownBy(unsent::get).hasCauseInstanceOf(CallQueue.ClosedException.class);
    assertThat(sendReplyPartAndGetStatus(callId, 0, 3, true))
        .isEqualTo(Poll.STATUS_CHANNEL_NOT_NEEDED);
    assertThat(taken.get().body()).isEqualTo(seededBytes(3));
  }

  @Test
  void decodersAcceptOnlyWhatTheyWouldEncode() {
    Chance chance = Chance.of(1);
    Map<String, String> headers = Map.of("range", "bytes=0-9");
    byte[] call = new CarriedCall(9, "a/b", headers, Optional.of(seededBytes(3)), 7, true).encode();
    Poll.ReplyPart part = new Poll.ReplyPart(9, 200, headers, 0, seededBytes(3), true);
    byte[] poll = new Poll("a", 1, true, Optional.of(part)).encode();
    for (int i = 0; i < 2_000; i++) {
      byte[] damagedCall = withOneByteReplaced(call, i, chance);
      CarriedCall.decode(damagedCall)
          .ifPresent(decoded -> assertThat(decoded.encode()).isEqualTo(damagedCall));
      byte[] damagedPoll = withOneByteReplaced(poll, i, chance);
      Poll.decode(damagedPoll)
          .ifPresent(decoded -> assertThat(decoded.encode()).isEqualTo(damagedPoll));
    }
    for (String path : List.of("", "/urgent", "record/../keys", "a//b", "urgent?x")) {
      byte[] bad = new CarriedCall(1, path, headers, Optional.empty(), 1, false).encode();
      assertThat(CarriedCall.decode(bad)).as(path).isEmpty();
    }
  }

  private static byte[] withOneByteReplaced(byte[] original, int iteration, Chance chance) {
    byte[] damaged = original.clone();
    damaged[iteration % original.length] = chance.bytes(1)[0];
    return damaged;
  }
}
