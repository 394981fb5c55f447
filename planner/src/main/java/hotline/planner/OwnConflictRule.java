package hotline.planner;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.Minima;
import hotline.airspace.PathPoint;
import hotline.airspace.ProtectedVolume;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import java.util.List;

/**
 * The rule for two own flights that are already in conflict. The planner need not separate them. But
 * the volumes around a path are much larger than the aircraft, so two flights in conflict may well
 * keep the minima, for example in trail, and a move must not take that away.
 */
enum OwnConflictRule {
  /** Both flights have paths throughout, and {@link PathSpacing} applies. */
  KEEP_PATH_SPACING,
  /** One aircraft may already be within the minima of the other's block. Any move is allowed. */
  UNRESTRICTED,
  /** In all other cases the flights must either make the same move or end the conflict. */
  TOGETHER_OR_APART;

  static OwnConflictRule of(List<FlightVolume> first, List<FlightVolume> second, Minima minima) {
    List<ProtectedVolume> firstBlocks = blocks(first, minima);
    List<ProtectedVolume> secondBlocks = blocks(second, minima);
    if (firstBlocks.isEmpty() && secondBlocks.isEmpty()) {
      return KEEP_PATH_SPACING;
    }
    return anyConflict(firstBlocks, secondBlocks)
            || passesNear(first, secondBlocks, minima)
            || passesNear(second, firstBlocks, minima)
        ? UNRESTRICTED
        : TOGETHER_OR_APART;
  }

  private static List<ProtectedVolume> blocks(List<FlightVolume> volumes, Minima minima) {
    return volumes.stream()
        .filter(each -> each.path() == null)
        .map(each -> ProtectedVolume.of(each.volume(), null, minima))
        .toList();
  }

  private static boolean anyConflict(List<ProtectedVolume> some, List<ProtectedVolume> others) {
    return some.stream().anyMatch(one -> others.stream().anyMatch(one::conflictsWith));
  }

  /** Returns whether a point of the flight's paths is within the minima of one of the blocks. */
  private static boolean passesNear(
      List<FlightVolume> flight, List<ProtectedVolume> blocks, Minima minima) {
    for (FlightVolume volume : flight) {
      FlightPath path = volume.path();
      if (path != null && !blocks.isEmpty()) {
        for (PathPoint point : path.points()) {
          if (isNear(point, path.datum(), blocks, minima)) {
            return true;
          }
        }
      }
    }
    return false;
  }

  /** A band cannot be empty, so the point must be near with both the unit below and that above. */
  private static boolean isNear(
      PathPoint point, Datum datum, List<ProtectedVolume> blocks, Minima minima) {
    long startUs = Math.min(point.timeUs(), TimeInterval.MAX_US - 1);
    for (long wanted = point.height() - 1; wanted <= point.height(); wanted++) {
      long floor = Math.clamp(wanted, datum.least(), datum.most() - 1);
      Volume speck =
          new Volume(
              new Circle(point.position(), 1),
              new HeightBand(datum, floor, floor + 1),
              new TimeInterval(startUs, startUs + 1));
      if (!anyConflict(List.of(ProtectedVolume.of(speck, null, minima)), blocks)) {
        return false;
      }
    }
    return true;
  }
}
