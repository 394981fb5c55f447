package hotline.line.agreement;

import hotline.line.rule.Digested;
import hotline.line.rule.OrderedStatement;
import hotline.record.statement.StatementId;

/**
 * Describes how a proposal of terms ended without coming into force.
 *
 * @param by the party whose statement ended the proposal
 * @param scope the part of the terms that a veto concerns; may be empty
 * @param reason the reason that the party gave; may be empty
 * @param statement the id of the statement that ended the proposal
 */
public record ProposalEnd(
    Ending ending,
    String by,
    String scope,
    String reason,
    StatementId statement,
    long timeUs,
    long index)
    implements Digested {
  /** The reasons for which a proposal can end. */
  public enum Ending {
    /** A party vetoed the proposal. */
    REFUSED,
    WITHDRAWN,
    /**
     * The proposer proposed other terms, or all parties agreed on other terms with a future
     * effective time.
     */
    REPLACED,
    /**
     * The deadline for signing the proposal passed. The expiry is recorded only when a party
     * proposes the same terms again.
     */
    LAPSED,
    /** Other terms came into force while the proposal was pending. */
    OVERTAKEN
  }

  static ProposalEnd of(Ending ending, OrderedStatement ordered) {
    return of(ending, ordered, "", "");
  }

  static ProposalEnd of(Ending ending, OrderedStatement ordered, String scope, String reason) {
    return new ProposalEnd(
        ending,
        ordered.party(),
        scope,
        reason,
        ordered.id(),
        ordered.signedAtUs(),
        ordered.index());
  }
}
