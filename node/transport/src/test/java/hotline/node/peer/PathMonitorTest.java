package hotline.node.peer;

import static hotline.node.peer.PathMonitor.Probe.INCONCLUSIVE;
import static hotline.node.peer.PathMonitor.Probe.LOST;
import static hotline.node.peer.PathMonitor.Probe.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.Views;
import hotline.node.base.StepThreads;
import hotline.node.base.Warnings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** Tests in simulated time when a path that drops large packets is reported. */
class PathMonitorTest {
  private final StepThreads threads = new StepThreads(Instant.parse("2026-11-22T23:41:05Z"));
  private final Warnings warnings = new Warnings(threads, () -> {});
  private final Queue<PathMonitor.Probe> results = new ArrayDeque<>();

  /** Lets the time pass in which exactly these probes are due, and returns the warnings' codes. */
  private List<String> codesAfter(int minutes, PathMonitor.Probe... probes) {
    results.addAll(List.of(probes));
    threads.advance(Duration.ofMinutes(minutes));
    assertThat(results).isEmpty();
    return warnings.activeWarnings().stream().map(Views.Trouble::code).toList();
  }

  @Test
  void twoLostProbesRaiseTheWarningAndOnlyAPassedOneClearsIt() {
    try (var monitor = new PathMonitor("south", () -> true, results::remove, warnings, threads)) {
      monitor.start();
      assertThat(codesAfter(1, LOST, PASSED)).isEmpty();
      assertThat(codesAfter(60, LOST, INCONCLUSIVE)).isEmpty();
      assertThat(codesAfter(5, LOST, LOST)).containsExactly("large-packets-south");
      assertThat(warnings.activeWarnings().getFirst().sentence().toString())
          .contains("SOUTH", "clamp the TCP MSS");
      assertThat(codesAfter(5, INCONCLUSIVE)).containsExactly("large-packets-south");
      assertThat(codesAfter(5, PASSED)).isEmpty();
      assertThat(codesAfter(59)).isEmpty();
    }
  }
}
