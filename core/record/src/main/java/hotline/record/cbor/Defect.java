package hotline.record.cbor;

/**
 * A structured description of why a value is invalid, for callers that build their own message.
 * {@link Decoded.Fault} describes the same defect in English, with the value's path.
 *
 * @see Fields#findDefect
 */
public sealed interface Defect {
  /** The value is not a text of at most this many characters without control characters. */
  record InvalidText(int charactersMax) implements Defect {}

  /** The text is empty or consists of white space. */
  record BlankText() implements Defect {}

  /** Any other defect, described in English without the value's path. */
  record Other(String description) implements Defect {}
}
