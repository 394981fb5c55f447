package hotline.alarms;

import hotline.api.alarm.Severity;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.ConformanceViews;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.FlightCoverage;
import hotline.api.view.traffic.TrafficViews;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Creates the to-do items for losses of separation, and for flights that are not seen. */
final class FlightItems {

  /**
   * Traffic whose time differs from the node's clock by more than this is treated as a recording.
   */
  private static final Duration LIVE_TRAFFIC_LAG_MAX = Duration.ofMinutes(1);

  private FlightItems() {}

  static List<TodoItem> alertItems(RuleContext context) {
    List<TrafficViews.Alert> alerts = context.api().alerts().alerts(true);
    Duration timeOffset = alerts.isEmpty() ? Duration.ZERO : recordingTimeOffset(context);
    return alertItems(alerts, timeOffset);
  }

  static List<TodoItem> alertItems(List<TrafficViews.Alert> alerts, Duration timeOffset) {
    return alerts.stream()
        .filter(
            each -> ContactLossItems.isListed(each.state(), each.occurrence(), each.contactLost()))
        .map(alert -> toAlertItem(alert, timeOffset))
        .toList();
  }

  /**
   * Returns one item for all active flights that are not seen. A node without any source of
   * positions has none, because its list already states that no aircraft is checked.
   */
  static List<TodoItem> unseenItems(RuleContext context) {
    if (context.api().traffic().feeds().isEmpty()
        && !context.api().positions().sharedTraffic().receivesAny()) {
      return List.of();
    }
    FlightCoverage coverage = context.api().flightAttention().flightCoverage();
    Sentence title = Sentence.of("todo.unseen", coverage.notSeen(), coverage.active());
    return coverage.notSeen() == 0
        ? List.of()
        : List.of(TodoItem.of(ItemKind.UNSEEN_FLIGHTS, "unseen:", coverage, title));
  }

  static Duration recordingTimeOffset(RuleContext context) {
    Instant at =
        Objects.requireNonNullElse(context.api().traffic().trafficSummary().at(), context.now());
    Duration timeOffset = Duration.between(at, context.now());
    return timeOffset.abs().compareTo(LIVE_TRAFFIC_LAG_MAX) > 0 ? timeOffset : Duration.ZERO;
  }

  private static TodoItem toAlertItem(TrafficViews.Alert alert, Duration timeOffset) {
    boolean past = alert.state() == AlertState.PAST;
    boolean current = alert.state() == AlertState.CURRENT;
    ItemKind live = current ? ItemKind.SEPARATION_LOSS : ItemKind.PREDICTED_SEPARATION_LOSS;
    boolean secondIsOurs = alert.second().own() && !alert.first().own();
    var first = aircraftName(secondIsOurs ? alert.second() : alert.first());
    var second = aircraftName(secondIsOurs ? alert.first() : alert.second());
    TrafficViews.ContactLoss loss = alert.contactLost();
    Sentence title = title(alert.state(), loss, first, second);
    ItemKind ended = loss == null ? ItemKind.PAST_SEPARATION_LOSS : ItemKind.CONTACT_LOST;
    TodoItem item =
        TodoItem.of(past ? ended : live, alert.itemKey(), alert, title)
            .withRaised(alert.raised())
            .withTime(past ? null : alert.begins().plus(timeOffset));
    // Two false positions at one place are typical of spoofing, and must not sound like a STOP.
    if (current && alert.first().doubt() != null && alert.second().doubt() != null) {
      item = item.withSeverity(Severity.MAJOR);
    }
    return ContactLossItems.complete(item, alert.occurrence(), loss);
  }

  /** Returns the title of an alert between two aircraft or formations. */
  static Sentence title(
      AlertState state, TrafficViews.@Nullable ContactLoss loss, Object first, Object second) {
    return switch (state) {
      case PREDICTED -> Sentence.of("todo.traffic.predicted", first, second);
      case CURRENT -> Sentence.of("todo.traffic.current", first, second);
      case PAST ->
          loss == null
              ? Sentence.of("todo.traffic.past", first, second)
              : ContactLossItems.title(loss, first, second);
    };
  }

  /** Returns an item for each of this party's formations that has split up. */
  static List<TodoItem> splitFormationItems(RuleContext context) {
    return context.api().ownAircraft().formations().stream()
        .filter(ConformanceViews.Formation::splitUp)
        .map(each -> {
          String name = Objects.requireNonNullElse(each.label(), each.reference());
          Sentence title = Sentence.of("todo.formation-split", new TitleNames.Identifier(name));
          return TodoItem.of(ItemKind.FORMATION_SPLIT, "formation:" + each.entity(), each, title);
        })
        .toList();
  }

  private static TitleNames.Identifier aircraftName(TrafficViews.Aircraft aircraft) {
    return new TitleNames.Identifier(
        Objects.requireNonNullElse(aircraft.callsign(), aircraft.id()));
  }
}
