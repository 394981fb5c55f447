package hotline.positions;

import hotline.airspace.Minima;
import hotline.traffic.area.AreaWarning;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.report.Place;
import hotline.traffic.track.Doubt;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.IdentityMatcher;
import hotline.traffic.track.Track;
import hotline.traffic.watch.AircraftAdvice;
import hotline.traffic.watch.AircraftState;
import hotline.traffic.watch.Formations;
import hotline.traffic.watch.LiveWatch;
import hotline.traffic.watch.PairAdvisor;
import hotline.traffic.watch.Situation;
import hotline.traffic.watch.Surroundings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks one party's reported aircraft against the receiver's own tracks and declared airspace. It
 * uses the same prediction as the receiver's own watch, but is separate from it.
 *
 * <p>Two reported aircraft are not checked against each other, because their party's node does
 * that. A reported aircraft that a feed shows too raises no alert against itself, and does not
 * repeat an alert that the feed has raised. It is never taken for one of the receiver's own
 * aircraft.
 *
 * <p>This class is not thread-safe.
 */
public final class ReportWatch {
  /** The number of alerts that have advice, which is as many as a node lists for one party. */
  private static final int ADVISED_ALERTS_MAX = 100;

  /** Limits the time that one update spends on advice. Further alerts wait for their turn. */
  private static final int ADVICE_REVIEWS_PER_UPDATE_MAX = 4;

  private static final long ADVICE_REVIEW_INTERVAL_US = 2_000_000;

  /** The fastest closure that is allowed for when feed tracks are preselected, about 1,700 kt. */
  private static final double CLOSURE_MAX_MPS = 900;

  private static final double METRES_PER_DEGREE_MIN = 110_500;

  /**
   * A predicted, current or past loss of separation between a reported and a seen aircraft.
   *
   * @param revision increases when the alert must be acknowledged again
   * @param advice the advice for the seen aircraft, if it is the receiver's own
   */
  public record PairAlert(
      Situation situation,
      String reportedId,
      String seenId,
      int revision,
      Optional<AircraftAdvice> advice) {}

  /**
   * The result of one update.
   *
   * @param checkedIds the reported tracks for which a prediction was possible
   * @param complete false if a limit was reached, so that alerts may be missing
   */
  public record Result(
      List<PairAlert> alerts,
      List<AreaWarning> intrusions,
      Set<String> checkedIds,
      boolean complete,
      Formations formations) {}

  /** What is remembered of an alert that has been shown. */
  private static final class Shown {
    int revision;
    boolean wasCurrent;
    boolean wasContactLost;
    long advisedUs;
    @Nullable AircraftAdvice advice;
  }

  private final String reportedIdPrefix;
  private final int lookAheadS;
  private final LiveWatch watch;
  private final AreaWatch areaWatch = new AreaWatch();
  private final PairAdvisor advisor;
  private final IdentityMatcher twins = new IdentityMatcher();

  /** Compares the reports with the places at which seen aircraft are if their feed is late. */
  private final IdentityMatcher lateTwins = new IdentityMatcher();

  private final Map<Long, Shown> shownByNumber = new HashMap<>();
  private long largestMinimumMm;

  public ReportWatch(String party, Minima minima, int lookAheadS, Surroundings surroundings) {
    reportedIdPrefix = ReportedTracks.trackIdPrefix(party);
    this.lookAheadS = lookAheadS;
    watch = new LiveWatch(minima, lookAheadS);
    advisor = new PairAdvisor(surroundings);
    largestMinimumMm = minima.horizontalMm();
  }

  /** Sets the minima for each place; see {@link LiveWatch#minima}. */
  public void setMinima(Minima largest, LiveWatch.MinimaByPlace byPlace) {
    watch.minima(largest, byPlace);
    largestMinimumMm = largest.horizontalMm();
  }

  /** Sets the feeds that have stopped, which decides how the alerts of their aircraft end. */
  public void setOutages(FeedOutages outages) {
    watch.setOutages(outages);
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
                || reported.stream().anyMatch(each -> isWithinReach(each, seen)))
        .forEach(all::add);
    twins.beginUpdate(own.nowUs());
    lateTwins.beginUpdate(own.nowUs());
    Map<String, Long> delaysUs = new HashMap<>();
    all.stream()
        .filter(each -> each.assessment().delayUs() > 0)
        .forEach(each -> delaysUs.put(each.id(), remainingDelayUs(each)));
    watch.setDatumMarginFt(own.datumMarginFt());
    watch.setPairFilter((one, other) ->
        isReported(one.id()) != isReported(other.id())
            && (isReported(one.id())
                ? areDistinct(one, other, own, delaysUs)
                : areDistinct(other, one, own, delaysUs)));
    watch.setOwnFlights(own.formations());
    watch.update(own.nowUs(), all, track -> own.ownTrackIds().contains(track.id()));

    List<AircraftState> checked =
        watch.scene().states().stream().filter(each -> isReported(each.id())).toList();
    Set<String> silent =
        reported.stream()
            .filter(each -> each.isTooOldToPredict(own.nowUs()))
            .map(Track::id)
            .collect(Collectors.toSet());
    // The receiver's own area proximity warning covers an aircraft that a feed shows.
    List<AircraftState> unseen =
        checked.stream().filter(each -> twinsOf(each.id()).isEmpty()).toList();
    areaWatch.update(
        new AreaWatch.Observation(own.nowUs(), unseen, Set.of(), silent, List.copyOf(reported)),
        own.areas(),
        own.datumMarginFt());
    return new Result(
        collectAlerts(own),
        areaWatch.warnings(),
        checked.stream().map(AircraftState::id).collect(Collectors.toUnmodifiableSet()),
        watch.isWhole() && areaWatch.isComplete(),
        watch.formations());
  }

  private boolean isReported(String trackId) {
    return trackId.startsWith(reportedIdPrefix);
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
    return !matchesAsShown && !matchesIfLate;
  }

  /** A track whose feed is known to be late already shows the extrapolated position. */
  private static long remainingDelayUs(Track track) {
    return track.doubt() == Doubt.LATE ? 0 : track.assessment().delayUs();
  }

  /** Returns the seen tracks that show a reported aircraft in the present update. */
  private Set<String> twinsOf(String reportedId) {
    Set<String> seenIds = new HashSet<>(twins.matchesOf(reportedId));
    seenIds.addAll(lateTwins.matchesOf(reportedId));
    return seenIds;
  }

  /** Excludes distant feed tracks by their latitude alone, which is cheap and never too strict. */
  private boolean isWithinReach(Track reported, Track seen) {
    Place one = reported.place();
    Place other = seen.place();
    double reachM = largestMinimumMm / 1_000.0 + CLOSURE_MAX_MPS * (lookAheadS + 60);
    return one != null
        && other != null
        && Math.abs(one.latNanodegrees() - other.latNanodegrees()) * 1e-9 * METRES_PER_DEGREE_MIN
            <= reachM;
  }

  private List<PairAlert> collectAlerts(OwnPicture own) {
    List<Situation> situations = new ArrayList<>(watch.situations());
    situations.sort(Comparator.comparingLong(Situation::beginsUs));
    shownByNumber
        .keySet()
        .retainAll(situations.stream().map(Situation::number).collect(Collectors.toSet()));
    Map<Set<String>, Long> ownAlertEndsUs = new HashMap<>();
    own.alerts()
        .forEach(each ->
            ownAlertEndsUs.merge(Set.of(each.first(), each.second()), each.lastUs(), Math::max));
    List<Situation> listed = new ArrayList<>();
    List<Situation> advised = new ArrayList<>();
    for (Situation situation : situations) {
      String reportedId = reportedIdOf(situation);
      String seenId = seenIdOf(situation);
      boolean isPast = situation.state() == Situation.State.PAST;
      boolean isRepetition =
          twinsOf(reportedId).stream()
              .anyMatch(twin ->
                  twin.equals(seenId)
                      || ownAlertEndsUs.getOrDefault(Set.of(twin, seenId), Long.MIN_VALUE)
                          >= situation.firstUs());
      if (isRepetition || (isPast && !shownByNumber.containsKey(situation.number()))) {
        shownByNumber.remove(situation.number());
        continue;
      }
      Shown shown = shownOf(situation);
      if (situation.state() == Situation.State.CURRENT && !shown.wasCurrent) {
        shown.wasCurrent = true;
        shown.revision++;
      }
      boolean isContactLost = situation.lostContact() != null;
      if (shown.wasContactLost ? !isPast : isContactLost) {
        shown.revision++;
      }
      shown.wasContactLost = isContactLost;
      listed.add(situation);
      if (!isPast && own.ownTrackIds().contains(seenId) && advised.size() < ADVISED_ALERTS_MAX) {
        advised.add(situation);
      }
    }
    reviewAdvice(advised, own.nowUs());
    return listed.stream()
        .map(each ->
            new PairAlert(
                each,
                reportedIdOf(each),
                seenIdOf(each),
                shownOf(each).revision,
                Optional.ofNullable(shownOf(each).advice)
                    .filter(advice -> advised.contains(each) && !isReplaced(advice))))
        .toList();
  }

  private String reportedIdOf(Situation situation) {
    return isReported(situation.first()) ? situation.first() : situation.second();
  }

  private String seenIdOf(Situation situation) {
    return isReported(situation.first()) ? situation.second() : situation.first();
  }

  private Shown shownOf(Situation situation) {
    return shownByNumber.computeIfAbsent(situation.number(), _ -> new Shown());
  }

  /**
   * Advises new alerts, and reviews the oldest advice. It then updates the alerts whose advice has
   * been replaced in another alert of the same aircraft.
   */
  private void reviewAdvice(List<Situation> alerts, long nowUs) {
    advisor.retain(alerts);
    adviseOldest(alerts, each -> each.advisedUs == 0, nowUs);
    adviseOldest(
        alerts,
        each -> each.advisedUs != 0 && nowUs - each.advisedUs >= ADVICE_REVIEW_INTERVAL_US,
        nowUs);
    adviseOldest(alerts, each -> each.advice != null && isReplaced(each.advice), nowUs);
  }

  private boolean isReplaced(AircraftAdvice advice) {
    return !advisor.isInEffect(watch.scene(), advice);
  }

  private void adviseOldest(List<Situation> alerts, Predicate<Shown> isDue, long nowUs) {
    alerts.stream()
        .filter(each -> isDue.test(shownOf(each)))
        .sorted(Comparator.comparingLong(each -> shownOf(each).advisedUs))
        .limit(ADVICE_REVIEWS_PER_UPDATE_MAX)
        .toList()
        .forEach(each -> advise(each, nowUs));
  }

  private void advise(Situation situation, long nowUs) {
    Shown shown = shownOf(situation);
    AircraftAdvice earlier = shown.advice;
    AircraftAdvice advice =
        advisor.advise(watch.scene(), situation).stream()
            .filter(each -> each.aircraft().equals(seenIdOf(situation)))
            .findFirst()
            .orElse(null);
    if (earlier != null
        && advice != null
        && earlier.action() != null
        && !earlier.action().equals(advice.action())) {
      shown.revision++;
    }
    shown.advice = advice;
    shown.advisedUs = nowUs;
  }
}
