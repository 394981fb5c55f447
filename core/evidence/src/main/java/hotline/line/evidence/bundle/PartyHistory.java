package hotline.line.evidence.bundle;

import hotline.line.agreement.ChainEffect;
import hotline.line.agreement.TermsEffect;
import hotline.line.agreement.TermsRules;
import hotline.line.body.TermsBody;
import hotline.line.party.Genesis;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Ruling;
import hotline.line.rule.SignedTimes;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Tracks which parties belonged to the line at each entry of a bundle. */
final class PartyHistory {
  private final TermsRules termsRules = new TermsRules(new SignedTimes());

  /**
   * The successive lists of the line's parties. Each is keyed by the index of the first entry to
   * which it applies.
   */
  private final NavigableMap<Long, List<String>> partiesByFirstEntryIndex = new TreeMap<>();

  private PartyHistory(Genesis genesis) {
    partiesByFirstEntryIndex.put(0L, genesis.parties());
  }

  /**
   * Builds the history of the line's parties by replaying the given entries, which must be in
   * record order.
   */
  static PartyHistory of(Genesis genesis, List<BundleEntry> entries) {
    PartyHistory history = new PartyHistory(genesis);
    if (!entries.isEmpty()) {
      history.termsRules.applyEffect(
          new ChainEffect.Founded(genesis, entries.getFirst().header().mode()));
      entries.forEach(history::applyEntry);
    }
    return history;
  }

  private void applyEntry(BundleEntry entry) {
    OrderedStatement ordered =
        new OrderedStatement(entry.index(), entry.statement(), termsRules.rules());
    termsRules.versionAnnouncementOfRefusedStatement(ordered).ifPresent(termsRules::applyEffect);
    if (entry.isAccepted()
        && entry.body().orElse(null) instanceof TermsBody body
        && termsRules.decide(ordered, body) instanceof Ruling.Granted granted) {
      granted.effects().stream()
          .filter(TermsEffect.class::isInstance)
          .forEach(effect -> termsRules.applyEffect((TermsEffect) effect));
      partiesByFirstEntryIndex.put(entry.index() + 1, termsRules.parties());
    }
  }

  /**
   * Returns the parties that belonged to the line when the entry at the given index was evaluated.
   */
  List<String> partiesAt(long index) {
    return partiesByFirstEntryIndex.floorEntry(index).getValue();
  }

  /** Returns all current and former parties, sorted by name. */
  List<String> allParties() {
    return partiesByFirstEntryIndex.values().stream()
        .flatMap(List::stream)
        .distinct()
        .sorted()
        .toList();
  }
}
