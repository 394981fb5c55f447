package hotline.line.key;

import hotline.line.agreement.Agreement;
import hotline.line.agreement.Proposal;
import hotline.line.agreement.TermsInForce;
import hotline.line.base.Correction;
import hotline.line.base.RulesVersion;
import hotline.line.body.KeyBody;
import hotline.line.key.KeyEffect.Enrolled;
import hotline.line.key.KeyEffect.OfficerEnrolled;
import hotline.line.key.KeyEffect.OfficerSigned;
import hotline.line.key.KeyEffect.Revoked;
import hotline.line.party.Observer;
import hotline.line.party.PartyTerms;
import hotline.line.party.WitnessParty;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Refusals;
import hotline.line.rule.Ruling;
import hotline.line.terms.Terms;
import hotline.record.signature.KeyId;
import hotline.record.signature.PublicKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides on the statements with which a party enrols further keys, in addition to those listed in
 * the terms, or revokes keys. Holds the resulting state. This class is not thread-safe.
 */
public final class KeyRules implements KeyRegistry {
  /**
   * The maximum number of unknown keys that one party may revoke. A key is unknown if the record
   * does not show that it belongs or belonged to the party. Under rules version 1, this limit
   * instead applies separately to a party's node enrolments, its officer enrolments, and its
   * revocations of keys other than officer keys.
   */
  public static final int KEY_STATEMENTS_PER_PARTY_MAX = 1_024;

  /**
   * The maximum number of node keys, and separately of officer keys, that a party may enrol from
   * rules version 2. It allows 15 nodes to change their keys every month for 11 years.
   */
  static final int ENROLMENTS_PER_PARTY_MAX = 2 * KEY_STATEMENTS_PER_PARTY_MAX;

  private final Agreement agreement;

  /**
   * The enrolled node keys of each party, by key id. No two keys of a party may have the same id.
   */
  private final Map<String, SequencedMap<KeyId, Enrolment>> enrolmentsByParty = new TreeMap<>();

  private final Map<String, SequencedMap<KeyId, Revocation>> revocationsByParty = new TreeMap<>();

  /**
   * For each party, the number of keys that it has revoked although they were not known to belong
   * to it.
   */
  private final Map<String, Integer> unknownKeyRevocationCounts = new TreeMap<>();

  private final OfficerRules officerRules = new OfficerRules(this);

  public KeyRules(Agreement agreement) {
    this.agreement = agreement;
  }

  /**
   * Decides whether to accept an enrolment or a revocation. The line must already have terms in
   * force.
   */
  public Ruling decide(OrderedStatement ordered, KeyBody body) {
    if (!ordered.isByRootKey()) {
      return Refusals.KEYS_BY_ROOT.refuse(ordered.party());
    }
    PartyTerms terms =
        agreement
            .termsInForce()
            .map(TermsInForce::terms)
            .flatMap(currentTerms -> currentTerms.party(ordered.party()))
            .orElseThrow();
    Revocation revocation =
        keyRecordsOfParty(revocationsByParty, ordered.party()).get(body.key().id());
    if (revocation != null) {
      return Refusals.KEY_SPENT.refuse(body.key().id(), revocation.index());
    }
    return switch (body) {
      case KeyBody.Enrol enrol -> decideNodeEnrolment(ordered, enrol, terms);
      case KeyBody.EnrolOfficer enrol -> decideOfficerEnrolment(ordered, enrol, terms);
      case KeyBody.Revoke revoke -> decideRevocation(ordered, revoke, terms);
    };
  }

  private Ruling decideNodeEnrolment(
      OrderedStatement ordered, KeyBody.Enrol body, PartyTerms terms) {
    if (terms.key(body.node()).isEmpty()) {
      return Refusals.NODE_UNKNOWN.refuse(
          body.node(),
          String.join(", ", terms.nodes().stream().map(PartyTerms.NodeKey::node).toList()));
    }
    KeyId keyId = body.key().id();
    if (isKeyIdInUse(terms, keyId)) {
      return Refusals.KEY_KNOWN.refuse(keyId);
    }
    if (keyRecordsOfParty(enrolmentsByParty, ordered.party()).size()
        >= enrolmentLimit(ordered.rules())) {
      return Refusals.KEYS_FULL.refuse();
    }
    return Ruling.grant(
        new Enrolled(
            new Enrolment(
                ordered.party(), body.node(), body.key(), ordered.index(), ordered.signedAtUs())));
  }

  private Ruling decideOfficerEnrolment(
      OrderedStatement ordered, KeyBody.EnrolOfficer body, PartyTerms terms) {
    KeyId keyId = body.key().id();
    if (isKeyIdInUse(terms, keyId)) {
      return Refusals.KEY_KNOWN.refuse(keyId);
    }
    if (officerRules.keyCount(ordered.party()) >= enrolmentLimit(ordered.rules())) {
      return Refusals.KEYS_FULL.refuse();
    }
    return Ruling.grant(
        new OfficerEnrolled(
            new OfficerKey(
                ordered.party(),
                body.officer(),
                body.key(),
                ordered.index(),
                ordered.signedAtUs())));
  }

  /**
   * Returns whether the key is a root, log or outcome key in terms that are fully signed but not
   * yet in force. Such a key cannot be revoked, because one party could otherwise invalidate terms
   * that all have agreed to.
   */
  private boolean isIrrevocableUnderAgreedTerms(OrderedStatement ordered, PublicKey key) {
    return ordered.rules().has(Correction.REVOKED_FOR_GOOD)
        && agreement.proposals().stream()
            .filter(Proposal::isAgreed)
            .flatMap(each -> each.terms().party(ordered.party()).stream())
            .flatMap(PartyTerms::irrevocableKeys)
            .anyMatch(key::equals);
  }

  private static int enrolmentLimit(RulesVersion rules) {
    return rules.has(Correction.ROOM_TO_REVOKE)
        ? ENROLMENTS_PER_PARTY_MAX
        : KEY_STATEMENTS_PER_PARTY_MAX;
  }

  private boolean isKeyIdInUse(PartyTerms terms, KeyId keyId) {
    return keyRecordsOfParty(enrolmentsByParty, terms.party()).containsKey(keyId)
        || officerRules.hasKey(terms.party(), keyId)
        || terms.keys().anyMatch(each -> each.id().equals(keyId));
  }

  /**
   * Accepts or refuses the revocation of a key. A key that is not yet known can also be revoked,
   * because its enrolment may still be in transit.
   */
  private Ruling decideRevocation(OrderedStatement ordered, KeyBody.Revoke body, PartyTerms terms) {
    if (terms.irrevocableKeys().anyMatch(body.key()::equals)
        || isIrrevocableUnderAgreedTerms(ordered, body.key())) {
      return Refusals.KEY_BY_TERMS.refuse();
    }
    if (exceedsRevocationQuota(ordered, body.key())) {
      return Refusals.KEYS_FULL.refuse();
    }
    return Ruling.grant(
        new Revoked(
            new Revocation(
                ordered.party(),
                body.key(),
                body.reason(),
                ordered.index(),
                ordered.signedAtUs())));
  }

  /**
   * Returns whether the revocation would exceed the party's quota. From rules version 2, a party
   * can always revoke a key that it has or had.
   */
  private boolean exceedsRevocationQuota(OrderedStatement ordered, PublicKey key) {
    boolean isExemptFromQuota =
        ordered.rules().has(Correction.ROOM_TO_REVOKE)
            ? isCurrentOrFormerKey(ordered.party(), key)
            : officerRules.hasKey(ordered.party(), key.id());
    return !isExemptFromQuota
        && countRevocationsAgainstQuota(ordered.party(), ordered.rules())
            >= KEY_STATEMENTS_PER_PARTY_MAX;
  }

  /** Returns how many of a party's revocations count against its quota. */
  private int countRevocationsAgainstQuota(String party, RulesVersion rules) {
    return rules.has(Correction.ROOM_TO_REVOKE)
        ? unknownKeyRevocationCounts.getOrDefault(party, 0)
        : (int)
            keyRecordsOfParty(revocationsByParty, party).keySet().stream()
                .filter(keyId -> !officerRules.hasKey(party, keyId))
                .count();
  }

  @Override
  public int remainingKeyStatementQuota(String party) {
    RulesVersion rules = agreement.rules();
    int enrolments =
        Math.max(keyRecordsOfParty(enrolmentsByParty, party).size(), officerRules.keyCount(party));
    return Math.min(
        enrolmentLimit(rules) - enrolments,
        KEY_STATEMENTS_PER_PARTY_MAX - countRevocationsAgainstQuota(party, rules));
  }

  private boolean isCurrentOrFormerKey(String party, PublicKey key) {
    return keyRecordsOfParty(enrolmentsByParty, party).containsKey(key.id())
        || officerRules.hasKey(party, key.id())
        || isListedInTerms(party, key)
        || agreement.formerTerms().stream().anyMatch(terms -> isListedInTerms(terms, party, key));
  }

  /**
   * Returns a refusal if proposed terms list a revoked key. This check applies from rules version
   * 2. A revoked node or cosigner key that the current terms already list may remain listed, but is
   * not valid.
   */
  public Optional<Ruling.Refused> checkNoRevokedKeys(Terms terms) {
    if (!terms.rulesVersion().orElse(agreement.rules()).has(Correction.REVOKED_FOR_GOOD)) {
      return Optional.empty();
    }
    Stream<Revocation> revokedPartyKeys =
        terms.parties().stream()
            .flatMap(each ->
                keyRecordsOfParty(revocationsByParty, each.party()).values().stream()
                    .filter(revocation ->
                        each.irrevocableKeys().anyMatch(revocation.key()::equals)
                            || (each.keys().anyMatch(revocation.key()::equals)
                                && !isListedInTerms(each.party(), revocation.key()))));
    // Witnesses and observers have no root key, so any party can revoke their keys.
    List<PublicKey> witnessAndObserverKeys =
        Stream.concat(
                terms.witnesses().stream().map(WitnessParty::cosignerKey),
                terms.observers().stream().map(Observer::key))
            .toList();
    Stream<Revocation> revokedWitnessAndObserverKeys =
        revocationsByParty.values().stream()
            .flatMap(each -> each.values().stream())
            .filter(revocation -> witnessAndObserverKeys.contains(revocation.key()));
    return Stream.concat(revokedPartyKeys, revokedWitnessAndObserverKeys)
        .findFirst()
        .map(revocation ->
            Refusals.TERMS_KEY_REVOKED.refuse(
                revocation.key().id(), revocation.party(), revocation.index()));
  }

  private boolean isListedInTerms(String party, PublicKey key) {
    return agreement
        .termsInForce()
        .filter(inForce -> isListedInTerms(inForce.terms(), party, key))
        .isPresent();
  }

  private static boolean isListedInTerms(Terms terms, String party, PublicKey key) {
    return terms
        .party(party)
        .filter(partyTerms -> partyTerms.keys().anyMatch(key::equals))
        .isPresent();
  }

  /** Checks the officer's signature in a statement that is being recorded. */
  public OfficerCheck checkOfficerSignatureOfNewEntry(OrderedStatement ordered) {
    return officerRules.checkSignatureOfNewEntry(ordered);
  }

  /** Updates the parties' keys according to the given effect. */
  public void applyEffect(KeyEffect effect) {
    switch (effect) {
      case Enrolled(Enrolment item) ->
          enrolmentsByParty
              .computeIfAbsent(item.party(), _ -> new LinkedHashMap<>())
              .put(item.key().id(), item);
      case OfficerEnrolled(OfficerKey item) -> officerRules.enrolOfficerKey(item);
      case OfficerSigned signed -> officerRules.recordSignatureUse(signed);
      case Revoked(Revocation item) -> {
        if (!isCurrentOrFormerKey(item.party(), item.key())) {
          int _ = unknownKeyRevocationCounts.merge(item.party(), 1, Integer::sum);
        }
        revocationsByParty
            .computeIfAbsent(item.party(), _ -> new LinkedHashMap<>())
            .put(item.key().id(), item);
      }
    }
  }

  @Override
  public Optional<PublicKey> findValidKey(String party, String node, KeyId keyId) {
    Optional<PublicKey> listedKey =
        agreement.key(party, node).filter(key -> key.id().equals(keyId));
    // Fast path: this runs for every statement, and most lines have no enrolments or revocations.
    if (enrolmentsByParty.isEmpty() && revocationsByParty.isEmpty()) {
      return listedKey;
    }
    if (node.equals(PartyTerms.ROOT_NODE)) {
      // Rules version 1 treats a root key that the terms list as valid even if it was revoked
      // earlier. Later versions do not.
      return listedKey.filter(
          key -> !agreement.rules().has(Correction.REVOKED_FOR_GOOD) || !isRevoked(party, key));
    }
    Optional<PublicKey> key =
        listedKey.isPresent() ? listedKey : findEnrolledKey(party, node, keyId);
    return key.filter(each -> !isRevoked(party, each));
  }

  private Optional<PublicKey> findEnrolledKey(String party, String node, KeyId keyId) {
    return Optional.ofNullable(keyRecordsOfParty(enrolmentsByParty, party).get(keyId))
        .filter(each -> each.node().equals(node) && agreement.key(party, node).isPresent())
        .map(Enrolment::key);
  }

  @Override
  public Optional<Revocation> findRevocation(String party, KeyId keyId) {
    return Optional.ofNullable(keyRecordsOfParty(revocationsByParty, party).get(keyId));
  }

  @Override
  public boolean isRevoked(String party, PublicKey key) {
    return findRevocation(party, key.id())
        .filter(revocation -> revocation.key().equals(key))
        .isPresent();
  }

  @Override
  public List<Enrolment> nodeEnrolments(String party) {
    return List.copyOf(keyRecordsOfParty(enrolmentsByParty, party).values());
  }

  @Override
  public List<Revocation> revocations(String party) {
    return List.copyOf(keyRecordsOfParty(revocationsByParty, party).values());
  }

  @Override
  public List<OfficerKey> officerKeys(String party) {
    return officerRules.officerKeys(party);
  }

  @Override
  public OfficerCheck checkOfficerSignature(OrderedStatement ordered) {
    return officerRules.check(ordered);
  }

  private static <T> Map<KeyId, T> keyRecordsOfParty(
      Map<String, SequencedMap<KeyId, T>> recordsByParty, String party) {
    SequencedMap<KeyId, T> partyKeys = recordsByParty.get(party);
    return partyKeys == null ? Map.of() : partyKeys;
  }
}
