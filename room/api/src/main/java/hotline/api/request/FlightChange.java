package hotline.api.request;

/** What an officer can change for a sortie that is flying. */
public enum FlightChange {
  /** Gives the present leg or stay another level. */
  LEVEL,
  /** Lengthens a stay in the air, or a stop on the ground. */
  STAY,
  /** Ends a stay or a stop now, whether early or late, and continues with the next leg. */
  LEAVE,
  /** Flies straight to the planned landing. */
  RETURN,
  /** Flies straight to another place, and lands there. */
  DIVERT,
  /** Declares an earlier change that the record has not accepted. */
  DECLARE,
  /** Takes the place, the level and the time from the track. The pilot has nothing to do. */
  AS_FLOWN
}
