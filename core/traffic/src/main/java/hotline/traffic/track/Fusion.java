package hotline.traffic.track;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Fuses the source tracks of one target, for one snapshot, into one track for each place at which
 * they show it.
 *
 * <p>If one source reports two places, they are two aircraft. Otherwise one of them may be false,
 * and each is doubtful unless its sources outrank those of the other. The best place has the
 * target's key as its ID. This class is not thread-safe.
 */
final class Fusion {
  /** Two places whose velocities differ by less than this move as one aircraft does. */
  private static final double PARALLEL_MPS = 10;

  /** How long an aircraft keeps its ID, once it is silent, against a second with its address. */
  private static final long ID_RESERVED_US = 600_000_000;

  private static final double NAMESAKE_HEIGHT_FT = 2_000;

  /** A tracker's call sign alone proves nothing, because it may come from the flight plan. */
  private static final double OTHER_CALLSIGN_HEIGHT_FT = 300;

  /** How long sources that agree are not compared again, unless one of them reports. */
  private static final long SETTLED_REUSE_US = 900_000;

  private static final long ALIAS_HOLD_US = 20_000_000;

  private final long nowUs;
  private final FeedTimings timings;

  Fusion(long nowUs, FeedTimings timings) {
    this.nowUs = nowUs;
    this.timings = timings;
  }

  /** Returns a track's place in the order in which tracks lead a cluster; 0 is the best. */
  private int preference(SourceTrack track) {
    return (track.isFresh(nowUs) ? 0 : 16)
        + (track.place() == null ? 8 : 0)
        + (timings.delayUs(track, nowUs) > 0 ? 4 : 0)
        + (track.doubts.ownDoubt() == null ? 0 : 2)
        + (track.isPrimary ? 0 : 1);
  }

  /**
   * Returns the track of a target that has one source. A plain track is kept until a report or the
   * expiry of a value changes it.
   */
  Track fuseOneSource(Target target) {
    SourceTrack source = target.ownTracks().getFirst();
    Cluster only = new Cluster(source, nowUs, timings);
    only.id = target.key;
    source.shownId = target.key;
    Track track = only.toTrack(null, formerKeys(target), target.discardedPositions());
    if (track.state() == Track.State.LOST && nowUs - track.lastUs() > source.limits.lostUs()) {
      target.keep(track, nowUs, Long.MAX_VALUE);
    } else if (source.isFresh(nowUs)
        && source.isSteady(nowUs)
        && track.assessment().equals(TrackAssessment.TRUSTED)) {
      target.keep(track, nowUs, source.unchangedUntilUs(nowUs));
    }
    return track;
  }

  /** Adds the tracks of a target, after releasing the guests that are other aircraft. */
  void addTracks(Target target, List<Track> into) {
    Track kept = target.keptTrack(nowUs);
    if (kept != null || target.hasOneSource()) {
      into.add(kept == null ? fuseOneSource(target) : kept);
      return;
    }
    List<SourceTrack> all;
    List<Cluster> clusters;
    do {
      all = target.allTracks();
      all.sort(Comparator.comparingInt(this::preference));
      clusters = clusterFreshTracks(all);
    } while (releaseOtherAircraft(target, clusters));
    weighEvidence(clusters);
    if (isSettled(target.key, clusters, all)) {
      Cluster only = clusters.getFirst();
      only.id = target.key;
      Track track =
          only.toTrack(null, mergedIds(target, only, clusters), target.discardedPositions());
      if (!track.isDoubtful() && track.assessment().alternatives().isEmpty()) {
        target.keep(track, nowUs, nowUs + SETTLED_REUSE_US);
      }
      into.add(track);
      return;
    }
    assignIds(target.key, clusters, all);
    addStaleTracks(target.key, clusters, all);
    clusters.sort(
        Comparator.comparing((Cluster each) -> !each.id.equals(target.key))
            .thenComparingInt(each -> -each.standing()));
    markAliases(clusters);
    for (Cluster each : clusters) {
      boolean isMain = each.id.equals(target.key);
      into.add(
          each.toTrack(
              target.hasAddress() && (!isMain || clusters.size() > 1) ? target.key : null,
              mergedIds(target, each, clusters),
              isMain ? target.discardedPositions() : 0));
    }
  }

  /** Returns whether all sources agree on the place that already has the key, as is usual. */
  private static boolean isSettled(String key, List<Cluster> clusters, List<SourceTrack> all) {
    return clusters.size() == 1
        && clusters.getFirst().members.size() == all.size()
        && key.equals(clusters.getFirst().leader().shownId);
  }

  private List<Cluster> clusterFreshTracks(List<SourceTrack> all) {
    List<Cluster> clusters = new ArrayList<>(2);
    for (SourceTrack track : all) {
      if (!track.isFresh(nowUs)) {
        break;
      }
      Cluster nearest = null;
      for (Cluster each : clusters) {
        if (!each.hasSourceOf(track)
            && track.links.matches(each.leader(), nowUs, true, timings)
            && (nearest == null || distanceM(track, each) < distanceM(track, nearest))) {
          nearest = each;
        }
      }
      if (nearest == null) {
        clusters.add(new Cluster(track, nowUs, timings));
      } else {
        nearest.members.add(track);
        timings.compare(track, nearest.leader(), nowUs);
        timings.compare(nearest.leader(), track, nowUs);
      }
    }
    return clusters;
  }

  private double distanceM(SourceTrack track, Cluster cluster) {
    return track.motionAt(nowUs).distanceM(cluster.leader().motionAt(nowUs));
  }

  /**
   * Releases a guest that has parted from its host, and returns whether there was one. A guest
   * stays if a false position explains the parting, so that a radar track keeps the identity of an
   * aircraft whose broadcast is spoofed.
   */
  private boolean releaseOtherAircraft(Target target, List<Cluster> clusters) {
    if (target.guests.isEmpty() || clusters.size() < 2) {
      return false;
    }
    for (Cluster each : clusters.reversed()) {
      if (!shows(each, target) && clusters.stream().anyMatch(other -> haveParted(each, other))) {
        target.release(
            target.guests.stream().filter(guest -> shows(each, guest)).findFirst().orElseThrow());
        return true;
      }
    }
    return false;
  }

  private boolean haveParted(Cluster one, Cluster other) {
    return !one.equals(other)
        && one.wasSameAs(other)
        && (one.sharesSourceWith(other)
            || one.leader().links.isUnconfirmedWith(other.leader(), nowUs)
            || !isExplained(one, other));
  }

  private static boolean shows(Cluster cluster, Target target) {
    return cluster.members.stream().anyMatch(target.ownTracks()::contains);
  }

  private static boolean isExplained(Cluster one, Cluster other) {
    return one.leader().isQuestionable()
        || other.leader().isQuestionable()
        || one.leader().values.identifies(other.leader().values);
  }

  /** Lets the sources confirm and contradict each other. */
  private static void weighEvidence(List<Cluster> clusters) {
    for (Cluster one : clusters) {
      int standing = one.standing();
      boolean isContradicted = false;
      for (Cluster other : clusters) {
        isContradicted |=
            !other.equals(one)
                && other.standing() >= Math.max(standing, 0)
                && !one.sharesSourceWith(other);
      }
      boolean isConfirmed = one.members.size() > 1 && clusters.size() == 1;
      for (SourceTrack each : one.members) {
        if (isContradicted || isConfirmed) {
          each.doubts.setContradicted(isContradicted);
        }
        if (isConfirmed && standing == SourceTrack.Rank.INDEPENDENT.weight) {
          each.doubts.excuseJump();
        }
      }
    }
  }

  private void assignIds(String key, List<Cluster> clusters, List<SourceTrack> all) {
    Cluster main = chooseMain(key, clusters, all);
    Set<String> taken = new HashSet<>(Set.of(key));
    for (Cluster each : clusters) {
      each.id = each.equals(main) ? key : keptId(each, taken);
    }
    for (Cluster each : clusters) {
      if (each.id.isEmpty()) {
        all.stream().map(track -> track.shownId).filter(Objects::nonNull).forEach(taken::add);
        each.id = newId(key, each.leader().numberedId, taken);
      }
    }
  }

  /** Returns the cluster that gets the key, or null if that stays with a coasting aircraft. */
  private @Nullable Cluster chooseMain(String key, List<Cluster> clusters, List<SourceTrack> all) {
    clusters.sort(Comparator.comparingInt(each -> -each.standing()));
    for (Cluster holder : clusters) {
      if (holder.members.stream().anyMatch(member -> key.equals(member.shownId))) {
        Cluster best = clusters.getFirst();
        return best.standing() > holder.standing() && mayTakeOver(best, holder) ? best : holder;
      }
    }
    for (Cluster each : clusters) {
      if (all.stream().allMatch(track -> !key.equals(track.shownId) || mayReplace(each, track))) {
        return each;
      }
    }
    return null;
  }

  /** A place that has been shown as another aircraft keeps its ID, and with it its alerts. */
  private boolean mayTakeOver(Cluster better, Cluster holder) {
    return isSameAircraft(better, holder)
        || (better.leader().shownId == null && !better.sharesSourceWith(holder));
  }

  /**
   * Returns whether a cluster may take the ID of a silent track. A second aircraft must not,
   * because the alerts of the silent one would then seem to have ended.
   */
  private boolean mayReplace(Cluster cluster, SourceTrack silent) {
    SourceTrack leader = cluster.leader();
    boolean isLost = silent.state(nowUs) == Track.State.LOST;
    if (silent.place() == null) {
      return true;
    }
    if (leader.shownId == null) {
      return isLost || (!leader.hasSameSource(silent) && silent.canHaveReached(leader));
    }
    return leader.aliasUs > nowUs - ALIAS_HOLD_US
        ? isLost || leader.doubts.ownDoubt() == null
        : nowUs - silent.lastSeenUs() > ID_RESERVED_US;
  }

  /** Returns an ID that a member had and that is still free, or an empty string. */
  private static String keptId(Cluster cluster, Set<String> taken) {
    for (SourceTrack each : cluster.members) {
      if (each.shownId != null && taken.add(each.shownId)) {
        return each.shownId;
      }
    }
    return "";
  }

  private static String newId(String key, @Nullable String numberedId, Set<String> taken) {
    if (numberedId != null && taken.add(numberedId)) {
      return numberedId;
    }
    // The suffix begins with a letter, so that the ID cannot equal one of a numbered track.
    for (int i = 0; ; i++) {
      String id = key + "/" + (i < 25 ? String.valueOf((char) ('b' + i)) : "z" + i);
      if (taken.add(id)) {
        return id;
      }
    }
  }

  /**
   * Adds the tracks that have no fresh position. Each stays with the track in which it was shown. A
   * second aircraft coasts on its own, whereas a false position just disappears.
   */
  private void addStaleTracks(String key, List<Cluster> clusters, List<SourceTrack> all) {
    for (SourceTrack track : all) {
      if (track.isFresh(nowUs)) {
        continue;
      }
      String id = Objects.requireNonNullElse(track.shownId, key);
      Cluster home = find(id, clusters);
      boolean wasAlias = track.aliasUs >= track.lastSeenUs();
      if (isUnlocatedNamesake(track, clusters)) {
        Set<String> taken = new HashSet<>(Set.of(key));
        clusters.forEach(each -> taken.add(each.id));
        clusters.add(new Cluster(track, nowUs, timings));
        clusters.getLast().id = taken.add(id) ? id : newId(key, null, taken);
      } else if (home != null) {
        home.members.add(track);
      } else if (clusters.isEmpty()
          || (track.place() != null && track.state(nowUs) != Track.State.LOST && !wasAlias)) {
        clusters.add(new Cluster(track, nowUs, timings));
        clusters.getLast().id = id;
      }
    }
  }

  /**
   * Returns whether a track without a position belongs to none of the places, because each has
   * another height or is another aircraft in the track's own source.
   */
  private boolean isUnlocatedNamesake(SourceTrack track, List<Cluster> clusters) {
    double feet = track.values.pressureFt.orNaN(nowUs);
    return track.place() == null
        && !Double.isNaN(feet)
        && !clusters.isEmpty()
        && clusters.stream()
            .allMatch(each ->
                each.hasSourceOf(track)
                    || (timings.delayUs(each.leader(), nowUs) == 0
                        && Math.abs(each.leader().values.pressureFt.orNaN(nowUs) - feet)
                            > namesakeHeightFt(track, each.leader())));
  }

  private static double namesakeHeightFt(SourceTrack one, SourceTrack other) {
    if (!TargetMerger.differ(one.values.callsign, other.values.callsign)) {
      return NAMESAKE_HEIGHT_FT;
    }
    boolean areConcurrent =
        Math.abs(one.values.callsignUs - other.values.callsignUs) <= Tracks.HELD_US;
    return areConcurrent && one.trackNumber() == null && other.trackNumber() == null
        ? Double.NEGATIVE_INFINITY
        : OTHER_CALLSIGN_HEIGHT_FT;
  }

  private static @Nullable Cluster find(String id, List<Cluster> clusters) {
    for (Cluster each : clusters) {
      if (each.id.equals(id)) {
        return each;
      }
    }
    return null;
  }

  /**
   * Marks each place that shows the aircraft of an earlier one in the list, so that the two raise
   * no alert against each other.
   */
  private void markAliases(List<Cluster> clusters) {
    for (int i = 0; i < clusters.size(); i++) {
      Cluster each = clusters.get(i);
      SourceTrack leader = each.leader();
      for (Cluster better : clusters.subList(0, leader.isFresh(nowUs) ? i : 0)) {
        if (better.aliasOf != null) {
          continue;
        }
        if (isSameAircraft(each, better)) {
          each.members.forEach(member -> member.markAlias(better.id, nowUs));
        }
        if (better.id.equals(leader.aliasOf) && nowUs - leader.aliasUs <= ALIAS_HOLD_US) {
          each.aliasOf = better.id;
          break;
        }
      }
    }
  }

  /**
   * Returns whether two places are one aircraft: they were one earlier, or move in parallel at one
   * height, and no source reports both.
   */
  private boolean isSameAircraft(Cluster one, Cluster other) {
    return other.leader().place() != null
        && !one.sharesSourceWith(other)
        && (one.wasSameAs(other) || areParallel(one.leader(), other.leader()));
  }

  /** A velocity that has not arrived yet is no difference, and one call sign allows for a turn. */
  private boolean areParallel(SourceTrack first, SourceTrack second) {
    Kinematics one = first.motionAt(nowUs);
    Kinematics other = second.motionAt(nowUs);
    boolean differ =
        (first.values.callsign != null && first.values.callsign.equals(second.values.callsign))
            ? PairIdentity.velocitiesDiffer(one, other, 1)
            : one.relativeSpeedMps(other) > PARALLEL_MPS;
    return !differ && !PairIdentity.heightsDiffer(one, other, TrackLinks.DATUM_MARGIN_FT, 1);
  }

  /** Records the ID under which a cluster's members are shown, and returns their other IDs. */
  private List<String> mergedIds(Target target, Cluster cluster, List<Cluster> clusters) {
    List<String> ids =
        new ArrayList<>(cluster.id.equals(target.key) ? formerKeys(target) : List.of());
    for (SourceTrack each : cluster.members) {
      if (!cluster.id.equals(each.shownId)) {
        each.formerId = each.shownId;
        each.shownId = cluster.id;
      }
      if (each.formerId != null
          && !each.formerId.equals(target.key)
          && find(each.formerId, clusters) == null
          && !ids.contains(each.formerId)) {
        ids.add(each.formerId);
      }
    }
    for (Target guest : target.guests) {
      if (shows(cluster, guest)) {
        ids.add(guest.key);
      }
    }
    return ids;
  }

  private List<String> formerKeys(Target target) {
    return target.formerKey == null || nowUs - target.formerKeyUs > Tracks.HELD_US
        ? List.of()
        : List.of(target.formerKey);
  }
}
