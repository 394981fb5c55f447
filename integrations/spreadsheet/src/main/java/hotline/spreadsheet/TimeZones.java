package hotline.spreadsheet;

import hotline.text.BadInput;
import hotline.text.Words;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds and parses what a sheet says about its time zone. Such a statement is either the ID of a
 * zone, or a mark of local time, which the officer's answer must complete.
 */
final class TimeZones {
  /** The statement that times are local, without saying where. */
  static final String LOCAL = "LT";

  /** Matches the zones that may follow a time, in folded text. */
  static final String DESIGNATOR_REGEX =
      "(?:utc|gmt|msk|мск)(?: ?[-+] ?\\d\\d?(?:[:.,]?\\d\\d?)?)?|zulu|z|local|loc|lt|l|мест\\p{L}*"
          + "|yerel|محلي|cest|mesz|eest|trt|tsi|eat|cet|mez|eet|oez|[ecmp][sd]t|[bia]st";

  private static final Map<String, String> FIXED_ZONES =
      Map.of(
          "cest", "+02:00", "mesz", "+02:00", "eest", "+03:00", "msk", "+03:00", "мск", "+03:00",
          "trt", "+03:00", "tsi", "+03:00", "eat", "+03:00", "zulu", "Z", "z", "Z");

  /** The standard offsets, in hours, of abbreviations that people also write in summer. */
  private static final Map<String, Integer> STANDARD_HOURS =
      Map.of("CET", 1, "MEZ", 1, "EET", 2, "OEZ", 2);

  private static final Pattern HEADING_PATTERN =
      Pattern.compile("(?<!\\p{L})(?:ال)?(" + DESIGNATOR_REGEX + ")(?![\\p{L}\\d])");

  /** Removes from a title the times of day with their zones, and words that only resemble zones. */
  private static final Pattern TITLE_NOISE_PATTERN =
      Pattern.compile(
          "\\d\\d:?\\d\\d ?(?:"
              + DESIGNATOR_REGEX
              + ")|(?<!\\p{L})(?:loc|eat|est|ist|ast)(?!\\p{L})");

  private static final Pattern WORD_FOR_TIME_PATTERN =
      Pattern.compile("time|timing|hours|врем|saat|zaman|وقت|توقيت|اوقات");

  /** Matches a title that states a zone in other words, such as "All times Juba". */
  private static final Pattern UNKNOWN_ZONE_PATTERN =
      Pattern.compile(
          "all times|times (?:are|in) |time ?zone|время \\p{L}+ское|часовои пояс|saat dilimi|بتوقيت");

  private static final Pattern REGION_PATTERN = Pattern.compile("[A-Z][a-z]+/[A-Za-z_]+");
  private static final Set<String> REGIONS = Set.copyOf(ZoneId.getAvailableZoneIds());

  private TimeZones() {}

  /**
   * Parses a UTC offset or a region such as {@code Africa/Juba}. Abbreviations such as CST are
   * rejected, because they are ambiguous.
   */
  static ZoneId parse(String text) {
    String zone = text.replace(" ", "");
    try {
      if (zone.contains("/") && !zone.startsWith("Etc/")) {
        return ZoneId.of(zone);
      }
      String offset = zone.toUpperCase(Locale.ROOT).replaceFirst("^(UTC|GMT|Z$)", "");
      return offset.isEmpty()
          ? ZoneOffset.UTC
          : ZoneOffset.of(offset.replaceFirst("([-+])(\\d:)", "$10$2"));
    } catch (DateTimeException e) {
      throw new BadInput("spreadsheet.ask.zone");
    }
  }

  /** Converts a folded designator, or an offset, to a statement. */
  static String statementOf(String designator) {
    String text = designator.replace(" ", "");
    if (FIXED_ZONES.containsKey(text)) {
      return FIXED_ZONES.getOrDefault(text, "");
    }
    if (text.matches("(utc|gmt)?([-+]\\d\\d?(:?\\d\\d)?)?")) {
      return text.toUpperCase(Locale.ROOT);
    }
    return text.matches("local|loc|lt|l|мест.*|yerel|محلي")
        ? LOCAL
        : LOCAL + " " + text.toUpperCase(Locale.ROOT);
  }

  /** Returns the statement of a cell in a column of time zones. */
  static String ofCell(String text) {
    String folded = Words.fold(text);
    return folded.matches(DESIGNATOR_REGEX) ? statementOf(folded) : parse(text).getId();
  }

  static Set<String> statedInHeading(String heading) {
    Set<String> stated = new LinkedHashSet<>();
    HEADING_PATTERN
        .matcher(Words.fold(heading))
        .results()
        .forEach(each -> stated.add(statementOf(each.group(1))));
    return withoutRedundantMarks(stated);
  }

  /** Returns the zones in a title. "Local" and single letters count only beside "time". */
  static Set<String> statedInTitle(String title) {
    String folded = TITLE_NOISE_PATTERN.matcher(Words.fold(title)).replaceAll(" ");
    boolean mentionsTime = WORD_FOR_TIME_PATTERN.matcher(folded).find();
    Set<String> stated = new LinkedHashSet<>();
    HEADING_PATTERN
        .matcher(folded.replaceAll("московск\\p{L}*|moscow(?= time)", mentionsTime ? "msk" : ""))
        .results()
        .map(each -> each.group(1))
        .filter(each -> mentionsTime || !each.matches(".|local|мест.*|yerel|محلي"))
        .forEach(each -> stated.add(statementOf(each)));
    REGION_PATTERN
        .matcher(title)
        .results()
        .map(MatchResult::group)
        .filter(REGIONS::contains)
        .forEach(stated::add);
    if (stated.isEmpty() && UNKNOWN_ZONE_PATTERN.matcher(folded).find()) {
      stated.add(LOCAL);
    }
    return withoutRedundantMarks(stated);
  }

  /** Reduces "local time (UTC+3)" to the offset. */
  private static Set<String> withoutRedundantMarks(Set<String> stated) {
    if (stated.stream().anyMatch(each -> !isLocalMark(each) && !isUtc(each))) {
      stated.removeIf(TimeZones::isLocalMark);
    }
    return stated;
  }

  static boolean isLocalMark(String statement) {
    return statement.equals(LOCAL) || statement.startsWith(LOCAL + " ");
  }

  static boolean isUtc(String zone) {
    return parse(zone).normalized().equals(ZoneOffset.UTC);
  }

  /** Returns whether a mark of local time can mean a zone with this offset. */
  static boolean allows(String mark, ZoneOffset offset) {
    Integer standard = STANDARD_HOURS.get(mark.substring(LOCAL.length()).strip());
    int seconds = offset.getTotalSeconds();
    if (standard != null) {
      return seconds == 3_600 * standard || seconds == 3_600 * (standard + 1);
    }
    return mark.equals(LOCAL) || seconds != 0;
  }
}
