package hotline.console.map;

import com.google.common.geometry.S1Angle;
import com.google.common.geometry.S2LatLngRect;
import hotline.api.view.BroadViews;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticePreview;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the map of the flight form shows around a draft: the area that other parties will see, the
 * conflicts, and the flights that are near it during its time. It reads only what this node already
 * knows, so nothing is sent. An instance is used for a single request.
 */
public final class DraftMap {
  private static final int FLIGHTS_MAX = 20;
  private static final Duration TIME_MARGIN = Duration.ofMinutes(15);
  private static final S1Angle DISTANCE_MARGIN = S1Angle.degrees(20.0 / 60);

  private final PageContext page;
  private final NoticePreview preview;
  private final List<FlightViews.Notice> nearby;

  public DraftMap(PageContext page, NoticePreview preview) {
    this.page = page;
    this.preview = preview;
    FlightViews.Notice draft = preview.seen();
    S2LatLngRect area = Outlines.boundsOf(List.of(draft)).expandedByDistance(DISTANCE_MARGIN);
    Set<String> inConflict =
        preview.conflicts().stream()
            .map(FlightViews.Conflict::otherEntity)
            .collect(Collectors.toSet());
    nearby =
        page.upcomingNotices()
            .filter(each -> !each.entity().equals(draft.entity()))
            .filter(each ->
                inConflict.contains(each.entity())
                    || (each.start().isBefore(draft.end().plus(TIME_MARGIN))
                        && each.end().isAfter(draft.start().minus(TIME_MARGIN))
                        && Outlines.boundsOf(List.of(each)).intersects(area)))
            .sorted(Comparator.comparing(each -> !inConflict.contains(each.entity())))
            .toList();
  }

  /** Returns the number of nearby flights for which the map has no room. */
  public int omittedFlights() {
    return Math.max(0, nearby.size() - FLIGHTS_MAX);
  }

  /** Returns the data of a {@link MapFigure}, which {@code air-picture.js} draws. */
  public String toJson() {
    var figure = new MapFigure(page);
    BroadViews.BroadPreview broad = preview.broad();
    if (broad == null) {
      figure.addCells(preview.seen());
    } else {
      figure.addBlocks(broad.blocks(), broad.flight().privateVolumes());
    }
    nearby.stream().limit(FLIGHTS_MAX).forEach(figure::addNeighbour);
    preview.conflicts().stream()
        .filter(each -> each.place() != null)
        .limit(FLIGHTS_MAX)
        .forEach(each -> figure.addMarker("conflict", "", MapData.toLatLng(each.place())));
    return figure.toJson();
  }

  /** Renders the area that other parties will see, for browsers without scripts. */
  public Html renderDrawing() {
    BroadViews.BroadPreview broad = preview.broad();
    return (broad == null
            ? MapDrawing.ofDraft(page, Outlines.coarseOutlines(preview.seen()), List.of())
            : MapDrawing.ofDraft(
                page, Outlines.of(broad.blocks()), broad.flight().privateVolumes()))
        .renderDrawing();
  }
}
