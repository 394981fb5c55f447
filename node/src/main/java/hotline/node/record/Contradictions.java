package hotline.node.record;

import hotline.line.evidence.accusation.Violation;
import hotline.node.base.Warnings;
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
 * Keeps the proof that a node signed two statements with one number. Only the host sees it: the
 * second one is refused, and reaches nobody else. Thread-safe.
 */
final class Contradictions {
  /** How far back in a chain it looks for the other one: a flood of old numbers costs no more. */
  private static final int STEPS_MAX = 1_000;

  /** The most that one run keeps: each convicts by itself. */
  private static final int KEPT_MAX = 16;

  private final LocalRecord record;
  private final Evidence evidence;
  private final Warnings warnings;
  private int kept;

  Contradictions(LocalRecord record, Evidence evidence, Warnings warnings) {
    this.record = record;
    this.evidence = evidence;
    this.warnings = warnings;
  }

  /** Looks at a statement whose signature holds and which was refused its place in its chain. */
  synchronized void refused(Statement second) {
    if (kept >= KEPT_MAX || second.header().chain().lane() != Lane.ROUTINE) {
      return;
    }
    Statement first = holder(second).orElse(null);
    if (first == null
        || !(ChainRules.compare(first.claim(), second.claim())
            instanceof ChainVerdict.DoubleUsed)) {
      return;
    }
    kept++;
    String party = second.header().chain().party();
    Map<String, byte[]> parts =
        new TreeMap<>(Map.of("first", first.bytes(), "second", second.bytes()));
    Enrolments.addTo(parts, record, party, second.keyId());
    String where =
        evidence.keep(
            Violation.DOUBLE_USED,
            party,
            parts,
            Map.of("first", first.bytes(), "second", second.bytes()));
    warnings.raise(Violation.DOUBLE_USED.word(), Sentence.of("warning.double-used", party, where));
  }

  /** The recorded statement with the same number, from the end of its chain backwards. */
  private Optional<Statement> holder(Statement second) {
    long wanted = second.header().sequence();
    StatementId next =
        record
            .read(state -> state.heads().routine(second.header().chain()).map(RoutineHead::id))
            .orElse(null);
    for (int i = 0; i < STEPS_MAX && next != null; i++) {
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
