package hotline.spreadsheet.table;

import hotline.airspace.typed.TypedNumber;
import hotline.spreadsheet.table.FormatToken.Kind;
import hotline.spreadsheet.table.Grid.Cell;
import hotline.spreadsheet.table.Grid.Content;
import hotline.spreadsheet.table.Grid.Trait;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A number format (ECMA-376, 18.8.31), which converts the value of a cell to unambiguous text. The
 * format determines whether a number is a date or a time, and may supply digits, a unit or a time
 * zone. The text means what a spreadsheet program displays, or else the cell is unreadable or has
 * the trait {@link Trait#DISPLAY_DIFFERS}. Instances are immutable.
 */
final class CellFormat {
  private static final MathContext STORED_PRECISION = new MathContext(15);
  private static final int LENGTH_MAX = 255;
  private static final int NUMBER_SECTIONS_MAX = 3;
  private static final List<FormatToken> PLAIN_TEXT = List.of(new FormatToken(Kind.TEXT, "@"));

  static final CellFormat GENERAL = new CellFormat("General");

  /** The part of a format that applies to positive numbers, to negative numbers or to zero. */
  sealed interface Section permits NumberSection, DateTimeSection {}

  /** The sections for numbers; empty if the format is not supported. */
  private final List<Section> sections;

  /** The section for texts; null if the format is too long to be examined. */
  private final @Nullable List<FormatToken> textSection;

  CellFormat(String format) {
    if (format.length() > LENGTH_MAX) {
      sections = List.of();
      textSection = null;
      return;
    }
    List<List<FormatToken>> parts = FormatToken.split(format.isEmpty() ? "General" : format);
    boolean endsWithText = parts.size() > NUMBER_SECTIONS_MAX || has(parts.getLast(), Kind.TEXT);
    textSection = endsWithText ? parts.getLast() : PLAIN_TEXT;
    sections =
        parts.stream().anyMatch(each -> has(each, Kind.CONDITION))
            ? List.of()
            : parts.stream()
                .limit(Math.clamp(parts.size() - (endsWithText ? 1 : 0), 1, NUMBER_SECTIONS_MAX))
                .map(CellFormat::sectionOf)
                .toList();
  }

  private static boolean has(List<FormatToken> tokens, Kind kind) {
    return tokens.stream().anyMatch(each -> each.kind() == kind);
  }

  private static Section sectionOf(List<FormatToken> tokens) {
    // In a format such as "0 m", the letters after the number are a unit without its quotes.
    boolean isTemporal =
        has(tokens.stream().takeWhile(each -> !each.isPlaceholder()).toList(), Kind.TEMPORAL);
    return isTemporal ? new DateTimeSection(tokens) : new NumberSection(tokens);
  }

  /** Returns a format that workbooks refer to by its number alone. */
  static CellFormat builtIn(int id) {
    return switch (id) {
      case 1, 5, 6, 41, 42, 59 -> new CellFormat("0");
      case 2, 7, 8, 43, 44, 60 -> new CellFormat("0.00");
      case 3, 61 -> new CellFormat("#,##0");
      case 4, 62 -> new CellFormat("#,##0.00");
      case 9, 67 -> new CellFormat("0%");
      case 10, 68 -> new CellFormat("0.00%");
      case 11, 48 -> new CellFormat("0.00E+00");
      case 12, 13, 69, 70 -> new CellFormat("# ?/?");
      case 37, 38 -> new CellFormat("#,##0;(#,##0)");
      case 39, 40 -> new CellFormat("#,##0.00;(#,##0.00)");
      case 18, 19, 20, 21, 32, 33, 75, 76 -> new CellFormat("h:mm");
      case 22, 77 -> new CellFormat("y-m-d h:mm");
      case 45, 47, 78, 80 -> new CellFormat("mm:ss");
      case 46, 79 -> new CellFormat("[h]:mm");
      // These are times in China, and dates in Japan and Korea. The value decides.
      case 34, 35, 55, 56 -> new CellFormat("h:mm");
      case 14, 15, 16, 17, 27, 28, 29, 30, 31, 36, 50, 51, 52, 53, 54, 57, 58, 71, 72, 73, 74, 81 ->
          new CellFormat("y-m-d");
      default -> GENERAL;
    };
  }

  boolean isDateOrTime() {
    return !sections.isEmpty() && sections.getFirst() instanceof DateTimeSection;
  }

  Cell render(String text) {
    if (text.isBlank()) {
      return Cell.of("", Content.TEXT);
    }
    if (textSection == null
        || textSection.stream().filter(each -> each.kind() == Kind.TEXT).count() != 1) {
      return Cell.of(text, Content.TEXT).with(Trait.DISPLAY_DIFFERS);
    }
    return Cell.of(
        textSection.stream()
            .map(each -> each.kind() == Kind.TEXT ? text : each.text())
            .collect(Collectors.joining()),
        Content.TEXT);
  }

  Cell render(BigDecimal stored, boolean uses1904Epoch) {
    BigDecimal number = stored.round(STORED_PRECISION).stripTrailingZeros();
    if (Math.abs(number.scale()) > 40 || sections.isEmpty()) {
      return Cell.of("…", Content.UNREADABLE);
    }
    boolean isNegative = number.signum() < 0;
    int wanted = isNegative ? 1 : number.signum() == 0 ? 2 : 0;
    boolean hasOwnSection = wanted < sections.size();
    return switch (sections.get(hasOwnSection ? wanted : 0)) {
      case DateTimeSection section -> section.render(number, uses1904Epoch);
      // A colour or a pair of brackets may or may not be meant as a minus sign.
      case NumberSection section when isNegative && hasOwnSection && !section.showsNegative() ->
          NumberSection.differing(TypedNumber.write(number));
      case NumberSection section ->
          section.render(number.abs(), isNegative && !hasOwnSection ? "-" : "");
    };
  }
}
