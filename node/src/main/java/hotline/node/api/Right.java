package hotline.node.api;

/** A permission. Everything without one is refused. */
public enum Right {
  /** See every page, and choose what this screen shows. */
  SEE,
  /** Ask the party to enrol a key of one's own. */
  OWN_KEY,
  /** STOP, DISTRESS, and accepting alarms. */
  URGENT,
  /** Take and hand over the watch. */
  WATCH,
  /** Messages, answers, notices, and relays to third parties. */
  SPEAK,
  /** Translations of messages, signed for the party. */
  INTERPRET,
  /** Channel status, offers and terms. */
  DECIDE,
  /** The breach ledger, incidents, and their items. */
  INVESTIGATE,
  /** Cases of the working group. */
  GROUP,
  /** Nobody's who signs in: keys, feeds and the sequencer are this machine's, by its token. */
  MACHINE
}
