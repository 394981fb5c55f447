package hotline.line.planning;

import hotline.airspace.ProtectedVolume;
import hotline.airspace.TimeInterval;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.SeparationTerms;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An immutable index of other flights' exact volumes, which finds those that conflict with a
 * notice. {@link ProtectedVolume} defines what counts as a conflict.
 *
 * <p>A search filters by time, then height, then footprint. An index on time is sufficient, because
 * other parties disclose only volumes that lie near one of this party's notices, so there are few
 * at any one time.
 */
public final class KnownVolumes {
  private final List<NoticeVolumes> notices;
  private final SeparationTerms separation;
  private final List<Entry> entries = new ArrayList<>();
  private final IntervalTree timeIndex;

  private KnownVolumes(List<NoticeVolumes> notices, SeparationTerms separation) {
    this.notices = List.copyOf(notices);
    this.separation = separation;
    for (int notice = 0; notice < notices.size(); notice++) {
      for (ExactVolume volume : notices.get(notice).volumes()) {
        entries.add(new Entry(notice, toProtectedVolume(volume)));
      }
    }
    timeIndex = new IntervalTree(entries.stream().map(Entry::times).toList());
  }

  private record Entry(int noticeIndex, ProtectedVolume volume) {
    TimeInterval times() {
      return volume.times();
    }
  }

  /** Returns an index of the volumes of the given notices, which must be distinct. */
  public static KnownVolumes of(List<NoticeVolumes> notices, SeparationTerms separation) {
    if (notices.stream().map(NoticeVolumes::notice).distinct().count() < notices.size()) {
      throw new IllegalArgumentException("the list of notices contains a duplicate");
    }
    return new KnownVolumes(notices, separation);
  }

  /** Returns whether any of the given volumes conflicts with a volume in this index. */
  public boolean conflictsWith(List<ExactVolume> volumes) {
    return volumes.stream()
        .map(this::toProtectedVolume)
        .anyMatch(own ->
            timeIndex.visitOverlapping(
                own.times(), index -> own.conflictsWith(entries.get(index).volume())));
  }

  /** Returns the conflicts between the given notice and the indexed notices, soonest first. */
  public List<Conflict> conflictsOf(NoticeVolumes own) {
    SortedMap<NoticeRef, ConflictBuilder> overlaps = new TreeMap<>();
    for (ExactVolume exact : own.volumes()) {
      ProtectedVolume ownVolume = toProtectedVolume(exact);
      timeIndex.visitOverlapping(
          ownVolume.times(),
          index -> {
            Entry entry = entries.get(index);
            if (ownVolume.conflictsWith(entry.volume())) {
              NoticeVolumes other = notices.get(entry.noticeIndex());
              overlaps
                  .computeIfAbsent(
                      other.notice(), any -> new ConflictBuilder(own, other, separation))
                  .addConflictingPair(ownVolume, entry.volume());
            }
            return false;
          });
    }
    return overlaps.values().stream()
        .map(ConflictBuilder::build)
        .sorted(Conflict.SOONEST_FIRST)
        .toList();
  }

  private ProtectedVolume toProtectedVolume(ExactVolume exact) {
    return exact.toProtectedVolume(separation.minima());
  }
}
