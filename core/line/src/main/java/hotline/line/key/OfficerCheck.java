package hotline.line.key;

import hotline.line.rule.Refusals;
import hotline.line.rule.Ruling;
import hotline.record.statement.Officer;
import hotline.record.statement.Statement;
import java.util.Optional;

/** The result of checking the officer's signature in a statement. */
public sealed interface OfficerCheck {
  /** The statement has no officer's signature; only the node has signed it. */
  record None() implements OfficerCheck {}

  /** The officer's signature is valid. */
  record Signed(OfficerKey officerKey, OfficerUse use) implements OfficerCheck {}

  /** The officer's signature is invalid. The statement can rely only on the node's signature. */
  record Invalid(Ruling.Refused refusal) implements OfficerCheck {}

  /**
   * Checks everything about an officer's signature except whether it has been used before.
   *
   * @param index the statement's index, or a value beyond the end of the record
   * @param enrolled the enrolment of the key that the signature names
   * @param revoked the revocation of that key
   */
  static OfficerCheck ignoringReplays(
      Statement statement,
      long index,
      Optional<OfficerKey> enrolled,
      Optional<Revocation> revoked) {
    Officer officer = statement.officer().orElse(null);
    if (officer == null) {
      return new None();
    }
    OfficerKey key = enrolled.filter(each -> each.index() < index).orElse(null);
    if (key == null) {
      return new Invalid(
          Refusals.OFFICER_UNKNOWN.refuse(statement.header().chain().party(), officer.keyId()));
    }
    Revocation revocation = precedingRevocation(revoked, index).orElse(null);
    if (revocation != null) {
      return new Invalid(
          Refusals.OFFICER_REVOKED.refuse(officer.keyId(), key.officer(), revocation.index()));
    }
    if (!officer.signedBy(key.key(), statement.act())) {
      return new Invalid(Refusals.OFFICER_SIGNATURE.refuse(key.officer()));
    }
    long ageUs = statement.header().timeUs() - officer.timeUs();
    return ageUs < 0 || ageUs > OfficerRules.SIGNATURE_AGE_MAX_US
        ? new Invalid(Refusals.OFFICER_STALE.refuse(key.officer()))
        : new Signed(key, OfficerUse.of(officer, index));
  }

  private static Optional<Revocation> precedingRevocation(
      Optional<Revocation> revoked, long index) {
    return revoked.filter(each -> each.index() < index);
  }
}
