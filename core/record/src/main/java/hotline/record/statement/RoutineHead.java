package hotline.record.statement;

import org.jspecify.annotations.Nullable;

/**
 * The most recently ordered statement of a routine chain, against which the next one is checked.
 *
 * @param sequence the sequence number of the last statement
 * @param id the ID of the statement that was ordered with that number
 * @param link the ID that the next statement must give as its predecessor: that of the last
 *     statement, or of the statement that it withdrew
 * @param before the predecessor of the last statement; null at sequence number 0
 * @param timeUs when the last statement was signed; the next must not be earlier
 */
public record RoutineHead(
    long sequence, StatementId id, StatementId link, @Nullable StatementId before, long timeUs) {
  /** Returns the head of the chain once the given statement has been ordered. */
  static RoutineHead afterStatement(Claim claim) {
    Header header = claim.header();
    StatementId withdraws = claim.withdraws();
    return new RoutineHead(
        header.sequence(),
        claim.id(),
        withdraws == null ? claim.id() : withdraws,
        header.previous(),
        header.timeUs());
  }

  /** Returns whether the last statement is a WITHDRAW. */
  boolean isWithdrawal() {
    return !link.equals(id);
  }
}
