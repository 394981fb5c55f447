package hotline.api.alarm;

/** The topics under which alarms are paged, the most urgent first. */
public enum PagingTopic {
  STOP,
  DISTRESS,
  /** A predicted or current loss of separation. */
  TRAFFIC,
  WARNING,
  /** An incoming call that is ringing. */
  CALL,
  /** An area proximity warning. */
  PROXIMITY,
  /** A flight that has left its declared volumes. */
  OFF_PLAN,
  /** A conflict between declared flights. */
  CONFLICT,
  /** Another party's suspension of the line, or of a part of it. */
  SUSPENSION,
  /** A message that asks for an answer by a deadline. */
  QUESTION,
  /** A warning of the node, or a failed health check. */
  FAULT,
  OTHER
}
