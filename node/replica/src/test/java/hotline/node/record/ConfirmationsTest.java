package hotline.node.record;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.facts.Confirmations;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ConfirmationsTest {
  private static final Instant FIRST_RECEIPT_TIME = Instant.parse("2026-01-01T00:00:00Z");
  private static final Instant SECOND_RECEIPT_TIME = FIRST_RECEIPT_TIME.plusSeconds(1);

  @Test
  void entryIsConfirmedAtTheFirstReceiptThatCoversIt() {
    Confirmations confirmations = new Confirmations();
    assertThat(confirmations.confirmedAt(0)).isEmpty();
    assertThat(confirmations.confirmUpTo(5, FIRST_RECEIPT_TIME)).isTrue();
    assertThat(confirmations.confirmUpTo(7, SECOND_RECEIPT_TIME)).isTrue();
    assertThat(confirmations.confirmUpTo(6, SECOND_RECEIPT_TIME.plusSeconds(1))).isFalse();
    for (long index = 0; index < 5; index++) {
      // The time of the first receipt is only an upper bound for these entries, because an earlier
      // receipt may have confirmed them before a restart.
      assertThat(confirmations.confirmedAt(index)).contains(FIRST_RECEIPT_TIME);
    }
    assertThat(confirmations.confirmedAt(5)).contains(SECOND_RECEIPT_TIME);
    assertThat(confirmations.confirmedAt(6)).contains(SECOND_RECEIPT_TIME);
    assertThat(confirmations.confirmedAt(7)).isEmpty();
  }
}
