package hotline.node.service.keepout;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedRoute;
import hotline.api.request.KeepOutRequest.KeepOutVolume;
import hotline.line.message.KeepOutArea;
import hotline.node.service.common.InputParser;
import hotline.node.service.notice.LongEdges;
import hotline.text.BadInput;
import java.util.List;
import java.util.Optional;

/** Parses the area of a keep-out with the readers that a flight uses. */
final class KeepOutParser {
  private static final long DEFAULT_CORRIDOR_RADIUS_MM = 5 * 1_852_000L;

  private static final HeightBand ALL_HEIGHTS =
      new HeightBand(
          Datum.STANDARD_PRESSURE, Datum.STANDARD_PRESSURE.least(), Datum.STANDARD_PRESSURE.most());

  private KeepOutParser() {}

  /** Parses a volume, or throws {@link BadInput}. */
  static KeepOutArea parse(KeepOutVolume volume, BandReader bands) {
    if (volume.path() != null && !volume.path().isEmpty()) {
      throw new BadInput("keep-out.refused.path");
    }
    InputReader input = bands.input();
    List<String> lines = volume.outline().stream().filter(each -> !each.isBlank()).toList();
    Optional<String> radius = InputParser.nonBlankText(volume.radius());
    // The extra line allows a polygon to repeat its first corner.
    if (lines.isEmpty() || lines.size() > KeepOutArea.POINTS_MAX + 1) {
      throw new BadInput("keep-out.refused.points", KeepOutArea.POINTS_MAX);
    }
    List<Position> points;
    long radiusMm;
    if ((lines.size() > 1 && radius.isPresent()) || TypedRoute.looksLikeRoute(lines, input)) {
      points = TypedRoute.read(lines, input).points();
      radiusMm = radius.map(TypedDistance::mm).orElse(DEFAULT_CORRIDOR_RADIUS_MM);
      if (radiusMm <= 0) {
        throw new BadInput("keep-out.refused.corridor");
      }
    } else {
      Footprint footprint = input.footprint(lines, volume.radius());
      points =
          switch (footprint) {
            case Circle circle -> List.of(circle.centre());
            case Outline outline -> outline.vertices();
          };
      radiusMm = footprint instanceof Circle circle ? circle.radiusMm() : 0;
    }
    TimeInterval times = parseTimes(volume, input);
    List<Footprint> ground = footprintsOf(new KeepOutArea(points, radiusMm, ALL_HEIGHTS, times));
    return new KeepOutArea(points, radiusMm, parseHeights(volume, bands, ground), times);
  }

  /**
   * Returns the footprints of an area. Long edges are read in both ways, as for a flight. If that
   * gives no valid outline, the result is a circle around the area, because one keep-out must not
   * prevent the check of all others.
   */
  static List<Footprint> footprintsOf(KeepOutArea area) {
    try {
      return area.isPolygon()
          ? List.of(LongEdges.enlarge(new Outline(area.points())))
          : area.footprints();
    } catch (RuntimeException _) {
      Position centre = area.points().getFirst();
      long reachMm = area.points().stream().mapToLong(centre::distanceMm).max().orElseThrow();
      return reachMm + area.radiusMm() <= Circle.RADIUS_MAX_MM || !area.isPolygon()
          ? List.of(new Circle(centre, reachMm + area.radiusMm()))
          : area.footprints();
    }
  }

  private static HeightBand parseHeights(
      KeepOutVolume volume, BandReader bands, List<Footprint> ground) {
    String floor = InputParser.nonBlankText(volume.floor()).orElse("GND");
    String ceiling = InputParser.nonBlankText(volume.ceiling()).orElse("UNL");
    return ground.stream()
        .map(each -> bands.read(floor, ceiling, each).band())
        .reduce((all, next) ->
            new HeightBand(
                all.datum(),
                Math.min(all.floor(), next.floor()),
                Math.max(all.ceiling(), next.ceiling())))
        .orElseThrow();
  }

  private static TimeInterval parseTimes(KeepOutVolume volume, InputReader input) {
    Optional<String> start = InputParser.nonBlankText(volume.start());
    Optional<String> end = InputParser.nonBlankText(volume.end());
    if (end.isEmpty()) {
      // Without an end, a time that has just passed must not be read as tomorrow.
      return new TimeInterval(
          start.map(input::nearestUs).orElse(input.nowUs()), TimeInterval.MAX_US);
    }
    TimeInterval times = input.interval(start.orElse("now"), end.get());
    if (times.endUs() <= input.nowUs()) {
      throw new BadInput("keep-out.refused.over");
    }
    return times;
  }
}
