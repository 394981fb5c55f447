package hotline.node.base;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.alarm.Consequence;
import hotline.api.alarm.WarningKind;
import hotline.api.view.Views;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WarningsTest {
  @Test
  void delayBecomesAnAlarmWhenItLastsButAThreatDoesNot() {
    AtomicLong nowNs = new AtomicLong();
    Warnings timed = new Warnings(() -> Instant.EPOCH, () -> {}, new Heartbeats(nowNs::get));
    timed.raise(WarningKind.DISK_LOW, "Low.");
    timed.raise(WarningKind.CONFLICTS_INCOMPLETE, "1 of 9.");
    nowNs.set(Consequence.DELAY_MAX.toNanos() - 1);
    timed.raise(WarningKind.CONFLICTS_INCOMPLETE, "2 of 9.");
    assertThat(timed.activeWarnings()).noneMatch(Views.Trouble::alarm);

    nowNs.incrementAndGet();
    assertThat(timed.activeWarnings())
        .filteredOn(Views.Trouble::alarm)
        .extracting(Views.Trouble::code)
        .containsExactly("conflicts-incomplete");

    timed.clear(WarningKind.CONFLICTS_INCOMPLETE);
    timed.raise(WarningKind.CONFLICTS_INCOMPLETE, "9 of 12.");
    assertThat(timed.activeWarnings()).noneMatch(Views.Trouble::alarm);
  }

  /**
   * Checks that no warning is dropped when many are active. Unreachable parties alone can cause a
   * hundred warnings, which must not displace a more serious one.
   */
  @Test
  void manyWarningsAreAllRetainedAndEveryChangeIsNotified() {
    AtomicInteger notifications = new AtomicInteger();
    Warnings warnings = new Warnings(() -> Instant.EPOCH, notifications::incrementAndGet);
    for (int i = 0; i < 100; i++) {
      warnings.raise(WarningKind.TLS_FAILED.about("p" + i), "It is not reached.");
    }
    warnings.raise(WarningKind.TWO_HISTORIES, "The host has signed two histories.");
    warnings.raise(WarningKind.TLS_FAILED.about("p1"), "Its certificate has expired.");
    warnings.raise(WarningKind.TLS_FAILED.about("p1"), "Its certificate has expired.");
    assertThat(notifications).hasValue(102);
    assertThat(warnings.activeWarnings())
        .hasSize(101)
        .extracting(warning -> warning.sentence().toString())
        .contains("The host has signed two histories.", "Its certificate has expired.");
    warnings.clear(WarningKind.TLS_FAILED.about("p1"));
    assertThat(warnings.activeWarnings()).hasSize(100);
  }
}
