package hotline.traffic.track;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the targets that show one aircraft without a common address, and makes one the guest of the
 * other. Only a track that has just appeared can merge, so only those are indexed. Two ICAO
 * addresses are never merged, and two tracks of one source only if one has replaced the other. This
 * class is not thread-safe.
 */
final class TargetMerger {
  /** How long a track is new. It outlasts the track that a renumbered one replaces. */
  private static final long NEW_US = 30_000_000;

  private static final int GUESTS_MAX = 8;
  private static final double CELL_DEGREES = 0.1;
  private static final int CELLS_PER_CIRCLE = 3_600;

  /** A new track is entered in all cells within this distance, which exceeds any match. */
  private static final double RADIUS_M = 6_000;

  /** These limits bound the work near the poles, and under a flood of tracks at one point. */
  private static final double RADIUS_MAX_DEGREES = 0.5;

  private static final int ENTRIES_PER_CELL_MAX = 128;

  private record Entry(Target target, SourceTrack track) {
    /** Omits the tracks of other aircraft with the same address. */
    List<SourceTrack> tracksAtItsPlace() {
      return target.root().allTracks().stream()
          .filter(each ->
              each.shownId == null || track.shownId == null || each.shownId.equals(track.shownId))
          .toList();
    }
  }

  private record Match(Entry one, Entry other, double distanceM) {}

  private final long nowUs;
  private final FeedTimings timings;
  private final Map<Integer, List<Entry>> newTracksByCell = new HashMap<>();
  private final List<Match> matches = new ArrayList<>();

  private TargetMerger(long nowUs, FeedTimings timings) {
    this.nowUs = nowUs;
    this.timings = timings;
  }

  /** Merges the targets that match at the given time, nearest first. */
  static void merge(
      Collection<Target> targets, long nowUs, FeedTimings timings, boolean hasSeveralSources) {
    TargetMerger merger = new TargetMerger(nowUs, timings);
    targets.forEach(merger::indexNewTracks);
    if (!merger.newTracksByCell.isEmpty()) {
      for (Target each : targets) {
        if (hasSeveralSources || each.ownTracks().getLast().isOverdueAt(nowUs)) {
          merger.findMatches(each);
        }
      }
      merger.matches.sort(Comparator.comparingDouble(Match::distanceM));
      merger.matches.forEach(merger::apply);
    }
  }

  private void indexNewTracks(Target target) {
    for (SourceTrack each : target.ownTracks()) {
      if ((nowUs - each.appearedUs() <= NEW_US && each.isFresh(nowUs)) || isSlowAndNamed(each)) {
        Kinematics at = each.motionAt(nowUs);
        index(new Entry(target, each), at);
        if (each.delayUs() > 0) {
          index(new Entry(target, each), at.after(each.delayUs() / 1e6));
        }
      }
    }
  }

  /** The reports of a slow source may never be fresh, so its call sign must decide. */
  private boolean isSlowAndNamed(SourceTrack track) {
    return track.values.callsign != null
        && track.slowIntervalUs(nowUs) > 0
        && !track.isFresh(nowUs);
  }

  private void index(Entry entry, Kinematics at) {
    double north = RADIUS_M / Kinematics.METRES_PER_DEGREE;
    double east =
        Math.min(RADIUS_M / Kinematics.eastMetresPerDegree(at.latDegrees()), RADIUS_MAX_DEGREES);
    for (int row = cell(at.latDegrees() - north); row <= cell(at.latDegrees() + north); row++) {
      for (int column = cell(at.lngDegrees() - east);
          column <= cell(at.lngDegrees() + east);
          column++) {
        List<Entry> entries =
            newTracksByCell.computeIfAbsent(key(row, column), _ -> new ArrayList<>());
        if (entries.size() < ENTRIES_PER_CELL_MAX) {
          entries.add(entry);
        }
      }
    }
  }

  private static int cell(double degrees) {
    return (int) Math.floor(degrees / CELL_DEGREES);
  }

  private static int key(int row, int column) {
    return row * CELLS_PER_CIRCLE + Math.floorMod(column, CELLS_PER_CIRCLE);
  }

  private void findMatches(Target target) {
    for (SourceTrack each : target.ownTracks()) {
      if (each.isFresh(nowUs)) {
        Kinematics at = each.motionAt(nowUs);
        findMatches(target, each, at);
        if (each.delayUs() > 0) {
          findMatches(target, each, at.after(each.delayUs() / 1e6));
        }
      }
    }
  }

  private void findMatches(Target target, SourceTrack track, Kinematics at) {
    int key = key(cell(at.latDegrees()), cell(at.lngDegrees()));
    for (Entry each : newTracksByCell.getOrDefault(key, List.of())) {
      SourceTrack other = each.track();
      if (areMergeable(target.root(), each.target().root()) && matches(track, other)) {
        matches.add(new Match(new Entry(target, track), each, at.distanceM(other.motionAt(nowUs))));
      }
    }
  }

  private boolean matches(SourceTrack fresh, SourceTrack indexed) {
    if (!indexed.isFresh(nowUs)) {
      Kinematics one = fresh.motionAt(nowUs);
      Kinematics other = indexed.motionAt(nowUs);
      return !fresh.hasSameSource(indexed)
          && fresh.values.identifies(indexed.values)
          && one.distanceM(other) <= PairIdentity.toleranceM(one, other);
    }
    return (!fresh.hasSameSource(indexed)
            || (fresh.isReplacedBy(indexed) && fresh.values.identifies(indexed.values)))
        && fresh.links.matches(indexed, nowUs, false, timings);
  }

  private static boolean areMergeable(Target one, Target other) {
    return !one.equals(other) && !(one.hasIcaoAddress() && other.hasIcaoAddress());
  }

  private void apply(Match match) {
    Target one = match.one().target().root();
    Target other = match.other().target().root();
    if (!areMergeable(one, other) || isRefuted(match)) {
      return;
    }
    boolean keepsFirst =
        one.hasIcaoAddress()
            || (!other.hasIcaoAddress()
                && match.one().track().appearedUs() <= match.other().track().appearedUs());
    Target host = keepsFirst ? one : other;
    Target guest = keepsFirst ? other : one;
    if (host.guests.size() + guest.guests.size() >= GUESTS_MAX) {
      host.guests.stream().filter(each -> !each.isLive(nowUs)).toList().forEach(host::release);
    }
    if (host.guests.size() + guest.guests.size() < GUESTS_MAX) {
      host.admit(guest);
      for (SourceTrack each : host.allTracks()) {
        if (each.isReplacedBy(match.other().track()) || each.isReplacedBy(match.one().track())) {
          each.markEnded();
        }
      }
    }
  }

  /**
   * Returns whether two targets must stay apart although they match: one source reports both, their
   * call signs or squawks differ, or one has only jumped to where the other is.
   */
  private boolean isRefuted(Match match) {
    for (SourceTrack first : match.one().tracksAtItsPlace()) {
      for (SourceTrack second : match.other().tracksAtItsPlace()) {
        if (first.isFresh(nowUs)
            && second.isFresh(nowUs)
            && ((first.hasSameSource(second)
                    && !first.isReplacedBy(second)
                    && !second.isReplacedBy(first))
                || differ(first.values.callsign, second.values.callsign)
                || differ(first.values.squawk, second.values.squawk)
                || first.doubts.ownDoubt() == Doubt.JUMP
                || second.doubts.ownDoubt() == Doubt.JUMP)) {
          return true;
        }
      }
    }
    return false;
  }

  static boolean differ(@Nullable String one, @Nullable String other) {
    return one != null && other != null && !one.equals(other);
  }
}
