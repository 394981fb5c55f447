package hotline.console.incident;

import hotline.api.view.FlightViews;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.DisclosureCheck;
import hotline.console.map.MapDrawing;
import hotline.console.map.Outlines;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.present.LevelText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Draws the disclosed volumes that match their commitments. */
public final class DisclosedMaps {
  private DisclosedMaps() {}

  /** Returns a map for each party that has a verified disclosure. */
  public static Map<String, Html> renderMapsByParty(PageContext page, CaseViews.Incident incident) {
    Map<String, Html> maps = new LinkedHashMap<>();
    for (CaseViews.Account account : incident.accounts()) {
      Map<String, List<Long>> disclosed = new LinkedHashMap<>();
      for (CaseViews.Exhibit each : incident.exhibits()) {
        boolean proven = each.holds() == DisclosureCheck.HOLDS;
        if (proven && each.volume() != null && each.by().party().equals(account.party())) {
          FlightViews.Volume volume = each.volume();
          disclosed.put(
              IncidentTimeline.exhibitLabel(incident.exhibits(), each)
                  + " "
                  + LevelText.text(volume.band()),
              Outlines.toPolygon(volume.outlineLatLngNanodegrees(), volume.radiusMm()));
        }
      }
      if (!disclosed.isEmpty()) {
        Html name = page.text("incident.map", Format.party(account.party()));
        maps.put(
            account.party(), MapDrawing.ofOutlines(page, disclosed).withDescription(name).pane());
      }
    }
    return maps;
  }
}
