package hotline.alarms;

import hotline.api.query.GuidanceApi.InstructionGroup;
import hotline.api.query.GuidanceApi.PilotInstruction;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Creates the items that remind the officer to tell a pilot. Each amendment has an item of its own,
 * the moves of a plan share one, and so do all flights that cross a keep-out.
 */
public final class PilotItems {
  private static final int NAMED_FLIGHTS_MAX = 3;

  private PilotItems() {}

  static List<TodoItem> of(RuleContext context) {
    Map<String, List<PilotInstruction>> byKey = new LinkedHashMap<>();
    for (PilotInstruction each : context.api().guidance().pilotInstructions()) {
      String key =
          each.keepOut() != null
              ? "pilot-keep-out:"
              : each.planned() ? "pilot-plan:" : "pilot:" + each.id();
      byKey.computeIfAbsent(key, _ -> new ArrayList<>()).add(each);
    }
    List<TodoItem> items = new ArrayList<>();
    byKey.forEach((key, group) ->
        items.add(
            TodoItem.of(
                ItemKind.PILOT_INSTRUCTION, key, new InstructionGroup(group), title(group))));
    return items;
  }

  /** Returns a copy of such an item that has only some of its instructions. */
  public static TodoItem withOnly(TodoItem item, List<PilotInstruction> instructions) {
    return new TodoItem(
        item.kind(),
        item.key(),
        new InstructionGroup(instructions),
        title(instructions),
        item.rank(),
        item.severity(),
        item.state(),
        item.facts());
  }

  private static Sentence title(List<PilotInstruction> group) {
    PilotInstruction first = group.getFirst();
    if (first.keepOut() == null) {
      return group.size() == 1
          ? Sentence.of("pilot.tell", new TitleNames.Identifier(first.name()), first.words())
          : Sentence.of("pilot.tell.plan", group.size());
    }
    Map<String, TitleNames.Identifier> names = new LinkedHashMap<>();
    group.forEach(each -> names.put(each.entity(), new TitleNames.Identifier(each.name())));
    return names.size() <= NAMED_FLIGHTS_MAX
        ? Sentence.of("pilot.tell.keep-out", names.values())
        : Sentence.of("pilot.tell.keep-out.many", names.size());
  }
}
