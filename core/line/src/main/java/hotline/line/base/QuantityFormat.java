package hotline.line.base;

import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedNumber;
import hotline.text.Sentence;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Formats the distances, durations, positions and heights in the terms exactly, without rounding.
 */
public final class QuantityFormat {
  private static final long SECOND_US = 1_000_000;
  private static final long MINUTE_US = 60 * SECOND_US;
  private static final long HOUR_US = 60 * MINUTE_US;
  private static final long DAY_US = 24 * HOUR_US;

  /** The number of decimal places that represent a nanodegree exactly. */
  private static final int NANODEGREE_DECIMAL_PLACES = 9;

  private QuantityFormat() {}

  /**
   * Formats a distance so that it parses back to the same value, such as {@code 5 NM} or {@code 9.3
   * km}.
   */
  public static String formatDistance(long mm) {
    return TypedDistance.writeExactly(mm);
  }

  /**
   * Formats a duration in the largest unit that divides it evenly, such as {@code 3 days}, {@code
   * 24 h} or {@code 1.5 s}.
   */
  public static String formatDuration(long durationUs) {
    if (durationUs > DAY_US && durationUs % DAY_US == 0) {
      return durationUs / DAY_US + " days";
    }
    if (durationUs > 0 && durationUs % HOUR_US == 0) {
      return durationUs / HOUR_US + " h";
    }
    if (durationUs > 0 && durationUs % MINUTE_US == 0) {
      return durationUs / MINUTE_US + " min";
    }
    return formatUnambiguousDecimal(durationUs, SECOND_US) + " s";
  }

  /** Formats a position exactly and without trailing zeros, such as {@code 47.5 N 8.3333 E}. */
  public static String formatPosition(Position point) {
    return formatDegrees(point.latNanodegrees(), " N ", " S ")
        + formatDegrees(point.lngNanodegrees(), " E", " W");
  }

  private static String formatDegrees(
      long nanodegrees, String positiveSuffix, String negativeSuffix) {
    BigDecimal degrees =
        BigDecimal.valueOf(Math.abs(nanodegrees), NANODEGREE_DECIMAL_PLACES).stripTrailingZeros();
    return degrees.toPlainString() + (nanodegrees < 0 ? negativeSuffix : positiveSuffix);
  }

  /**
   * Formats positions separated by semicolons, such as {@code 47.5 N 8 E; 47.5 N 9 E; 46 N 9 E}.
   */
  public static String formatPositions(List<Position> points) {
    return points.stream().map(QuantityFormat::formatPosition).collect(Collectors.joining("; "));
  }

  /**
   * Formats a height band in its own datum, such as {@code 10000 to 20000 ft STD} or {@code 300 to
   * 600 m W84}.
   */
  public static Sentence formatHeights(HeightBand band) {
    long unit = band.datum().isInFeet() ? 1 : 1_000;
    return Sentence.of(
        "clause.heights",
        formatDecimal(band.floor(), unit),
        formatDecimal(band.ceiling(), unit) + " " + band.datum().shownUnit());
  }

  public static String formatDecimal(long value, long unitSize) {
    return BigDecimal.valueOf(value)
        .divide(BigDecimal.valueOf(unitSize), NANODEGREE_DECIMAL_PLACES, RoundingMode.HALF_EVEN)
        .stripTrailingZeros()
        .toPlainString();
  }

  /**
   * Formats {@code value / unitSize} as a decimal number whose point cannot be mistaken for a
   * thousands separator. For example, 1.234 is written as {@code 1.2340}.
   */
  private static String formatUnambiguousDecimal(long value, long unitSize) {
    return TypedNumber.write(new BigDecimal(formatDecimal(value, unitSize)));
  }
}
