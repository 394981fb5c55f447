package hotline.node.record.host;

import hotline.api.alarm.WarningKind;
import hotline.line.evidence.accusation.Violation;
import hotline.node.base.Warnings;
import hotline.node.record.EvidenceStore;
import hotline.node.record.LocalRecord;
import hotline.node.record.keys.Enrolments;
import hotline.record.statement.ChainRules;
import hotline.record.statement.ChainVerdict;
import hotline.record.statement.Lane;
import hotline.record.statement.RoutineHead;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Stores evidence that a node signed two statements with the same sequence number. Only the host
 * can detect this, because it refuses the second statement and no other node sees it. This class is
 * thread-safe.
 */
final class SequenceReuseDetector {
  /**
   * The maximum number of statements of a chain that are searched for an earlier use of a sequence
   * number. It bounds the cost of a flood of refused statements.
   */
  private static final int CHAIN_SEARCH_DEPTH_MAX = 1_000;

  /**
   * The maximum number of reused sequence numbers that are stored as evidence between two restarts.
   * One is sufficient proof. Another is stored whenever the offence is repeated after a person has
   * closed the warning.
   */
  private static final int STORED_PROOFS_MAX = 16;

  private final LocalRecord record;
  private final EvidenceStore evidence;
  private final Warnings warnings;
  private int storedProofCount;

  SequenceReuseDetector(LocalRecord record, EvidenceStore evidence, Warnings warnings) {
    this.record = record;
    this.evidence = evidence;
    this.warnings = warnings;
  }

  /**
   * Examines a validly signed statement that was refused because its sequence number is in use. If
   * it contradicts the recorded statement with that number, stores both as evidence and raises a
   * warning.
   */
  synchronized void onSequenceReuseRefused(Statement refusedStatement) {
    if ((storedProofCount >= STORED_PROOFS_MAX && isWarningActive())
        || refusedStatement.header().chain().lane() != Lane.ROUTINE) {
      return;
    }
    Statement recordedStatement = findRecordedWithSameSequence(refusedStatement).orElse(null);
    if (recordedStatement == null
        || !(ChainRules.compare(recordedStatement.claim(), refusedStatement.claim())
            instanceof ChainVerdict.DoubleUsed)) {
      return;
    }
    storedProofCount++;
    String party = refusedStatement.header().chain().party();
    Map<String, byte[]> parts =
        new TreeMap<>(
            Map.of("first", recordedStatement.bytes(), "second", refusedStatement.bytes()));
    Enrolments.addEnrolmentPart(parts, record, party, refusedStatement.keyId());
    String location =
        evidence.storeAccusation(
            Violation.DOUBLE_USED,
            party,
            parts,
            Map.of("first", recordedStatement.bytes(), "second", refusedStatement.bytes()));
    warnings.raise(WarningKind.DOUBLE_USED, Sentence.of("warning.double-used", party, location));
  }

  private boolean isWarningActive() {
    return warnings.isActive(WarningKind.DOUBLE_USED);
  }

  /**
   * Finds the recorded statement with the same sequence number, searching back from the chain's
   * head.
   */
  private Optional<Statement> findRecordedWithSameSequence(Statement refusedStatement) {
    long wanted = refusedStatement.header().sequence();
    StatementId next =
        record
            .read(state ->
                state.heads().routine(refusedStatement.header().chain()).map(RoutineHead::id))
            .orElse(null);
    for (int i = 0; i < CHAIN_SEARCH_DEPTH_MAX && next != null; i++) {
      var index = record.indexOf(next);
      Statement found = index.isEmpty() ? null : record.statement(index.getAsLong()).orElse(null);
      if (found == null || found.header().sequence() <= wanted) {
        return Optional.ofNullable(found).filter(each -> each.header().sequence() == wanted);
      }
      next = found.header().previous();
    }
    return Optional.empty();
  }
}
