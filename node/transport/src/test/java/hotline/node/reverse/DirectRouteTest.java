package hotline.node.reverse;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DirectRouteTest {
  private long nowNs;
  private final DirectRouteMonitor route = new DirectRouteMonitor(() -> nowNs);

  private void advanceSeconds(int seconds) {
    nowNs += TimeUnit.SECONDS.toNanos(seconds);
  }

  private void simulateCall(PollLane lane, boolean isAnswered) {
    route.onCallEnded(lane, route.onCallStarted(lane), isAnswered);
  }

  private boolean advanceAndCheckBlockedOnInboundCall(int seconds) {
    advanceSeconds(seconds);
    return route.onInboundCall();
  }

  @Test
  void longRoutineCallDoesNotBlockTheRoute() {
    simulateCall(PollLane.URGENT, true);
    long _ = route.onCallStarted(PollLane.ROUTINE);
    for (int i = 0; i < 20; i++) {
      assertThat(advanceAndCheckBlockedOnInboundCall(4)).isFalse();
    }
    assertThat(route.onPoll()).isFalse();
  }

  @Test
  void routeIsNotBlockedWhileItsHandshakesSucceed() {
    long _ = route.onCallStarted(PollLane.URGENT);
    assertThat(route.onInboundCall()).isFalse();

    route.updateHandshakeCount(1);
    assertThat(advanceAndCheckBlockedOnInboundCall(4)).isFalse();

    route.updateHandshakeCount(1);
    assertThat(advanceAndCheckBlockedOnInboundCall(4)).isTrue();
  }

  @Test
  void failuresDuringAnOutageDoNotBlockTheRoute() {
    for (int i = 0; i < 20; i++) {
      simulateCall(PollLane.URGENT, false);
      advanceSeconds(4);
    }
    assertThat(route.onInboundCall()).isFalse();
    assertThat(advanceAndCheckBlockedOnInboundCall(11)).isFalse();
  }

  @Test
  void routeIsBlockedUntilAnsweredIfOutboundCallsFailWhileInboundCallsArrive() {
    simulateCall(PollLane.ROUTINE, false);
    assertThat(advanceAndCheckBlockedOnInboundCall(1)).isFalse();
    simulateCall(PollLane.ROUTINE, false);
    assertThat(advanceAndCheckBlockedOnInboundCall(2)).isFalse();
    assertThat(advanceAndCheckBlockedOnInboundCall(1)).isTrue();
    assertThat(route.onPoll()).isTrue();

    simulateCall(PollLane.URGENT, true);
    assertThat(route.onInboundCall()).isFalse();
    assertThat(route.onPoll()).isFalse();
  }

  @Test
  void unansweredUrgentCallBlocksRouteWithinTwoPeerHeartbeats() {
    long _ = route.onCallStarted(PollLane.URGENT);
    assertThat(advanceAndCheckBlockedOnInboundCall(4)).isFalse();
    assertThat(advanceAndCheckBlockedOnInboundCall(4)).isTrue();
  }

  @Test
  void slowHandshakeGetsALongerGracePeriod() {
    long _ = route.onCallStarted(PollLane.URGENT);
    assertThat(advanceAndCheckBlockedOnInboundCall(12)).isFalse();
    assertThat(advanceAndCheckBlockedOnInboundCall(8)).isFalse();
    assertThat(advanceAndCheckBlockedOnInboundCall(1)).isTrue();
  }

  @Test
  void restartedNodeAcceptsPollsAtOnce() {
    assertThat(route.onPoll()).isTrue();
  }
}
