package hotline.line.casefile;

import hotline.line.rule.Effect;
import hotline.record.statement.StatementId;

/** A change in the motions, tasks or closings of a file. */
public sealed interface FileEffect extends Effect {
  /** A party has submitted and signed a motion: a fact, a finding, a proposal or minutes. */
  @Tag("motion")
  record MotionPut(Motion motion) implements FileEffect {}

  /** A party has signed a motion. */
  @Tag("motion-signed")
  record MotionSigned(StatementId motion, Signature signature) implements FileEffect {}

  /** A motion is agreed, vetoed or retracted. */
  @Tag("motion-ended")
  record MotionEnded(StatementId motion, Motion.End end) implements FileEffect {}

  /** A task with a deadline has been created. */
  @Tag("due")
  record DuePut(DueAction due) implements FileEffect {}

  /** A party has closed or reopened a file. */
  @Tag("file-closing")
  record FileClosing(Closing closing) implements FileEffect {}

  /** A task is done. */
  @Tag("due-done")
  record DueDone(StatementId due, DueAction.Done done) implements FileEffect {}
}
