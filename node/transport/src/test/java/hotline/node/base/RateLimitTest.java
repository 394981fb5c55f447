package hotline.node.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RateLimitTest {
  private static final Duration RATE_LIMIT_PERIOD = Duration.ofMinutes(1);

  private final AtomicLong nowNs = new AtomicLong();
  private final RateLimit limit = new RateLimit(2, RATE_LIMIT_PERIOD, nowNs::get);

  @Test
  void idleCallersAreEvictedWithoutResettingActiveCaller() {
    for (int i = 0; i < 1_000; i++) {
      assertThat(limit.tryAcquire("caller-" + i)).isTrue();
    }
    assertThat(limit.tryAcquire("newcomer")).isFalse();

    nowNs.addAndGet(RATE_LIMIT_PERIOD.toNanos());
    assertThat(limit.tryAcquireAll("caller-0", 2)).isTrue();

    assertThat(limit.tryAcquire("newcomer")).isTrue();
    assertThat(limit.tryAcquire("caller-0")).isFalse();
  }
}
