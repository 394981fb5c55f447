package hotline.node.details;

import hotline.api.alarm.WarningKind;
import hotline.api.query.ProgressApi.RunningTask;
import hotline.api.query.ProgressApi.TaskKind;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.planning.Conflict;
import hotline.line.planning.KnownVolumes;
import hotline.line.planning.NoticeVolumes;
import hotline.line.terms.Terms;
import hotline.node.base.Loop;
import hotline.node.base.RunningTasks;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.details.ConflictTracker.ConflictAssessment;
import hotline.node.details.ConflictTracker.NoticePair;
import hotline.node.details.ConflictTracker.PairState;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Determines whether nearby notices really conflict, by asking the other party's node for its exact
 * volumes until it answers. Until then, the two notices count as a possible conflict. Each party is
 * asked on its own thread, so a slow party does not delay the others.
 */
public final class DetailLoop implements Closeable {
  private static final Duration IDLE_INTERVAL = Duration.ofMinutes(1);

  /**
   * The interval between attempts to complete an accusation that another party disclosed false
   * volumes. It is short, because the signed checkpoints that an accusation needs arrive soon after
   * the false answer.
   */
  private static final Duration ACCUSATION_RETRY_INTERVAL = Duration.ofSeconds(1);

  /**
   * The minimum time between two passes over the queued pairs of notices. Waiting lets one request
   * cover many notices.
   */
  private static final Duration DISPATCH_BATCH_INTERVAL = Duration.ofMillis(100);

  private final DetailExchange detailExchange;
  private final ConflictTracker conflictTracker;
  private final Supplier<Optional<Terms>> terms;
  private final Warnings warnings;
  private final PairComparison pairComparison;
  private final Loop dispatchLoop;
  private final Threads threads;
  private final RunningTasks runningTasks;

  /**
   * The request loop for each other party. Until {@link #dispatchLoop} is closed, only its thread
   * accesses this map.
   */
  private final Map<String, PartyRequestLoop> loopsByParty = new LinkedHashMap<>();

  /**
   * The pairs of nearby notices that are waiting to be checked for a conflict. Guarded by this
   * object's lock.
   */
  private final Set<NoticePair> queuedPairs = new LinkedHashSet<>();

  /**
   * Creates the loop without starting it.
   *
   * @param pairStateListener called for each pair of notices whose conflict state has changed
   */
  public DetailLoop(
      DetailExchange detailExchange,
      ConflictTracker conflictTracker,
      SurroundingsIndex surroundings,
      Supplier<Optional<Terms>> terms,
      Warnings warnings,
      Threads threads,
      RunningTasks runningTasks,
      Consumer<PairState> pairStateListener) {
    this.detailExchange = detailExchange;
    this.conflictTracker = conflictTracker;
    this.terms = terms;
    this.warnings = warnings;
    this.pairComparison =
        new PairComparison(detailExchange, conflictTracker, surroundings, terms, pairStateListener);
    this.threads = threads;
    this.runningTasks = runningTasks;
    this.dispatchLoop =
        threads.newLoop("details", DISPATCH_BATCH_INTERVAL, this::dispatchQueuedPairs);
    detailExchange.omissions().setWorkListener(dispatchLoop::wake);
  }

  public void start() {
    dispatchLoop.start();
  }

  /** Queues pairs of nearby notices to be checked for a conflict. */
  public void enqueue(Collection<NoticePair> pairs) {
    if (pairs.isEmpty()) {
      return;
    }
    synchronized (this) {
      queuedPairs.addAll(pairs);
    }
    dispatchLoop.wake();
  }

  /** Assesses again the pairs that were cleared without a volume that has since become known. */
  private void onOmission(OmissionMonitor.Finding finding) {
    if (finding.lied()) {
      warnings.raise(
          WarningKind.FALSE_DETAILS,
          Sentence.of(
              "warning.false-details",
              finding.party(),
              OmissionMonitor.OMITTED_CODE,
              OmissionMonitor.OMITTED_REASON));
    }
    // Pairs that are already in doubt are left alone, or each false answer would cause a new
    // request.
    reevaluatePairs(
        conflictTracker.pairStatesOf(finding.notice().entity()).stream()
            .filter(each -> each.assessment() instanceof ConflictAssessment.Clear)
            .map(PairState::pair)
            .toList());
  }

  private synchronized List<NoticePair> drainQueue() {
    List<NoticePair> all = new ArrayList<>(queuedPairs);
    queuedPairs.clear();
    return all;
  }

  /**
   * Passes each queued pair of notices to the request loop of the other party in that pair. Returns
   * the delay before the next pass.
   */
  private Duration dispatchQueuedPairs() {
    detailExchange.omissions().investigate().forEach(this::onOmission);
    Map<String, List<NoticePair>> byParty = new LinkedHashMap<>();
    for (NoticePair pair : drainQueue()) {
      conflictTracker
          .findPairState(pair)
          .filter(pairState -> detailExchange.canAsk(pairState.otherParty()))
          .ifPresent(pairState ->
              byParty.computeIfAbsent(pairState.otherParty(), _ -> new ArrayList<>()).add(pair));
    }
    byParty.forEach((party, pairs) -> {
      boolean isNew = !loopsByParty.containsKey(party);
      PartyRequestLoop partyLoop = loopsByParty.computeIfAbsent(party, PartyRequestLoop::new);
      partyLoop.add(pairs);
      if (isNew) {
        partyLoop.requestLoop.start();
      } else {
        partyLoop.requestLoop.wake();
      }
    });
    return detailExchange.retryAccusations() ? ACCUSATION_RETRY_INTERVAL : IDLE_INTERVAL;
  }

  /**
   * Requests the exact volumes of one other party's notices that are close to this party's notices.
   */
  private final class PartyRequestLoop {
    private final String party;
    private final Loop requestLoop;
    private final RetryDelays retryDelays = new RetryDelays(IDLE_INTERVAL);
    private final RunningTasks.Reporter progress = runningTasks.newReporter();

    /** The pairs that earlier rounds of the reported task have decided. */
    private int decidedPairCount;

    /**
     * The pairs of notices for which volumes must be requested from the other party in the next
     * attempt. Guarded by this object's lock.
     */
    private final Set<NoticePair> pendingPairs = new LinkedHashSet<>();

    PartyRequestLoop(String party) {
      this.party = party;
      this.requestLoop = threads.newLoop("details of " + party, this::requestPendingDetails);
    }

    synchronized void add(Collection<NoticePair> pairs) {
      pendingPairs.addAll(pairs);
    }

    private synchronized List<NoticePair> takePendingPairs() {
      List<NoticePair> all = new ArrayList<>(pendingPairs);
      pendingPairs.clear();
      return all;
    }

    /**
     * Requests the other party's exact volumes for all pending pairs of notices. Returns how long
     * to wait before retrying the pairs that remain undecided.
     */
    private Duration requestPendingDetails() {
      Map<EntityId, List<NoticePair>> pairsByOwnNotice = new LinkedHashMap<>();
      for (NoticePair pair : takePendingPairs()) {
        if (conflictTracker
            .findPairState(pair)
            .filter(pairState -> !pairState.hasEnded())
            .isPresent()) {
          pairsByOwnNotice.computeIfAbsent(pair.own(), _ -> new ArrayList<>()).add(pair);
        }
      }
      if (pairsByOwnNotice.isEmpty()) {
        endProgress();
        return IDLE_INTERVAL;
      }
      int total = decidedPairCount + pairsByOwnNotice.values().stream().mapToInt(List::size).sum();
      // Terms must be present here, because pairs of nearby notices are tracked only while terms
      // are in force.
      DetailRound round =
          new DetailRound(
              detailExchange,
              pairComparison,
              warnings,
              dispatchLoop::isClosed,
              party,
              terms.get().orElseThrow(),
              pendingCount -> reportProgress(total - pendingCount, total));
      boolean answered = false;
      try {
        answered = round.tryRequestVolumes(pairsByOwnNotice.values());
      } finally {
        decidedPairCount = total - round.pendingPairs().size();
        // Pairs that the party does not answer for are shown as possible conflicts instead.
        if (!round.wasRateLimited() && !(answered && hasPendingPairs())) {
          endProgress();
        }
        add(round.pendingPairs());
        // Wake the main loop, because an answer may have contained false volumes, and that loop
        // retries the resulting accusation.
        dispatchLoop.wake();
      }
      return retryDelays.nextDelay(!answered, round.pendingPairs());
    }

    private synchronized boolean hasPendingPairs() {
      return !pendingPairs.isEmpty();
    }

    private void reportProgress(int done, int total) {
      Sentence summary = Sentence.of("progress.comparing", party, done, total);
      progress.report(new RunningTask(TaskKind.COMPARING, summary, done, total));
    }

    private void endProgress() {
      decidedPairCount = 0;
      progress.close();
    }
  }

  /**
   * Returns the conflict between one of this party's notices and the known volumes of another
   * notice, if any.
   */
  public static Optional<Conflict> findConflict(
      NoticeRef own,
      List<ExactVolume> ownVolumes,
      NoticeRef other,
      List<ExactVolume> otherVolumes,
      Terms terms) {
    return otherVolumes.isEmpty()
        ? Optional.empty()
        : KnownVolumes.of(List.of(new NoticeVolumes(other, otherVolumes)), terms)
            .conflictsOf(new NoticeVolumes(own, ownVolumes))
            .stream()
            .findFirst();
  }

  /**
   * Checks the given pairs of notices for conflicts again, using the volumes already disclosed and
   * the terms now in force. Pairs that need more volumes are queued. This is needed after startup
   * and after a change of the terms.
   */
  public void reevaluatePairs(Collection<NoticePair> pairs) {
    List<NoticePair> undecided = new ArrayList<>();
    for (NoticePair pair : pairs) {
      try {
        pairComparison.tryDecideConflict(pair).ifPresent(_ -> undecided.add(pair));
      } catch (IOException e) {
        conflictTracker
            .findPairState(pair)
            .ifPresent(pairState ->
                conflictTracker.updateAssessment(
                    pairState.own(), pairState.other(), ConflictAssessment.NOT_ASKED));
        undecided.add(pair);
      }
    }
    enqueue(undecided);
  }

  @Override
  public void close() {
    dispatchLoop.close();
    loopsByParty.values().forEach(each -> each.requestLoop.close());
  }
}
