package hotline.node.record;

import hotline.line.Outcome;
import hotline.record.statement.Statement;

/** The result of attempting to add an encoded statement to this node's copy of the record. */
public sealed interface ApplyResult {
  /** The statement became an entry with the given outcome. */
  record Recorded(long index, Statement statement, Outcome outcome) implements ApplyResult {}

  /** The statement was already in the record at the given index. */
  record Duplicate(long index) implements ApplyResult {}

  /** The statement was not admitted: it is not an entry, and its sequence number remains unused. */
  record NotAdmitted(String code, String sentence) implements ApplyResult {}
}
