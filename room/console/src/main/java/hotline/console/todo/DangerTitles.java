package hotline.console.todo;

import hotline.alarms.EndangeredAircraft;
import hotline.alarms.TitleNames;
import hotline.api.query.TodoItem;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.console.page.PageContext;
import hotline.console.traffic.AfterThePass;
import hotline.console.traffic.PredictedPass;
import hotline.text.Sentence;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Words the title of a danger for a screen. Unlike the title that the API and the pagers get, it
 * names this party's aircraft, the threat, and whether the aircraft have passed each other.
 */
public final class DangerTitles {
  private static final int NAMES_MAX = 4;

  private DangerTitles() {}

  static Sentence of(PageContext page, Card card) {
    TodoItem item = card.item();
    Sentence title = item.title();
    if (hasPassed(page, item)) {
      return Sentence.of("todo.traffic.passed", title.values().get(0), title.values().get(1));
    }
    String named =
        switch (title.key()) {
          case "proximity.keep-out.current" -> "todo.area.keep-out.current";
          case "proximity.keep-out.predicted" -> "todo.area.keep-out.predicted";
          case "proximity.foreign.current" -> "todo.area.foreign.current";
          case "proximity.foreign.predicted" -> "todo.area.foreign.predicted";
          case "proximity.foreign.possible" -> "todo.area.foreign.possible";
          default -> null;
        };
    if (named == null || card.aircraft().isEmpty()) {
      return PredictedPass.of(item).map(pass -> pass.titleOf(item)).orElse(title);
    }
    Object area = title.values().getFirst();
    // The phrase for the pilot says where a keep-out is.
    if (area instanceof Sentence name && name.key().equals("keep-out.with-place")) {
      area = name.values().getFirst();
    }
    TitleNames.Identifier names = namesOf(item, card.aircraft());
    return title.values().size() == 1
        ? Sentence.of(named, names, area)
        : Sentence.of(named, names, area, title.values().getLast());
  }

  /** Names those aircraft of a danger that are on the given card. */
  static TitleNames.Identifier namesOf(TodoItem danger, List<EndangeredAircraft> onCard) {
    List<EndangeredAircraft> all =
        EndangeredAircraft.of(danger).stream().filter(onCard::contains).toList();
    return new TitleNames.Identifier(
        all.stream()
                .limit(NAMES_MAX)
                .map(EndangeredAircraft::name)
                .collect(Collectors.joining(", "))
            + (all.size() > NAMES_MAX ? ", …" : ""));
  }

  /**
   * Returns whether the aircraft of a predicted alert are moving apart. The alert stays open for a
   * while after that, but neither its prediction nor its countdown is true any longer.
   */
  public static boolean hasPassed(PageContext page, TodoItem item) {
    return item.title().key().equals("todo.traffic.predicted")
        && ItemCard.orElse(
            page,
            () ->
                item.parts().stream()
                    .allMatch(part ->
                        part.subject() instanceof Alert alert
                            ? AfterThePass.areMovingApart(page, alert)
                            : AfterThePass.areMovingApart(
                                page, part.subjectAs(ReportedAlert.class))),
            false);
  }
}
