package hotline.safetynet.danger;

import hotline.positions.ReportedTracks;
import hotline.traffic.report.Place;
import hotline.traffic.track.Doubt;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.IndexedTracks;
import hotline.traffic.track.LostContact;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Scene;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The traffic that one check has examined in one update. It describes the aircraft of dangers, and
 * decides which dangers are so easy to cause in bulk that their sounds are {@linkplain SoundRations
 * rationed}. This class is not thread-safe.
 */
public final class CheckedTraffic {
  /** More strangers with false positions than a formation can have members are a flood. */
  private static final int DISPLACED_MAX = 16;

  final IndexedTracks tracks;
  final Scene scene;
  final long nowUs;
  final FeedOutages outages;
  final boolean isComplete;
  private final Set<String> ownIds;
  private final long displacedCount;

  /**
   * Creates the traffic of an update.
   *
   * @param nowUs the time on the clock of the tracks
   * @param isComplete false if the check reached a limit, so that it may have missed a danger
   */
  public CheckedTraffic(
      long nowUs,
      Scene scene,
      List<Track> tracks,
      Set<String> ownIds,
      FeedOutages outages,
      boolean isComplete) {
    this.outages = outages;
    this.isComplete = isComplete;
    this.nowUs = nowUs;
    this.scene = scene;
    this.tracks = IndexedTracks.of(tracks);
    this.ownIds = ownIds;
    displacedCount =
        this.tracks.assessed().stream()
            .filter(each -> each.state() != Track.State.LOST && isDisplacedStranger(each))
            .count();
  }

  long utcUs() {
    return scene.nowUs();
  }

  boolean isOwn(String id) {
    return ownIds.contains(id);
  }

  private boolean isDisplacedStranger(@Nullable Track track) {
    return track != null && isDisplaced(track) && !ownIds.contains(track.id());
  }

  static boolean isDisplaced(Track track) {
    return track.doubt() == Doubt.JUMP
        || track.doubt() == Doubt.COMMON_POINT
        || track.doubt() == Doubt.IMPOSSIBLE_MOTION;
  }

  /** Returns those of the given tracks that still exist. */
  List<Track> tracksOf(List<String> ids) {
    List<Track> found = new ArrayList<>(ids.size());
    for (String id : ids) {
      Track track = tracks.find(id);
      if (track != null) {
        found.add(track);
      }
    }
    return found;
  }

  /** Returns the ration for an aircraft of a danger in which so many strangers are displaced. */
  Ration rationOf(String id, long displaced) {
    Track track = tracks.find(id);
    if (track == null || !isDisplacedStranger(track)) {
      return Ration.NONE;
    }
    if (ReportedTracks.isReported(id)) {
      return new Ration(Ration.Kind.REPORTS, track.source());
    }
    return displaced > 1 || displacedCount > DISPLACED_MAX
        ? new Ration(Ration.Kind.SPOOFING, "")
        : Ration.NONE;
  }

  long countDisplaced(List<String> ids) {
    return ids.stream().filter(id -> isDisplacedStranger(tracks.find(id))).count();
  }

  /** Returns the answer for a danger whose aircraft have all been seen or accounted for. */
  Answer clear(DangerFacts facts) {
    Evidence evidence =
        facts.aircraft().stream()
            .map(each -> evidenceOf(tracks.find(each.id())))
            .max(Comparator.naturalOrder())
            .orElse(Evidence.SEEN_CLEAR);
    return new Answer.Clear(facts, evidence);
  }

  private Evidence evidenceOf(@Nullable Track track) {
    if (track == null || !track.id().equals(track.mainId())) {
      return Evidence.OTHER_TRACK;
    }
    if (outages.finished().contains(track.source())) {
      return Evidence.RECORDING_ENDED;
    }
    return track.hasLanded() ? Evidence.LANDED : Evidence.SEEN_CLEAR;
  }

  Answer.Unknown unknown(DangerFacts facts, LostContact loss) {
    return new Answer.Unknown(
        facts,
        loss,
        outages.failedSinceUs().containsKey(loss.source())
            || outages.silentSinceUs().containsKey(loss.source()));
  }

  /** Converts facts whose times are on the clock of the tracks. */
  DangerFacts inUtc(DangerFacts facts) {
    long offsetUs = utcUs() - nowUs;
    return offsetUs == 0
        ? facts
        : facts.copy(facts.checkNumber(), facts.state(), facts.lostContact(), offsetUs);
  }

  List<DangerFacts.Involved> involved(List<String> ids, Set<String> lost) {
    List<DangerFacts.Involved> aircraft = new ArrayList<>();
    for (String id : ids) {
      Track track = tracks.find(id);
      String callsign = track == null ? null : track.callsign();
      aircraft.add(new DangerFacts.Involved(id, callsign, ownIds.contains(id), lost.contains(id)));
    }
    return aircraft;
  }

  @Nullable Place placeOf(List<String> ids) {
    return tracksOf(ids).stream()
        .min(Comparator.comparing(Track::isDoubtful))
        .map(Track::place)
        .orElse(null);
  }
}
