package hotline.traffic.track;

import hotline.traffic.report.Place;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds the points to which three or more aircraft have jumped, as they do under one spoofer. */
final class CommonPoints {
  /** The distance up to which tracks are at one point. Spoofers often move them in a circle. */
  private static final double DIAMETER_M = 5 * 1852;

  private static final int AIRCRAFT_MIN = 3;

  /** The number of tracks to the north and to the south with which each one is compared. */
  private static final int NEIGHBOURS_MAX = 100;

  private record Displaced(int index, String mainId, double latDegrees, double lngDegrees) {}

  private CommonPoints() {}

  /** Changes the doubt of the tracks at such a point to {@link Doubt#COMMON_POINT}. */
  static void mark(List<Track> tracks) {
    List<Displaced> all = new ArrayList<>();
    for (int i = 0; i < tracks.size(); i++) {
      Track track = tracks.get(i);
      Place place = track.place();
      if (place != null && isDisplaced(track)) {
        all.add(
            new Displaced(
                i, track.mainId(), place.latNanodegrees() * 1e-9, place.lngNanodegrees() * 1e-9));
      }
    }
    all.sort(Comparator.comparingDouble(Displaced::latDegrees));
    for (int i = 0; i < all.size(); i++) {
      Displaced centre = all.get(i);
      long aircraft =
          all
              .subList(Math.max(0, i - NEIGHBOURS_MAX), Math.min(all.size(), i + NEIGHBOURS_MAX))
              .stream()
              .filter(each -> areNear(centre, each))
              .map(Displaced::mainId)
              .distinct()
              .limit(AIRCRAFT_MIN)
              .count();
      if (aircraft == AIRCRAFT_MIN) {
        Track track = tracks.get(centre.index());
        tracks.set(
            centre.index(), track.withAssessment(track.assessment().withDoubt(Doubt.COMMON_POINT)));
      }
    }
  }

  /** An aircraft that reappears after a gap shows no jump, but it does show an impossible speed. */
  private static boolean isDisplaced(Track track) {
    Integer milliknots = track.speedMilliknots();
    return track.state() == Track.State.LIVE
        && (track.doubt() == Doubt.JUMP
            || (track.doubt() == Doubt.IMPOSSIBLE_MOTION
                && milliknots != null
                && milliknots < DoubtMonitor.SLOW_KNOTS * 1000));
  }

  private static boolean areNear(Displaced one, Displaced other) {
    double northM = (one.latDegrees() - other.latDegrees()) * Kinematics.METRES_PER_DEGREE;
    return Math.abs(northM) <= DIAMETER_M
        && Kinematics.length(
                Kinematics.wrap(one.lngDegrees() - other.lngDegrees())
                    * Kinematics.eastMetresPerDegree(one.latDegrees()),
                northM)
            <= DIAMETER_M;
  }
}
