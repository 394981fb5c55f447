package hotline.spreadsheet.layout;

import hotline.spreadsheet.table.Grid;
import hotline.text.Words;
import java.util.Set;
import java.util.regex.Pattern;

/** Recognises what kind of value a text resembles, without parsing it. */
public final class CellShapes {
  private static final Set<String> PLACEHOLDERS = Set.of("-", "–", "—", "N/A", "n/a");
  private static final Pattern DENIAL_PATTERN =
      Pattern.compile("no|none|nil|false|нет|hayir|yok|لا");
  private static final Pattern CANCELLATION_PATTERN =
      Pattern.compile(
          "cancel|\\b(?:cnl|dla|cnx|cxl|canx|cnld|cxld?|canc|deleted?)\\b|scrub|postpon|delay|resched"
              + "|\\bmoved\\b|withdrawn|suspended|aborted|called off|on hold|no[- ]go|not (?:fly|approved|going)"
              + "|отмен|отбо[ий]|перен[ео]с|задерж|iptal|ertelen|ملغ|الغا|الغي|موجل|تاجيل");
  private static final Pattern TIME_PATTERN =
      Pattern.compile(
          "(?<![\\d:])[0-4]?\\d[:h][0-5]\\d|\\b[0-2]\\d[0-5]\\d ?(?:z|l|lt|utc|h|hrs)\\b|\\d ?[ap]m\\b"
              + "|(?<![\\d+][- ]?)\\b[0-2]\\d[0-5]\\d ?- ?[0-2]\\d[0-5]\\d\\b(?![- ]?\\d)|^0\\d[0-5]\\d$"
              + "|(?<!\\p{L})(?:until|till?|to|from|at|after|eta|etd|ends?|starts?|до|с|حتي)"
              + " [0-2]?\\d\\.?[0-5]\\d\\b|[+] ?\\d ?(?:h|d)|\\d ?(?:hours?|hrs?|min|minutes)\\b"
              + "|\\d{4}-\\d\\d-\\d\\d|(?<![\\d.])\\d\\d?[./]\\d\\d?[./](?:20)?\\d\\d(?![\\d.])"
              + "|\\b(?:utc|gmt|lt)\\b|local time|times? (?:are |is )?local|местн\\p{L}+ врем|yerel saat"
              + "|daily|weekly|tomorrow|next day|overnight|extend|ежедневн|завтра|продл|her gun|يوميا");
  private static final Pattern LENGTH_PATTERN =
      Pattern.compile(
          "(?<!\\p{L})(?:(?:fl|эш) ?\\d|(?:a?msl|agl|gnd|sfc|unl|feet|met(?:re|er)s|метрах|футах)(?!\\p{L}))"
              + "|\\d ?(?:ft|feet|m|met(?:re|er)s?|nm|km|м|км|фт|م|كم|قدم|متر)(?![\\p{L}\\d])");
  private static final Pattern POSITION_PATTERN =
      Pattern.compile(
          "\\d['\"]? ?[nsсю][ ,;/-]*\\d+[\\d.,°'\" ]*[ewвз]|\\b[ns] ?\\d[\\d.,°'\" ]*[ew] ?\\d|\\d ?° ?\\d"
              + "|(?<![\\d.])\\d\\d?\\.\\d+[ ,;]+-?\\d{1,3}\\.\\d|\\b\\d\\d[c-x] ?[a-z]{2} ?\\d{4}"
              + "|(?<!\\p{L})(?:via|divert\\p{L}*|через)(?!\\p{L})");
  private static final Pattern WHOLE_TIME_PATTERN =
      Pattern.compile(
          "(?:.*[ t])?(?:\\d\\d?:\\d\\d(?::\\d\\d)?|\\d{3,4})(?: ?(?:z|l|lt|utc|[ap]m))?");
  private static final Pattern WHOLE_DATE_PATTERN =
      Pattern.compile("\\d{1,4}([-./])\\d\\d?\\1\\d{1,4}|\\d\\d?[- ]?\\p{L}{3,9}[- ]?\\d{2,4}");
  private static final Pattern WHOLE_HEIGHT_PATTERN =
      Pattern.compile("gnd|sfc|fl ?\\d+|[\\d., ]+(?:ft|m)(?: ?(?:a?msl|agl))?");

  private static final Pattern START_OF_TIME_PATTERN =
      Pattern.compile("\\d\\d?:\\d\\d|[0-2]\\d[0-5]\\d(?:z|$|-\\d{4})");
  private static final int FLIGHT_CELLS_MIN = 5;

  /** Only this many characters of a text are examined, and a longer text counts as doubtful. */
  private static final int EXAMINED_LENGTH_MAX = 1_000;

  private CellShapes() {}

  /** Returns whether a cell has only a mark that stands for "no value", such as a dash. */
  public static boolean isPlaceholder(Grid.Cell cell) {
    return PLACEHOLDERS.contains(cell.text());
  }

  /** Returns whether a cell has only a word such as "no" or "none". */
  public static boolean isDenial(Grid.Cell cell) {
    return DENIAL_PATTERN.matcher(Words.fold(cell.text())).matches();
  }

  /** Returns whether a text may say that a flight is cancelled or postponed. */
  public static boolean mentionsCancellation(String text) {
    return CANCELLATION_PATTERN.matcher(Words.fold(text)).find();
  }

  /** Returns whether a text contains what may be a time, height, position or cancellation. */
  public static boolean mayDescribeFlight(String text) {
    String folded = Words.fold(text);
    return folded.length() > EXAMINED_LENGTH_MAX
        || CANCELLATION_PATTERN.matcher(folded).find()
        || TIME_PATTERN.matcher(folded).find()
        || LENGTH_PATTERN.matcher(folded).find()
        || POSITION_PATTERN.matcher(folded).find();
  }

  /** Returns whether a row has the size of a flight, and at least one time of day. */
  public static boolean resemblesFlight(Grid.Row row) {
    return row.cells().size() >= FLIGHT_CELLS_MIN
        && row.cells().values().stream()
            .map(cell -> Words.fold(cell.text()))
            .anyMatch(text -> START_OF_TIME_PATTERN.matcher(text).lookingAt());
  }

  static boolean isTime(String text) {
    return WHOLE_TIME_PATTERN.matcher(Words.fold(text)).matches();
  }

  static boolean isDate(String text) {
    return WHOLE_DATE_PATTERN.matcher(Words.fold(text)).matches();
  }

  static boolean isHeight(String text) {
    return WHOLE_HEIGHT_PATTERN.matcher(Words.fold(text)).matches();
  }
}
