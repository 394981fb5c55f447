package hotline.node.service.message;

import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.typed.EarthSurface;
import hotline.airspace.typed.EarthSurface.SeaLevel;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedPosition;
import hotline.api.input.FieldReader;
import hotline.api.input.PlaceReader;
import hotline.api.input.RoundedLevels;
import hotline.api.view.KeepOutViews.KeepOutChange;
import hotline.api.view.KeepOutViews.KeepOutLabel;
import hotline.line.message.KeepOutArea;
import hotline.line.message.KeepOutText;
import hotline.text.Sentence;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Describes the area and levels of a keep-out in the terms that officers and pilots use. Sizes and
 * levels are rounded outward.
 *
 * @param places describes a position by a named place
 * @param seaLevels returns the range of sea level under an area
 */
public record KeepOutWording(
    Function<Position, Sentence> places, Function<KeepOutArea, SeaLevel> seaLevels) {
  /** Uses coordinates, and the range of sea level on the whole Earth, so it cannot wait or fail. */
  public static final KeepOutWording WITHOUT_LOOKUPS =
      new KeepOutWording(
          at -> Sentence.of("keep-out.near", TypedPosition.readable(at)),
          _ -> RoundedLevels.ANY_SEA_LEVEL);

  private static final long NEAR_MM = 5 * TypedDistance.NAUTICAL_MILE_MM;

  /** Returns a wording that uses the named points, the gazetteer and the geoid. */
  public static KeepOutWording of(InputReader input, EarthSurface surface) {
    PlaceReader places = new FieldReader(input, _ -> {}).placeReader();
    return new KeepOutWording(
        at -> describe(at, places),
        area ->
            KeepOutGeometry.footprintsOf(area).stream()
                .map(surface::seaLevel)
                .reduce((all, next) ->
                    new SeaLevel(
                        Math.min(all.lowestMm(), next.lowestMm()),
                        Math.max(all.highestMm(), next.highestMm())))
                .orElseThrow());
  }

  private static Sentence describe(Position at, PlaceReader places) {
    PlaceReader.Found nearest = places.nearestLandmark(at.latNanodegrees(), at.lngNanodegrees());
    return at.distanceMm(new Position(nearest.latNanodegrees(), nearest.lngNanodegrees()))
            <= NEAR_MM
        ? Sentence.of("keep-out.near", nearest.title())
        : places.describePosition(at.latNanodegrees(), at.lngNanodegrees());
  }

  public KeepOutLabel label(
      KeepOutArea area, @Nullable String name, @Nullable KeepOutChange change) {
    List<Position> points = area.points();
    Position one = farthest(points, points.getFirst());
    Position other = farthest(points, one);
    long spanMm = one.distanceMm(other);
    Sentence place =
        places.apply(
            area.isPolygon()
                ? halfway(one, other)
                : halfway(points.get((points.size() - 1) / 2), points.get(points.size() / 2)));
    Sentence where =
        area.isPolygon()
            ? Sentence.of(
                "keep-out.where.polygon",
                place,
                Math.ceilDiv(spanMm, TypedDistance.NAUTICAL_MILE_MM) + " NM")
            : area.isCircle()
                ? Sentence.of("keep-out.where.circle", place, miles(area.radiusMm()))
                : Sentence.of(
                    "keep-out.where.corridor",
                    places.apply(points.getFirst()),
                    places.apply(points.getLast()),
                    miles(area.radiusMm()));
    return new KeepOutLabel(
        name,
        place,
        where,
        levels(area),
        KeepOutText.formatArea(area),
        KeepOutText.formatFloor(area.heights())
            + " to "
            + KeepOutText.formatCeiling(area.heights()),
        change);
  }

  private static Position farthest(List<Position> points, Position from) {
    return Collections.max(points, Comparator.comparingLong(from::distanceMm));
  }

  private static Position halfway(Position from, Position to) {
    long mm = from.distanceMm(to);
    return mm < 2 ? from : from.toward(from.initialBearingMillidegrees(to), mm / 2);
  }

  private static String miles(long mm) {
    return BigDecimal.valueOf(Math.ceilDiv(10 * mm, TypedDistance.NAUTICAL_MILE_MM), 1)
            .stripTrailingZeros()
            .toPlainString()
        + " NM";
  }

  private String levels(KeepOutArea area) {
    HeightBand band = area.heights();
    return RoundedLevels.of(
        band.datum(), band.floor(), band.ceiling(), () -> seaLevels.apply(area));
  }
}
