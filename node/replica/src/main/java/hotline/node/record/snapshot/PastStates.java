package hotline.node.record.snapshot;

import hotline.line.LineState;
import hotline.line.Outcome;
import hotline.line.base.NoticeRef;
import hotline.line.notice.Notice;
import hotline.node.record.ComputedState;
import hotline.node.record.LocalRecord;
import hotline.node.record.RecordReplayer;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reconstructs the state of the line as this node knew it at a past time. It finds the entries that
 * had arrived by then, according to this node's clock, and replays them from the preceding
 * snapshot. This class is thread-safe and runs one query at a time.
 *
 * <p>A past state does not include the time of the last contact with each party or, after a
 * restart, the time at which a receipt arrived.
 */
public final class PastStates {
  /**
   * The maximum number of cached past states. Two are cached so that queries for two different
   * times do not evict each other's state.
   */
  private static final int CACHED_STATES_MAX = 2;

  /** A cached state, which is valid until a rollback replaces its {@link RecordReplayer}. */
  private record CachedState(RecordReplayer fold, ComputedState state) {}

  private final LocalRecord record;

  /**
   * The cached states, least recently used first. Guarded by this, and dropped when memory is low.
   */
  private SoftReference<List<CachedState>> cache = new SoftReference<>(null);

  public PastStates(LocalRecord record) {
    this.record = record;
  }

  /** Returns how many entries this node had at the given time. */
  public long sizeAt(Instant at) throws IOException {
    return record.sizeAt(at);
  }

  /**
   * Applies {@code query} to the line state after the first {@code size} entries. The query must
   * not retain a reference to the state.
   *
   * @throws IOException if the record cannot be read
   */
  public synchronized <T> T queryStateAtSize(long size, Function<LineState, T> query)
      throws IOException {
    return query.apply(stateAtSize(size).state());
  }

  /**
   * Returns the line's statistics for the first {@code size} entries, as of the signing time of the
   * last of those entries.
   *
   * @throws IOException if the record cannot be read
   */
  public synchronized LocalRecord.JointStatistics statisticsAtSize(long size) throws IOException {
    return new LocalRecord.JointStatistics(size, stateAtSize(size).statistics());
  }

  private ComputedState stateAtSize(long size) throws IOException {
    RecordReplayer replayer = record.replayer();
    if (size > replayer.replayableEntryCount()) {
      throw new IOException("the record has only " + replayer.replayableEntryCount() + " entries");
    }
    List<CachedState> cachedStates = Objects.requireNonNullElseGet(cache.get(), ArrayList::new);
    cache = new SoftReference<>(cachedStates);
    cachedStates.removeIf(each -> !each.fold().equals(replayer));
    ComputedState nearest =
        cachedStates.stream()
            .map(CachedState::state)
            .filter(each -> each.size() <= size)
            .max(Comparator.comparingLong(ComputedState::size))
            .orElseGet(() -> new ComputedState(record.line()));
    ComputedState state = replayer.latestSnapshotBetween(nearest.size(), size).orElse(nearest);
    CachedState cachedState = new CachedState(replayer, state);
    // Remove the state from the cache while it advances, so that a failure discards it.
    if (!cachedStates.remove(cachedState) && cachedStates.size() == CACHED_STATES_MAX) {
      cachedStates.removeFirst();
    }
    while (state.size() < size) {
      Outcome _ = replayer.applyNextEntry(state, false);
    }
    cachedStates.add(cachedState);
    return state;
  }

  /** Finds a version of a notice by walking back through the record from the latest. */
  public Optional<Notice> findNoticeVersion(NoticeRef noticeRef) throws IOException {
    Optional<Notice> notice = record.read(state -> state.notices().findLive(noticeRef.entity()));
    if (notice.isEmpty()) {
      Optional<Long> end =
          record.read(
              state -> state.notices().findEnded(noticeRef.entity()).map(each -> each.endIndex()));
      if (end.isPresent()) {
        notice = queryStateAtSize(end.get(), state -> state.notices().findLive(noticeRef.entity()));
      }
    }
    while (notice.isPresent() && notice.get().version() > noticeRef.version()) {
      notice =
          queryStateAtSize(
              notice.get().index(), state -> state.notices().findLive(noticeRef.entity()));
    }
    return notice.filter(each -> each.version() == noticeRef.version());
  }
}
