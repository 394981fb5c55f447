package hotline.api.input;

import static hotline.airspace.typed.TypedDistance.NAUTICAL_MILE_MM;

import hotline.airspace.Position;
import hotline.text.Sentence;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Describes an area so that it can be read to a pilot. The area as described always contains the
 * real one: each point is rounded to what can be spoken, and the radius or margin is then measured
 * from the rounded point and rounded up.
 *
 * <p>An area is given as a circle, unless that circle would be much too large. A polygon is then
 * given by its corners, and a corridor by its line.
 */
public final class AreaWording {
  /** Uses only coordinates, so it needs no lookup. */
  public static final AreaWording COORDINATES = new AreaWording(_ -> Optional.empty());

  /** A circle up to this radius is used whatever the shape inside it. */
  private static final long SMALL_RADIUS_MM = 2 * NAUTICAL_MILE_MM;

  /** A larger circle is used if it covers at most this multiple of the real area. */
  private static final double AREA_RATIO_MAX = 2.5;

  /** A landmark is used if it enlarges the radius by at most this, or by at most a tenth. */
  private static final long LANDMARK_ERROR_MAX_MM = NAUTICAL_MILE_MM;

  /** A chart or a spherical computation can differ from the ellipsoid by one part in this many. */
  private static final long PLOTTING_ERROR_DIVISOR = 200;

  private static final double EARTH_RADIUS_MIN_MM = 6.335e9;

  /**
   * A point as it is spoken.
   *
   * @param errorMm how far a listener's plot of it can be from the real point
   */
  private record Spoken(Sentence words, long errorMm) {}

  private final Function<Position, Optional<Map.Entry<String, Position>>> landmarks;

  AreaWording(Function<Position, Optional<Map.Entry<String, Position>>> landmarks) {
    this.landmarks = landmarks;
  }

  /** Describes a circle by the coordinates of its centre. */
  public Sentence describeCircle(long latNanodegrees, long lngNanodegrees, long radiusMm) {
    return describe(List.of(new Position(latNanodegrees, lngNanodegrees)), radiusMm);
  }

  /**
   * Describes a circle (one point), a corridor (several points), or a polygon (a radius of 0).
   *
   * @param radiusMm the radius of a circle, or the distance to each side of a corridor
   */
  public Sentence describe(List<Position> points, long radiusMm) {
    Position centre = centreOf(points);
    long reachMm = centre.distanceMm(farthest(points, centre)) + radiusMm;
    if (reachMm <= SMALL_RADIUS_MM
        || Math.PI * reachMm * reachMm <= AREA_RATIO_MAX * sizeMm2(points, radiusMm, centre)) {
      Spoken spoken = describePoint(centre, Math.max(LANDMARK_ERROR_MAX_MM, reachMm / 10));
      return Sentence.of(
          "keep-out.where.circle", spoken.words(), formatMiles(reachMm + spoken.errorMm()));
    }
    List<Spoken> corners = points.stream().map(this::describeCorner).toList();
    Sentence list = Sentence.join(" – ", corners.stream().map(Spoken::words).toList());
    // The middle of a long geodesic moves farther than its ends do.
    double spread =
        1
            / Math.cos(
                Math.min(1.5, longestSideMm(points, radiusMm == 0) / 2.0 / EARTH_RADIUS_MIN_MM));
    long errorMm = corners.stream().mapToLong(Spoken::errorMm).max().orElseThrow();
    long marginMm = radiusMm + (long) Math.ceil(spread * errorMm);
    if (radiusMm > 0) {
      return Sentence.of("area.line", formatMiles(marginMm), list);
    }
    Sentence polygon = Sentence.of("area.corners", list);
    return marginMm == 0 ? polygon : Sentence.of("area.margin", polygon, formatMiles(marginMm));
  }

  /** Describes a point to within a mile: by a name, one bearing and distance, or whole minutes. */
  public Sentence describePoint(Position at) {
    return describePoint(at, LANDMARK_ERROR_MAX_MM).words();
  }

  private Spoken describePoint(Position at, long errorMaxMm) {
    return landmarks
        .apply(at)
        .map(each -> fromLandmark(each, at))
        .filter(each -> each.errorMm() <= errorMaxMm)
        .orElseGet(() -> byCoordinates(at));
  }

  /** Returns the point halfway between two points that are far apart. */
  public static Position centreOf(List<Position> points) {
    Position one = farthest(points, points.getFirst());
    Position other = farthest(points, one);
    long mm = one.distanceMm(other);
    return mm < 2 ? one : one.toward(one.initialBearingMillidegrees(other), mm / 2);
  }

  /** Describes a position by a whole number of degrees true and of miles from a named place. */
  static Sentence describeBearing(String name, long degrees, long miles) {
    return Sentence.of(
        "place.bearing",
        String.format(Locale.ROOT, "%03d°", degrees % 360 == 0 ? 360 : degrees),
        miles + " NM",
        name);
  }

  private static Spoken fromLandmark(Map.Entry<String, Position> landmark, Position at) {
    Position from = landmark.getValue();
    long miles = Math.round((double) from.distanceMm(at) / NAUTICAL_MILE_MM);
    if (miles == 0) {
      return new Spoken(Sentence.verbatim(landmark.getKey()), from.distanceMm(at));
    }
    long degrees = Math.round(from.initialBearingMillidegrees(at) / 1000.0);
    long distanceMm = miles * NAUTICAL_MILE_MM;
    return new Spoken(
        describeBearing(landmark.getKey(), degrees, miles),
        from.toward(degrees * 1_000, distanceMm).distanceMm(at)
            + distanceMm / PLOTTING_ERROR_DIVISOR);
  }

  /** Describes a corner by the name of a place that lies there, or else by its coordinates. */
  private Spoken describeCorner(Position at) {
    return landmarks
        .apply(at)
        .filter(each -> each.getValue().distanceMm(at) < NAUTICAL_MILE_MM / 2)
        .map(each -> fromLandmark(each, at))
        .orElseGet(() -> byCoordinates(at));
  }

  private static Spoken byCoordinates(Position at) {
    long lat = Math.round(at.latNanodegrees() * 60 / 1e9);
    long lng = Math.round(at.lngNanodegrees() * 60 / 1e9);
    String text =
        String.format(
            Locale.ROOT,
            "%02d°%02d'%s %03d°%02d'%s",
            Math.abs(lat) / 60,
            Math.abs(lat) % 60,
            lat < 0 ? "S" : "N",
            Math.abs(lng) / 60,
            Math.abs(lng) % 60,
            lng < 0 ? "W" : "E");
    return new Spoken(
        Sentence.verbatim(text), Position.ofDegrees(lat / 60.0, lng / 60.0).distanceMm(at));
  }

  /** Estimates the size of the real area in mm², on a plane around its centre. */
  private static double sizeMm2(List<Position> points, long radiusMm, Position centre) {
    if (radiusMm > 0) {
      // A corridor counts as straight, because one that doubles back covers the same ground twice.
      double spanMm = 2.0 * centre.distanceMm(farthest(points, centre));
      return radiusMm * (2 * spanMm + Math.PI * radiusMm);
    }
    double twiceEnclosedMm2 = 0;
    for (int i = 0; i < points.size(); i++) {
      Position from = points.get(i);
      Position to = points.get((i + 1) % points.size());
      long turn = centre.initialBearingMillidegrees(to) - centre.initialBearingMillidegrees(from);
      twiceEnclosedMm2 +=
          Math.sin(Math.toRadians(turn / 1000.0)) * centre.distanceMm(from) * centre.distanceMm(to);
    }
    return Math.abs(twiceEnclosedMm2) / 2;
  }

  private static long longestSideMm(List<Position> points, boolean isClosed) {
    long longestMm = isClosed ? points.getLast().distanceMm(points.getFirst()) : 0;
    for (int i = 1; i < points.size(); i++) {
      longestMm = Math.max(longestMm, points.get(i - 1).distanceMm(points.get(i)));
    }
    return longestMm;
  }

  private static Position farthest(List<Position> points, Position from) {
    return Collections.max(points, Comparator.comparingLong(from::distanceMm));
  }

  /** Formats a distance, rounded up to a tenth of a mile. */
  private static String formatMiles(long mm) {
    return BigDecimal.valueOf(Math.ceilDiv(10 * mm, NAUTICAL_MILE_MM), 1)
            .stripTrailingZeros()
            .toPlainString()
        + " NM";
  }
}
