package hotline.alarms;

import hotline.api.alarm.Severity;
import hotline.api.alarm.TodoSection;
import hotline.api.query.FlightAttentionApi;
import hotline.api.query.ItemKind;
import hotline.api.query.TakeOffApi.TakeOff;
import hotline.api.query.TodoItem;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Creates one item for each of this party's flights that is about to take off, or whose track the
 * node follows.
 */
final class TakeOffItems {
  /** The list opens its first cards, which must include the answer to the latest press. */
  private static final Comparator<TakeOff> LATEST_ANSWER_FIRST =
      Comparator.comparing(
          flight -> flight.answer() == null ? Instant.MIN : flight.answer().checked(),
          Comparator.reverseOrder());

  private TakeOffItems() {}

  static List<TodoItem> of(RuleContext context) {
    return Stream.concat(
            context.api().departures().takeOffs().stream()
                .sorted(LATEST_ANSWER_FIRST)
                .map(each -> toItem(each, context.now())),
            context.api().flightAttention().followedFlights().stream().map(TakeOffItems::toItem))
        .toList();
  }

  private static TodoItem toItem(FlightAttentionApi.FollowedFlight flight) {
    var name = new TitleNames.Identifier(flight.name());
    if (!flight.recorded()) {
      String key = "unfollowed:%s-%d".formatted(flight.entity(), flight.at().getEpochSecond());
      return TodoItem.of(
          ItemKind.STEP_NOT_RECORDED, key, flight, Sentence.of("follow.failed", name));
    }
    String key = "followed:%s-%d".formatted(flight.entity(), flight.warnings().size());
    return flight.warnings().isEmpty()
        ? TodoItem.of(ItemKind.FOLLOWED_FLIGHT, key, flight, Sentence.of("follow.title", name))
            .withState(TodoItem.State.QUIET)
            .withSeverity(Severity.MINOR)
            .inSection(TodoSection.LATER)
        : TodoItem.of(ItemKind.FOLLOWED_FLIGHT, key, flight, Sentence.of("follow.warned", name));
  }

  private static TodoItem toItem(TakeOff flight, Instant now) {
    var name = new TitleNames.Identifier(flight.name());
    return switch (flight.stage()) {
      case CHECKED ->
          item(ItemKind.TAKE_OFF_CHECK, "check", flight, Sentence.of("take-off.checked", name));
      case WAITING ->
          item(ItemKind.TAKE_OFF_WAIT, "wait", flight, Sentence.of("take-off.waiting", name))
              .withTime(flight.planned())
              .inSection(
                  TodoSection.isImminent(flight.planned(), now)
                      ? TodoSection.NEXT
                      : TodoSection.LATER);
      case DUE -> item(ItemKind.TAKE_OFF_DUE, "due", flight, Sentence.of("take-off.due", name));
      case MISSED ->
          item(ItemKind.MISSED_START, "missed", flight, Sentence.of("take-off.missed", name))
              .inSection(TodoSection.NEXT);
      case CHANGE_CHECKED ->
          item(ItemKind.TAKE_OFF_CHECK, "check", flight, Sentence.of("change.title", name));
      case CHANGE_NOT_RECORDED ->
          item(ItemKind.NOT_ACTIVATED, "untold", flight, Sentence.of("change.untold", name));
      case NOT_ACTIVATED ->
          item(
              ItemKind.NOT_ACTIVATED,
              "inactive",
              flight,
              flight.answer() == null
                  ? Sentence.of("take-off.inactive", name)
                  : Sentence.of("take-off.stopped", name));
    };
  }

  private static TodoItem item(ItemKind kind, String group, TakeOff flight, Sentence title) {
    String key =
        "take-off-%s:%s-%d".formatted(group, flight.entity(), flight.planned().getEpochSecond());
    return TodoItem.of(kind, key, flight, title);
  }
}
