package hotline.node.service.common;

import hotline.airspace.typed.TypedHeight;
import hotline.line.disclosure.Telemetry;
import hotline.line.terms.Terms;
import hotline.node.api.ConformanceViews;
import hotline.node.api.Views;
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

  /** An aircraft of another party as that party's node tells of it. */
  public static ConformanceViews.Seen seen(Telemetry where, Optional<Terms> terms) {
    Views.Place place = PlaceText.place(where.position(), terms);
    return new ConformanceViews.Seen(
        instant(where.atUs()),
        place,
        moving(
            place.text(),
            where.pressureFt().orElse(null),
            where.trackMillidegrees().orElse(null),
            where.speedMilliknots().orElse(null)));
  }

  /**
   * A place, then height in feet, direction in 1/1000 of a degree and speed in 1/1000 kt, as known.
   */
  public static Sentence moving(
      CharSequence place,
      @Nullable Integer feet,
      @Nullable Integer direction,
      @Nullable Integer milliknots) {
    return Sentence.join(
        ", ",
        List.of(
            place,
            feet == null ? "" : level(feet),
            direction == null
                ? ""
                : Sentence.of(
                    "aircraft.track",
                    degrees(Math.floorMod((direction + 500) / 1_000 - 1, 360) + 1)),
            milliknots == null ? "" : (milliknots + 500) / 1_000 + " kt"));
  }

  /** Three digits. */
  public static String degrees(int degrees) {
    return String.format(Locale.ROOT, "%03d", degrees);
  }

  /** A pressure height as people say it. */
  public static String level(int feet) {
    int hundreds = Math.floorDiv(feet + 50, 100);
    return hundreds < 0 ? feet + " ft STD" : TypedHeight.flightLevel(hundreds);
  }

  /** The instant of µs since 1970 UTC. */
  public static Instant instant(long us) {
    return Instant.EPOCH.plus(us, ChronoUnit.MICROS).truncatedTo(ChronoUnit.MILLIS);
  }
}
