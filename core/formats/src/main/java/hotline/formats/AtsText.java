package hotline.formats;

import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Divides a pasted text into its messages and the text between them. Only blank lines and address
 * lines of known kinds belong to no part, so nothing else can be passed over in silence.
 */
final class AtsText {
  /** The type of a part that is not a message. */
  static final String OTHER_TEXT = "TEXT";

  private static final int MESSAGE_LENGTH_MAX = 20_000;
  private static final String CYRILLIC_LETTERS = "АВЕКМНОРСТХУ";
  private static final String LATIN_LOOKALIKES = "ABEKMHOPCTXY";

  /** The start of a message. Some programs omit the brackets of the types that can be imported. */
  private static final Pattern START =
      Pattern.compile(
          "(?m)(?:\\(\\s{0,9}(FPL|DLA|CNL|CHG|DEP|ARR|CPL|EST|CDN|ACP|ALR|RCF|RQP|RQS|SPL|APL|ACH|SHR)"
              + "|^ {0,9}(FPL|DLA|CNL|CHG))(?: ?[A-Z]{1,4} ?/ ?[A-Z]{1,4} ?\\d{3}){0,2}\\s{0,99}-"
              + "(?=\\s{0,99}[^-()\\n]{1,30}\\s{0,99}-)");

  /** The envelope of AFTN or of a mail, a rule, or the title that planning programs print. */
  private static final Pattern ADDRESS_LINE =
      Pattern.compile(
          "(?:(?:ZCZC(?: [A-Z]{3} ?\\d{3,4})?(?: \\d{6})??|NNNN|[A-Z]{3}\\d{3,4} \\d{6}|(?:SS|DD|FF|GG|KK|AD)(?: [A-Z]{8})++"
              + "|[A-Z]{4}[YZ][A-Z]{3}|[0-3]\\d[0-2]\\d[0-5]\\d [A-Z]{8})(?: |$))+"
              + "|(?:FROM|TO|CC):[^@()\\d]{0,80}\\S{1,80}@\\S{1,80}"
              + "|(?:ICAO |ATC |ATS )?FLIGHT ?PLANS?:?|[^\\p{L}\\d()]*");

  private static final int ADDRESS_LINE_LENGTH_MAX = 200;

  /**
   * A message, or the text between two messages.
   *
   * @param text for a message, what follows its type, without the closing bracket
   * @param isComplete false for a message whose bracket is never closed, and for other text that
   *     may be the rest of the message before it
   */
  record Part(int line, String type, String text, boolean isComplete) {}

  private final String text;
  private final List<Part> parts = new ArrayList<>();
  private int line = 1;
  private int countedOffset;

  private AtsText(String text) {
    this.text = text;
  }

  /** Undoes what mail programs and word processors do to a message. Line breaks are preserved. */
  static String normalise(String text) {
    return text.toUpperCase(Locale.ROOT)
        .replaceAll("\\R", "\n")
        .replaceAll("\\p{Cf}", "")
        .replaceAll("[\\p{Pd}−]", "-")
        .replaceAll("[\\h\\p{Cc}&&[^\\n]]", " ")
        .replaceAll("(?m)^[> ]++", "");
  }

  /** Replaces the Cyrillic letters that look like Latin ones. The length does not change. */
  static String withLatinLookalikes(String text) {
    char[] letters = text.toCharArray();
    for (int i = 0; i < letters.length; i++) {
      int index = letters[i] < 0x80 ? -1 : CYRILLIC_LETTERS.indexOf(letters[i]);
      letters[i] = index < 0 ? letters[i] : LATIN_LOOKALIKES.charAt(index);
    }
    return new String(letters);
  }

  /** Returns the offset of the first message in a normalised text, or -1. */
  static int findFirst(String text) {
    Matcher start = START.matcher(withLatinLookalikes(text));
    return start.find() ? start.start() : -1;
  }

  /** Splits a normalised text into parts, or throws {@link BadInput} for too many messages. */
  static List<Part> split(String text) {
    List<MatchResult> starts =
        START.matcher(withLatinLookalikes(text)).results().limit(RouteFile.ITEMS_MAX + 1).toList();
    if (starts.size() > RouteFile.ITEMS_MAX) {
      throw new BadInput("import.too-many-items", RouteFile.ITEMS_MAX);
    }
    var whole = new AtsText(text);
    whole.addOtherText(0, starts.isEmpty() ? text.length() : starts.getFirst().start());
    for (int i = 0; i < starts.size(); i++) {
      int next = i + 1 < starts.size() ? starts.get(i + 1).start() : text.length();
      whole.addOtherText(whole.addMessage(starts.get(i), next), next);
    }
    return whole.parts;
  }

  /** Adds a message that ends before {@code next}, and returns the offset that follows it. */
  private int addMessage(MatchResult start, int next) {
    boolean hasBracket = start.group(1) != null;
    int limit = Math.min(next, start.end() + MESSAGE_LENGTH_MAX);
    int end = start.end();
    // A remark may have brackets of its own.
    for (int depth = 1; end < limit; end++) {
      depth += text.charAt(end) == '(' ? 1 : text.charAt(end) == ')' ? -1 : 0;
      if (depth == 0 || (!hasBracket && text.startsWith("\n(", end))) {
        break;
      }
    }
    parts.add(
        new Part(
            lineAt(start.start()),
            Objects.requireNonNullElse(start.group(1), start.group(2)),
            text.substring(start.end(), end),
            end < limit || (!hasBracket && limit == next)));
    return Math.min(end + 1, limit);
  }

  /** Adds the lines of a range that are not address lines, as one part. */
  private void addOtherText(int start, int end) {
    StringBuilder unread = new StringBuilder();
    int first = -1;
    for (int from = start; from < end; ) {
      int lineEnd = text.indexOf('\n', from, end);
      int to = lineEnd < 0 ? end : lineEnd;
      String words = text.substring(from, to).strip().replaceAll(" +", " ");
      if (words.length() > ADDRESS_LINE_LENGTH_MAX
          ? words.chars().anyMatch(Character::isLetterOrDigit)
          : !ADDRESS_LINE.matcher(words).matches()) {
        first = first < 0 ? from : first;
        unread.append(words).append(' ');
      }
      from = to + 1;
    }
    if (first >= 0) {
      int closing = unread.indexOf(")");
      boolean closesMessage = closing >= 0 && unread.lastIndexOf("(", closing) < 0;
      parts.add(new Part(lineAt(first), OTHER_TEXT, unread.toString(), !closesMessage));
    }
  }

  /** Returns the line of an offset. The offsets must be asked for in ascending order. */
  private int lineAt(int offset) {
    for (; countedOffset < offset; countedOffset++) {
      line += text.charAt(countedOffset) == '\n' ? 1 : 0;
    }
    return line;
  }
}
