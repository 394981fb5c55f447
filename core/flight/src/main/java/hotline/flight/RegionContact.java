package hotline.flight;

import hotline.airspace.Datum;
import hotline.airspace.DeclaredVolume;
import hotline.airspace.FlightPath;
import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.airspace.ProtectedVolume.Part;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.flight.KnownTraffic.Finding;
import java.util.stream.LongStream;

/** One period of a finding, together with the two protected regions that overlap in it. */
public record RegionContact(Finding finding, TimeInterval times, Regions regions) {
  /** A part of the checked flight's volume, and the part of another volume that it overlaps. */
  public record Regions(DeclaredVolume own, Part ownPart, DeclaredVolume other, Part otherPart) {}

  public Volume own() {
    return regions.own.volume();
  }

  public Volume other() {
    return regions.other.volume();
  }

  /** Returns the approximate middle of the area in which the regions overlap. */
  public Position place() {
    Position from = regions.ownPart.centre();
    Position to = regions.otherPart.centre();
    long distanceMm = from.distanceMm(to);
    long nearMm = Math.max(-regions.ownPart.radiusMm(), distanceMm - regions.otherPart.radiusMm());
    long farMm = Math.min(regions.ownPart.radiusMm(), distanceMm + regions.otherPart.radiusMm());
    long middleMm = Math.clamp((nearMm + farMm) / 2, 0, distanceMm);
    return middleMm == 0 ? from : from.toward(from.initialBearingMillidegrees(to), middleMm);
  }

  /**
   * Returns the separation that two aircraft on paths keep at their closest, as a share of the
   * minima. The result is 1 if they keep the minima, or if either flies in a block, where its place
   * is not known. Of the delays that a finding allows, only the extremes are compared.
   */
  public double separationShare() {
    FlightPath own = regions.own.path();
    FlightPath other = regions.other.path();
    if (own == null || other == null) {
      return 1;
    }
    Minima minima = regions.own.minimaIfNear(regions.other);
    Timing delay = finding.ownTiming().relativeTo(finding.otherTiming());
    return LongStream.of(delay.earliestUs(), delay.latestUs())
        .distinct()
        .boxed()
        .flatMap(us -> FlightPath.closestApproach(own.shifted(us, 0), other, minima).stream())
        .map(pass -> minima.share((double) pass.horizontalMm(), (double) pass.verticalFeet()))
        .reduce(1.0, Math::min);
  }

  /** Works like {@link #separationShare}, but assumes the worst of an aircraft in a block. */
  public double leastSeparationShare() {
    return regions.own.path() == null || regions.other.path() == null ? 0 : separationShare();
  }

  /**
   * Returns the height that the regions share. It grows as two aircraft come closer in level. The
   * difference between two height references is ignored, so the result can be negative.
   */
  public long depthFeet() {
    long top = Math.min(regions.ownPart.ceilingTenthsOfMm(), regions.otherPart.ceilingTenthsOfMm());
    long bottom = Math.max(regions.ownPart.floorTenthsOfMm(), regions.otherPart.floorTenthsOfMm());
    return (top - bottom) / Datum.TENTHS_OF_MM_PER_FOOT;
  }
}
