package hotline.positions;

import static hotline.positions.ReportedTracks.isReported;

import hotline.traffic.report.Place;
import hotline.traffic.track.Doubt;
import hotline.traffic.track.IdentityMatcher;
import hotline.traffic.track.Track;
import hotline.traffic.watch.AircraftState;
import hotline.traffic.watch.LiveWatch;
import hotline.traffic.watch.Situation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks one party's reported aircraft against the receiver's own tracks. It uses the same
 * prediction as the receiver's own watch, but is separate from it.
 *
 * <p>Two reported aircraft are not checked against each other, because their party's node does
 * that. A reported aircraft that a feed shows too raises no alert against itself, and does not
 * repeat an alert that the feed has raised. It is never taken for one of the receiver's own
 * aircraft.
 *
 * <p>This class is not thread-safe.
 */
public final class ReportWatch {

  /** The fastest closure that is allowed for when feed tracks are preselected, about 1,700 kt. */
  private static final double CLOSURE_MAX_MPS = 900;

  /** Exceeds the longest prediction and the ages of two positions together. */
  private static final double REACH_M = 180 * CLOSURE_MAX_MPS;

  private static final double METRES_PER_DEGREE_MIN = 110_500;

  /**
   * The result of one update.
   *
   * @param alerts the conflicts between a reported and a seen aircraft
   * @param tracks the reported tracks, and the seen ones with which they were compared
   */
  public record Result(List<Situation> alerts, List<Track> tracks) {}

  private final LiveWatch watch;
  private final Companions companions = new Companions();
  private final IdentityMatcher twins = new IdentityMatcher();

  /** Compares the reports with the places at which seen aircraft are if their feed is late. */
  private final IdentityMatcher lateTwins = new IdentityMatcher();

  /**
   * Creates a check that runs the given watch. The caller keeps the watch's settings up to date.
   */
  public ReportWatch(LiveWatch watch) {
    this.watch = watch;
  }

  /** Checks the reported tracks, at a time that is later than that of the previous update. */
  public Result update(Collection<Track> reported, OwnPicture own) {
    List<Track> all = new ArrayList<>(reported);
    // The seen aircraft of an alert must not appear to be lost together with the reported one.
    Set<String> alerted = new HashSet<>();
    watch.situations().forEach(each -> alerted.addAll(List.of(each.first(), each.second())));
    own.tracks().stream()
        .filter(seen ->
            alerted.contains(seen.id())
                || (!reported.isEmpty() && !seen.assessment().alternatives().isEmpty())
                || reported.stream().anyMatch(each -> isWithinReach(each, seen)))
        .forEach(all::add);
    companions.expire(own.nowUs());
    twins.beginUpdate(own.nowUs());
    lateTwins.beginUpdate(own.nowUs());
    Map<String, Long> delaysUs = new HashMap<>();
    all.stream()
        .filter(each -> each.assessment().delayUs() > 0)
        .forEach(each -> delaysUs.put(each.id(), remainingDelayUs(each)));
    watch.setKnownAircraft(track -> isReported(track.id()));
    watch.setDatumMarginFt(own.datumMarginFt());
    watch.setPairFilter((one, other) ->
        isReported(one.id()) != isReported(other.id())
            && (isReported(one.id())
                ? areDistinct(one, other, own, delaysUs)
                : areDistinct(other, one, own, delaysUs)));
    watch.setOwnFlights(own.formations());
    watch.update(own.nowUs(), all, track -> own.ownTrackIds().contains(track.id()));

    return new Result(collectAlerts(own), all);
  }

  private boolean areDistinct(
      AircraftState reported, AircraftState seen, OwnPicture own, Map<String, Long> delaysUs) {
    if (own.ownTrackIds().contains(seen.id())) {
      return true;
    }
    long marginFt = own.datumMarginFt();
    Long delayUs = delaysUs.get(seen.id());
    boolean matchesAsShown =
        twins.isSameAircraft(
            reported.id(), reported.toMotion(), seen.id(), seen.toMotion(), marginFt);
    boolean matchesIfLate =
        delayUs != null
            && lateTwins.isSameAircraft(
                reported.id(),
                reported.toMotion(),
                seen.id(),
                seen.toMotion().after(delayUs / 1e6),
                marginFt);
    boolean areTogether = companions.areTogether(reported, seen, own.nowUs());
    return !matchesAsShown && !matchesIfLate && !areTogether;
  }

  /** A track whose feed is known to be late already shows the extrapolated position. */
  private static long remainingDelayUs(Track track) {
    return track.doubt() == Doubt.LATE ? 0 : track.assessment().delayUs();
  }

  /** Returns the seen tracks that show a reported aircraft in the present update. */
  public Set<String> twinsOf(String reportedId) {
    Set<String> seenIds = new HashSet<>(twins.matchesOf(reportedId));
    seenIds.addAll(lateTwins.matchesOf(reportedId));
    return seenIds;
  }

  /** Excludes distant feed tracks by their latitude alone, which is cheap and never too strict. */
  private boolean isWithinReach(Track reported, Track seen) {
    Place one = reported.place();
    Place other = seen.place();
    double reachM =
        watch.largestMinima().horizontalMm() / 1e3
            + REACH_M
            + CLOSURE_MAX_MPS * seen.assessment().delayUs() / 1e6;
    return one != null
        && other != null
        && Math.abs(one.latNanodegrees() - other.latNanodegrees()) * 1e-9 * METRES_PER_DEGREE_MIN
            <= reachM;
  }

  /** Omits the alerts of an aircraft against itself, and those that the feeds have raised too. */
  private List<Situation> collectAlerts(OwnPicture own) {
    Map<Set<String>, Long> ownAlertEndsUs = new HashMap<>();
    for (Situation each : own.alerts()) {
      // The feeds are checked at other instants, so an open alert may have last applied earlier.
      long endUs = each.state() == Situation.State.PAST ? each.lastUs() : Long.MAX_VALUE;
      ownAlertEndsUs.merge(Set.of(each.first(), each.second()), endUs, Math::max);
    }
    List<Situation> listed = new ArrayList<>();
    for (Situation each : watch.situations()) {
      String seenId = seenIdOf(each);
      if (twinsOf(reportedIdOf(each)).stream()
          .noneMatch(twin ->
              twin.equals(seenId)
                  || ownAlertEndsUs.getOrDefault(Set.of(twin, seenId), Long.MIN_VALUE)
                      >= each.firstUs())) {
        listed.add(each);
      }
    }
    return listed;
  }

  public static String reportedIdOf(Situation situation) {
    return isReported(situation.first()) ? situation.first() : situation.second();
  }

  public static String seenIdOf(Situation situation) {
    return isReported(situation.first()) ? situation.second() : situation.first();
  }
}
