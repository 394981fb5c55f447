package hotline.traffic.csv;

import hotline.airspace.typed.TypedNumber;
import java.util.regex.Pattern;

/**
 * Parses the numbers of one table. {@code 35.000} and {@code 35,000} are ambiguous, and are
 * accepted only if that mark is known to be the table's decimal mark.
 */
final class CsvNumberParser {
  private static final Pattern AMBIGUOUS_NUMBER_PATTERN =
      Pattern.compile("[-+−]?[1-9]\\d{0,2}[.,]\\d{3}");
  private static final Pattern DECIMAL_NUMBER_PATTERN = Pattern.compile("[-+−]?\\d*[.,]\\d+");

  /**
   * The maximum number of decimal digits that a double represents exactly. Ten to this power is
   * also exact.
   */
  private static final int EXACT_DIGITS_MAX = 15;

  private final char separator;
  private boolean hasSeenDecimalPoint;
  private boolean hasSeenDecimalComma;

  CsvNumberParser(char separator) {
    this.separator = separator;
  }

  static boolean isAmbiguous(String cell) {
    return AMBIGUOUS_NUMBER_PATTERN.matcher(cell).matches();
  }

  /** Records the decimal mark that a cell uses, if it is unambiguous. */
  void observeDecimalMark(String cell, boolean belowThousand) {
    if (DECIMAL_NUMBER_PATTERN.matcher(cell).matches() && (belowThousand || !isAmbiguous(cell))) {
      hasSeenDecimalPoint |= cell.contains(".");
      hasSeenDecimalComma |= cell.contains(",");
    }
  }

  /** Returns the table's decimal mark, or a space if it is unknown. */
  private char decimalMark() {
    if (hasSeenDecimalComma) {
      return hasSeenDecimalPoint ? ' ' : ',';
    }
    return hasSeenDecimalPoint || separator == ',' ? '.' : ' ';
  }

  /** Parses a non-empty cell, or throws {@code BadInput}. */
  double parse(String cell) {
    double fastResult = decimalMark() == ' ' ? Double.NaN : parsePlain(cell, decimalMark());
    if (!Double.isNaN(fastResult)) {
      return fastResult;
    }
    String normalised = cell.replace(',', '.').replace('−', '-');
    if (CsvColumns.isNumber(normalised)
        && (!isAmbiguous(cell) || cell.indexOf(decimalMark()) >= 0)) {
      return Double.parseDouble(normalised);
    }
    return TypedNumber.read(cell).doubleValue();
  }

  /**
   * The fast path for cells such as {@code -12.5}, of which a recording can have 500 million.
   * Returns NaN for any other form.
   */
  private static double parsePlain(String cell, char decimalMark) {
    boolean negative = cell.charAt(0) == '-';
    long value = 0;
    long divisor = 0;
    int digits = 0;
    for (int i = negative ? 1 : 0; i < cell.length(); i++) {
      char each = cell.charAt(i);
      if (each >= '0' && each <= '9' && ++digits <= EXACT_DIGITS_MAX) {
        value = 10 * value + each - '0';
        divisor *= 10;
      } else if (each == decimalMark && divisor == 0) {
        divisor = 1;
      } else {
        return Double.NaN;
      }
    }
    return digits == 0 ? Double.NaN : (double) (negative ? -value : value) / Math.max(1, divisor);
  }
}
