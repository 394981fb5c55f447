package hotline.api.request;

/** A permission of a signed-in user. An action for which no right is defined is refused. */
public enum Right {
  /** The right to view every page and to choose the display settings. */
  SEE,
  /** The right to request the enrolment of one's own signing key. */
  OWN_KEY,
  /** The right to send STOP and DISTRESS messages, and to acknowledge alarms. */
  URGENT,
  /**
   * The right to answer an urgent message, to send a WARNING, and to lift the party's own STOP or
   * DISTRESS.
   */
  RESPOND,
  /** The right to take and hand over the watch. */
  WATCH,
  /** The right to send a test message through a connector. */
  TEST_CONNECTORS,
  /** The right to create and revoke map layers, which other systems read without signing in. */
  MANAGE_LAYERS,
  /**
   * The right to send messages and answers, to declare notices, and to report what was relayed to
   * third parties.
   */
  SPEAK,
  /** The right to sign translations of messages on behalf of the party. */
  INTERPRET,
  /**
   * The right to change the party's status, and to decide on terms and on offers to restore the
   * line.
   */
  DECIDE,
  /**
   * The right to open an incident from an alert or an urgent message. The node writes the account,
   * so the officer who saw the event needs no right to speak for the party in an investigation.
   */
  REPORT,
  /** The right to listen to the recording of any call. Its participants need no right. */
  LISTEN,
  /** The right to work on incidents and breach claims. */
  INVESTIGATE,
  /** The right to work on cases of the working group. */
  GROUP,
  /**
   * The right to manage keys, feeds and the sequencer. No user role has this right; it requires the
   * node's API token.
   */
  MACHINE
}
