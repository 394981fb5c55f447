package hotline.line.casefile;

import hotline.line.rule.Effect;
import hotline.record.statement.StatementId;

/** A change in the motions, tasks or closings of a file. */
public sealed interface FileEffect extends Effect {
  /** A fact, finding, proposal or minutes is put, signed by its party. */
  @Tag("motion")
  record MotionPut(Motion motion) implements FileEffect {}

  /** A party has signed it. */
  @Tag("motion-signed")
  record MotionSigned(StatementId motion, Signature signature) implements FileEffect {}

  /** A motion is agreed, vetoed or retracted. */
  @Tag("motion-ended")
  record MotionEnded(StatementId motion, Motion.End end) implements FileEffect {}

  /** Something is due. */
  @Tag("due")
  record DuePut(DueAction due) implements FileEffect {}

  /** A party holds a file for closed, or wants it open again. */
  @Tag("file-closing")
  record FileClosing(Closing closing) implements FileEffect {}

  /** A task is done. */
  @Tag("due-done")
  record DueDone(StatementId due, DueAction.Done done) implements FileEffect {}
}
