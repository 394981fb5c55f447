package hotline.connectors.paging;

import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The reason why an alarm has stopped sounding.
 *
 * @param by the officer who acknowledged the alarm; null if nobody did, or the name is not known
 * @param at when the alarm was acknowledged or lifted, if that is known
 */
record AlarmOutcome(Cause cause, @Nullable String by, @Nullable Instant at) {
  static final AlarmOutcome OVER = new AlarmOutcome(Cause.OVER, null, null);

  AlarmOutcome {
    Objects.requireNonNull(cause);
  }

  enum Cause {
    ACKNOWLEDGED,
    /** The sender lifted its STOP or DISTRESS before anybody acknowledged it. */
    LIFTED,
    /** The alarm ended without being acknowledged or lifted. */
    OVER
  }

  static AlarmOutcome acknowledged(@Nullable String by, @Nullable Instant at) {
    return new AlarmOutcome(Cause.ACKNOWLEDGED, by, at);
  }
}
