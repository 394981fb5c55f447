package hotline.safetynet.flight;

/**
 * The kind of identifier by which an aircraft track was matched to a notice. The constants are in
 * order of precedence.
 */
public enum IdentifierKind {
  /** An officer assigned the track manually. */
  HAND,
  /** The track was matched by its transponder address. */
  ADDRESS,
  /** The track was matched by its call sign. */
  CALLSIGN,
  /** The track was matched by its squawk (transponder code). */
  SQUAWK
}
