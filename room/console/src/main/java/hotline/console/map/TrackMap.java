package hotline.console.map;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import hotline.api.view.FlightViews;
import hotline.console.page.PageContext;
import hotline.console.page.Projection;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * A map of recorded tracks and declared airspace. It supplies the data that {@code track-map.js}
 * draws on the backdrop, and a static drawing for paper and for browsers without scripts.
 *
 * @param view the positions that the map shows at first, as latitudes and longitudes in nanodegrees
 * @param place the place of the event, in the same form; empty if it is not marked
 */
public record TrackMap(List<Line> lines, List<Area> areas, List<Long> view, List<Long> place) {
  public static final int WIDTH = 720;
  public static final int HEIGHT = 400;

  private static final int ARROW_SPACING = 110;
  private static final int ARROW_LENGTH = 9;

  private static final List<List<Integer>> DASHES =
      List.of(List.of(), List.of(8, 5), List.of(2, 4), List.of(12, 4, 2, 4), List.of(16, 8));

  /**
   * One track.
   *
   * @param source the words that say whose sensors recorded it
   * @param side that party's style code
   * @param dash the lengths of the line's dashes and gaps
   * @param fixes the positions in order of time
   */
  public record Line(
      String key, String name, String source, String side, List<Integer> dash, List<Fix> fixes) {}

  /** A position in nanodegrees at a time in milliseconds since 1970. */
  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  @JsonPropertyOrder({"atMs", "lat", "lng", "feet"})
  public record Fix(long atMs, long lat, long lng, @Nullable Long feet) {}

  /** Declared airspace, with the outlines of its parts. */
  public record Area(String name, String side, List<List<Long>> rings) {}

  /** Returns the pattern of the lines of the party with this index. */
  public static List<Integer> dashOf(int partyIndex) {
    return DASHES.get(Math.floorMod(partyIndex, DASHES.size()));
  }

  /** Formats a pattern as an SVG attribute, which is null for a solid line. */
  public static @Nullable String dashArray(List<Integer> dash) {
    return dash.isEmpty()
        ? null
        : dash.stream().map(String::valueOf).collect(Collectors.joining(" "));
  }

  /**
   * Returns the outlines of the given volumes of a flight or, if there are none, its public cells.
   */
  public static List<List<Long>> outlinesOf(
      FlightViews.Notice flight, List<FlightViews.Volume> volumes) {
    return volumes.isEmpty() ? Outlines.coarseOutlines(flight) : Outlines.of(volumes);
  }

  public String toJson(PageContext page) {
    return JsonMapper.shared()
        .writeValueAsString(
            new TreeMap<>(
                Map.of(
                    "lines",
                    lines,
                    "areas",
                    areas,
                    "view",
                    view,
                    "place",
                    place,
                    "terms",
                    TermsShapes.ofCurrentTerms(page))));
  }

  public Projection projection() {
    return Projection.of(WIDTH, HEIGHT, view);
  }

  public static String pathOf(Projection projection, Line line) {
    return pathOf(
        projection,
        line.fixes().stream().flatMap(each -> Stream.of(each.lat(), each.lng())).toList());
  }

  public static String pathOf(Projection projection, Area area) {
    return area.rings().stream()
        .filter(ring -> !ring.isEmpty())
        .map(ring -> pathOf(projection, ring) + "Z")
        .collect(Collectors.joining());
  }

  public static String pathOf(Projection projection, List<Long> latLng) {
    return IntStream.range(0, latLng.size() / 2)
        .mapToObj(i ->
            projection.toDrawingX(latLng.get(2 * i + 1))
                + " "
                + projection.toDrawingY(latLng.get(2 * i)))
        .collect(Collectors.joining(" ", "M", ""));
  }

  /** Returns an SVG path of arrowheads, which show the direction of a track within the drawing. */
  public static String arrowsOf(Projection projection, Line line) {
    StringBuilder path = new StringBuilder();
    long[] from = null;
    double sinceArrow = ARROW_SPACING;
    for (Fix fix : line.fixes()) {
      long x = projection.toDrawingX(fix.lng());
      long y = projection.toDrawingY(fix.lat());
      if (from == null) {
        from = new long[] {x, y};
      }
      // The direction of a shorter step would be mostly rounding.
      double length = Math.hypot((double) (x - from[0]), (double) (y - from[1]));
      if (length < ARROW_LENGTH) {
        continue;
      }
      sinceArrow += length;
      if (sinceArrow >= ARROW_SPACING && x > 0 && x < WIDTH && y > 0 && y < HEIGHT) {
        double dx = ARROW_LENGTH * (x - from[0]) / length;
        double dy = ARROW_LENGTH * (y - from[1]) / length;
        path.append(
            String.format(
                Locale.ROOT,
                "M%.1f %.1fL%d %dL%.1f %.1f",
                x - dx - 0.6 * dy,
                y - dy + 0.6 * dx,
                x,
                y,
                x - dx + 0.6 * dy,
                y - dy - 0.6 * dx));
        sinceArrow = 0;
      }
      from = new long[] {x, y};
    }
    return path.toString();
  }

  /** Returns a label for each track, at its last position in the drawing that has room for one. */
  public List<MapDrawing.Label> labels(Projection projection) {
    List<MapDrawing.Label> labels = new ArrayList<>();
    for (Line line : lines) {
      String text = line.name() + ", " + line.source();
      line.fixes().reversed().stream()
          .map(fix ->
              new MapDrawing.Label(
                  line.side() + "t",
                  projection.toDrawingX(fix.lng()) + 6,
                  projection.toDrawingY(fix.lat()) - 6,
                  text))
          .filter(label ->
              label.x() > 0
                  && label.rightEdgeX() < WIDTH
                  && label.y() > 20
                  && label.y() < HEIGHT - 30)
          .filter(label -> labels.stream().noneMatch(label::overlaps))
          .findFirst()
          .ifPresent(labels::add);
    }
    return labels;
  }
}
