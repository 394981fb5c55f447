package hotline.formats;

import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts the structure of a NOTAM in Russia's domestic series to the ICAO format. These NOTAMs
 * write each code in the Cyrillic letters that share its telegraph signal. The number keeps its
 * Cyrillic series, and the free text stays in Russian.
 */
final class CyrillicNotams {
  private static final String CYRILLIC = "АБЦДЕФГХИЙКЛМНОПЩЯРСТУЖВЬЫЗ";
  private static final String LATIN = "ABCDEFGHIJKLMNOPQQRSTUVWXYZ";

  /** Matches the start of a flight plan in these letters, which is not converted. */
  static final Pattern FLIGHT_PLAN_PATTERN =
      Pattern.compile("(?mu)(?:\\(|^)\\h{0,9}(?i:ФПЛ|ПЛН)\\s{0,9}\\p{Pd}");

  private static final Pattern LETTER_PATTERN = Pattern.compile("\\p{IsCyrillic}");
  private static final Pattern Q_LINE_PATTERN =
      Pattern.compile(
          "[ЩЯ]\\) ?(\\p{L}{4}(?: ?/ ?[\\p{L}\\d]{0,5}){6}) ?/ ?(?:(\\d{4})([СЮ])(\\d{5})([ВЗ]))?");
  private static final Pattern CODE_PATTERN =
      Pattern.compile(
          "НОТАМ[НРЦ]|(?<![^\\s.])(?:А\\) ?\\p{IsCyrillic}{4}(?!\\p{L})|[ЩАБЦДЕФГ]\\))");
  private static final Map<Pattern, String> WORDS =
      Map.of(
          Pattern.compile("(?<=F\\)) ?(?:ПОВЕРХНОСТЬ|ЗЕМЛЯ)"), "SFC",
          Pattern.compile("(?<=G\\)) ?НЕОГР\\p{L}*"), "UNL",
          Pattern.compile("(?<!\\p{L})ЭШ ?(?=\\d)"), "FL",
          Pattern.compile("(?<=\\d) ?М (?:(?:НАД|ОТ) )?(?:СР\\.? ?)?УР(?:\\.|ОВН\\p{L}+)? ?МОРЯ"),
              "M AMSL",
          Pattern.compile("(?<=\\d) ?М (?:(?:НАД|ОТ) )?(?:УР(?:\\.|ОВН\\p{L}+)? ?)?ЗЕМЛ[ИЕ]Й?"),
              "M AGL",
          Pattern.compile("(?<=\\d) ?М(?= A(?:MSL|GL))"), "M",
          Pattern.compile("(?<=C\\)) ?ПОСТ\\p{L}*"), "PERM",
          Pattern.compile("(?<=\\d{10}) ?РАСЧ\\p{L}*"), "EST");

  private CyrillicNotams() {}

  /** Converts one line, which must be in upper case. */
  static String toIcao(String line) {
    if (!LETTER_PATTERN.matcher(line).find()) {
      return line;
    }
    String converted =
        Q_LINE_PATTERN
            .matcher(line)
            .replaceAll(q ->
                "Q)"
                    + transliterate(q.group(1))
                    + (q.group(2) == null
                        ? "/"
                        : "/$2"
                            + (q.group(3).equals("С") ? "N" : "S")
                            + "$4"
                            + (q.group(5).equals("В") ? "E" : "W")));
    converted =
        CODE_PATTERN
            .matcher(converted)
            .replaceAll(each -> Matcher.quoteReplacement(transliterate(each.group())));
    for (Map.Entry<Pattern, String> word : WORDS.entrySet()) {
      converted = word.getKey().matcher(converted).replaceAll(word.getValue());
    }
    return converted;
  }

  private static String transliterate(String code) {
    StringBuilder latin = new StringBuilder();
    for (int i = 0; i < code.length(); i++) {
      int index = CYRILLIC.indexOf(code.charAt(i));
      latin.append(index < 0 ? code.charAt(i) : LATIN.charAt(index));
    }
    return latin.toString();
  }
}
