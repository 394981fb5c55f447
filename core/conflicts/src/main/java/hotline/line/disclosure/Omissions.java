package hotline.line.disclosure;

import hotline.airspace.CellSets;
import hotline.airspace.Cells;
import hotline.airspace.Extent;
import hotline.airspace.Footprint;
import hotline.airspace.Position;
import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;
import java.util.Collection;
import java.util.List;

/**
 * Recognises answers that leave out a volume. An omission cannot be detected in general, because
 * the padding of a commitment looks like its volumes. These tests find the answers that are
 * impossible in themselves, and those that a known volume contradicts.
 */
public final class Omissions {
  /** The number of points along each side of a cell that are tested against a footprint. */
  private static final int POINTS_PER_SIDE = 4;

  private Omissions() {}

  /** Returns whether a request covers all of a notice, so that an empty answer must be false. */
  public static boolean coversWholeNotice(List<Extent> requested, Extents notice) {
    return notice.list().stream()
        .allMatch(each -> UnansweredExtents.isCoveredByAnsweredRequests(each, requested));
  }

  /**
   * Returns whether the requests cover an extent of the notice in which no volume was disclosed. No
   * release declares an empty extent, but the rules allow one, so this proves nothing.
   */
  public static boolean leavesCoveredExtentEmpty(
      List<Extent> requested, Extents notice, Collection<ExactVolume> disclosed) {
    return notice.list().stream()
        .filter(extent -> isEmpty(new Extents(List.of(extent)), disclosed))
        .anyMatch(extent -> UnansweredExtents.isCoveredByAnsweredRequests(extent, requested));
  }

  private static boolean isEmpty(Extents extents, Collection<ExactVolume> volumes) {
    return volumes.stream().noneMatch(each -> extents.intersects(each, 0));
  }

  /**
   * Returns whether every honest node discloses the volume in answer to a request. The test ignores
   * the cases in which nodes may differ: a volume that barely touches the request's cells, a path
   * outside its footprint, and heights in another datum, which depend on the terms of the time.
   */
  public static boolean mustBeDisclosed(List<Extent> requested, ExactVolume exact) {
    Volume volume = exact.volume();
    return requested.stream()
        .anyMatch(each ->
            each.times().overlaps(volume.times())
                && each.heights().datum() == volume.heights().datum()
                && each.heights().overlaps(volume.heights(), 0)
                && each.cells().meets(volume.footprint())
                && liesWellInside(volume.footprint(), each.cells()));
  }

  /** Returns whether the cells hold the footprint, or it has a point far from their edges. */
  private static boolean liesWellInside(Footprint footprint, Cells cells) {
    if (cells.hold(footprint)) {
      return true;
    }
    long[] common =
        CellSets.intersection(cells, Cells.covering(footprint, Cells.LEVEL_MAX, Cells.COUNT_MAX))
            .map(Cells::ids)
            .orElse(new long[0]);
    for (long id : common) {
      List<Position> corners = Cells.corners(id);
      for (int i = 0; i < POINTS_PER_SIDE * POINTS_PER_SIDE; i++) {
        int row = i / POINTS_PER_SIDE;
        int column = i % POINTS_PER_SIDE;
        Position point =
            between(
                between(corners.get(0), corners.get(1), column),
                between(corners.get(3), corners.get(2), column),
                row);
        // Interpolation can leave the cell near a pole or the antimeridian, so test the cells too.
        if (footprint.contains(point) && cells.contains(point)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns the middle of one of {@link #POINTS_PER_SIDE} equal parts of a line. */
  private static Position between(Position from, Position to, int part) {
    long numerator = 2L * part + 1;
    long denominator = 2L * POINTS_PER_SIDE;
    return new Position(
        from.latNanodegrees()
            + (to.latNanodegrees() - from.latNanodegrees()) * numerator / denominator,
        from.lngNanodegrees()
            + (to.lngNanodegrees() - from.lngNanodegrees()) * numerator / denominator);
  }
}
