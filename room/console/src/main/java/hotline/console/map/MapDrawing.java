package hotline.console.map;

import static hotline.console.map.MapData.toLatLng;

import hotline.api.query.OutlookApi.Obstacle;
import hotline.api.query.OutlookApi.ObstacleKind;
import hotline.api.view.FlightViews;
import hotline.api.view.KeepOutViews;
import hotline.api.view.MessagingViews;
import hotline.api.view.TermsViews;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Projection;
import hotline.console.page.Template;
import hotline.console.page.Texts;
import hotline.console.present.FlightText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The map of a flight, a message or another place. It lays out a static SVG drawing for paper and
 * for browsers without scripts, and passes the same items to a {@link MapFigure}, which other
 * browsers show on the backdrop.
 */
public final class MapDrawing {
  private static final int CONFLICT_MARKERS_MAX = 30;

  /** The largest number of flights whose corridors a small map shows. */
  private static final int CORRIDORS_MAX = 3;

  /** The height of a line of text, in SVG units. */
  private static final int TEXT_LINE_HEIGHT = 18;

  /** The width of a wide character, in SVG units. */
  private static final int CHARACTER_WIDTH = 9;

  private final PageContext page;
  private final boolean large;
  private final Projection projection;
  private final MapFigure figure;
  private final List<Shape> shapes = new ArrayList<>();
  private final List<Label> labels = new ArrayList<>();
  private Html accessibleDescription = Texts.text("map.title");

  /** An SVG path. */
  public record Shape(String css, String path) {}

  /** A label, positioned by the left end of its baseline. */
  public record Label(String css, long x, long y, String text) {
    long rightEdgeX() {
      return x + (long) CHARACTER_WIDTH * text.length();
    }

    boolean overlaps(Label other) {
      return Math.abs(y - other.y) < TEXT_LINE_HEIGHT
          && x < other.rightEdgeX()
          && other.x < rightEdgeX();
    }
  }

  /**
   * Creates a map that covers all {@code points} or, if there are none, the zones and reference
   * points of the terms.
   */
  private MapDrawing(PageContext page, boolean large, List<List<Long>> points) {
    this.page = page;
    this.large = large;
    figure = new MapFigure(page);
    List<Long> all = new ArrayList<>();
    points.forEach(all::addAll);
    if (all.isEmpty()) {
      page.fromCurrentTerms(TermsViews.Terms::places)
          .forEach(zone -> all.addAll(zone.outlineLatLngNanodegrees()));
      page.fromCurrentTerms(TermsViews.Terms::points).forEach(point -> all.addAll(toLatLng(point)));
    }
    projection = Projection.of(width(), height(), all);
    drawScaleBar();
  }

  /** Returns the small map that is displayed beside a message or a notice. */
  public static MapDrawing createSmall(
      PageContext page, List<FlightViews.Notice> notices, List<FlightViews.Conflict> conflicts) {
    return of(page, false, notices, conflicts, List.of());
  }

  /** Returns a map of the positions that a message names, and of some flights. */
  public static MapDrawing ofMessage(
      PageContext page, MessagingViews.Message message, List<FlightViews.Notice> notices) {
    KeepOutViews.KeepOutArea area = message.understood().keepOut();
    if (area != null) {
      return ofKeepOut(page, message, area);
    }
    MessageMarker marker = MessageMarker.of(page, message);
    List<List<Long>> positions =
        Stream.concat(
                Stream.of(marker.position()),
                marker.mentioned().stream().map(MentionedPositions.Mention::position))
            .filter(each -> !each.isEmpty())
            .toList();
    MapDrawing map = of(page, false, notices, List.of(), positions);
    map.figure.addMessage(marker);
    return map;
  }

  /**
   * Returns a map of a keep-out and, while it is in effect, of the first flights that it affects.
   */
  private static MapDrawing ofKeepOut(
      PageContext page, MessagingViews.Message message, KeepOutViews.KeepOutArea area) {
    Optional<KeepOutViews.KeepOut> inEffect = page.findKeepOut(message.id());
    List<List<Long>> rings =
        inEffect
            .map(each -> Outlines.of(each.volumes()))
            .orElseGet(() -> List.of(Outlines.of(area)));
    List<FlightViews.Notice> flights =
        inEffect.stream()
            .flatMap(each -> KeepOutFigure.affectedEntities(each).stream())
            .flatMap(entity -> page.findNotice(entity).stream())
            .toList();
    List<List<Long>> points = new ArrayList<>(rings);
    flights.forEach(flight -> points.add(noticeCorners(flight)));
    MapDrawing map = new MapDrawing(page, false, points);
    String name = KeepOutFigure.nameOf(message.from(), message.own(), area);
    map.drawFilledOutlines("vec drafted", rings);
    map.drawLabelNearCorner("strong", rings.getFirst(), name);
    map.figure.addKeepOut(name, area.label().levels(), rings);
    flights.forEach(map::drawNotice);
    flights.forEach(map.figure::addAmongOthers);
    return map.withTermsAndGrid().withDescription(name);
  }

  /** Returns a drawing of a flight that has not been declared: its route within its public area. */
  static MapDrawing ofDraft(
      PageContext page, List<List<Long>> publicArea, List<FlightViews.Volume> route) {
    MapDrawing map = new MapDrawing(page, false, publicArea);
    map.drawFilledOutlines("vec drafted", Outlines.of(route));
    map.drawFilledOutlines("area fill-" + page.partyStyleCode(page.line().party()), publicArea);
    return map.withTermsAndGrid();
  }

  /**
   * Returns a map of a route of this party, with a numbered marker for each thing that it meets. It
   * has no static drawing.
   */
  public static MapDrawing ofObstacles(
      PageContext page,
      List<FlightViews.Volume> route,
      List<Map.Entry<Integer, Obstacle>> obstacles) {
    MapDrawing map = new MapDrawing(page, false, Outlines.of(route));
    for (var each : obstacles) {
      Obstacle met = each.getValue();
      String style = met.kind() == ObstacleKind.KEEP_OUT ? "keep-out" : "selected";
      map.figure.addPlain(met.party(), style, Outlines.of(met.volumes()));
      map.figure.addMarker(
          met.isArranged()
              ? "hollow-number"
              : met.kind() == ObstacleKind.OWN_FLIGHT ? "own-number" : "number",
          each.getKey().toString(),
          met.latLngNanodegrees());
    }
    map.figure.addPlain(page.line().party(), "selected", Outlines.of(route));
    return map.withDescription(page.text("map.drawing", 1 + obstacles.size(), obstacles.size()));
  }

  /** Returns a map of arbitrary outlines, keyed by their labels. */
  public static MapDrawing ofOutlines(PageContext page, Map<String, List<Long>> outlines) {
    return ofOutlines(page, List.copyOf(outlines.entrySet()));
  }

  /** Returns a map of outlines whose labels may be empty or repeated. */
  public static MapDrawing ofOutlines(
      PageContext page, List<Map.Entry<String, List<Long>>> outlines) {
    MapDrawing map =
        new MapDrawing(page, false, outlines.stream().map(Map.Entry::getValue).toList());
    for (var each : outlines) {
      map.drawFilledOutlines("vec drafted", List.of(each.getValue()));
      map.drawLabelNearCorner("strong", each.getValue(), each.getKey());
      map.figure.addOutline(each.getKey(), each.getValue());
    }
    return map.withTermsAndGrid();
  }

  /** Returns the drawing that the watch page shows on paper and without scripts. */
  public static MapDrawing createLarge(
      PageContext page, List<FlightViews.Notice> notices, List<FlightViews.Conflict> conflicts) {
    return of(page, true, notices, conflicts, List.of());
  }

  /**
   * Returns a map of notices, conflicts and other positions. Labels are placed in order of
   * importance: conflicts, flights, terms, and then the grid.
   */
  private static MapDrawing of(
      PageContext page,
      boolean large,
      List<FlightViews.Notice> notices,
      List<FlightViews.Conflict> conflicts,
      List<List<Long>> positions) {
    List<List<Long>> points = new ArrayList<>(positions);
    notices.forEach(notice -> points.add(noticeCorners(notice)));
    conflicts.forEach(conflict -> points.add(toLatLng(conflict.place())));
    MapDrawing map = new MapDrawing(page, large, points);
    conflicts.stream()
        .filter(each -> each.place() != null)
        .limit(CONFLICT_MARKERS_MAX)
        .forEach(map::drawConflict);
    positions.forEach(map::drawPosition);
    notices.forEach(map::drawNotice);
    if (!large) {
      notices.forEach(
          notices.size() <= CORRIDORS_MAX ? map.figure::addFlight : map.figure::addAmongOthers);
    }
    return map.withTermsAndGrid()
        .withDescription(page.text("map.drawing", notices.size(), conflicts.size()));
  }

  /** Sets the description for screen readers, and returns this drawing. */
  public MapDrawing withDescription(Object words) {
    accessibleDescription = Html.of(words);
    return this;
  }

  /** Renders the map. The watch page has its own scripts, so its map is only the drawing. */
  public Html pane() {
    return large
        ? renderDrawing()
        : new Template(
            "map/figure",
            Map.of(
                "data",
                figure.toJson(),
                "name",
                accessibleDescription,
                "drawing",
                renderDrawing()));
  }

  Html renderDrawing() {
    return new Template(
        "map/drawing",
        Map.of(
            "size",
            large ? "large" : "small",
            "box",
            "0 0 " + width() + " " + height(),
            "name",
            accessibleDescription,
            "patterns",
            shapes.stream().anyMatch(shape -> shape.css().contains("fill-")),
            "shapes",
            shapes.reversed(),
            "labels",
            labels));
  }

  private int width() {
    return large ? 960 : 320;
  }

  private int height() {
    return large ? 400 : 240;
  }

  private void drawConflict(FlightViews.Conflict shownConflict) {
    List<Long> at = toLatLng(shownConflict.place());
    shapes.add(new Shape("hit-mark", toSvgPath(at) + "m0-13l13 23h-26z"));
    drawLabelNearCorner("ht", at, Texts.plainText("script.map.conflict", shownConflict.name()));
    figure.addMarker("conflict", shownConflict.name(), at);
  }

  private void drawPosition(List<Long> latLng) {
    shapes.add(new Shape("hit", toSvgPath(latLng) + "m-7-7l14 14m0-14l-14 14"));
  }

  private void drawNotice(FlightViews.Notice shownNotice) {
    String side = page.partyStyleCode(shownNotice.party());
    List<Long> centreLine = large ? MapPath.centreLine(shownNotice) : List.of();
    if (centreLine.isEmpty()) {
      drawFilledOutlines(
          side.isEmpty() ? "vec" : side + "v fill-" + side, Outlines.exactOutlines(shownNotice));
    } else {
      shapes.add(new Shape("vec " + side + "v", toSvgPath(centreLine)));
    }
    drawFilledOutlines("area fill-" + side, Outlines.coarseOutlines(shownNotice));
    String levels = large ? "" : " " + FlightText.of(page, shownNotice).levelsText();
    drawLabelNearCorner(
        side + "t", noticeCorners(shownNotice), FlightText.nameOf(shownNotice) + levels);
  }

  private MapDrawing withTermsAndGrid() {
    for (FlightViews.Place point : page.fromCurrentTerms(TermsViews.Terms::points)) {
      shapes.add(new Shape("vec", toSvgPath(toLatLng(point)) + "m-5 0h10m-5-5v10"));
      drawLabelNearCorner("", toLatLng(point), String.valueOf(point.text()));
    }
    for (TermsViews.Terms.Zone zone : page.fromCurrentTerms(TermsViews.Terms::places)) {
      drawFilledOutlines("caution", List.of(zone.outlineLatLngNanodegrees()));
      drawLabelNearCorner("strong", zone.outlineLatLngNanodegrees(), zone.zone());
    }
    for (TermsViews.Terms.Line line : page.fromCurrentTerms(TermsViews.Terms::lines)) {
      shapes.add(new Shape("agreed", toSvgPath(line.latLngNanodegrees())));
      drawLabelNearCorner("", line.latLngNanodegrees(), line.line());
    }
    drawGrid();
    return this;
  }

  private void drawGrid() {
    int step = Projection.gridSpacingMinutes(projection.eastEdge() - projection.westEdge());
    for (long m = firstGridLineMinutes(projection.westEdge(), step);
        m <= projection.eastEdge() * 60;
        m += step) {
      long x = projection.toDrawingX(m / 60.0);
      shapes.add(new Shape("grid", "M" + x + " -400V900"));
      addLabelIfRoom(
          new Label(
              "far",
              x + 4,
              TEXT_LINE_HEIGHT,
              formatDegreesMinutes(Math.floorMod(m + 10_800, 21_600L) - 10_800, "EW")));
    }
    double north = Math.min(90, projection.northEdge());
    for (long m = firstGridLineMinutes(Math.max(-90, projection.southEdge()), step);
        m <= north * 60;
        m += step) {
      long y = projection.toDrawingY(m / 60.0);
      shapes.add(new Shape("grid", "M-400 " + y + "H1400"));
      addLabelIfRoom(new Label("far", 4, y - 4, formatDegreesMinutes(m, "NS")));
    }
  }

  /** Returns the first multiple of {@code step} arc minutes at or after {@code degrees}. */
  private static long firstGridLineMinutes(double degrees, int step) {
    return (long) Math.ceil(degrees * 60 / step) * step;
  }

  private static String formatDegreesMinutes(long minutes, String signs) {
    long absoluteMinutes = Math.abs(minutes);
    return String.format(
        Locale.ROOT,
        "%c %d° %02d′",
        signs.charAt(minutes < 0 ? 1 : 0),
        absoluteMinutes / 60,
        absoluteMinutes % 60);
  }

  private void drawScaleBar() {
    int miles =
        IntStream.of(2, 5, 10, 20, 50, 100, 200, 500)
            .filter(each -> projection.toDrawingUnits(each * 1_852.0) <= 100)
            .max()
            .orElse(1);
    long length = projection.toDrawingUnits(miles * 1_852.0);
    shapes.add(
        new Shape(
            "vec", "M" + (width() - 8) + " " + (height() - 4) + "v-6m0 3h-" + length + "m0-3v6"));
    addLabelIfRoom(new Label("", width() - 60L, height() - 14L, miles + " NM"));
  }

  /**
   * Places a label above or below the northernmost corner that has room, or omits it if none has.
   */
  private void drawLabelNearCorner(String css, List<Long> latLng, String text) {
    long length = (long) CHARACTER_WIDTH * text.length();
    IntStream.range(0, latLng.size() / 2)
        .mapToObj(i ->
            new Label(
                css,
                projection.toDrawingX(latLng.get(2 * i + 1)),
                projection.toDrawingY(latLng.get(2 * i)),
                text))
        .filter(corner -> corner.x() >= 0 && corner.x() <= width())
        .sorted(Comparator.comparingLong(Label::y))
        .flatMap(corner -> {
          long x = Math.max(0, Math.min(corner.x() + 6, width() - length));
          return Stream.of(
              new Label(css, x, corner.y() - 14, text), new Label(css, x, corner.y() + 24, text));
        })
        .filter(this::hasRoom)
        .findFirst()
        .ifPresent(labels::add);
  }

  private void addLabelIfRoom(Label label) {
    if (hasRoom(label)) {
      labels.add(label);
    }
  }

  private boolean hasRoom(Label label) {
    return label.y() >= TEXT_LINE_HEIGHT
        && label.y() < height()
        && labels.stream().noneMatch(label::overlaps);
  }

  private void drawFilledOutlines(String css, List<List<Long>> outlines) {
    String path =
        outlines.stream()
            .filter(each -> !each.isEmpty())
            .map(each -> toSvgPath(each) + "Z")
            .collect(Collectors.joining());
    if (!path.isEmpty()) {
      shapes.add(new Shape(css, path));
    }
  }

  private String toSvgPath(List<Long> latLng) {
    return IntStream.range(0, latLng.size() / 2)
        .mapToObj(i ->
            projection.toDrawingX(latLng.get(2 * i + 1))
                + " "
                + projection.toDrawingY(latLng.get(2 * i)))
        .collect(Collectors.joining(" ", "M", ""));
  }

  private static List<Long> noticeCorners(FlightViews.Notice notice) {
    return Stream.concat(
            Outlines.exactOutlines(notice).stream(), Outlines.coarseOutlines(notice).stream())
        .flatMap(List::stream)
        .toList();
  }
}
