package hotline.node.details;

import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.notice.Notice;
import hotline.line.planning.Conflict;
import hotline.node.base.CheckLimits;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks possible conflicts between this party's notices and those of other parties. Two notices
 * form a pair when the {@link SurroundingsIndex} finds that they are close. A pair is a possible
 * conflict until the other party's exact volumes arrive, and is then either an exact conflict or
 * clear. If there are too many pairs, only the nearest are tracked; see {@link NearestPairs}.
 *
 * <p>This class is thread-safe.
 */
public final class ConflictTracker {
  /**
   * The number of tracked pairs of notices above which the oldest ended conflicts are dropped.
   * Below this number, ended conflicts are retained so that officers can review them.
   */
  private static final int ENDED_PAIR_EVICTION_THRESHOLD = 10_000;

  /** One of this party's notices and another party's notice, regardless of version. */
  public record NoticePair(EntityId own, EntityId other) {}

  /** What this node knows about whether two notices conflict. */
  public sealed interface ConflictAssessment {
    /**
     * The initial assessment of two notices, before the other party has answered a request for its
     * exact volumes.
     */
    Possible NOT_ASKED = new Possible("not asked yet");

    /**
     * The other party's exact volumes are not known yet, so the two notices are treated as being in
     * conflict.
     */
    record Possible(String reason) implements ConflictAssessment {}

    /** The two flights come closer than the separation minima. */
    record Exact(Conflict conflict) implements ConflictAssessment {}

    /**
     * The two flights do not conflict. The other party has disclosed all of its volumes within the
     * separation minima, and they have been verified and compared.
     */
    record Clear() implements ConflictAssessment {}
  }

  /**
   * The current state of a pair of notices.
   *
   * @param ownIndex the record index of this party's version; the later of the two notices has to
   *     move
   * @param lastConflict the pair's last exact conflict, or null if it never had one
   * @param hasEnded whether the notices are no longer close to each other, or one of them has ended
   */
  public record PairState(
      NoticeRef own,
      long ownIndex,
      NoticeRef other,
      long otherIndex,
      String otherParty,
      ConflictAssessment assessment,
      @Nullable Conflict lastConflict,
      boolean hasEnded) {
    /** Returns the IDs of the two notices. */
    public NoticePair pair() {
      return new NoticePair(own.entity(), other.entity());
    }

    /** Returns whether this party's notice was recorded later, and therefore has to move. */
    public boolean mustOwnNoticeMove() {
      return ownIndex > otherIndex;
    }

    private PairState withAssessment(ConflictAssessment newAssessment) {
      return new PairState(
          own,
          ownIndex,
          other,
          otherIndex,
          otherParty,
          newAssessment,
          newAssessment instanceof ConflictAssessment.Exact(Conflict conflict)
              ? conflict
              : lastConflict,
          false);
    }

    private PairState asEnded() {
      return new PairState(
          own, ownIndex, other, otherIndex, otherParty, assessment, lastConflict, true);
    }
  }

  private final Consumer<PairState> pairStateListener;
  private volatile Set<EntityId> flightsOffTheirPaths = Set.of();

  /**
   * The state of each tracked pair of notices. This map and the other collections of this class are
   * guarded by this object's lock.
   */
  private final Map<NoticePair, PairState> pairStates = new LinkedHashMap<>();

  private final Map<EntityId, Set<NoticePair>> pairsByNotice = new HashMap<>();

  /** The pairs for which some of the other party's nearby volumes are still unknown. */
  private final Set<NoticePair> partlyComparedPairs = new HashSet<>();

  private final NearestPairs nearestPairs;

  private final ConflictRequests requests;

  /**
   * Creates an empty tracker. The listener is called whenever the state of a pair of notices
   * changes. It is called with the tracker's lock held, so it must return quickly.
   */
  public ConflictTracker(Consumer<PairState> pairStateListener, CheckLimits limits) {
    this(pairStateListener, limits, new ConflictRequests());
  }

  private ConflictTracker(
      Consumer<PairState> pairStateListener, CheckLimits limits, ConflictRequests requests) {
    this.pairStateListener = pairStateListener;
    this.requests = requests;
    nearestPairs = new NearestPairs(this::hasHadExactConflict, limits.nearbyFlights());
  }

  /** Returns the CONFLICT messages about the tracked pairs. */
  public ConflictRequests requests() {
    return requests;
  }

  /**
   * Returns a new tracker for a view of the past. It holds the given earlier states of the pairs of
   * notices, and a copy of this tracker's current CONFLICT messages.
   */
  public ConflictTracker withPastState(List<PairState> pastStates) {
    ConflictTracker past = new ConflictTracker(_ -> {}, CheckLimits.DEFAULT, requests.copy());
    pastStates.forEach(past::storePairState);
    return past;
  }

  /**
   * Replaces the set of other parties' notices that are close to one of this party's notices.
   *
   * @return the pairs whose details must be requested
   */
  public synchronized List<NoticePair> updateOwnNotice(
      Notice own, Collection<Notice> nearbyOtherNotices) {
    Set<NoticePair> currentPairs = new HashSet<>();
    List<NoticePair> toRequest = new ArrayList<>();
    for (Notice other : nearestPairs.selectNotices(own, nearbyOtherNotices)) {
      currentPairs.add(new NoticePair(own.entity(), other.entity()));
      toRequest.addAll(trackPair(own, other));
    }
    endPairsExcept(own.entity(), currentPairs);
    return toRequest;
  }

  /**
   * Replaces the set of this party's notices that are close to another party's notice, and returns
   * the pairs whose details must be requested.
   */
  public synchronized List<NoticePair> updateOtherNotice(
      Notice other, Collection<Notice> ownNotices) {
    Set<NoticePair> currentPairs = new HashSet<>();
    List<NoticePair> toRequest = new ArrayList<>();
    for (Notice own : ownNotices) {
      NoticePair pair = new NoticePair(own.entity(), other.entity());
      PairState before = pairStates.get(pair);
      if (before == null || before.hasEnded()) {
        NearestPairs.AdmissionResult admission = nearestPairs.admitPair(own, other);
        admission.displacedPair().ifPresent(this::endPair);
        if (!admission.isCompared()) {
          continue;
        }
      }
      currentPairs.add(pair);
      toRequest.addAll(trackPair(own, other));
    }
    endPairsExcept(other.entity(), currentPairs);
    return toRequest;
  }

  /**
   * Returns, for each other party, how many of this party's notices are incompletely checked
   * against it. Such a notice is close to more of that party's notices than this node can compare.
   */
  public synchronized SortedMap<String, Integer> incompletelyCheckedCountsByParty() {
    return nearestPairs.incompletelyCheckedCountsByParty();
  }

  /** Names the parties that have too many notices near this party's, if there are any. */
  public Optional<Sentence> describeSkippedPairs() {
    List<Sentence> parties =
        incompletelyCheckedCountsByParty().entrySet().stream()
            .map(each -> Sentence.of("notice.not-compared.party", each.getKey(), each.getValue()))
            .toList();
    return parties.isEmpty()
        ? Optional.empty()
        : Optional.of(Sentence.of("notice.not-compared", parties));
  }

  /**
   * Returns the IDs of this party's notices that should be searched for conflicts again. Some
   * nearby notices were skipped because of the limit on comparisons, and there is now capacity to
   * compare them.
   */
  public synchronized Set<EntityId> noticesWithRoomForMorePairs() {
    return nearestPairs.noticesWithRoomForMorePairs();
  }

  private boolean hasHadExactConflict(NoticePair pair) {
    PairState pairState = pairStates.get(pair);
    return pairState != null && pairState.lastConflict() != null;
  }

  private List<NoticePair> trackPair(Notice own, Notice other) {
    NoticePair pair = new NoticePair(own.entity(), other.entity());
    PairState before = pairStates.get(pair);
    boolean isUnchanged =
        before != null
            && !before.hasEnded()
            && before.own().equals(own.versionRef())
            && before.other().equals(other.versionRef());
    if (isUnchanged) {
      return List.of();
    }
    storePairState(
        new PairState(
            own.versionRef(),
            own.index(),
            other.versionRef(),
            other.index(),
            other.party(),
            ConflictAssessment.NOT_ASKED,
            before == null ? null : before.lastConflict(),
            false));
    return List.of(pair);
  }

  private void storePairState(PairState pairState) {
    NoticePair pair = pairState.pair();
    pairStates.put(pair, pairState);
    pairsByNotice.computeIfAbsent(pair.own(), _ -> new HashSet<>()).add(pair);
    pairsByNotice.computeIfAbsent(pair.other(), _ -> new HashSet<>()).add(pair);
    pairStateListener.accept(pairState);
  }

  private void endPairsExcept(EntityId entity, Set<NoticePair> currentPairs) {
    for (NoticePair pair : List.copyOf(pairsByNotice.getOrDefault(entity, Set.of()))) {
      if (!currentPairs.contains(pair)) {
        endPair(pair);
      }
    }
  }

  /** Returns the IDs of all notices that belong to a tracked pair of nearby notices. */
  public synchronized Set<EntityId> trackedNoticeIds() {
    return new HashSet<>(pairsByNotice.keySet());
  }

  /** Handles the end of a notice by marking every pair of notices that includes it as ended. */
  public synchronized void endNotice(EntityId entity) {
    endPairsExcept(entity, Set.of());
    nearestPairs.removeNotice(entity);
  }

  /**
   * Marks a pair of notices as ended, provided that its current state still equals the given one.
   * Returns that state if the pair was ended, and empty otherwise.
   */
  synchronized Optional<PairState> endPairIfUnchanged(PairState pairState) {
    Optional<PairState> unchanged = findPairState(pairState.pair()).filter(pairState::equals);
    unchanged.map(PairState::pair).ifPresent(this::endPair);
    return unchanged;
  }

  private void endPair(NoticePair pair) {
    PairState before = pairStates.get(pair);
    if (before == null || before.hasEnded()) {
      return;
    }
    nearestPairs.remove(pair, before.otherParty());
    requests.onResolved(before);
    pairStateListener.accept(before.asEnded());
    if (before.lastConflict() == null) {
      removePair(pair);
    } else {
      pairStates.put(pair, before.asEnded());
      evictOldestEndedPair();
    }
  }

  private void evictOldestEndedPair() {
    if (pairStates.size() > ENDED_PAIR_EVICTION_THRESHOLD) {
      pairStates.values().stream()
          .filter(PairState::hasEnded)
          .findFirst()
          .map(PairState::pair)
          .ifPresent(this::removePair);
    }
  }

  private void removePair(NoticePair pair) {
    pairStates.remove(pair);
    partlyComparedPairs.remove(pair);
    for (EntityId entity : List.of(pair.own(), pair.other())) {
      Set<NoticePair> pairs = pairsByNotice.get(entity);
      if (pairs != null && pairs.remove(pair) && pairs.isEmpty()) {
        pairsByNotice.remove(entity);
      }
    }
  }

  /**
   * Stores a new assessment of whether two notice versions conflict, and returns the updated state
   * of the pair. Returns empty, and changes nothing, if the pair has ended or either version has
   * been superseded.
   */
  public synchronized Optional<PairState> updateAssessment(
      NoticeRef own, NoticeRef other, ConflictAssessment assessment) {
    NoticePair pair = new NoticePair(own.entity(), other.entity());
    PairState before = pairStates.get(pair);
    if (before == null
        || before.hasEnded()
        || !before.own().equals(own)
        || !before.other().equals(other)) {
      return Optional.empty();
    }
    PairState after = before.withAssessment(assessment);
    pairStates.put(pair, after);
    pairStateListener.accept(after);
    return Optional.of(after);
  }

  /** Notes whether all nearby volumes of a pair are known, and returns whether that is news. */
  synchronized boolean setFullyCompared(NoticePair pair, boolean isFullyCompared) {
    return isFullyCompared
        ? partlyComparedPairs.remove(pair)
        : pairStates.containsKey(pair) && partlyComparedPairs.add(pair);
  }

  /** Returns whether a pair is an exact conflict to which no undisclosed volume can add. */
  public synchronized boolean isFullyKnownConflict(PairState pairState) {
    return pairState.assessment() instanceof ConflictAssessment.Exact
        && pairState.equals(pairStates.get(pairState.pair()))
        && !partlyComparedPairs.contains(pairState.pair());
  }

  /** Replaces the set of flights whose aircraft are tracked away from their declared paths. */
  public void setFlightsOffTheirPaths(Set<EntityId> flights) {
    flightsOffTheirPaths = Set.copyOf(flights);
  }

  /** Returns the flights whose aircraft are tracked away from their declared paths. */
  public Set<EntityId> flightsOffTheirPaths() {
    return flightsOffTheirPaths;
  }

  /** Returns the conflict state of a pair of notices, or empty if the pair is not tracked. */
  public synchronized Optional<PairState> findPairState(NoticePair pair) {
    return Optional.ofNullable(pairStates.get(pair));
  }

  /** Returns the conflict states of all tracked pairs of notices. */
  public synchronized List<PairState> allPairStates() {
    return new ArrayList<>(pairStates.values());
  }

  /** Returns the conflict states of all tracked pairs of notices that include the given notice. */
  public synchronized List<PairState> pairStatesOf(EntityId entity) {
    return pairsByNotice.getOrDefault(entity, Set.of()).stream().map(pairStates::get).toList();
  }

  /**
   * Returns whether two notices may still be in conflict, which is the case unless the pair has
   * ended or is known to be clear.
   */
  public static boolean mayStillConflict(PairState pairState) {
    return !pairState.hasEnded() && !(pairState.assessment() instanceof ConflictAssessment.Clear);
  }
}
