package hotline.line.disclosure;

import hotline.airspace.CellSets;
import hotline.airspace.Cells;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.Granularity;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Rounds extents outward to the grid, height step and time step that the terms set. Results are
 * clamped to the valid ranges of heights and times.
 */
final class Rounding {
  private Rounding() {}

  /**
   * Returns a single extent that contains the volumes. There must be at least one volume, and all
   * must have the same datum.
   */
  static Extent roundOutward(List<ExactVolume> volumes, Granularity granularity) {
    Datum datum = volumes.getFirst().volume().heights().datum();
    long floor = Long.MAX_VALUE;
    long ceiling = Long.MIN_VALUE;
    long startUs = Long.MAX_VALUE;
    long endUs = Long.MIN_VALUE;
    for (ExactVolume exact : volumes) {
      floor = Math.min(floor, exact.volume().heights().floor());
      ceiling = Math.max(ceiling, exact.volume().heights().ceiling());
      startUs = Math.min(startUs, exact.volume().times().startUs());
      endUs = Math.max(endUs, exact.occupiedTimes().endUs());
    }
    int levelMax = granularity.cellLevelMax();
    int cellsMax = granularity.cellsMax();
    List<Cells> coverings =
        Stream.concat(
                volumes.stream()
                    .map(exact -> exact.volume().footprint())
                    .distinct()
                    .map(footprint -> Cells.covering(footprint, levelMax, cellsMax)),
                volumes.stream()
                    .flatMap(exact -> exact.pathOutsideFootprint().stream())
                    .map(path -> Cells.along(path, levelMax, cellsMax)))
            .toList();
    return roundOutward(
        new Extent(
            Cells.union(coverings, cellsMax),
            new HeightBand(datum, floor, ceiling),
            new TimeInterval(startUs, endUs)),
        granularity);
  }

  /** Returns an extent that contains the given one and is no more precise than the terms allow. */
  static Extent roundOutward(Extent extent, Granularity granularity) {
    Datum datum = extent.heights().datum();
    long stepUnits = granularity.heightStepInDatumUnits(datum);
    Cells cells = CellSets.coarsened(extent.cells(), granularity.cellLevelMax());
    return new Extent(
        Cells.union(List.of(cells), granularity.cellsMax()),
        new HeightBand(
            datum,
            Math.max(datum.least(), roundDown(extent.heights().floor(), stepUnits)),
            Math.min(datum.most(), roundUp(extent.heights().ceiling(), stepUnits))),
        new TimeInterval(
            roundDown(extent.times().startUs(), granularity.timeUs()),
            Math.min(TimeInterval.MAX_US, roundUp(extent.times().endUs(), granularity.timeUs()))));
  }

  /**
   * Returns an error message if the extent is more precise than the terms allow, or if its heights
   * or times are not multiples of the steps that the terms set.
   */
  static Optional<String> findGranularityViolation(Extent extent, Granularity granularity) {
    HeightBand heights = extent.heights();
    Datum datum = heights.datum();
    long stepUnits = granularity.heightStepInDatumUnits(datum);
    TimeInterval times = extent.times();
    if (!isMultipleOf(times.startUs(), granularity.timeUs())
        || !(isMultipleOf(times.endUs(), granularity.timeUs())
            || times.endUs() == TimeInterval.MAX_US)) {
      return Optional.of(
          "times must be rounded outward to a multiple of "
              + granularity.timeUs()
              + " microseconds");
    }
    if (!(isMultipleOf(heights.floor(), stepUnits) || heights.floor() == datum.least())
        || !(isMultipleOf(heights.ceiling(), stepUnits) || heights.ceiling() == datum.most())) {
      return Optional.of(
          "heights must be rounded outward to a multiple of " + stepUnits + " " + datum.unit());
    }
    return Cells.check(extent.cells().ids(), granularity.cellLevelMax(), granularity.cellsMax());
  }

  private static boolean isMultipleOf(long value, long step) {
    return Math.floorMod(value, step) == 0;
  }

  static long roundDown(long value, long step) {
    return value - Math.floorMod(value, step);
  }

  static long roundUp(long value, long step) {
    return value + Math.floorMod(-value, step);
  }
}
