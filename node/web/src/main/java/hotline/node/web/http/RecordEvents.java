package hotline.node.web.http;

import hotline.api.query.IfRecordOpen;
import hotline.api.query.LineApi;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the new entries and the disallowed flights for one subscriber of the event stream. It reads
 * in the background, so that a record that hangs or fails holds up neither the alarms nor the
 * heartbeat.
 *
 * <p>An instance belongs to one stream, and is not thread-safe.
 */
final class RecordEvents {
  private static final Logger LOG = LoggerFactory.getLogger(RecordEvents.class);

  private static final int ENTRY_BATCH_SIZE = 256;
  private static final long EXCLUSIONS_INTERVAL_NS = Duration.ofSeconds(1).toNanos();

  /** The next index until the size of the record is known. */
  private static final long UNKNOWN_INDEX = -1;

  /**
   * The result of one read.
   *
   * @param nextIndex the index of the first entry that has not been read
   * @param exclusions the flights that a suspension or a condition disallows, if they were read
   */
  private record Batch(
      List<Views.Entry> entries, long nextIndex, TermsViews.@Nullable Outside exclusions) {}

  private final LineApi line;
  private final long firstIndex;
  private @Nullable BackgroundQuery<Batch> running;
  private long nextIndex = UNKNOWN_INDEX;
  private boolean hasLoggedFailure;
  private boolean hasMore;
  private long exclusionsReadNs = System.nanoTime() - EXCLUSIONS_INTERVAL_NS;
  private TermsViews.Outside exclusions = new TermsViews.Outside(null, List.of(), 0, List.of());
  private boolean haveExclusionsChanged;

  /** Begins with the entry at the given index or, if the record is shorter, with the next one. */
  RecordEvents(LineApi line, long firstIndex) {
    this.line = line;
    this.firstIndex = firstIndex;
  }

  /** Returns the next entries, or none if they cannot be read within the timeout. */
  List<Views.Entry> poll(Duration timeout) throws InterruptedException {
    if (running == null && nextIndex == UNKNOWN_INDEX) {
      running = new BackgroundQuery<>(this::findStart);
    } else if (running == null) {
      long from = nextIndex;
      boolean withExclusions = System.nanoTime() - exclusionsReadNs >= EXCLUSIONS_INTERVAL_NS;
      exclusionsReadNs = withExclusions ? System.nanoTime() : exclusionsReadNs;
      running = new BackgroundQuery<>(() -> read(from, withExclusions));
    }
    Batch batch = null;
    try {
      batch = running.await(timeout.minus(running.age())).orElse(null);
    } catch (RuntimeException e) {
      running = null;
      if (!hasLoggedFailure) {
        hasLoggedFailure = true;
        LOG.warn("the entries for an event stream cannot be read", e);
      }
    }
    hasMore = batch != null && batch.entries().size() == ENTRY_BATCH_SIZE;
    if (batch == null) {
      return List.of();
    }
    running = null;
    nextIndex = batch.nextIndex();
    TermsViews.Outside current = batch.exclusions();
    if (current != null) {
      haveExclusionsChanged |=
          !current.outside().equals(exclusions.outside())
              || !current.again().equals(exclusions.again());
      exclusions = current;
    }
    return batch.entries();
  }

  /** Finds the first index to send. It stays unknown while an empty placeholder is the record. */
  private Batch findStart() {
    boolean wasUnavailable = line.urgentOnly().isPresent();
    long size = line.line().record().size();
    boolean isPlaceholder = size == 0 && (wasUnavailable || line.urgentOnly().isPresent());
    return new Batch(List.of(), isPlaceholder ? UNKNOWN_INDEX : Math.min(firstIndex, size), null);
  }

  private Batch read(long from, boolean withExclusions) {
    List<Views.Entry> entries =
        IfRecordOpen.queryOrEmptyList(() -> line.record().entries(from, ENTRY_BATCH_SIZE));
    return new Batch(
        entries,
        entries.isEmpty() ? from : entries.getLast().index() + 1,
        withExclusions ? line.noticeExclusions().excludedNotices() : null);
  }

  /** Returns whether the last poll filled its batch. */
  boolean hasMore() {
    return hasMore;
  }

  long nextIndex() {
    return Math.max(0, nextIndex);
  }

  /** Returns the disallowed flights, if they have changed since the previous call. */
  Optional<TermsViews.Outside> takeChangedExclusions() {
    boolean changed = haveExclusionsChanged;
    haveExclusionsChanged = false;
    return changed ? Optional.of(exclusions) : Optional.empty();
  }
}
