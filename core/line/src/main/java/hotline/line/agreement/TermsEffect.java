package hotline.line.agreement;

import hotline.line.rule.Effect;
import hotline.line.terms.Terms;
import hotline.record.merkle.Hash;
import java.util.Optional;

/** A change in the terms or proposals. */
public sealed interface TermsEffect extends Effect {
  /** The effect of proposing terms. The proposal counts as the proposer's signature. */
  @Tag("terms-proposed")
  record Proposed(
      Hash hash, @Omitted Terms terms, String party, long index, Optional<Long> lapsesUs)
      implements TermsEffect {}

  /** The effect of a party signing a proposal of terms. */
  @Tag("terms-signed")
  record Signed(Hash hash, String party) implements TermsEffect {}

  /**
   * The effect of the last required signature on terms that have an effective time. The terms come
   * into force only when that time has been reached.
   */
  @Tag("terms-agreed")
  record Agreed(Hash hash, String by, long index) implements TermsEffect {}

  /**
   * A party has stated with TERMS-BEGIN that the effective time of agreed terms has been reached.
   * More parties must do so before the terms come into force.
   */
  @Tag("terms-begin-said")
  record BeginSaid(Hash hash, String party) implements TermsEffect {}

  /** A proposal has ended without coming into force, for example through a veto. */
  @Tag("terms-ended")
  record Ended(Hash hash, ProposalEnd end) implements TermsEffect {}

  /**
   * Proposed terms have come into force, because all parties have signed them and their effective
   * time, if any, has been reached. All other pending proposals end.
   */
  @Tag("terms-in-force")
  record InForce(Hash hash, @Omitted Terms terms, long index, String by, long sinceUs)
      implements TermsEffect {}

  /** A party has announced that its program supports the rules up to the given version. */
  record RulesKnown(String party, int version) implements TermsEffect {
    /**
     * Returns false, so that this effect is left out of the outcome's digest. All programs must
     * compute the same digest, and programs that support only rules version 1 never produce this
     * effect.
     */
    @Override
    public boolean isInDigest() {
      return false;
    }
  }
}
