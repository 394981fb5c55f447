package hotline.node.record;

import hotline.line.Outcome;
import hotline.record.statement.Statement;

/** The result of applying bytes to the record. */
public sealed interface ApplyResult {
  /** An entry, with its outcome. */
  record Recorded(long index, Statement statement, Outcome outcome) implements ApplyResult {}

  /** In the record already, at this index. */
  record Duplicate(long index) implements ApplyResult {}

  /** No entry; nothing is used up. */
  record NotAdmitted(String code, String sentence) implements ApplyResult {}
}
