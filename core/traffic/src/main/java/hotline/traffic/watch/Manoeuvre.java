package hotline.traffic.watch;

/** A change to one aircraft's path that an officer can request from its party. */
public enum Manoeuvre {
  /** Turn 30° to the left of the present track. */
  TURN_LEFT,
  /** Turn 30° to the right of the present track. */
  TURN_RIGHT,
  /** Climb about 1,000 ft to a whole thousand of feet; above FL 410, to an odd one. */
  CLIMB,
  /** Descend about 1,000 ft to a whole thousand of feet. */
  DESCEND,
  /** Level off from the present climb or descent. */
  STOP_CLIMB_OR_DESCENT,
  /** Maintain the present track, and the present level or vertical rate. */
  MAINTAIN
}
