package hotline.flight;

import hotline.airspace.FlightPath;
import hotline.airspace.PathPoint;
import hotline.line.commitment.ExactVolume;
import java.util.List;
import java.util.Optional;

/** Reads the heights of an aircraft from the volumes of its plan. */
final class PlannedHeights {
  private PlannedHeights() {}

  /** Returns the heights at which the aircraft may be in a volume, without the buffer of a path. */
  static Heights of(ExactVolume volume) {
    FlightPath path = volume.path();
    if (path == null) {
      return Heights.of(volume.volume().heights());
    }
    var heights = path.points().stream().mapToLong(PathPoint::height).summaryStatistics();
    return new Heights(path.datum(), heights.getMin(), heights.getMax());
  }

  /**
   * Returns the heights at which a plan levels off, if it begins in a climb or a descent. The
   * aircraft may now be at one of the plan's heights, and still reach the later ones too late.
   */
  static Optional<Heights> endOfLevelChange(List<ExactVolume> ahead) {
    int last = 0;
    while (last + 1 < ahead.size() && narrows(of(ahead.get(last)), of(ahead.get(last + 1)))) {
      last++;
    }
    return last == 0 ? Optional.empty() : Optional.of(of(ahead.get(last)));
  }

  private static boolean narrows(Heights one, Heights next) {
    return one.datum() == next.datum()
        && ((next.floor() > one.floor() && next.ceiling() >= one.ceiling())
            || (next.ceiling() < one.ceiling() && next.floor() <= one.floor()));
  }
}
