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
  /** A warning of the node that sounds, for example because another party cannot be reached. */
  FAULT,
  /** Any other item that sounds on the officer's list, such as an offer or a refusal. */
  OTHER;

  /** Returns the name of this kind in the settings and in JSON. */
  String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns whether this kind is paged after the delay {@code stop-after}. */
  boolean isStopOrDistress() {
    return this == STOP || this == DISTRESS;
  }

  /** Returns whether the receiver is asked to use its highest priority. */
  boolean isCritical() {
    return compareTo(CALL) <= 0;
  }
}
