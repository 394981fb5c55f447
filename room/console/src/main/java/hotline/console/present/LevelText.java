package hotline.console.present;

import hotline.api.input.RoundedLevels;
import hotline.api.view.FlightViews;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Presents levels, such as {@code FL200}, and bands of them, such as {@code FL190–FL210}. */
public final class LevelText {
  private static final int FEET_PER_FLIGHT_LEVEL = 100;

  private LevelText() {}

  /** Renders {@link #text(FlightViews.Band)}. */
  public static Html of(FlightViews.Band band) {
    return Format.isolateValue(text(band));
  }

  /**
   * Formats a band. Pressure altitudes are rounded outward to flight levels, so that the text
   * contains the whole band. A floor below FL000, which the buffers give to a take-off or a
   * landing, becomes {@code GND}.
   */
  public static String text(FlightViews.Band band) {
    if (!band.atStandardPressure()) {
      String[] limits = band.text().split("–", 2);
      return range(limits[0], limits[limits.length - 1]);
    }
    String floor = band.floor() < 0 ? "GND" : pressureLevel(band.floor() / FEET_PER_FLIGHT_LEVEL);
    String ceiling =
        band.hasNoCeiling()
            ? "UNL"
            : pressureLevel(Math.max(0, Math.ceilDiv(band.highest(), FEET_PER_FLIGHT_LEVEL)));
    return range(floor, ceiling);
  }

  /** Formats a band for a card or the map, where a height above the ellipsoid is of no use. */
  public static String flyable(FlightViews.Band band) {
    return band.atStandardPressure() ? text(band) : RoundedLevels.anywhere(band);
  }

  /** Works like {@link #flyable(FlightViews.Band)}, but rounds less if the place is known. */
  public static String flyable(
      PageContext page, FlightViews.Band band, FlightViews.@Nullable Place place) {
    return (place == null || band.atStandardPressure())
        ? flyable(band)
        : page.api().fieldReader().roundLevelsAt(band, place);
  }

  /** Formats the pressure altitude of an aircraft as the nearest flight level. */
  public static String nearestLevel(double feet) {
    return pressureLevel(Math.round(feet / FEET_PER_FLIGHT_LEVEL));
  }

  /**
   * Formats planned pressure altitudes as a range of the nearest flight levels, or from {@code GND}
   * if it begins below FL000.
   */
  public static String nearestLevels(double lowestFeet, double highestFeet) {
    return range(
        Math.round(lowestFeet / FEET_PER_FLIGHT_LEVEL) < 0 ? "GND" : nearestLevel(lowestFeet),
        nearestLevel(Math.max(0, highestFeet)));
  }

  /** Joins two levels, or returns one of them if they are the same. */
  static String range(String lowest, String highest) {
    return lowest.equals(highest) ? lowest : lowest + "–" + highest;
  }

  private static String pressureLevel(long hundredsOfFeet) {
    return hundredsOfFeet < 0
        ? hundredsOfFeet * FEET_PER_FLIGHT_LEVEL + " ft (1013 hPa)"
        : String.format(Locale.ROOT, "FL%03d", hundredsOfFeet);
  }
}
