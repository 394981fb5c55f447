package hotline.safetynet.backstop;

import hotline.airspace.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Recognises the pairs that cannot collide in flight because an aircraft is on the ground.
 *
 * <p>A track on the surface of a known airfield is not checked at all. A <em>landing site</em> is
 * any place where one of our aircraft has braked or stood with its ground flag set. It is trusted
 * less than an airfield, because a hover with a false flag or a forged report creates one too. A
 * site therefore applies only to an aircraft that itself claims to be on the ground, and does not
 * hide it from a stranger in flight, or from passing traffic, that may be at its height.
 *
 * <p>This class is not thread-safe.
 */
final class Surface {
  private static final double RANGE_NM = 2.5;
  private static final double ROLL_MAX_KNOTS = 200;
  private static final double CLIMB_OUT_MAX_KNOTS = 300;
  private static final double STANDING_KNOTS = 2;

  /** The greatest height above an airfield at which a ground flag is believed. */
  private static final double FLAGGED_SURFACE_FT = 1_000;

  private static final double UNFLAGGED_SURFACE_FT = 200;

  /** The least height above a site at which traffic is clear of the aircraft on it. */
  private static final double OVERFLIGHT_FT = 800;

  /** For how long after lift-off an aircraft's height stands for the elevation of its site. */
  private static final double LIFT_OFF_S = 5;

  /** An aircraft that has cruised for longer than this is neither landing nor taking off. */
  private static final double PASSING_S = 45;

  private static final int SITES_MAX = 1_000;
  private static final double SITE_RETENTION_S = 86_400;

  /** A landing site. Its elevation is a pressure altitude, and may be unknown. */
  private record Site(double lat, double lng, double feet, double usedS) {}

  private final BiFunction<Position, Double, OptionalInt> airfields;

  /** The sites, beginning with the one that has been unused for longest. */
  private final List<Site> sites = new ArrayList<>();

  // The remaining fields are valid for one check.
  private final Set<String> namesOnSites = new HashSet<>();
  private final Map<RawTrack, Boolean> isOnAirfieldByTrack = new HashMap<>();

  Surface(BiFunction<Position, Double, OptionalInt> airfields) {
    this.airfields = airfields;
  }

  /** Begins a check, and learns the sites from the tracks of our aircraft. */
  void update(List<RawTrack> own, double nowS) {
    isOnAirfieldByTrack.clear();
    namesOnSites.clear();
    sites.removeIf(each -> nowS - each.usedS > SITE_RETENTION_S);
    own.forEach(each -> learnFrom(each, nowS));
    own.stream()
        .filter(each -> each.isFlagged && siteUnder(each) != null)
        .forEach(each -> namesOnSites.add(each.owner));
  }

  private void learnFrom(RawTrack track, double nowS) {
    boolean isStopping = track.isFlagged && (track.isBraking || track.knots < STANDING_KNOTS);
    boolean isLiftingOff = !track.isFlagged && track.placeS - track.flaggedS <= LIFT_OFF_S;
    if (track.knots >= ROLL_MAX_KNOTS || !(isStopping || isLiftingOff)) {
      return;
    }
    double feet = Double.isNaN(track.feetAt(track.placeS)) ? Double.NaN : track.lastPressureFt();
    Site known = siteNear(track);
    if (known != null) {
      sites.remove(known);
      sites.add(new Site(known.lat, known.lng, Double.isNaN(feet) ? known.feet : feet, nowS));
    } else if (isStopping) {
      sites.add(new Site(track.lat, track.lng, feet, nowS));
    }
    if (sites.size() > SITES_MAX) {
      sites.removeFirst();
    }
  }

  /** Returns whether two tracks need no check, because at least one of them is on the ground. */
  boolean separates(RawTrack one, RawTrack other, double nowS) {
    return isOnAirfield(one)
        || isOnAirfield(other)
        || isOnSiteAndClearOf(one, other, nowS)
        || isOnSiteAndClearOf(other, one, nowS);
  }

  /**
   * Tests a track against the airfields. A slow one needs no flag, because a radar reports none.
   */
  private boolean isOnAirfield(RawTrack track) {
    return track.knots < (track.isFlagged ? ROLL_MAX_KNOTS : RawTrack.SLOW_KNOTS)
        && isOnAirfieldByTrack.computeIfAbsent(track, this::isAtAirfieldLevel);
  }

  private boolean isAtAirfieldLevel(RawTrack track) {
    var fieldFt = airfields.apply(Position.ofDegrees(track.lat, track.lng), RANGE_NM);
    return fieldFt.isPresent() && !isAbove(track, fieldFt.getAsInt());
  }

  /** Returns whether a track is known to be too high to be on a surface with this elevation. */
  private static boolean isAbove(RawTrack track, double elevationFt) {
    double limitFt = track.isFlagged ? FLAGGED_SURFACE_FT : UNFLAGGED_SURFACE_FT;
    return track.feetAt(track.placeS) - elevationFt > limitFt;
  }

  /**
   * Returns whether a track is on a site, and the traffic is also on the ground, is an aircraft of
   * ours that lands or takes off, or stays well above the site.
   */
  private boolean isOnSiteAndClearOf(RawTrack track, RawTrack traffic, double nowS) {
    Site site = siteUnder(track);
    if (site == null) {
      return false;
    }
    boolean landsOrTakesOff =
        traffic.placeS - traffic.unsteadyS <= PASSING_S
            && traffic.knots < (traffic.feetPerS > 0 ? CLIMB_OUT_MAX_KNOTS : ROLL_MAX_KNOTS);
    // The track may be hovering above a site that another landing has created.
    double topFt = track.lastPressureFt() > site.feet ? track.lastPressureFt() : site.feet;
    double lowestFt = Math.min(traffic.feetAt(nowS), traffic.feetAt(nowS + TrackPair.HORIZON_S));
    return siteUnder(traffic) != null
        || (traffic.owner != null && landsOrTakesOff)
        || (!traffic.isGeometric && lowestFt - topFt >= OVERFLIGHT_FT);
  }

  /**
   * Returns the site on which a track claims to stand or roll, or null if there is none. A radar's
   * track of our aircraft shares the flag of that aircraft's broadcast.
   */
  private @Nullable Site siteUnder(RawTrack track) {
    boolean claimsGround =
        track.isFlagged || (track.isMeasured && namesOnSites.contains(track.owner));
    double maxKnots = track.owner == null ? RawTrack.SLOW_KNOTS : ROLL_MAX_KNOTS;
    Site site = claimsGround && track.knots < maxKnots ? siteNear(track) : null;
    return site == null || isAbove(track, site.feet) ? null : site;
  }

  private @Nullable Site siteNear(RawTrack track) {
    for (Site each : sites.reversed()) {
      double northNm = Math.abs(each.lat - track.lat) * 60;
      if (northNm <= RANGE_NM && Math.hypot(northNm, track.eastNmTo(each.lng)) <= RANGE_NM) {
        return each;
      }
    }
    return null;
  }
}
