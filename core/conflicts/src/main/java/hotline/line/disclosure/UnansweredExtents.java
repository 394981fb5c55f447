package hotline.line.disclosure;

import hotline.airspace.CellSets;
import hotline.airspace.Cells;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Determines for which parts of another party's notice this node still has to request the exact
 * volumes. An answer discloses every volume of the notice that intersects the extents of the
 * request, so repeating a request for the same extents reveals nothing new.
 */
public final class UnansweredExtents {
  private UnansweredExtents() {}

  /**
   * Returns the parts of {@code wantedExtents} in which the notice may have volumes that have not
   * been disclosed yet. An empty result means that all of the notice's volumes that intersect
   * {@code wantedExtents} are known.
   *
   * @param noticeExtents the extents of the notice in the record
   * @param answeredExtents the extents of all requests that were answered with volumes of this
   *     version of the notice
   */
  public static List<Extent> findUnansweredParts(
      Extents wantedExtents,
      Extents noticeExtents,
      List<Extent> answeredExtents,
      long datumMarginFeet) {
    List<Extent> unanswered = new ArrayList<>();
    for (Extent ownExtent : wantedExtents.list()) {
      if (isCoveredByOne(ownExtent, answeredExtents)) {
        continue;
      }
      List<Extent> missing = new ArrayList<>();
      for (Extent otherExtent : noticeExtents.list()) {
        if (ownExtent.overlaps(otherExtent, datumMarginFeet)) {
          Extent common = intersection(ownExtent, otherExtent);
          if (!isCoveredByAnsweredRequests(common, answeredExtents)) {
            missing.add(common);
          }
        }
      }
      if (!missing.isEmpty()) {
        unanswered.add(enclosingExtent(missing));
      }
    }
    return unanswered;
  }

  /**
   * Returns the smallest extent that contains the given extents, which must all use the same height
   * datum.
   */
  private static Extent enclosingExtent(List<Extent> extents) {
    return new Extent(
        Cells.union(extents.stream().map(Extent::cells).toList(), Cells.COUNT_MAX),
        new HeightBand(
            extents.getFirst().heights().datum(),
            extents.stream().mapToLong(each -> each.heights().floor()).min().orElseThrow(),
            extents.stream().mapToLong(each -> each.heights().ceiling()).max().orElseThrow()),
        new Extents(extents).times());
  }

  /**
   * Returns the intersection of two overlapping extents. If their datums differ, the heights of the
   * first are used unchanged.
   */
  private static Extent intersection(Extent ownExtent, Extent otherExtent) {
    HeightBand own = ownExtent.heights();
    HeightBand other = otherExtent.heights();
    Optional<Cells> cells = CellSets.intersection(ownExtent.cells(), otherExtent.cells());
    return new Extent(
        cells.orElseThrow(),
        own.datum() != other.datum()
            ? own
            : new HeightBand(
                own.datum(),
                Math.max(own.floor(), other.floor()),
                Math.min(own.ceiling(), other.ceiling())),
        ownExtent.times().common(otherExtent.times()).orElseThrow());
  }

  /** Tests the common case, which is far cheaper than uniting the cells of several extents. */
  private static boolean isCoveredByOne(Extent extent, List<Extent> answeredExtents) {
    for (Extent each : answeredExtents) {
      if (each.times().startUs() <= extent.times().startUs()
          && each.times().endUs() >= extent.times().endUs()
          && Extents.containsBand(each.heights(), extent.heights())
          && each.cells().contains(extent.cells())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether the extents of earlier, answered requests together cover the given extent for
   * its whole duration. It is enough to check at the start of the extent and whenever one of the
   * answered extents ends, because coverage cannot shrink at any other time.
   */
  static boolean isCoveredByAnsweredRequests(Extent extent, List<Extent> answeredExtents) {
    if (isCoveredByOne(extent, answeredExtents)) {
      return true;
    }
    List<Extent> relevant =
        answeredExtents.stream()
            .filter(each -> Extents.containsBand(each.heights(), extent.heights()))
            .filter(each -> each.times().overlaps(extent.times()))
            .filter(each -> each.cells().meets(extent.cells()))
            .toList();
    TimeInterval times = extent.times();
    SortedSet<Long> checkTimesUs = new TreeSet<>(List.of(times.startUs()));
    relevant.forEach(each -> checkTimesUs.add(each.times().endUs()));
    return checkTimesUs.subSet(times.startUs(), times.endUs()).stream()
        .allMatch(atUs ->
            CellSets.cover(
                relevant.stream()
                    .filter(each -> each.times().startUs() <= atUs && atUs < each.times().endUs())
                    .map(Extent::cells)
                    .toList(),
                extent.cells()));
  }
}
