package hotline.alarms;

import hotline.api.alarm.TodoSection;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.BoundaryViews.CrossingCount;
import hotline.api.view.BoundaryViews.TrackCrossing;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates the items about crossings of agreed lines by other aircraft. They are events, and not
 * dangers.
 */
public final class CrossingItems {
  private CrossingItems() {}

  static List<TodoItem> seen(RuleContext context) {
    List<TodoItem> items = new ArrayList<>();
    for (CrossingCount each : context.api().boundaries().crossingCounts()) {
      if (each.latest() != null) {
        items.add(
            TodoItem.of(ItemKind.CROSSINGS, "crossings:" + each.line(), each, describe(each))
                .inSection(TodoSection.ONGOING));
      }
      TrackCrossing alarm = each.alarm();
      if (alarm != null) {
        var line = new TitleNames.Identifier(each.title());
        items.add(
            TodoItem.of(
                ItemKind.CROSSING_TO_US,
                "crossing:" + alarm.number() + "-" + alarm.at().getEpochSecond(),
                alarm,
                each.announced().size() > 1
                    ? Sentence.of(
                        "boundary.title.strangers", ContactLossItems.names(each.announced()), line)
                    : Sentence.of(
                        "boundary.title.stranger", new TitleNames.Identifier(alarm.name()), line)));
      }
    }
    return items;
  }

  static List<TodoItem> declared(RuleContext context) {
    return context.api().boundaries().lateCrossings().stream()
        .map(each ->
            TodoItem.of(
                    ItemKind.LATE_CROSSING,
                    "late-crossing-"
                        + each.party()
                        + ":"
                        + each.entity()
                        + "-"
                        + each.crossing().line(),
                    each,
                    Sentence.of(
                        "boundary.title.late",
                        new TitleNames.Identifier(TitleNames.flightCode(each.reference())),
                        TitleNames.party(each.party()),
                        each.crossing().words()))
                .withParty(each.party()))
        .toList();
  }

  public static Sentence describe(CrossingCount count) {
    return Sentence.of(
        "boundary.count",
        new TitleNames.Identifier(count.title()),
        count.toLeft(),
        sideName(count.left(), true),
        count.toRight(),
        sideName(count.right(), false));
  }

  /** Names a side of a line by its party, or else as left or right. */
  public static Sentence sideName(@Nullable String party, boolean isLeft) {
    return party == null
        ? Sentence.of(isLeft ? "boundary.side.left" : "boundary.side.right")
        : Sentence.of("boundary.side", TitleNames.party(party));
  }
}
