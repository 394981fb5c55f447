package hotline.console.map;

import hotline.api.view.PlanViews.MovedStay;
import hotline.api.view.PlanViews.PlannedMove;
import hotline.console.page.PageContext;
import hotline.console.page.Texts;
import hotline.console.present.FlightText;
import java.util.List;
import java.util.Map;

/** Draws a stay that a plan moves sideways, at its present and at its new place. */
public final class MovedStayMap {
  private MovedStayMap() {}

  public static MapDrawing of(PageContext page, PlannedMove move, MovedStay stay) {
    String name = FlightText.nameOf(move.label(), move.reference());
    return MapDrawing.ofOutlines(
            page,
            List.of(
                Map.entry(
                    Texts.plainText("plan.stays.after"),
                    Outlines.toPolygon(stay.toLatLngNanodegrees(), stay.radiusMm())),
                Map.entry(
                    Texts.plainText("plan.stays.before"),
                    Outlines.toPolygon(stay.fromLatLngNanodegrees(), stay.radiusMm()))))
        .withDescription(name);
  }
}
