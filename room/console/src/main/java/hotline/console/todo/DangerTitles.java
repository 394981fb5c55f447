package hotline.console.todo;

import hotline.alarms.EndangeredAircraft;
import hotline.alarms.TitleNames;
import hotline.alarms.TitleNames.Identifier;
import hotline.api.query.TodoItem;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.ProximityViews.Intruder;
import hotline.api.view.traffic.ProximityViews.Warning;
import hotline.api.view.traffic.TrafficViews.Aircraft;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.console.page.PageContext;
import hotline.console.traffic.AfterThePass;
import hotline.console.traffic.PredictedPass;
import hotline.console.traffic.TrafficText;
import hotline.text.Sentence;
import java.util.List;
import java.util.stream.Stream;

/**
 * Words the title of a danger for a screen. Unlike the title that the API and the pagers get, it
 * names the aircraft in an area, the threat, and whether the aircraft have passed each other.
 */
public final class DangerTitles {
  private static final int NAMES_MAX = 4;

  private DangerTitles() {}

  static Sentence of(PageContext page, TodoItem item) {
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
          case "proximity.own.current" -> "todo.area.own.current";
          case "proximity.own.predicted" -> "todo.area.own.predicted";
          default -> null;
        };
    return named != null && item.subject() instanceof Warning warning
        ? ofArea(named, title, warning)
        : PredictedPass.of(item).map(pass -> pass.titleOf(item)).orElse(title);
  }

  /** Names the aircraft that are inside an area apart from those that are about to enter it. */
  private static Sentence ofArea(String key, Sentence title, Warning warning) {
    Object area = title.values().getFirst();
    // The phrase for the pilot says where a keep-out is.
    if (area instanceof Sentence name && name.key().equals("keep-out.with-place")) {
      area = name.values().getFirst();
    }
    boolean isEntered = warning.aircraft().stream().anyMatch(Intruder::inside);
    List<Aircraft> first = aircraftOf(warning, isEntered);
    List<Aircraft> entering = isEntered ? aircraftOf(warning, false) : List.of();
    Sentence result =
        Sentence.of(
            key,
            namesOf(first, "todo.area.ours"),
            area,
            TitleNames.party(warning.party()),
            first.size());
    return entering.isEmpty()
        ? result
        : Sentence.of("todo.area.entering", result, namesOf(entering, "todo.area.ours.later"));
  }

  private static List<Aircraft> aircraftOf(Warning warning, boolean inside) {
    return warning.aircraft().stream()
        .filter(each -> each.inside() == inside)
        .map(Intruder::aircraft)
        .toList();
  }

  /**
   * Names aircraft, and says which of them are ours.
   *
   * @param oursKey the text if all are ours, whose first letter depends on its place in the title
   */
  private static Object namesOf(List<Aircraft> aircraft, String oursKey) {
    Identifier ours = join(aircraft.stream().filter(Aircraft::own).map(TrafficText::displayName));
    Identifier others =
        join(aircraft.stream().filter(each -> !each.own()).map(TrafficText::displayName));
    if (ours.text().isEmpty()) {
      return others;
    }
    return others.text().isEmpty()
        ? Sentence.of(oursKey, ours)
        : Sentence.of("todo.area.others-and-ours", others, ours);
  }

  /** Names those aircraft of a danger that are on the given card. */
  static Identifier namesOf(TodoItem danger, List<EndangeredAircraft> onCard) {
    return join(
        EndangeredAircraft.of(danger).stream()
            .filter(onCard::contains)
            .map(EndangeredAircraft::name));
  }

  /** Joins the last names, because a new sound is about the latest arrivals. */
  private static Identifier join(Stream<String> names) {
    List<String> all = names.toList();
    int omitted = Math.max(0, all.size() - NAMES_MAX);
    return new Identifier(
        String.join(", ", all.subList(omitted, all.size())) + (omitted > 0 ? ", …" : ""));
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
