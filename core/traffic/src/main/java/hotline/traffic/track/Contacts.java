package hotline.traffic.track;

import hotline.traffic.report.Place;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Follows whether the aircraft of open alerts are still seen. A prediction also ceases when an
 * aircraft is no longer reported, so a watch asks this class before it concludes that a danger has
 * ended.
 *
 * <p>This class is not thread-safe.
 */
public final class Contacts {
  /** How long an alert that ended with a {@link LostContact} is retained: one shift. */
  public static final long LOST_RETENTION_US = 43_200_000_000L;

  /** The largest difference of position between a removed track and its successor, about 1 NM. */
  private static final double SUCCESSOR_DISTANCE_MAX_DEGREES = 1.0 / 60;

  /** How long an alert may lapse before an aircraft with a doubtful position counts as lost. */
  private static final long DOUBTFUL_LAPSE_US = 10_000_000;

  /** What is known of an aircraft since a given time. */
  public enum Status {
    /** It has reported a newer position, and has been checked. */
    SEEN,
    /** It has landed, it continues as a track with another ID, or its recording has ended. */
    ACCOUNTED_FOR,
    /** It has not been seen, but is not lost yet. */
    OVERDUE,
    LOST
  }

  private Map<String, Track> present = Map.of();
  private final Map<String, Track> lastKnown = new HashMap<>();
  private final Set<String> checked = new HashSet<>();

  /** The tracks that are checked at a doubtful position, which does not count as being seen. */
  private final Set<String> doubtful = new HashSet<>();

  private final Set<String> succeeded = new HashSet<>();

  /** When aircraft were recently found to be lost, so that all of their alerts get one time. */
  private final Map<List<String>, Long> lostSinceUs = new HashMap<>();

  private FeedOutages outages = FeedOutages.NONE;
  private long nowUs;
  private long clockOffsetUs;

  /** Sets what must be added to the time of an update to obtain UTC, by which losses are dated. */
  public void setClockOffsetUs(long offsetUs) {
    clockOffsetUs = offsetUs;
  }

  /** Sets the feeds that have stopped, for the next updates. */
  public void setOutages(FeedOutages current) {
    outages = current;
  }

  /**
   * Records the state of the followed aircraft, and forgets all others.
   *
   * @param checkedIds the tracks that the watch examines for each of their alerts in this update
   */
  public void update(
      long timeUs, Set<String> followedIds, List<Track> tracks, Collection<String> checkedIds) {
    nowUs = timeUs;
    Map<String, Track> previous = present;
    present = new HashMap<>();
    checked.clear();
    doubtful.clear();
    if (!followedIds.isEmpty()) {
      var indexed = IndexedTracks.of(tracks);
      for (String id : followedIds) {
        Track track = indexed.find(id);
        if (track != null) {
          present.put(id, track);
        }
      }
      indexed.assessed().forEach(each -> succeeded.addAll(each.assessment().mergedIds()));
      checkedIds.stream().filter(followedIds::contains).forEach(checked::add);
      present.values().stream()
          .filter(Contacts::isOnlyDoubtful)
          .map(Track::id)
          .filter(checked::remove)
          .forEach(doubtful::add);
    }
    for (Track last : previous.values()) {
      if (followedIds.contains(last.id())
          && !present.containsKey(last.id())
          && (last.assessment().aliasOf() != null
              || tracks.stream()
                  .anyMatch(each -> !followedIds.contains(each.id()) && succeeds(each, last)))) {
        succeeded.add(last.id());
      }
    }
    succeeded.removeIf(id -> !followedIds.contains(id) || present.containsKey(id));
    lastKnown.keySet().retainAll(followedIds);
    lastKnown.putAll(present);
    lostSinceUs.values().removeIf(each -> Math.abs(nowUs - each) > Tracks.HELD_US);
  }

  private static boolean isOnlyDoubtful(Track track) {
    return (mayBeElsewhere(track) || !track.hasHeight()) && track.assessment().aliasOf() == null;
  }

  /** A lack of integrity alone is common under jamming, and such positions are nearly right. */
  private static boolean mayBeElsewhere(Track track) {
    return track.isDoubtful() && track.doubt() != Doubt.INTEGRITY_LOST;
  }

  /** Returns what is known of an aircraft in a danger that does not depend on its height. */
  public Status horizontalStatusOf(String id, long lastAppliedUs) {
    Track track = present.get(id);
    if (track == null || !doubtful.contains(id) || mayBeElsewhere(track)) {
      return statusOf(id, lastAppliedUs);
    }
    return track.placeUs() > lastAppliedUs ? Status.SEEN : Status.OVERDUE;
  }

  /** Returns whether a track has taken the place of a live one that has just been removed. */
  private static boolean succeeds(Track track, Track removed) {
    Place one = track.place();
    Place other = removed.place();
    if (one == null
        || other == null
        || track.state() != Track.State.LIVE
        || removed.state() != Track.State.LIVE) {
      return false;
    }
    double northDegrees = (one.latNanodegrees() - other.latNanodegrees()) * 1e-9;
    double eastDegrees =
        (one.lngNanodegrees() - other.lngNanodegrees())
            * 1e-9
            * Math.cos(Math.toRadians(one.latNanodegrees() * 1e-9));
    Integer oneFt = track.pressureFt();
    Integer otherFt = removed.pressureFt();
    return Math.hypot(northDegrees, eastDegrees) <= SUCCESSOR_DISTANCE_MAX_DEGREES
        && (oneFt == null || otherFt == null || Math.abs(oneFt - otherFt) <= 500);
  }

  /** Returns what is known of a followed aircraft since its alert last applied. */
  public Status statusOf(String id, long lastAppliedUs) {
    Track track = present.get(id);
    if (track == null) {
      Track last = lastKnown.get(id);
      return succeeded.contains(id) || (last != null && outages.finished().contains(last.source()))
          ? Status.ACCOUNTED_FOR
          : Status.LOST;
    }
    if (track.hasLanded()) {
      return Status.ACCOUNTED_FOR;
    }
    if (checked.contains(id)) {
      return track.placeUs() > lastAppliedUs ? Status.SEEN : Status.OVERDUE;
    }
    if (doubtful.contains(id)) {
      return nowUs - lastAppliedUs > DOUBTFUL_LAPSE_US ? Status.LOST : Status.OVERDUE;
    }
    // A track can be live and still be impossible to check, for example if it has lost its height.
    boolean isLost =
        track.state() == Track.State.LOST
            || outages.failedSinceUs().containsKey(track.source())
            || (!track.isTooOldToPredict(nowUs) && nowUs - lastAppliedUs > Tracks.LOST_US);
    if (!isLost) {
      return Status.OVERDUE;
    }
    return outages.finished().contains(track.source()) ? Status.ACCOUNTED_FOR : Status.LOST;
  }

  /** Returns whether a followed aircraft has jumped to the same point as several others. */
  public boolean isAtCommonPoint(String id) {
    Track track = present.get(id);
    return track != null && track.doubt() == Doubt.COMMON_POINT;
  }

  /** Describes the loss of those of the given aircraft that cannot be checked now. */
  public LostContact describeLoss(List<String> ids) {
    List<String> lost = ids.stream().filter(id -> !checked.contains(id)).toList();
    List<String> sources =
        lost.stream()
            .filter(lastKnown::containsKey)
            .map(id -> Objects.requireNonNull(lastKnown.get(id)).source())
            .toList();
    for (String source : sources) {
      Long sinceUs =
          outages.failedSinceUs().getOrDefault(source, outages.silentSinceUs().get(source));
      if (sinceUs != null) {
        return new LostContact(lost, source, sinceUs);
      }
    }
    String source = sources.isEmpty() ? "" : sources.getFirst();
    return new LostContact(
        lost, source, lostSinceUs.computeIfAbsent(lost, _ -> nowUs) + clockOffsetUs);
  }

  /** Returns whether every aircraft of a loss is checked again, or is accounted for. */
  public boolean isRegained(LostContact loss) {
    return loss.tracks().stream()
        .allMatch(id -> checked.contains(id) || statusOf(id, nowUs) == Status.ACCOUNTED_FOR);
  }
}
