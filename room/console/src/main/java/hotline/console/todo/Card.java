package hotline.console.todo;

import hotline.alarms.Gravity;
import hotline.api.alarm.Severity;
import hotline.api.alarm.TodoSection;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.ProximityViews.Warning;
import hotline.api.view.traffic.TrafficViews.Aircraft;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Template;
import hotline.console.traffic.PredictedPass;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An item as the list beside a page presents it. The card of an alert also stands for the other
 * items of its encounter, which remain separate items for the API and the pagers.
 *
 * @param joined the area warnings about the alert's aircraft, and this party's WARNING about them
 */
public record Card(TodoItem item, List<TodoItem> joined) {
  public static Card of(TodoItem item) {
    return new Card(item, List.of());
  }

  /** Returns the cards of the items, in their order. Every item belongs to exactly one card. */
  static List<Card> join(List<TodoItem> items) {
    List<TodoItem> alerts = items.stream().filter(each -> of(each).isOpenAlert()).toList();
    Map<String, List<TodoItem>> joinedByKey = new HashMap<>();
    List<TodoItem> separate = new ArrayList<>();
    for (TodoItem item : items) {
      boolean isJoinable =
          isAreaWarning(item)
              || (item.subject() instanceof Message message
                  && message.own()
                  && item.flood() == null);
      Optional<TodoItem> alert =
          isJoinable
              ? alerts.stream().filter(each -> of(each).covers(item)).findFirst()
              : Optional.empty();
      alert
          .map(each -> joinedByKey.computeIfAbsent(each.key(), _ -> new ArrayList<>()))
          .orElse(separate)
          .add(item);
    }
    return separate.stream()
        .map(each -> new Card(each, joinedByKey.getOrDefault(each.key(), List.of())))
        .toList();
  }

  private static boolean isAreaWarning(TodoItem item) {
    return item.kind() == ItemKind.PROXIMITY
        || (item.kind() == ItemKind.REPORTED_ALERT
            && item.subject() instanceof ReportedAlert report
            && report.aircraft() == null);
  }

  /** An area warning that also names a third aircraft keeps its own card. */
  private boolean covers(TodoItem other) {
    return switch (other.subject()) {
      case Message message ->
          alerts().stream().anyMatch(each -> message.id().equals(each.life().warning()));
      case Warning area ->
          area.own()
              && !area.keepOut()
              && area.line() == null
              && item.subject() instanceof Alert
              && concernsOurAircraft()
              && area.aircraftCount() == area.aircraft().size()
              && area.aircraft().stream()
                  .allMatch(intruder ->
                      aircraft().anyMatch(each -> each.id().equals(intruder.aircraft().id())));
      // An area warning from a party's reports has details only if it concerns several aircraft.
      case ReportedAlert area ->
          area.details() == null && concernsOurAircraft() && isReportOf(area.entity());
      case null, default -> false;
    };
  }

  private boolean isReportOf(String flight) {
    return item.parts().stream()
        .anyMatch(
            each -> each.subject() instanceof ReportedAlert alert && alert.entity().equals(flight));
  }

  public List<TodoItem> areaWarnings() {
    return joined.stream().filter(Card::isAreaWarning).toList();
  }

  /** Returns the alerts from this node's feeds, of which a formation's card has several. */
  public List<Alert> alerts() {
    return item.subject() instanceof Alert
        ? item.parts().stream().map(each -> each.subjectAs(Alert.class)).toList()
        : List.of();
  }

  /** Returns the aircraft of the card's alerts that this node's feeds show. */
  Stream<Aircraft> aircraft() {
    return item.parts().stream()
        .flatMap(part ->
            switch (part.subject()) {
              case Alert alert -> Stream.of(alert.first(), alert.second());
              case ReportedAlert alert -> Stream.ofNullable(alert.aircraft());
              case null, default -> Stream.<Aircraft>empty();
            });
  }

  /**
   * Returns whether a joined area warning must remain visible when the card is short of room. It
   * must if it sounds alone, or if it may concern another of this party's flights.
   */
  public boolean mustShow(TodoItem area) {
    String flight =
        area.subject() instanceof ReportedAlert report
            ? report.airspace()
            : area.subjectAs(Warning.class).label();
    return (area.sounds() && !item.sounds())
        || aircraft()
            .noneMatch(each -> each.own() && flight != null && flight.equals(each.callsign()));
  }

  /** Returns whether the card is about two aircraft whose alert has not ended. */
  public boolean isOpenAlert() {
    return switch (item.subject()) {
      case Alert alert -> alert.state() != AlertState.PAST;
      case ReportedAlert alert -> alert.state() != AlertState.PAST && alert.aircraft() != null;
      case null, default -> false;
    };
  }

  boolean concernsOurAircraft() {
    return aircraft().anyMatch(Aircraft::own);
  }

  /** Returns whether the card may have a phrase for one of this party's pilots. */
  public boolean advisesOurAircraft() {
    return isOpenAlert() && concernsOurAircraft();
  }

  boolean isSilentAlertOfStrangers() {
    return isOpenAlert()
        && item.state() == TodoItem.State.QUIET
        && !concernsOurAircraft()
        && joined.isEmpty();
  }

  /** Returns the state of the item, or that of a joined item which sounds. */
  public TodoItem.State state() {
    return joined.stream().anyMatch(TodoItem::sounds) ? TodoItem.State.UNACCEPTED : item.state();
  }

  /** Returns the highest severity of the card's items. */
  public Severity severity() {
    return Stream.concat(Stream.of(item), joined.stream())
        .map(TodoItem::severity)
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  public boolean sounds() {
    return state() == TodoItem.State.UNACCEPTED;
  }

  public boolean canBeAcknowledged() {
    return sounds() || item.canBeAcknowledged();
  }

  /** Returns the keys of the joined items that are acknowledged with the card, one on each line. */
  public String joinedKeys() {
    return joined.stream()
        .filter(TodoItem::canBeAcknowledged)
        .map(TodoItem::key)
        .collect(Collectors.joining("\n"));
  }

  /** Returns the most prominent of the sections of the card's items. */
  TodoSection section(Instant now) {
    if (item.kind() == ItemKind.OWN_AIRCRAFT_LOST && Gravity.isOpenDanger(item)) {
      return TodoSection.ACT_NOW; // An acknowledgement does not find the aircraft.
    }
    return Stream.concat(Stream.of(item), joined.stream())
        .map(each -> each.section(now))
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** Returns this party's WARNINGs about the encounter, including those that have left the list. */
  public List<Message> warnings(PageContext page) {
    return alerts().stream()
        .flatMap(each -> Stream.ofNullable(each.life().warning()))
        .distinct()
        .flatMap(id ->
            Stream.concat(
                    joined.stream()
                        .filter(each -> each.subject() instanceof Message)
                        .map(each -> each.subjectAs(Message.class)),
                    page.screenState().answeredMessages().stream())
                .filter(each -> each.id().equals(id))
                .limit(1))
        .toList();
  }

  /** Renders what the joined items add to the card. */
  public Html renderJoined(PageContext page) {
    return alerts().isEmpty() && joined.isEmpty()
        ? Html.empty()
        : ItemCard.withErrorFallback(page, Template.of("todo/joined", page, "card", this));
  }

  /**
   * Returns whether the card is red because of a collision course. Its tone follows its severity.
   */
  public boolean isCollisionCourse() {
    return item.state() != TodoItem.State.QUIET
        && PredictedPass.of(item).filter(PredictedPass::isCollision).isPresent();
  }
}
