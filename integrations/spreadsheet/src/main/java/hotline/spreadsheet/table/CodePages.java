package hotline.spreadsheet.table;

import java.nio.charset.Charset;
import java.util.List;
import java.util.regex.Pattern;

/** The Windows code pages in which spreadsheet programs save text in the supported languages. */
public final class CodePages {
  /** The code pages for Western European languages, Russian, Turkish and Arabic. */
  public static final List<String> NAMES =
      List.of("windows-1252", "windows-1251", "windows-1254", "windows-1256");

  /**
   * Matches what results from the wrong code page: a word that mixes alphabets, a word of accented
   * letters alone, or a byte that the code page does not define.
   */
  private static final Pattern GARBLED_PATTERN =
      Pattern.compile(
          "\\p{IsLatin}[\\p{IsCyrillic}\\p{IsArabic}]|[\\p{IsCyrillic}\\p{IsArabic}]\\p{IsLatin}"
              + "|(?<!\\p{L})[\\p{IsLatin}&&[^\\p{ASCII}]]{3,40}(?!\\p{L})|\\x{FFFD}");

  private CodePages() {}

  public static String decode(byte[] bytes, String name) {
    return new String(bytes, Charset.forName(name)).replace("\r\n", "\n").replace('\r', '\n');
  }

  /** Counts the places at which a text appears to have been decoded with the wrong code page. */
  public static long countGarbled(String text) {
    return GARBLED_PATTERN.matcher(text).results().count();
  }
}
