package hotline.line;

import hotline.line.base.Correction;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.Kind;
import hotline.line.party.Genesis;
import hotline.line.party.PartyTerms;
import hotline.line.rule.Refusals;
import hotline.line.terms.Terms;
import hotline.record.cbor.Decoded;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Chain;
import hotline.record.statement.ChainVerdict;
import hotline.record.statement.Header;
import hotline.record.statement.Statement;
import hotline.text.Sentence;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The decision whether a statement may be appended to the record. It must belong to this line, be
 * signed by a valid key, and fit into its chain. The host checks this before it orders a statement;
 * followers and offline verifiers repeat the check and get the same result. Checking has no side
 * effects.
 */
public sealed interface Admission {
  /** The decision that the statement may be appended to the record. */
  record Admit() implements Admission {}

  /**
   * The statement is already in the record. Submitting it again is harmless.
   *
   * @param index the index of the statement's entry, or empty if the entry is too old for its index
   *     to be remembered
   */
  record Duplicate(OptionalLong index) implements Admission {
    /** The outcome code that is reported for a duplicate statement. */
    public static final String CODE = "duplicate";
  }

  /**
   * The decision that the statement must not be appended to the record. The statement does not use
   * up a sequence number in its chain.
   */
  record Refuse(String code, Sentence sentence) implements Admission {
    private static Refuse of(Refusals refusal, Object... details) {
      return new Refuse(refusal.code(), refusal.formatMessage(details));
    }
  }

  /**
   * Checks whether a statement may be recorded. Skips signature verification if {@code
   * verifiedSignature} shows that it was already done with the right key.
   *
   * @param isRecorded whether the statement is already in the record
   */
  static Admission check(
      LineState state,
      Statement statement,
      boolean isRecorded,
      Optional<VerifiedSignature> verifiedSignature) {
    Header header = statement.header();
    if (!header.line().equals(state.line())) {
      return Refuse.of(Refusals.WRONG_LINE, header.line());
    }
    OptionalLong recordedIndex = state.findRecentEntryIndex(statement.id());
    RulesVersion rules = state.agreement().rules();
    // Under rules version 1, only the ids of recent statements are checked here. An older duplicate
    // is detected later, because its sequence number has already been used in its chain.
    if (recordedIndex.isPresent() || (isRecorded && rules.has(Correction.STARTS))) {
      return new Duplicate(recordedIndex);
    }
    Chain chain = header.chain();
    Optional<PublicKey> key;
    if (state.agreement().genesis().isEmpty()) {
      Optional<Genesis> genesis = extractGenesis(state, statement);
      if (genesis.isEmpty()) {
        return Refuse.of(Refusals.NOT_FOUNDED);
      }
      key = genesis.get().rootKey(chain.party());
    } else {
      Optional<Refuse> refusal = refuseIfObserverOrWitness(state, statement);
      if (refusal.isPresent()) {
        return refusal.get();
      }
      key = state.findValidKey(chain.party(), chain.node(), statement.keyId());
    }
    if (key.filter(each -> matchesKeyId(each, statement)).isEmpty()) {
      return refuseMissingKey(state, statement);
    }
    boolean isSignatureVerified =
        verifiedSignature
            .filter(signature ->
                signature.id().equals(statement.id()) && signature.key().equals(key.get()))
            .isPresent();
    if (!isSignatureVerified && !statement.signedBy(key.get())) {
      return Refuse.of(Refusals.BAD_SIGNATURE, chain.party() + "/" + chain.node());
    }
    return switch (state.chains().check(statement.claim(), rules)) {
      case ChainVerdict.Admitted _ -> new Admit();
      case ChainVerdict.Duplicate _ -> new Duplicate(OptionalLong.empty());
      case ChainVerdict refused ->
          new Refuse(refused.code(), Sentence.verbatim(refused.sentence()));
    };
  }

  private static Refuse refuseMissingKey(LineState state, Statement statement) {
    String party = statement.header().chain().party();
    return state
        .keys()
        .findRevocation(party, statement.keyId())
        .map(revocation ->
            Refuse.of(Refusals.KEY_REVOKED, statement.keyId(), party, revocation.index()))
        .or(() ->
            state.agreement().hasLeft(party)
                ? Optional.of(Refuse.of(Refusals.PARTY_LEFT, party))
                : Optional.empty())
        .orElseGet(() ->
            Refuse.of(
                Refusals.UNKNOWN_KEY,
                statement.keyId(),
                party + "/" + statement.header().chain().node()));
  }

  /**
   * Returns a refusal if an observer or a witness has signed the statement, because neither may
   * make statements. A statement that uses the name of an observer or a witness without its
   * signature passes this check, and is refused later because its key is unknown.
   */
  private static Optional<Refuse> refuseIfObserverOrWitness(LineState state, Statement statement) {
    String name = statement.header().chain().party();
    // Fast path: this runs for every statement, and most lines have no observers or witnesses.
    Optional<Terms> terms =
        state.terms().filter(each -> !each.observers().isEmpty() || !each.witnesses().isEmpty());
    if (terms.isEmpty()) {
      return Optional.empty();
    }
    Optional<Refuse> observerRefusal =
        terms.stream()
            .flatMap(each -> each.observers().stream())
            .filter(each -> each.name().equals(name) && isSignedWith(each.key(), statement))
            .findFirst()
            .map(_ -> Refuse.of(Refusals.OBSERVER_SILENT, name));
    return observerRefusal.or(() ->
        terms.stream()
            .flatMap(each -> each.witnesses().stream())
            .filter(each -> each.name().equals(name) && isSignedWith(each.cosignerKey(), statement))
            .findFirst()
            .map(_ -> Refuse.of(Refusals.WITNESS_SILENT, name)));
  }

  private static boolean isSignedWith(PublicKey key, Statement statement) {
    return matchesKeyId(key, statement) && statement.signedBy(key);
  }

  /**
   * Returns the genesis that the statement contains, if it is a valid first statement of this line.
   */
  static Optional<Genesis> extractGenesis(LineState state, Statement statement) {
    boolean isRootBegin =
        statement.header().kind() == Header.BEGIN
            && statement.header().chain().node().equals(PartyTerms.ROOT_NODE);
    return isRootBegin
            && Body.decode(Kind.BEGIN, statement.content())
                instanceof Decoded.Value<Body>(ChainBody.Begin begin)
        ? begin.genesis().filter(genesis -> genesis.lineId().equals(state.line()))
        : Optional.empty();
  }

  private static boolean matchesKeyId(PublicKey key, Statement statement) {
    return key.id().equals(statement.keyId()) && key.algorithm() == statement.algorithm();
  }
}
