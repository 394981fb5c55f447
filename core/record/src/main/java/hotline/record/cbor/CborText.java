package hotline.record.cbor;

/**
 * A CBOR text string.
 *
 * <p>The text is not normalised, because a signature covers its exact bytes, so two texts that look
 * alike may differ. {@link Field#text} restricts the characters of a field. It is the display's job
 * to render bidirectional controls and look-alike characters safely.
 *
 * @param value any Unicode text without an unpaired surrogate
 */
public record CborText(String value) implements CborValue {
  public CborText {
    int at = 0;
    while (at < value.length()) {
      // A valid pair yields one code point above the surrogate range.
      int point = value.codePointAt(at);
      if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
        throw new IllegalArgumentException("an unpaired surrogate cannot be encoded as UTF-8");
      }
      at += Character.charCount(point);
    }
  }
}
