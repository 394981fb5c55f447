package hotline.alarms;

import hotline.api.alarm.TodoSection;
import hotline.api.query.FlightAttentionApi;
import hotline.api.query.FlightAttentionApi.OffPlanFlight;
import hotline.api.query.FlightAttentionApi.OutOfTimeFlight;
import hotline.api.query.FlightAttentionApi.PastFlight;
import hotline.api.query.FlightAttentionApi.UndeclaredFlight;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.query.TodoItem.State;
import hotline.api.view.BroadViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PlanViews.OwnConflict;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Creates one item for each flight that the conflict check does not cover. */
final class UncheckedFlightItems {

  private UncheckedFlightItems() {}

  /**
   * Returns an item for each flight that is off its plan. The item remains until the flight
   * conforms again or ends. For another party's flight, it sounds at each change of state.
   */
  static List<TodoItem> offPlanItems(RuleContext context) {
    return context.api().flightAttention().offPlanFlights().stream()
        .map(UncheckedFlightItems::toItem)
        .toList();
  }

  /**
   * A broad flight is ended only after its blocks, so it is listed as overdue only if that matters.
   * All past flights share one item, which replaces their own.
   */
  static List<TodoItem> outOfTimeItems(RuleContext context) {
    FlightAttentionApi flights = context.api().flightAttention();
    List<PastFlight> past = flights.pastFlights();
    Set<String> pastFlights = past.stream().map(PastFlight::entity).collect(Collectors.toSet());
    List<BroadViews.StateDue> due = flights.broadFlightsDue();
    Set<String> dueFlights =
        due.stream().map(BroadViews.StateDue::entity).collect(Collectors.toSet());
    List<TodoItem> items = new ArrayList<>();
    flights.outOfTimeFlights().stream()
        .filter(each -> !pastFlights.contains(each.entity()))
        .filter(each -> each.urgent() || !dueFlights.contains(each.entity()))
        .forEach(each -> items.add(toItem(each)));
    due.stream()
        .filter(each -> !pastFlights.contains(each.entity()))
        .forEach(each -> items.add(toItem(each)));
    if (!past.isEmpty()) {
      Sentence title = Sentence.of("todo.past-flights", past.size());
      items.add(TodoItem.of(ItemKind.PAST_FLIGHTS, "past-flights:", past.getFirst(), title));
    }
    return items;
  }

  static List<TodoItem> ownConflictItems(RuleContext context) {
    return context.api().planner().ownConflicts().stream()
        .map(UncheckedFlightItems::toItem)
        .toList();
  }

  static List<TodoItem> undeclaredItems(RuleContext context) {
    return context.api().flightAttention().undeclaredFlights().stream()
        .map(UncheckedFlightItems::toItem)
        .toList();
  }

  private static TodoItem toItem(OffPlanFlight flight) {
    var name =
        new TitleNames.Identifier(
            flight.own() ? flight.name() : TitleNames.flightCode(flight.name()));
    String party = TitleNames.party(flight.party());
    Sentence title =
        flight.state() == NoticeStatus.CONTINGENT
            ? Sentence.of("todo.off-plan.contingent", name, party)
            : Sentence.of("todo.off-plan.nonconforming", name, party);
    // Each party has its own group, so that one cannot crowd out the flights of another.
    String key =
        "off-plan-%s:%s-%d".formatted(flight.party(), flight.entity(), flight.stateIndex());
    TodoItem item =
        TodoItem.of(ItemKind.OFF_PLAN_FLIGHT, key, flight, title).withParty(flight.party());
    return flight.own() ? item.withState(State.QUIET) : item;
  }

  private static TodoItem toItem(OutOfTimeFlight flight) {
    var name =
        new TitleNames.Identifier(
            flight.own() ? flight.name() : TitleNames.flightCode(flight.name()));
    String party = TitleNames.party(flight.party());
    Sentence title =
        flight.early()
            ? Sentence.of("todo.out-of-time.early", name, party)
            : Sentence.of("todo.out-of-time.overdue", name, party);
    String key =
        "out-of-time-%s:%s-%d-%b"
            .formatted(flight.party(), flight.entity(), flight.version(), flight.early());
    TodoItem item =
        TodoItem.of(ItemKind.OUT_OF_TIME_FLIGHT, key, flight, title).withParty(flight.party());
    return flight.urgent() ? item : item.withState(State.QUIET);
  }

  private static TodoItem toItem(BroadViews.StateDue flight) {
    var name = new TitleNames.Identifier(flight.name());
    Sentence title =
        flight.next() == NoticeStatus.ACTIVATED
            ? Sentence.of("broad.due.activate", name)
            : Sentence.of("broad.due.end", name);
    return TodoItem.of(
            ItemKind.BROAD_FLIGHT_DUE,
            "broad-due:" + flight.entity() + "-" + flight.next(),
            flight,
            title)
        .inSection(TodoSection.NEXT);
  }

  private static TodoItem toItem(OwnConflict conflict) {
    Sentence title =
        Sentence.of(
            "todo.own-conflict",
            new TitleNames.Identifier(conflict.firstName()),
            new TitleNames.Identifier(conflict.secondName()));
    String key =
        "own-conflict:%s-%s-%s"
            .formatted(conflict.firstEntity(), conflict.secondEntity(), conflict.start());
    return TodoItem.of(ItemKind.OWN_CONFLICT, key, conflict, title).withTime(conflict.start());
  }

  private static TodoItem toItem(UndeclaredFlight flight) {
    var name = new TitleNames.Identifier(flight.name());
    Sentence title =
        flight.version() > 1
            ? Sentence.of("todo.undeclared.change", name)
            : Sentence.of("todo.undeclared", name);
    return TodoItem.of(ItemKind.UNDECLARED_FLIGHT, "undeclared:" + flight.id(), flight, title)
        .withTime(flight.start());
  }
}
