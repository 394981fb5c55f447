package hotline.console.traffic;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.console.page.PageContext;
import java.util.List;

/**
 * The open alerts between two aircraft that the main watch has not raised from the feeds. They are
 * the findings of the backstop, and the alerts that rest on a shared position.
 */
public final class UnnumberedAlerts {
  private UnnumberedAlerts() {}

  /** Returns their items in the order of the to-do list. A replay has none. */
  public static List<TodoItem> of(PageContext page) {
    if (page.isReplay()) {
      return List.of();
    }
    var listing = page.cache().todoListing(() -> page.api().todo().readList(TodoApi.Patience.LONG));
    return listing.items().stream()
        .flatMap(each -> each.parts().stream())
        .filter(each ->
            each.subject() instanceof ReportedAlert alert
                ? alert.state() != AlertState.PAST && alert.aircraft() != null
                : each.kind() == ItemKind.BACKSTOP)
        .toList();
  }
}
