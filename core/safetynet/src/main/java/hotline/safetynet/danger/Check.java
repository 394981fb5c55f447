package hotline.safetynet.danger;

import java.util.List;

/**
 * What one check knows at one update. A check cannot end a danger by leaving it out: {@link
 * Dangers#update} asks it about every danger that it has not found again.
 */
public interface Check {
  /** Returns the dangers that are present, whether they are new or not, the oldest first. */
  List<Finding> findings();

  /** Answers for a danger that has not ended, and that is not among the {@link #findings}. */
  Answer answerFor(Danger danger);
}
