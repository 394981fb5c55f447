package hotline.line.notice;

import hotline.airspace.Extent;
import hotline.line.base.EntityId;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the notices whose extents changed recently. {@link Staleness} uses it to find quickly
 * whether an overlapping notice was declared in the part of the record that a signer had not yet
 * read.
 */
final class RecentNoticeChanges {
  /**
   * The maximum number of recent changes to notices' extents that are retained. If a signer has
   * missed more changes than this, the spatial index of all notices is searched instead.
   */
  static final int RETAINED_CHANGES_MAX = 1_024;

  /** A notice, with the index of the entry that set its current extents. */
  private record ExtentChange(long index, EntityId entity) {}

  private final Map<EntityId, Notice> liveNotices;
  private final NoticeIndex spatialIndex;

  /** The most recent changes to notices' extents, oldest first. */
  private final Deque<ExtentChange> recentChanges = new ArrayDeque<>();

  /** The index of the newest entry evicted from {@link #recentChanges}, or -1 if there is none. */
  private long lastEvictedEntryIndex = -1;

  /**
   * The record index at which a notice's extents last changed, for each notice whose newest version
   * left its extents unchanged.
   */
  private final Map<EntityId, Long> extentsEntryIndexByNotice = new HashMap<>();

  /**
   * Creates a tracker of changed notices. The caller maintains the given live notices and their
   * spatial index, and this class only reads them.
   */
  RecentNoticeChanges(Map<EntityId, Notice> liveNotices, NoticeIndex spatialIndex) {
    this.liveNotices = liveNotices;
    this.spatialIndex = spatialIndex;
  }

  /**
   * Records a new version of a notice.
   *
   * @param previousVersion the previous version, or null if this is the first
   */
  void onDeclared(Notice notice, @Nullable Notice previousVersion) {
    if (previousVersion != null && previousVersion.extents().equals(notice.extents())) {
      extentsEntryIndexByNotice.putIfAbsent(notice.entity(), previousVersion.index());
      return;
    }
    extentsEntryIndexByNotice.remove(notice.entity());
    recentChanges.addLast(new ExtentChange(notice.index(), notice.entity()));
    if (recentChanges.size() > RETAINED_CHANGES_MAX) {
      lastEvictedEntryIndex = recentChanges.removeFirst().index();
    }
  }

  void onEnded(EntityId entity) {
    extentsEntryIndexByNotice.remove(entity);
  }

  /** Returns the index of the entry that set a live notice's current extents. */
  private long indexOfEntryThatSetExtents(Notice notice) {
    return extentsEntryIndexByNotice.getOrDefault(notice.entity(), notice.index());
  }

  /**
   * Finds another party's notice that overlaps the given notice, and whose extents changed at
   * record index {@code basisSize} or later. The signer of the given notice had not yet read that
   * change.
   */
  Optional<Notice> findOverlapChangedAfterBasis(
      Notice notice, long basisSize, long datumMarginFeet) {
    if (lastEvictedEntryIndex >= basisSize) {
      return spatialIndex
          .findAnyOverlappingNoticeId(
              notice,
              datumMarginFeet,
              entity -> indexOfEntryThatSetExtents(liveNotice(entity)) >= basisSize)
          .map(this::liveNotice);
    }
    Iterator<ExtentChange> newestFirst = recentChanges.descendingIterator();
    while (newestFirst.hasNext()) {
      ExtentChange change = newestFirst.next();
      if (change.index() < basisSize) {
        break;
      }
      Notice other = liveNotices.get(change.entity());
      if (other != null
          && indexOfEntryThatSetExtents(other) == change.index()
          && overlaps(notice, other, datumMarginFeet)) {
        return Optional.of(other);
      }
    }
    return Optional.empty();
  }

  private Notice liveNotice(EntityId entity) {
    return Objects.requireNonNull(liveNotices.get(entity));
  }

  /**
   * Returns whether two notices overlap, belong to different parties and have the same mode. Uses
   * loops instead of streams for speed, because a notice is compared with up to {@value
   * #RETAINED_CHANGES_MAX} others.
   */
  private static boolean overlaps(Notice one, Notice other, long datumMarginFeet) {
    if (one.mode() != other.mode() || one.party().equals(other.party())) {
      return false;
    }
    for (Extent a : one.extents()) {
      for (Extent b : other.extents()) {
        if (a.overlaps(b, datumMarginFeet)) {
          return true;
        }
      }
    }
    return false;
  }
}
