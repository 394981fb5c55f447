package hotline.node.details;

import hotline.line.base.EntityId;
import hotline.line.notice.Notice;
import hotline.node.details.ConflictTracker.NoticePair;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Limits how many notices of another party are compared with one of this party's notices when very
 * many are close to it. It selects the nearest notices, and every notice with which a conflict has
 * already been found. The limits apply to each party separately, so one party's notices cannot
 * displace another's.
 *
 * <p>This class is not thread-safe.
 */
final class NearestPairs {
  /**
   * The number of pairs with one other party from which each of this party's notices gets only an
   * equal share of that number. The total therefore stays below about twice as many.
   */
  private static final int MAX_PAIRS_PER_PARTY = 20_000;

  private static final int MIN_PAIRS_PER_NOTICE = 5;

  /**
   * Identifies the group of pairs that one of this party's notices forms with the notices of one
   * other party.
   */
  private record NoticeAndParty(EntityId own, String party) {}

  private record Candidate(long distanceMm, EntityId other) implements Comparable<Candidate> {
    private static final Comparator<Candidate> NEAREST_FIRST =
        Comparator.comparingLong(Candidate::distanceMm).thenComparing(Candidate::other);

    static Candidate of(Notice own, Notice other) {
      long distanceMm =
          own.extents().getFirst().cells().distanceMm(other.extents().getFirst().cells());
      return new Candidate(distanceMm, other.entity());
    }

    @Override
    public int compareTo(Candidate that) {
      return NEAREST_FIRST.compare(this, that);
    }
  }

  private final Map<NoticeAndParty, NavigableSet<Candidate>> selectedCandidates = new HashMap<>();

  /**
   * For each other party, the number of this party's notices that are close to at least one notice
   * of that party.
   */
  private final Map<String, Integer> ownNoticeCountByParty = new HashMap<>();

  private final Set<NoticeAndParty> groupsOverPairLimit = new HashSet<>();

  private final Map<String, Integer> pairCountByParty = new HashMap<>();
  private final Predicate<NoticePair> hasEverConflicted;
  private final int pairsPerNoticeMax;

  /**
   * Creates a selector with no notices.
   *
   * @param hasEverConflicted tests whether a conflict has ever been found between the two notices
   *     of a pair
   * @param pairsPerNoticeMax the number of one party's notices that are compared with each of this
   *     party's notices
   */
  NearestPairs(Predicate<NoticePair> hasEverConflicted, int pairsPerNoticeMax) {
    this.pairsPerNoticeMax = pairsPerNoticeMax;
    this.hasEverConflicted = hasEverConflicted;
  }

  private int pairLimitPerNotice(String party) {
    int share = MAX_PAIRS_PER_PARTY / Math.max(1, ownNoticeCountByParty.getOrDefault(party, 0));
    return pairCountByParty.getOrDefault(party, 0) < MAX_PAIRS_PER_PARTY
        ? pairsPerNoticeMax
        : Math.min(Math.max(share, MIN_PAIRS_PER_NOTICE), pairsPerNoticeMax);
  }

  /** Selects the notices to compare with {@code own} from all those that are close to it. */
  List<Notice> selectNotices(Notice own, Collection<Notice> nearbyOtherNotices) {
    removeNotice(own.entity());
    Map<String, List<Notice>> byParty = new TreeMap<>();
    nearbyOtherNotices.forEach(
        each -> byParty.computeIfAbsent(each.party(), _ -> new ArrayList<>()).add(each));
    List<Notice> chosen = new ArrayList<>();
    byParty.forEach((party, partyNotices) -> {
      int limit = pairLimitPerNotice(party);
      List<Notice> nearest =
          partyNotices.size() <= limit ? partyNotices : selectNearest(own, partyNotices, limit);
      nearest.forEach(each -> addPair(own, each));
      if (nearest.size() < partyNotices.size()) {
        groupsOverPairLimit.add(new NoticeAndParty(own.entity(), party));
      }
      chosen.addAll(nearest);
    });
    return chosen;
  }

  private List<Notice> selectNearest(Notice own, List<Notice> partyNotices, int limit) {
    SortedMap<Candidate, Notice> byDistance = new TreeMap<>();
    partyNotices.forEach(each -> byDistance.put(Candidate.of(own, each), each));
    List<Notice> nearest = new ArrayList<>();
    for (Notice each : byDistance.values()) {
      if (nearest.size() < limit || hasKnownConflict(own.entity(), each.entity())) {
        nearest.add(each);
      }
    }
    return nearest;
  }

  private boolean hasKnownConflict(EntityId own, EntityId other) {
    return hasEverConflicted.test(new NoticePair(own, other));
  }

  private void addPair(Notice own, Notice other) {
    boolean isNew =
        selectedCandidates
            .computeIfAbsent(
                new NoticeAndParty(own.entity(), other.party()),
                group -> {
                  ownNoticeCountByParty.merge(group.party(), 1, Integer::sum);
                  return new TreeSet<>();
                })
            .add(Candidate.of(own, other));
    pairCountByParty.merge(other.party(), isNew ? 1 : 0, Integer::sum);
  }

  /**
   * The decision on a new pair of nearby notices: whether it will be compared, and which more
   * distant pair is dropped to make room for it, if any.
   */
  record AdmissionResult(boolean isCompared, Optional<NoticePair> displacedPair) {}

  /**
   * Decides whether two nearby notices will be compared. If the limit on comparisons has been
   * reached, the new pair can displace a more distant pair.
   */
  AdmissionResult admitPair(Notice own, Notice other) {
    NoticeAndParty group = new NoticeAndParty(own.entity(), other.party());
    NavigableSet<Candidate> current = selectedCandidates.getOrDefault(group, new TreeSet<>());
    if (current.size() < pairLimitPerNotice(other.party())
        || hasKnownConflict(own.entity(), other.entity())) {
      addPair(own, other);
      return new AdmissionResult(true, Optional.empty());
    }
    groupsOverPairLimit.add(group);
    Candidate candidate = Candidate.of(own, other);
    Iterator<Candidate> farthestFirst = current.descendingIterator();
    while (farthestFirst.hasNext()) {
      Candidate farthest = farthestFirst.next();
      if (farthest.compareTo(candidate) <= 0) {
        break;
      }
      if (!hasKnownConflict(own.entity(), farthest.other())) {
        farthestFirst.remove();
        current.add(candidate);
        return new AdmissionResult(
            true, Optional.of(new NoticePair(own.entity(), farthest.other())));
      }
    }
    return new AdmissionResult(false, Optional.empty());
  }

  /** Removes a pair of notices from the selection, because it no longer needs to be compared. */
  void remove(NoticePair pair, String party) {
    NoticeAndParty group = new NoticeAndParty(pair.own(), party);
    NavigableSet<Candidate> current = selectedCandidates.get(group);
    if (current != null && current.removeIf(each -> each.other().equals(pair.other()))) {
      pairCountByParty.merge(party, -1, Integer::sum);
      if (current.isEmpty()) {
        removeGroup(group);
      }
    }
  }

  /** Removes from the selection every pair that includes the given notice of this party. */
  void removeNotice(EntityId own) {
    List.copyOf(ownNoticeCountByParty.keySet())
        .forEach(party -> removeGroup(new NoticeAndParty(own, party)));
  }

  private void removeGroup(NoticeAndParty group) {
    NavigableSet<Candidate> removed = selectedCandidates.remove(group);
    if (removed != null) {
      pairCountByParty.merge(group.party(), -removed.size(), Integer::sum);
      ownNoticeCountByParty.merge(group.party(), -1, Integer::sum);
    }
    groupsOverPairLimit.remove(group);
  }

  /**
   * Returns, for each other party, how many of this party's notices are incompletely checked
   * against it. Such a notice is close to more of that party's notices than this node can compare.
   */
  SortedMap<String, Integer> incompletelyCheckedCountsByParty() {
    SortedMap<String, Integer> count = new TreeMap<>();
    groupsOverPairLimit.forEach(group -> count.merge(group.party(), 1, Integer::sum));
    return count;
  }

  /**
   * Returns the IDs of this party's notices that have capacity for more comparisons again, after
   * some nearby notices were skipped because of the limit.
   */
  Set<EntityId> noticesWithRoomForMorePairs() {
    Set<EntityId> noticesWithRoom = new HashSet<>();
    for (NoticeAndParty group : groupsOverPairLimit) {
      int current = selectedCandidates.getOrDefault(group, new TreeSet<>()).size();
      if (current < pairLimitPerNotice(group.party()) * 3 / 4) {
        noticesWithRoom.add(group.own());
      }
    }
    return noticesWithRoom;
  }
}
