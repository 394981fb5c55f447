package hotline.traffic.watch;

import hotline.airspace.Ellipsoid;
import hotline.airspace.Minima;
import hotline.traffic.separation.Interval;
import hotline.traffic.separation.RelativeMotion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of all aircraft at one update of the watch. It predicts the outcome of a situation,
 * and tests each possible manoeuvre against all other aircraft.
 *
 * <p>A manoeuvre begins {@link PathGenerator#REACTION_TIME_S} seconds after the update. Each other
 * aircraft may continue straight or, if it is turning, turn for another 30 s, and may maintain its
 * vertical rate or level off at the next thousand of feet. A conflict on any of these paths counts
 * against the manoeuvre. Paths are compared leg by leg in a plane around the manoeuvring aircraft,
 * whose error is below 0.1 % within 100 km. Each leg uses the largest minima at its ends. Weather,
 * terrain and aircraft performance are not considered.
 *
 * <p>This class is thread-safe, and its state does not change after construction.
 */
public final class Scene {
  /** The maximum number of conflicting aircraft that are listed for one manoeuvre. */
  public static final int MEETS_MAX = 8;

  /** The maximum look-ahead. Beyond it, predicted paths are too uncertain to base advice on. */
  private static final int LOOK_AHEAD_MAX_S = 180;

  static final double MIN_ADVISED_LEVEL_FT = 1_000;

  /** The number of seconds by which a manoeuvre must reduce a loss to count as shortening it. */
  private static final double MIN_LOSS_REDUCTION_S = 5;

  /** The scene without any aircraft. */
  public static final Scene EMPTY =
      new Scene(0, List.of(), List.of(), new Minima(1, 1), (_, _) -> new Minima(1, 1), 10);

  /** The time of the update on the watch's own clock, which never steps. */
  final long elapsedUs;

  private final long nowUs;
  private final SceneStates states;
  private final double largestHorizontalMinimumM;
  private final Minima largestMinima;
  private final LiveWatch.MinimaByPlace minimaLookup;
  private final int lookAheadS;
  private final long datumMarginFt;

  private final PathGenerator possiblePaths;
  private final Formations formations;

  /** The result of {@link #possibleStates}, which several checks need. It is computed on demand. */
  private volatile @Nullable List<AircraftState> possibleStates;

  /**
   * Creates a scene. {@code trackIds} and {@code snapshots} correspond by index, and no area may
   * have minima above {@code largestMinima}.
   */
  Scene(
      long nowUs,
      List<String> trackIds,
      List<AircraftSnapshot> snapshots,
      Minima largestMinima,
      LiveWatch.MinimaByPlace minimaLookup,
      int lookAheadS) {
    this(
        nowUs,
        0,
        new SceneStates(trackIds, snapshots),
        largestMinima,
        minimaLookup,
        lookAheadS,
        LiveWatch.DEFAULT_DATUM_MARGIN_FT,
        Formations.NONE);
  }

  Scene(
      long elapsedUs,
      long clockOffsetUs,
      SceneStates states,
      Minima largestMinima,
      LiveWatch.MinimaByPlace minimaLookup,
      int lookAheadS,
      long datumMarginFt,
      Formations formations) {
    this.formations = formations;

    this.datumMarginFt = datumMarginFt;
    this.elapsedUs = elapsedUs;
    nowUs = elapsedUs + clockOffsetUs;
    this.states = states;
    largestHorizontalMinimumM = largestMinima.horizontalMm() / 1000.0;
    this.largestMinima = largestMinima;
    this.minimaLookup = minimaLookup;
    this.lookAheadS = Math.min(lookAheadS, LOOK_AHEAD_MAX_S);
    possiblePaths = new PathGenerator(this.lookAheadS);
  }

  /** Returns the time of the update, in µs since 1970 UTC. */
  public long nowUs() {
    return nowUs;
  }

  /** Returns which aircraft fly together. */
  public Formations formations() {
    return formations;
  }

  /** Returns the position and motion of every watched aircraft at the time of the update. */
  public List<AircraftState> states() {
    return IntStream.range(0, states.shown.size())
        .mapToObj(i -> states.shown.get(i).toAircraftState(states.trackIds.get(i)))
        .toList();
  }

  /**
   * Returns every state that each aircraft may have, all with the ID of its main track. A check for
   * a danger must use these, so that a false or late source cannot hide one.
   */
  public List<AircraftState> possibleStates() {
    List<AircraftState> all = possibleStates;
    if (all == null) {
      all =
          states.select(_ -> true).stream()
              .map(each -> each.state().toAircraftState(each.id()))
              .toList();
      possibleStates = all;
    }
    return all;
  }

  /**
   * Returns the relative motion per second for each combination of two aircraft's possible states.
   * If they have no common kind of height, their vertical distance is reduced by the margin.
   */
  public List<RelativeMotion> possibleMotions(String first, String second) {
    List<RelativeMotion> all = new ArrayList<>();
    for (AircraftSnapshot one : states.statesOf(first)) {
      for (AircraftSnapshot other : states.statesOf(second)) {
        RelativeMotion motion =
            one.withHeightAlignedTo(other).relativeTo(other.withHeightAlignedTo(one));
        double marginFt =
            one.heightBasisWith(other) == HeightBasis.MIXED ? (double) datumMarginFt : 0;
        all.add(
            new RelativeMotion(
                motion.xM(),
                motion.yM(),
                motion.vxM(),
                motion.vyM(),
                motion.above() - Math.clamp(motion.above(), -marginFt, marginFt),
                one.hasNoHeight() || other.hasNoHeight() ? 0 : motion.climb()));
      }
    }
    return all;
  }

  /** Returns whether an aircraft is watched with a height, at a position that is not doubtful. */
  public boolean isReliablyChecked(String id) {
    return findAircraft(id) != null && !isDoubtful(id) && !states.hasNoHeight(id);
  }

  /** Returns whether an aircraft has been turning during the last ten seconds. */
  public boolean isTurning(String id) {
    AircraftSnapshot found = findAircraft(id);
    return found != null && RelativePath.isTurning(found);
  }

  /** Returns whether an aircraft, or another of its formation, reports a resolution advisory. */
  public boolean hasResolutionAdvisory(String id) {
    return formations.groupOf(id).stream().anyMatch(states::hasAdvisory);
  }

  /** Returns whether an aircraft may be given a manoeuvre, or be told to cancel one. */
  public boolean mayBeAdvised(String id) {
    return !isDoubtful(id) && !hasResolutionAdvisory(id);
  }

  /** Returns whether an aircraft may be or move at any level, so that only a turn avoids it. */
  boolean hasUnpredictableLevel(String id) {
    return states.hasNoHeight(id) || hasResolutionAdvisory(id);
  }

  /** Returns whether the heights in this aircraft's advice are geometric heights. */
  public boolean isGeometricOnly(String id) {
    AircraftSnapshot found = findAircraft(id);
    return found != null && found.geometricOnly();
  }

  /** Returns whether an aircraft's position is doubtful, in which case it gets no manoeuvre. */
  public boolean isDoubtful(String id) {
    return states.isDoubtful(id);
  }

  /**
   * Returns the age of a position if its source is {@linkplain
   * hotline.traffic.track.TrackAssessment#isSlow slow}. Neither aircraft of such a track's alert
   * gets a manoeuvre, because it could lead towards the true position.
   */
  public Optional<Duration> slowPositionAge(String id) {
    return Optional.ofNullable(states.slowPlaceUs.get(id))
        .map(each -> Duration.ofSeconds(Math.max(0, elapsedUs - each) / 1_000_000));
  }

  /** Returns whether two aircraft are known well enough for any manoeuvre to be advised. */
  boolean allowsAdvice(String first, String second) {
    return Stream.of(first, second)
        .allMatch(id -> findAircraft(id) != null && slowPositionAge(id).isEmpty());
  }

  /** Returns the ID of the main track of the aircraft that a track shows. */
  public String mainId(String id) {
    return states.mainId(id);
  }

  @Nullable AircraftSnapshot findAircraft(String id) {
    return states.findShown(id);
  }

  /**
   * Returns the straight-line closest approach of two aircraft, or empty if either is no longer
   * watched.
   */
  public Optional<Approach> approach(String first, String second) {
    AircraftSnapshot one = findAircraft(first);
    AircraftSnapshot other = findAircraft(second);
    if (one == null || other == null) {
      return Optional.empty();
    }
    RelativeMotion motion =
        one.withHeightAlignedTo(other).relativeTo(other.withHeightAlignedTo(one));
    double atS = motion.nearest(0, lookAheadS);
    return Optional.of(
        new Approach(
            nowUs + Math.round(atS * 1e6),
            Math.round(1000 * motion.horizontalM(atS)),
            (int) Math.round(motion.vertical(atS))));
  }

  /**
   * Returns whether two aircraft keep the minima for the given time if both fly straight on. The
   * result is false if either is no longer watched, reports no pressure altitude, or has a doubtful
   * position.
   */
  public boolean staySeparated(String first, String second, int seconds) {
    AircraftSnapshot one = findAircraft(first);
    AircraftSnapshot other = findAircraft(second);
    if (one == null || other == null || isGeometricOnly(first) || isGeometricOnly(second)) {
      return false;
    }
    Minima minima = minimaOf(first, second).between(one, 0, other, 0);
    return !isDoubtful(first)
        && !isDoubtful(second)
        && possibleMotions(first, second).stream()
            .allMatch(each ->
                each.lost(minima)
                    .flatMap(lost -> Interval.of(0, seconds).flatMap(lost::meet))
                    .isEmpty());
  }

  /**
   * Returns the manoeuvres of both aircraft, best first: sorted by their effect on the loss, and
   * then by the number of other aircraft that they conflict with. The list is empty if either
   * aircraft is no longer watched. An aircraft that {@linkplain #mayBeAdvised may not be advised}
   * has no manoeuvres.
   *
   * <p>Each manoeuvre assumes that the other aircraft does nothing, so two of them may cancel each
   * other. {@link PairAdvisor} gives advice that both aircraft can follow.
   */
  public List<Advice> advice(String first, String second) {
    AircraftSnapshot one = findAircraft(first);
    AircraftSnapshot other = findAircraft(second);
    if (one == null || other == null || !allowsAdvice(first, second)) {
      return List.of();
    }
    List<Advice> all = new ArrayList<>();
    evaluateManoeuvres(first, one, second, other, all);
    evaluateManoeuvres(second, other, first, one, all);
    all.sort(
        Comparator.comparing(Advice::effect)
            .thenComparingInt(each -> each.meets().size())
            .thenComparing(Advice::manoeuvre));
    return all;
  }

  private void evaluateManoeuvres(
      String id, AircraftSnapshot self, String otherId, AircraftSnapshot other, List<Advice> into) {
    if (!mayBeAdvised(id)) {
      return;
    }
    List<NearbyAircraft> near = findNearbyAircraft(id, self, otherId);
    NearbyAircraft counterpart = toNearbyAircraft(otherId, other, id, self);
    for (Manoeuvre manoeuvre : Manoeuvre.values()) {
      boolean isTurn = manoeuvre == Manoeuvre.TURN_LEFT || manoeuvre == Manoeuvre.TURN_RIGHT;
      if (!isManoeuvrePossible(self, manoeuvre) || (!isTurn && hasUnpredictableLevel(otherId))) {
        continue;
      }
      PathGenerator.SampledPath path = possiblePaths.manoeuvrePath(self, 0, 0, manoeuvre);
      int levelFt = (int) Math.round(possiblePaths.targetLevelFt(self, manoeuvre));
      into.add(evaluate(id, self, counterpart, near, manoeuvre, levelFt, path));
    }
  }

  /** Returns the effects of an action within the look-ahead, if the aircraft flies this path. */
  Advice evaluate(
      String id,
      AircraftSnapshot self,
      String otherId,
      AircraftSnapshot other,
      AvoidingAction action,
      PathGenerator.SampledPath path) {
    PathGenerator.SampledPath ahead =
        path.firstLegs(Math.ceilDiv(lookAheadS, PathGenerator.LEG_DURATION_S));
    return evaluate(
        id,
        self,
        toNearbyAircraft(otherId, other, id, self),
        findNearbyAircraft(id, self, otherId),
        action.manoeuvre(),
        action.isTurn() ? (int) Math.round(ahead.heightFt()[ahead.legCount()]) : action.target(),
        ahead);
  }

  private Advice evaluate(
      String id,
      AircraftSnapshot self,
      NearbyAircraft counterpart,
      List<NearbyAircraft> near,
      Manoeuvre manoeuvre,
      int levelFt,
      PathGenerator.SampledPath path) {
    double baselineLossS =
        lossDurationS(
            self, possiblePaths.manoeuvrePath(self, 0, 0, Manoeuvre.MAINTAIN), counterpart);
    double lost = lossDurationS(self, path, counterpart);
    List<String> meets = new ArrayList<>();
    for (NearbyAircraft each : near) {
      if (meets.size() < MEETS_MAX
          && !meets.contains(each.id())
          && lossDurationS(self, path, each) > 0) {
        meets.add(each.id());
      }
    }
    return new Advice(
        id,
        manoeuvre,
        toCompassDegrees(path.trackRadians()),
        levelFt,
        lost == 0
            ? Advice.Effect.SOLVES
            : lost < baselineLossS - MIN_LOSS_REDUCTION_S
                ? Advice.Effect.SHORTENS
                : Advice.Effect.NONE,
        meets,
        toAdvicePoints(self, path));
  }

  /** Returns the comparison for the paths of the two aircraft for which an action is selected. */
  PathComparison comparison(ActionPaths self, ActionPaths other) {
    PairMinima pair = minimaOf(self.id, other.id);
    return toComparison(
        self.state,
        other.state,
        minimaOnWay(pair, self.state, other.state, 0)
            .larger(pair.forAction(self.state, other.state)));
  }

  /**
   * Returns the comparisons that the paths of an aircraft and a third one must all pass. If the
   * pair has larger minima than two strangers, the smaller ones count too. An aircraft that is
   * 1,000 ft away already infringes 2,000 ft, so those alone would permit a climb through its
   * level.
   *
   * @param climbFt how far the first aircraft has climbed by the closest approach
   */
  List<PathComparison> comparisonsWithThird(ActionPaths self, ActionPaths third, double climbFt) {
    return Stream.of(minimaOf(self.id, third.id), new PairMinima(minimaLookup.betweenStrangers()))
        .distinct()
        .map(pair -> minimaOnWay(pair, self.state, third.state, climbFt))
        .distinct()
        .map(minima -> toComparison(self.state, third.state, minima))
        .toList();
  }

  /** Returns the largest of the minima at the present positions and at the closest approach. */
  private static Minima minimaOnWay(
      PairMinima pair, AircraftSnapshot self, AircraftSnapshot other, double climbFt) {
    double inS = self.relativeTo(other).nearest(0, LOOK_AHEAD_MAX_S);
    return pair.between(self, 0, other, 0)
        .larger(pair.between(self.extrapolatedBy(inS), climbFt, other.extrapolatedBy(inS), 0));
  }

  private PathComparison toComparison(
      AircraftSnapshot self, AircraftSnapshot other, Minima minima) {
    return new PathComparison(
        other.heightBasisWith(self).applyTo(minima, datumMarginFt),
        0,
        0,
        other.heightOffsetToFt(self));
  }

  static int toCompassDegrees(double radians) {
    return (int) Math.floorMod(Math.round(Math.toDegrees(radians)) - 1, 360L) + 1;
  }

  /**
   * Returns whether the manoeuvre can be advised. A change of level is never advised to an aircraft
   * whose pressure altitude is unknown.
   */
  private boolean isManoeuvrePossible(AircraftSnapshot self, Manoeuvre manoeuvre) {
    return switch (manoeuvre) {
      case DESCEND ->
          !self.geometricOnly()
              && possiblePaths.targetLevelFt(self, manoeuvre) >= MIN_ADVISED_LEVEL_FT;
      case STOP_CLIMB_OR_DESCENT -> !self.geometricOnly() && self.filteredClimbFps() != 0;
      case CLIMB -> !self.geometricOnly();
      case TURN_LEFT, TURN_RIGHT, MAINTAIN -> true;
    };
  }

  /**
   * Another aircraft that is close enough for a conflict, with its possible paths.
   *
   * @param heightOffsetFt the offset that is added to its heights to compare them with those of the
   *     manoeuvring aircraft
   */
  private record NearbyAircraft(
      String id,
      List<PathGenerator.SampledPath> possiblePaths,
      HeightBasis heightBasis,
      double heightOffsetFt,
      PairMinima minima) {}

  private NearbyAircraft toNearbyAircraft(
      String id, AircraftSnapshot other, String selfId, AircraftSnapshot self) {
    double[] apart = other.horizontalOffsetFrom(self);
    return new NearbyAircraft(
        id,
        possiblePaths.likelyPaths(other, apart[0], apart[1]),
        other.heightBasisWith(self),
        other.heightOffsetToFt(self),
        minimaOf(selfId, id));
  }

  /** Returns the other aircraft that are close enough to lose separation under some manoeuvre. */
  private List<NearbyAircraft> findNearbyAircraft(
      String id, AircraftSnapshot self, String otherId) {
    return statesNear(self, List.of(id, otherId), lookAheadS + PathGenerator.LEG_DURATION_S)
        .stream()
        .map(each -> toNearbyAircraft(each.id(), each.state(), id, self))
        .toList();
  }

  /** Returns the states of third aircraft that could lose separation within the given time. */
  List<SceneStates.Possibility> statesNear(
      AircraftSnapshot self, List<String> excludedIds, int untilS) {
    List<SceneStates.Possibility> near =
        states.select(each -> {
          double reachM =
              largestHorizontalMinimumM
                  + self.speedMps() * untilS
                  + each.maxTravelDistanceM(untilS);
          // The latitude is cheap to check. One degree of it is never shorter than 110.5 km.
          return Math.abs(each.latDegrees() - self.latDegrees()) * 110_500 <= reachM * 1.01
              && each.relativeTo(self).horizontalM(0) <= reachM;
        });
    List<String> excluded = excludedIds.stream().map(this::mainId).toList();
    near.removeIf(each -> excluded.contains(each.id()));
    return near;
  }

  /**
   * Returns the longest duration of a loss of separation over the other aircraft's possible paths.
   */
  private double lossDurationS(
      AircraftSnapshot self, PathGenerator.SampledPath one, NearbyAircraft near) {
    double max = 0;
    for (PathGenerator.SampledPath other : near.possiblePaths()) {
      double lost = 0;
      for (int leg = 0; leg < one.legCount(); leg++) {
        lost += lossDurationS(self, one, near, other, leg);
      }
      max = Math.max(max, lost);
    }
    return max;
  }

  private double lossDurationS(
      AircraftSnapshot self,
      PathGenerator.SampledPath one,
      NearbyAircraft near,
      PathGenerator.SampledPath other,
      int leg) {
    double east = one.eastM()[leg] - other.eastM()[leg];
    double north = one.northM()[leg] - other.northM()[leg];
    double feet = one.heightFt()[leg] - other.heightFt()[leg];
    double eastMps =
        (one.eastM()[leg + 1] - other.eastM()[leg + 1] - east) / PathGenerator.LEG_DURATION_S;
    double northMps =
        (one.northM()[leg + 1] - other.northM()[leg + 1] - north) / PathGenerator.LEG_DURATION_S;
    double fps =
        (one.heightFt()[leg + 1] - other.heightFt()[leg + 1] - feet) / PathGenerator.LEG_DURATION_S;
    RelativeMotion motion =
        new RelativeMotion(east, north, eastMps, northMps, feet - near.heightOffsetFt(), fps);
    if (lossDurationS(motion, near.heightBasis().applyTo(largestMinima, datumMarginFt)) == 0) {
      return 0;
    }
    Minima here =
        minimaOnLeg(near.minima(), self, one, leg)
            .larger(minimaOnLeg(near.minima(), self, other, leg));
    return lossDurationS(motion, near.heightBasis().applyTo(here, datumMarginFt));
  }

  private Minima minimaOnLeg(
      PairMinima minima, AircraftSnapshot self, PathGenerator.SampledPath path, int leg) {
    return minima
        .at(toAdvicePoint(self, path, leg))
        .larger(minima.at(toAdvicePoint(self, path, leg + 1)));
  }

  PairMinima minimaOf(String first, String second) {
    boolean involvesOwn = states.isOwn(first) || states.isOwn(second);
    return new PairMinima(involvesOwn ? minimaLookup : minimaLookup.betweenStrangers());
  }

  private static double lossDurationS(RelativeMotion motion, Minima minima) {
    return motion
        .lost(minima)
        .flatMap(lost -> Interval.of(0, PathGenerator.LEG_DURATION_S).flatMap(lost::meet))
        .map(lost -> lost.untilS() - lost.fromS())
        .orElse(0.0);
  }

  List<Advice.Point> toAdvicePoints(AircraftSnapshot self, PathGenerator.SampledPath path) {
    return IntStream.rangeClosed(0, path.legCount())
        .mapToObj(step -> toAdvicePoint(self, path, step))
        .toList();
  }

  private Advice.Point toAdvicePoint(
      AircraftSnapshot self, PathGenerator.SampledPath path, int step) {
    double lat =
        self.latDegrees() + path.northM()[step] / Ellipsoid.northPerDegree(self.latDegrees());
    double lng =
        self.lngDegrees() + path.eastM()[step] / Ellipsoid.eastPerDegree(self.latDegrees());
    return new Advice.Point(
        nowUs + 1_000_000L * PathGenerator.LEG_DURATION_S * step,
        CandidatePairFinder.toPlace(lat, lng),
        (int) Math.round(path.heightFt()[step]));
  }
}
