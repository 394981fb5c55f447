package hotline.console.map;

import hotline.api.view.FlightViews;
import hotline.console.page.Format;
import hotline.console.page.PageContext;
import hotline.console.page.Texts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Selects the heights and the instant that the map shows. A parameter that is not a small integer
 * is ignored, and one that is too large is clamped.
 *
 * @param lowFeet the lowest pressure altitude to show. A band in the other datum is never converted
 *     to a level, but is widened by {@link #DATUM_MARGIN_FEET} before it is compared.
 * @param timeStep 0 for any time; otherwise the instant {@code step - 1} times five minutes from
 *     now
 */
public record MapFilter(long lowFeet, long highFeet, int timeStep) {
  static final long DATUM_MARGIN_FEET = 3_000;
  private static final int FLIGHT_LEVEL_MAX = 600;
  private static final int TIME_STEPS_MAX = 145;
  private static final Duration TIME_STEP = Duration.ofMinutes(5);

  /** Reads the filter from the request. By default, everything is shown. */
  public static MapFilter read(PageContext page) {
    long low = readNumberParameter(page, "low", 0, FLIGHT_LEVEL_MAX);
    long high = readNumberParameter(page, "high", FLIGHT_LEVEL_MAX, FLIGHT_LEVEL_MAX);
    return new MapFilter(
        Math.min(low, high) * 100,
        Math.max(low, high) * 100,
        (int) readNumberParameter(page, "when", 0, TIME_STEPS_MAX));
  }

  private static long readNumberParameter(
      PageContext page, String name, long defaultValue, long max) {
    String typed = page.submittedValue(name).strip();
    return typed.matches("[0-9]{1,3}") ? Math.min(Long.parseLong(typed), max) : defaultValue;
  }

  /** Returns the selected instant, or empty if flights at any time are shown. */
  Optional<Instant> selectedInstant(Instant now) {
    return timeStep == 0
        ? Optional.empty()
        : Optional.of(now.plus(TIME_STEP.multipliedBy(timeStep - 1L)));
  }

  public boolean matches(FlightViews.Notice notice, Instant now) {
    return matches(notice.band(), notice.start(), notice.end(), now);
  }

  public boolean matches(FlightViews.Conflict conflict, Instant now) {
    return matches(conflict.overlapBand(), conflict.overlapStart(), conflict.overlapEnd(), now);
  }

  private boolean matches(FlightViews.Band band, Instant start, Instant end, Instant now) {
    boolean top = highFeet == FLIGHT_LEVEL_MAX * 100L;
    boolean height =
        (lowFeet == 0 || highestPressureAltitudeFt(band) >= lowFeet)
            && (top || lowestPressureAltitudeFt(band) <= highFeet);
    return height
        && selectedInstant(now).map(at -> !start.isAfter(at) && end.isAfter(at)).orElse(true);
  }

  /** Returns the lowest pressure altitude that the band may reach, in feet. */
  static long lowestPressureAltitudeFt(FlightViews.Band band) {
    return (long) Math.floor(band.toFeet(band.floor())) - marginFeet(band);
  }

  /** Returns the highest pressure altitude that the band may reach, in feet. */
  static long highestPressureAltitudeFt(FlightViews.Band band) {
    return (long) Math.ceil(band.toFeet(band.ceiling())) + marginFeet(band);
  }

  private static long marginFeet(FlightViews.Band band) {
    return band.atStandardPressure() ? 0 : DATUM_MARGIN_FEET;
  }

  /** A slider of the filter's form, with its value formatted for display. */
  public record Slider(String name, long value, int max, int step, String displayValue) {}

  public List<Slider> sliders(Instant now) {
    String time =
        selectedInstant(now)
            .map(at -> Format.timeToTheMinute(at, now))
            .orElse(Texts.plainText("script.map.any-time"));
    return List.of(
        levelSlider("low", lowFeet / 100),
        levelSlider("high", highFeet / 100),
        new Slider("when", timeStep, TIME_STEPS_MAX, 1, time));
  }

  private static Slider levelSlider(String name, long flightLevel) {
    String displayValue =
        flightLevel == FLIGHT_LEVEL_MAX
            ? Texts.plainText("script.map.any-level")
            : String.format(Locale.ROOT, "FL%03d", flightLevel);
    return new Slider(name, flightLevel, FLIGHT_LEVEL_MAX, 10, displayValue);
  }
}
