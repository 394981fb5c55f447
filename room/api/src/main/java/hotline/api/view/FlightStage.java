package hotline.api.view;

/** Where a flight is in its life. For another party's flight, it follows from the state alone. */
public enum FlightStage {
  ON_GROUND,
  /**
   * The evidence is incomplete or contradictory, so the flight is protected as if it were flying.
   */
  MAY_BE_AIRBORNE,
  /** It is flying, or is at a declared stop. */
  AIRBORNE,
  /** It is seen on the ground after its last leg, or has been ended. */
  LANDED;

  /** Returns whether the aircraft is known to have taken off. */
  public boolean hasLeft() {
    return this == AIRBORNE || this == LANDED;
  }
}
