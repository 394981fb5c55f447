package hotline.console.todo;

import hotline.alarms.EndangeredAircraft;
import hotline.alarms.Gravity;
import hotline.alarms.SpokenLevels;
import hotline.alarms.TitleNames;
import hotline.api.query.GuidanceApi.PilotInstruction;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.KeepOutViews.KeepOutLabel;
import hotline.api.view.traffic.ProximityViews.Warning;
import hotline.text.Sentence;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the pilots of a card have to be told about keep-outs and amended flights.
 *
 * @param instructions those that an officer has yet to confirm
 * @param phrases the calls for the keep-outs that the aircraft are entering without such an
 *     instruction, because it has been confirmed or because their flights avoid the area; each is
 *     under the key of its danger
 * @param mustWait whether an avoiding action or a resolution advisory takes precedence, so that the
 *     calls open only on a press
 */
public record AreaCalls(
    List<PilotInstruction> instructions, Map<String, Sentence> phrases, boolean mustWait) {
  static final AreaCalls NONE = new AreaCalls(List.of(), Map.of(), false);

  private static final int PHRASES_MAX = 2;

  /**
   * Returns the calls of a card.
   *
   * @param dangers the card's dangers, the worst first
   * @param items the whole list, in which the keep-outs are found
   */
  static AreaCalls of(
      List<TodoItem> dangers,
      List<EndangeredAircraft> aircraft,
      List<PilotInstruction> instructions,
      List<TodoItem> items) {
    Map<String, Sentence> phrases = new LinkedHashMap<>();
    for (TodoItem danger : dangers.stream().filter(AreaCalls::entersKeepOut).toList()) {
      String id = danger.subjectAs(Warning.class).entity();
      if (phrases.size() < PHRASES_MAX
          && instructions.stream().noneMatch(each -> id.equals(each.keepOut()))) {
        findLabel(id, items)
            .ifPresent(label -> phrases.put(danger.key(), call(danger, aircraft, label)));
      }
    }
    boolean mustWait =
        dangers.stream().anyMatch(each -> each.kind() == ItemKind.OWN_AIRCRAFT_ADVISORY)
            || dangers.stream()
                .takeWhile(each -> !entersKeepOut(each))
                .anyMatch(AreaCalls::isAboutTraffic);
    return new AreaCalls(List.copyOf(instructions), phrases, mustWait);
  }

  private static boolean isAboutTraffic(TodoItem item) {
    return Gravity.isOpenDanger(item)
        && (Card.isOpenAlert(item) || Gravity.of(item) == Gravity.OUR_IMMINENT_COLLISION);
  }

  private static boolean entersKeepOut(TodoItem item) {
    return Gravity.of(item) == Gravity.IN_A_KEEP_OUT && !EndangeredAircraft.of(item).isEmpty();
  }

  private static Optional<KeepOutLabel> findLabel(String id, List<TodoItem> items) {
    return items.stream()
        .filter(each -> ("message:" + id).equals(ItemCard.selectionKey(each)))
        .flatMap(each -> Stream.ofNullable(ItemCard.keepOutAreaOf(each)))
        .map(area -> area.label())
        .filter(label -> !label.levels().isEmpty())
        .findFirst();
  }

  private static Sentence call(
      TodoItem danger, List<EndangeredAircraft> aircraft, KeepOutLabel label) {
    TitleNames.Identifier names = DangerTitles.namesOf(danger, aircraft);
    return Sentence.join(", ", List.of(names, SpokenLevels.stayClearOf(label)));
  }

  public boolean isEmpty() {
    return instructions.isEmpty() && phrases.isEmpty();
  }
}
