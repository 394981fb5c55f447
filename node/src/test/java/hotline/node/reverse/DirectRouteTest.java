package hotline.node.reverse;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DirectRouteTest {
  private long nowNs;
  private final DirectRoute route = new DirectRoute(() -> nowNs);

  private void pass(int seconds) {
    nowNs += TimeUnit.SECONDS.toNanos(seconds);
  }

  private void call(PollLane lane, boolean answered) {
    route.ended(lane, route.began(lane), answered);
  }

  private boolean inboundCallAfter(int seconds) {
    pass(seconds);
    return route.onInboundCall();
  }

  @Test
  void longRoutineCallDoesNotBlockTheRoute() {
    call(PollLane.URGENT, true);
    long _ = route.began(PollLane.ROUTINE);
    for (int i = 0; i < 20; i++) {
      assertThat(inboundCallAfter(4)).isFalse();
    }
    assertThat(route.onPoll()).isFalse();
  }

  @Test
  void failuresDuringAnOutageDoNotBlockTheRoute() {
    for (int i = 0; i < 20; i++) {
      call(PollLane.URGENT, false);
      pass(4);
    }
    assertThat(route.onInboundCall()).isFalse();
    assertThat(inboundCallAfter(11)).isFalse();
  }

  @Test
  void failuresWhileThePartyCallsBlockTheRouteUntilAnAnswer() {
    call(PollLane.ROUTINE, false);
    assertThat(inboundCallAfter(1)).isFalse();
    call(PollLane.ROUTINE, false);
    assertThat(inboundCallAfter(2)).isFalse();
    assertThat(inboundCallAfter(1)).isTrue();
    assertThat(route.onPoll()).isTrue();

    call(PollLane.URGENT, true);
    assertThat(route.onInboundCall()).isFalse();
    assertThat(route.onPoll()).isFalse();
  }

  @Test
  void unansweredUrgentCallBlocksTheRouteByTheSecondHeartbeatOfTheParty() {
    long _ = route.began(PollLane.URGENT);
    assertThat(inboundCallAfter(4)).isFalse();
    assertThat(inboundCallAfter(4)).isTrue();
  }

  @Test
  void slowHandshakeGetsALongerGracePeriod() {
    long _ = route.began(PollLane.URGENT);
    assertThat(inboundCallAfter(12)).isFalse();
    assertThat(inboundCallAfter(8)).isFalse();
    assertThat(inboundCallAfter(1)).isTrue();
  }

  @Test
  void restartedNodeAcceptsPollsAtOnce() {
    assertThat(route.onPoll()).isTrue();
  }
}
