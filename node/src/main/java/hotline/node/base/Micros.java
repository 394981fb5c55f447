package hotline.node.base;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Microseconds and instants. */
public final class Micros {
  private Micros() {}

  /** The instant that many microseconds after 1970 UTC. */
  public static Instant instant(long us) {
    return Instant.EPOCH.plus(us, ChronoUnit.MICROS);
  }

  /** Microseconds since 1970 UTC. */
  public static long of(Instant instant) {
    return ChronoUnit.MICROS.between(Instant.EPOCH, instant);
  }
}
