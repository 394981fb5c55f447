package hotline.node.reverse;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.peer.HttpReply;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerRequest;
import hotline.node.peer.TimedReply;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class OutboundChannelTest {
  private static final Poll LONG_POLL = new Poll("a", 1, true, Optional.empty());
  private static final Poll IMMEDIATE_POLL = new Poll("a", 1, false, Optional.empty());
  private static final PeerRequest STOP_REQUEST = PeerRequest.post(Call.URGENT, new byte[] {1});

  private final ExecutorService callerExecutor = Executors.newVirtualThreadPerTaskExecutor();
  private final OutboundChannel channel =
      new OutboundChannel("south", _ -> sendDirectly(), InstantSource.system());
  private volatile boolean canConnectDirectly;

  private TimedReply sendDirectly() throws IOException {
    if (!canConnectDirectly) {
      throw new IOException("nobody answers there");
    }
    return new TimedReply(new HttpReply(204, Map.of(), new byte[0], true), Duration.ZERO);
  }

  @AfterEach
  void tearDown() {
    channel.shutDown();
    callerExecutor.close();
  }

  @Test
  void nodeWithDirectConnectionNeitherRequestsPollsNorSendsCallsThroughThem() throws IOException {
    canConnectDirectly = true;
    assertThat(channel.send(STOP_REQUEST).reply().status()).isEqualTo(204);
    assertThat(channel.onInboundCall()).isFalse();
    assertThat(channel.poll(PollLane.URGENT, LONG_POLL).status())
        .isEqualTo(Poll.STATUS_CHANNEL_NOT_NEEDED);
  }

  @Test
  void urgentCallOvertakesUnansweredRoutineCalls() {
    assertThat(channel.poll(PollLane.URGENT, IMMEDIATE_POLL).status())
        .isEqualTo(Poll.STATUS_NO_CALL);
    for (int i = 0; i < CallQueue.PENDING_CALLS_MAX; i++) {
      var _ =
          callerExecutor.submit(() -> channel.send(PeerRequest.post(Call.BATCH, new byte[60_000])));
      assertThat(channel.poll(PollLane.ROUTINE, LONG_POLL).status())
          .isEqualTo(Poll.STATUS_CALL_DELIVERED);
    }
    var _ = callerExecutor.submit(() -> channel.send(STOP_REQUEST));
    assertThat(
            CarriedCall.decode(channel.poll(PollLane.URGENT, LONG_POLL).body())
                .map(CarriedCall::path))
        .contains("urgent");
  }

  @Test
  void channelClosesWhenADirectProbeIsAnswered() throws IOException {
    canConnectDirectly = true;
    // A poll opens the reverse channel if the node has not yet had an answer over a direct
    // connection. The channel closes again when a direct call succeeds.
    assertThat(channel.poll(PollLane.ROUTINE, LONG_POLL).status())
        .isEqualTo(Poll.STATUS_CHANNEL_NOT_NEEDED);
    assertThat(channel.send(STOP_REQUEST).reply().status()).isEqualTo(204);
    assertThat(channel.onInboundCall()).isFalse();
  }
}
