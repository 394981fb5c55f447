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
  static final AlarmOutcome ENDED_FOR_OTHER_REASON = new AlarmOutcome(Cause.OVER, null, null);

  AlarmOutcome {
    Objects.requireNonNull(cause);
  }

  enum Cause {
    ACKNOWLEDGED,
    /**
     * The party that sent the STOP or DISTRESS lifted (cancelled) it before anybody acknowledged
     * the alarm.
     */
    LIFTED,
    /** The alarm ended although nobody acknowledged it and its sender did not cancel it. */
    OVER
  }

  static AlarmOutcome acknowledged(@Nullable String by, @Nullable Instant at) {
    return new AlarmOutcome(Cause.ACKNOWLEDGED, by, at);
  }
}
