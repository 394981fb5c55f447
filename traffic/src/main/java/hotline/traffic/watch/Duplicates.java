package hotline.traffic.watch;

import hotline.traffic.separation.RelativeMotion;
import hotline.traffic.track.Track;
import java.util.Objects;

/** Recognises one aircraft that two sources report without a common address. */
final class Duplicates {
  private static final double APART_M = 926;
  private static final double APART_FT = 200;
  private static final int TOGETHER_S = 20;

  private Duplicates() {}

  /**
   * Returns whether the tracks come from different sources, share a discrete squawk, and have no
   * conflicting call signs or addresses.
   */
  static boolean shareIdentity(Track one, Track other) {
    String squawk = one.squawk();
    // Many aircraft share the codes that end in 00, those for visual flight, and 7777.
    if (squawk == null || !squawk.equals(other.squawk()) || squawk.matches("..00|70..|12..|7777")) {
      return false;
    }
    if (one.callsign() != null
        && other.callsign() != null
        && !Objects.equals(one.callsign(), other.callsign())) {
      return false;
    }
    return (isNumbered(one) && isNumbered(other))
        ? !tracker(one).equals(tracker(other))
        : isNumbered(one) != isNumbered(other) && !one.source().equals(other.source());
  }

  /**
   * Returns whether the two are at nearly the same position and height, and are moving together.
   */
  static boolean moveAsOne(Snapshot one, Snapshot other, long datumMarginFt) {
    RelativeMotion motion = one.alignedWith(other).relativeTo(other.alignedWith(one));
    long marginFt = one.basis(other) == HeightBasis.MIXED ? datumMarginFt : 0;
    return motion.horizontalM(0) < APART_M
        && motion.horizontalM(TOGETHER_S) < APART_M
        && motion.vertical(0) <= APART_FT + marginFt;
  }

  private static boolean isNumbered(Track track) {
    return track.id().contains("/");
  }

  private static String tracker(Track numbered) {
    return numbered.id().replaceFirst("\\d+$", "");
  }
}
