package hotline.node.service.common;

import hotline.airspace.typed.TypedHeight;
import hotline.api.view.ConformanceViews;
import hotline.api.view.FlightViews;
import hotline.line.disclosure.Telemetry;
import hotline.line.terms.Terms;
import hotline.node.message.PlaceText;
import hotline.text.Sentence;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Formats an aircraft's position and motion. */
public final class AircraftText {
  private AircraftText() {}

  /** Formats the position of another party's aircraft from its telemetry. */
  public static ConformanceViews.Seen toPositionView(Telemetry telemetry, Optional<Terms> terms) {
    FlightViews.Place place = PlaceText.describePosition(telemetry.position(), terms);
    return new ConformanceViews.Seen(
        toInstant(telemetry.atUs()),
        place,
        describeMotion(
            place.text(),
            telemetry.pressureFt().orElse(null),
            telemetry.trackMillidegrees().orElse(null),
            telemetry.speedMilliknots().orElse(null)));
  }

  /**
   * Formats a position, followed by whichever of these are known: height in feet, track in
   * thousandths of a degree, and speed in thousandths of a knot.
   */
  public static Sentence describeMotion(
      CharSequence place,
      @Nullable Integer pressureAltitudeFt,
      @Nullable Integer trackMillidegrees,
      @Nullable Integer speedMilliknots) {
    return Sentence.join(
        ", ",
        List.of(
            place,
            pressureAltitudeFt == null ? "" : formatLevel(pressureAltitudeFt),
            trackMillidegrees == null
                ? ""
                : Sentence.of(
                    "aircraft.track",
                    formatDirection(Math.floorMod((trackMillidegrees + 500) / 1_000 - 1, 360) + 1)),
            speedMilliknots == null ? "" : (speedMilliknots + 500) / 1_000 + " kt"));
  }

  /** Formats a direction as three digits. */
  public static String formatDirection(int directionDegrees) {
    return String.format(Locale.ROOT, "%03d", directionDegrees);
  }

  /** Formats a pressure altitude as a flight level, or in feet if it is negative. */
  public static String formatLevel(int pressureAltitudeFt) {
    int hundreds = Math.floorDiv(pressureAltitudeFt + 50, 100);
    return hundreds < 0 ? pressureAltitudeFt + " ft STD" : TypedHeight.flightLevel(hundreds);
  }

  /** Converts a time in microseconds since 1970 UTC to an instant, truncated to milliseconds. */
  public static Instant toInstant(long epochMicros) {
    return Instant.EPOCH.plus(epochMicros, ChronoUnit.MICROS).truncatedTo(ChronoUnit.MILLIS);
  }
}
