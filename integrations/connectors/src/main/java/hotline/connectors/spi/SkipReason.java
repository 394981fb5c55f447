package hotline.connectors.spi;

/** The reason why input from the TAK server did not become a track. */
public enum SkipReason {
  /**
   * The input from the TAK server is not a well-formed XML {@code <event>} element, or lacks a
   * required attribute.
   */
  MALFORMED,
  /** The XML of an event from the TAK server exceeded 1 MiB before its closing tag was received. */
  TOO_LONG,
  /** The event describes an aircraft, but has no valid latitude and longitude. */
  NO_PLACE,
  /** The event describes something other than an aircraft, such as a person or a drawing. */
  NOT_AIR_TRACK,
  /** The event had already expired when it arrived, according to its {@code stale} attribute. */
  EXPIRED,
  /** The event from the TAK server is ignored because a Hotline node originally sent it. */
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
