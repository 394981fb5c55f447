package hotline.line.evidence.bundle;

import java.util.Locale;

/**
 * Replaces characters that are invisible, or that change the direction of the surrounding text,
 * with their code points. The character ranges are part of bundle format 2. They are listed here
 * because the JDK's Unicode tables change between releases, and verification must reproduce the
 * same bytes.
 */
final class HiddenCharacters {
  /**
   * The inclusive ranges of code points that count as hidden. They are the control, format,
   * separator and private-use characters of Unicode 16, except for tab, line feed, and the two
   * joiners that Persian and Hindi need.
   */
  private static final int[][] HIDDEN_CODE_POINT_RANGES = {
    {0x0, 0x8},
    {0xb, 0x1f},
    {0x7f, 0x9f},
    {0xad, 0xad},
    {0x600, 0x605},
    {0x61c, 0x61c},
    {0x6dd, 0x6dd},
    {0x70f, 0x70f},
    {0x890, 0x891},
    {0x8e2, 0x8e2},
    {0x180e, 0x180e},
    {0x200b, 0x200b},
    {0x200e, 0x200f},
    {0x2028, 0x202e},
    {0x2060, 0x206f},
    {0xd800, 0xf8ff},
    {0xfeff, 0xfeff},
    {0xfff0, 0xfffb},
    {0xfffe, 0xffff},
    {0x110bd, 0x110bd},
    {0x110cd, 0x110cd},
    {0x13430, 0x1343f},
    {0x1bca0, 0x1bca3},
    {0x1d173, 0x1d17a},
    {0xe0000, 0xe00ff},
    {0xf0000, 0x10ffff}
  };

  private HiddenCharacters() {}

  static String replaceWithCodePointLabels(String text) {
    StringBuilder marked = new StringBuilder(text.length());
    text.codePoints()
        .forEach(codePoint -> {
          if (isHidden(codePoint)) {
            marked.append(String.format(Locale.ROOT, "⟦U+%04X⟧", codePoint));
          } else {
            marked.appendCodePoint(codePoint);
          }
        });
    return marked.toString();
  }

  static boolean isHidden(int codePoint) {
    for (int[] range : HIDDEN_CODE_POINT_RANGES) {
      if (codePoint <= range[1]) {
        return codePoint >= range[0];
      }
    }
    return false;
  }
}
