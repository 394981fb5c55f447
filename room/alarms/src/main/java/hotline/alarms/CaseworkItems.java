package hotline.alarms;

import hotline.api.query.CaseworkApi.WaitingItem;
import hotline.api.query.CaseworkApi.WaitingKind;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.query.TodoItem.Rank;
import hotline.text.Sentence;
import java.util.List;
import java.util.Locale;

/**
 * Creates a silent item for each breach claim, incident, case, proposal of terms and accepted offer
 * that waits for this party. An item disappears when it is answered or marked as seen.
 */
final class CaseworkItems {
  private CaseworkItems() {}

  static List<TodoItem> of(RuleContext context) {
    return context.api().casework().waitingItems().stream()
        .filter(item -> !item.seen())
        .map(CaseworkItems::toItem)
        .toList();
  }

  private static TodoItem toItem(WaitingItem item) {
    String party = TitleNames.party(item.party());
    Sentence title =
        switch (item.kind()) {
          case BREACH -> Sentence.of("waiting.breach", party);
          case INCIDENT -> Sentence.of("waiting.incident", party, item.reference());
          case CASE -> Sentence.of("waiting.case", party, item.reference());
          case TERMS -> Sentence.of("waiting.terms", party, item.reference());
          case OFFER_ACCEPTED -> Sentence.of("waiting.offer-accepted", party);
        };
    // Each kind has its own group, so that many items of one kind cannot hide the others.
    String key = "casework-" + item.kind().name().toLowerCase(Locale.ROOT) + ":" + item.id();
    TodoItem waiting = TodoItem.of(ItemKind.CASEWORK, key, item, title).withParty(item.party());
    // An accepted offer changes what may fly, whereas the other items can wait for office hours.
    return item.kind() == WaitingKind.OFFER_ACCEPTED ? waiting.withRank(Rank.STANDING) : waiting;
  }
}
