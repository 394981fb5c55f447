package hotline.alarms;

import hotline.api.alarm.TodoSection;
import hotline.api.query.CaseworkApi.WaitingItem;
import hotline.api.query.CaseworkApi.WaitingKind;
import hotline.api.query.CaseworkApi.WaitingStep;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.query.TodoItem.Rank;
import hotline.text.Sentence;
import java.util.List;
import java.util.Locale;

/**
 * Creates a silent item for whatever awaits this party's signature, vote or answer, and for each
 * outcome of its own proposals. An item disappears when it is answered or marked as seen.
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
    boolean isOffer =
        item.kind() == WaitingKind.OFFER_ACCEPTED || item.kind() == WaitingKind.OFFER_FAILED;
    boolean isOutcome = item.step().isOutcome();
    // Each kind and each outcome has its own group, so that many of one cannot hide the others.
    String group =
        (isOutcome && !isOffer ? item.step().name() : item.kind().name()).toLowerCase(Locale.ROOT);
    TodoItem waiting =
        TodoItem.of(ItemKind.CASEWORK, "casework-" + group + ":" + item.id(), item, titleOf(item))
            .withParty(item.party());
    // The outcome of an offer decides what may fly, whereas the other items can wait for office
    // hours.
    return isOffer
        ? waiting.withRank(Rank.STANDING)
        : waiting.inSection(isOutcome ? TodoSection.INFORMATION : TodoSection.AWAITING_ANSWER);
  }

  private static Sentence titleOf(WaitingItem item) {
    String party = TitleNames.party(item.party());
    String reference = item.reference();
    return switch (item.kind()) {
      case OFFER_ACCEPTED -> Sentence.of("waiting.offer-accepted", party);
      case OFFER_FAILED ->
          item.step() == WaitingStep.LAPSED
              ? Sentence.of("waiting.offer-lapsed")
              : Sentence.of("waiting.offer-refused", party);
      case BREACH ->
          switch (item.step()) {
            case ANSWER -> Sentence.of("waiting.breach", party);
            case NARROWED -> Sentence.of("waiting.breach.narrowed", party);
            case PROMISED_ANSWER -> Sentence.of("waiting.breach.promised", party);
            case AGREED -> Sentence.of("waiting.breach.accepted", party);
            case DISPUTED -> Sentence.of("waiting.breach.disputed", party);
            default -> Sentence.of("waiting.breach.answered", party);
          };
      case TERMS ->
          switch (item.step()) {
            case ANSWER -> Sentence.of("waiting.terms", party, reference);
            case AGREED -> Sentence.of("waiting.terms.agreed", reference);
            case VETOED -> Sentence.of("waiting.terms.refused", party, reference);
            case LAPSED -> Sentence.of("waiting.terms.lapsed", reference);
            default -> Sentence.of("waiting.terms.overtaken", reference);
          };
      case INCIDENT, CASE -> titleInFile(item, party);
    };
  }

  private static Sentence titleInFile(WaitingItem item, String party) {
    boolean isIncident = item.kind() == WaitingKind.INCIDENT;
    Sentence file = Sentence.of(isIncident ? "incident.title" : "group.case", item.reference());
    return switch (item.step()) {
      case FACT -> Sentence.of("waiting.file.fact", file, party);
      case FINDING -> Sentence.of("waiting.file.finding", file, party);
      case PROPOSAL -> Sentence.of("waiting.file.proposal", file, party);
      case MINUTES -> Sentence.of("waiting.file.minutes", file, party);
      case ASSESSMENT -> Sentence.of("waiting.file.assessment", file, party);
      case POSITION -> Sentence.of("waiting.file.position", file, party);
      case TASK -> Sentence.of("waiting.file.task", file);
      case CLOSING -> Sentence.of("waiting.file.closing", file, party);
      case AGREED -> Sentence.of("waiting.file.agreed", file);
      case DISSENTED -> Sentence.of("waiting.file.dissented", file);
      case DECLINED -> Sentence.of("waiting.file.declined", file, party);
      case VETOED -> Sentence.of("waiting.file.vetoed", file, party);
      case DISPUTED -> Sentence.of("waiting.file.disputed", file, party);
      case DONE -> Sentence.of("waiting.file.done", file, party);
      case ANSWERED -> Sentence.of("waiting.file.answered", file, party);
      case UNSIGNED -> Sentence.of("waiting.file.unsigned", file);
      case REOPENED -> Sentence.of("waiting.file.reopened", file, party);

      default ->
          Sentence.of(isIncident ? "waiting.incident" : "waiting.case", party, item.reference());
    };
  }
}
