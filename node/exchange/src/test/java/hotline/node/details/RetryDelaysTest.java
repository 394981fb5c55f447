package hotline.node.details;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.EntityId;
import hotline.node.details.ConflictTracker.NoticePair;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RetryDelaysTest {
  private static final Duration IDLE = Duration.ofHours(1);

  private final RetryDelays delays = new RetryDelays(IDLE);

  private static NoticePair pair(int number) {
    EntityId other = new EntityId(ByteBuffer.allocate(16).putInt(number).array());
    return new NoticePair(new EntityId(new byte[16]), other);
  }

  @Test
  void partyThatLagsBehindItsLatestNoticesIsAskedAgainSoon() {
    for (int i = 0; i < 30; i++) {
      assertThat(delays.nextDelay(false, Set.of(pair(i), pair(i + 1))))
          .isLessThan(Duration.ofSeconds(1));
    }
    assertThat(delays.nextDelay(false, Set.of())).isEqualTo(IDLE);
  }

  @Test
  void partyThatAnswersNothingIsAskedLessOftenEvenIfItDeclaresMore() {
    Set<NoticePair> refused = new HashSet<>();
    Duration delay = Duration.ZERO;
    for (int i = 0; i < 30; i++) {
      refused.add(pair(i));
      delay = delays.nextDelay(false, refused);
    }
    assertThat(delay).isBetween(Duration.ofSeconds(30), Duration.ofMinutes(1));
  }
}
