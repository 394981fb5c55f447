package hotline.node.service.upkeep;

import hotline.airspace.Extent;
import hotline.api.alarm.WarningKind;
import hotline.line.LineState;
import hotline.line.Outcome;
import hotline.line.agreement.TermsEffect;
import hotline.line.base.EntityId;
import hotline.line.body.MessageBody;
import hotline.line.body.Word;
import hotline.line.key.KeyEffect;
import hotline.line.message.LineMessage;
import hotline.line.message.MessageEffect;
import hotline.line.notice.Notice;
import hotline.line.notice.NoticeEffect;
import hotline.line.rule.Effect;
import hotline.line.status.StatusEffect;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
import hotline.node.base.ChangeCounter;
import hotline.node.base.EntryCounts;
import hotline.node.base.Loop;
import hotline.node.base.RunningTasks;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.clock.SettledClock;
import hotline.node.details.ConflictJournal;
import hotline.node.details.ConflictTracker;
import hotline.node.details.ConflictTracker.NoticePair;
import hotline.node.details.ConflictTracker.PairState;
import hotline.node.details.DetailExchange;
import hotline.node.details.DetailLoop;
import hotline.node.details.SurroundingsIndex;
import hotline.node.own.PrivateStore;
import hotline.node.record.ApplyResult;
import hotline.node.service.common.SigningContext;
import hotline.node.service.conflict.ConflictMessageSender;
import hotline.record.statement.Lane;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Performs the work that new record entries require of this node: requesting other parties' exact
 * volumes, sending DELIVERED receipts and sending CONFLICT messages. It changes the state of the
 * line only by submitting new statements.
 *
 * <p>The work runs on its own loop, separate from the thread that applies entries. All outstanding
 * work can be derived from the state of the line, so if the queue overflows, the state is rescanned
 * and nothing is lost.
 */
public final class NoticeFollowUp implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(NoticeFollowUp.class);
  private static final int QUEUED_EFFECTS_MAX = 100_000;
  private static final Duration PENDING_WORK_POLL_DELAY = Duration.ofMillis(200);

  /** The outbox size at which further DELIVERED receipts are deferred. */
  private static final int OUTBOX_SIZE_MAX_FOR_RECEIPTS = 1_000;

  private static final Duration IDLE_POLL_DELAY = Duration.ofSeconds(10);

  /** The number of notices waiting for comparison above which the backlog warning is raised. */
  private static final int CONFLICT_BACKLOG_WARNING_NOTICE_COUNT = 500;

  private final SigningContext context;
  private final ChangeCounter changeCounter;
  private final Warnings warnings;
  private final ConflictJournal conflictJournal;
  private final ConflictTracker conflictTracker;
  private final SurroundingsIndex surroundingsIndex;
  private final LostVolumes lostVolumes;
  private final DetailLoop detailLoop;
  private final DetailExchange detailExchange;
  private final ConflictMessageSender conflictSender;
  private final RunningTasks runningTasks;
  private final Loop loop;
  private final EntryCounts entryCounts;
  private final Runnable termsChangedListener;

  /**
   * The effects of new entries that have not been handled yet, oldest first. This queue and {@link
   * #effectQueueOverflowed} are guarded by {@code this}.
   */
  private final Deque<Effect> pendingEffects = new ArrayDeque<>();

  private boolean effectQueueOverflowed = true;

  /** Whether any DELIVERED receipt has been deferred. Accessed only by the loop's thread. */
  private boolean hasDeferredReceipts;

  /**
   * The latest messages for which DELIVERED has been sent. The receipts for earlier ones have left
   * the outbox. Accessed only by the loop's thread.
   */
  private final Set<StatementId> messageIdsWithReceiptSent =
      Collections.newSetFromMap(BoundedMap.evictingOldest(2 * OUTBOX_SIZE_MAX_FOR_RECEIPTS));

  /** Creates the component. It does no work until {@link #start} is called. */
  public NoticeFollowUp(
      SigningContext context,
      SettledClock settledClock,
      Threads threads,
      ChangeCounter changeCounter,
      Warnings warnings,
      DetailExchange detailExchange,
      PrivateStore store,
      EntryCounts entryCounts,
      Runnable termsChangedListener) {
    this.context = context;
    this.changeCounter = changeCounter;
    this.warnings = warnings;
    this.loop = threads.newLoop("effects", this::processEffectsAndGetNextDelay);
    this.termsChangedListener = termsChangedListener;
    this.detailExchange = detailExchange;
    conflictJournal = store.exchanges().createConflictJournal(context.clock(), threads);
    conflictTracker = new ConflictTracker(conflictJournal::append, context.limits());
    surroundingsIndex = new SurroundingsIndex(store.exchanges());
    lostVolumes = new LostVolumes(context, settledClock, store, warnings);
    runningTasks = new RunningTasks(threads::nanoTime, changeCounter::increment);
    runningTasks.setRestoringConflicts(true);
    this.detailLoop =
        new DetailLoop(
            detailExchange,
            conflictTracker,
            surroundingsIndex,
            this::terms,
            warnings,
            threads,
            runningTasks,
            this::onPairChanged);
    conflictSender = new ConflictMessageSender(context, threads, conflictTracker, store);
    this.entryCounts = entryCounts;
  }

  /** Returns the tracker that holds the current conflicts of this party's notices. */
  public ConflictTracker conflictTracker() {
    return conflictTracker;
  }

  /** Returns the list in which the comparison of flights, and other long tasks, are reported. */
  public RunningTasks runningTasks() {
    return runningTasks;
  }

  /** Returns the history of this node's conflicts. */
  public ConflictJournal conflictJournal() {
    return conflictJournal;
  }

  /**
   * Starts the background loops. Their first task is to scan the whole state of the line for
   * outstanding work.
   */
  public void start() {
    ownLiveNotices().forEach(lostVolumes::add);
    lostVolumes.restoreWarning();
    detailLoop.start();
    loop.start();
  }

  /**
   * Queues the follow-up work, such as conflict checks and receipts, that a newly recorded entry
   * requires.
   */
  public void onRecorded(ApplyResult.Recorded entry) {
    entryCounts.recorded().increment();
    if (!entry.outcome().code().equals(Outcome.OK)) {
      entryCounts.refused().increment();
      if (entry.statement().header().chain().party().equals(context.party())) {
        conflictSender.onRefused(entry.statement());
      }
    }
    boolean hasWork = false;
    synchronized (this) {
      for (Effect effect : entry.outcome().effects()) {
        if (needsFollowUp(effect)) {
          hasWork = true;
          if (pendingEffects.size() < QUEUED_EFFECTS_MAX) {
            pendingEffects.add(effect);
          } else {
            effectQueueOverflowed = true;
          }
        }
      }
    }
    if (hasWork) {
      loop.wake();
    }
  }

  private static boolean needsFollowUp(Effect effect) {
    return switch (effect) {
      case NoticeEffect.Declared _,
          NoticeEffect.Moved _,
          NoticeEffect.Ended _,
          MessageEffect.MessageArrived _,
          TermsEffect.InForce _,
          KeyEffect _,
          StatusEffect.StatusChanged _ ->
          true;
      case MessageEffect.DeliveryChanged changed ->
          ConflictMessageSender.isStanding(changed.delivery())
              || changed
                  .delivery()
                  .finalAnswer()
                  .filter(each -> each.word() == Word.UNABLE || each.word() == Word.AFFIRM)
                  .isPresent();
      default -> false;
    };
  }

  private Duration processEffectsAndGetNextDelay() {
    if (getAndClearQueueOverflow() || detailExchange.pollExpiryUndone()) {
      try {
        // A loss must sound without waiting for all comparisons.
        lostVolumes.review();
        rescanLineState();
      } finally {
        runningTasks.setRestoringConflicts(false);
      }
    } else if (hasDeferredReceipts && context.outbox().size() < OUTBOX_SIZE_MAX_FOR_RECEIPTS / 2) {
      rescanMessages();
    }
    for (Effect next = pollEffect(); next != null && !loop.isClosed(); next = pollEffect()) {
      try {
        warnIfConflictChecksLag(pendingEffectCount());
        handleEffect(next);
      } catch (RuntimeException e) {
        LOG.atError().setCause(e).log("an effect failed: {}", next);
      }
    }
    warnings.clear(WarningKind.CONFLICTS_INCOMPLETE);
    recheckSkippedPairs();
    lostVolumes.review();
    boolean messagesPending = conflictSender.sendDueMessages();
    return hasDeferredReceipts || messagesPending ? PENDING_WORK_POLL_DELAY : IDLE_POLL_DELAY;
  }

  private synchronized int pendingEffectCount() {
    return pendingEffects.size();
  }

  private void warnIfConflictChecksLag(int waitingNoticeCount) {
    if (waitingNoticeCount > CONFLICT_BACKLOG_WARNING_NOTICE_COUNT) {
      warnings.raise(WarningKind.CONFLICTS_INCOMPLETE, Sentence.of("notice.conflicts-incomplete"));
    }
  }

  /**
   * Resumes the conflict search for notices whose comparisons were cut short. Each notice is
   * compared with a limited number of other notices, and the search resumes once it is below that
   * limit. Raises a warning if some comparisons are still being skipped.
   */
  private void recheckSkippedPairs() {
    for (EntityId own : conflictTracker.noticesWithRoomForMorePairs()) {
      context
          .read(state -> state.notices().findLive(own))
          .ifPresent(notice ->
              detailLoop.enqueue(
                  conflictTracker.updateOwnNotice(notice, indexAndFindNearbyNotices(notice))));
    }
    conflictTracker
        .describeSkippedPairs()
        .ifPresentOrElse(
            text -> warnings.raise(WarningKind.NOTICES_NOT_COMPARED, text),
            () -> warnings.clear(WarningKind.NOTICES_NOT_COMPARED));
  }

  private synchronized boolean getAndClearQueueOverflow() {
    boolean wasOverflowed = effectQueueOverflowed;
    effectQueueOverflowed = false;
    return wasOverflowed;
  }

  private synchronized @Nullable Effect pollEffect() {
    return pendingEffects.poll();
  }

  /**
   * Scans the whole state for outstanding work. This runs at startup, after a queue overflow, after
   * the terms change, and after the clock has stepped back.
   */
  private void rescanLineState() {
    rescanMessages();
    conflictSender.restoreSentMessagesFromOutbox();
    Set<EntityId> entities = conflictTracker.trackedNoticeIds();
    entities.addAll(surroundingsIndex.indexedNoticeIds());
    for (EntityId entity : entities) {
      if (context.read(state -> state.notices().findLive(entity)).isEmpty()) {
        onNoticeEnded(entity);
      }
    }
    List<Notice> own = ownLiveNotices();
    warnIfConflictChecksLag(own.size());
    for (Notice notice : own) {
      if (loop.isClosed()) {
        return;
      }
      List<NoticePair> _ =
          conflictTracker.updateOwnNotice(notice, indexAndFindNearbyNotices(notice));
      // Also re-evaluate the pairs of notices that are already known, because the separation minima
      // may have changed.
      detailLoop.reevaluatePairs(
          conflictTracker.pairStatesOf(notice.entity()).stream().map(PairState::pair).toList());
    }
    changeCounter.increment();
  }

  /**
   * Returns the terms in force. They are read from the state of the line, so that they are never
   * older than the notices in that state.
   */
  private Optional<Terms> terms() {
    return context.read(LineState::terms);
  }

  private List<Notice> ownLiveNotices() {
    return context.read(
        state -> state.notices().liveNotices().stream().filter(this::isOwnNotice).toList());
  }

  private boolean isOwnNotice(Notice notice) {
    return notice.party().equals(context.party());
  }

  private void onNoticeEnded(EntityId entity) {
    conflictTracker.endNotice(entity);
    surroundingsIndex.remove(entity);
  }

  private void rescanMessages() {
    hasDeferredReceipts = false;
    for (LineMessage message :
        context.read(state -> List.copyOf(state.messages().retainedMessages()))) {
      onMessageRecorded(message);
    }
  }

  /**
   * Adds one of this party's notices to the spatial index, and returns the other parties' notices
   * that may lie within the separation minima of it.
   */
  private Collection<Notice> indexAndFindNearbyNotices(Notice own) {
    lostVolumes.add(own);
    Terms terms = terms().orElseThrow();
    List<Extent> around = surroundingsIndex.put(own, terms).list();
    long marginFt = terms.separation().datumMarginFt();
    return context.read(
        state -> state.notices().findOverlapping(own.party(), own.mode(), around, marginFt));
  }

  /**
   * Returns this party's notices that may be closer than the separation minima to the given notice
   * of another party.
   */
  private List<Notice> findOwnNoticesNear(Notice other) {
    Set<EntityId> near = surroundingsIndex.findNoticesNear(other, terms().orElseThrow());
    return context.read(state ->
        near.stream()
            .flatMap(entity -> state.notices().findLive(entity).stream())
            .filter(own -> own.mode() == other.mode())
            .toList());
  }

  private void handleEffect(Effect effect) {
    switch (effect) {
      case NoticeEffect.Declared(Notice notice) -> onNoticeDeclared(notice);
      case NoticeEffect.Ended ended -> onNoticeEnded(ended.entity());
      case MessageEffect.MessageArrived(LineMessage message) -> onMessageRecorded(message);
      case MessageEffect.DeliveryChanged changed ->
          context
              .read(state -> state.messages().message(changed.message()))
              .ifPresent(conflictSender::onRecorded);
      case TermsEffect.InForce _ -> {
        termsChangedListener.run();
        // New terms may have different minima or margins, which changes which notices conflict.
        rescanLineState();
      }
      default -> {}
    }
  }

  private void onNoticeDeclared(Notice notice) {
    detailLoop.enqueue(
        isOwnNotice(notice)
            ? conflictTracker.updateOwnNotice(notice, indexAndFindNearbyNotices(notice))
            : conflictTracker.updateOtherNotice(notice, findOwnNoticesNear(notice)));
    changeCounter.increment();
  }

  private void onMessageRecorded(LineMessage message) {
    conflictSender.onRecorded(message);
    // Only routine messages need a receipt here, because the urgent lane sends the receipts for
    // urgent messages.
    if (context.isParty()
        && message.lane() == Lane.ROUTINE
        && message.mode() == context.config().mode()
        && message.isAddressedTo(context.party())
        && message.deliveryTo(context.party()).delivered() == null
        && !messageIdsWithReceiptSent.contains(message.id())) {
      // A flood of messages must not fill the outbox, which officers need for their own statements.
      if (context.outbox().size() < OUTBOX_SIZE_MAX_FOR_RECEIPTS
          && context
              .statements()
              .submitAsync(new MessageBody.Delivered(message.id()))
              .isPresent()) {
        messageIdsWithReceiptSent.add(message.id());
      } else {
        hasDeferredReceipts = true;
      }
    }
  }

  /**
   * Wakes the loop after the assessment of a pair of notices has changed, so that it sends a
   * CONFLICT message if one is now due.
   */
  private void onPairChanged(PairState pairState) {
    // Most pairs turn out to be clear, and each wake-up scans all of them.
    if (!(pairState.assessment() instanceof ConflictTracker.ConflictAssessment.Clear)) {
      loop.wake();
    }
    changeCounter.increment();
  }

  @Override
  public void close() {
    loop.close();
    detailLoop.close();
    conflictJournal.close();
  }
}
