package hotline.node.service.plan;

import hotline.api.view.PlanViews;
import hotline.api.view.PlanViews.PlanState;
import hotline.line.base.NoticeRef;
import hotline.node.service.plan.PlanTask.Progress;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds the state of one conflict resolution plan, from the search for moves until they are
 * applied. Any thread may read it.
 */
final class PlanRun {
  final String id;
  final boolean useDoubledLimits;

  /** The notice versions whose moves have been applied. */
  final Set<NoticeRef> movedFlights = ConcurrentHashMap.newKeySet();

  final Instant startedAt;

  /** Whether the plan was restored after a restart, and has not been applied since. */
  volatile boolean isInterrupted;

  /** The moves that the officer did not choose when the plan was last applied. */
  private volatile List<String> leftOut = List.of();

  /** The flights that the search did not move, because they were left out of earlier plans. */
  private final Set<NoticeRef> held;

  private final Supplier<ProposedPlan> proposal;
  private volatile Progress progress;

  PlanRun(String id, Instant startedAt, boolean useDoubledLimits, PlanSearch search) {
    this(id, startedAt, useDoubledLimits, search.held(), search::proposal, search.progress());
  }

  private PlanRun(
      String id,
      Instant startedAt,
      boolean useDoubledLimits,
      Set<NoticeRef> held,
      Supplier<ProposedPlan> proposal,
      Progress progress) {
    this.held = held;
    this.id = id;
    this.startedAt = startedAt;
    this.useDoubledLimits = useDoubledLimits;
    this.proposal = proposal;
    this.progress = progress;
  }

  /** Returns a plan that was being applied when the node stopped. */
  static PlanRun interrupted(
      String id, Instant startedAt, boolean useDoubledLimits, ProposedPlan proposal) {
    var progress =
        new Progress(PlanState.READY, Sentence.of("plan.interrupted"), 0, proposal.moves().size());
    PlanRun run = new PlanRun(id, startedAt, useDoubledLimits, Set.of(), () -> proposal, progress);
    run.isInterrupted = true;
    return run;
  }

  ProposedPlan proposal() {
    return proposal.get();
  }

  /** Notes which moves are about to be applied, so that the others are not offered as chosen. */
  void choose(List<ProposedPlan.Move> chosen) {
    leftOut =
        proposal().moves().stream()
            .filter(each -> !chosen.contains(each) && !movedFlights.contains(each.flight()))
            .map(each -> each.view().entity())
            .toList();
  }

  /**
   * Returns the flights that the next plan must not move. They are named by their versions, so an
   * amendment releases a flight.
   */
  Set<NoticeRef> flightsToHold() {
    return Stream.concat(
            held.stream(),
            proposal().moves().stream()
                .filter(each -> leftOut.contains(each.view().entity()))
                .map(ProposedPlan.Move::flight))
        .collect(Collectors.toSet());
  }

  Progress progress() {
    return progress;
  }

  void setProgress(Progress nextProgress) {
    progress = nextProgress;
  }

  /**
   * Performs the next step of a task, and stores its progress. If the step throws an exception, the
   * plan is marked as failed, so that no client keeps waiting for it.
   *
   * <p>The progress is stored and passed to {@code onFinished} under one acquisition of {@code
   * lock}. A request that holds the lock and finds the plan ready therefore cannot start a task
   * before the previous one has been cleared away.
   */
  Progress runTaskStep(PlanTask task, Object lock, Consumer<Progress> onFinished) {
    Progress nextProgress = new Progress(PlanState.FAILED, Sentence.of("plan.failed"), 0, 0);
    try {
      nextProgress = task.step();
      return nextProgress;
    } finally {
      synchronized (lock) {
        progress = nextProgress;
        onFinished.accept(nextProgress);
      }
    }
  }

  PlanViews.Plan toView() {
    // Read the progress before the proposal. The proposal is stored before the state becomes READY,
    // so a READY view always has the complete proposal.
    Progress now = progress;
    ProposedPlan proposed = proposal();
    return new PlanViews.Plan(
        id,
        now.state(),
        now.summary(),
        startedAt,
        useDoubledLimits,
        isInterrupted ? movedFlights.size() : now.done(),
        now.total(),
        proposed.conflicts(),
        proposed.moves().stream()
            .map(each ->
                movedFlights.contains(each.flight()) ? each.view().asApplied() : each.view())
            .toList(),
        proposed.remaining().stream().map(ProposedPlan.UnresolvedConflict::view).toList(),
        proposed.cautions(),
        leftOut,
        held.stream().map(each -> each.entity().hex()).sorted().toList(),
        proposed.late());
  }
}
