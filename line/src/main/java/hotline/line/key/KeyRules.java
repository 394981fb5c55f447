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
 * The rules by which a party enrols and revokes keys on top of those listed in the terms, and the
 * resulting state. This class is not thread-safe.
 */
public final class KeyRules implements KeyBook {
  /**
   * The maximum number of keys that a party may revoke without ever having had them. Under rules
   * version 1, it is instead the limit for each of node keys, officer keys, and revocations other
   * than of officer keys.
   */
  public static final int KEYS_MAX = 1_024;

  /**
   * The maximum number of enrolments from rules version 2. It allows a new key each month for 15
   * nodes for 11 years.
   */
  static final int ENROLLED_MAX = 2 * KEYS_MAX;

  private final Agreement agreement;

  /** The enrolments by party and key id. Ids are unique within a party, to avoid ambiguity. */
  private final Map<String, SequencedMap<KeyId, Enrolment>> enrolled = new TreeMap<>();

  private final Map<String, SequencedMap<KeyId, Revocation>> revoked = new TreeMap<>();

  /** For each party, the number of keys that it revoked without having had them. */
  private final Map<String, Integer> revokedUnknown = new TreeMap<>();

  private final OfficerRules officers = new OfficerRules(this);

  public KeyRules(Agreement agreement) {
    this.agreement = agreement;
  }

  /** Decides whether to accept a statement. Terms must be in force. */
  public Ruling decide(OrderedStatement ordered, KeyBody body) {
    if (!ordered.byRoot()) {
      return Refusals.KEYS_BY_ROOT.refuse(ordered.party());
    }
    PartyTerms terms =
        agreement
            .inForce()
            .map(TermsInForce::terms)
            .flatMap(now -> now.party(ordered.party()))
            .orElseThrow();
    Revocation revocation = keysOf(revoked, ordered.party()).get(body.key().id());
    if (revocation != null) {
      return Refusals.KEY_SPENT.refuse(body.key().id(), revocation.index());
    }
    return switch (body) {
      case KeyBody.Enrol enrol -> enrol(ordered, enrol, terms);
      case KeyBody.EnrolOfficer enrol -> enrol(ordered, enrol, terms);
      case KeyBody.Revoke revoke -> revoke(ordered, revoke, terms);
    };
  }

  private Ruling enrol(OrderedStatement ordered, KeyBody.Enrol body, PartyTerms terms) {
    if (terms.key(body.node()).isEmpty()) {
      return Refusals.NODE_UNKNOWN.refuse(
          body.node(),
          String.join(", ", terms.nodes().stream().map(PartyTerms.NodeKey::node).toList()));
    }
    KeyId kid = body.key().id();
    if (isKnown(terms, kid)) {
      return Refusals.KEY_KNOWN.refuse(kid);
    }
    if (keysOf(enrolled, ordered.party()).size() >= enrolledMax(ordered.rules())) {
      return Refusals.KEYS_FULL.refuse();
    }
    return Ruling.grant(
        new Enrolled(
            new Enrolment(
                ordered.party(), body.node(), body.key(), ordered.index(), ordered.timeUs())));
  }

  private Ruling enrol(OrderedStatement ordered, KeyBody.EnrolOfficer body, PartyTerms terms) {
    KeyId kid = body.key().id();
    if (isKnown(terms, kid)) {
      return Refusals.KEY_KNOWN.refuse(kid);
    }
    if (officers.size(ordered.party()) >= enrolledMax(ordered.rules())) {
      return Refusals.KEYS_FULL.refuse();
    }
    return Ruling.grant(
        new OfficerEnrolled(
            new OfficerKey(
                ordered.party(), body.officer(), body.key(), ordered.index(), ordered.timeUs())));
  }

  /**
   * Returns whether the key can change only through terms and is listed in agreed terms. Revoking
   * it would let one party undo those terms.
   */
  private boolean isInAgreedTerms(OrderedStatement ordered, PublicKey key) {
    return ordered.rules().has(Correction.REVOKED_FOR_GOOD)
        && agreement.proposals().stream()
            .filter(Proposal::isAgreed)
            .flatMap(each -> each.terms().party(ordered.party()).stream())
            .flatMap(PartyTerms::irrevocableKeys)
            .anyMatch(key::equals);
  }

  private static int enrolledMax(RulesVersion rules) {
    return rules.has(Correction.ROOM_TO_REVOKE) ? ENROLLED_MAX : KEYS_MAX;
  }

  private boolean isKnown(PartyTerms terms, KeyId kid) {
    return keysOf(enrolled, terms.party()).containsKey(kid)
        || officers.has(terms.party(), kid)
        || terms.keys().anyMatch(each -> each.id().equals(kid));
  }

  /**
   * Decides on a revocation. An unknown key can be revoked too, because its enrolment may still be
   * in transit.
   */
  private Ruling revoke(OrderedStatement ordered, KeyBody.Revoke body, PartyTerms terms) {
    if (terms.irrevocableKeys().anyMatch(body.key()::equals)
        || isInAgreedTerms(ordered, body.key())) {
      return Refusals.KEY_BY_TERMS.refuse();
    }
    if (isRevocationFull(ordered, body.key())) {
      return Refusals.KEYS_FULL.refuse();
    }
    return Ruling.grant(
        new Revoked(
            new Revocation(
                ordered.party(), body.key(), body.reason(), ordered.index(), ordered.timeUs())));
  }

  /**
   * Returns whether the revocation would exceed the party's quota. From rules version 2, a party
   * can always revoke a key that it has or had.
   */
  private boolean isRevocationFull(OrderedStatement ordered, PublicKey key) {
    boolean hasRoom =
        ordered.rules().has(Correction.ROOM_TO_REVOKE)
            ? isOwn(ordered.party(), key)
            : officers.has(ordered.party(), key.id());
    return !hasRoom && countRevocationsAgainstQuota(ordered.party(), ordered.rules()) >= KEYS_MAX;
  }

  /** Returns how many of a party's revocations count against its quota. */
  private int countRevocationsAgainstQuota(String party, RulesVersion rules) {
    return rules.has(Correction.ROOM_TO_REVOKE)
        ? revokedUnknown.getOrDefault(party, 0)
        : (int)
            keysOf(revoked, party).keySet().stream()
                .filter(kid -> !officers.has(party, kid))
                .count();
  }

  @Override
  public int keysLeft(String party) {
    RulesVersion rules = agreement.rules();
    int enrolments = Math.max(keysOf(enrolled, party).size(), officers.size(party));
    return Math.min(
        enrolledMax(rules) - enrolments, KEYS_MAX - countRevocationsAgainstQuota(party, rules));
  }

  private boolean isOwn(String party, PublicKey key) {
    return keysOf(enrolled, party).containsKey(key.id())
        || officers.has(party, key.id())
        || isListedInTerms(party, key)
        || agreement.earlier().stream().anyMatch(terms -> isListedInTerms(terms, party, key));
  }

  /**
   * Returns a refusal if the terms list a revoked key, from rules version 2. A revoked node or
   * cosigner key that is already in the terms in force may remain listed, but is not valid.
   */
  public Optional<Ruling.Refused> checkNoRevokedKeys(Terms terms) {
    if (!terms.rules().orElse(agreement.rules()).has(Correction.REVOKED_FOR_GOOD)) {
      return Optional.empty();
    }
    Stream<Revocation> ofParties =
        terms.parties().stream()
            .flatMap(each ->
                keysOf(revoked, each.party()).values().stream()
                    .filter(revocation ->
                        each.irrevocableKeys().anyMatch(revocation.key()::equals)
                            || (each.keys().anyMatch(revocation.key()::equals)
                                && !isListedInTerms(each.party(), revocation.key()))));
    // Witnesses and observers have no root key, so any party can revoke their keys.
    List<PublicKey> others =
        Stream.concat(
                terms.witnesses().stream().map(WitnessParty::cosignerKey),
                terms.observers().stream().map(Observer::key))
            .toList();
    Stream<Revocation> ofOthers =
        revoked.values().stream()
            .flatMap(each -> each.values().stream())
            .filter(revocation -> others.contains(revocation.key()));
    return Stream.concat(ofParties, ofOthers)
        .findFirst()
        .map(revocation ->
            Refusals.TERMS_KEY_REVOKED.refuse(
                revocation.key().id(), revocation.party(), revocation.index()));
  }

  private boolean isListedInTerms(String party, PublicKey key) {
    return agreement.inForce().filter(now -> isListedInTerms(now.terms(), party, key)).isPresent();
  }

  private static boolean isListedInTerms(Terms terms, String party, PublicKey key) {
    return terms.party(party).filter(own -> own.keys().anyMatch(key::equals)).isPresent();
  }

  /** Checks the officer's signature in a statement that is being recorded. */
  public OfficerCheck checkOfficerOnRecording(OrderedStatement ordered) {
    return officers.checkOnRecording(ordered);
  }

  /** Applies an effect. */
  public void on(KeyEffect effect) {
    switch (effect) {
      case Enrolled(Enrolment item) ->
          enrolled
              .computeIfAbsent(item.party(), _ -> new LinkedHashMap<>())
              .put(item.key().id(), item);
      case OfficerEnrolled(OfficerKey item) -> officers.enrol(item);
      case OfficerSigned signed -> officers.use(signed);
      case Revoked(Revocation item) -> {
        if (!isOwn(item.party(), item.key())) {
          int _ = revokedUnknown.merge(item.party(), 1, Integer::sum);
        }
        revoked
            .computeIfAbsent(item.party(), _ -> new LinkedHashMap<>())
            .put(item.key().id(), item);
      }
    }
  }

  @Override
  public Optional<PublicKey> key(String party, String node, KeyId kid) {
    Optional<PublicKey> named = agreement.key(party, node).filter(key -> key.id().equals(kid));
    // Fast path: this runs for every statement, and most lines have no enrolments or revocations.
    if (enrolled.isEmpty() && revoked.isEmpty()) {
      return named;
    }
    if (node.equals(PartyTerms.ROOT_NODE)) {
      // Under rules version 1, terms can list a revoked key as a root key, and it is then valid.
      return named.filter(
          key -> !agreement.rules().has(Correction.REVOKED_FOR_GOOD) || !isRevoked(party, key));
    }
    Optional<PublicKey> key = named.isPresent() ? named : enrolled(party, node, kid);
    return key.filter(each -> !isRevoked(party, each));
  }

  private Optional<PublicKey> enrolled(String party, String node, KeyId kid) {
    return Optional.ofNullable(keysOf(enrolled, party).get(kid))
        .filter(each -> each.node().equals(node) && agreement.key(party, node).isPresent())
        .map(Enrolment::key);
  }

  @Override
  public Optional<Revocation> revoked(String party, KeyId kid) {
    return Optional.ofNullable(keysOf(revoked, party).get(kid));
  }

  @Override
  public boolean isRevoked(String party, PublicKey key) {
    return revoked(party, key.id()).filter(revocation -> revocation.key().equals(key)).isPresent();
  }

  @Override
  public List<Enrolment> enrolled(String party) {
    return List.copyOf(keysOf(enrolled, party).values());
  }

  @Override
  public List<Revocation> revoked(String party) {
    return List.copyOf(keysOf(revoked, party).values());
  }

  @Override
  public List<OfficerKey> officers(String party) {
    return officers.all(party);
  }

  @Override
  public OfficerCheck officer(OrderedStatement ordered) {
    return officers.check(ordered);
  }

  private static <T> Map<KeyId, T> keysOf(
      Map<String, SequencedMap<KeyId, T>> byParty, String party) {
    SequencedMap<KeyId, T> partyKeys = byParty.get(party);
    return partyKeys == null ? Map.of() : partyKeys;
  }
}
