package hotline.airspace;

import java.util.Optional;
import net.sf.geographiclib.Geodesic;
import net.sf.geographiclib.GeodesicMask;

/**
 * The minimum horizontal and vertical distances between two volumes that overlap in time. The two
 * distances are computed independently.
 *
 * @param horizontalMm the distance between the footprints; 0 if and only if {@link
 *     Footprint#intersects} returns true. Up to 10,000 km it is accurate to {@link
 *     Footprint#ERROR_BOUND_MM}, and to 1 mm for distances above that bound. Beyond 10,000 km it
 *     may be too large, but is never too small
 * @param heights the comparison of the height bands, including their distance in feet
 */
public record Separation(long horizontalMm, HeightComparison heights) {
  /**
   * Returns the separation of two volumes, or empty if they do not overlap in time.
   *
   * @param datumMarginFeet the margin from the terms, applied if the height datums differ
   */
  public static Optional<Separation> between(Volume a, Volume b, long datumMarginFeet) {
    return a.times().overlaps(b.times())
        ? Optional.of(
            new Separation(
                horizontalMm(a.footprint(), b.footprint()),
                a.heights().compare(b.heights(), datumMarginFeet)))
        : Optional.empty();
  }

  /** Returns the minimum geodesic distance between two footprints. */
  public static long horizontalMm(Footprint a, Footprint b) {
    if (a.intersects(b)) {
      return 0;
    }
    double apartM =
        switch (a) {
          case Circle circle -> distanceFromCircleM(circle, b);
          case Outline outline ->
              switch (b) {
                case Circle circle -> distanceFromCircleM(circle, outline);
                case Outline other -> OutlineDistanceSearch.distanceM(outline, other);
              };
        };
    return Math.max(0, Math.round(1000 * apartM));
  }

  static long distanceToFootprintMm(Position position, Footprint footprint) {
    if (footprint.contains(position)) {
      return 0;
    }
    double apartM =
        switch (footprint) {
          case Circle circle -> distanceM(circle.centre(), position) - circle.radiusM();
          case Outline outline -> OutlineDistanceSearch.distanceM(position, outline);
        };
    // A result of 0 is reserved for points inside the footprint, so return at least 1 mm for a
    // point outside it.
    return Math.max(1, Math.round(1000 * apartM));
  }

  private static double distanceFromCircleM(Circle circle, Footprint other) {
    return switch (other) {
      case Circle second ->
          distanceM(circle.centre(), second.centre()) - circle.radiusM() - second.radiusM();
      case Outline outline ->
          OutlineDistanceSearch.distanceM(circle.centre(), outline) - circle.radiusM();
    };
  }

  static double distanceM(Position a, Position b) {
    return Geodesic.WGS84.Inverse(
            a.latDegrees(), a.lngDegrees(), b.latDegrees(), b.lngDegrees(), GeodesicMask.DISTANCE)
        .s12;
  }
}
