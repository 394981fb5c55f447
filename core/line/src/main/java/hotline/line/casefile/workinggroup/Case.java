package hotline.line.casefile.workinggroup;

import hotline.line.body.WorkingGroupBody;
import hotline.line.casefile.Attribution;
import hotline.line.rule.Digested;
import hotline.record.statement.StatementId;

/** A working group case, as described by the statement that opened it. */
public record Case(Attribution said, WorkingGroupBody.Open content) implements Digested {
  /** Returns the ID of the statement that opened the case. */
  public StatementId id() {
    return said.id();
  }
}
