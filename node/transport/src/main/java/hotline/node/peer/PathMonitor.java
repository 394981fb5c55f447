package hotline.node.peer;

import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.text.Sentence;
import java.io.Closeable;
import java.time.Duration;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Raises a warning while the network path to one party silently drops large packets. This node's
 * own calls pass such a path because of the {@link SegmentLimit}, but those of a proxy or of other
 * software may not.
 */
final class PathMonitor implements Closeable {
  /** The delay before the first probe, which leaves a slow link to the first handshakes. */
  private static final Duration FIRST_DELAY = Duration.ofSeconds(30);

  private static final Duration INTERVAL = Duration.ofHours(1);
  private static final Duration INTERVAL_UNLESS_PASSED = Duration.ofMinutes(5);

  /** The result of sending large packets to a party. */
  enum Probe {
    PASSED,
    /** The large packets got no answer, but a heartbeat that followed them did. */
    LOST,
    /** The party was unreachable, or refused the connection. */
    INCONCLUSIVE
  }

  private final String party;
  private final BooleanSupplier isMonitored;
  private final Supplier<Probe> probe;
  private final Warnings warnings;
  private final Loop loop;

  /** Whether the first delay has begun. Accessed only by the loop. */
  private boolean started;

  PathMonitor(
      String party,
      BooleanSupplier isMonitored,
      Supplier<Probe> probe,
      Warnings warnings,
      Threads threads) {
    this.party = party;
    this.isMonitored = isMonitored;
    this.probe = probe;
    this.warnings = warnings;
    this.loop = threads.newLoop("path to " + party, this::check);
  }

  void start() {
    loop.start();
  }

  private Duration check() {
    if (!started) {
      started = true;
      return FIRST_DELAY;
    }
    WarningId id = WarningKind.LARGE_PACKETS_LOST.about(party);
    if (!isMonitored.getAsBoolean()) {
      warnings.clear(id);
      return INTERVAL_UNLESS_PASSED;
    }
    Probe result = probe.get();
    if (result == Probe.LOST) {
      // A short outage can coincide with one probe.
      result = probe.get();
    }
    switch (result) {
      case PASSED -> warnings.clear(id);
      case LOST ->
          warnings.raise(id, Sentence.of("warning.large-packets", party.toUpperCase(Locale.ROOT)));
      case INCONCLUSIVE -> {}
    }
    return result == Probe.PASSED ? INTERVAL : INTERVAL_UNLESS_PASSED;
  }

  @Override
  public void close() {
    loop.close();
  }
}
