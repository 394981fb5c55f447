package hotline.console.map;

import com.google.common.geometry.S2Cell;
import com.google.common.geometry.S2EdgeUtil;
import com.google.common.geometry.S2LatLng;
import com.google.common.geometry.S2Loop;
import com.google.common.geometry.S2Point;
import hotline.api.input.Distances;
import hotline.api.view.FlightViews;
import hotline.api.view.TermsViews;
import hotline.console.page.Format;
import hotline.console.page.PageContext;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Describes a flight's location in words that two officers can compare by voice. A position is
 * given only for an exact volume; a coarse area is described by distance bounds. Distances are
 * computed on a sphere, and are accurate to 0.6%.
 */
public final class LocationText {
  private static final double EARTH_RADIUS_NM = 3_440.07;
  private static final double SPHERE_ERROR_FACTOR = 1.006;
  private static final long MM_PER_NM = 1_852_000;

  private LocationText() {}

  /**
   * Returns the coordinates of a point inside an exact volume, or the empty string if none is
   * known.
   */
  public static String formatPosition(FlightViews.Notice notice) {
    return centreOfMiddleVolume(notice)
        .map(S2LatLng::new)
        .map(at ->
            Format.position(Math.round(at.latDegrees() * 1e9), Math.round(at.lngDegrees() * 1e9)))
        .orElse("");
  }

  /**
   * Returns the centre of the notice's middle volume. Returns empty if no volume is known, or if
   * the outline is concave and its centre lies outside.
   */
  private static Optional<S2Point> centreOfMiddleVolume(FlightViews.Notice notice) {
    if (notice.flownVolumes().isEmpty()) {
      return Optional.empty();
    }
    FlightViews.Volume volume = notice.flownVolumes().get(notice.flownVolumes().size() / 2);
    List<S2Point> corners = toS2Points(volume.outlineLatLngNanodegrees());
    return corners.stream()
        .reduce((one, other) -> one.add(other))
        .map(sum -> sum.normalize())
        .filter(middle -> corners.size() == 1 || isInside(middle, corners));
  }

  /** Describes the location relative to the nearest reference point, zone and agreed line. */
  public static Sentence describeLocation(PageContext page, FlightViews.Notice notice) {
    List<FlightViews.Place> references = page.fromCurrentTerms(TermsViews.Terms::points);
    S2Point at = centreOfMiddleVolume(notice).orElse(null);
    if (at == null) {
      return describeCoarseArea(Outlines.coarseCells(notice), references);
    }
    List<CharSequence> all = new ArrayList<>(List.of(formatPosition(notice)));
    nearestReferencePoint(at, references)
        .ifPresent(reference -> all.addFirst(describeRelativeTo(reference, at)));
    page.fromCurrentTerms(TermsViews.Terms::places).stream()
        .filter(zone -> zone.outlineLatLngNanodegrees().size() >= 6)
        .map(zone ->
            Map.entry(
                zone.zone(),
                distanceToZoneRadians(at, toS2Points(zone.outlineLatLngNanodegrees()))))
        .min(Map.Entry.comparingByValue())
        .map(zone ->
            zone.getValue() == 0
                ? Sentence.of("map.in-zone", zone.getKey())
                : Sentence.of("map.from-zone", formatDistance(zone.getValue()), zone.getKey()))
        .ifPresent(all::add);
    page.fromCurrentTerms(TermsViews.Terms::lines).stream()
        .map(line ->
            Map.entry(line.line(), distanceToLineRadians(at, toS2Points(line.latLngNanodegrees()))))
        .min(Map.Entry.comparingByValue())
        .map(line -> Sentence.of("map.from-line", formatDistance(line.getValue()), line.getKey()))
        .ifPresent(all::add);
    Sentence centre = Sentence.join("; ", all);
    Long radiusMm =
        notice.flownVolumes().size() == 1 ? notice.flownVolumes().getFirst().radiusMm() : null;
    return radiusMm == null
        ? Sentence.of("map.around", centre)
        : Sentence.of("map.circle", Distances.formatSeparation(radiusMm), centre);
  }

  private static Sentence describeCoarseArea(
      List<S2Cell> cells, List<FlightViews.Place> references) {
    if (cells.isEmpty() || references.isEmpty()) {
      return Sentence.of("map.somewhere");
    }
    FlightViews.Place reference =
        nearestReferencePoint(cells.getFirst().getCenter(), references).orElseThrow();
    double minRadians = Math.PI;
    double maxRadians = 0;
    for (S2Cell cell : cells) {
      minRadians = Math.min(minRadians, cell.getDistance(toS2Point(reference)).toAngle().radians());
      maxRadians =
          Math.max(maxRadians, cell.getMaxDistance(toS2Point(reference)).toAngle().radians());
    }
    return Sentence.of(
        "map.somewhere-from",
        (long) Math.floor(minRadians * EARTH_RADIUS_NM / SPHERE_ERROR_FACTOR),
        (long) Math.ceil(maxRadians * EARTH_RADIUS_NM * SPHERE_ERROR_FACTOR),
        reference.text());
  }

  private static Optional<FlightViews.Place> nearestReferencePoint(
      S2Point at, List<FlightViews.Place> references) {
    return references.stream().min(Comparator.comparingDouble(each -> at.angle(toS2Point(each))));
  }

  private static CharSequence describeRelativeTo(FlightViews.Place reference, S2Point at) {
    double radians = at.angle(toS2Point(reference));
    if (radians * EARTH_RADIUS_NM < 0.1) {
      return reference.text();
    }
    S2Point east = S2Point.Z_POS.crossProd(toS2Point(reference));
    S2Point north = toS2Point(reference).crossProd(east);
    double bearing = Math.toDegrees(Math.atan2(at.dotProd(east), at.dotProd(north)));
    int degrees = Math.floorMod(Math.round(bearing) - 1, 360) + 1;
    return Sentence.of(
        "place.bearing",
        String.format(Locale.ROOT, "%03d°", degrees),
        formatDistance(radians),
        reference.text());
  }

  private static String formatDistance(double radians) {
    return Distances.formatSeparation(Math.round(radians * EARTH_RADIUS_NM * MM_PER_NM));
  }

  private static double distanceToZoneRadians(S2Point at, List<S2Point> corners) {
    return isInside(at, corners) ? 0 : new S2Loop(corners).getDistance(at).radians();
  }

  private static double distanceToLineRadians(S2Point at, List<S2Point> points) {
    return IntStream.range(1, points.size())
        .mapToDouble(i -> S2EdgeUtil.getDistance(at, points.get(i - 1), points.get(i)).radians())
        .min()
        .orElse(Math.PI);
  }

  private static boolean isInside(S2Point at, List<S2Point> corners) {
    S2Loop loop = new S2Loop(corners);
    loop.normalize();
    return loop.contains(at);
  }

  private static S2Point toS2Point(FlightViews.Place place) {
    return toS2Points(List.of(place.latNanodegrees(), place.lngNanodegrees())).getFirst();
  }

  private static List<S2Point> toS2Points(List<Long> latLng) {
    return IntStream.range(0, latLng.size() / 2)
        .mapToObj(i ->
            S2LatLng.fromDegrees(latLng.get(2 * i) / 1e9, latLng.get(2 * i + 1) / 1e9).toPoint())
        .distinct()
        .toList();
  }
}
