package hotline.node.watch;

import hotline.airspace.typed.EarthSurface;
import hotline.api.alarm.WarningKind;
import hotline.line.base.EntityId;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
import hotline.node.base.ChangeCounter;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.clock.SettledClock;
import hotline.node.config.NodeConfig;
import hotline.node.watch.keepout.KeepOutObstacles;
import hotline.safetynet.flight.DeclaredPlans;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The context of the checks of live traffic and of their views. It lives as long as the node, and
 * none of its methods waits for the record or the disk.
 *
 * <p>This class is thread-safe.
 */
public final class WatchContext {
  /** How long one reading of the record may last before the flights count as out of date. */
  private static final Duration READING_TIME_MAX = Duration.ofSeconds(5);

  /** The number of labels that are retained. Dangers still name a flight after it has ended. */
  private static final int LABELS_MAX = 20_000;

  private final InstantSource clock;
  private final SettledClock settledClock;
  private final Threads threads;
  private final ChangeCounter changes;
  private final Warnings warnings;
  private final KeepOutObstacles keepOuts;
  private final KnownNotices notices;
  private final Map<EntityId, String> labels =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(LABELS_MAX));

  private volatile NodeConfig config;
  private volatile EarthSurface surface;
  private volatile KnownLine line = KnownLine.NONE;
  private volatile KnownFlights flights = KnownFlights.NONE;
  private volatile Instant retentionStart = Instant.EPOCH;
  private volatile boolean hasFlights;
  private volatile boolean hasOpenedRecord;
  private volatile boolean isRecordOpen;

  /** When the unfinished reading of the record began, or null if there is none. */
  private volatile @Nullable Long readingSinceNs;

  public WatchContext(
      NodeConfig config,
      EarthSurface surface,
      InstantSource clock,
      SettledClock settledClock,
      Threads threads,
      ChangeCounter changes,
      Warnings warnings,
      KeepOutObstacles keepOuts) {
    this.config = config;
    this.surface = surface;
    this.clock = clock;
    this.settledClock = settledClock;
    this.threads = threads;
    this.changes = changes;
    this.warnings = warnings;
    this.keepOuts = keepOuts;
    notices = new KnownNotices(config.party(), config.mode());
  }

  /** Returns the current settings. A reload can replace them at any time. */
  public NodeConfig config() {
    return config;
  }

  public EarthSurface surface() {
    return surface;
  }

  public InstantSource clock() {
    return clock;
  }

  public SettledClock settledClock() {
    return settledClock;
  }

  public Threads threads() {
    return threads;
  }

  public ChangeCounter changes() {
    return changes;
  }

  public Warnings warnings() {
    return warnings;
  }

  public KeepOutObstacles keepOuts() {
    return keepOuts;
  }

  public String party() {
    return config.party();
  }

  public boolean isParty() {
    return line.parties().contains(party());
  }

  public KnownLine line() {
    return line;
  }

  public Optional<Terms> terms() {
    return line.terms();
  }

  /**
   * Returns the time before which tracks, alerts and positions may be deleted. It does not advance
   * while the record is closed, because the terms and the open incidents are then not known.
   */
  public Instant retentionStart() {
    return retentionStart;
  }

  public void setRetentionStart(Instant start) {
    retentionStart = start;
  }

  /** Returns the flights. There are none on a node that has never had a source of positions. */
  public KnownFlights flights() {
    return flights;
  }

  public KnownNotices notices() {
    return notices;
  }

  /** Returns the private label of one of this party's flights. */
  public Optional<String> label(EntityId flight) {
    return Optional.ofNullable(labels.get(flight));
  }

  /** Returns the plans at a time in µs since 1970 UTC. */
  public DeclaredPlans plansAt(long utcUs) {
    return flights.plansAt(utcUs, terms(), party());
  }

  /** Returns whether the record has been open at some time since the node started. */
  public boolean hasOpenedRecord() {
    return hasOpenedRecord;
  }

  /** Returns whether the flights have been read at least once. */
  public boolean hasFlights() {
    return hasFlights;
  }

  /**
   * Returns whether the flights are those of the record. If not, they are the last known ones, and
   * nothing may be sent automatically.
   */
  public boolean isCurrent() {
    Long sinceNs = readingSinceNs;
    return isRecordOpen
        && (sinceNs == null || threads.nanoTime() - sinceNs <= READING_TIME_MAX.toNanos());
  }

  /** Raises or clears the warning that the checks use the last known flights. */
  public void reportIfNotCurrent() {
    warnings.set(
        WarningKind.LAST_KNOWN_FLIGHTS, !isCurrent(), Sentence.of("warning.last-known-flights"));
  }

  // The remaining methods are for the side that pushes.

  public void setConfig(NodeConfig newConfig) {
    config = newConfig;
  }

  public void setLine(KnownLine newLine) {
    line = newLine;
  }

  /** Sets or removes the label of one of this party's flights. */
  public void setLabel(EntityId flight, Optional<String> label) {
    label.ifPresentOrElse(text -> labels.put(flight, text), () -> labels.remove(flight));
  }

  /** Notes that a reading has begun. It lasts until {@link #setFlights}, even if attempts fail. */
  public void onReadingBegun() {
    if (readingSinceNs == null) {
      readingSinceNs = threads.nanoTime();
    }
  }

  public void setFlights(KnownFlights newFlights) {
    flights = newFlights;
    hasFlights = true;
    readingSinceNs = null;
  }

  /** Notes that the record has been opened with the given terrain. */
  public void onRecordOpened(EarthSurface newSurface) {
    surface = newSurface;
    isRecordOpen = true;
    hasOpenedRecord = true;
  }

  public void onRecordClosed() {
    isRecordOpen = false;
  }
}
