package hotline.console.watch;

import hotline.api.view.FlightViews;
import hotline.console.map.MapDrawing;
import hotline.console.map.MapFilter;
import hotline.console.page.Assets;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Template;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Selects the flights and conflicts for the home page. */
public final class WatchPage {
  /** The maximum number of flights listed under the static map. */
  public static final int UPCOMING_FLIGHTS_MAX = 6;

  private static final int MAP_NOTICES_MAX = 40;
  private static final int MAP_CONFLICTS_MAX = 10;

  private WatchPage() {}

  /** Renders the map and the next flights. The static map gives priority to flights in conflict. */
  public static Html main(PageContext page, Assets assets) {
    MapFilter filter = MapFilter.read(page);
    List<FlightViews.Notice> flights = page.upcomingNotices().toList();
    List<FlightViews.Conflict> conflicts =
        page.activeConflicts().filter(conflict -> filter.matches(conflict, page.now())).toList();
    Set<String> inConflict = new HashSet<>();
    conflicts.stream()
        .limit(MAP_CONFLICTS_MAX)
        .forEach(each -> inConflict.addAll(List.of(each.ownEntity(), each.otherEntity())));
    List<FlightViews.Notice> drawn =
        flights.stream()
            .filter(notice -> filter.matches(notice, page.now()))
            .sorted(Comparator.comparing(notice -> !inConflict.contains(notice.entity())))
            .limit(MAP_NOTICES_MAX)
            .toList();
    Html map =
        new Template(
            "map/pane",
            Map.of(
                "page", page,
                "assets", assets,
                "filter", filter,
                "drawing", MapDrawing.createLarge(page, drawn, conflicts).pane(),
                "count", page.text("map.count", drawn.size(), flights.size())));
    return new Template("watch/page", Map.of("page", page, "map", map, "flights", flights));
  }
}
