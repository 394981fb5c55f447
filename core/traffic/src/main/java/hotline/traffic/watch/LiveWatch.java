package hotline.traffic.watch;

import hotline.airspace.HeightBand;
import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.traffic.report.Place;
import hotline.traffic.track.Contacts;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.IndexedTracks;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Predictor.Prediction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Monitors live tracks for conflicts. It uses the same prediction as {@link Replay}, and maintains
 * one situation for each pair from its first alert to its end.
 *
 * <p>It watches the airborne tracks ({@link HeightBasis}), of which those without a height are
 * compared only with this party's aircraft. It uses their reported motion, or else derives it
 * ({@link DerivedMotion}). Each position is extrapolated to the time of the update, by at most
 * {@link Tracker#EXTRAPOLATION_MAX_US} unless its source is slow ({@link Uncertainty}). At most
 * {@link #SITUATIONS_MAX} situations are open at once, with priority for this party's aircraft,
 * then for trusted positions, and then for those that begin soonest. The same number of ended
 * situations is retained for {@link #KEPT_US}, or for {@link Contacts#LOST_RETENTION_US} if contact
 * was lost.
 *
 * <p>Every state that an aircraft may have is checked ({@link Reading}), and all states of two
 * aircraft share one situation. Doubt about a position therefore only adds alerts.
 *
 * <p>Aircraft that fly together raise no alert against each other while they close slowly. These
 * are the members of a flight ({@link #setOwnFlights}), and other parties' aircraft that have flown
 * together since they were first seen.
 *
 * <p>This class is not thread-safe.
 */
public final class LiveWatch {
  /**
   * The maximum number of open situations, and also of ended ones. It is more than an officer could
   * review.
   */
  public static final int SITUATIONS_MAX = 1_000;

  /** How long an ended situation continues to be shown. */
  public static final long KEPT_US = 1_800_000_000;

  /**
   * The default margin between pressure and geometric heights, in feet. It equals that of the
   * default terms.
   */
  public static final long DEFAULT_DATUM_MARGIN_FT = 3_000;

  /** How long a track counts as new. The motion of one on a slow feed takes this long to derive. */
  private static final long FIRST_SIGHT_US = 30_000_000;

  private int lookAheadS;
  private long clockOffsetUs;
  private final FormationTracker formationTracker = new FormationTracker();
  private MinimaCheck ownMinimaCheck;
  private MinimaCheck strangerMinimaCheck;
  private boolean checksCourses;
  private long datumMarginFt = DEFAULT_DATUM_MARGIN_FT;
  private CandidatePairFinder candidateFinder;
  private MinimaByPlace minimaLookup;
  private final WatchedTracks watchedTracks = new WatchedTracks();
  private final Map<TrackIdPair, OpenSituation> openSituations = new TreeMap<>();
  private final Deque<Situation> endedSituations = new ArrayDeque<>();
  private Set<TrackIdPair> inheritedPairs = Set.of();
  private final Contacts contacts = new Contacts();
  private long lastUpdateUs = Long.MIN_VALUE / 2;
  private long raisedAlertCount;
  private boolean lastUpdateComplete = true;
  private int watchedTrackCount;
  private Scene scene = Scene.EMPTY;
  private Formations rememberedFormations = Formations.NONE;
  private Minima largestMinima;
  private Declarations declarations = Declarations.NONE;
  private @Nullable BiPredicate<AircraftState, AircraftState> pairFilter;
  private Predicate<Track> isKnownAircraft = _ -> false;

  /**
   * Creates a watch with no tracks.
   *
   * @param lookAheadS the look-ahead in seconds, 10 to 600
   */
  public LiveWatch(Minima minima, int lookAheadS) {
    this.lookAheadS = requireLookAhead(lookAheadS);
    largestMinima = minima;
    candidateFinder = new CandidatePairFinder(minima, lookAheadS);
    minimaLookup = (_, _) -> minima;
    ownMinimaCheck = new MinimaCheck(minimaLookup, lookAheadS, datumMarginFt);
    strangerMinimaCheck = ownMinimaCheck;
  }

  /**
   * Supplies the separation minima for each location. It must always return the same result for the
   * same arguments.
   */
  @FunctionalInterface
  public interface MinimaByPlace {
    /** Returns the minima at the given position and pressure altitude. */
    Minima at(Position place, int pressureFt);

    /** Returns the minima of an aircraft that reports a height, but no pressure altitude. */
    default Minima atGeometricHeight(Position place, int heightFt) {
      return at(place, heightFt);
    }

    /** Returns whether the minima of some zone have a floor or a ceiling. */
    default boolean hasZonesWithLevels() {
      return false;
    }

    /** Returns the minima between two aircraft of which neither is this party's. */
    default MinimaByPlace betweenStrangers() {
      return this;
    }
  }

  /**
   * Sets location-dependent minima for subsequent updates. A prediction uses the minima at the
   * pair's straight-line closest approach within the look-ahead. A current loss is judged by the
   * minima at their present positions. If different minima apply to the two aircraft, the larger
   * value is used in each dimension.
   *
   * @param largestMinima an upper bound on the minima at any location
   */
  public void minima(Minima largestMinima, MinimaByPlace minimaByPosition) {
    this.largestMinima = largestMinima;
    candidateFinder =
        checksCourses
            ? CandidatePairFinder.withThreats(largestMinima)
            : new CandidatePairFinder(largestMinima, lookAheadS);
    minimaLookup = minimaByPosition;
    ownMinimaCheck = new MinimaCheck(minimaLookup, lookAheadS, datumMarginFt);
    strangerMinimaCheck =
        new MinimaCheck(minimaLookup.betweenStrangers(), lookAheadS, datumMarginFt);
  }

  /**
   * Makes every {@linkplain Course.Threat threat} raise an alert from now on, however small the
   * minima and the look-ahead are.
   *
   * @see #courses
   */
  public void checkCourses() {
    checksCourses = true;
    minima(largestMinima, minimaLookup);
  }

  /**
   * Sets by how much a pressure height and a geometric height of one point may differ. It is added
   * to the vertical minimum of two aircraft that report no common kind of height.
   *
   * @param feet 0 to {@value HeightBand#DATUM_MARGIN_MAX_FEET}
   */
  public void setDatumMarginFt(long feet) {
    if (feet < 0 || feet > HeightBand.DATUM_MARGIN_MAX_FEET) {
      throw new IllegalArgumentException("the datum margin must be 0 to 100,000 ft, not " + feet);
    }
    datumMarginFt = feet;
    minima(largestMinima, minimaLookup);
  }

  private static int requireLookAhead(int seconds) {
    if (seconds < 10 || seconds > 600) {
      throw new IllegalArgumentException("the look-ahead must be 10 s to 600 s, not " + seconds);
    }
    return seconds;
  }

  /** Sets the look-ahead for the next updates, 10 to 600 s. */
  public void setLookAheadS(int seconds) {
    lookAheadS = requireLookAhead(seconds);
    minima(largestMinima, minimaLookup);
  }

  /**
   * Sets what must be added to the times of updates, tracks and situations to obtain UTC. A caller
   * that measures elapsed time can thus follow a step of its clock without losing any state.
   * Declarations, lost contacts and the {@link #scene} always use UTC.
   */
  public void setClockOffsetUs(long offsetUs) {
    clockOffsetUs = offsetUs;
    contacts.setClockOffsetUs(offsetUs);
  }

  /** Returns the upper bound on the minima at any location. */
  public Minima largestMinima() {
    return largestMinima;
  }

  /** Sets the declarations for the next updates. */
  public void declarations(Declarations now) {
    declarations = now;
  }

  /**
   * Sets the track IDs of the members of each of this party's flights, for the next updates. An
   * aircraft can be a member of several flights.
   */
  public void setOwnFlights(Collection<? extends Set<String>> flights) {
    formationTracker.setOwnFlights(flights);
  }

  /**
   * Restricts the next updates to the pairs that a filter accepts. The filter is asked about each
   * pair that is close enough to lose separation within the look-ahead.
   */
  public void setPairFilter(BiPredicate<AircraftState, AircraftState> filter) {
    pairFilter = filter;
  }

  /**
   * Sets the test for tracks that are certainly aircraft. Any other stranger that is slow and has
   * no height is taken for a vehicle or clutter.
   */
  public void setKnownAircraft(Predicate<Track> test) {
    isKnownAircraft = test;
  }

  /**
   * Sets the alerts that were open before a restart, for the next updates. Alerts have hysteresis:
   * a pair must be further apart to end one than to raise one. These pairs are checked against the
   * limits for ending an alert, so that a restart does not end it early.
   */
  public void setInheritedAlerts(Collection<Situation> alerts) {
    inheritedPairs =
        alerts.stream()
            .map(each -> TrackIdPair.of(each.first(), each.second()))
            .collect(Collectors.toSet());
  }

  /** Sets the feeds that have stopped, which decides how the alerts of their aircraft end. */
  public void setOutages(FeedOutages outages) {
    contacts.setOutages(outages);
  }

  /**
   * Checks all pairs at the given time, which must be later than that of the previous update.
   *
   * @param own tests whether a track belongs to this party, whose own controllers separate such
   *     tracks from each other
   */
  public void update(long nowUs, List<Track> tracks, Predicate<Track> own) {
    var indexed = IndexedTracks.of(tracks);
    var readings =
        new Readings(indexed, own, (track, place) -> snapshotOf(track, place, nowUs), nowUs);
    watchedTracks.endUpdate(nowUs);
    watchedTrackCount = readings.shownIds.size();
    lastUpdateComplete = true;
    AlertedPairs.followMergedTracks(indexed.assessed(), openSituations);
    reviewSituations(indexed, readings, nowUs);
    expireSituations(nowUs);
    var pairs =
        candidateFinder.findPairs(
            readings.statesWithHeight,
            datumMarginFt,
            readings::largestUncertainty,
            i -> checksCourses && readings.isOwn(i));
    pairs = HeightlessPairs.addTo(pairs, readings, isKnownAircraft);
    pairs = AlertedPairs.addTo(pairs, readings, openSituations);
    lastUpdateComplete &= pairs.isComplete();
    Formations formations = findFormations(readings, pairs, nowUs);
    checkPairs(readings, pairs, nowUs);
    expireSituations(nowUs);
    List<TrackIdPair> alerted = AlertedPairs.activeIn(openSituations);
    rememberedFormations = formationTracker.rememberedFormations().separatedBy(alerted);
    scene =
        new Scene(
            nowUs,
            clockOffsetUs,
            new SceneStates(readings),
            largestMinima,
            minimaLookup,
            lookAheadS,
            datumMarginFt,
            formations.separatedBy(alerted));
    lastUpdateUs = nowUs;
  }

  private @Nullable AircraftSnapshot snapshotOf(Track track, Place place, long nowUs) {
    AircraftSnapshot known = watchedTracks.next(track.id()).snapshotAt(nowUs, track, place);
    // Declared paths use pressure altitudes, so they do not apply to a track with only a geometric
    // height.
    return known == null || known.geometricOnly()
        ? known
        : known.withDeclaredPath(
            declarations.bestMatchingPath(track.id(), known, nowUs + clockOffsetUs));
  }

  private void reviewSituations(List<Track> tracks, Readings readings, long nowUs) {
    Set<String> followed = new HashSet<>();
    openSituations.keySet().forEach(pair -> followed.addAll(pair.ids()));
    contacts.update(
        nowUs, followed, tracks, followed.stream().filter(readings::isChecked).toList());
    openSituations.forEach((pair, each) ->
        each.review(
            pair.ids(),
            contacts,
            pair.ids().stream().anyMatch(id -> readings.isSilent(id, nowUs)),
            nowUs));
  }

  private Formations findFormations(
      Readings readings, CandidatePairFinder.CandidatePairs pairs, long nowUs) {
    Predicate<TrackIdPair> isFirstSight =
        pair ->
            !openSituations.containsKey(pair)
                && (watchedTracks.isNewSince(pair.first(), nowUs - FIRST_SIGHT_US)
                    || watchedTracks.isNewSince(pair.second(), nowUs - FIRST_SIGHT_US));
    for (int[] pair : pairs.indexPairs()) {
      Reading one = readings.get(pair[0]);
      Reading other = readings.get(pair[1]);
      if (one.isMain() && other.isMain() && one.isComparableWith(other)) {
        boolean involvesOwn = readings.isOwn(pair[0]) || readings.isOwn(pair[1]);
        formationTracker.observe(one, other, involvesOwn, isFirstSight, datumMarginFt, nowUs);
      }
    }
    return formationTracker.endUpdate(nowUs);
  }

  /** Checks the main readings first. The others count only for pairs that are not in conflict. */
  private void checkPairs(Readings readings, CandidatePairFinder.CandidatePairs pairs, long nowUs) {
    for (boolean isMainPass : new boolean[] {true, false}) {
      for (int[] pair : pairs.indexPairs()) {
        Reading one = readings.get(pair[0]);
        Reading other = readings.get(pair[1]);
        if ((one.isMain() && other.isMain()) == isMainPass
            && one.isComparableWith(other)
            && (pairFilter == null
                || pairFilter.test(
                    one.shown().toAircraftState(one.track().id()),
                    other.shown().toAircraftState(other.track().id())))) {
          boolean isOneOwn = readings.isOwn(pair[0]);
          boolean isOtherOwn = readings.isOwn(pair[1]);
          if (formationTracker.isSilent(one, other, isOneOwn || isOtherOwn, datumMarginFt, nowUs)) {
            closeIfPast(TrackIdPair.of(one.track().mainId(), other.track().mainId()));
          } else if (!one.isSamePointAs(other, isOneOwn || isOtherOwn)) {
            checkPair(one, other, isOneOwn, isOtherOwn, nowUs);
          }
        }
      }
    }
  }

  /** Closes an ended alert within a formation, so that the next fast closure is a new alert. */
  private void closeIfPast(TrackIdPair aircraft) {
    OpenSituation known = openSituations.get(aircraft);
    if (known != null && known.isPast() && known.lostContact == null) {
      openSituations.remove(aircraft);
      if (known.alertState.isRaised()) {
        endedSituations.addLast(known.toSituation());
      }
    }
  }

  private void checkPair(
      Reading first, Reading second, boolean isFirstOwn, boolean isSecondOwn, long nowUs) {
    boolean involvesOwn = isFirstOwn || isSecondOwn;
    TrackIdPair aircraft = TrackIdPair.of(first.track().mainId(), second.track().mainId());
    OpenSituation known = openSituations.get(aircraft);
    var pair = ComparedPair.of(first, second);
    boolean wasRaised = known != null && known.alertState.isRaised();
    CourseTracker course = known == null ? new CourseTracker() : known.course;
    double threatS =
        checksCourses
            ? course.observe(
                pair.paths(isFirstOwn, isSecondOwn),
                pair.uncertainty(wasRaised, datumMarginFt, nowUs),
                involvesOwn,
                nowUs)
            : Double.POSITIVE_INFINITY;
    if (known != null && known.hasInfringedAt(nowUs)) {
      return;
    }
    boolean wasPredicted =
        (known != null && wasRaised && known.hasEverInfringed())
            || inheritedPairs.contains(aircraft);
    MinimaCheck minimaCheck = involvesOwn ? ownMinimaCheck : strangerMinimaCheck;
    Optional<Prediction> predicted =
        minimaCheck.predict(pair, isFirstOwn && isSecondOwn, wasPredicted, nowUs);
    boolean lost = minimaCheck.isLost(pair);
    boolean wasLost = known != null && known.state == Situation.State.CURRENT;
    if (!lost && known != null && wasLost && known.awaitsReportOf(first, second)) {
      return;
    }
    if (lost && !(first.showsLoss(wasLost) && second.showsLoss(wasLost))) {
      // Only positions that are shown can establish a loss. Others can merely predict one.
      lost = false;
      predicted = Optional.of(new Prediction(0, Cause.STRAIGHT));
    }
    boolean infringes = lost || predicted.isPresent();
    if (!infringes) {
      if (Double.isInfinite(threatS) || (known != null && known.hasAppliedAt(nowUs))) {
        return;
      }
      predicted =
          Optional.of(
              new Prediction(
                  Math.min(threatS, minimaCheck.secondsUntilStraightLoss(pair)), Cause.STRAIGHT));
    }
    TrackIdPair tracks = TrackIdPair.of(first.track().id(), second.track().id());
    if (known == null) {
      known = new OpenSituation(tracks, course, nowUs);
      openSituations.put(aircraft, known);
    }
    known.tracks = tracks;
    known.involvesOwn = involvesOwn;
    if (predicted.isPresent()) {
      known.recordPrediction(predicted.get(), nowUs, lastUpdateUs);
    }
    known.recordState(lost, infringes, nowUs);
    if (!wasRaised && known.alertState.isRaised()) {
      known.alertNumber = ++raisedAlertCount;
    }
    known.recordReadings(pair, Math.min(1, (nowUs - lastUpdateUs) / 1e6));
    known.recordApproach(pair.motion(), lookAheadS, nowUs);
  }

  /**
   * Closes the alerts that can no longer resume, and enforces the limits on their number and age.
   * An alert whose contact was lost stays open, so that it is noticed when the aircraft is seen
   * again.
   */
  private void expireSituations(long nowUs) {
    Iterator<Map.Entry<TrackIdPair, OpenSituation>> all = openSituations.entrySet().iterator();
    while (all.hasNext()) {
      Map.Entry<TrackIdPair, OpenSituation> each = all.next();
      PairAlertState alertState = each.getValue().alertState;
      boolean isAwaited =
          each.getValue().lostContact != null
              && nowUs - alertState.lastPredictedUs() <= Contacts.LOST_RETENTION_US;
      if (alertState.hasExpired(nowUs) && !isAwaited) {
        if (alertState.isRaised()) {
          endedSituations.addLast(each.getValue().toSituation());
        }
        all.remove();
      }
    }
    if (openSituations.size() > SITUATIONS_MAX) {
      lastUpdateComplete &=
          openSituations.values().stream().filter(each -> each.lostContact == null).count()
              <= SITUATIONS_MAX;
      openSituations.entrySet().stream()
          .sorted(Map.Entry.comparingByValue(OpenSituation.RETENTION_ORDER))
          .skip(SITUATIONS_MAX)
          .map(Map.Entry::getKey)
          .toList()
          .forEach(openSituations::remove);
    }
    endedSituations.removeIf(each -> nowUs - each.lastUs() > KEPT_US);
    while (endedSituations.size() > SITUATIONS_MAX) {
      endedSituations.removeFirst();
    }
  }

  /** Returns the situations for which an alert was raised, latest first. */
  public List<Situation> situations() {
    List<Situation> all = new ArrayList<>(endedSituations);
    for (OpenSituation each : openSituations.values()) {
      if (each.alertState.isRaised()) {
        all.add(each.toSituation());
      }
    }
    all.sort(Comparator.comparingLong(Situation::number).reversed());
    return all;
  }

  /**
   * Returns the course of each alerted pair that the last update has compared, by the number of its
   * situation. The result is empty unless {@link #checkCourses} has been called.
   */
  public Map<Long, Course> courses() {
    Map<Long, Course> courses = new HashMap<>();
    openSituations.forEach((pair, each) -> {
      if (each.alertState.isRaised() && each.course.wasObservedAt(lastUpdateUs)) {
        courses.put(
            each.alertNumber,
            each.course.toCourse(formationTracker.areMembers(pair), clockOffsetUs));
      }
    });
    return courses;
  }

  /**
   * Returns the numbers of the situations in which the last update found or predicted a loss of
   * separation between trusted states.
   */
  public Set<Long> trustedSituations() {
    return openSituations.values().stream()
        .filter(each -> each.isTrusted && each.hasInfringedAt(lastUpdateUs))
        .map(each -> each.alertNumber)
        .collect(Collectors.toSet());
  }

  /**
   * Returns the state of all aircraft at the last update, for predicting the outcome of a
   * situation.
   */
  public Scene scene() {
    return scene;
  }

  /**
   * Returns which aircraft fly together. Unlike those of the {@link #scene}, these groups keep an
   * aircraft for a minute after its last report, so that its alerts stay with those of its group.
   */
  public Formations formations() {
    return rememberedFormations;
  }

  /** Returns whether the last update checked every pair. It is false if a limit was reached. */
  public boolean isWhole() {
    return lastUpdateComplete;
  }

  /** Returns the number of tracks for which the last update could make predictions. */
  public int watched() {
    return watchedTrackCount;
  }
}
