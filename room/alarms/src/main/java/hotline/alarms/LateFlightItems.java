package hotline.alarms;

import hotline.api.alarm.TodoSection;
import hotline.api.query.FlightAttentionApi.LateFlight;
import hotline.api.query.FlightAttentionApi.OwnMeeting;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/** Creates the to-do items for this party's late flights, and for its flights that will meet. */
final class LateFlightItems {
  private static final int MEETINGS_MAX = 100;

  private LateFlightItems() {}

  /** Returns the offers. One sounds only for a keep-out or for a flight of another party. */
  static List<TodoItem> offers(RuleContext context) {
    return context.api().flightAttention().lateFlights().stream()
        .map(LateFlightItems::toItem)
        .toList();
  }

  /**
   * Returns the earliest meetings that concern a flying aircraft, and are not intended. If there
   * are more, the last item counts them.
   */
  static List<TodoItem> meetings(RuleContext context) {
    List<OwnMeeting> all =
        context.api().flightAttention().ownMeetings().stream()
            .filter(each -> each.flying() && !each.intended())
            .toList();
    int listed = Math.min(all.size(), MEETINGS_MAX);
    return IntStream.range(0, listed)
        .mapToObj(i -> toItem(all.get(i), i == listed - 1 ? all.size() - listed : 0, context.now()))
        .toList();
  }

  private static TodoItem toItem(LateFlight flight) {
    var name = new TitleNames.Identifier(flight.name());
    Sentence title =
        flight.stay() != null
            ? Sentence.of("todo.overstay", name)
            : Sentence.of(
                flight.seconds() > 0 ? "todo.late" : "todo.early",
                name,
                Duration.ofSeconds(Math.abs(flight.seconds())));
    TodoItem item =
        TodoItem.of(
            ItemKind.LATE_FLIGHT,
            "late:%s-%d-%d".formatted(flight.entity(), flight.version(), flight.warningCount()),
            flight,
            title);
    return flight.conflicts().isEmpty() && flight.keepOuts().isEmpty()
        ? item.withState(TodoItem.State.UNSEEN)
        : item;
  }

  private static TodoItem toItem(OwnMeeting meeting, int omittedCount, Instant now) {
    Sentence pair =
        Sentence.of(
            "todo.own-conflict",
            new TitleNames.Identifier(meeting.firstName()),
            new TitleNames.Identifier(meeting.secondName()));
    Sentence title =
        omittedCount == 0 ? pair : Sentence.of("todo.own-conflict.more", pair, omittedCount);
    String key = "own-meeting:" + meeting.firstEntity() + "-" + meeting.secondEntity();
    return TodoItem.of(ItemKind.OWN_MEETING, key, meeting, title)
        .withTime(meeting.start())
        .inSection(
            TodoSection.isImminent(meeting.start(), now) ? TodoSection.NEXT : TodoSection.LATER);
  }
}
