package hotline.formats.freetext;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedPosition;
import hotline.text.BadInput;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Upper-case free text in which each position and each horizontal length is replaced by one
 * private-use character, and each height by a caret. Phrases can then be matched by short patterns,
 * in which {@code @} denotes a position and {@code #} a length.
 */
final class MaskedText {
  private static final char FIRST_POSITION = 0xE000;
  private static final char FIRST_LENGTH = 0xF000;
  private static final int TOKENS_PER_KIND_MAX = 0x900;
  private static final String ANGLE =
      "(?:(?:[°º:-] ?| )\\d\\d(?:(?:['′’:-] ?| )\\d\\d)?|\\d\\d(?:\\d\\d)?|(?=[.,]\\d))"
          + "(?:[.,]\\d{1,8})?['\"′″’”°]{0,2}";
  private static final Pattern POSITION_PATTERN =
      Pattern.compile(
          ("(?<!\\d)(?<!\\d\\d[.,])(?<!\\d[A-DF-VX-Z])\\d\\d% ?[NS][-, /]{0,3}\\d{1,3}% ?[EW]"
                  + "|(?<![A-Z\\d])[NS] ?\\d\\d%[, /]{0,2}[EW] ?\\d{1,3}%(?![A-Z\\d])")
              .replace("%", ANGLE));
  private static final Pattern COMPACT_PATTERN =
      Pattern.compile("\\D*(\\d{4,})(?:[.,]\\d+)?\\D+(\\d{4,}).*");
  private static final Pattern SIXTY_SECONDS_PATTERN =
      Pattern.compile("(?<=\\d{4})(?<![.,]\\d{4})60(?= ?[NSEW]|$)");
  private static final String UNIT = "NM|NAUTICAL MILES?|KM|KILOMET(?:RE|ER)S?|M|MET(?:RE|ER)S?|FT";
  private static final Pattern LENGTH_PATTERN =
      Pattern.compile(
          "(?<![\\d.,])(?<!\\d/)(?<!\\d[A-WYZ])((?:[1-9]\\d? (?=\\d{3} ?M\\b))?\\d{1,6}"
              + "(?:[.,]\\d{1,4})?|(?<= )\\.\\d{1,3})"
              + "(?: ?(UNIT)\\b|(?= ?X ?[\\d.,]{1,8} ?(UNIT)\\b))".replace("UNIT", UNIT));
  private static final Pattern RESERVED_PATTERN = Pattern.compile("[\\p{Co}^§]");

  /**
   * Matches a radial and distance, such as {@code RDL 090/5NM}. The distance locates a point, and
   * must not be mistaken for the size of the area.
   */
  private static final Pattern RADIAL_PATTERN =
      Pattern.compile("\\bRDL ?\\d{3} ?/ ?[\\d.,]{1,6} ?NM\\b");

  private final List<Position> positions = new ArrayList<>();
  private final List<String> positionTexts = new ArrayList<>();
  private final List<Long> lengthsMm = new ArrayList<>();
  private final List<String> lengthTexts = new ArrayList<>();
  final String text;

  MaskedText(String original) {
    String masked = RESERVED_PATTERN.matcher(original.replace('–', '-')).replaceAll("?");
    masked = Spellings.normalise(masked);
    masked = POSITION_PATTERN.matcher(masked).replaceAll(this::maskPosition);
    masked = StatedHeight.PATTERN.matcher(masked).replaceAll("^");
    masked = RADIAL_PATTERN.matcher(masked).replaceAll("RDL");
    text = LENGTH_PATTERN.matcher(masked).replaceAll(this::maskLength);
  }

  /** Compiles a pattern in which {@code @} matches a masked position, and {@code #} a length. */
  static Pattern compile(String regex) {
    return Pattern.compile(
        regex.replace("@", "[\\x{E000}-\\x{EFFF}]").replace("#", "[\\x{F000}-\\x{F8FF}]"));
  }

  /**
   * Returns the placeholder for a position. A malformed position is returned unchanged, so that it
   * is later reported as unreadable.
   */
  private String maskPosition(MatchResult match) {
    Matcher compact = COMPACT_PATTERN.matcher(match.group());
    if (positions.size() == TOKENS_PER_KIND_MAX
        || (compact.matches() && compact.group(1).length() + 1 != compact.group(2).length())) {
      return match.group();
    }
    try {
      // Some NOTAM offices round seconds up to 60 without incrementing the minutes.
      positions.add(
          TypedPosition.position(
              SIXTY_SECONDS_PATTERN.matcher(match.group()).replaceAll("59.9999999")));
    } catch (BadInput e) {
      return match.group();
    }
    positionTexts.add(match.group());
    return Character.toString(FIRST_POSITION + positions.size() - 1);
  }

  /**
   * Returns the placeholder for a length. An ambiguous length such as {@code 1,500M} is read as the
   * larger value: 1500 m rather than 1.5 m.
   */
  private String maskLength(MatchResult match) {
    String unit = match.group(match.group(2) == null ? 3 : 2);
    double unitMm =
        switch (unit.charAt(0)) {
          case 'N' -> 1_852_000;
          case 'K' -> 1_000_000;
          case 'F' -> 304.8;
          default -> 1_000;
        };
    String digits = match.group(1).replace(" ", "").replace(',', '.');
    boolean thousands = unitMm <= 1_000 && digits.matches("[1-9]\\d?\\.\\d{3}");
    long mm = Math.round(Double.parseDouble(digits) * unitMm * (thousands ? 1_000 : 1));
    if (mm == 0 || lengthsMm.size() == TOKENS_PER_KIND_MAX) {
      return match.group();
    }
    lengthsMm.add(mm);
    lengthTexts.add(match.group());
    return Character.toString(FIRST_LENGTH + lengthsMm.size() - 1);
  }

  List<Position> positionsIn(String part) {
    return part.chars()
        .filter(MaskedText::isPosition)
        .mapToObj(c -> positions.get(c - FIRST_POSITION))
        .toList();
  }

  List<Long> lengthsMmIn(String part) {
    return part.chars()
        .filter(MaskedText::isLength)
        .mapToObj(c -> lengthsMm.get(c - FIRST_LENGTH))
        .toList();
  }

  private static boolean isPosition(int c) {
    return c >= FIRST_POSITION && c < FIRST_LENGTH;
  }

  private static boolean isLength(int c) {
    return c >= FIRST_LENGTH && c < FIRST_LENGTH + TOKENS_PER_KIND_MAX;
  }

  /** Restores the positions and lengths in a part of the text, so that it can be quoted. */
  String restore(String part) {
    StringBuilder restored = new StringBuilder();
    for (int i = 0; i < part.length(); i++) {
      char c = part.charAt(i);
      if (isPosition(c)) {
        restored.append(positionTexts.get(c - FIRST_POSITION));
      } else if (isLength(c)) {
        restored.append(lengthTexts.get(c - FIRST_LENGTH));
      } else {
        restored.append(c == '^' || c == '§' ? '…' : c);
      }
    }
    return restored.toString().strip();
  }
}
