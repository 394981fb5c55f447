package hotline.line.notice;

import hotline.airspace.Extent;
import hotline.airspace.VolumeIndex;
import hotline.line.base.EntityId;
import hotline.record.statement.Mode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * A spatial index that finds the other parties' notices that overlap given extents. There is one
 * index per party and mode, so a party's own traffic, however dense, does not slow down its
 * queries.
 */
final class NoticeIndex {
  private record IndexKey(String party, Mode mode) implements Comparable<IndexKey> {
    private static final Comparator<IndexKey> ORDER =
        Comparator.comparing(IndexKey::party).thenComparing(IndexKey::mode);

    @Override
    public int compareTo(IndexKey other) {
      return ORDER.compare(this, other);
    }
  }

  private final Map<IndexKey, VolumeIndex<EntityId>> indexes = new TreeMap<>();

  void put(Notice notice) {
    indexes
        .computeIfAbsent(new IndexKey(notice.party(), notice.mode()), _ -> new VolumeIndex<>())
        .put(notice.entity(), notice.extents());
  }

  void remove(Notice notice) {
    VolumeIndex<EntityId> index = indexes.get(new IndexKey(notice.party(), notice.mode()));
    if (index != null) {
      index.remove(notice.entity());
    }
  }

  /** Returns the sorted ids of the other parties' notices that overlap the extents. */
  SortedSet<EntityId> findOverlappingNoticeIds(
      String party, Mode mode, List<Extent> extents, long datumMarginFeet) {
    SortedSet<EntityId> found = new TreeSet<>();
    indexes.forEach((key, index) -> {
      if (!key.party().equals(party) && key.mode() == mode) {
        extents.forEach(extent -> found.addAll(index.overlapping(extent, datumMarginFeet)));
      }
    });
    return found;
  }

  /**
   * Returns the id of any notice of another party that overlaps the given notice and matches the
   * predicate.
   */
  Optional<EntityId> findAnyOverlappingNoticeId(
      Notice notice, long datumMarginFeet, Predicate<EntityId> filter) {
    return indexes.entrySet().stream()
        .filter(each -> !each.getKey().party().equals(notice.party()))
        .filter(each -> each.getKey().mode() == notice.mode())
        .flatMap(each ->
            notice.extents().stream()
                .flatMap(extent ->
                    each.getValue().anyOverlapping(extent, datumMarginFeet, filter).stream()))
        .findFirst();
  }
}
