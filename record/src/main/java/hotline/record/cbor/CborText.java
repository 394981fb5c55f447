package hotline.record.cbor;

/**
 * A text, as its author typed it.
 *
 * <p>It is not normalised: two texts that look alike may differ, and both keep their bytes, since a
 * signature stands over them. {@link Field#text} limits a field's characters; the page shows them
 * without harm (bidi controls, look-alikes).
 *
 * @param value any Unicode text without half a surrogate pair
 */
public record CborText(String value) implements CborValue {
  public CborText {
    int at = 0;
    while (at < value.length()) {
      // A whole pair is one code point, above the surrogates.
      int point = value.codePointAt(at);
      if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
        throw new IllegalArgumentException("half a surrogate pair has no UTF-8");
      }
      at += Character.charCount(point);
    }
  }
}
