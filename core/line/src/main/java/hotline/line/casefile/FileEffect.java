package hotline.line.casefile;

import hotline.line.rule.Effect;
import hotline.record.statement.StatementId;

/**
 * An effect that changes an incident or a case by adding or updating a motion or a task, or by
 * closing or reopening the incident or case.
 */
public sealed interface FileEffect extends Effect {
  /** A party has submitted and signed a motion: a fact, a finding, a proposal or minutes. */
  @Tag("motion")
  record MotionPut(Motion motion) implements FileEffect {}

  /** A party has signed a motion. */
  @Tag("motion-signed")
  record MotionSigned(StatementId motion, Signature signature) implements FileEffect {}

  /** A motion has been agreed, vetoed or retracted. */
  @Tag("motion-ended")
  record MotionEnded(StatementId motion, Motion.End end) implements FileEffect {}

  /** A task with a deadline has been created. */
  @Tag("due")
  record DuePut(DueAction due) implements FileEffect {}

  /** A party has closed or reopened an incident or a case. */
  @Tag("file-closing")
  record FileClosing(Closing closing) implements FileEffect {}

  /** The responsible party has reported a task as done. */
  @Tag("due-done")
  record DueDone(StatementId due, DueAction.Done done) implements FileEffect {}
}
