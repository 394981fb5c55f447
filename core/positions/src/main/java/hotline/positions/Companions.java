package hotline.positions;

import hotline.airspace.Position;
import hotline.traffic.track.Tracks;
import hotline.traffic.watch.AircraftState;
import hotline.traffic.watch.Formations;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Recognises a stranger in the feeds that has flown beside a reported aircraft since the two were
 * first compared. Such a track is either the same aircraft, displaced by a radar's bias, or its
 * wingman. Neither case needs an alert until the two tracks part. This class is not thread-safe.
 */
final class Companions {
  /** The largest difference of velocities at the first comparison, which is about 50 kt. */
  private static final double RELATIVE_SPEED_MAX_MPS = 26;

  /**
   * The largest difference of velocities as a share of the speed, which allows for a radar's lag in
   * a turn.
   */
  private static final double RELATIVE_SPEED_MAX_SHARE = 0.35;

  /** The maximum number of remembered pairs. Any further pair counts as not flying together. */
  private static final int PAIRS_MAX = 200_000;

  private record Compared(boolean areTogether, long atUs) {}

  private final Map<List<String>, Compared> byPair = new HashMap<>();

  void expire(long nowUs) {
    byPair.values().removeIf(each -> nowUs - each.atUs > Tracks.LOST_US);
  }

  /**
   * Returns whether two aircraft fly together. It must be called in every update in which they
   * could come into conflict.
   */
  boolean areTogether(AircraftState reported, AircraftState seen, long nowUs) {
    List<String> pair = List.of(reported.id(), seen.id());
    Compared known = byPair.get(pair);
    if (known == null && byPair.size() >= PAIRS_MAX) {
      return false;
    }
    boolean areTogether =
        (known == null ? moveAlike(reported, seen) : known.areTogether)
            && areClose(reported, seen, known != null);
    byPair.put(pair, new Compared(areTogether, nowUs));
    return areTogether;
  }

  private static boolean moveAlike(AircraftState one, AircraftState other) {
    return Math.hypot(one.eastMps() - other.eastMps(), one.northMps() - other.northMps())
        <= Math.max(RELATIVE_SPEED_MAX_MPS, RELATIVE_SPEED_MAX_SHARE * one.toMotion().speedMps());
  }

  private static boolean areClose(AircraftState one, AircraftState other, boolean wereTogether) {
    long distanceMm =
        Position.ofDegrees(one.latDegrees(), one.lngDegrees())
            .distanceMm(Position.ofDegrees(other.latDegrees(), other.lngDegrees()));
    double feet = Math.abs(one.toMotion().anyHeightFt() - other.toMotion().anyHeightFt());
    return Formations.isFormationDistance(distanceMm / 1e3, feet, wereTogether);
  }
}
