package hotline.node.watch.backstop;

import hotline.alarms.TitleNames;
import hotline.safetynet.backstop.Backstop;
import hotline.text.Sentence;
import java.util.Locale;

/**
 * Where one of the backstop's tracks is at some time, if it has flown straight on.
 *
 * @param ageS the age of its last position at that time
 */
record RawState(Backstop.Sighting track, double ageS) {
  /** How far the tracks of one aircraft in two sources may differ. */
  private static final double COPY_NM = 1;

  private static final double COPY_FT = 500;
  private static final double COPY_KNOTS = 30;
  private static final double COPY_SPEED_SHARE = 0.35;

  /** A position that is older than this is no longer current. */
  static final double CURRENT_S = 15;

  /**
   * The speed below which traffic is given by its bearing. A slower aircraft need not point along
   * its track, so the clock code would mislead its pilot.
   */
  private static final double HOVER_KNOTS = 30;

  static RawState of(Backstop.Sighting track, long nowUs) {
    return new RawState(track, nowUs / 1e6 - track.last().timeS());
  }

  RawState at(long nowUs) {
    return of(track, nowUs);
  }

  double lat() {
    return Math.clamp(track.last().lat() + northKnots() * ageS / 3_600 / 60, -90, 90);
  }

  double lng() {
    double degrees = eastKnots() * ageS / 3_600 / 60 / cosLat();
    return Math.IEEEremainder(track.last().lng() + degrees, 360);
  }

  private double eastKnots() {
    return track.last().knots() * Math.sin(track.last().radians());
  }

  private double northKnots() {
    return track.last().knots() * Math.cos(track.last().radians());
  }

  private double cosLat() {
    return Math.cos(Math.toRadians(lat()));
  }

  private double eastNmTo(RawState other) {
    return Math.IEEEremainder(other.lng() - lng(), 360) * 60 * cosLat();
  }

  double distanceNm(RawState other) {
    return Math.hypot(eastNmTo(other), (other.lat() - lat()) * 60);
  }

  /** Returns by how much another track is higher, or NaN if that is unknown. */
  double feetTo(RawState other) {
    return other.track.last().feet() - track.last().feet();
  }

  /**
   * Returns whether another state is of the same track, or of another source's track of the same
   * aircraft. Two addresses are two aircraft, and so are two current tracks of one source.
   */
  boolean isSameAircraftAs(RawState other) {
    double relativeKnots =
        Math.hypot(other.eastKnots() - eastKnots(), other.northKnots() - northKnots());
    return track.id().equals(other.track.id())
        || (!(hasAddress() && other.hasAddress())
            && (!track.source().equals(other.track.source())
                || Math.max(ageS, other.ageS) > CURRENT_S)
            && distanceNm(other) <= COPY_NM
            && !(Math.abs(feetTo(other)) > COPY_FT)
            && relativeKnots <= Math.max(COPY_KNOTS, COPY_SPEED_SHARE * track.last().knots()));
  }

  private boolean hasAddress() {
    return !track.id().contains("/") && !track.id().startsWith("~");
  }

  /**
   * Describes the direction, the distance and the level of some traffic in a call to this aircraft.
   */
  Sentence describe(RawState traffic) {
    double bearing = Math.toDegrees(Math.atan2(eastNmTo(traffic), (traffic.lat() - lat()) * 60));
    double relative = bearing - Math.toDegrees(track.last().radians());
    long tens = Math.floorMod(Math.round(bearing / 10) - 1, 36) + 1L;
    long hour = Math.floorMod(Math.round(relative / 30) - 1, 12) + 1L;
    double miles = distanceNm(traffic);
    return Sentence.of(
        "backstop.say",
        new TitleNames.Identifier(track.name()),
        track.last().knots() < HOVER_KNOTS
            ? Sentence.of("backstop.say.bearing", String.format(Locale.ROOT, "%03d", 10 * tens))
            : Sentence.of("backstop.say.clock", hour),
        miles < 1
            ? Sentence.of("backstop.say.close")
            : Sentence.of("backstop.say.miles", Math.round(miles)),
        describeLevel(feetTo(traffic)));
  }

  private static Sentence describeLevel(double aboveFt) {
    long feet = 100 * Math.round(Math.abs(aboveFt) / 100);
    if (Double.isNaN(aboveFt)) {
      return Sentence.of("backstop.say.level-unknown");
    }
    if (feet == 0) {
      return Sentence.of("backstop.say.same-level");
    }
    return aboveFt > 0
        ? Sentence.of("backstop.say.above", feet)
        : Sentence.of("backstop.say.below", feet);
  }
}
