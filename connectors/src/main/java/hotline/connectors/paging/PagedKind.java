package hotline.connectors.paging;

import java.util.Locale;

/** The kinds of alarm that can be paged, the most urgent first. */
enum PagedKind {
  STOP,
  DISTRESS,
  /** A predicted or current loss of separation. */
  TRAFFIC,
  WARNING,
  /** An incoming voice call that is ringing. */
  CALL,
  /** An area proximity warning for an aircraft. */
  PROXIMITY,
  /** Another party's flight that has left its declared volumes. */
  OFF_PLAN,
  /** A conflict between declared flights. */
  CONFLICT,
  /** Another party's suspension of the line, or of a part of it. */
  SUSPENSION,
  /** A message that asks for an answer by a deadline, such as a question or a line check. */
  QUESTION,
  /** A node warning that raises an alarm, for example because another party cannot be reached. */
  FAULT,
  /** Any other item on the to-do list that sounds an alarm, such as an offer or a refusal. */
  OTHER;

  /** Returns the name that the settings file and JSON messages use for this kind of alarm. */
  String externalName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Returns whether this kind is STOP or DISTRESS. Their paging delay is the setting {@code
   * stop-after}, whereas all other kinds use {@code after}.
   */
  boolean isStopOrDistress() {
    return this == STOP || this == DISTRESS;
  }

  /** Returns whether alarms of this kind are paged with the receiver's highest priority. */
  boolean isCritical() {
    return compareTo(CALL) <= 0;
  }
}
