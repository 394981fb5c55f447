package hotline.connectors.picture;

import hotline.airspace.Datum;
import hotline.airspace.typed.TypedHeight;
import hotline.api.view.LineMode;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/**
 * Formats the values that all map exports (KML, GeoJSON and TAK) have in common. Exports are always
 * in English.
 */
public final class ExportText {
  private static final DateTimeFormatter TIME_OF_DAY_FORMAT =
      DateTimeFormatter.ofPattern("HH:mm'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private ExportText() {}

  /**
   * Prefixes a text with {@code EXERCISE} or {@code TEST}, if that is the given operating mode. In
   * live mode, returns the text unchanged.
   */
  public static String withModePrefix(LineMode mode, String text) {
    return mode == LineMode.LIVE ? text : mode.name() + " " + text;
  }

  /** Formats a time of day, such as {@code 10:05Z}. */
  public static String formatTimeOfDay(Instant instant) {
    return TIME_OF_DAY_FORMAT.format(instant);
  }

  /** Formats an instant to the second, such as {@code 2027-03-04T10:05:00Z}. */
  public static String formatInstant(Instant instant) {
    return instant.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /** Formats degrees with up to nine decimals, and never with an exponent. */
  public static String formatDegrees(double value) {
    return BigDecimal.valueOf(Math.round(value * 1e9), 9).stripTrailingZeros().toPlainString();
  }

  /** Formats a height so that importing the exported file yields exactly the same value. */
  static String formatHeight(Datum datum, long value) {
    return datum == Datum.STANDARD_PRESSURE && value >= 0 && value % 100 == 0
        ? TypedHeight.flightLevel(value / 100)
        : TypedHeight.write(datum, value);
  }

  /**
   * Replaces control characters, and those that XML cannot represent, with spaces. Characters that
   * override the direction of writing are replaced too, because they could disguise a label.
   */
  public static String sanitise(String text) {
    StringBuilder result = new StringBuilder(text.length());
    text.codePoints().forEach(c -> result.appendCodePoint(isPrintable(c) ? c : ' '));
    return result.toString();
  }

  private static boolean isPrintable(int c) {
    return !Character.isISOControl(c)
        && Character.getType(c) != Character.SURROGATE
        && c != 0xfffe
        && c != 0xffff
        && !(c >= 0x202a && c <= 0x202e)
        && !(c >= 0x2066 && c <= 0x2069);
  }
}
