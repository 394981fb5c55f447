package hotline.line.key;

import hotline.line.key.KeyEffect.OfficerSigned;
import hotline.line.rule.OrderedStatement;
import hotline.line.rule.Refusals;
import hotline.record.signature.KeyId;
import hotline.record.statement.Officer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

/**
 * Stores the officers' keys, verifies their signatures and rejects replayed signatures. For each
 * key, only the nonces of the most recent signatures are retained. A signature that is too old to
 * be checked against those nonces is therefore also refused.
 */
final class OfficerRules {
  /**
   * The maximum time, in microseconds, between an officer's signature on a statement and the node's
   * signature on it.
   */
  static final long SIGNATURE_AGE_MAX_US = 600_000_000;

  private final KeyRegistry keys;
  private final Map<String, SequencedMap<KeyId, OfficerKey>> officerKeysByParty = new TreeMap<>();
  private final Map<String, Map<KeyId, RecentOfficerSignatures>> recentSignaturesByPartyAndKey =
      new TreeMap<>();

  OfficerRules(KeyRegistry keys) {
    this.keys = keys;
  }

  /**
   * Checks the officer's signature in a statement against the enrolments and revocations that
   * precede the statement in the record.
   */
  OfficerCheck check(OrderedStatement ordered) {
    Officer officer = ordered.statement().officer().orElse(null);
    if (officer == null) {
      return new OfficerCheck.None();
    }
    KeyId keyId = officer.keyId();
    OfficerCheck check =
        OfficerCheck.ignoringReplays(
            ordered.statement(),
            ordered.index(),
            Optional.ofNullable(officerKeysById(ordered.party()).get(keyId)),
            keys.findRevocation(ordered.party(), keyId));
    if (!(check instanceof OfficerCheck.Signed(OfficerKey key, OfficerUse use))) {
      return check;
    }
    RecentOfficerSignatures recentSignatures =
        recentSignaturesByPartyAndKey.getOrDefault(ordered.party(), Map.of()).get(keyId);
    return recentSignatures != null
            && recentSignatures.findEntryIndexByNonce(use.nonce()).orElse(ordered.index())
                != ordered.index()
        ? invalidSignatureResult(Refusals.OFFICER_REPLAYED, key.officer())
        : check;
  }

  /**
   * Checks the officer's signature in a statement that is being recorded. In addition to the checks
   * of {@link #check}, rejects a signature that is older than the remembered nonces, because it
   * could be an undetectable replay.
   */
  OfficerCheck checkSignatureOfNewEntry(OrderedStatement ordered) {
    OfficerCheck check = check(ordered);
    if (check instanceof OfficerCheck.Signed(OfficerKey officerKey, OfficerUse use)) {
      RecentOfficerSignatures recentSignatures =
          recentSignaturesByPartyAndKey
              .getOrDefault(officerKey.party(), Map.of())
              .get(officerKey.key().id());
      if (recentSignatures != null
          && recentSignatures.mayHaveEvictedSignatureMadeAt(use.timeUs())) {
        return invalidSignatureResult(Refusals.OFFICER_REPLAYED, officerKey.officer());
      }
    }
    return check;
  }

  private static OfficerCheck invalidSignatureResult(Refusals refusal, Object... details) {
    return new OfficerCheck.Invalid(refusal.refuse(details));
  }

  void enrolOfficerKey(OfficerKey officerKey) {
    officerKeysByParty
        .computeIfAbsent(officerKey.party(), _ -> new LinkedHashMap<>())
        .put(officerKey.key().id(), officerKey);
  }

  void recordSignatureUse(OfficerSigned signed) {
    recentSignaturesByPartyAndKey
        .computeIfAbsent(signed.officer().party(), _ -> new HashMap<>())
        .computeIfAbsent(signed.officer().key().id(), _ -> new RecentOfficerSignatures())
        .add(signed.use());
  }

  List<OfficerKey> officerKeys(String party) {
    return List.copyOf(officerKeysById(party).values());
  }

  boolean hasKey(String party, KeyId keyId) {
    return officerKeysById(party).containsKey(keyId);
  }

  int keyCount(String party) {
    return officerKeysById(party).size();
  }

  private Map<KeyId, OfficerKey> officerKeysById(String party) {
    SequencedMap<KeyId, OfficerKey> partyKeys = officerKeysByParty.get(party);
    return partyKeys == null ? Map.of() : partyKeys;
  }
}
