package hotline.node.service.message;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.MessagingViews;
import hotline.api.view.Views;
import hotline.node.base.StepThreads;
import hotline.node.base.Warnings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PostMonitorTest {
  private final StepThreads threads = new StepThreads(Instant.parse("2026-11-22T14:00:00Z"));
  private final Warnings warnings = new Warnings(threads, () -> {});

  /** The officer on watch at each post, or an empty string for none. */
  private final Map<String, String> officerByPost =
      new TreeMap<>(Map.of("duty", "Ivanova", "tower", "Petrov"));

  @TempDir private Path dataFolder;
  private PostMonitor monitor;
  private boolean isStalled;

  @BeforeEach
  void startMonitor() {
    monitor =
        new PostMonitor(
            dataFolder, this::currentWatches, () -> isStalled, warnings, threads, threads);
  }

  private List<MessagingViews.Watch> currentWatches() {
    return officerByPost.entrySet().stream()
        .map(each ->
            new MessagingViews.Watch(
                "north",
                each.getKey(),
                each.getValue().isEmpty() ? null : each.getValue(),
                null,
                null,
                null,
                List.of()))
        .toList();
  }

  @AfterEach
  void closeMonitor() {
    monitor.close();
  }

  private void sendHeartbeatsFor(int seconds, String... posts) {
    for (int i = 0; i < seconds; i += 5) {
      for (String post : posts) {
        assertThat(monitor.onPageHeartbeat(post).done()).isTrue();
      }
      threads.advance(Duration.ofSeconds(5));
    }
  }

  @Test
  void postWithoutHeartbeatsRaisesAlarmUntilHeartbeatsResume() {
    sendHeartbeatsFor(60, "duty", "tower");
    assertThat(warnings.activeWarnings()).isEmpty();
    sendHeartbeatsFor(15, "duty");
    assertThat(warnings.activeWarnings())
        .singleElement()
        .returns("silent-post-tower", Views.Trouble::code)
        .returns(true, Views.Trouble::alarm)
        .returns(Instant.parse("2026-11-22T14:00:55Z"), Views.Trouble::since)
        .satisfies(each -> assertThat(each.sentence()).contains("the post tower", "Call Petrov"));
    sendHeartbeatsFor(5, "duty", "tower");
    assertThat(warnings.activeWarnings()).isEmpty();
  }

  @Test
  void silenceIsNotCountedWhileHeartbeatsAreRefused() {
    sendHeartbeatsFor(5, "duty", "tower");
    isStalled = true;
    sendHeartbeatsFor(60);
    assertThat(warnings.activeWarnings()).isEmpty();
    isStalled = false;
    sendHeartbeatsFor(20, "duty");
    assertThat(warnings.activeWarnings()).hasSize(1);
  }

  @Test
  void officerWhoHoldsBothWatchesCoversBothPosts() {
    sendHeartbeatsFor(5, "duty", "tower");
    sendHeartbeatsFor(20, "duty");
    assertThat(warnings.activeWarnings()).hasSize(1);
    officerByPost.put("tower", "Ivanova");
    sendHeartbeatsFor(5, "duty");
    assertThat(warnings.activeWarnings()).isEmpty();
  }

  @Test
  void unstaffedPostOrNewPostOrPausedNodeRaisesNoAlarm() {
    officerByPost.put("tower", "");
    sendHeartbeatsFor(5, "duty", "tower");
    threads.advanceWithoutRunningLoops(Duration.ofHours(1));
    sendHeartbeatsFor(30, "duty");
    officerByPost.put("gate", "Sidorov");
    sendHeartbeatsFor(30, "duty");
    assertThat(warnings.activeWarnings()).isEmpty();
    assertThat(monitor.onPageHeartbeat("nowhere").code()).isEqualTo("post-unknown");
  }

  @Test
  void lossOfLastBrowserHeartbeatRaisesAlarmEvenWithNobodyOnWatch() {
    officerByPost.replaceAll((_, _) -> "");
    sendHeartbeatsFor(5, "duty", "tower");
    sendHeartbeatsFor(30, "duty");
    assertThat(warnings.activeWarnings()).isEmpty();

    sendHeartbeatsFor(15);
    assertThat(warnings.activeWarnings())
        .extracting(Views.Trouble::code)
        .containsExactly("no-page-listens");

    sendHeartbeatsFor(5, "tower");
    assertThat(warnings.activeWarnings()).isEmpty();
  }

  @Test
  void pageThatDoesNotReconnectAfterRestartRaisesAlarm() {
    sendHeartbeatsFor(5, "duty", "tower");
    closeMonitor();
    startMonitor();
    sendHeartbeatsFor(10, "duty");
    assertThat(warnings.activeWarnings()).isEmpty();
    sendHeartbeatsFor(10, "duty");
    assertThat(warnings.activeWarnings())
        .extracting(Views.Trouble::code)
        .containsExactly("silent-post-tower");
  }
}
