package hotline.connectors.spi;

/** The reason why input from the TAK server did not become a track. */
public enum SkipReason {
  /** The input is not an event, or the event is not well-formed or lacks a required value. */
  MALFORMED,
  /** The event is larger than 1 MiB, or never ends. */
  TOO_LONG,
  /** The aircraft has no valid position. */
  NO_PLACE,
  /** The event describes something other than an aircraft, such as a person or a drawing. */
  NOT_AIR_TRACK,
  /** The event had already expired when it arrived, according to its {@code stale} attribute. */
  EXPIRED,
  /** A Hotline node sent the event, so it is ignored. */
  OWN_EVENT,
  /** The track belongs to an exercise or a simulation, and this node is in live mode. */
  NO_AIRCRAFT;

  /**
   * Returns whether this reason means that an aircraft may have been missed. All other reasons
   * occur in normal operation.
   */
  public boolean isFault() {
    return this == MALFORMED || this == TOO_LONG || this == NO_PLACE;
  }
}
