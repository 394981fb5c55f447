package hotline.node.service.plan;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.view.PlanViews.PlanState;
import hotline.flight.StaySearch;
import hotline.line.base.NoticeRef;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.node.base.Threads;
import hotline.node.details.RateLimitedException;
import hotline.node.message.StatementText;
import hotline.node.service.common.SigningContext;
import hotline.node.service.flown.LinkedFlights;
import hotline.node.service.notice.AmendmentTurns;
import hotline.node.service.plan.ProposedPlan.Move;
import hotline.planner.Displacement;
import hotline.planner.Obstacle;
import hotline.planner.Planner;
import hotline.planner.Rejection;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies the moves that an officer has chosen from a plan, by amending their notices.
 *
 * <p>All pending moves are checked together before the first amendment. They are checked again
 * after an amendment is refused as stale, and whenever someone else has declared or amended one of
 * this party's flights. Each move is also checked against the other parties' latest notices just
 * before it is signed. After the first failure, nothing more is signed.
 *
 * <p>A flight is moved only after the flights whose airspace it takes have been moved, so stopping
 * early leaves no conflict among this party's flights. The exception is flights that swap places,
 * which the failure message then names.
 *
 * <p>{@link MoveQueue} decides which moves may wait for the record at the same time.
 *
 * <p>Calls to {@link #step} must not run concurrently.
 */
final class PlanApplication implements PlanTask {
  private static final Duration AMENDMENT_RECORDING_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration RECORDING_POLL_INTERVAL = Duration.ofMillis(200);

  private static final Set<Obstacle> RULES_OF_A_MOVE =
      Set.of(Obstacle.LIMITS, Obstacle.LOCKED, Obstacle.UNDER_WAY);

  private final TrafficSurvey.Factory surveyFactory;
  private final SigningContext context;
  private final Threads threads;
  private final ShiftService shiftService;
  private final ConflictAnswers conflictAnswers;
  private final boolean useDoubledLimits;
  private final List<Move> chosenMoves;
  private final Set<NoticeRef> movedFlights;
  private final RateLimitWait rateLimitWait;
  private final MoveQueue moves;

  /** The amendments whose outcomes are not known yet, oldest first. */
  private final SequencedMap<StatementId, Move> signedMoves = new LinkedHashMap<>();

  private final List<StatementId> signedWilcos = new ArrayList<>();
  private final Map<NoticeRef, Integer> attemptsByFlight = new HashMap<>();

  /**
   * This party's notice versions at the time when all pending moves were last checked together, and
   * the amendments that this task has signed since. It is null if they must be checked again.
   */
  private @Nullable Set<NoticeRef> ownNoticesAtLastMoveCheck;

  /** Since when the oldest amendment has been late, or empty if it is not. */
  private OptionalLong lateSinceNs = OptionalLong.empty();

  private @Nullable Reply failure;
  private Sentence wilcoFailureMessage = Sentence.EMPTY;
  private volatile @Nullable Reply finalReply;

  /** The services needed to apply a plan. */
  record Services(TrafficSurvey.Factory surveys, ShiftService shifts, ConflictAnswers answers) {}

  /**
   * Creates a task that applies the chosen moves.
   *
   * @param movedFlights a thread-safe set, to which the task adds each flight that it has moved
   */
  PlanApplication(
      Services services,
      List<Move> chosenMoves,
      boolean useDoubledLimits,
      Set<NoticeRef> movedFlights) {
    surveyFactory = services.surveys();
    context = surveyFactory.context();
    threads = surveyFactory.threads();
    shiftService = services.shifts();
    conflictAnswers = services.answers();
    this.chosenMoves = chosenMoves;
    this.useDoubledLimits = useDoubledLimits;
    this.movedFlights = movedFlights;
    rateLimitWait = new RateLimitWait(threads);
    moves = new MoveQueue(chosenMoves);
  }

  /** Returns the reply for the officer, or empty until the task has finished. */
  Optional<Reply> finalReply() {
    return Optional.ofNullable(finalReply);
  }

  /**
   * Returns a progress report with the number of moves applied so far, which asks the caller to
   * wait for {@code pauseBeforeNextStep} before the next step.
   */
  Progress progressReport(Duration pauseBeforeNextStep) {
    Sentence summary = Sentence.of("plan.applying", appliedMoveCount(), chosenMoves.size());
    return new Progress(
        PlanState.APPLYING, summary, appliedMoveCount(), chosenMoves.size(), pauseBeforeNextStep);
  }

  private int appliedMoveCount() {
    return chosenMoves.size() - moves.unrecorded().size();
  }

  @Override
  public Progress step() {
    collectOutcomes();
    if (failure == null && lateSinceNs.isEmpty()) {
      try {
        if (tryAdvance()) {
          return progressReport(Duration.ZERO);
        }
      } catch (RefusedException refused) {
        failure = refused.reply();
      } catch (RateLimitedException rateLimitException) {
        if (signedMoves.isEmpty()) {
          return waitForRateLimit(rateLimitException);
        }
      }
    }
    if (!signedMoves.isEmpty()) {
      return awaitOldestAmendment();
    }
    return failure == null ? finishSuccessfully() : stopWithFailure(failure);
  }

  private Progress waitForRateLimit(RateLimitedException cause) {
    try {
      return rateLimitWait.progressWhileWaiting(cause, appliedMoveCount(), chosenMoves.size());
    } catch (RefusedException refused) {
      return stopWithFailure(refused.reply());
    }
  }

  /**
   * Checks the pending moves together, or signs one of them. Returns false if neither is possible
   * before a further outcome is known, or if no move is left.
   */
  private boolean tryAdvance() throws RateLimitedException {
    Move move = moves.nextToSign().orElse(null);
    if (move == null) {
      return false;
    }
    TrafficSurvey survey = surveyFactory.newSurvey(useDoubledLimits);
    Map<NoticeRef, Extents> ownExtentsByNotice = surveyFactory.flown().extentsByNotice();
    Set<NoticeRef> checkedNotices = ownNoticesAtLastMoveCheck;
    if (checkedNotices == null || !checkedNotices.containsAll(ownExtentsByNotice.keySet())) {
      if (!signedMoves.isEmpty()) {
        return false;
      }
      requireNoNewLinks(ownExtentsByNotice);
      var _ = checkMoves(survey, List.copyOf(moves.unrecorded()), ownExtentsByNotice);
      ownNoticesAtLastMoveCheck = new HashSet<>(ownExtentsByNotice.keySet());
      return true;
    }
    StaySearch.Choice stay = checkMoves(survey, List.of(move), Map.of()).get(move.flight());
    rateLimitWait.recordFlightAnswered();
    Reply reply =
        shiftService.enqueueCheckedMove(
            survey.findMovableFlight(move.flight()).orElseThrow(),
            move.by(),
            stay == null ? null : stay.flight().airspace(),
            FlightAdvisor.toShiftRequest(move.flight(), move.by(), null),
            survey.terms());
    if (!reply.done()) {
      throw new RefusedException(reply);
    }
    attemptsByFlight.merge(move.flight(), 1, Integer::sum);
    checkedNotices.add(versionAfter(move));
    moves.onSigned(move);
    signedMoves.put(statementIdOf(reply).orElseThrow(), move);
    return true;
  }

  private static NoticeRef versionAfter(Move move) {
    return new NoticeRef(move.flight().entity(), move.flight().version() + 1);
  }

  private static Optional<StatementId> statementIdOf(Reply reply) {
    return Optional.ofNullable(reply.id()).flatMap(StatementText::parseId);
  }

  /** Checks moves that are made together, and returns the rebuilt flights whose stays move. */
  private Map<NoticeRef, StaySearch.Choice> checkMoves(
      TrafficSurvey survey, List<Move> checked, Map<NoticeRef, Extents> ownExtentsByNotice)
      throws RateLimitedException {
    Map<NoticeRef, Displacement> displacements = new LinkedHashMap<>();
    var stays = new StayMoves(surveyFactory, survey);
    Map<NoticeRef, StaySearch.Choice> rebuilt = new LinkedHashMap<>();
    for (Move move : checked) {
      Notice notice =
          findLiveVersion(move.flight())
              .orElseThrow(() ->
                  new RefusedException(
                      RefusalCodes.VERSION_OUTDATED,
                      Sentence.of("plan.check.outdated", survey.nameOfOwn(move.flight()))));
      survey.addFlight(MovableFlight.loadForPlan(notice, surveyFactory, /* isHeld= */ false));
      displacements.put(move.flight(), move.by());
      if (move.stay() != null) {
        rebuilt.put(move.flight(), stays.prepare(move.flight(), move.stay(), move.by()));
      }
    }
    List<Rejection<NoticeRef>> rejections =
        Planner.check(survey.toPlanningProblemForCheck(ownExtentsByNotice), displacements).stream()
            .filter(each -> !isCompletedBy(each, checked))
            // The planner knows only the present route of a flight whose stay moves.
            .filter(each -> !rebuilt.containsKey(each.other()))
            .filter(each ->
                !rebuilt.containsKey(each.flight()) || RULES_OF_A_MOVE.contains(each.reason()))
            .toList();
    if (!rejections.isEmpty()) {
      throw PlanText.toRefusal(rejections.getFirst(), survey);
    }
    stays.check(rebuilt, displacements, !ownExtentsByNotice.isEmpty());
    return rebuilt;
  }

  /**
   * Returns whether a move is rejected only because of a flight that it requires, and that this
   * plan has moved already. The plan was checked for where both end, so the move must still be
   * made.
   */
  private boolean isCompletedBy(Rejection<NoticeRef> rejection, List<Move> checked) {
    return checked.stream()
        .filter(move -> move.flight().equals(rejection.flight()))
        .flatMap(move -> move.requires().stream())
        .filter(movedFlights::contains)
        .anyMatch(
            moved -> new NoticeRef(moved.entity(), moved.version() + 1).equals(rejection.other()));
  }

  /**
   * Refuses a plan that would leave behind a flight that has become linked to one of its flights.
   */
  private void requireNoNewLinks(Map<NoticeRef, Extents> ownExtentsByNotice) {
    for (List<NoticeRef> group : LinkedFlights.among(ownExtentsByNotice, surveyFactory.store())) {
      for (Move move : moves.unrecorded()) {
        for (NoticeRef other : group.contains(move.flight()) ? group : List.<NoticeRef>of()) {
          boolean movesAlong =
              other.entity().equals(move.flight().entity())
                  || move.requires().contains(other)
                  || movedFlights.stream().anyMatch(each -> each.entity().equals(other.entity()));
          if (!movesAlong) {
            throw new RefusedException(
                RefusalCodes.MOVE_NOT_ALLOWED,
                Sentence.of(
                    "plan.check.linked", move.view().reference(), PlanText.shortReference(other)));
          }
        }
      }
    }
  }

  private Optional<Notice> findLiveVersion(NoticeRef ref) {
    return context
        .read(state -> state.notices().findLive(ref.entity()))
        .filter(each -> each.version() == ref.version());
  }

  /** Handles the outcomes that have arrived. They arrive in the order of signing. */
  private void collectOutcomes() {
    while (!signedMoves.isEmpty()) {
      Reply outcome =
          context.statements().findResult(signedMoves.firstEntry().getKey()).orElse(null);
      if (outcome == null) {
        return;
      }
      lateSinceNs = OptionalLong.empty();
      Move move = signedMoves.pollFirstEntry().getValue();
      if (outcome.done()) {
        onMoveRecorded(move);
      } else {
        onMoveRefused(move, outcome);
      }
    }
  }

  private Progress awaitOldestAmendment() {
    if (lateSinceNs.isEmpty()) {
      List<StatementId> oldest = List.of(signedMoves.firstEntry().getKey());
      if (context.statements().awaitOutcomesBriefly(oldest).getFirst().state()
          != Reply.State.QUEUED) {
        return progressReport(Duration.ZERO);
      }
      lateSinceNs = OptionalLong.of(threads.nanoTime());
    }
    if (threads.nanoTime() - lateSinceNs.getAsLong() < AMENDMENT_RECORDING_TIMEOUT.toNanos()) {
      return progressReport(RECORDING_POLL_INTERVAL);
    }
    // This wait registers the amendments as queued, so that the officer learns of a later refusal.
    List<Reply> _ = context.statements().awaitOutcomesBriefly(List.copyOf(signedMoves.keySet()));
    collectOutcomes();
    if (lateSinceNs.isEmpty()) {
      return progressReport(Duration.ZERO);
    }
    Sentence late = failure == null ? Sentence.EMPTY : failure.sentence();
    for (Move move : signedMoves.values()) {
      late = late.followedBy(Sentence.of("plan.not-recorded", move.view().reference()));
    }
    return stopWithFailure(Reply.refused(RefusalCodes.NOT_RECORDED, late));
  }

  private void onMoveRefused(Move move, Reply refusal) {
    moves.onRefused(move);
    ownNoticesAtLastMoveCheck = null;
    boolean mayRetry =
        AmendmentTurns.isRefusedAsStale(refusal)
            && attemptsByFlight.getOrDefault(move.flight(), 0)
                < AmendmentTurns.STALE_SUBMIT_ATTEMPTS_MAX;
    if (!mayRetry && failure == null) {
      failure = refusal;
    }
  }

  private void onMoveRecorded(Move move) {
    moves.onRecorded(move);
    movedFlights.add(move.flight());
    for (String message : conflictAnswers.unansweredMessageIds(move.resolves())) {
      Reply answer = conflictAnswers.enqueueWilco(message, versionAfter(move));
      noteIfWilcoFailed(answer);
      statementIdOf(answer).ifPresent(signedWilcos::add);
    }
  }

  private void noteIfWilcoFailed(Reply answer) {
    if (!answer.done()) {
      wilcoFailureMessage = Sentence.of("notice.wilco-refused", answer.sentence());
    }
  }

  private void awaitWilcos() {
    context.statements().awaitOutcomesBriefly(signedWilcos).forEach(this::noteIfWilcoFailed);
  }

  private Progress finishSuccessfully() {
    awaitWilcos();
    return finish(
        Reply.ok(Sentence.of("plan.applied", appliedMoveCount()).followedBy(wilcoFailureMessage)));
  }

  private Progress stopWithFailure(Reply cause) {
    awaitWilcos();
    Sentence summary =
        appliedMoveCount() == 0
            ? Sentence.of("plan.stopped.nothing")
            : Sentence.of("plan.stopped", appliedMoveCount(), chosenMoves.size());
    summary = summary.followedBy(cause.sentence());
    for (Move move : chosenMoves) {
      // An amendment that is still waiting in the outbox will take effect once the host is
      // reachable, so treat its move as applied.
      boolean signed = movedFlights.contains(move.flight()) || signedMoves.containsValue(move);
      for (Move unapplied : moves.unrecorded()) {
        if (signed && move.requires().contains(unapplied.flight())) {
          summary =
              summary.followedBy(
                  Sentence.of(
                      LinkedMoves.areLinked(move, unapplied)
                          ? "plan.stopped.linked"
                          : "plan.stopped.own-conflict",
                      move.view().reference(),
                      unapplied.view().reference()));
        }
      }
    }
    return finish(Reply.refused(cause.code(), summary));
  }

  private Progress finish(Reply reply) {
    finalReply = reply;
    return new Progress(PlanState.READY, reply.sentence(), appliedMoveCount(), chosenMoves.size());
  }
}
