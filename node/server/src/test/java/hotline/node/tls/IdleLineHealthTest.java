package hotline.node.tls;

import static hotline.node.tls.TlsNodePair.SOUTH;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.alarm.CheckName;
import hotline.api.query.HealthApi.HealthCheck;
import hotline.node.scenario.Waiting;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the record health check of an idle follower keeps passing. The follower fetches
 * checkpoints only every five minutes, but the check fails 90 s after the record was last known to
 * be current.
 */
@LongTest
@RealTime
class IdleLineHealthTest {
  /**
   * The number of times that the record's health check must be refreshed. The few checkpoint
   * fetches that follow the agreement of the terms cannot cause that many, so heartbeats must cause
   * the rest.
   */
  private static final int REQUIRED_HEALTH_CHECK_REFRESHES = 8;

  @TempDir private Path folder;

  @Test
  void heartbeatsKeepTheRecordHealthCheckPassing() throws IOException {
    try (TlsNodePair pair = new TlsNodePair(folder)) {
      pair.start().agreeOnTerms();
      AtomicLong previousMs = new AtomicLong();
      for (int i = 0; i < REQUIRED_HEALTH_CHECK_REFRESHES; i++) {
        Waiting.until(
            () -> {
              long ageMs =
                  Objects.requireNonNullElse(
                      findSouthHealthCheck(pair, CheckName.RECORD).evidenceAgeMs(), 0L);
              return ageMs < previousMs.getAndSet(ageMs);
            },
            "the evidence is renewed",
            Duration.ofSeconds(60),
            pair.nodes);
      }
      assertThat(findSouthHealthCheck(pair, CheckName.RECORD).passed()).isTrue();
      assertThat(findSouthHealthCheck(pair, CheckName.CLOCK).evidenceAgeMs()).isNotNull();
    }
  }

  private static HealthCheck findSouthHealthCheck(TlsNodePair pair, CheckName name) {
    return pair.api(SOUTH).health().checks().stream()
        .filter(check -> check.name() == name)
        .findFirst()
        .orElseThrow();
  }
}
