package hotline.console.incident;

import hotline.api.query.CaseworkApi.WaitingItem;
import hotline.api.query.CaseworkApi.WaitingKind;
import hotline.api.query.IfRecordOpen;
import hotline.console.page.PageContext;
import java.util.List;

/**
 * What waits for this party, for the badges of the navigation and the marks in lists. An item
 * counts until it is answered, even if a duty officer has marked it as seen, because it is usually
 * someone else who answers it.
 */
public record WaitingCounts(List<WaitingItem> items) {
  /** Returns the waiting items. There are none in a replay, or while the record is closed. */
  public static WaitingCounts of(PageContext page) {
    return new WaitingCounts(
        page.isReplay()
            ? List.of()
            : IfRecordOpen.queryOrEmptyList(() -> page.api().casework().waitingItems()));
  }

  /**
   * Returns the waiting items, or none if they cannot be computed. The navigation must render in
   * any case, and the to-do list reports the same failure.
   */
  public static WaitingCounts forNavigation(PageContext page) {
    try {
      return of(page);
    } catch (RuntimeException e) {
      return new WaitingCounts(List.of());
    }
  }

  /** Returns the name of the page on which items of a kind are answered, such as {@code terms}. */
  public static String pageOf(WaitingKind kind) {
    return switch (kind) {
      case BREACH -> "breaches";
      case INCIDENT -> "incidents";
      case CASE -> "group";
      case TERMS -> "terms";
      case OFFER_ACCEPTED, OFFER_FAILED -> "status";
    };
  }

  /** Returns the part of an incident's or a case's page at which an item is answered, or "". */
  public static String anchorOf(WaitingItem item) {
    return switch (item.step()) {
      case FACT, FINDING, PROPOSAL, MINUTES -> "#m-" + item.id();
      case ASSESSMENT -> "#e-" + item.id();
      case ANSWERED -> item.kind() == WaitingKind.INCIDENT ? "#incident-accounts" : "";
      case POSITION -> "#cg";
      case TASK, DONE -> "#du";
      case CLOSING, REOPENED -> "#cl";
      default -> "";
    };
  }

  /** Returns the number of items that wait on the page with this name. */
  public int forPage(String name) {
    return (int) items.stream().filter(item -> pageOf(item.kind()).equals(name)).count();
  }

  /** Returns whether anything in an incident or a case waits for this party's answer. */
  public boolean awaitsAnswerIn(String reference) {
    return items.stream()
        .anyMatch(item -> item.reference().equals(reference) && !item.step().isOutcome());
  }
}
