package hotline.line.evidence.bundle;

import hotline.line.agreement.ChainEffect;
import hotline.line.agreement.TermsEffect;
import hotline.line.agreement.TermsInForce;
import hotline.line.agreement.TermsRules;
import hotline.line.body.KeyBody;
import hotline.line.body.TermsBody;
import hotline.line.disclosure.Document;
import hotline.line.key.KeyEffect;
import hotline.line.key.KeyRules;
import hotline.line.key.OfficerCheck;
import hotline.line.key.OfficerKey;
import hotline.line.key.OfficerUse;
import hotline.line.party.Genesis;
import hotline.line.party.PartyTerms;
import hotline.line.rule.Effect;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Ruling;
import hotline.line.rule.SignedTimes;
import hotline.line.terms.Terms;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Header;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Tracks which keys are in force at each entry of a bundle, by applying the line's rules for terms
 * and keys, starting from the root keys. If the bundle omits terms, later signatures fail to
 * verify.
 */
final class KeyHistory {
  private final TermsRules termsRules = new TermsRules(new SignedTimes());
  private final KeyRules keyRules = new KeyRules(termsRules);
  private final SortedMap<String, PublicKey> rootKeysOfJoinedParties = new TreeMap<>();
  private final SortedMap<String, Integer> signatureCountsByOfficer = new TreeMap<>();

  KeyHistory(Genesis genesis, Mode mode) {
    termsRules.applyEffect(new ChainEffect.Founded(genesis, mode));
  }

  /**
   * Verifies and applies the next entry of a bundle. Returns an error message if the entry is not
   * signed by a key that was valid at its index, or if it is marked as accepted although the rules
   * for terms and keys refuse it.
   */
  Optional<String> verifyAndApplyEntry(BundleEntry entry) {
    Header header = entry.header();
    Optional<PublicKey> key =
        keyRules.findValidKey(
            header.chain().party(), header.chain().node(), entry.statement().keyId());
    if (key.isEmpty() || !entry.statement().signedBy(key.get())) {
      return Optional.of(
          "the entry is not signed by a key that the terms then in force, or the party's root key, named for "
              + header.chain().party()
              + "/"
              + header.chain().node());
    }
    OrderedStatement ordered =
        new OrderedStatement(entry.index(), entry.statement(), termsRules.rules());
    termsRules.versionAnnouncementOfRefusedStatement(ordered).ifPresent(termsRules::applyEffect);
    Optional<String> fault = checkOfficerSignature(ordered, entry.isAccepted());
    if (fault.isPresent() || !entry.isAccepted()) {
      return fault;
    }
    return switch (entry.body().orElse(null)) {
      case TermsBody body -> applyEffectsOrReportRefusal(termsRules.decide(ordered, body));
      case KeyBody body when termsRules.termsInForce().isPresent() ->
          applyEffectsOrReportRefusal(keyRules.decide(ordered, body));
      case null, default -> Optional.empty();
    };
  }

  /**
   * Verifies the officer's signature in a statement, if there is one, and counts it for that
   * officer. Returns a fault if a routine statement was accepted despite an invalid signature.
   */
  private Optional<String> checkOfficerSignature(OrderedStatement ordered, boolean accepted) {
    return switch (keyRules.checkOfficerSignatureOfNewEntry(ordered)) {
      case OfficerCheck.None _ -> Optional.empty();
      case OfficerCheck.Signed(OfficerKey officerKey, OfficerUse use) -> {
        keyRules.applyEffect(new KeyEffect.OfficerSigned(officerKey, use));
        int _ =
            signatureCountsByOfficer.merge(
                officerKey.party() + "'s officer " + officerKey.officer(), 1, Integer::sum);
        yield Optional.empty();
      }
      // An urgent statement is never refused because of an invalid officer's signature. It is then
      // attributed to the node alone.
      case OfficerCheck.Invalid _ ->
          accepted && ordered.lane() == Lane.ROUTINE
              ? Optional.of("the entry was accepted, but its officer's signature is invalid")
              : Optional.empty();
    };
  }

  /** Returns the key that a document names, if it is valid after the entries applied so far. */
  Optional<PublicKey> findKeyOf(Document document) {
    return keyRules.findValidKey(
        document.header().from(), document.header().node(), document.keyId());
  }

  /** Returns the number of statements that each officer has signed. */
  SortedMap<String, Integer> signatureCountsByOfficer() {
    return signatureCountsByOfficer;
  }

  private Optional<String> applyEffectsOrReportRefusal(Ruling ruling) {
    if (!(ruling instanceof Ruling.Granted granted)) {
      return Optional.of(
          "the entry was accepted, but the earlier statements about terms and keys do not allow it");
    }
    for (Effect effect : granted.effects()) {
      if (effect instanceof TermsEffect change) {
        termsRules.applyEffect(change);
        recordJoinedParties();
      } else if (effect instanceof KeyEffect change) {
        keyRules.applyEffect(change);
      }
    }
    return Optional.empty();
  }

  private void recordJoinedParties() {
    Genesis genesis = termsRules.genesis().orElseThrow();
    for (PartyTerms party : termsInForce().map(Terms::parties).orElse(List.of())) {
      if (genesis.rootKey(party.party()).isEmpty()) {
        rootKeysOfJoinedParties.putIfAbsent(party.party(), party.rootKey());
      }
    }
  }

  /** Returns the parties that joined the line after its genesis, each with its first root key. */
  SortedMap<String, PublicKey> rootKeysOfJoinedParties() {
    return rootKeysOfJoinedParties;
  }

  /** Returns the terms in force after the entries applied so far. */
  Optional<Terms> termsInForce() {
    return termsRules.termsInForce().map(TermsInForce::terms);
  }
}
