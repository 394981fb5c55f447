package hotline.api.query;

import hotline.text.Sentence;
import java.util.List;

/** Reports how far the node has got with work that officers wait for. */
public interface ProgressApi {
  /** Returns the tasks that have been running for more than two seconds, oldest first. */
  @Query(value = "/progress", summary = "The progress of work that takes over two seconds")
  List<RunningTask> runningTasks();

  /**
   * Returns whether the node is still rebuilding its conflicts after it has opened the record.
   * Meanwhile, a conflict can be missing, and a pair that is clear can appear as a possible one.
   */
  default boolean isRestoringConflicts() {
    return false;
  }

  enum TaskKind {
    DECLARING,
    COMPARING,
    PLANNING
  }

  /**
   * A task in progress.
   *
   * @param summary what the node is doing and how much is done, as a message for the user
   * @param total the number of items known so far, which can grow
   */
  record RunningTask(TaskKind kind, Sentence summary, int done, int total) {}
}
