package hotline.node.service.common;

import hotline.airspace.Circle;
import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.typed.TypedDistance;
import hotline.api.view.FlightViews;
import hotline.atlas.WorldGazetteer;
import hotline.line.terms.Terms;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Approximates the geographical area that a line covers, in order to notice imported items and
 * place names that lie far from it. The approximation is a set of circles: one around each area,
 * zone, agreed line and reference point in the terms. If the terms define none, the circles are
 * placed at existing notices.
 */
public final class LineArea {
  private static final long FAR_FROM_AREA_THRESHOLD_NM = 50;
  private static final long NEAR_OWN_FLIGHT_MM = 100 * TypedDistance.NAUTICAL_MILE_MM;
  static final int SAMPLED_NOTICES_MAX = 50;

  private final List<List<Position>> outlines;

  /** Computed on first use, because most texts name no place. */
  private volatile @Nullable List<Circle> coveringCircles;

  public LineArea(Terms terms, List<FlightViews.Notice> notices) {
    List<List<Position>> all = new ArrayList<>();
    terms.area().ifPresent(area -> all.add(area.outline()));
    terms.regions().forEach(zone -> all.add(zone.outline()));
    terms.agreedLines().forEach(line -> all.add(line.points()));
    terms.referencePoints().forEach(point -> all.add(List.of(point.position())));
    if (all.isEmpty()) {
      notices.stream()
          .flatMap(notice -> notice.volumes().stream().limit(1))
          .limit(SAMPLED_NOTICES_MAX)
          .map(FlightViews.Volume::outlineLatLngNanodegrees)
          .forEach(corners -> all.add(List.of(new Position(corners.get(0), corners.get(1)))));
    }
    outlines = all.stream().filter(each -> !each.isEmpty()).toList();
  }

  private List<Circle> coveringCircles() {
    List<Circle> circles = coveringCircles;
    if (circles == null) {
      circles = outlines.stream().map(LineArea::enclosingCircle).toList();
      coveringCircles = circles;
    }
    return circles;
  }

  boolean isDefined() {
    return !outlines.isEmpty();
  }

  List<Position> centres() {
    return coveringCircles().stream().map(Circle::centre).toList();
  }

  /** Returns whether a place lies in or near a {@linkplain #isDefined defined} area. */
  boolean contains(Position place) {
    return distanceToAreaNm(place, 0) <= FAR_FROM_AREA_THRESHOLD_NM;
  }

  private static Circle enclosingCircle(List<Position> corners) {
    Position first = farthestCorner(corners, corners.getFirst());
    Position second = farthestCorner(corners, first);
    Position middle =
        first.toward(first.initialBearingMillidegrees(second), first.distanceMm(second) / 2);
    return new Circle(
        middle,
        Math.clamp(middle.distanceMm(farthestCorner(corners, middle)), 1, Circle.RADIUS_MAX_MM));
  }

  private static Position farthestCorner(List<Position> corners, Position from) {
    return Collections.max(corners, Comparator.comparingLong(from::distanceMm));
  }

  /**
   * Returns whether a place may be named without its country. It must lie in or near the area or,
   * if the area is unknown, be a large city or lie near one of this party's flights.
   */
  boolean acceptsBareNameOf(Position place, Supplier<List<Position>> ownFlights) {
    return !isDefined()
        ? WorldGazetteer.isLargeCity(place)
            || ownFlights.get().stream()
                .anyMatch(each -> each.distanceMm(place) <= NEAR_OWN_FLIGHT_MM)
        : contains(place);
  }

  /** Returns a warning if the footprint lies far from the line's area. */
  public Optional<Sentence> warningIfFarFromArea(Footprint footprint) {
    Circle item =
        switch (footprint) {
          case Circle circle -> circle;
          case Outline outline -> enclosingCircle(outline.vertices());
        };
    long distanceNm = distanceToAreaNm(item.centre(), item.radiusMm());
    if (distanceNm <= FAR_FROM_AREA_THRESHOLD_NM) {
      return Optional.empty();
    }
    Position swapped =
        Position.ofDegrees(
            item.centre().lngNanodegrees() / 1e9, item.centre().latNanodegrees() / 1e9);
    return Optional.of(
        Sentence.of(
            distanceToAreaNm(swapped, item.radiusMm()) <= FAR_FROM_AREA_THRESHOLD_NM
                ? "import.far-swapped"
                : "import.far",
            distanceNm));
  }

  private long distanceToAreaNm(Position centre, long radiusMm) {
    return coveringCircles().stream()
            .mapToLong(place -> place.centre().distanceMm(centre) - place.radiusMm() - radiusMm)
            .min()
            .orElse(0)
        / TypedDistance.NAUTICAL_MILE_MM;
  }
}
