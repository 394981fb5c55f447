package hotline.planner;

/** The reason why a conflict remains, or why a chosen move is rejected. */
public enum Obstacle {
  /** No move within the limits and the {@link MoveConstraints} separates the two flights. */
  LIMITS,
  /** The flight would have to change a level or time that the officer has locked. */
  LOCKED,
  /** The flight would have to change its time, but is under way or would start in the past. */
  UNDER_WAY,
  /** The caller's restrictions forbid the move. */
  FORBIDDEN,
  /** A move may exist, but it leads into airspace that is not known. */
  NOT_KNOWN,
  /** The flight would come into conflict with a different flight of another party. */
  OTHER_FLIGHTS,
  /** The flight would come into conflict with a flight of its own party. */
  OWN_FLIGHTS,
  /** The flight would have to move into levels that are allocated to another party. */
  ALLOCATED
}
