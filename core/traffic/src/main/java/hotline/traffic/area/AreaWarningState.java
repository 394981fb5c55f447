package hotline.traffic.area;

import hotline.traffic.track.Contacts;
import hotline.traffic.track.Contacts.Status;
import hotline.traffic.track.LostContact;
import hotline.traffic.watch.Situation;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The mutable state of one area's warning. Not thread-safe. */
final class AreaWarningState {
  /** An intrusion stays in the warning for this long after it was last detected. */
  private static final long INTRUSION_HOLD_US = 5_000_000;

  /** An aircraft that intrudes again within this time is not new, and needs no acknowledgement. */
  private static final long REENTRY_WINDOW_US = 60_000_000;

  /** How long a lost intruder is listed beside the others, which a busy area must limit. */
  private static final long LOST_LISTED_US = 600_000_000;

  private record TrackedIntrusion(
      Intrusion intrusion, long lastUs, boolean wasInside, boolean wasExact) {}

  final boolean forOwnArea;
  private final long number;
  private final long raisedUs;
  private final Map<String, TrackedIntrusion> intrusionsByTrack = new HashMap<>();

  /** When each intrusion was last found, until its aircraft is seen outside or is lost. */
  private final Map<String, Long> unresolvedSinceUs = new HashMap<>();

  private final Map<String, LostContact> lossesByTrack = new TreeMap<>();

  /**
   * The intruders that had no height when they were last found. They count as having left once
   * their position is outside the area.
   */
  private final Set<String> foundWithoutHeight = new HashSet<>();

  private boolean wasContactLost;
  private long lastLossUs = Long.MIN_VALUE;
  private long lastUs;
  private int revision;

  AreaWarningState(long number, boolean forOwnArea, long nowUs) {
    this.number = number;
    this.forOwnArea = forOwnArea;
    raisedUs = nowUs;
    lastUs = nowUs;
  }

  /** Returns the aircraft whose contact decides how this warning ends. */
  Stream<String> followedTracks() {
    return Stream.concat(unresolvedSinceUs.keySet().stream(), lossesByTrack.keySet().stream());
  }

  /** Notes which intruders that were not found are lost or clear, and returns the overdue ones. */
  Set<String> reviewContacts(
      Contacts contacts, Set<String> found, boolean atEveryLevel, long nowUs) {
    lossesByTrack.values().removeIf(contacts::isRegained);
    lossesByTrack
        .keySet()
        .removeIf(track ->
            (atEveryLevel || foundWithoutHeight.contains(track))
                && contacts.horizontalStatusOf(track, lastLossUs) == Status.SEEN);
    unresolvedSinceUs.keySet().removeAll(found);
    Set<String> overdue = new HashSet<>();
    Map.copyOf(unresolvedSinceUs)
        .forEach((track, sinceUs) -> {
          Status status =
              atEveryLevel || foundWithoutHeight.contains(track)
                  ? contacts.horizontalStatusOf(track, sinceUs)
                  : contacts.statusOf(track, sinceUs);
          if (status == Status.OVERDUE) {
            overdue.add(track);
          } else {
            unresolvedSinceUs.remove(track);
          }
          if (status == Status.LOST) {
            lossesByTrack.put(track, contacts.describeLoss(List.of(track)));
            lastLossUs = nowUs;
          }
        });
    return overdue;
  }

  /** Notes which of the intruders that an update has found have no height. */
  void noteHeights(Set<String> found, Set<String> withoutHeight) {
    foundWithoutHeight.removeIf(
        each -> found.contains(each) || !intrusionsByTrack.containsKey(each));
    found.stream().filter(withoutHeight::contains).forEach(foundWithoutHeight::add);
  }

  /** Stops following the intruders, because the area no longer exists. */
  void forgetContacts() {
    unresolvedSinceUs.clear();
    lossesByTrack.clear();
  }

  Set<String> lostIntruders() {
    return Set.copyOf(lossesByTrack.keySet());
  }

  boolean hasLostContact() {
    return !lossesByTrack.isEmpty();
  }

  /** Applies one update. A silent track keeps the intrusion that it had at the previous one. */
  void update(Collection<Intrusion> found, Set<String> silent, long previousUs, long nowUs) {
    intrusionsByTrack.replaceAll((track, each) ->
        silent.contains(track) && each.lastUs() == previousUs
            ? new TrackedIntrusion(each.intrusion(), nowUs, each.wasInside(), each.wasExact())
            : each);
    if (!found.isEmpty() || !isPast(nowUs)) {
      intrusionsByTrack
          .values()
          .removeIf(each ->
              nowUs - each.lastUs() > REENTRY_WINDOW_US
                  && !lossesByTrack.containsKey(each.intrusion().track()));
    }
    boolean needsNewRevision = false;
    for (Intrusion next : found) {
      needsNewRevision |= mergeIntrusion(next, nowUs);
      unresolvedSinceUs.put(next.track(), nowUs);
    }
    intrusionsByTrack.values().forEach(each -> lastUs = Math.max(lastUs, each.lastUs()));
    boolean isContactLost = isPast(nowUs) && hasLostContact();
    needsNewRevision |= wasContactLost ? !isPast(nowUs) : isContactLost;
    wasContactLost = isContactLost;
    revision += needsNewRevision ? 1 : 0;
  }

  /**
   * Merges an intrusion into the warning. Returns true if it needs a new acknowledgement: the
   * aircraft is new, meets an exact volume for the first time, or is inside for the first time.
   */
  private boolean mergeIntrusion(Intrusion next, long nowUs) {
    TrackedIntrusion known = intrusionsByTrack.get(next.track());
    if (known == null || (next.exact() && !known.wasExact())) {
      intrusionsByTrack.put(
          next.track(), new TrackedIntrusion(next, nowUs, next.inside(), next.exact()));
      return true;
    }
    Intrusion before = known.intrusion();
    Intrusion merged =
        before.inside() && next.inside()
            ? new Intrusion(next.track(), true, before.entryUs(), next.exact(), next.datumsDiffer())
            : next;
    intrusionsByTrack.put(
        next.track(),
        new TrackedIntrusion(merged, nowUs, known.wasInside() || next.inside(), known.wasExact()));
    return next.inside() && !known.wasInside();
  }

  /** Removes aircraft that turned out to belong in the area; returns whether none remains. */
  boolean removeMembers(Set<String> members) {
    members.forEach(intrusionsByTrack::remove);
    members.forEach(unresolvedSinceUs::remove);
    members.forEach(lossesByTrack::remove);
    return intrusionsByTrack.isEmpty();
  }

  /** Returns whether the last intrusion is so old that a further one would raise a new warning. */
  boolean isClosed(long nowUs) {
    return nowUs - lastUs > REENTRY_WINDOW_US;
  }

  boolean isPast(long nowUs) {
    return nowUs - lastUs > INTRUSION_HOLD_US || lastLossUs > lastUs;
  }

  long lastUs() {
    return lastUs;
  }

  AreaWarning toAreaWarning(String area, long nowUs) {
    long newestUs =
        intrusionsByTrack.values().stream()
            .mapToLong(TrackedIntrusion::lastUs)
            .max()
            .orElse(lastUs);
    boolean past = isPast(nowUs) || nowUs - newestUs > INTRUSION_HOLD_US;
    List<Intrusion> shown =
        intrusionsByTrack.values().stream()
            .filter(each ->
                (past ? newestUs : nowUs) - each.lastUs() <= INTRUSION_HOLD_US
                    || (lossesByTrack.containsKey(each.intrusion().track())
                        && (past || nowUs - each.lastUs() <= LOST_LISTED_US)))
            .map(TrackedIntrusion::intrusion)
            .sorted(
                Comparator.comparing(
                        (Intrusion each) -> !past && lossesByTrack.containsKey(each.track()))
                    .thenComparingLong(Intrusion::entryUs)
                    .thenComparing(Intrusion::track))
            .toList();
    Situation.State live =
        shown.stream()
                .filter(each -> !lossesByTrack.containsKey(each.track()))
                .anyMatch(Intrusion::inside)
            ? Situation.State.CURRENT
            : Situation.State.PREDICTED;
    return new AreaWarning(
        number,
        area,
        past ? Situation.State.PAST : live,
        revision,
        raisedUs,
        lastUs,
        shown,
        past ? lostContact() : null);
  }

  /** Names all lost intruders, together with the latest outage. */
  private @Nullable LostContact lostContact() {
    return lossesByTrack.values().stream()
        .max(Comparator.comparingLong(LostContact::sinceUs))
        .map(last ->
            new LostContact(List.copyOf(lossesByTrack.keySet()), last.source(), last.sinceUs()))
        .orElse(null);
  }
}
