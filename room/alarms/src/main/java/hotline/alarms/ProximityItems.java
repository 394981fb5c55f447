package hotline.alarms;

import hotline.api.alarm.Severity;
import hotline.api.alarm.TodoSection;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.query.TodoItem.State;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.ProximityViews.Warning;
import hotline.api.view.traffic.TrafficViews;
import hotline.api.view.traffic.TrafficViews.ContactLoss;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Creates one item for each area proximity warning. The items rank below every loss of separation.
 * Their keys include the revision, so an acknowledgement covers only what the officer has seen.
 */
public final class ProximityItems {

  private ProximityItems() {}

  static List<TodoItem> of(RuleContext context) {
    List<Warning> warnings = context.api().proximity().proximityWarnings(true);
    Duration timeOffset =
        warnings.isEmpty() ? Duration.ZERO : FlightItems.recordingTimeOffset(context);
    return warnings.stream()
        .filter(
            each -> !each.quiet() || each.state() != AlertState.PAST || each.contactLost() != null)
        .map(each -> toItem(each, timeOffset))
        .toList();
  }

  private static TodoItem toItem(Warning warning, Duration timeOffset) {
    boolean past = warning.state() == AlertState.PAST;
    ContactLoss loss = warning.contactLost();
    ItemKind ended = loss == null ? ItemKind.PAST_PROXIMITY : ItemKind.PROXIMITY_CONTACT_LOST;
    TodoItem item =
        TodoItem.of(
                past ? ended : ItemKind.PROXIMITY,
                "proximity:" + warning.number() + "." + warning.revision(),
                warning,
                title(warning))
            .withRaised(warning.raised())
            .withTime(past ? null : warning.entry().plus(timeOffset));
    if (loss != null) {
      // A coarse extent is so large that ordinary flights leave the coverage of a feed inside it.
      boolean isOnlyPossible =
          warning.aircraft().stream().noneMatch(ProximityViews.Intruder::exact);
      item = isOnlyPossible ? item.withState(State.UNSEEN) : item;
    }
    if (warning.quiet() && !past) {
      // Only this party can hold its fire, so traffic in its keep-out is prominent even when
      // silent.
      return warning.strangers()
          ? item.withState(State.QUIET).inSection(TodoSection.ACT_NOW)
          : item.withState(State.QUIET).withSeverity(Severity.MINOR).inSection(TodoSection.ONGOING);
    }
    return ContactLossItems.complete(item, warning.occurrence(), loss);
  }

  /**
   * Returns a copy of an open warning's item that is about only some of its aircraft. The item is
   * returned unchanged if none is selected, or if the warning does not list them all.
   */
  public static TodoItem withOnly(TodoItem item, Predicate<TrafficViews.Aircraft> isSelected) {
    Warning all = item.subjectAs(Warning.class);
    List<ProximityViews.Intruder> some =
        all.aircraft().stream().filter(each -> isSelected.test(each.aircraft())).toList();
    if (some.isEmpty() || all.aircraftCount() > all.aircraft().size()) {
      return item;
    }
    Warning part = all.withAircraft(some);
    return new TodoItem(
            item.kind(),
            item.key(),
            part,
            title(part),
            item.rank(),
            item.severity(),
            item.state(),
            item.facts())
        .withTime(
            Objects.requireNonNull(item.time()).plus(Duration.between(all.entry(), part.entry())));
  }

  private static Sentence title(Warning warning) {
    Object flight = flightLabel(warning);
    ContactLoss loss = warning.contactLost();
    if (warning.line() != null) {
      return lineTitle(warning, new TitleNames.Identifier(warning.line()));
    }
    if (loss != null) {
      return Sentence.of("todo.contact-lost.area", ContactLossItems.names(loss), flight);
    }
    if (warning.state() == AlertState.PAST) {
      return Sentence.of("proximity.past", flight);
    }
    boolean inside = warning.state() == AlertState.CURRENT;
    if (warning.strangers()) {
      return Sentence.of(
          inside ? "proximity.strangers.current" : "proximity.strangers.predicted",
          namesOf(warning));
    }
    if (warning.keepOut()) {
      return Sentence.of(
          inside ? "proximity.keep-out.current" : "proximity.keep-out.predicted", flight);
    }
    if (warning.own()) {
      return Sentence.of(inside ? "proximity.own.current" : "proximity.own.predicted", flight);
    }
    String party = TitleNames.party(warning.party());
    if (warning.aircraft().stream().noneMatch(each -> each.exact() && each.inside() == inside)) {
      return Sentence.of("proximity.foreign.possible", flight, party);
    }
    return Sentence.of(
        inside ? "proximity.foreign.current" : "proximity.foreign.predicted", flight, party);
  }

  /** Names the flight or the keep-out, as a value for a sentence. */
  public static Object flightLabel(Warning warning) {
    if (warning.keepOutName() != null) {
      return warning.keepOutName();
    }
    if (warning.keepOut()) {
      return warning.own()
          ? Sentence.of("obstacle.keep-out.own")
          : Sentence.of("obstacle.keep-out", TitleNames.party(warning.party()));
    }
    return new TitleNames.Identifier(
        warning.own()
            ? Objects.requireNonNullElse(warning.label(), warning.reference())
            : TitleNames.flightCode(warning.reference()));
  }

  private static Sentence lineTitle(Warning warning, Object line) {
    ContactLoss loss = warning.contactLost();
    if (loss != null) {
      return Sentence.of("boundary.title.lost", ContactLossItems.names(loss), line);
    }
    return switch (warning.state()) {
      case PREDICTED -> Sentence.of("boundary.title.predicted", namesOf(warning), line);
      case CURRENT -> Sentence.of("boundary.title.current", namesOf(warning), line);
      case PAST -> Sentence.of("boundary.title.past", namesOf(warning), line);
    };
  }

  /** Names the latest arrivals, because a new sound is about them. */
  private static Object namesOf(Warning warning) {
    String names =
        warning.aircraft().reversed().stream()
            .limit(3)
            .map(ProximityViews.Intruder::aircraft)
            .map(each -> Objects.requireNonNullElse(each.callsign(), each.id()))
            .collect(Collectors.joining(", "));
    return new TitleNames.Identifier(names + (warning.aircraftCount() > 3 ? ", …" : ""));
  }
}
