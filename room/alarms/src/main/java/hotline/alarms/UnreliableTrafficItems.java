package hotline.alarms;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.traffic.UnreliableTraffic;
import hotline.text.Sentence;
import java.util.List;

/** Creates the one item for all aircraft whose positions are doubtful or missing. */
final class UnreliableTrafficItems {
  private static final int NAMED_MAX = 3;

  private UnreliableTrafficItems() {}

  /**
   * Returns the item, if there is such an aircraft. It is silent unless an own aircraft or an open
   * alert is affected, and then sounds again for each further aircraft.
   */
  static List<TodoItem> of(UnreliableTraffic traffic) {
    if (traffic.affected().isEmpty()) {
      Sentence title = Sentence.of("todo.unreliable.count", traffic.doubtful());
      return traffic.doubtful() == 0
          ? List.of()
          : List.of(
              TodoItem.of(ItemKind.UNRELIABLE_TRAFFIC, "unreliable:", traffic, title)
                  .withState(TodoItem.State.QUIET));
    }
    List<TitleNames.Identifier> names =
        traffic.affected().stream()
            .limit(NAMED_MAX)
            .map(each -> new TitleNames.Identifier(each.name()))
            .toList();
    int unnamed = traffic.affected().size() - names.size();
    Sentence title =
        unnamed == 0
            ? Sentence.of("todo.unreliable", names)
            : Sentence.of("todo.unreliable.more", names, unnamed);
    String key = "unreliable:" + traffic.lastAffected();
    return List.of(TodoItem.of(ItemKind.UNRELIABLE_TRAFFIC, key, traffic, title));
  }
}
