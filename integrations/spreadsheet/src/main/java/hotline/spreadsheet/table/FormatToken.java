package hotline.spreadsheet.table;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An element of a number format (ECMA-376, 18.8.31).
 *
 * @param text for a literal, the text that is displayed; otherwise the code as it was written
 */
record FormatToken(Kind kind, String text) {
  enum Kind {
    LITERAL,
    /** A placeholder for one digit: {@code 0}, {@code #} or {@code ?}. */
    DIGIT,
    POINT,
    COMMA,
    PERCENT,
    /** The slash of a fraction, or a separator within a date. */
    SLASH,
    GENERAL,
    /** The placeholder {@code @} for the text of a cell. */
    TEXT,
    /** A part of a date or a time, such as {@code yyyy} or {@code [h]}. */
    TEMPORAL,
    /** An exponent, or a digit that is repeated to fill the cell. */
    UNSUPPORTED,
    /** A condition that selects a section, such as {@code [<100]}. */
    CONDITION
  }

  private static final Pattern TOKEN_PATTERN =
      Pattern.compile(
          "(?is)\"(?<quoted>[^\"]*)\"?|\\\\(?<escaped>.)|\\[\\$(?<currency>[^-\\]]*)[^\\]]*\\]"
              + "|(?<zone>UTC|GMT|MSK)|(?<unsupported>e[-+]|\\*\\d)|(?<space>[_*].)"
              + "|(?<temporal>AM/PM|A/P|\\[(?:h+|m+|s+)\\]|y+|m+|d+|h+|s+(?:\\.0+)?|(?<![a-z])a{3,4})"
              + "|(?<condition>\\[[<>=][^\\]]*\\])|(?<colour>\\[[^\\]]*\\])|(?<general>general)|.");

  /** Splits a format into its sections, and each section into its tokens. */
  static List<List<FormatToken>> split(String format) {
    List<List<FormatToken>> sections = new ArrayList<>();
    sections.add(new ArrayList<>());
    Matcher token = TOKEN_PATTERN.matcher(format);
    while (token.find()) {
      if (token.group().equals(";")) {
        sections.add(new ArrayList<>());
      } else if (token.group("colour") == null) {
        sections.getLast().add(of(token));
      }
    }
    return sections;
  }

  private static FormatToken of(Matcher token) {
    for (String group : List.of("quoted", "escaped", "currency", "zone")) {
      if (token.group(group) != null) {
        return new FormatToken(Kind.LITERAL, token.group(group));
      }
    }
    if (token.group("space") != null) {
      return new FormatToken(Kind.LITERAL, " ");
    }
    return new FormatToken(kindOf(token), token.group());
  }

  private static Kind kindOf(Matcher token) {
    return switch (token.group()) {
      case "0", "#", "?" -> Kind.DIGIT;
      case "." -> Kind.POINT;
      case "," -> Kind.COMMA;
      case "%" -> Kind.PERCENT;
      case "/" -> Kind.SLASH;
      case "@" -> Kind.TEXT;
      case String _ when token.group("unsupported") != null -> Kind.UNSUPPORTED;
      case String _ when token.group("temporal") != null -> Kind.TEMPORAL;
      case String _ when token.group("condition") != null -> Kind.CONDITION;
      case String _ when token.group("general") != null -> Kind.GENERAL;
      default -> Kind.LITERAL;
    };
  }

  /** Returns whether the token is replaced by the number, or by one of its digits. */
  boolean isPlaceholder() {
    return kind == Kind.DIGIT || kind == Kind.GENERAL || kind == Kind.TEXT;
  }
}
