package hotline.node.facts;

import hotline.line.LineState;
import hotline.line.Outcome;
import hotline.line.agreement.TermsInForce;
import hotline.line.key.KeyEffect;
import hotline.line.key.OfficerCheck;
import hotline.line.key.OfficerKey;
import hotline.line.key.Revocation;
import hotline.line.party.PartyTerms;
import hotline.line.terms.Terms;
import hotline.record.signature.KeyId;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An immutable copy of the parties, terms and keys in the line state. It is read without the
 * record's lock, so that a STOP never waits for an entry or for the disk.
 */
public final class RecordedKeys {
  private record NodeKeyId(String party, String node, KeyId kid) {}

  private record PartyKeyId(String party, KeyId kid) {}

  private final Optional<TermsInForce> termsInForce;
  private final List<String> parties;
  private final List<String> pastAndPresentParties;
  private final Map<NodeKeyId, PublicKey> validKeys = new HashMap<>();
  private final Map<PartyKeyId, Revocation> revocations = new HashMap<>();
  private final Map<PartyKeyId, OfficerKey> officerKeys = new HashMap<>();
  private final Optional<Terms> previousTerms;

  RecordedKeys(LineState state) {
    termsInForce = state.agreement().termsInForce();
    previousTerms =
        terms().flatMap(Terms::previousTermsHash).flatMap(state.agreement()::formerTerms);
    parties = List.copyOf(state.agreement().parties());
    pastAndPresentParties = state.agreement().currentAndFormerParties();
    for (String party :
        Stream.concat(parties.stream(), pastAndPresentParties.stream()).distinct().toList()) {
      List<PartyTerms.NodeKey> nodes =
          terms().flatMap(terms -> terms.party(party)).map(PartyTerms::nodes).orElse(List.of());
      state
          .agreement()
          .key(party, PartyTerms.ROOT_NODE)
          .ifPresent(root -> copyKeyIfValid(state, party, PartyTerms.ROOT_NODE, root));
      nodes.forEach(each -> copyKeyIfValid(state, party, each.node(), each.key()));
      state
          .keys()
          .nodeEnrolments(party)
          .forEach(each -> copyKeyIfValid(state, party, each.node(), each.key()));
      state
          .keys()
          .revocations(party)
          .forEach(each -> revocations.put(new PartyKeyId(party, each.key().id()), each));
      state
          .keys()
          .officerKeys(party)
          .forEach(each -> officerKeys.put(new PartyKeyId(party, each.key().id()), each));
    }
  }

  /** Adds a key to {@link #validKeys} if the rules consider it valid for the given node. */
  private void copyKeyIfValid(LineState state, String party, String node, PublicKey candidateKey) {
    state
        .findValidKey(party, node, candidateKey.id())
        .ifPresent(key -> validKeys.put(new NodeKeyId(party, node, key.id()), key));
  }

  /** Returns whether this copy is still accurate after one more entry was applied to the state. */
  boolean isCurrentAfter(Outcome outcome, LineState state) {
    return termsInForce.equals(state.agreement().termsInForce())
        && parties.equals(state.agreement().parties())
        && outcome.effects().stream()
            .noneMatch(
                each -> each instanceof KeyEffect && !(each instanceof KeyEffect.OfficerSigned));
  }

  public Optional<TermsInForce> termsInForce() {
    return termsInForce;
  }

  /** Returns the terms in force, if any. */
  public Optional<Terms> terms() {
    return termsInForce.map(TermsInForce::terms);
  }

  /**
   * Returns the names of the line's current parties, or an empty list if the record has no entries
   * yet.
   */
  public List<String> parties() {
    return parties;
  }

  public boolean hasLeft(String party) {
    return pastAndPresentParties.contains(party) && !parties.contains(party);
  }

  public Optional<PublicKey> key(String party, String node, KeyId keyId) {
    return Optional.ofNullable(validKeys.get(new NodeKeyId(party, node, keyId)));
  }

  /** Returns the key with the given ID if its party has revoked it. */
  public Optional<PublicKey> revokedKey(String party, KeyId keyId) {
    return Optional.ofNullable(revocations.get(new PartyKeyId(party, keyId))).map(Revocation::key);
  }

  /** Returns whether a party left the line before the given time, as far as is known. */
  public boolean hasLeftBefore(String party, long timeUs) {
    return hasLeft(party)
        && (termsInForce.filter(terms -> terms.sinceUs() > timeUs).isEmpty()
            || previousTerms.flatMap(terms -> terms.party(party)).isEmpty());
  }

  /** Returns the officer's key with the given ID, even if it has been revoked. */
  public Optional<OfficerKey> officerKey(String party, KeyId keyId) {
    return Optional.ofNullable(officerKeys.get(new PartyKeyId(party, keyId)));
  }

  /** Checks a statement as {@link OfficerCheck#ignoringReplays} does. */
  public OfficerCheck checkOfficerSignature(Statement statement, long index) {
    String party = statement.header().chain().party();
    Optional<PartyKeyId> id = statement.officer().map(each -> new PartyKeyId(party, each.keyId()));
    return OfficerCheck.ignoringReplays(
        statement, index, id.map(officerKeys::get), id.map(revocations::get));
  }
}
