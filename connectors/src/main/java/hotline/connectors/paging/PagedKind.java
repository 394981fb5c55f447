package hotline.connectors.paging;

import java.util.Locale;

/** The kinds of alarm that can be paged, the most urgent first. */
enum PagedKind {
  STOP,
  DISTRESS,
  /** A predicted or current loss of separation. */
  TRAFFIC,
  WARNING,
  /** A call from another party that is ringing. */
  CALL,
  /** An area proximity warning. */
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
  /** Any other audible item on the officer's to-do list, such as an offer or a refusal. */
  OTHER;

  /** Returns the name of this kind in the settings and in JSON. */
  String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Returns whether this kind uses the paging delay {@code stop-after} instead of {@code after}.
   */
  boolean isStopOrDistress() {
    return this == STOP || this == DISTRESS;
  }

  /** Returns whether the receiver is asked to use its highest priority. */
  boolean isCritical() {
    return compareTo(CALL) <= 0;
  }
}
