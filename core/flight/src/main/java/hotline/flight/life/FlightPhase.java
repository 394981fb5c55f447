package hotline.flight.life;

import java.util.OptionalLong;

/** Where a flight is in its life. A delay or an unrecorded change is not a phase. */
public sealed interface FlightPhase {
  /**
   * The aircraft has not left.
   *
   * @param waitUntilUs the end of the wait that an officer has accepted, if there is one
   */
  record OnGround(OptionalLong waitUntilUs) implements FlightPhase {}

  /** The flight has been amended for an immediate take-off, but has not yet been activated. */
  record Releasing() implements FlightPhase {}

  /** The evidence is incomplete or contradictory. The flight is protected as if it were flying. */
  record MayBeAirborne(Doubt doubt) implements FlightPhase {}

  /** The aircraft has left, and is flying or at a declared stop. */
  record Airborne() implements FlightPhase {}

  /** The aircraft is seen on the ground after its last leg. */
  record Landed() implements FlightPhase {}

  /** Why the node does not know whether an aircraft has left. */
  enum Doubt {
    /**
     * A track is on the route, but an officer has since said that the aircraft is on the ground.
     */
    CONTRADICTED,
    /** The time of the take-off has been retracted. */
    RETRACTED,
    /** The aircraft has been seen to fly, but not on this route. */
    OFF_ROUTE,
    /** The private database was recovered after the flight was due. */
    DATA_LOST,
    /** The blocks of a broad flight are activated, and the time of its route has come. */
    BLOCKS_ACTIVE
  }

  /**
   * Returns whether the flight must be treated as one that has left: it cannot start later, and a
   * new level needs a climb or descent. This remains true after a landing, because the track that
   * shows the landing can be forged.
   */
  default boolean mayHaveLeft() {
    return switch (this) {
      case OnGround _, Releasing _ -> false;
      case MayBeAirborne _, Airborne _, Landed _ -> true;
    };
  }

  /** Returns whether the aircraft may be in the air now. */
  default boolean isAirborne() {
    return mayHaveLeft() && !(this instanceof Landed);
  }
}
