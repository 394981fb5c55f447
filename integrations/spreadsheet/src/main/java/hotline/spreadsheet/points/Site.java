package hotline.spreadsheet.points;

import hotline.api.query.PointApi;
import hotline.text.Words;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a file says about the ground at a point.
 *
 * @param airfield whether the point is an airfield, or null if the file does not say so
 * @param elevationFt the elevation above sea level, or null if none can be read
 */
public record Site(@Nullable Boolean airfield, @Nullable Integer elevationFt) {
  static final String FEET = "ft|feet|f|фут(?:ы|ов|ах)?|fit|قدم";
  static final String METRES = "m|met(?:re|er)s?|м|метр(?:ы|ов|ах)?|م|متر";

  private static final Pattern ELEVATION =
      Pattern.compile(
          "(?:(?<grouped>\\d\\d?[ ,]\\d{3})|(?<plain>[-+]?\\d{1,5}(?:[.,]\\d+)?)) ?(?:(?<feet>'|"
              + FEET
              + ")|(?<metres>"
              + METRES
              + "))?(?: a?msl)?");

  /** Reads an elevation with its unit. Returns null if the text is none, or is out of range. */
  public static @Nullable Integer elevationFtOf(String text) {
    return elevationFtOf(text, "");
  }

  /** Reads an elevation, which has the given unit unless it states one. A unit is never guessed. */
  static @Nullable Integer elevationFtOf(String text, String unit) {
    Matcher form = ELEVATION.matcher(Words.fold(text));
    if (!form.matches()) {
      return null;
    }
    if (form.group("feet") == null && form.group("metres") == null) {
      return unit.isEmpty() ? null : elevationFtOf(numberIn(form) + unit);
    }
    boolean isInFeet = form.group("feet") != null;
    String number = numberIn(form);
    if (form.group("grouped") == null) {
      double value = Double.parseDouble(number.replace(',', '.'));
      return isInFeet ? inRange(value) : elevationFtOfMetres(value);
    }
    double value = Double.parseDouble(number.replaceAll("[ ,]", ""));
    // In "2,345 m", the comma can also be a decimal mark.
    return isInFeet ? inRange(value) : number.contains(",") ? null : elevationFtOfMetres(value);
  }

  private static String numberIn(Matcher form) {
    return form.group(form.group("grouped") == null ? "plain" : "grouped");
  }

  /** Converts an elevation, or returns null if it is missing or out of range. */
  public static @Nullable Integer elevationFtOfMetres(@Nullable Double metres) {
    return metres == null ? null : inRange(metres / 0.3048);
  }

  private static @Nullable Integer inRange(double feet) {
    return feet >= PointApi.ELEVATION_MIN_FT && feet <= PointApi.ELEVATION_MAX_FT
        ? Integer.valueOf((int) Math.round(feet))
        : null;
  }
}
