package hotline.planner;

import java.util.List;
import java.util.OptionalLong;

/**
 * What the caller knows about an own flight beyond its volumes and its locks.
 *
 * @param descentMaxFeet the greatest descent from the flight's current level
 * @param climbMaxFeet the greatest climb from the flight's current level
 * @param usableMovesOnly whether the move must be one that a controller would give: a leg at one
 *     level ends at a cruising level, if possible one for its direction, a block that is moved in
 *     time leaves a gap to other flights, and own flights keep their {@link OwnFlightMargins}
 * @param airborneAtUs if the flight is airborne, the time at which it is at its current level. Its
 *     {@link LevelChange} must then be clear of all other flights
 * @param altitudes the legs that were entered at one altitude above sea level. The volumes do not
 *     show them, because an altitude is converted to a band
 */
public record MoveConstraints(
    long descentMaxFeet,
    long climbMaxFeet,
    boolean usableMovesOnly,
    OptionalLong airborneAtUs,
    List<CruisingLevel> altitudes) {
  /** The value of a limit that does not apply. */
  public static final long UNLIMITED_FEET = Long.MAX_VALUE;

  /** No constraints, for a flight that has not started. */
  public static final MoveConstraints NONE =
      new MoveConstraints(UNLIMITED_FEET, UNLIMITED_FEET, false, OptionalLong.empty());

  /** Creates constraints for a flight without a leg at an altitude. */
  public MoveConstraints(
      long descentMaxFeet, long climbMaxFeet, boolean usableMovesOnly, OptionalLong airborneAtUs) {
    this(descentMaxFeet, climbMaxFeet, usableMovesOnly, airborneAtUs, List.of());
  }
}
