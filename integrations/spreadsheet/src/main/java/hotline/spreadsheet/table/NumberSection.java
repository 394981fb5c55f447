package hotline.spreadsheet.table;

import hotline.airspace.typed.TypedNumber;
import hotline.spreadsheet.table.FormatToken.Kind;
import hotline.spreadsheet.table.Grid.Cell;
import hotline.spreadsheet.table.Grid.Content;
import hotline.spreadsheet.table.Grid.Trait;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A section of a number format that displays a number, and not a date or a time.
 *
 * <p>If the section only puts words around the number, the number keeps its stored precision and
 * has no separators of thousands. Otherwise, the text is exactly what a spreadsheet program
 * displays. Instances are immutable.
 */
final class NumberSection implements CellFormat.Section {
  /** Rounding to three decimals moves a coordinate by less than 60 m, and is not reported. */
  private static final BigDecimal NEGLIGIBLE_ROUNDING = new BigDecimal("0.0005");

  /** A number of this size is a height or a distance, whose hidden decimals do not matter. */
  private static final BigDecimal LARGE_NUMBER = BigDecimal.valueOf(1_000);

  /** The tokens before the decimal point, without the commas that group or scale the number. */
  private final List<FormatToken> whole;

  /** The decimal point, and the tokens after it. */
  private final List<FormatToken> fraction;

  private final String prefix;
  private final String suffix;
  private final int powerOfTen;
  private final boolean isGeneral;
  private final boolean hasPlaceholders;
  private final boolean isPlain;
  private final boolean isSupported;

  NumberSection(List<FormatToken> written) {
    List<FormatToken> tokens = new ArrayList<>();
    powerOfTen = 2 * count(written, Kind.PERCENT) - 3 * countScalingCommas(written, tokens);
    boolean isGrouped = removeGroupingCommas(tokens);
    int point = 0;
    while (point < tokens.size() && tokens.get(point).kind() != Kind.POINT) {
      point++;
    }
    whole = List.copyOf(tokens.subList(0, point));
    fraction = List.copyOf(tokens.subList(point, tokens.size()));
    int first = 0;
    int end = tokens.size();
    while (first < end && !isPartOfNumber(tokens.get(first))) {
      first++;
    }
    while (end > first && !isPartOfNumber(tokens.get(end - 1))) {
      end--;
    }
    List<FormatToken> number = tokens.subList(first, end);
    prefix = textOf(tokens.subList(0, first));
    suffix = textOf(tokens.subList(end, tokens.size()));
    isGeneral = count(tokens, Kind.GENERAL) + count(tokens, Kind.TEXT) > 0;
    hasPlaceholders = tokens.stream().anyMatch(FormatToken::isPlaceholder);
    isPlain =
        number.stream().allMatch(NumberSection::isPartOfNumber)
            && (prefix + suffix).codePoints().noneMatch(Character::isDigit)
            && !prefix.matches("(?s).*[.,]");
    isSupported =
        count(tokens, Kind.UNSUPPORTED) + count(tokens, Kind.SLASH) + count(tokens, Kind.COMMA) == 0
            && count(tokens, Kind.POINT) <= 1
            && count(tokens, Kind.PERCENT) <= 1
            && (!isGeneral || (number.size() == 1 && powerOfTen == 0))
            // Programs disagree about where separators, spaces and an unused point are displayed.
            && (isPlain || !(isGrouped || textOf(number).matches("(?s).*(\\?|\\.#|\\.$).*")))
            && (!hasPlaceholders
                || whole.stream().anyMatch(FormatToken::isPlaceholder)
                || (isPlain && prefix.isEmpty()));
  }

  /**
   * Copies the tokens without the commas that follow the last digit, and returns their number. Each
   * of them divides the number by 1,000.
   */
  private static int countScalingCommas(List<FormatToken> written, List<FormatToken> copy) {
    int commas = 0;
    for (int i = 0; i < written.size(); i++) {
      boolean isScaling =
          written.get(i).kind() == Kind.COMMA
              && !copy.isEmpty()
              && copy.getLast().kind() == Kind.DIGIT
              && written.stream().skip(i).noneMatch(NumberSection::isPartOfNumber);
      if (isScaling) {
        commas++;
      } else {
        copy.add(written.get(i));
      }
    }
    return commas;
  }

  private static boolean removeGroupingCommas(List<FormatToken> tokens) {
    int size = tokens.size();
    for (int i = size - 2; i > 0; i--) {
      if (tokens.get(i).kind() == Kind.COMMA
          && tokens.get(i - 1).kind() == Kind.DIGIT
          && tokens.get(i + 1).kind() == Kind.DIGIT) {
        tokens.remove(i);
      }
    }
    return tokens.size() < size;
  }

  private static boolean isPartOfNumber(FormatToken token) {
    return token.isPlaceholder() || token.kind() == Kind.POINT;
  }

  private static int count(List<FormatToken> tokens, Kind kind) {
    return (int) tokens.stream().filter(each -> each.kind() == kind).count();
  }

  private static String textOf(List<FormatToken> tokens) {
    return tokens.stream().map(FormatToken::text).collect(Collectors.joining());
  }

  /** Returns whether the section marks a number as negative, by a sign or a hemisphere. */
  boolean showsNegative() {
    return prefix.contains("-") || (prefix + " " + suffix).matches("(?s)\\P{L}*[SW]\\P{L}*");
  }

  /** Converts a number that is not negative, and puts {@code sign} in front of the result. */
  Cell render(BigDecimal magnitude, String sign) {
    if (!isSupported) {
      return differing(sign + TypedNumber.write(magnitude));
    }
    BigDecimal exact = magnitude.movePointRight(powerOfTen).stripTrailingZeros();
    if (!hasPlaceholders) {
      String words = textOf(whole) + textOf(fraction);
      return words.isBlank() || !sign.isEmpty()
          ? differing(sign + TypedNumber.write(magnitude))
          : Cell.of(words, Content.TEXT);
    }
    BigDecimal shown =
        isGeneral ? exact : exact.setScale(count(fraction, Kind.DIGIT), RoundingMode.HALF_UP);
    String displayed = isGeneral ? prefix + exact.toPlainString() + suffix : fill(shown);
    boolean isWhole = exact.scale() <= 0 && fraction.isEmpty() && !isGeneral;
    boolean isBlankZero = shown.signum() == 0 && !isGeneral && !hasZeroPlaceholder();
    String text =
        !isPlain || (isWhole && !isBlankZero)
            ? displayed
            : prefix + TypedNumber.write(exact) + suffix;
    BigDecimal rounding = shown.subtract(exact).abs();
    boolean isNegligible =
        rounding.signum() == 0
            || (isPlain
                && (rounding.compareTo(NEGLIGIBLE_ROUNDING) <= 0
                    || exact.compareTo(LARGE_NUMBER) >= 0));
    return isNegligible && !isBlankZero
        ? Cell.of(sign + text, Content.NUMBER)
        : differing(sign + text);
  }

  private boolean hasZeroPlaceholder() {
    FormatToken zero = new FormatToken(Kind.DIGIT, "0");
    return whole.contains(zero) || fraction.contains(zero);
  }

  static Cell differing(String text) {
    return Cell.of(text, Content.NUMBER).with(Trait.DISPLAY_DIFFERS);
  }

  /** Puts the digits of a rounded number into the placeholders. */
  private String fill(BigDecimal number) {
    String[] parts = (number.toPlainString() + ".").split("\\.", -1);
    String digits = parts[0].equals("0") ? "" : parts[0];
    StringBuilder text = new StringBuilder();
    int placesLeft = count(whole, Kind.DIGIT);
    int next = 0;
    for (FormatToken token : whole) {
      if (token.kind() != Kind.DIGIT) {
        text.append(token.text());
        continue;
      }
      // The first placeholder also takes the digits for which there is none.
      int end = Math.max(0, digits.length() - --placesLeft);
      String padding = token.text().equals("0") ? "0" : "";
      text.append(end > next ? digits.substring(next, end) : padding);
      next = end;
    }
    String decimals = parts[1].replaceFirst("0+$", "");
    int place = 0;
    for (FormatToken token : fraction) {
      if (token.kind() != Kind.DIGIT) {
        text.append(token.text());
      } else if (place < decimals.length()) {
        text.append(decimals.charAt(place++));
      } else if (token.text().equals("0")) {
        text.append('0');
      }
    }
    return text.toString();
  }
}
