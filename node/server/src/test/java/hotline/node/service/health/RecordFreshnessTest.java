package hotline.node.service.health;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.alarm.CheckName;
import hotline.api.query.HealthApi.HealthCheck;
import hotline.api.view.CheckState;
import hotline.node.base.Heartbeats;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which evidence of the other followers the health check of the record requires. */
class RecordFreshnessTest {
  private static final Duration MAX_AGE = Duration.ofSeconds(90);

  private long nowNs;
  private final Heartbeats heartbeats = new Heartbeats(() -> nowNs);

  private HealthCheck check(String unreachable) {
    return RecordFreshness.withEvidenceOfFollowers(
        CheckResultBuilder.observedNow(CheckName.RECORD, "").buildHealthy(),
        List.of("east", "west"),
        unreachable::equals,
        heartbeats,
        MAX_AGE,
        Duration.ofNanos(nowNs));
  }

  @Test
  void everyReachableFollowerMustHaveBeenComparedRecently() {
    heartbeats.recordSuccess(CheckName.RECORD, "east");
    assertThat(check("").state()).isEqualTo(CheckState.PENDING);
    heartbeats.recordSuccess(CheckName.RECORD, "west");
    assertThat(check("").passed()).isTrue();
    assertThat(check("").problem()).isNull();

    nowNs += MAX_AGE.toNanos() + 1;
    heartbeats.recordSuccess(CheckName.RECORD, "east");
    assertThat(check("").state()).isEqualTo(CheckState.STALE);
    assertThat(check("").problem()).contains("west");
  }

  @Test
  void unreachableFollowerIsNamedAndDoesNotFailTheCheck() {
    heartbeats.recordSuccess(CheckName.RECORD, "east");
    assertThat(check("west").passed()).isTrue();
    assertThat(check("west").problem()).contains("west").doesNotContain("east");
  }
}
