package hotline.node.ledger;

import hotline.record.statement.StatementId;

/**
 * A message that lifts a STOP or DISTRESS and is not yet in the record, as found by the ledger's
 * last review.
 *
 * @param id the id of the lifting message
 * @param stop the id of the message that it lifts
 * @param liftedUs when the STOP or DISTRESS was first lifted
 */
public record UnrecordedLifting(StatementId id, StatementId stop, long liftedUs) {}
