package hotline.node.service.plan;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.PlanApi;
import hotline.api.query.ProgressApi.RunningTask;
import hotline.api.query.ProgressApi.TaskKind;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.view.FlightMoves;
import hotline.api.view.PlanViews;
import hotline.api.view.PlanViews.PlanState;
import hotline.api.view.PlanViews.RemainingReason;
import hotline.line.base.NoticeRef;
import hotline.line.notice.Notice;
import hotline.line.rule.Refusals;
import hotline.node.base.ChangeCounter;
import hotline.node.base.Loop;
import hotline.node.base.RuleRefusals;
import hotline.node.base.RunningTasks;
import hotline.node.base.Threads;
import hotline.node.details.ConflictTracker;
import hotline.node.details.DetailExchange;
import hotline.node.own.MoveRestrictionStore;
import hotline.node.own.MoveRestrictionStore.FlightLocks;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.SigningContext;
import hotline.node.service.declare.PlanningService;
import hotline.node.service.flown.NearbyDangers;
import hotline.node.service.flown.TrafficCollector;
import hotline.node.service.message.MessageService;
import hotline.node.service.message.MessageViews;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.plan.PlanTask.Progress;
import hotline.node.service.plan.ProposedPlan.Move;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Executes the requests to compute and apply a plan, which resolves conflicts by moving this
 * party's flights. A node has one plan at a time, which it stores only while it applies it.
 *
 * <p>A plan is computed in the background. It is applied on the caller's thread, so that the
 * officer's own key can sign the amendments. Applying continues in the background only if it has to
 * wait, or takes longer than a client waits for a reply.
 *
 * <p>This class is thread-safe.
 */
public final class PlanService implements PlanApi, Closeable {
  private static final Duration FOREGROUND_APPLY_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration IDLE_POLL_DELAY = Duration.ofHours(1);

  private final SigningContext context;
  private final Threads threads;
  private final ChangeCounter changeCounter;
  private final NoticeService noticeService;
  private final ConflictTracker conflictTracker;
  private final MoveRestrictionStore moveRestrictions;
  private final SecureRandom random;
  private final TrafficSurvey.Factory surveyFactory;
  private final FlightAdvisor advisor;
  private final MoveSearches moveSearches;
  private final ShiftService shiftService;
  final ConflictAnswers conflictAnswers;
  private final InterruptedPlans interruptedPlans;
  private final RunningTasks.Reporter progressReporter;

  /**
   * The most recent plan, or null if there is none. This field and the following mutable fields are
   * guarded by {@code this}.
   */
  private @Nullable PlanRun currentPlan;

  private @Nullable PlanWork backgroundWork;
  private boolean isApplyingPlan;

  /** The conflicts that plans had left when no plan was last being applied. */
  private List<PlanViews.OwnConflict> ownConflicts = List.of();

  private boolean closed;

  /** The loop that runs planning tasks in the background, or null until the first task needs it. */
  private @Nullable Loop backgroundLoop;

  private record PlanWork(PlanRun run, PlanTask task) {}

  /** The other services that the planner uses. */
  public record Collaborators(
      NoticeService notices,
      PlanningService planning,
      MessageViews messageViews,
      MessageService messages,
      RunningTasks runningTasks,
      TrafficCollector traffic,
      NearbyDangers dangers) {}

  public PlanService(
      SigningContext context,
      Threads threads,
      ChangeCounter changeCounter,
      DetailExchange detailExchange,
      PrivateStore store,
      Function<String, Duration> roundTripByParty,
      ConflictTracker conflictTracker,
      Collaborators services,
      SecureRandom random) {
    this.context = context;
    this.threads = threads;
    this.changeCounter = changeCounter;
    this.conflictTracker = conflictTracker;
    this.random = random;
    noticeService = services.notices();
    progressReporter = services.runningTasks().newReporter();
    moveRestrictions = store.moveRestrictions();
    surveyFactory =
        new TrafficSurvey.Factory(
            context,
            threads,
            store,
            new EnquiryClient(context, threads, detailExchange, roundTripByParty),
            services.traffic(),
            services.dangers(),
            /* endsAll= */ false);
    advisor = new FlightAdvisor(surveyFactory);
    moveSearches = new MoveSearches(surveyFactory);
    shiftService = new ShiftService(surveyFactory, services.planning());
    conflictAnswers =
        new ConflictAnswers(
            context.party(), conflictTracker, services.messageViews(), services.messages());
    interruptedPlans = new InterruptedPlans(context, store);
    currentPlan = interruptedPlans.restore().orElse(null);
  }

  /** Returns the advisor that finds moves for single flights. */
  public FlightAdvisor advisor() {
    return advisor;
  }

  /** Executes a request to the planner. */
  public Reply submit(PlanRequest request) {
    try {
      return switch (request) {
        case PlanRequest.Resolve resolve -> startPlanning(resolve);
        case PlanRequest.Apply apply -> applyPlan(apply);
        case PlanRequest.Unable(String plan) ->
            answerUnableForUnresolvedConflicts(requireReadyPlan(plan).proposal());
        case PlanRequest.Lock lock -> setFlightLocks(lock);
      };
    } catch (RefusedException refused) {
      return refused.reply();
    }
  }

  /** Changes the level or time of one of this party's flights, as the request specifies. */
  public Reply shift(NoticeRequest.Shift request) {
    try {
      return shiftService.shiftFlight(request);
    } catch (RefusedException refused) {
      return refused.reply();
    }
  }

  @Override
  public synchronized Optional<PlanViews.Plan> plan() {
    updateInterruptedPlan();
    return Optional.ofNullable(currentPlan).map(PlanRun::toView);
  }

  private synchronized void updateInterruptedPlan() {
    if (currentPlan != null && currentPlan.isInterrupted) {
      interruptedPlans.markRecordedMoves(currentPlan);
    }
  }

  @Override
  public synchronized List<PlanViews.OwnConflict> ownConflicts() {
    if (!isApplyingPlan) {
      ownConflicts = interruptedPlans.findOwnConflicts();
    }
    return ownConflicts;
  }

  @Override
  public Optional<NoticeRequest.Shift> findShift(String entity) {
    return advisor.findConflictFreeShift(requireOwnNotice(entity));
  }

  @Override
  public FlightMoves findMoves(String entity) {
    FlightMoves result = moveSearches.search(requireOwnNotice(entity));
    changeCounter.increment();
    return result;
  }

  @Override
  public Optional<FlightMoves> recentMoves(String entity) {
    return noticeService.findLiveNotice(entity).flatMap(moveSearches::recentResult);
  }

  @Override
  public List<PlanViews.FlightLock> locks() {
    return surveyFactory.flown().recordedNotices().stream()
        .map(each -> {
          FlightLocks locks = displayedLocksOf(each);
          return new PlanViews.FlightLock(
              each.entity().hex(),
              NoticeText.shortReference(each.entity()),
              locks.level(),
              locks.time(),
              moveRestrictions.areStaysLocked(each.entity()));
        })
        .filter(each -> each.level() || each.time() || each.stays())
        .toList();
  }

  /** Returns a flight's locks. A reservation appears locked until an officer sets its locks. */
  private FlightLocks displayedLocksOf(Notice notice) {
    try {
      return surveyFactory.store().enteredFlights().awaitsPermission(notice.versionRef())
          ? FlightLocks.BOTH
          : moveRestrictions.locksOf(notice.entity());
    } catch (IOException e) {
      throw MovableFlight.diskFailureException(e);
    }
  }

  private Notice requireOwnNotice(String idOrReference) {
    return noticeService
        .findLiveNotice(idOrReference)
        .filter(each -> each.party().equals(context.party()))
        .orElseThrow(() -> RuleRefusals.toException(Refusals.NOTICE_UNKNOWN, idOrReference));
  }

  private synchronized Reply setFlightLocks(PlanRequest.Lock request) {
    Notice notice = requireOwnNotice(request.entity());
    FlightLocks before = displayedLocksOf(notice);
    FlightLocks locks =
        new FlightLocks(
            Objects.requireNonNullElse(request.level(), before.level()),
            Objects.requireNonNullElse(request.time(), before.time()));
    try {
      moveRestrictions.setLocks(notice.entity(), locks);
      surveyFactory.store().enteredFlights().permitMoves(notice.entity());
      if (request.stays() != null) {
        moveRestrictions.setStaysLocked(notice.entity(), request.stays());
      }
    } catch (IOException e) {
      throw MovableFlight.diskFailureException(e);
    }
    changeCounter.increment();
    return Reply.ok(
        Sentence.of(
                "plan.lock.saved",
                NoticeText.shortReference(notice.entity()),
                Sentence.of(locks.level() ? "plan.lock.locked" : "plan.lock.free"),
                Sentence.of(locks.time() ? "plan.lock.locked" : "plan.lock.free"))
            .followedBy(
                moveRestrictions.areStaysLocked(notice.entity())
                    ? Sentence.of("plan.lock.stays.saved")
                    : Sentence.EMPTY));
  }

  private synchronized Reply startPlanning(PlanRequest.Resolve request) {
    if (isApplyingPlan) {
      throw planBusyException();
    }
    boolean useDoubledLimits = Boolean.TRUE.equals(request.twiceAsFar());
    List<String> leaveOut = Objects.requireNonNullElse(request.leaveOut(), List.of());
    Set<NoticeRef> held = new HashSet<>();
    if (currentPlan != null && !Boolean.TRUE.equals(request.moveHeld())) {
      held.addAll(currentPlan.flightsToHold());
    }
    leaveOut.forEach(each -> held.add(requireOwnNotice(each).versionRef()));
    PlanSearch search =
        new PlanSearch(
            surveyFactory,
            conflictTracker,
            flight ->
                noticeService.enteredFlight(
                    flight.entity().hex(), Math.toIntExact(flight.version())),
            useDoubledLimits,
            Boolean.TRUE.equals(request.moveStays()),
            held);
    interruptedPlans.discard();
    String id = "P-%08X".formatted(random.nextInt());
    currentPlan = new PlanRun(id, context.clock().instant(), useDoubledLimits, search);
    runInBackground(new PlanWork(currentPlan, search));
    reportProgress();
    return Reply.ok(Sentence.of("plan.started", id));
  }

  private static RefusedException planBusyException() {
    return new RefusedException(RefusalCodes.PLAN_BUSY, Sentence.of("plan.busy"));
  }

  private synchronized PlanRun requireReadyPlan(String id) {
    if (currentPlan == null
        || !currentPlan.id.equalsIgnoreCase(id)
        || currentPlan.progress().state() == PlanState.FAILED) {
      throw new RefusedException(RefusalCodes.PLAN_UNKNOWN, Sentence.of("plan.unknown"));
    }
    if (isApplyingPlan || currentPlan.progress().state().inProgress()) {
      throw planBusyException();
    }
    return currentPlan;
  }

  private Reply applyPlan(PlanRequest.Apply request) {
    PlanRun run;
    PlanApplication task;
    synchronized (this) {
      run = requireReadyPlan(request.plan());
      updateInterruptedPlan();
      List<Move> chosenMoves = chooseMoves(run, request.notices());
      interruptedPlans.save(run, chosenMoves);
      run.isInterrupted = false;
      run.choose(chosenMoves);
      task =
          new PlanApplication(
              new PlanApplication.Services(surveyFactory, shiftService, conflictAnswers),
              chosenMoves,
              run.useDoubledLimits,
              run.movedFlights);
      run.setProgress(task.progressReport(Duration.ZERO));
      isApplyingPlan = true;
      reportProgress();
    }
    PlanWork work = new PlanWork(run, task);
    long deadlineNs = threads.nanoTime() + FOREGROUND_APPLY_TIMEOUT.toNanos();
    Progress progress = runStep(work);
    while (progress.state().inProgress()
        && progress.pause().isZero()
        && threads.nanoTime() - deadlineNs < 0) {
      progress = runStep(work);
    }
    if (progress.state().inProgress()) {
      runInBackground(work);
      return Reply.ok(progress.summary()).withState(Reply.State.QUEUED, progress.summary());
    }
    return task.finalReply().orElseThrow();
  }

  private static List<Move> chooseMoves(PlanRun run, @Nullable List<String> idsOrReferences) {
    List<Move> all = run.proposal().moves();
    for (String idOrReference : Objects.requireNonNullElse(idsOrReferences, List.<String>of())) {
      if (all.stream().noneMatch(each -> matchesFlightIdOrReference(each, idOrReference))) {
        throw new RefusedException(
            RefusalCodes.MOVE_UNKNOWN, Sentence.of("plan.no-such-move", idOrReference));
      }
    }
    List<Move> chosen =
        all.stream()
            .filter(each -> !run.movedFlights.contains(each.flight()))
            .filter(each ->
                idsOrReferences == null
                    || idsOrReferences.stream()
                        .anyMatch(idOrReference -> matchesFlightIdOrReference(each, idOrReference)))
            .toList();
    if (chosen.isEmpty()) {
      throw new RefusedException(RefusalCodes.NO_MOVES, Sentence.of("plan.nothing-chosen"));
    }
    LinkedMoves.requireWholeGroups(
        chosen, all.stream().filter(each -> !run.movedFlights.contains(each.flight())).toList());
    return chosen;
  }

  private static boolean matchesFlightIdOrReference(Move move, String idOrReference) {
    return move.view().entity().equals(idOrReference)
        || move.view().reference().equalsIgnoreCase(idOrReference);
  }

  private Reply answerUnableForUnresolvedConflicts(ProposedPlan proposal) {
    List<ProposedPlan.ConflictPair> unresolvableConflicts =
        proposal.remaining().stream()
            .filter(each -> each.view().reason() != RemainingReason.NOT_KNOWN)
            .map(ProposedPlan.UnresolvedConflict::pair)
            .filter(this::isConflictStillOpenAndUnamended)
            .toList();
    List<String> messages = conflictAnswers.unansweredMessageIds(unresolvableConflicts);
    for (String message : messages) {
      Reply reply = conflictAnswers.answerUnable(message);
      if (!reply.done()) {
        return reply;
      }
    }
    return Reply.ok(
        messages.isEmpty()
            ? Sentence.of("plan.unable.none")
            : Sentence.of("plan.unable.sent", messages.size()));
  }

  /**
   * Returns whether a conflict from the plan is still open, and neither of its notices has been
   * amended since the plan was made.
   */
  private boolean isConflictStillOpenAndUnamended(ProposedPlan.ConflictPair pair) {
    return conflictTracker
        .findPairState(new ConflictTracker.NoticePair(pair.own().entity(), pair.other().entity()))
        .filter(each -> each.own().equals(pair.own()) && each.other().equals(pair.other()))
        .filter(ConflictTracker::mayStillConflict)
        .isPresent();
  }

  private synchronized void runInBackground(PlanWork work) {
    if (closed) {
      return;
    }
    backgroundWork = work;
    if (backgroundLoop == null) {
      backgroundLoop = threads.newLoop("planner", this::runBackgroundStep);
      backgroundLoop.start();
    }
    backgroundLoop.wake();
    changeCounter.increment();
  }

  private Duration runBackgroundStep() {
    PlanWork work;
    synchronized (this) {
      work = backgroundWork;
    }
    return work == null ? IDLE_POLL_DELAY : runStep(work).pause();
  }

  private Progress runStep(PlanWork work) {
    return work.run().runTaskStep(work.task(), this, result -> onStepFinished(work, result));
  }

  private synchronized void onStepFinished(PlanWork work, Progress result) {
    if (!result.state().inProgress()) {
      if (work.equals(backgroundWork)) {
        backgroundWork = null;
      }
      if (work.task() instanceof PlanApplication) {
        isApplyingPlan = false;
        // A plan that fails because the node is stopping is still interrupted.
        if (!closed) {
          interruptedPlans.forgetCompletedPairs(work.run());
          interruptedPlans.discard();
        }
      }
    }
    reportProgress();
    changeCounter.increment();
  }

  private synchronized void reportProgress() {
    Progress now = currentPlan == null ? null : currentPlan.progress();
    if (now != null && now.state().inProgress()) {
      progressReporter.report(
          new RunningTask(TaskKind.PLANNING, now.summary(), now.done(), now.total()));
    } else {
      progressReporter.close();
    }
  }

  @Override
  public void close() {
    Loop running;
    synchronized (this) {
      closed = true;
      running = backgroundLoop;
    }
    if (running != null) {
      running.close();
    }
  }
}
