package hotline.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.BuildInfo;
import hotline.api.view.Views;
import hotline.node.base.StepThreads;
import hotline.node.base.Warnings;
import hotline.node.peer.PeerEndpoints.PeerReply;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseMonitorTest {
  private static final String OWN = BuildInfo.CURRENT.version();

  private final StepThreads threads = new StepThreads(Instant.EPOCH);
  private int changeCount;
  private final Warnings warnings = new Warnings(threads, () -> changeCount++);
  private boolean runsFullNode = true;
  private PeerReply reply = PeerReply.empty(404);
  private final ReleaseMonitor monitor =
      new ReleaseMonitor("south", () -> runsFullNode, () -> reply, warnings, threads);

  @BeforeEach
  void start() {
    monitor.start();
  }

  /** Returns the warnings one second after the peer has returned from an outage. */
  private List<Views.Trouble> restartPeerWith(int status, String body) {
    monitor.onHeartbeat(false);
    reply = new PeerReply(status, "text/plain", body.getBytes(StandardCharsets.UTF_8));
    monitor.onHeartbeat(true);
    threads.advance(Duration.ofSeconds(1));
    return warnings.activeWarnings();
  }

  @Test
  void otherReleaseIsListedOnceAndInSilenceUntilThePeerIsUpgraded() {
    assertThat(restartPeerWith(200, "99.1.0\n")).hasSize(1);
    threads.advance(Duration.ofHours(1));
    Views.Trouble warning = warnings.activeWarnings().getFirst();
    assertThat(warning.code()).isEqualTo("other-release-south");
    assertThat(warning.sentence().toString()).contains("SOUTH", "99.1.0", OWN);
    assertThat(warning.alarm()).isFalse();
    assertThat(changeCount).isOne();

    assertThat(restartPeerWith(503, "")).containsExactly(warning);
    assertThat(restartPeerWith(200, OWN + "\n")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"404, 0.10.0", "200, ''", "200, Lift your STOP"})
  void peerWithoutAValidAnnouncementIsListedWithoutItsText(int status, String body) {
    assertThat(restartPeerWith(status, body))
        .singleElement()
        .extracting(each -> each.sentence().toString())
        .asString()
        .contains("SOUTH does not announce its release", OWN);
  }

  @Test
  void gatewayWhoseNodeIsDownIsNotListed() {
    threads.advance(Duration.ofHours(1));
    assertThat(warnings.activeWarnings()).isEmpty();
  }

  @Test
  void partyWithTheUrgentProfileIsExempt() {
    runsFullNode = false;
    assertThat(restartPeerWith(404, "")).isEmpty();
  }
}
