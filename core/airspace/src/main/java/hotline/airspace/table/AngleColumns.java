package hotline.airspace.table;

import hotline.text.BadInput;
import hotline.text.Words;
import java.math.BigDecimal;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The columns of one coordinate. The index of a part that the table lacks is -1. */
record AngleColumns(
    Axis axis,
    CoordinateHeading heading,
    HeadingSign headingSign,
    int degrees,
    int minutes,
    int seconds,
    int hemisphere) {
  /** Matches a whole number, as a part of an angle that a further part may follow. */
  static final Pattern WHOLE = Pattern.compile("\\D{0,20}\\d{1,3}(?:[.,]0+)?\\D{0,20}");

  private static final int LENGTH_MAX = 80;
  private static final Pattern EXPONENT = Pattern.compile("[-+]?\\d(\\.\\d{1,20})?e[-+]?\\d\\d?");
  private static final Pattern ZERO_FRACTION = Pattern.compile("\\.0+(?!\\d)");
  private static final Pattern DECIMAL = Pattern.compile("\\d{1,3}\\.\\d+");
  private static final Pattern ANGLE =
      Pattern.compile(
          "(?<before>\\p{L}[\\p{L}. ]*)?(?<sign>[-+]?)(?<number>\\.?\\d.*?)["
              + " .]?(?<after>\\p{L}[\\p{L}. ]*)?");

  /**
   * One coordinate of a row.
   *
   * @param number the degrees, minutes and seconds, without a sign
   * @param word the hemisphere as the row names it, in folded form; empty if it names none
   * @param isSigned whether the row or the heading gives a sign or a hemisphere
   * @param written the cell, if it is a whole coordinate with a Latin letter; otherwise empty
   */
  record Angle(String number, int sign, String word, boolean isSigned, String written) {}

  AngleColumns withHemisphere(int column) {
    return new AngleColumns(axis, heading, headingSign, degrees, minutes, seconds, column);
  }

  /** Returns the last column that holds a number of this coordinate. */
  int lastNumber() {
    return Math.max(degrees, Math.max(minutes, seconds));
  }

  /** Returns whether the coordinate is more than what the cell of its degrees says. */
  boolean hasParts() {
    return minutes >= 0 || seconds >= 0 || hemisphere >= 0 || headingSign == HeadingSign.NEGATIVE;
  }

  /** Reads the coordinate, or throws {@link BadInput}. */
  Angle read(IntFunction<String> cells) {
    String text = joinParts(cells);
    Matcher angle = ANGLE.matcher(text);
    if (text.length() > LENGTH_MAX || !angle.matches()) {
      throw new BadInput("input.position");
    }
    String before = angle.group("before");
    String after = angle.group("after");
    String own = Axis.toWord((before == null ? "" : before) + (after == null ? "" : after));
    own = own.startsWith("deg") ? own.substring("deg".length()) : own;
    String number = angle.group("number");
    // Under a heading such as "Lat (deg.min)", 59.30 does not mean 59.3 degrees.
    if (minutes < 0 && heading.announcesMinutes() && DECIMAL.matcher(number).matches()) {
      throw new BadInput("table.minutes-after-point");
    }
    if (!own.isEmpty() && axis.signOf(own) == 0) {
      throw new BadInput("input.position");
    }
    String beside = Axis.toWord(value(cells, hemisphere));
    boolean isNegative = angle.group("sign").equals("-");
    String word = own.isEmpty() ? beside : own;
    boolean isImplied = word.isEmpty() && headingSign == HeadingSign.NEGATIVE;
    int sign = word.isEmpty() ? (isNegative || isImplied ? -1 : 1) : axis.signOf(word);
    if (sign == 0
        || (isNegative && sign > 0)
        || (!beside.isEmpty() && axis.signOf(beside) != sign)
        || (word.isEmpty()
            && (headingSign == HeadingSign.REVERSED || (hemisphere >= 0 && !isNegative)))) {
      throw new BadInput("table.hemisphere");
    }
    boolean isComplete = !hasParts() && !isNegative && own.matches("[nsew]");
    return new Angle(
        number.startsWith(".") ? "0" + number : number,
        sign,
        word,
        !word.isEmpty() || isImplied || !angle.group("sign").isEmpty(),
        isComplete ? cells.apply(degrees).replace(',', '.') : "");
  }

  private String joinParts(IntFunction<String> cells) {
    String text = value(cells, degrees);
    text = EXPONENT.matcher(text).matches() ? new BigDecimal(text).toPlainString() : text;
    for (int part : new int[] {minutes, seconds}) {
      String next = value(cells, part);
      if (!next.isEmpty()) {
        text = ZERO_FRACTION.matcher(text).replaceFirst("") + " " + next;
      } else if (part >= 0 && !ZERO_FRACTION.matcher(text).replaceFirst("").contains(".")) {
        throw new BadInput("table.part-missing");
      }
    }
    return text;
  }

  private static String value(IntFunction<String> cells, int column) {
    String cell = column < 0 ? "" : cells.apply(column);
    return TableSample.hasValue(cell) ? Words.fold(cell).replace(',', '.').replace('٫', '.') : "";
  }
}
