package hotline.console.map;

import hotline.api.view.BroadViews;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticePreview;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import java.util.List;

/**
 * What the map of the flight form shows around a draft: the area that other parties will see, the
 * flights of theirs that the draft meets or may meet, and the places of its conflicts. All other
 * flights are left out, because on a busy day they would hide the route. The map reads only what
 * this node already knows, so nothing is sent.
 */
public record DraftMap(PageContext page, NoticePreview preview) {
  /** The number of conflicts that the form shows. */
  private static final int CONFLICTS_MAX = 10;

  /** Returns the conflicts that the map shows, soonest first. */
  public List<FlightViews.Conflict> conflicts() {
    return preview.conflicts().stream().limit(CONFLICTS_MAX).toList();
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
    for (FlightViews.Conflict conflict : conflicts()) {
      page.findNotice(conflict.otherEntity())
          .ifPresent(each -> figure.addNeighbour(each, conflict.certainty() == Certainty.EXACT));
      if (conflict.place() != null) {
        figure.addMarker("conflict", "", MapData.toLatLng(conflict.place()));
      }
    }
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
