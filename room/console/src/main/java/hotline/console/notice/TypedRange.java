package hotline.console.notice;

import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.List;

/**
 * A range that is typed in a single field. This class only splits the text; the node parses each
 * end.
 */
public record TypedRange(String from, String to) {
  /**
   * Matches a word or symbol that unambiguously separates the two ends of a range, such as "to" or
   * a dash. It is tried before any other separator.
   */
  private static final String EXPLICIT_SEPARATOR_REGEX =
      "(?iu)\\s(?:to|until|до|إلى|-)\\s|[–—]|\\.\\.";

  private static final List<String> LEVEL_SEPARATOR_REGEXES =
      List.of(EXPLICIT_SEPARATOR_REGEX, "(?<=\\S)\\s?[-/]", "(?i)\\s(?=FL)");
  private static final List<String> TIME_SEPARATOR_REGEXES =
      List.of(
          EXPLICIT_SEPARATOR_REGEX,
          "(?iu)\\s(?=(?:for|на|لمدة)\\s)",
          "(?i)(?<=^now) ?- ?(?=\\d\\d?:\\d\\d|\\d{4})|-(?=(?:UFN|PERM)$)",
          // After an ISO time, "-05:00" may be its offset.
          "(?<!T\\d\\d:\\d\\d|T\\d\\d:\\d\\d:\\d\\d)(?<=:\\d\\d|\\d[Zz])[-/]|(?<=\\d{4})[-/](?=\\d{4})",
          "\\s(?=\\+[1-9]\\d{0,2}(?![\\d:]))");

  private static final String CLOCK_TIME_REGEX = "\\d{1,2}[:.h]?\\d\\d(?::\\d\\d)?";
  private static final String TIME_WITHOUT_DAY_REGEX =
      "(?i)" + CLOCK_TIME_REGEX + "(?: ?(?:Z|UTC|GMT))?";
  private static final String TIME_THEN_DAY_REGEX =
      TIME_WITHOUT_DAY_REGEX + ",? (?!(?:Z|ZULU|UTC|GMT)$).+";

  /** Matches a time with AM, PM or a non-zero UTC offset. */
  private static final String TIME_WITH_OFFSET_REGEX =
      "(?i).*(?:\\d ?[AP]M|(?:\\d\\d ?\\+|:\\d\\d ?-|(?:UTC|GMT) ?[-+])0?[1-9]).*";

  private static final String TIME_WITHOUT_OFFSET_REGEX = "(?i)(?:.*[ T])?" + CLOCK_TIME_REGEX;

  /**
   * Splits a height range such as {@code FL100 to FL200}, {@code FL100-200} or {@code 1000-2500
   * ft}. A unit at one end applies to both.
   */
  public static TypedRange splitLevels(String text) {
    TypedRange typed = split(text, LEVEL_SEPARATOR_REGEXES);
    if (typed.from.matches("(?i)FL ?\\d+") && typed.to.matches("\\d{1,3}")) {
      return new TypedRange(typed.from, "FL" + typed.to);
    }
    return typed.from.matches("\\d+") && typed.to.matches("\\d+ ?\\p{L}.*")
        ? new TypedRange(typed.from + typed.to.replaceFirst("\\d+", ""), typed.to)
        : typed;
  }

  /**
   * Splits a time range such as {@code +20 for 1 h}, {@code 14:20-14:50} or {@code tomorrow 03:00
   * to 04:00}.
   */
  public static TypedRange splitTimes(String text) {
    return isAmbiguous(text)
        ? new TypedRange(text.strip(), "")
        : split(text, TIME_SEPARATOR_REGEXES);
  }

  /**
   * Returns whether only one end has a zone, AM/PM or a day that might be meant for both, as in
   * {@code 2:00 to 4:00 PM}.
   */
  public static boolean isAmbiguous(String times) {
    TypedRange typed = split(times, TIME_SEPARATOR_REGEXES);
    return (typed.from.matches(TIME_WITH_OFFSET_REGEX)
            && typed.to.matches(TIME_WITHOUT_OFFSET_REGEX))
        || (typed.from.matches(TIME_WITHOUT_OFFSET_REGEX)
            && typed.to.matches(TIME_WITH_OFFSET_REGEX))
        || (typed.from.matches(TIME_WITHOUT_DAY_REGEX) && typed.to.matches(TIME_THEN_DAY_REGEX));
  }

  /**
   * Splits at the first separator that occurs exactly once. If there is none, the second end is
   * empty.
   */
  private static TypedRange split(String text, List<String> separators) {
    String plain = text.strip().replaceAll("[\\s\\h]+", " ").replaceFirst("(?i)^from ", "");
    return separators.stream()
        .map(separator -> plain.split(separator, -1))
        .filter(ends -> ends.length == 2)
        .map(ends -> new TypedRange(ends[0].strip(), ends[1].strip()))
        .findFirst()
        .orElse(new TypedRange(plain, ""));
  }

  /** Formats the range as it would be typed. */
  public String format() {
    return to.isEmpty() ? from : from + " – " + to;
  }

  /**
   * Returns this range, or throws {@link BadInput} with the given message if it has no second end.
   */
  public TypedRange requireBothEnds(Sentence error) {
    if (to.isEmpty()) {
      throw new BadInput(error);
    }
    return this;
  }
}
