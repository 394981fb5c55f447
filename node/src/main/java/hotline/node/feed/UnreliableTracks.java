package hotline.node.feed;

import hotline.traffic.track.Track;
import hotline.traffic.track.Tracks;
import hotline.traffic.watch.Situation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the doubtful tracks, and the aircraft of which an officer must be told because of them:
 * this party's own, and those in an open alert. An own aircraft that still reports its height but
 * no position, as under jamming, is not checked at all, and is therefore included.
 *
 * <p>Only the traffic thread calls {@link #update}. Any thread may call the other methods.
 */
public final class UnreliableTracks {
  /** How long an aircraft must have been unaffected before it counts as newly affected. */
  private static final long REMEMBERED_US = 60_000_000;

  /**
   * An aircraft that is not reliably checked.
   *
   * @param cause the track that is doubtful or has no position, which is either the aircraft's own
   *     or the other one in its alert
   */
  public record Affected(Track track, boolean own, Track cause) {}

  /**
   * The result of one update.
   *
   * @param doubtful the doubtful tracks that are airborne and not lost
   * @param affected the affected aircraft, this party's first
   * @param lastAffectedUs when an aircraft was last newly affected, in traffic time
   */
  public record Result(List<Track> doubtful, List<Affected> affected, long lastAffectedUs) {}

  private final Map<String, Long> lastAffectedUsById = new HashMap<>();
  private Map<String, Long> unlocatedSinceUsById = Map.of();
  private volatile Set<String> idsInReportedAlerts = Set.of();
  private volatile Result result = new Result(List.of(), List.of(), 0);

  UnreliableTracks() {}

  public Result latest() {
    return result;
  }

  /** Sets the tracks that are in an open alert with an aircraft that another party reports. */
  public void setIdsInReportedAlerts(Set<String> trackIds) {
    idsInReportedAlerts = Set.copyOf(trackIds);
  }

  void update(long nowUs, List<Track> tracks, List<Situation> alerts, Predicate<Track> isOwn) {
    Map<String, Track> doubtful = new LinkedHashMap<>();
    Map<String, Affected> affected = new LinkedHashMap<>();
    Map<String, Long> unlocated = new HashMap<>();
    for (Track track : tracks) {
      if (track.isDoubtful() && !track.onGround() && track.state() != Track.State.LOST) {
        doubtful.put(track.id(), track);
        // The false position of an aircraft that another source shows does not affect its check.
        boolean isOnlyPosition = track.id().equals(track.mainId());
        if ((isOnlyPosition && isOwn.test(track)) || idsInReportedAlerts.contains(track.id())) {
          affected.put(track.id(), new Affected(track, isOwn.test(track), track));
        }
      } else if (isHeardWithoutPosition(track, nowUs) && mayBeFlying(track)) {
        // A new track may need several messages for its first position.
        long sinceUs = unlocatedSinceUsById.getOrDefault(track.id(), nowUs);
        unlocated.put(track.id(), sinceUs);
        if ((track.place() != null || nowUs - sinceUs > Tracks.HELD_US) && isOwn.test(track)) {
          affected.put(track.id(), new Affected(track, true, track));
        }
      }
    }
    unlocatedSinceUsById = unlocated;
    if (!doubtful.isEmpty()) {
      addAlerted(tracks, alerts, doubtful, isOwn, affected);
    }
    List<Affected> ordered = new ArrayList<>(affected.values());
    ordered.sort(Comparator.comparing(each -> !each.own()));
    result =
        new Result(
            List.copyOf(doubtful.values()),
            List.copyOf(ordered),
            noteAffected(affected.keySet(), nowUs));
  }

  /** A feed that reports rarely is not meant, because its positions and heights age together. */
  private static boolean isHeardWithoutPosition(Track track, long nowUs) {
    return nowUs - track.lastUs() <= Tracks.HELD_US
        && (track.place() == null || track.lastUs() - track.placeUs() > Tracks.HELD_US)
        && (track.pressureFt() != null || track.geometricFt() != null)
        && track.id().equals(track.mainId());
  }

  /**
   * Returns whether an aircraft without a position may be airborne. If it has flown without one,
   * nothing can confirm a ground flag, so the flag is not believed while heights still arrive.
   */
  private boolean mayBeFlying(Track track) {
    return !track.onGround() || unlocatedSinceUsById.containsKey(track.id());
  }

  /** Adds each doubtful aircraft that is in an open alert, and the other one if it is our own. */
  private static void addAlerted(
      List<Track> tracks,
      List<Situation> alerts,
      Map<String, Track> doubtful,
      Predicate<Track> isOwn,
      Map<String, Affected> affected) {
    Map<String, Track> causesByPartnerId = new HashMap<>();
    for (Situation alert : alerts) {
      for (String id : List.of(alert.first(), alert.second())) {
        Track track = doubtful.get(id);
        if (track != null && alert.state() != Situation.State.PAST) {
          affected.putIfAbsent(id, new Affected(track, isOwn.test(track), track));
          causesByPartnerId.put(id.equals(alert.first()) ? alert.second() : alert.first(), track);
        }
      }
    }
    for (Track track : causesByPartnerId.isEmpty() ? List.<Track>of() : tracks) {
      Track cause = causesByPartnerId.get(track.id());
      if (cause != null && isOwn.test(track)) {
        affected.putIfAbsent(track.id(), new Affected(track, true, cause));
      }
    }
  }

  /** Returns when an aircraft was last newly affected. */
  private long noteAffected(Set<String> trackIds, long nowUs) {
    lastAffectedUsById.values().removeIf(each -> Math.abs(nowUs - each) > REMEMBERED_US);
    boolean hasNew = false;
    for (String id : trackIds) {
      hasNew |= lastAffectedUsById.put(id, nowUs) == null;
    }
    return hasNew ? nowUs : result.lastAffectedUs();
  }
}
