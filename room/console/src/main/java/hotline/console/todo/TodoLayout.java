package hotline.console.todo;

import hotline.api.alarm.TodoSection;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.console.page.PageContext;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The to-do list as it appears beside every page. Its size does not grow with the number of
 * conflicts, because each section lists only a few and counts the others.
 *
 * @param sections the sections that are not empty, in order
 * @param omitted the number of items, other than conflicts, that only the page {@code /todo} lists
 */
public record TodoLayout(List<Section> sections, int omitted) {
  private static final int IMMINENT_CONFLICT_ROWS_MAX = 5;
  private static final int DISTANT_CONFLICT_ROWS_MAX = 2;

  /**
   * One section of the list.
   *
   * @param countedConflicts the number of further conflicts, which share one row
   */
  public record Section(TodoSection kind, List<TodoItem> items, int countedConflicts) {
    public int size() {
      return items.size() + countedConflicts;
    }
  }

  public static TodoLayout of(PageContext page, TodoList list) {
    List<TodoItem> shown = list.sidebarItems();
    List<Section> sections = new ArrayList<>();
    for (TodoSection kind : TodoSection.values()) {
      List<TodoItem> items =
          new ArrayList<>(shown.stream().filter(item -> item.section(page.now()) == kind).toList());
      List<TodoItem> conflicts = items.stream().filter(TodoItem::isConflict).toList();
      int listed = listedConflicts(kind, conflicts.size());
      List<TodoItem> listedConflicts = conflicts.subList(0, listed);
      items.removeIf(item -> item.isConflict() && !listedConflicts.contains(item));
      if (kind == TodoSection.ACT_NOW) {
        // F2 acknowledges the first item that sounds, so this one precedes the conflicts' cards.
        int index =
            IntStream.range(0, items.size())
                .filter(i -> items.get(i).isConflict())
                .findFirst()
                .orElse(items.size());
        acknowledgeAllItem(page, shown).ifPresent(item -> items.add(index, item));
      }
      Section section = new Section(kind, items, conflicts.size() - listed);
      if (section.size() > 0) {
        sections.add(section);
      }
    }
    return new TodoLayout(sections, list.items().size() - shown.size());
  }

  /**
   * Returns a card that represents all sounding conflicts, if any of them has no card of its own.
   * Acknowledging it covers exactly the conflicts that it counted when it was rendered.
   */
  private static Optional<TodoItem> acknowledgeAllItem(PageContext page, List<TodoItem> items) {
    List<TodoItem> sounding =
        items.stream().filter(item -> item.isConflict() && item.sounds()).toList();
    if (sounding.stream().allMatch(item -> item.section(page.now()) == TodoSection.ACT_NOW)) {
      return Optional.empty();
    }
    String key = page.screenState().registerBatch(sounding.stream().map(TodoItem::key).toList());
    Sentence title = Sentence.of("todo.conflicts.new", sounding.size());
    return Optional.of(TodoItem.of(ItemKind.CONFLICT_BATCH, key, null, title));
  }

  private static int listedConflicts(TodoSection kind, int count) {
    return switch (kind) {
      case ACT_NOW -> count;
      case NEXT -> Math.min(count, IMMINENT_CONFLICT_ROWS_MAX);
      case INFORMATION, WAITING, ONGOING, LATER -> count <= DISTANT_CONFLICT_ROWS_MAX ? count : 0;
    };
  }
}
