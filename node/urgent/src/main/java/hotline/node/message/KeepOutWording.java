package hotline.node.message;

import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.typed.EarthSurface.SeaLevel;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedPosition;
import hotline.api.input.AreaWording;
import hotline.api.input.Distances;
import hotline.api.input.RoundedLevels;
import hotline.api.view.KeepOutViews;
import hotline.api.view.KeepOutViews.KeepOutChange;
import hotline.api.view.KeepOutViews.KeepOutLabel;
import hotline.api.view.KeepOutViews.KeepOutShape;
import hotline.line.message.KeepOutArea;
import hotline.line.message.KeepOutText;
import hotline.line.message.MessageMeaning;
import hotline.node.base.Micros;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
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

  /** Returns the view of what a keep-out states. */
  public static KeepOutViews.KeepOutArea toView(
      MessageMeaning.KeepOut keepOut, KeepOutLabel label) {
    var area = keepOut.area();
    List<Position> points = area.points();
    KeepOutShape shape =
        area.isPolygon()
            ? KeepOutShape.POLYGON
            : area.isCircle() ? KeepOutShape.CIRCLE : KeepOutShape.CORRIDOR;
    Sentence positions =
        Sentence.join(" – ", points.stream().map(KeepOutWording::formatExactly).toList());
    Sentence where =
        switch (shape) {
          case CIRCLE -> Sentence.of("keep-out.circle", formatRadius(area.radiusMm()), positions);
          case CORRIDOR ->
              Sentence.of("keep-out.corridor", formatRadius(area.radiusMm()), positions);
          case POLYGON -> Sentence.of("keep-out.polygon", positions);
        };
    String levels =
        KeepOutText.formatFloor(area.heights()) + "–" + KeepOutText.formatCeiling(area.heights());
    Instant start = Micros.toInstant(area.times().startUs());
    Instant end = area.hasEnd() ? Micros.toInstant(area.times().endUs()) : null;
    return new KeepOutViews.KeepOutArea(
        shape,
        flatten(points),
        area.isPolygon() ? null : area.radiusMm(),
        PlaceText.describeBand(area.heights()),
        start,
        end,
        keepOut.replaces().map(StatementId::toString).orElse(null),
        end == null
            ? Sentence.of("keep-out.area.open", where, levels, start)
            : Sentence.of("keep-out.area", where, levels, start, end),
        label);
  }

  /** Returns alternating latitudes and longitudes. */
  public static List<Long> flatten(List<Position> points) {
    return points.stream()
        .flatMap(each -> Stream.of(each.latNanodegrees(), each.lngNanodegrees()))
        .toList();
  }

  /** Uses degrees and minutes only if they are exact, because a reader may type them back. */
  private static String formatExactly(Position point) {
    String readable = TypedPosition.readable(point);
    return TypedPosition.read(readable).asOptional().equals(Optional.of(point))
        ? readable
        : KeepOutText.formatPoint(point);
  }

  /**
   * Keeps the released wording where it is exact. Its rounding could otherwise understate the
   * radius.
   */
  private static String formatRadius(long mm) {
    return mm % (TypedDistance.NAUTICAL_MILE_MM / 10) == 0
        ? Distances.formatSeparation(mm)
        : KeepOutText.formatRadius(mm);
  }
}
