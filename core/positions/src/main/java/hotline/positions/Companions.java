package hotline.positions;

import hotline.airspace.Position;
import hotline.traffic.track.Tracks;
import hotline.traffic.watch.AircraftState;
import hotline.traffic.watch.Formations;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Recognises a seen stranger that has flown with a reported aircraft since the two were first
 * compared. It is that aircraft in a biased radar, or its wingman. Their own party separates them
 * in either case, so they raise no alert until they part. This class is not thread-safe.
 */
final class Companions {
  /** The largest difference of velocities at the first comparison, which is about 50 kt. */
  private static final double RELATIVE_SPEED_MAX_MPS = 26;

  /** The same as a share of the speed, because a radar lags in a turn. */
  private static final double RELATIVE_SPEED_MAX_SHARE = 0.35;

  /** Further pairs are not remembered, and count as apart. */
  private static final int PAIRS_MAX = 200_000;

  private record Compared(boolean areTogether, long atUs) {}

  private final Map<List<String>, Compared> byPair = new HashMap<>();

  void expire(long nowUs) {
    byPair.values().removeIf(each -> nowUs - each.atUs > Tracks.LOST_US);
  }

  /** Compares a pair, which must be done in every update in which it could come into conflict. */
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
