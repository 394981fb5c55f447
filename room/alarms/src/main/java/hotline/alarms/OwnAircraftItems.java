package hotline.alarms;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.NoticeStatus;
import hotline.api.view.StripViews;
import hotline.api.view.StripViews.AircraftDanger;
import hotline.api.view.StripViews.AircraftStrip;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Creates the items that follow from the strips of this party's aircraft. */
final class OwnAircraftItems {
  private static final int NAMED_MAX = 3;

  private OwnAircraftItems() {}

  static List<TodoItem> of(RuleContext context) {
    StripViews.Attention attention = context.api().ownAircraft().stripsNeedingAttention();
    List<TodoItem> items = new ArrayList<>();
    for (AircraftDanger each : attention.dangers()) {
      items.add(toItem(each).withParty(attention.party()));
    }
    attention.offers().forEach(each -> items.add(toOffer(each)));
    for (AircraftStrip each : attention.unlocated()) {
      Sentence title = Sentence.of("todo.aircraft.unlocated", nameOf(each));
      items.add(
          TodoItem.of(ItemKind.OWN_AIRCRAFT_UNLOCATED, "unlocated:" + each.number(), each, title));
    }
    List<AircraftStrip> expected = attention.expectedLosses();
    if (!expected.isEmpty()) {
      String names =
          expected.stream()
                  .limit(NAMED_MAX)
                  .map(AircraftStrip::name)
                  .collect(Collectors.joining(", "))
              + (expected.size() > NAMED_MAX ? ", …" : "");
      items.add(
          TodoItem.of(
              ItemKind.EXPECTED_LOSSES,
              "expected-losses:",
              new StripViews.ExpectedLosses(expected),
              Sentence.of("todo.aircraft.expected", new TitleNames.Identifier(names))));
    }
    return items;
  }

  static TodoItem toItem(AircraftDanger danger) {
    TitleNames.Identifier name = nameOf(danger.aircraft());
    TodoItem item =
        switch (danger.concern()) {
          case LOSS ->
              item(ItemKind.OWN_AIRCRAFT_LOST, danger, Sentence.of("todo.aircraft.lost", name));
          case DEVIATION ->
              item(ItemKind.OWN_AIRCRAFT_OFF_PLAN, danger, Sentence.of("todo.own-aircraft", name));
          case OTHER_LEVELS ->
              item(
                  ItemKind.OWN_AIRCRAFT_IN_OTHER_LEVELS,
                  danger,
                  Sentence.of("todo.aircraft.levels", name));
          case ARRANGEMENT_BREACH ->
              item(
                  ItemKind.OWN_AIRCRAFT_OFF_ARRANGEMENT,
                  danger,
                  Sentence.of("todo.aircraft.breach", name));
          case EMERGENCY ->
              item(
                  ItemKind.OWN_AIRCRAFT_EMERGENCY,
                  danger,
                  Sentence.of(
                      "todo.emergency",
                      name,
                      Objects.requireNonNull(danger.emergency()).describe()));
          case ADVISORY ->
              item(
                  ItemKind.OWN_AIRCRAFT_ADVISORY,
                  danger,
                  Sentence.of("todo.aircraft.advisory", name));
        };
    return danger.isSilent() ? item.withState(TodoItem.State.QUIET) : item;
  }

  private static TodoItem item(ItemKind kind, AircraftDanger danger, Sentence title) {
    return TodoItem.of(kind, danger.key(), danger, title).withCause(danger.cause());
  }

  private static TodoItem toOffer(AircraftStrip strip) {
    StripViews.StripFlight flight = Objects.requireNonNull(strip.flight());
    Sentence title =
        strip.offer() == NoticeStatus.ACTIVATED
            ? Sentence.of("todo.aircraft.took-off", nameOf(strip))
            : Sentence.of("todo.aircraft.landed", new TitleNames.Identifier(flight.name()));
    String key = "flight-state:" + flight.entity() + "-" + strip.offer();
    return TodoItem.of(ItemKind.FLIGHT_STATE_DUE, key, strip, title);
  }

  private static TitleNames.Identifier nameOf(AircraftStrip strip) {
    return new TitleNames.Identifier(strip.name());
  }
}
