package hotline.api.view;

/**
 * An action that a suspension, the urgent profile or a closed record can prevent. Urgent messages
 * are not among them, because they can always be sent.
 */
public enum LineAction {
  QUERY,
  TEXT,
  /** Declaring a flight, or amending it freely. */
  DECLARE,
  /** Reporting a flight as flying. */
  ACTIVATE,
  /** Changing only the levels and times of a flight. */
  MOVE,
  CONFLICT,
  DISPUTE,
  /** Setting the status to open, without a condition. */
  OPEN,
  /** Suspending the line, or setting a condition. */
  RESTRICT,
  OFFER
}
