package hotline.text;

/** Tests text for characters that a reader can see. */
public final class VisibleText {
  /**
   * Letters and symbols that are drawn as empty space: Hangul fillers and the blank Braille cell.
   */
  private static final String BLANK_LOOKING_CHARACTERS = "\u115f\u1160\u3164\uffa0\u2800";

  private VisibleText() {}

  /**
   * Returns whether a text shows nothing. Unlike {@link String#isBlank}, this includes no-break and
   * zero-width spaces, control characters and combining marks without a base.
   */
  public static boolean isBlank(String text) {
    return text.codePoints().allMatch(VisibleText::isInvisible);
  }

  private static boolean isInvisible(int c) {
    int type = Character.getType(c);
    return Character.isSpaceChar(c)
        || type == Character.CONTROL
        || type == Character.FORMAT
        || type == Character.NON_SPACING_MARK
        || BLANK_LOOKING_CHARACTERS.indexOf(c) >= 0;
  }
}
