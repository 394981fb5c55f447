package hotline.node.ledger;

import hotline.record.statement.StatementId;

/**
 * A message that is not recorded yet, and that the ledger's last review found to lift a STOP or
 * DISTRESS.
 *
 * @param id the id of the lifting message
 * @param stop the id of the message that it lifts
 * @param liftedUs when that message was first lifted
 */
public record UnrecordedLifting(StatementId id, StatementId stop, long liftedUs) {}
