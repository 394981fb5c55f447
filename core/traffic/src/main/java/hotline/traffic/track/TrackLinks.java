package hotline.traffic.track;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The history of one source track's comparisons with the tracks of other sources. This class is not
 * thread-safe.
 */
final class TrackLinks {
  /** The margin between a pressure altitude and a geometric height, as in the default terms. */
  static final long DATUM_MARGIN_FT = 3_000;

  /** Sources whose delays differ by more than this do not show the same instant. */
  static final long DELAY_DIFFERENCE_MIN_US = 5_000_000;

  /** How long one aircraft's tracks may differ. It lets a single wrong position pass. */
  private static final long MISMATCH_TOLERATED_US = 8_000_000;

  /** The maximum number of partners. Further tracks count as other aircraft. */
  private static final int PARTNERS_MAX = 64;

  /** Allows for the outliers of multilateration, which is known by its lack of a velocity. */
  private static final double MULTILATERATION_ERROR_M = 1_000;

  /** A pair needs no history until it is within this multiple of the distance for a match. */
  private static final double NEIGHBOURHOOD_FACTOR = 2;

  /** The neighbourhood is wider by this much if an outlier could lead straight into a match. */
  private static final double OUTLIER_MAX_M = 2 * 1852;

  /** The error of a position that is extrapolated over a delay, as a share of the distance. */
  private static final double DELAY_ERROR_SHARE = 0.1;

  /** The same error for tracks with one address, which remain one through any turn. */
  private static final double DELAY_ERROR_SHARE_IN_TURN = 0.7;

  /** The reported speeds of tracks without a common address must agree this closely. */
  private static final double SPEED_DIFFERENCE_MAX_MPS = 15;

  private static final double SPEED_DIFFERENCE_MAX_SHARE = 0.08;

  private static final double COPY_DISTANCE_MAX_M = 500;

  /**
   * A new track that nothing identifies is another aircraft if it is further than this to the side.
   * An error of timing cannot explain such a distance.
   */
  private static final double ABEAM_MAX_M = 500;

  /** Allows for two misaligned radars whose tracks have one discrete code and one velocity. */
  private static final double RADAR_BIAS_M = 500;

  /** An acceleration up to this is the noise of a radar's velocity, or a gentle turn. */
  private static final double ORDINARY_ACCELERATION_MPS2 = 4;

  /** How long a tracker takes to recover from a manoeuvre. */
  private static final double RECOVERY_S = 30;

  /** The interval that is assumed of a source that has reported only once. */
  private static final double UNKNOWN_INTERVAL_S = 10;

  private final SourceTrack owner;

  /** The owner's largest recent acceleration, which fades as a tracker recovers from it. */
  private double accelerationMps2;

  private @Nullable Map<SourceTrack, PairIdentity> byPartner;

  TrackLinks(SourceTrack owner) {
    this.owner = owner;
  }

  /** Notes how the owner's velocity has changed between its last two positions. */
  void noteManoeuvre(@Nullable Kinematics before, Kinematics after) {
    double seconds = owner.intervalUs() / 1e6;
    accelerationMps2 *= Math.max(0, 1 - seconds / RECOVERY_S);
    if (before != null && owner.reportsVelocity()) {
      double latest = before.relativeSpeedMps(after) / Math.max(1, seconds);
      accelerationMps2 = latest > accelerationMps2 ? latest : accelerationMps2;
    }
  }

  /** Returns how far the slower of two sources may lag behind a manoeuvre that either has shown. */
  private double manoeuvreLagM(SourceTrack other, double speedMps) {
    double seconds =
        Math.min(Math.max(owner.intervalUs(), other.intervalUs()), Tracks.HELD_US) / 1e6;
    if (owner.intervalUs() == 0 || other.intervalUs() == 0) {
      seconds = Math.max(seconds, UNKNOWN_INTERVAL_S);
    }
    double excess =
        Math.max(accelerationMps2, other.links.accelerationMps2) - ORDINARY_ACCELERATION_MPS2;
    return Math.clamp(excess * seconds * seconds, 0, speedMps * seconds);
  }

  /**
   * Compares the owner with another fresh track, and returns whether they show one aircraft. If one
   * has older timestamps, it may match the past of the other, and also its present unless the feed
   * is known to be late.
   *
   * @param isMerged whether the tracks have one address, or belong to targets that have merged
   */
  boolean matches(SourceTrack other, long nowUs, boolean isMerged, FeedTimings timings) {
    if (other.delayUs() > owner.delayUs()) {
      return other.links.matches(owner, nowUs, isMerged, timings);
    }
    boolean hasSameKey = owner.key.equals(other.key);
    boolean sharesAddress = isMerged && (hasSameKey || !isUnconfirmedWith(other, nowUs));
    boolean reportVelocities = owner.reportsVelocity() && other.reportsVelocity();
    Kinematics own = owner.motionAt(nowUs);
    Kinematics theirs = other.motionAt(nowUs);
    if (owner.values.isQnhAltitude != other.values.isQnhAltitude) {
      own = withOneHeight(own);
      theirs = withOneHeight(theirs);
    }
    if ((owner.isAnonymousCopy() || other.isAnonymousCopy())
        && own.distanceM(theirs) <= COPY_DISTANCE_MAX_M
        && PairIdentity.velocitiesDiffer(own, theirs, 1)) {
      // The velocity of a relayed radar track lags far behind a turn, so the positions decide.
      own = own.withVelocity(Double.NaN, Double.NaN);
      reportVelocities = false;
    } else if (PairIdentity.velocitiesDiffer(own, theirs, 1)) {
      // A false velocity does not make a second aircraft of positions that move together.
      own = nearerVelocity(own, owner.withDerivedVelocity(own), theirs);
      theirs = nearerVelocity(theirs, other.withDerivedVelocity(theirs), own);
    }
    if (sharesAddress && !reportVelocities) {
      own = own.widenedBy(MULTILATERATION_ERROR_M);
    }
    double lagM =
        reportVelocities ? manoeuvreLagM(other, Math.max(own.speedMps(), theirs.speedMps())) : 0;
    boolean isIdentified = sharesAddress || owner.values.identifies(other.values);
    if (isIdentified) {
      boolean mayBeBiased = !sharesAddress && reportVelocities && moveAlike(own, theirs);
      own = own.widenedBy(lagM + (mayBeBiased ? RADAR_BIAS_M : 0));
    }
    long lagUs = owner.delayUs() - other.delayUs();
    boolean mayBeLate = timings.delayUs(owner, nowUs) > 0 || timings.delayUs(other, nowUs) > 0;
    if (mayBeLate && hasSameKey && !owner.feed.equals(other.feed)) {
      // Either feed may be late or merely have a wrong clock.
      double errorM = theirs.speedMps() * owner.delayUs() / 1e6 * DELAY_ERROR_SHARE_IN_TURN;
      theirs =
          theirs
              .after(-lagUs / 2e6)
              .widenedBy(errorM)
              .withHeights(own.pressureFt(), own.geometricFt());
    } else if (mayBeLate && lagUs > DELAY_DIFFERENCE_MIN_US) {
      if (!sharesAddress && !moveAlike(own, theirs)) {
        return false;
      }
      Kinematics past = theirs.after(-lagUs / 1e6);
      if (own.distanceM(past) < own.distanceM(theirs)
          || (other.delayUs() == 0 && timings.isLate(owner, nowUs))) {
        theirs = past.widenedBy(past.distanceM(theirs) * DELAY_ERROR_SHARE);
      }
    }
    if (!sharesAddress
        && own.distanceM(theirs)
            > NEIGHBOURHOOD_FACTOR * PairIdentity.toleranceM(own, theirs)
                + (reportVelocities ? 0 : OUTLIER_MAX_M)) {
      return false;
    }
    if (!sharesAddress
        && reportVelocities
        && !(isIdentified && lagM > 0)
        && speedsDiffer(own, theirs)
        && own.distanceM(theirs) <= PairIdentity.toleranceM(own, theirs)) {
      // One aircraft may be overtaking the other, or a new track's speed has not yet settled.
      return false;
    }

    PairIdentity identity = identityWith(other, nowUs);
    if (identity != null && isIdentified && !reportVelocities) {
      identity.restartAfterOutliers(nowUs, own, theirs);
    }
    if (identity != null
        && !isIdentified
        && reportVelocities
        && !mayBeLate
        && own.distanceAbeamM(theirs) > ABEAM_MAX_M + own.scatterM() + theirs.scatterM() + lagM) {
      identity.refuteIfNew();
    }
    return identity != null && identity.update(nowUs, own, theirs, DATUM_MARGIN_FT, sharesAddress);
  }

  /**
   * Returns whether two velocities are known and nearly equal. The position of a delayed track is
   * weak evidence, because an aircraft that follows it passes through the same place.
   */
  private static boolean moveAlike(Kinematics one, Kinematics other) {
    double speedMps = Math.max(one.speedMps(), other.speedMps());
    return one.relativeSpeedMps(other) <= PairIdentity.relativeSpeedLimitMps(speedMps)
        && !speedsDiffer(one, other);
  }

  private static boolean speedsDiffer(Kinematics one, Kinematics other) {
    double speedMps = Math.max(one.speedMps(), other.speedMps());
    return Math.abs(one.speedMps() - other.speedMps())
        > Math.max(SPEED_DIFFERENCE_MAX_MPS, SPEED_DIFFERENCE_MAX_SHARE * speedMps);
  }

  private static Kinematics nearerVelocity(Kinematics one, Kinematics other, Kinematics to) {
    return other.relativeSpeedMps(to) < one.relativeSpeedMps(to) ? other : one;
  }

  /** A QNH altitude is compared with the pressure altitude, because only that has a margin. */
  private static Kinematics withOneHeight(Kinematics motion) {
    return Double.isNaN(motion.pressureFt())
        ? motion
        : motion.withHeights(motion.pressureFt(), Double.NaN);
  }

  private @Nullable PairIdentity identityWith(SourceTrack other, long nowUs) {
    PairIdentity identity = partners().get(other);
    if (identity == null && hasRoom(nowUs) && other.links.hasRoom(nowUs)) {
      identity = new PairIdentity(MISMATCH_TOLERATED_US);
      partners().put(other, identity);
      other.links.partners().put(owner, identity);
    }
    return identity;
  }

  /** Forgets the unrelated tracks that are no longer compared, and tests for room for another. */
  private boolean hasRoom(long nowUs) {
    partners()
        .entrySet()
        .removeIf(each -> {
          boolean isObsolete =
              !each.getValue().wasSame()
                  && nowUs - each.getValue().lastComparedUs() > Tracks.LOST_US;
          if (isObsolete) {
            each.getKey().links.partners().remove(owner);
          }
          return isObsolete;
        });
    return partners().size() < PARTNERS_MAX;
  }

  private Map<SourceTrack, PairIdentity> partners() {
    if (byPartner == null) {
      byPartner = new LinkedHashMap<>(4);
    }
    return byPartner;
  }

  /** Returns whether the owner and another track have ever been one aircraft. */
  boolean wasSameAs(SourceTrack other) {
    PairIdentity identity = partners().get(other);
    return identity != null && identity.wasSame();
  }

  /** Returns whether the owner and another track have been one aircraft only provisionally. */
  boolean isUnconfirmedWith(SourceTrack other, long nowUs) {
    PairIdentity identity = partners().get(other);
    return identity != null && identity.isUnconfirmed(nowUs);
  }

  boolean hasPartners() {
    return byPartner != null && !byPartner.isEmpty();
  }

  void restartAll() {
    partners().values().forEach(PairIdentity::restart);
  }

  void restartFormerMatches() {
    partners().values().stream().filter(PairIdentity::wasSame).forEach(PairIdentity::restart);
  }

  /** Removes the owner from its partners, so that they do not keep it in memory. */
  void clear() {
    if (byPartner != null) {
      byPartner.keySet().forEach(each -> each.links.partners().remove(owner));
      byPartner = null;
    }
  }
}
