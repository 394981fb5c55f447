package hotline.console.page;

import hotline.api.alarm.LostFunction;
import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.api.query.ItemConsequences;
import hotline.api.query.TodoItem;
import hotline.api.view.Views;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Looks up the warnings that the top bar and the status page show beside a party's name. */
public final class LineWarnings {
  private LineWarnings() {}

  /** Returns since when a party has been unreachable for a STOP, or empty if it is reachable. */
  public static Optional<Instant> unreachableSince(PageContext page, String party) {
    return startOf(page, WarningKind.NOT_REACHABLE.about(party))
        .or(() -> startOf(page, WarningKind.NO_ADDRESS.about(party)));
  }

  /** Returns whether a party has signed a suspension that is not yet recorded. */
  public static boolean isSuspending(PageContext page, String party) {
    return startOf(page, WarningKind.DIRECT_SUSPENSION.about(party)).isPresent();
  }

  /**
   * Returns what the given items report as lost. An unreachable party is left out, because the top
   * bar shows that in the place of its status.
   */
  public static List<LostFunction> lossesOf(List<TodoItem> items) {
    return items.stream()
        .filter(item -> !(item.subject() instanceof Views.Trouble each && isUnreachable(each)))
        .map(item -> ItemConsequences.lossOf(item, items))
        .filter(loss -> loss != LostFunction.NOTHING)
        .distinct()
        .sorted()
        .toList();
  }

  private static boolean isUnreachable(Views.Trouble warning) {
    WarningKind kind = warning.id().kind();
    return kind == WarningKind.NOT_REACHABLE || kind == WarningKind.NO_ADDRESS;
  }

  private static Optional<Instant> startOf(PageContext page, WarningId id) {
    return page.line().troubles().stream()
        .filter(each -> each.code().equals(id.code()))
        .map(Views.Trouble::since)
        .findFirst();
  }
}
