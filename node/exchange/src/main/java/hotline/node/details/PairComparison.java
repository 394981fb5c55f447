package hotline.node.details;

import hotline.airspace.Extent;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.DeclaredVolumes;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.disclosure.RecordedNotice;
import hotline.line.planning.Conflict;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
import hotline.node.details.ConflictRequests.Request;
import hotline.node.details.ConflictTracker.ConflictAssessment;
import hotline.node.details.ConflictTracker.NoticePair;
import hotline.node.details.ConflictTracker.PairState;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether two notices conflict, from the volumes that have been disclosed so far. Only this
 * class declares two notices clear of each other, and it does so only when the other party has
 * answered for all airspace within the minima of this party's notice.
 *
 * <p>This class is thread-safe. Decisions are serialised, so that one made under old terms cannot
 * overwrite one made under new terms.
 */
final class PairComparison {
  /**
   * A pair of notice versions for which more volumes must be requested.
   *
   * @param surroundings the {@linkplain SurroundingsIndex surroundings} of this party's notice
   * @param unansweredExtents the parts of the surroundings for which the other notice's volumes are
   *     unknown; never empty
   */
  record UndecidedPair(
      RecordedNotice own,
      RecordedNotice other,
      Extents surroundings,
      List<Extent> unansweredExtents) {
    NoticePair pair() {
      return new NoticePair(own.notice().entity(), other.notice().entity());
    }
  }

  private static final int CACHED_COMPARISONS_MAX = 10_000;

  /**
   * Identifies the input of a comparison. The disclosed volumes of a version are only ever added
   * to, so their number identifies them.
   */
  private record Comparison(NoticeRef own, NoticeRef other, int disclosedVolumeCount) {}

  /** A pair is assessed after each answer, and most answers add no volume to it. */
  private final Map<Comparison, Optional<Conflict>> comparisons =
      BoundedMap.evictingOldest(CACHED_COMPARISONS_MAX);

  private record Amendment(Comparison comparison, Request asked) {}

  /** Whether each amended conflict is no worse than the one that was answered. */
  private final Map<Amendment, Boolean> amendments =
      BoundedMap.evictingOldest(CACHED_COMPARISONS_MAX);

  private final Set<List<NoticeRef>> incompleteDisclosures =
      Collections.newSetFromMap(BoundedMap.evictingOldest(CACHED_COMPARISONS_MAX));

  private @Nullable Terms termsOfComparisons;

  private final DetailExchange detailExchange;
  private final ConflictTracker conflictTracker;
  private final SurroundingsIndex surroundingsIndex;
  private final Supplier<Optional<Terms>> terms;
  private final Consumer<PairState> pairStateListener;

  PairComparison(
      DetailExchange detailExchange,
      ConflictTracker conflictTracker,
      SurroundingsIndex surroundingsIndex,
      Supplier<Optional<Terms>> terms,
      Consumer<PairState> pairStateListener) {
    this.detailExchange = detailExchange;
    this.conflictTracker = conflictTracker;
    this.surroundingsIndex = surroundingsIndex;
    this.terms = terms;
    this.pairStateListener = pairStateListener;
  }

  /**
   * Decides whether two notices conflict, if all the necessary volumes have been disclosed.
   * Otherwise returns a description of the airspace for which volumes must still be requested.
   */
  synchronized Optional<UndecidedPair> tryDecideConflict(NoticePair pair) throws IOException {
    PairState pairState =
        conflictTracker.findPairState(pair).filter(each -> !each.hasEnded()).orElse(null);
    Terms currentTerms = terms.get().orElse(null);
    if (pairState == null || currentTerms == null) {
      return Optional.empty();
    }
    RecordedNotice own = detailExchange.findRecordedNotice(pairState.own()).orElse(null);
    RecordedNotice other = detailExchange.findRecordedNotice(pairState.other()).orElse(null);
    if (own == null || other == null) {
      // One of the two notices has ended or has a newer version, so there is nothing to decide. The
      // conflict tracker will learn of this shortly.
      return Optional.empty();
    }
    Extents ownSurroundings =
        surroundingsIndex.surroundingsOf(own.notice(), own.extents(), currentTerms);
    List<Extent> unanswered =
        detailExchange.unansweredExtents(ownSurroundings, other, currentTerms);
    if (conflictTracker.setFullyCompared(pair, unanswered.isEmpty())
        && pairState.assessment() instanceof ConflictAssessment.Exact) {
      pairStateListener.accept(pairState);
    }
    if (unanswered.isEmpty()) {
      updateAssessmentIfChanged(
          pairState,
          assessDisclosedVolumes(pairState, currentTerms, new ConflictAssessment.Clear()));
      return Optional.empty();
    }
    if (!own.live() || !other.live()) {
      decideExpiredPair(pairState, own, other, currentTerms);
      return Optional.empty();
    }
    // If the volumes disclosed so far already prove a conflict, report it without waiting for the
    // remaining answers.
    ConflictAssessment possible =
        pairState.assessment() instanceof ConflictAssessment.Possible known
            ? known
            : ConflictAssessment.NOT_ASKED;
    updateAssessmentIfChanged(pairState, assessDisclosedVolumes(pairState, currentTerms, possible));
    return Optional.of(new UndecidedPair(own, other, ownSurroundings, unanswered));
  }

  /**
   * Decides a pair of notices when the time span of one of them has passed, so that no more volumes
   * will be disclosed. The pair is dropped if no conflict is known and the only airspace without an
   * answer is the margin around this party's extents. Older releases did not ask about that margin.
   * Without this rule, every past pair of nearby notices would appear after an upgrade as a
   * possible conflict that nobody can resolve.
   */
  private void decideExpiredPair(
      PairState pairState, RecordedNotice own, RecordedNotice other, Terms currentTerms)
      throws IOException {
    ConflictAssessment assessment =
        assessDisclosedVolumes(pairState, currentTerms, ConflictAssessment.NOT_ASKED);
    if (assessment instanceof ConflictAssessment.Possible
        && (detailExchange.unansweredExtents(own.extents(), other, currentTerms).isEmpty()
            || detailExchange.store().wasAnsweredBeforeUpgrade(own.notice(), other.notice()))) {
      conflictTracker.endPairIfUnchanged(pairState).ifPresent(pairStateListener);
    } else {
      updateAssessmentIfChanged(pairState, assessment);
    }
  }

  /**
   * Marks two notices as a possible conflict because the other party's answers are missing. If the
   * volumes disclosed so far already prove a conflict, that conflict is reported instead.
   */
  synchronized void markUndecided(UndecidedPair undecidedPair, String reason) {
    Terms currentTerms = terms.get().orElse(null);
    PairState pairState = conflictTracker.findPairState(undecidedPair.pair()).orElse(null);
    if (pairState == null
        || currentTerms == null
        || !pairState.own().equals(undecidedPair.own().notice())
        || !pairState.other().equals(undecidedPair.other().notice())) {
      return;
    }
    onDisclosureFailed(undecidedPair.pair());
    ConflictAssessment possible = new ConflictAssessment.Possible(reason);
    try {
      updateAssessmentIfChanged(
          pairState, assessDisclosedVolumes(pairState, currentTerms, possible));
    } catch (IOException e) {
      updateAssessmentIfChanged(pairState, possible);
    }
  }

  /**
   * Notes that the volumes of a pair have not all arrived. The missing ones could hide a worse
   * conflict, so an answer about earlier versions does not apply until they have.
   */
  synchronized void onDisclosureFailed(NoticePair pair) {
    conflictTracker
        .findPairState(pair)
        .filter(each -> !conflictTracker.isFullyKnownConflict(each))
        .ifPresent(each -> {
          incompleteDisclosures.add(versionsOf(each));
          if (conflictTracker.requests().setContinued(each, Optional.empty())) {
            pairStateListener.accept(each);
          }
        });
  }

  private static List<NoticeRef> versionsOf(PairState pairState) {
    return List.of(pairState.own(), pairState.other());
  }

  /**
   * Compares this party's volumes with those that the other party has disclosed. Returns the
   * conflict that is found, or {@code fallback} if there is none.
   */
  private ConflictAssessment assessDisclosedVolumes(
      PairState pairState, Terms currentTerms, ConflictAssessment fallback) throws IOException {
    NoticeRef own = pairState.own();
    Optional<DeclaredVolumes> ownVolumes = detailExchange.store().declared().find(own);
    if (ownVolumes.isEmpty()) {
      return new ConflictAssessment.Possible("the own volumes are not here");
    }
    if (!currentTerms.equals(termsOfComparisons)) {
      comparisons.clear();
      amendments.clear();
      termsOfComparisons = currentTerms;
    }
    List<ExactVolume> otherVolumes =
        List.copyOf(detailExchange.store().disclosedVolumes(pairState.other()).values());
    var comparison = new Comparison(own, pairState.other(), otherVolumes.size());
    Optional<Conflict> conflict =
        comparisons.computeIfAbsent(
            comparison,
            _ ->
                DetailLoop.findConflict(
                    own, ownVolumes.get(), pairState.other(), otherVolumes, currentTerms));
    boolean areAllVolumesKnown = fallback instanceof ConflictAssessment.Clear;
    if (conflict.isPresent()) {
      // This precedes the new assessment, which would otherwise cause a new request.
      Optional<Request> earlier =
          areAllVolumesKnown || !incompleteDisclosures.contains(versionsOf(pairState))
              ? findAnswered(pairState, comparison, conflict.get(), currentTerms)
              : Optional.empty();
      if (conflictTracker.requests().setContinued(pairState, earlier)) {
        pairStateListener.accept(pairState);
      }
    } else if (areAllVolumesKnown) {
      conflictTracker.requests().onResolved(pairState);
    }
    return conflict
        .map(each -> areAllVolumesKnown ? each : each.withUnknownVolumes())
        .<ConflictAssessment>map(ConflictAssessment.Exact::new)
        .orElse(fallback);
  }

  /** Returns the answered request about earlier versions, unless the conflict has become worse. */
  private Optional<Request> findAnswered(
      PairState pairState, Comparison comparison, Conflict conflict, Terms currentTerms)
      throws IOException {
    Request asked = conflictTracker.requests().findAnsweredBefore(pairState).orElse(null);
    if (asked == null) {
      return Optional.empty();
    }
    var amendment = new Amendment(comparison, asked);
    Boolean isNoWorse = amendments.get(amendment);
    if (isNoWorse == null) {
      isNoWorse =
          new AmendedConflicts(detailExchange.store(), currentTerms).isNoWorse(conflict, asked);
      amendments.put(amendment, isNoWorse);
    }
    return isNoWorse ? Optional.of(asked) : Optional.empty();
  }

  private void updateAssessmentIfChanged(PairState pairState, ConflictAssessment assessment) {
    if (!assessment.equals(pairState.assessment())) {
      conflictTracker
          .updateAssessment(pairState.own(), pairState.other(), assessment)
          .ifPresent(pairStateListener);
    }
  }
}
