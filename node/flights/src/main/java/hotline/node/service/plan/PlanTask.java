package hotline.node.service.plan;

import hotline.api.view.PlanViews.PlanState;
import hotline.text.Sentence;
import java.time.Duration;

/**
 * A long-running operation on a plan, divided into steps so that it can report progress and be
 * stopped.
 */
interface PlanTask {
  /**
   * The progress of a planning task after one of its steps.
   *
   * @param pause how long to wait before the next step
   */
  record Progress(PlanState state, Sentence summary, int done, int total, Duration pause) {
    Progress(PlanState state, Sentence summary, int done, int total) {
      this(state, summary, done, total, Duration.ZERO);
    }
  }

  /**
   * Performs the next step of the task. The task has finished when the returned state is no longer
   * an in-progress state.
   */
  Progress step();
}
