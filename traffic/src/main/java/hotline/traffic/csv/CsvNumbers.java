package hotline.traffic.csv;

import hotline.airspace.typed.TypedNumber;
import java.util.regex.Pattern;

/**
 * The numbers of one table. {@code 35.000} and {@code 35,000} have two meanings: they are read only
 * if the table's other numbers show that this mark is its decimal mark.
 */
final class CsvNumbers {
  private static final Pattern AMBIGUOUS = Pattern.compile("[-+−]?[1-9]\\d{0,2}[.,]\\d{3}");
  private static final Pattern DECIMAL = Pattern.compile("[-+−]?\\d*[.,]\\d+");

  /** This many digits are exact in a double, and so is ten to that power. */
  private static final int EXACT_DIGITS = 15;

  private final char separator;
  private boolean points;
  private boolean commas;

  CsvNumbers(char separator) {
    this.separator = separator;
  }

  static boolean isAmbiguous(String cell) {
    return AMBIGUOUS.matcher(cell).matches();
  }

  /** Notes the decimal mark of a cell, if it shows one. */
  void learn(String cell, boolean belowThousand) {
    if (DECIMAL.matcher(cell).matches() && (belowThousand || !isAmbiguous(cell))) {
      points |= cell.contains(".");
      commas |= cell.contains(",");
    }
  }

  /** The table's decimal mark; a blank, which no plain number has, if that is not known. */
  private char mark() {
    if (commas) {
      return points ? ' ' : ',';
    }
    return points || separator == ',' ? '.' : ' ';
  }

  /** Reads a cell that is not empty, or throws {@code BadInput}. */
  double read(String cell) {
    double quick = mark() == ' ' ? Double.NaN : plain(cell, mark());
    if (!Double.isNaN(quick)) {
      return quick;
    }
    String pointed = cell.replace(',', '.').replace('−', '-');
    if (CsvColumns.isNumber(pointed) && (!isAmbiguous(cell) || cell.indexOf(mark()) >= 0)) {
      return Double.parseDouble(pointed);
    }
    return TypedNumber.read(cell).doubleValue();
  }

  /** Nearly all cells are like {@code -12.5}, and a recording has 500 million. NaN for others. */
  private static double plain(String cell, char mark) {
    boolean negative = cell.charAt(0) == '-';
    long value = 0;
    long divisor = 0;
    int digits = 0;
    for (int i = negative ? 1 : 0; i < cell.length(); i++) {
      char each = cell.charAt(i);
      if (each >= '0' && each <= '9' && ++digits <= EXACT_DIGITS) {
        value = 10 * value + each - '0';
        divisor *= 10;
      } else if (each == mark && divisor == 0) {
        divisor = 1;
      } else {
        return Double.NaN;
      }
    }
    return digits == 0 ? Double.NaN : (double) (negative ? -value : value) / Math.max(1, divisor);
  }
}
