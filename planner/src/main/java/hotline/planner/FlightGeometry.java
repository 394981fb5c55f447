package hotline.planner;

import hotline.airspace.HeightBand;
import hotline.airspace.Minima;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import java.util.List;

/**
 * The airspace that one flight occupies, prepared for comparison under many moves.
 *
 * @param heights the declared bands, which must stay valid when the flight moves
 * @param times from the start of the first volume to the end of the last
 */
record FlightGeometry(
    List<Part> parts, List<HeightBand> heights, TimeInterval times, BoundingBall bound) {
  static FlightGeometry of(List<FlightVolume> volumes, Minima minima) {
    List<Part> parts =
        volumes.stream()
            .map(each ->
                new Part(each.volume(), BoundingBall.around(each.volume().footprint(), 0), minima))
            .toList();
    long startUs = Long.MAX_VALUE;
    long endUs = 0;
    for (FlightVolume each : volumes) {
      startUs = Math.min(startUs, each.volume().times().startUs());
      endUs = Math.max(endUs, each.volume().times().endUs());
    }
    return new FlightGeometry(
        parts,
        volumes.stream().map(each -> each.volume().heights()).toList(),
        new TimeInterval(startUs, endUs),
        BoundingBall.around(parts.stream().map(Part::bound).toList()));
  }

  /** Returns false if no relative move in the grid brings the two flights into conflict. */
  boolean mayMeet(FlightGeometry other, MoveGrid relative) {
    return bound.meets(other.bound)
        && times.startUs() + relative.times().first() * relative.stepUs() <= other.times.endUs()
        && times.endUs() + relative.times().last() * relative.stepUs() >= other.times.startUs();
  }

  boolean conflictsWith(FlightGeometry other) {
    return bound.meets(other.bound) && parts.stream().anyMatch(a -> other.parts.stream().anyMatch(b -> a.volume.overlaps(b.volume, a.minima.datumMarginFeet())));
  }

  /** One volume. Two parts are in conflict if they are so in time, in level and horizontally. */
  record Part(Volume volume, BoundingBall bound, Minima minima) {
    StepRange conflictingTimes(Part other, MoveGrid relative) {
      TimeInterval a = volume.times();
      TimeInterval b = other.volume.times();
      return StepRange.strictlyBetween(
          b.startUs() - a.endUs(), b.endUs() - a.startUs(), relative.stepUs(), relative.times());
    }

    StepRange conflictingLevels(Part other, MoveGrid relative) {
      HeightBand a = volume.heights();
      HeightBand b = other.volume.heights();
      long ua = a.datum().isInFeet() ? 3048 : 10;
      long ub = b.datum().isInFeet() ? 3048 : 10;
      long margin = a.datum() == b.datum() ? 0 : minima.datumMarginFeet() * 3048;
      return StepRange.strictlyBetween(
          b.floor() * ub - a.ceiling() * ua - margin,
          b.ceiling() * ub - a.floor() * ua + margin,
          relative.stepFeet() * 3048,
          relative.levels());
    }

    boolean conflictsHorizontally(Part other) {
      return volume.footprint().intersects(other.volume.footprint());
    }
  }
}
