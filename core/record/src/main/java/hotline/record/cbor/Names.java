package hotline.record.cbor;

/** Validates the names of parties, nodes, posts, zones and categories. */
public final class Names {
  /** The maximum length of a name, in characters. */
  public static final int LENGTH_MAX = 31;

  private Names() {}

  /** Returns whether a text is a valid name: {@code [a-z][a-z0-9-]{0,30}}. */
  public static boolean isName(String text) {
    if (text.isEmpty() || text.length() > LENGTH_MAX || !isLetter(text.charAt(0))) {
      return false;
    }
    for (int i = 1; i < text.length(); i++) {
      char c = text.charAt(i);
      if (!isLetter(c) && (c < '0' || c > '9') && c != '-') {
        return false;
      }
    }
    return true;
  }

  private static boolean isLetter(int c) {
    return c >= 'a' && c <= 'z';
  }
}
