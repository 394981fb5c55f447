package hotline.line.agreement;

import hotline.line.base.Correction;
import hotline.line.commitment.Commitment;
import hotline.line.party.Genesis;
import hotline.line.party.PartyTerms;
import hotline.line.rule.Refusals;
import hotline.line.rule.Ruling;
import hotline.line.terms.Terms;
import hotline.text.Sentence;
import java.util.Optional;

/**
 * Checks whether proposed terms are a valid successor to the terms in force, or valid first terms
 * of a line.
 */
final class ProposedTermsValidator {
  private ProposedTermsValidator() {}

  /** Returns a refusal if the terms cannot be the line's next terms. */
  static Optional<Ruling.Refused> validate(Terms terms, Agreement agreement) {
    if (agreement.rules().has(Correction.OPENED_VOLUMES)
        && terms.limits().volumesPerNotice() > Commitment.VOLUMES_MAX) {
      return Optional.of(
          Refusals.TERMS_INVALID.refuse(
              Sentence.of("refused.volumes-max", Commitment.VOLUMES_MAX)));
    }
    return agreement
        .termsInForce()
        .map(current -> validateSuccessorTerms(terms, current, agreement))
        .orElseGet(() -> validateFirstTerms(terms, agreement));
  }

  private static Optional<Ruling.Refused> validateFirstTerms(Terms terms, Agreement agreement) {
    if (terms.number() != 1) {
      return Optional.of(Refusals.TERMS_NOT_NEXT.refuse(1));
    }
    Optional<Ruling.Refused> partiesRefusal = checkSameParties(terms, agreement);
    if (partiesRefusal.isPresent()) {
      return partiesRefusal;
    }
    Genesis genesis = agreement.genesis().orElseThrow();
    if (terms.epoch() != 1) {
      return Optional.of(Refusals.TERMS_INVALID.refuse(Sentence.of("refused.first-epoch")));
    }
    return terms.parties().stream()
            .allMatch(each -> genesis.rootKey(each.party()).orElseThrow().equals(each.rootKey()))
        ? Optional.empty()
        : Optional.of(Refusals.TERMS_INVALID.refuse(Sentence.of("refused.first-keys")));
  }

  private static Optional<Ruling.Refused> validateSuccessorTerms(
      Terms terms, TermsInForce current, Agreement agreement) {
    if (terms.number() != current.terms().number() + 1
        || !terms.previousTermsHash().equals(Optional.of(current.hash()))) {
      return Optional.of(Refusals.TERMS_NOT_NEXT.refuse(current.terms().number() + 1));
    }
    Optional<Ruling.Refused> partiesRefusal =
        agreement.rules().has(Correction.PARTIES)
            ? Optional.empty()
            : checkSameParties(terms, agreement);
    if (partiesRefusal.isPresent()) {
      return partiesRefusal;
    }
    PartyTerms currentHost = current.terms().hostTerms();
    PartyTerms proposedHost = terms.hostTerms();
    boolean sameHost =
        terms.host().equals(current.terms().host())
            && terms.epoch() == current.terms().epoch()
            && currentHost.logKey().equals(proposedHost.logKey())
            && currentHost.outcomeKey().equals(proposedHost.outcomeKey());
    return sameHost ? Optional.empty() : Optional.of(Refusals.TERMS_HOST.refuse());
  }

  private static Optional<Ruling.Refused> checkSameParties(Terms terms, Agreement agreement) {
    return terms.partyNames().equals(agreement.parties())
        ? Optional.empty()
        : Optional.of(Refusals.TERMS_PARTIES.refuse(String.join(", ", agreement.parties())));
  }
}
