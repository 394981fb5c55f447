package hotline.line.planning;

import hotline.airspace.AgreedMinima;
import hotline.airspace.DeclaredVolume;
import hotline.airspace.TimeInterval;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.planning.ConflictBuilder.Flight;
import hotline.line.terms.SeparationTerms;
import hotline.line.terms.Terms;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An immutable index of other flights' exact volumes, which finds those that conflict with a
 * notice. {@link DeclaredVolume} defines what counts as a conflict.
 *
 * <p>A search filters by time, then height, then footprint. An index on time is sufficient, because
 * other parties disclose only volumes that lie near one of this party's notices, so there are few
 * at any one time.
 */
public final class KnownVolumes {
  private final AgreedMinima minima;
  private final long agreedBufferUs;
  private final List<Entry> entries = new ArrayList<>();
  private final IntervalTree timeIndex;

  private KnownVolumes(List<NoticeVolumes> notices, AgreedMinima minima, long agreedBufferUs) {
    if (notices.stream().map(NoticeVolumes::notice).distinct().count() < notices.size()) {
      throw new IllegalArgumentException("the list of notices contains a duplicate");
    }
    this.minima = minima;
    this.agreedBufferUs = agreedBufferUs;
    for (NoticeVolumes notice : notices) {
      Flight flight = toFlight(notice);
      flight.volumes().forEach(volume -> entries.add(new Entry(flight, volume)));
    }
    timeIndex = new IntervalTree(entries.stream().map(Entry::times).toList());
  }

  private record Entry(Flight flight, DeclaredVolume volume) {
    TimeInterval times() {
      return volume.times();
    }
  }

  /** Returns an index of the volumes of the given notices, which must be distinct. */
  public static KnownVolumes of(List<NoticeVolumes> notices, Terms terms) {
    return new KnownVolumes(notices, terms.minima(), terms.separation().bufferTimeUs());
  }

  /** Returns an index for a line on which no zone has minima of its own. */
  public static KnownVolumes of(List<NoticeVolumes> notices, SeparationTerms separation) {
    return new KnownVolumes(notices, separation.minimaWith(List.of()), separation.bufferTimeUs());
  }

  /** Returns whether any of the given volumes conflicts with a volume in this index. */
  public boolean conflictsWith(List<ExactVolume> volumes) {
    return volumes.stream()
        .map(each -> each.under(minima))
        .anyMatch(own ->
            timeIndex.visitOverlapping(
                own.times(), index -> own.conflictsWith(entries.get(index).volume())));
  }

  /** Returns the conflicts between the given notice and the indexed notices, soonest first. */
  public List<Conflict> conflictsOf(NoticeVolumes notice) {
    Flight own = toFlight(notice);
    SortedMap<NoticeRef, ConflictBuilder> overlaps = new TreeMap<>();
    for (DeclaredVolume ownVolume : own.volumes()) {
      timeIndex.visitOverlapping(
          ownVolume.times(),
          index -> {
            Entry entry = entries.get(index);
            if (ownVolume.conflictsWith(entry.volume())) {
              overlaps
                  .computeIfAbsent(
                      entry.flight().notice(),
                      _ -> new ConflictBuilder(own, entry.flight(), agreedBufferUs))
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

  private Flight toFlight(NoticeVolumes notice) {
    return new Flight(
        notice.notice(), notice.volumes().stream().map(each -> each.under(minima)).toList());
  }
}
