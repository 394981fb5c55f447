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
  /** An alarm that another party's flight has left the airspace that was declared for it. */
  OFF_PLAN,
  /** A conflict between declared flights. */
  CONFLICT,
  /**
   * An alarm that another party has suspended the line (the coordination between the parties),
   * wholly or in part.
   */
  SUSPENSION,
  /**
   * A message that asks for an answer by a deadline, such as a question or a line check (a test of
   * communication between the parties).
   */
  QUESTION,
  /** A node warning that raises an alarm, for example because another party cannot be reached. */
  FAULT,
  /**
   * Any other item on the officers' to-do list that sounds an alarm, such as an offer from another
   * party or a refused request.
   */
  OTHER,
  /**
   * A fault that the administrator should repair, even if it is silent in the duty room. It is
   * paged only to a receiver that asks for it.
   */
  MAINTENANCE;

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

  /** Returns whether alarms of this kind are raised from the positions of aircraft. */
  boolean isAlert() {
    return this == TRAFFIC || this == PROXIMITY;
  }

  /** Returns whether alarms of this kind are paged with the receiver's highest priority. */
  boolean isCritical() {
    return compareTo(CALL) <= 0;
  }
}
