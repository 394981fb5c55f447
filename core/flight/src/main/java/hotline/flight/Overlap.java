package hotline.flight;

import hotline.airspace.DeclaredVolume;
import hotline.airspace.Minima;
import hotline.airspace.ProtectedVolume;
import hotline.airspace.TimeInterval;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The periods of two protected regions that are close in position and height. They conflict during
 * one range of delays, so a single comparison of their geometry answers for every take-off time.
 *
 * @param regions null if the other side is held airspace, which has no volumes
 */
record Overlap(TimeInterval own, TimeInterval other, RegionContact.@Nullable Regions regions) {
  /**
   * Returns the overlaps of two sets of volumes.
   *
   * @param relative the delays of the first set, as seen from the second, that are of interest
   */
  static List<Overlap> between(
      List<DeclaredVolume> ours, List<DeclaredVolume> theirs, Timing relative) {
    List<Overlap> found = new ArrayList<>();
    for (DeclaredVolume own : ours) {
      TimeInterval reach = relative.applyTo(own.times());
      for (DeclaredVolume other : theirs) {
        if (reach.overlaps(other.times())) {
          addTo(found, own, other);
        }
      }
    }
    return found;
  }

  private static void addTo(List<Overlap> found, DeclaredVolume own, DeclaredVolume other) {
    Minima applied = own.minimaWith(other, 0).minima();
    for (ProtectedVolume.Part ours : own.protectedBy(applied).parts()) {
      for (ProtectedVolume.Part theirs : other.protectedBy(applied).parts()) {
        if (ours.overlapsVertically(theirs, 0) && ours.overlapsHorizontally(theirs)) {
          var regions = new RegionContact.Regions(own, ours, other, theirs);
          found.add(new Overlap(ours.times(), theirs.times(), regions));
        }
      }
    }
  }

  /** Returns when the regions conflict if their aircraft have the given timings. */
  Optional<TimeInterval> conflictAt(Timing ownTiming, Timing otherTiming) {
    return ownTiming.applyTo(own).common(otherTiming.applyTo(other));
  }
}
