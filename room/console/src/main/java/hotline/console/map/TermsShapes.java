package hotline.console.map;

import static hotline.console.map.MapData.displayText;

import hotline.alarms.CrossingItems;
import hotline.api.view.FlightViews;
import hotline.api.view.LineSort;
import hotline.api.view.TermsViews;
import hotline.console.page.PageContext;
import hotline.console.page.Texts;
import java.util.List;
import java.util.Objects;
import tools.jackson.databind.json.JsonMapper;

/** The zones, agreed lines and reference points of one version of the terms, for the map. */
public record TermsShapes(List<Zone> zones, List<Line> lines, List<Point> points) {
  /** A zone. Its outline consists of alternating latitudes and longitudes in nanodegrees. */
  record Zone(String name, String words, List<Long> outline) {}

  /** An agreed line, with the names of its sides, or a corridor. */
  record Line(
      String name, String title, String words, List<Long> points, String left, String right) {}

  /** A reference point. */
  record Point(String name, String words, long lat, long lng) {}

  public static TermsShapes of(TermsViews.Terms terms) {
    return new TermsShapes(
        terms.places().stream().map(TermsShapes::toZone).toList(),
        terms.lines().stream().map(TermsShapes::toLine).toList(),
        terms.points().stream().map(TermsShapes::toPoint).toList());
  }

  /** Returns the shapes of the current terms, which are empty if there are no terms. */
  public static TermsShapes ofCurrentTerms(PageContext page) {
    return page.fromCurrentTerms(terms -> List.of(of(terms))).stream()
        .findFirst()
        .orElse(new TermsShapes(List.of(), List.of(), List.of()));
  }

  private static Zone toZone(TermsViews.Terms.Zone zone) {
    return new Zone(
        displayText(zone.zone()), displayText(zone.title()), zone.outlineLatLngNanodegrees());
  }

  private static Line toLine(TermsViews.Terms.Line line) {
    return new Line(
        displayText(line.line()),
        displayText(line.title()),
        displayText(MapData.describeLine(line)),
        line.latLngNanodegrees(),
        sideName(line, true),
        sideName(line, false));
  }

  private static Point toPoint(FlightViews.Place point) {
    String title = Texts.language().format(point.text());
    return new Point(
        displayText(Objects.requireNonNullElse(point.referencePoint(), title)),
        displayText(title),
        point.latNanodegrees(),
        point.lngNanodegrees());
  }

  public String toJson() {
    return JsonMapper.shared().writeValueAsString(this);
  }

  private static String sideName(TermsViews.Terms.Line line, boolean isLeft) {
    return line.sort() == LineSort.LINE
        ? displayText(CrossingItems.sideName(isLeft ? line.left() : line.right(), isLeft))
        : "";
  }
}
