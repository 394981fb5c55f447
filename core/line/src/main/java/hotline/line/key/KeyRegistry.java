package hotline.line.key;

import hotline.line.rule.OrderedStatement;
import hotline.record.signature.KeyId;
import hotline.record.signature.PublicKey;
import java.util.List;
import java.util.Optional;

/** Read-only view of the parties' keys. */
public interface KeyRegistry {
  /**
   * Returns the key with the given id if it is valid for the party's node or root. A key is valid
   * if it is enrolled or listed in the terms in force, and has not been revoked. Before the first
   * terms, root keys come from the genesis.
   */
  Optional<PublicKey> findValidKey(String party, String node, KeyId keyId);

  /** Returns the revocation of a party's key, if there is one. */
  Optional<Revocation> findRevocation(String party, KeyId keyId);

  /**
   * Returns whether the party has revoked the given key. The whole key is compared, not only its
   * id.
   */
  boolean isRevoked(String party, PublicKey key);

  /** Returns the node keys that a party has enrolled, including revoked ones, oldest first. */
  List<Enrolment> nodeEnrolments(String party);

  /** Returns the officer keys that a party has enrolled, including revoked ones, oldest first. */
  List<OfficerKey> officerKeys(String party);

  /**
   * Checks the officer's signature in a statement against the keys that were valid at the
   * statement's index, so a later revocation has no effect. For a statement that is not yet
   * recorded, the index is the size of the record.
   */
  OfficerCheck checkOfficerSignature(OrderedStatement ordered);

  /**
   * Returns how many more key enrolments or revocations a party can be sure to have accepted. This
   * is the smallest of its three remaining quotas: for enrolling node keys, for enrolling officer
   * keys, and for revoking keys that the record does not show as belonging to it.
   */
  int remainingKeyStatementQuota(String party);

  /** Returns the party's revocations, oldest first. */
  List<Revocation> revocations(String party);
}
