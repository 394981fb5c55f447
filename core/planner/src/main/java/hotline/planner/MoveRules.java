package hotline.planner;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import java.util.List;
import java.util.Optional;

/**
 * The rules and the cost of one own flight's moves, without regard to other flights.
 *
 * @param cruisingLegs the legs that must end at a cruising level
 */
record MoveRules(
    OwnFlight<?> flight,
    OwnGeometry geometry,
    MoveLimits limits,
    long nowUs,
    CruisingLegs cruisingLegs) {
  static final int MOVE_COST_MAX = 999;

  private static final int BASE_MOVE_COST = 10;
  private static final int HALF_LEVEL_EXTRA_COST = 5;

  /** The extra cost of a level for the opposite direction, which makes it the last resort. */
  private static final int OPPOSED_LEVEL_EXTRA_COST = LateTakeOffs.COST_MAX + 100;

  /**
   * The extra cost of a change of time, which makes it dearer than a change of up to 2,000 ft. A
   * late take-off undoes a change of time, whereas flights at different levels stay apart.
   */
  private static final int TIME_EXTRA_COST = 15;

  private static final long FEET_PER_COST_POINT = 250;
  private static final long US_PER_COST_POINT = 60_000_000;
  private static final long LEVEL_SPACING_FEET = 1_000;

  MoveRules(OwnFlight<?> flight, OwnGeometry geometry, MoveLimits limits, long nowUs) {
    this(
        flight,
        geometry,
        limits,
        nowUs,
        flight.constraints().usableMovesOnly()
            ? CruisingLegs.of(flight, limits.stepFeet(), geometry.minima())
            : CruisingLegs.NONE);
  }

  /** Returns the first rule that a move breaks, in the order of {@link Obstacle}. */
  Optional<Obstacle> findObstacle(Displacement move) {
    boolean changesLevel = move.feet() != 0;
    boolean changesTime = move.us() != 0;
    if ((changesLevel && !isValidLevel(move)) || (changesTime && !isValidTime(move))) {
      return Optional.of(Obstacle.LIMITS);
    }
    if ((changesLevel && flight.levelLocked()) || (changesTime && flight.timeLocked())) {
      return Optional.of(Obstacle.LOCKED);
    }
    if (changesTime
        && (isUnderWay() || geometry.declared().times().startUs() + move.us() < nowUs)) {
      return Optional.of(Obstacle.UNDER_WAY);
    }
    return Optional.empty();
  }

  /**
   * Returns whether the flight may change its level or its time, given its locks and whether it is
   * under way.
   */
  boolean canMove() {
    return !flight.levelLocked() || !(flight.timeLocked() || isUnderWay());
  }

  /**
   * Returns the geometry after a change of level, or empty if the flight cannot have that level.
   */
  Optional<OwnGeometry> geometryAfterChangeOf(long feet) {
    return feet == 0 || isValidLevel(new Displacement(feet, 0))
        ? geometry.afterChangeOf(feet)
        : Optional.empty();
  }

  /** Returns the cost as documented at {@link Resolution.FlightMove}. */
  int moveCost(Displacement move) {
    if (move.equals(Displacement.NONE)) {
      return 0;
    }
    boolean halfLevel =
        move.feet() != 0 && (flight.offset().feet() + move.feet()) % LEVEL_SPACING_FEET != 0;
    long points =
        BASE_MOVE_COST
            + Math.ceilDiv(Math.abs(move.feet()), FEET_PER_COST_POINT)
            + Math.ceilDiv(Math.abs(move.us()), US_PER_COST_POINT)
            + (move.us() != 0 ? TIME_EXTRA_COST : 0)
            + (halfLevel ? HALF_LEVEL_EXTRA_COST : 0)
            + (endsAtOpposedLevel(move) ? OPPOSED_LEVEL_EXTRA_COST : 0);
    return (int) Math.min(points, MOVE_COST_MAX);
  }

  boolean endsAtOpposedLevel(Displacement move) {
    return cruisingLegs.isAnyOpposedAfter(move);
  }

  private boolean isUnderWay() {
    return geometry.declared().times().startUs() <= nowUs;
  }

  private boolean isValidLevel(Displacement move) {
    if (!isTotalOffsetWithinLimit(flight.offset().feet(), move.feet(), limits.limitFeet())
        || move.feet() > flight.constraints().climbMaxFeet()
        || move.feet() < -flight.constraints().descentMaxFeet()
        || !cruisingLegs.existAfter(move.feet())) {
      return false;
    }
    Rebuilder rebuilder = flight.rebuilder();
    List<FlightVolume> shifted = rebuilder == null ? flight.declared() : rebuilder.levelVolumes();
    for (FlightVolume each : shifted) {
      HeightBand band = each.volume().heights();
      long heightChange = move.heightChangeIn(band.datum());
      // The planner does not know the terrain. W84 bands belong to flights near the ground, so they
      // never descend, and other bands stay above flight level zero.
      if (heightChange < 0
          ? band.datum() == Datum.W84 || band.floor() + heightChange < 0
          : band.ceiling() + heightChange > band.datum().most()) {
        return false;
      }
    }
    return rebuilder == null || geometry.afterChangeOf(move.feet()).isPresent();
  }

  private boolean isValidTime(Displacement move) {
    TimeInterval times = geometry.declared().times();
    return isTotalOffsetWithinLimit(flight.offset().us(), move.us(), limits.limitUs())
        && times.startUs() + move.us() >= 0
        && times.endUs() + move.us() <= TimeInterval.MAX_US;
  }

  private static boolean isTotalOffsetWithinLimit(long offset, long move, long limit) {
    return move >= -limit - offset && move <= limit - offset;
  }
}
