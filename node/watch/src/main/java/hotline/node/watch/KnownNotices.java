package hotline.node.watch;

import hotline.airspace.Extent;
import hotline.airspace.VolumeIndex;
import hotline.line.base.EntityId;
import hotline.line.notice.Notice;
import hotline.record.statement.Mode;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The live notices of all parties, as they were last read from the record. Unlike {@link
 * KnownFlights}, it is updated in place, because a line can hold several hundred thousand notices.
 * It shares their objects with the record, and has a spatial index of its own.
 *
 * <p>One thread at a time may update it, and any thread may read it.
 */
public final class KnownNotices {
  private final String party;
  private final Mode mode;
  private final Map<EntityId, Notice> noticesById = new ConcurrentHashMap<>();

  // This object's lock guards the indexes, which hold only the notices of the node's mode.
  private final VolumeIndex<EntityId> ownIndex = new VolumeIndex<>();
  private final VolumeIndex<EntityId> foreignIndex = new VolumeIndex<>();

  KnownNotices(String party, Mode mode) {
    this.party = party;
    this.mode = mode;
  }

  /** Replaces the contents. A notice that remains live can be found throughout the call. */
  public void replaceWith(List<Notice> live) {
    for (Notice each : live) {
      Notice before = noticesById.put(each.entity(), each);
      if (before == null
          || before.mode() != each.mode()
          || !before.party().equals(each.party())
          || !before.extents().equals(each.extents())) {
        reindex(each.entity(), each);
      }
    }
    if (noticesById.size() > live.size()) {
      Set<EntityId> ended = new HashSet<>(noticesById.keySet());
      live.forEach(each -> ended.remove(each.entity()));
      for (EntityId each : ended) {
        reindex(each, null);
        noticesById.remove(each);
      }
    }
  }

  private synchronized void reindex(EntityId id, @Nullable Notice notice) {
    boolean _ = ownIndex.remove(id);
    boolean _ = foreignIndex.remove(id);
    if (notice != null && notice.mode() == mode) {
      (notice.party().equals(party) ? ownIndex : foreignIndex).put(id, notice.extents());
    }
  }

  /** Returns the live notice with this ID, whatever its mode. */
  public Optional<Notice> find(EntityId id) {
    return Optional.ofNullable(noticesById.get(id));
  }

  /** Returns a view of all live notices, in no particular order. */
  public Collection<Notice> all() {
    return Collections.unmodifiableCollection(noticesById.values());
  }

  /** Returns the notices of the node's mode that overlap an extent, sorted by ID. */
  public synchronized List<Notice> findOverlapping(
      Extent extent, long datumMarginFt, boolean includeOwn) {
    SortedSet<EntityId> found = new TreeSet<>(foreignIndex.overlapping(extent, datumMarginFt));
    if (includeOwn) {
      found.addAll(ownIndex.overlapping(extent, datumMarginFt));
    }
    return found.stream().flatMap(id -> find(id).stream()).toList();
  }
}
