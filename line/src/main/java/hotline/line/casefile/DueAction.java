package hotline.line.casefile;

import hotline.line.body.FileBody;
import hotline.line.rule.Digested;
import hotline.record.statement.StatementId;
import org.jspecify.annotations.Nullable;

/**
 * Something that is due.
 *
 * @param done null until the party for which it is has said so
 */
public record DueAction(Attribution said, FileBody.Due content, @Nullable Done done)
    implements Digested {
  /** The report that the task is done. */
  public record Done(Attribution said, String words) {}

  /** The id of the statement that made it. */
  public StatementId id() {
    return said.id();
  }

  /** Whether it is not done at a time. */
  public boolean isOverdue(long atUs) {
    return done == null && content.dueUs() < atUs;
  }
}
