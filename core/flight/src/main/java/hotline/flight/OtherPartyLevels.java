package hotline.flight;

import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.PathPoint;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.LevelAllocation.Share;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds proof that another party's flight uses this party's levels, from what is already known of
 * it. A flight without such proof may use them all the same.
 */
public final class OtherPartyLevels {
  private OtherPartyLevels() {}

  /**
   * Returns the heights of an extent, or of a level part of a disclosed path, that lies wholly in
   * the levels of a party. A disclosed block proves nothing more than its extent, because it may be
   * a climb, or the rounded block of a broad flight.
   */
  public static Optional<Heights> findWithin(
      String party, LevelAllocation allocation, List<Extent> extents, List<ExactVolume> disclosed) {
    List<Share> shares =
        allocation.shares().stream().filter(each -> each.party().equals(party)).toList();
    return LevelParts.cruisesOf(disclosed).stream()
        .filter(LevelParts.Cruise::isSustained)
        .filter(cruise -> shares.stream().anyMatch(share -> liesWithin(cruise, share)))
        .map(cruise -> new Heights(Datum.STANDARD_PRESSURE, cruise.feet(), cruise.feet()))
        .findFirst()
        .or(() ->
            extents.stream()
                .filter(extent -> shares.stream().anyMatch(share -> liesWithin(extent, share)))
                .map(extent -> Heights.of(extent.heights()))
                .findFirst());
  }

  private static boolean liesWithin(Extent extent, Share share) {
    return extent.heights().datum() == Datum.STANDARD_PRESSURE
        && share.includes(extent.heights().floor(), extent.heights().ceiling())
        && share.cells().contains(extent.cells());
  }

  /** Returns whether the level is the party's, and a whole segment of the path is in its zone. */
  private static boolean liesWithin(LevelParts.Cruise cruise, Share share) {
    List<PathPoint> points = cruise.points();
    return share.includes(cruise.feet(), cruise.feet())
        && IntStream.range(1, points.size())
            .anyMatch(i ->
                share.cells().contains(points.get(i - 1).position())
                    && share.cells().contains(points.get(i).position()));
  }
}
