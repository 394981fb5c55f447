package hotline.api.alarm;

/** What an officer can no longer rely on while a fault lasts. */
public enum LostFunction {
  /** A STOP may not reach its addressee, or may not be preserved. */
  STOP,
  /** A STOP may arrive without being heard. */
  ALARM_SOUND,
  /** Neither a STOP nor a flight can be exchanged with a party. */
  STOP_AND_CONFLICT_CHECK,
  /** A conflict between declared flights may be missed. */
  CONFLICT_CHECK,
  /** An alert about aircraft in flight may be missed. */
  TRAFFIC_ALERTS,
  CONFLICT_CHECK_AND_TRAFFIC_ALERTS,
  /** A part of the node has failed in an unforeseen way, so any alarm may be missed. */
  ANY_ALARM,
  NOTHING
}
