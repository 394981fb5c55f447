package hotline.line.key;

import hotline.line.rule.Effect;
import hotline.record.cbor.CborArray;

/** A change in a party's keys. */
public sealed interface KeyEffect extends Effect {
  /** A key has been enrolled for a party's node. */
  @Tag("key-enrolled")
  record Enrolled(Enrolment enrolment) implements KeyEffect {}

  /** A key has been enrolled for a party's officer. */
  @Tag("officer-enrolled")
  record OfficerEnrolled(OfficerKey officer) implements KeyEffect {}

  /**
   * A statement contained a valid officer's signature. The signature is recorded so that it cannot
   * be replayed.
   *
   * @param use the nonce and time of the signature
   */
  record OfficerSigned(OfficerKey officer, OfficerUse use) implements KeyEffect {
    @Override
    public CborArray encoded() {
      return CborArray.builder()
          .add("officer-signed")
          .add(officer.party())
          .add(officer.officer())
          .add(officer.key().id().bytes())
          .add(use.nonce().bytes())
          .add(use.timeUs())
          .add(use.index())
          .build();
    }
  }

  /** A key has been revoked permanently. */
  @Tag("key-revoked")
  record Revoked(Revocation revocation) implements KeyEffect {}
}
