package hotline.node.service.message;

import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.typed.EarthSurface;
import hotline.airspace.typed.EarthSurface.SeaLevel;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedPosition;
import hotline.api.input.AreaWording;
import hotline.api.input.FieldReader;
import hotline.api.input.PlaceReader;
import hotline.api.input.RoundedLevels;
import hotline.api.view.KeepOutViews.KeepOutChange;
import hotline.api.view.KeepOutViews.KeepOutLabel;
import hotline.line.message.KeepOutArea;
import hotline.line.message.KeepOutText;
import hotline.text.Sentence;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Describes the area and levels of a keep-out in the terms that officers and pilots use. Sizes and
 * levels are rounded outward.
 *
 * @param places names a position by a place near it, for titles
 * @param areas describes the area
 * @param seaLevels returns the range of sea level under an area
 */
public record KeepOutWording(
    Function<Position, Sentence> places,
    AreaWording areas,
    Function<KeepOutArea, SeaLevel> seaLevels) {
  /** Uses coordinates, and the range of sea level on the whole Earth, so it cannot wait or fail. */
  public static final KeepOutWording WITHOUT_LOOKUPS =
      new KeepOutWording(
          at -> Sentence.of("keep-out.near", TypedPosition.readable(at)),
          AreaWording.COORDINATES,
          _ -> RoundedLevels.ANY_SEA_LEVEL);

  private static final long NEAR_MM = 5 * TypedDistance.NAUTICAL_MILE_MM;

  /** Returns a wording that uses the named points, the gazetteer and the geoid. */
  public static KeepOutWording of(InputReader input, EarthSurface surface) {
    PlaceReader places = new FieldReader(input, _ -> {}).placeReader();
    return new KeepOutWording(
        at -> describe(at, places),
        places.areaWording(),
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
    List<Position> middleLeg = points.subList((points.size() - 1) / 2, points.size() / 2 + 1);
    return new KeepOutLabel(
        name,
        places.apply(AreaWording.centreOf(area.isPolygon() ? points : middleLeg)),
        areas.describe(points, area.radiusMm()),
        levels(area),
        KeepOutText.formatArea(area),
        KeepOutText.formatFloor(area.heights())
            + " to "
            + KeepOutText.formatCeiling(area.heights()),
        change);
  }

  private String levels(KeepOutArea area) {
    HeightBand band = area.heights();
    return RoundedLevels.of(
        band.datum(), band.floor(), band.ceiling(), () -> seaLevels.apply(area));
  }
}
