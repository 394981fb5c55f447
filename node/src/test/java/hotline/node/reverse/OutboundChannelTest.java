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
  private static final Poll HELD = new Poll("a", 1, true, Optional.empty());
  private static final Poll IMMEDIATE = new Poll("a", 1, false, Optional.empty());
  private static final PeerRequest STOP = PeerRequest.post(Call.URGENT, new byte[] {1});

  private final ExecutorService callers = Executors.newVirtualThreadPerTaskExecutor();
  private final OutboundChannel channel =
      new OutboundChannel("south", _ -> direct(), InstantSource.system());
  private volatile boolean canConnect;

  private TimedReply direct() throws IOException {
    if (!canConnect) {
      throw new IOException("nobody answers there");
    }
    return new TimedReply(new HttpReply(204, Map.of(), new byte[0], true), Duration.ZERO);
  }

  @AfterEach
  void close() {
    channel.shutDown();
    callers.close();
  }

  @Test
  void nodeThatCanConnectRequestsNoPollsAndGivesNoCallsToThem() throws IOException {
    canConnect = true;
    assertThat(channel.send(STOP).reply().status()).isEqualTo(204);
    assertThat(channel.onInboundCall()).isFalse();
    assertThat(channel.poll(PollLane.URGENT, HELD).status()).isEqualTo(Poll.NOT_NEEDED);
  }

  @Test
  void urgentCallPassesRoutineCallsThatAreNeverAnswered() {
    assertThat(channel.poll(PollLane.URGENT, IMMEDIATE).status()).isEqualTo(Poll.NO_CALL);
    for (int i = 0; i < CallQueue.CALLS_MAX; i++) {
      var _ = callers.submit(() -> channel.send(PeerRequest.post(Call.BATCH, new byte[60_000])));
      assertThat(channel.poll(PollLane.ROUTINE, HELD).status()).isEqualTo(Poll.CALL);
    }
    var _ = callers.submit(() -> channel.send(STOP));
    assertThat(
            CarriedCall.decode(channel.poll(PollLane.URGENT, HELD).body()).map(CarriedCall::path))
        .contains("urgent");
  }

  @Test
  void channelClosesWhenADirectProbeIsAnswered() throws IOException {
    canConnect = true;
    // The poll opens the channel of a node that has not had a direct answer yet.
    assertThat(channel.poll(PollLane.ROUTINE, HELD).status()).isEqualTo(Poll.NOT_NEEDED);
    assertThat(channel.send(STOP).reply().status()).isEqualTo(204);
    assertThat(channel.onInboundCall()).isFalse();
  }
}
