package hotline.alarms;

import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.view.StripViews;
import hotline.api.view.Views;
import hotline.api.view.traffic.TrafficViews;
import hotline.api.view.traffic.UnreliableTraffic;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The part of the to-do list that follows from a node's own feeds, with an officer who acknowledges
 * every sound at once. A replay uses it to find out what would have sounded. This class is not
 * thread-safe.
 */
public final class AttendedList {
  private final Occurrences occurrences =
      new Occurrences(new AcknowledgedItems(List.of(), _ -> {}));

  /** Returns the list at a time, and then acknowledges the items that sound. */
  public List<TodoItem> update(
      List<TrafficViews.Alert> alerts,
      List<StripViews.AircraftDanger> dangers,
      UnreliableTraffic unreliable,
      List<Views.Trouble> warnings,
      Instant now) {
    List<TodoItem> found = new ArrayList<>(FlightItems.alertItems(alerts, Duration.ZERO));
    found.addAll(UnreliableTrafficItems.of(unreliable));
    dangers.forEach(each -> found.add(OwnAircraftItems.toItem(each)));
    warnings.forEach(each -> found.add(WarningItems.toItem(each)));
    found.replaceAll(each -> each.facts().raised() == null ? each.withRaised(now) : each);
    var evaluation = new Evaluation(found);
    long nowNs = now.toEpochMilli() * 1_000_000;
    List<TodoItem> items = FormationCards.merge(occurrences.update(evaluation, now, nowNs));
    items.stream()
        .flatMap(each -> each.parts().stream())
        .filter(TodoItem::sounds)
        .forEach(each ->
            occurrences.acknowledge(
                each, new TodoApi.Acknowledgement(null, now), evaluation, nowNs));
    return items;
  }
}
