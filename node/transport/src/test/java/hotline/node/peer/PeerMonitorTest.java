package hotline.node.peer;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.Views;
import hotline.node.base.StepThreads;
import hotline.node.base.Warnings;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.peer.PeerEndpoints.PeerReply;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the monitoring of peers' reachability in simulated time. */
class PeerMonitorTest {
  private static final int HTTP_STATUS_MALFORMED = 422;
  private static final Duration ONE_SECOND = Duration.ofSeconds(1);

  private final StepThreads threads = new StepThreads(Instant.parse("2026-11-22T23:41:05Z"));
  private final Warnings warnings = new Warnings(threads, () -> {});

  /** The HTTP status that each party returns. A party without an entry is unreachable. */
  private final Map<String, Integer> httpStatusByParty = new TreeMap<>();

  private final Set<String> partiesOnLine = new TreeSet<>(Set.of("east", "south"));

  private final PeerMonitor monitor =
      new PeerMonitor(
          List.of("east", "south"),
          partiesOnLine::contains,
          _ -> true,
          new StubTransport(),
          warnings,
          threads,
          threads);

  private final class StubTransport implements PeerTransport {
    @Override
    public PeerReply post(String party, Call call, byte[] body) throws IOException {
      Integer status = httpStatusByParty.get(party);
      if (status == null || call != Call.URGENT || body.length > 0) {
        throw new IOException("nobody answers there");
      }
      return PeerReply.empty(status);
    }

    @Override
    public PeerReply readFile(String party, Log log, String path, int bytesMax) throws IOException {
      throw new IOException("nobody asked");
    }

    @Override
    public void close() {}
  }

  @BeforeEach
  void startWithBothPartiesReachable() {
    httpStatusByParty.put("east", HTTP_STATUS_MALFORMED);
    httpStatusByParty.put("south", HTTP_STATUS_MALFORMED);
    monitor.start();
    threads.advance(ONE_SECOND.multipliedBy(60));
    assertThat(warnings.activeWarnings()).isEmpty();
  }

  @AfterEach
  void closeMonitor() {
    monitor.close();
  }

  @Test
  void unreachablePartyRaisesAlarmWithin15SecondsAndAnswerClearsIt() {
    httpStatusByParty.remove("south");
    threads.advance(ONE_SECOND.multipliedBy(10));
    assertThat(warnings.activeWarnings()).isEmpty();
    threads.advance(ONE_SECOND.multipliedBy(5));
    Views.Trouble warning = warnings.activeWarnings().getFirst();
    assertThat(warning.sentence()).hasToString("SOUTH NOT REACHABLE since 23:42. Call now.");
    assertThat(warning.alarm()).isTrue();
    assertThat(warning.since())
        .isBetween(Instant.parse("2026-11-22T23:42:03Z"), Instant.parse("2026-11-22T23:42:06Z"));
    threads.advance(Duration.ofHours(3));
    assertThat(warnings.activeWarnings()).containsExactly(warning);
    httpStatusByParty.put("south", HTTP_STATUS_MALFORMED);
    threads.advance(ONE_SECOND.multipliedBy(2));
    assertThat(warnings.activeWarnings()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 204, 302, 401, 404, 429, 500, 502, 503, 504})
  void anyOtherStatusThanThatOfANodeCountsAsUnreachable(int status) {
    httpStatusByParty.put("south", status);
    threads.advance(ONE_SECOND.multipliedBy(15));
    assertThat(warnings.activeWarnings())
        .extracting(Views.Trouble::code)
        .containsExactly("not-reachable-south");

    httpStatusByParty.put("south", HTTP_STATUS_MALFORMED);
    threads.advance(ONE_SECOND.multipliedBy(2));
    assertThat(warnings.activeWarnings()).isEmpty();
  }

  @Test
  void promptReceiptsShowThatAPartyIsReachableWhileHeartbeatsFail() {
    httpStatusByParty.clear();
    for (int i = 0; i < 6; i++) {
      threads.advance(ONE_SECOND.multipliedBy(8));
      monitor.onPromptReceipt("south");
    }
    threads.advance(ONE_SECOND.multipliedBy(8));
    assertThat(warnings.activeWarnings())
        .extracting(Views.Trouble::code)
        .containsExactly("not-reachable-east");

    threads.advance(ONE_SECOND.multipliedBy(7));
    assertThat(warnings.activeWarnings()).hasSize(2);
  }

  /**
   * A pause of this node's own process must not cause the other parties to be reported as
   * unreachable.
   */
  @Test
  void pauseOfThisNodeRaisesNoWarning() {
    for (int i = 0; i < 20; i++) {
      threads.advanceWithoutRunningLoops(Duration.ofHours(1));
      threads.advance(ONE_SECOND.multipliedBy(3));
      assertThat(warnings.activeWarnings()).isEmpty();
    }
    httpStatusByParty.remove("south");
    threads.advanceWithoutRunningLoops(Duration.ofHours(1));
    threads.advance(ONE_SECOND.multipliedBy(15));
    assertThat(warnings.activeWarnings())
        .extracting(Views.Trouble::code)
        .containsExactly("not-reachable-south");
  }

  @Test
  void partyThatHasLeftTheLineIsNotMonitored() {
    httpStatusByParty.remove("south");
    threads.advance(ONE_SECOND.multipliedBy(15));
    assertThat(warnings.activeWarnings()).isNotEmpty();
    partiesOnLine.remove("south");
    threads.advance(ONE_SECOND.multipliedBy(2));
    assertThat(warnings.activeWarnings()).isEmpty();
    threads.advance(ONE_SECOND.multipliedBy(60));
    assertThat(warnings.activeWarnings()).isEmpty();
    partiesOnLine.add("south");
    threads.advance(ONE_SECOND.multipliedBy(15));
    assertThat(warnings.activeWarnings())
        .as("the party has rejoined and is unreachable")
        .hasSize(1);
  }
}
