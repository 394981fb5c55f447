package hotline.line.casefile;

import hotline.line.body.FileBody;
import hotline.line.rule.Digested;
import hotline.record.statement.StatementId;
import org.jspecify.annotations.Nullable;

/**
 * A task with a deadline, assigned to a party in an incident or a case.
 *
 * @param done the completion report; null until the assigned party has reported the task as done
 */
public record DueAction(Attribution said, FileBody.Due content, @Nullable Done done)
    implements Digested {
  /** A party's report that it has completed a task. */
  public record Done(Attribution said, String words) {}

  /** Returns the ID of the statement that created the task. */
  public StatementId id() {
    return said.id();
  }

  /** Returns whether the task is still unfinished after its deadline, at the given time. */
  public boolean isOverdue(long atUs) {
    return done == null && content.dueUs() < atUs;
  }
}
