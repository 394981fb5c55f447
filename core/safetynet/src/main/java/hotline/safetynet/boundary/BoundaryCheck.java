package hotline.safetynet.boundary;

import hotline.airspace.Position;
import hotline.airspace.Volume;
import hotline.line.terms.AgreedLine;
import hotline.safetynet.flight.PositionFix;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.area.Intrusion;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import hotline.traffic.track.Tracks;
import hotline.traffic.watch.AircraftState;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Watches one agreed line. It logs every crossing, and finds this party's aircraft that cross it
 * outside their volumes. This class is not thread-safe.
 */
public final class BoundaryCheck {
  /** A shallow course must be followed beyond the look-ahead to see whether it is a crossing. */
  private static final int PREDICTED_S = 3 * AreaWatch.LOOK_AHEAD_S;

  private static final int PREDICTION_STEP_S = 4;

  /** After a longer silence, the way that an aircraft has taken is unknown. */
  private static final long GAP_MAX_US = 600_000_000;

  private static final double HEIGHT_TOLERANCE_FT = 200;

  /**
   * This party's aircraft, with the ID of its present flight and the volumes of all its flights.
   */
  public record OwnAircraft(String flight, List<Volume> volumes) {}

  private static final class Follower {
    LinePassage passage;
    Track track;
    long doubtedUs = Long.MIN_VALUE;

    /** The undeclared crossing from which this party's aircraft has not returned. */
    LinePassage.@Nullable Edge strayed;

    Follower(LinePassage passage, Track track) {
      this.passage = passage;
      this.track = track;
    }
  }

  private final WatchedLine line;
  private final CrossingLog log;
  private Map<String, Follower> followers = new LinkedHashMap<>();

  /** Where this party's aircraft that appear in the next update were before a restart. */
  private Map<String, PositionFix> resumed = Map.of();

  // The input of the current update.
  private TrafficPicture picture = TrafficPicture.EMPTY;
  private Map<String, OwnAircraft> own = Map.of();
  private long datumMarginFt;

  public BoundaryCheck(AgreedLine line, String party, CrossingLog log) {
    this.line = new WatchedLine(line, party);
    this.log = log;
  }

  /** Makes the paths of tracks that appear in the next update begin at earlier positions. */
  public void resume(Map<String, PositionFix> fixesByTrack) {
    resumed = fixesByTrack;
  }

  /**
   * Follows the tracks, and returns this party's aircraft that are across the line or about to
   * cross it, by ID.
   *
   * @param wereAcross the aircraft that a warning already has across the line, as after a restart
   */
  public Map<String, Intrusion> update(
      TrafficPicture picture,
      Map<String, OwnAircraft> own,
      Set<String> wereAcross,
      long datumMarginFt) {
    this.picture = picture;
    this.own = own;
    this.datumMarginFt = datumMarginFt;
    Map<String, Follower> present = new LinkedHashMap<>();
    for (Track track : picture.tracks()) {
      Place place = track.place();
      if (place != null
          && picture.nowUs() - track.placeUs() <= GAP_MAX_US
          && !track.onGround()
          && track.id().equals(track.mainId())) {
        present.put(track.id(), follow(track, place, wereAcross.contains(track.id())));
      }
    }
    followers.values().forEach(each -> note(each, each.passage.unconfirmed()));
    followers = present;
    Map<String, Intrusion> found = new HashMap<>();
    for (AircraftState state :
        own.isEmpty() ? List.<AircraftState>of() : picture.scene().possibleStates()) {
      LinePassage.Edge edge = own.containsKey(state.id()) ? findUndeclared(state) : null;
      if (edge != null) {
        long atUs = edge.fix().timeUs();
        found.merge(
            state.id(),
            new Intrusion(state.id(), atUs <= picture.nowUs(), atUs, true, false),
            (one, other) -> one.entryUs() <= other.entryUs() ? one : other);
      }
    }
    return found;
  }

  private Follower follow(Track track, Place place, boolean wasAcross) {
    Follower known = followers.remove(track.id());
    for (String merged : track.assessment().mergedIds()) {
      Follower part = followers.remove(merged);
      known = known == null ? part : known;
    }
    PositionFix earlier = resumed.get(track.id());
    if (known == null && earlier != null && !wasAcross && !hasCrossedSince(track, earlier)) {
      known = new Follower(new LinePassage(line, PathFix.of(earlier)), track);
      known.doubtedUs = track.placeUs();
    }
    long gapUs = known == null ? 0 : track.placeUs() - known.passage.last().timeUs();
    if (known == null) {
      var added = new Follower(new LinePassage(line, PathFix.of(track, place)), track);
      if (wasAcross && !line.isOurSide(added.passage.isLeft())) {
        added.strayed = new LinePassage.Edge(added.passage.last(), added.passage.isLeft());
      }
      return added;
    }
    if (gapUs > 0) {
      if (track.isDoubtful() || known.track.isDoubtful() || gapUs > Tracks.LOST_US) {
        known.doubtedUs = track.placeUs();
      }
      known.track = track;
      note(known, known.passage.moveTo(PathFix.of(track, place)));
      if (known.strayed != null
          && known.strayed.toLeft() != known.passage.isLeft()
          && known.passage.clearanceM() > LinePassage.MARGIN_M
          && !known.passage.isPastEdge()) {
        known.strayed = null;
      }
    } else if (track.state() == Track.State.LOST && known.passage.unconfirmed() != null) {
      note(known, known.passage.unconfirmed());
      known.passage = new LinePassage(line, known.passage.last());
    }
    return known;
  }

  /**
   * Returns whether the log has a crossing by this track since its stored position. Crossings are
   * stored more often than positions, so a resumed path could otherwise log one twice.
   */
  private boolean hasCrossedSince(Track track, PositionFix fix) {
    return log.list(picture.utcUs()).stream()
        .anyMatch(each ->
            each.track().equals(track.id())
                && each.line().equals(line.agreed.name())
                && each.atUs() >= fix.atUs() + picture.clockOffsetUs());
  }

  private void note(Follower follower, LinePassage.@Nullable Edge edge) {
    if (edge == null || !line.appliesAt(edge.fix(), datumMarginFt)) {
      return;
    }
    Track track = follower.track;
    PathFix fix = edge.fix();
    OwnAircraft ours = own.get(track.id());
    if (follower.strayed == null && isUndeclared(track.id(), edge, fix)) {
      follower.strayed = edge;
    }
    log.add(number ->
        new SeenCrossing(
            number,
            line.agreed.name(),
            line.agreed.title(),
            edge.toLeft(),
            line.isOurSide(edge.toLeft()),
            fix.timeUs() + picture.clockOffsetUs(),
            picture.utcUs(),
            fix.point().toPosition(),
            Double.isNaN(fix.pressureFt()) ? null : (int) Math.round(fix.pressureFt()),
            track.trackMillidegrees(),
            track.id(),
            track.callsign(),
            ours == null ? null : ours.flight(),
            follower.doubtedUs >= fix.timeUs()));
  }

  private LinePassage.@Nullable Edge findUndeclared(AircraftState state) {
    Follower follower = followers.get(state.id());
    if (follower != null && follower.strayed != null) {
      return follower.strayed;
    }
    PathFix now = PathFix.predict(state, picture.nowUs(), 0);
    LinePassage passage = follower == null ? new LinePassage(line, now) : follower.passage.copy();
    double speedMps = Math.hypot(state.eastMps(), state.northMps());
    for (int second = 0; second <= PREDICTED_S; second += PREDICTION_STEP_S) {
      LinePassage.Edge edge = passage.moveTo(PathFix.predict(state, picture.nowUs(), second));
      if (edge != null
          && edge.fix().timeUs() <= picture.nowUs() + AreaWatch.LOOK_AHEAD_S * 1_000_000L
          && line.appliesAt(edge.fix(), datumMarginFt)
          && isUndeclared(state.id(), edge, now)) {
        return edge;
      }
      if (!passage.isPastEdge()
          && passage.clearanceM() > speedMps * (AreaWatch.LOOK_AHEAD_S + 1 - second)) {
        break;
      }
    }
    return null;
  }

  /**
   * The present height also counts as declared, because a climb or descent may end before the line.
   */
  private boolean isUndeclared(String id, LinePassage.Edge edge, PathFix now) {
    OwnAircraft ours = own.get(id);
    if (ours == null || line.isOurSide(edge.toLeft())) {
      return false;
    }
    long utcUs = edge.fix().timeUs() + picture.clockOffsetUs();
    Position position = edge.fix().point().toPosition();
    return ours.volumes().stream()
        .noneMatch(each ->
            each.times().startUs() <= utcUs
                && utcUs <= each.times().endUs()
                && Stream.of(edge.fix(), now)
                    .anyMatch(
                        fix -> fix.mayBeWithin(each.heights(), HEIGHT_TOLERANCE_FT, datumMarginFt))
                && each.footprint().contains(position));
  }
}
