package hotline.safetynet.backstop;

import java.util.Objects;

/**
 * A track of ours and another one near it. They are about to collide if both of these conditions
 * hold in three successive checks:
 *
 * <ol>
 *   <li>Their positions have been seen to close. Two tracks of one aircraft keep their distance,
 *       however their velocities differ, and so do the aircraft of a formation.
 *   <li>If both fly straight on, or both keep turning, they come within the miss distances in the
 *       next 35 s, and at least halve their distance. An unknown height may be any height.
 * </ol>
 *
 * <p>This class is not thread-safe.
 */
final class TrackPair {
  static final int HORIZON_S = 35;

  /** The horizon if one of our aircraft follows another. In a rejoin, it brakes before this. */
  private static final int FOLLOWING_HORIZON_S = 25;

  private static final int CONFIRMATIONS = 3;
  private static final double MISS_NM = 0.1;
  private static final double MISS_FT = 300;

  /** The miss distance grows by this share of the present distance, for errors of direction. */
  private static final double AIM_SHARE = 0.06;

  /** The errors of a measured position and velocity. */
  private static final double SCATTER_NM = 0.06;

  private static final double SCATTER_NM_PER_S = 12 / 3_600.0;

  /** By how much a pressure altitude and a geometric height of one point may differ. */
  private static final double DATUM_MARGIN_FT = 3_000;

  /** The height that counts as much as one mile in the distance of two tracks. */
  private static final double FEET_PER_NM = 2_000;

  /** A slow track without a height may be a vehicle, and is taken to be below this level. */
  private static final double HOVER_CEILING_FT = 10_000;

  /**
   * By how much two tracks must have closed if they are certainly two aircraft. The next two limits
   * apply if they may be one aircraft, and if they have the same name.
   */
  private static final double DISTINCT_NM = 0.02;

  private static final double UNIDENTIFIED_NM = 0.15;
  private static final double SAME_NAME_NM = 1.5;

  /** The time constant with which the greatest earlier distance is forgotten. */
  private static final double MEMORY_S = 60;

  /**
   * The relative speed at which one of our aircraft may join another, if it follows that one,
   * brakes, or descends with it. Fast aircraft may instead use the following share of their speed.
   */
  private static final double JOIN_KNOTS = 50;

  private static final double JOIN_SHARE = 0.15;

  /** The relative speed at which two of our aircraft may approach each other in any direction. */
  private static final double DRIFT_KNOTS = 15;

  /** The factor by which the errors of a measured velocity can inflate these speeds. */
  private static final double JOIN_SCATTER_FACTOR = 1.5;

  private static final double JOIN_FEET_PER_S = 50;

  private final RawTrack own;
  private final RawTrack other;
  private double farthestNm;
  private double lastS;
  private int hits;

  TrackPair(RawTrack own, RawTrack other) {
    this.own = own;
    this.other = other;
  }

  /** Returns whether two tracks are close enough to collide within the horizon. */
  static boolean areNear(RawTrack own, RawTrack other, double nowS) {
    double seconds = nowS + HORIZON_S - Math.min(own.placeS, other.placeS);
    double reachNm = 1 + (own.knots + other.knots) / 3_600 * seconds;
    return Math.abs(other.lat - own.lat) * 60 <= reachNm
        && Math.abs(own.eastNmTo(other.lng)) <= reachNm
        && verticalFt(own, other, nowS)
            <= 2 * MISS_FT + Math.abs(own.feetPerS - other.feetPerS) * HORIZON_S;
  }

  /** Checks the pair, and returns the seconds until it collides, or −1 if it does not. */
  int check(double nowS) {
    double nowNm = Math.hypot(horizontalNm(nowS, true), verticalFt(own, other, nowS) / FEET_PER_NM);
    farthestNm = nowNm + Math.max(0, farthestNm - nowNm) * Math.exp((lastS - nowS) / MEMORY_S);
    lastS = nowS;
    int seconds = -1;
    if (farthestNm - nowNm >= closureNeededNm() && !areJoining()) {
      seconds = secondsToCollision(nowS, false);
      seconds = seconds < 0 ? secondsToCollision(nowS, true) : seconds;
    }
    hits = seconds < 0 ? 0 : hits + 1;
    return hits >= CONFIRMATIONS ? seconds : -1;
  }

  private double closureNeededNm() {
    boolean haveAddresses = own.address != null && other.address != null;
    boolean differ = haveAddresses && !Objects.equals(own.address, other.address);
    boolean shareTracker = own.tracker != null && own.tracker.equals(other.tracker);
    boolean coexist = own.placeS > other.firstS && other.placeS > own.firstS;
    if (differ || other.source.isParty() || (shareTracker && coexist)) {
      return DISTINCT_NM + (own.isMeasured || other.isMeasured ? SCATTER_NM : 0);
    }
    if (haveAddresses) {
      return Double.POSITIVE_INFINITY;
    }
    // If both tracks show one aircraft, the slower source lags behind in a turn or a change of
    // level. The required closure grows by that lag.
    double lagS = Math.min(Math.max(own.intervalS, other.intervalS), HORIZON_S);
    double turn = Math.max(Math.abs(own.radiansPerS), Math.abs(other.radiansPerS));
    double climb = Math.max(Math.abs(own.feetPerS), Math.abs(other.feetPerS));
    return (Objects.equals(own.owner, other.owner) ? SAME_NAME_NM : UNIDENTIFIED_NM)
        + lagS * (lagS * turn * own.knots / 3_600 + climb / FEET_PER_NM);
  }

  /** Returns whether the tracks are two of our aircraft that close no faster than in a join. */
  private boolean areJoining() {
    RawTrack faster = own.knots > other.knots ? own : other;
    boolean descendTogether = Math.max(own.feetPerS, other.feetPerS) < -RawTrack.LEVEL_FEET_PER_S;
    double approachKnots =
        isFollowing() || faster.isBraking || descendTogether ? JOIN_KNOTS : DRIFT_KNOTS;
    double scatter = own.isMeasured || other.isMeasured ? JOIN_SCATTER_FACTOR : 1;
    return areBothOurs()
        && relativeKnots() < scatter * Math.max(approachKnots, JOIN_SHARE * faster.knots)
        && Math.abs(own.feetPerS - other.feetPerS) < JOIN_FEET_PER_S;
  }

  private boolean areBothOurs() {
    return other.owner != null && !other.owner.equals(own.owner);
  }

  /** Returns whether both tracks move the same way, faster than they close. */
  private boolean isFollowing() {
    return relativeKnots() < Math.min(own.knots, other.knots);
  }

  private double relativeKnots() {
    double angle = own.radians - other.radians;
    return Math.hypot(own.knots - other.knots * Math.cos(angle), other.knots * Math.sin(angle));
  }

  private int secondsToCollision(double nowS, boolean keepTurning) {
    double startNm = horizontalNm(nowS, keepTurning);
    double startFt = verticalFt(own, other, nowS);
    double leastNm = Math.hypot(startNm, startFt / FEET_PER_NM) / 2;
    int seconds = -1;
    int horizonS = areBothOurs() && isFollowing() ? FOLLOWING_HORIZON_S : HORIZON_S;
    for (int s = 1; s <= horizonS; s++) {
      double nm = horizontalNm(nowS + s, keepTurning);
      double feet = verticalFt(own, other, nowS + s);
      double scatterNm = own.isMeasured || other.isMeasured ? SCATTER_NM + SCATTER_NM_PER_S * s : 0;
      double missNm = MISS_NM + AIM_SHARE * startNm + scatterNm;
      if (nm < missNm && feet < MISS_FT && Math.hypot(nm, feet / FEET_PER_NM) < leastNm) {
        leastNm = Math.hypot(nm, feet / FEET_PER_NM);
        seconds = s;
      }
    }
    return seconds;
  }

  private double horizontalNm(double timeS, boolean keepTurning) {
    double[] ours = own.flownNm(timeS, keepTurning);
    double[] theirs = other.flownNm(timeS, keepTurning);
    return Math.hypot(
        own.eastNmTo(other.lng) + theirs[0] - ours[0],
        (other.lat - own.lat) * 60 + theirs[1] - ours[1]);
  }

  /** Returns the least vertical distance that the reports allow. */
  private static double verticalFt(RawTrack own, RawTrack other, double timeS) {
    double ours = own.feetAt(timeS);
    double theirs = other.feetAt(timeS);
    if (Double.isNaN(ours + theirs)) {
      boolean isSlow = (Double.isNaN(ours) ? own : other).knots < RawTrack.SLOW_KNOTS;
      double aboveFt = (Double.isNaN(ours) ? theirs : ours) - HOVER_CEILING_FT;
      return isSlow && aboveFt > 0 ? aboveFt : 0;
    }
    double marginFt = own.isGeometric == other.isGeometric ? 0 : DATUM_MARGIN_FT;
    return Math.max(0, Math.abs(ours - theirs) - marginFt);
  }
}
