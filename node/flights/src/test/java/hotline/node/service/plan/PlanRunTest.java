package hotline.node.service.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.view.PlanViews.PlanState;
import hotline.node.service.plan.PlanTask.Progress;
import hotline.testkit.Await;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Tests that the end of a step cannot be separated from the handling of its result. */
class PlanRunTest {
  private static final Progress SEARCHING = new Progress(PlanState.PLANNING, Sentence.EMPTY, 0, 1);
  private static final Progress READY = new Progress(PlanState.READY, Sentence.EMPTY, 1, 1);

  private final PlanRun run = PlanRun.interrupted("P-1", Instant.EPOCH, false, ProposedPlan.EMPTY);
  private final List<Progress> results = new CopyOnWriteArrayList<>();
  private final Object lock = new Object();

  @Test
  void requestCannotFindThePlanReadyBeforeItsSearchHasBeenClearedAway() throws Exception {
    run.setProgress(SEARCHING);
    AtomicBoolean hasStepped = new AtomicBoolean();
    PlanTask search =
        () -> {
          hasStepped.set(true);
          return READY;
        };
    Thread planner = new Thread(() -> run.runTaskStep(search, lock, results::add));
    synchronized (lock) {
      planner.start();
      Await.atMost(Duration.ofSeconds(60))
          .until(
              () -> hasStepped.get() && planner.getState() != Thread.State.RUNNABLE,
              "the step has ended");
      assertThat(run.progress()).isEqualTo(SEARCHING);
      assertThat(results).isEmpty();
    }
    planner.join();
    assertThat(run.progress()).isEqualTo(READY);
    assertThat(results).containsExactly(READY);
  }

  @Test
  void stepThatThrowsIsReportedAsFailed() {
    PlanTask broken =
        () -> {
          throw new IllegalStateException("broken");
        };
    assertThatThrownBy(() -> run.runTaskStep(broken, lock, results::add)).hasMessage("broken");
    assertThat(results).extracting(Progress::state).containsExactly(PlanState.FAILED);
  }
}
