package hotline.node.outbox;

import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.util.Optional;

/**
 * What the node's own verified record says about a statement in the outbox. It is the only evidence
 * on which a statement may leave the outbox, because the host's refusals are not signed.
 */
@FunctionalInterface
public interface VerifiedRecord {
  /** The reason, established from the verified record, why a statement can never be recorded. */
  record FinalRefusal(String code, Sentence sentence) {}

  boolean contains(StatementId id);

  /** Returns why the statement can never be recorded, or empty if it still may be. */
  default Optional<FinalRefusal> findFinalRefusal(Statement statement) {
    return Optional.empty();
  }

  /** Returns whether an earlier statement of the statement's chain is missing from the record. */
  default boolean lacksPredecessorOf(Statement statement) {
    return false;
  }
}
