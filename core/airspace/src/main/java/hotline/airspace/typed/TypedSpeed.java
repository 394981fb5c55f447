package hotline.airspace.typed;

import hotline.text.BadInput;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads ground speeds: {@code 250 kt}, {@code 460 km/h}, {@code 20 m/s}, and the flight plan forms
 * {@code N0250} and {@code K0460}. A Mach number is refused, because the speed that it means
 * depends on the temperature.
 */
public final class TypedSpeed {
  private static final double SPEED_MIN_KNOTS = 5;
  private static final double SPEED_MAX_KNOTS = 2_000;
  private static final double METRES_PER_NM = 1_852;
  private static final Pattern SPEED_PATTERN =
      Pattern.compile("(" + TypedNumber.NUMBER_REGEX + ") ?([\\p{L}/]+)\\.?");

  private TypedSpeed() {}

  /**
   * Returns the speed in knots.
   *
   * @throws BadInput if the text is not a speed, or the speed is outside 5 to 2,000 kt
   */
  public static double parseKnots(String text) {
    String plain =
        TextNormaliser.normaliseValue(text)
            .replaceFirst("^N(\\d{4})$", "$1 KT")
            .replaceFirst("^K(\\d{4})$", "$1 KM/H");
    Matcher form = SPEED_PATTERN.matcher(plain);
    if (!form.matches()) {
      throw new BadInput("input.speed");
    }
    double knotsPerUnit =
        switch (form.group(2)) {
          case "KT", "KTS", "KN", "KNOT", "KNOTS", "УЗ", "عقدة" -> 1;
          case "KM/H", "KMH", "KPH", "KM/SA", "КМ/Ч", "كم/س" -> 1_000 / METRES_PER_NM;
          case "M/S", "М/С" -> 3_600 / METRES_PER_NM;
          default -> throw new BadInput("input.speed");
        };
    double knots = TypedNumber.read(form.group(1)).doubleValue() * knotsPerUnit;
    if (!isPlausible(knots)) {
      throw new BadInput("input.impossible.speed", text.strip());
    }
    return knots;
  }

  static boolean isPlausible(double knots) {
    return knots >= SPEED_MIN_KNOTS && knots <= SPEED_MAX_KNOTS;
  }
}
