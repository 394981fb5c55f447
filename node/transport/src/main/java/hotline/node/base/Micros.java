package hotline.node.base;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Converts between instants and microseconds since the Unix epoch. */
public final class Micros {
  private Micros() {}

  /** Returns the instant that is {@code epochUs} microseconds after the Unix epoch. */
  public static Instant toInstant(long epochUs) {
    return Instant.EPOCH.plus(epochUs, ChronoUnit.MICROS);
  }

  /** Returns the number of microseconds from the Unix epoch to the given instant. */
  public static long fromInstant(Instant time) {
    return ChronoUnit.MICROS.between(Instant.EPOCH, time);
  }
}
