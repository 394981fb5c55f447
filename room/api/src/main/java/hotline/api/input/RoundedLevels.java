package hotline.api.input;

import hotline.airspace.Datum;
import hotline.airspace.typed.EarthSurface.SeaLevel;
import hotline.airspace.typed.TypedHeight;
import hotline.api.view.FlightViews;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Formats a band as GND, flight levels or feet above sea level, rounded outward to hundreds of
 * feet.
 */
public final class RoundedLevels {
  /** The range of sea level on the whole Earth, for a band whose place is not known. */
  public static final SeaLevel ANY_SEA_LEVEL = new SeaLevel(-110_000, 90_000);

  private static final long HUNDRED_FEET_MM = 30_480;

  private RoundedLevels() {}

  /** Formats a band. The sea level is needed only for heights above the ellipsoid. */
  public static String of(Datum datum, long floor, long ceiling, Supplier<SeaLevel> seaLevel) {
    boolean isPressure = datum.isInFeet();
    SeaLevel sea = isPressure ? new SeaLevel(0, 0) : seaLevel.get();
    long step = isPressure ? 100 : HUNDRED_FEET_MM;
    long low = Math.floorDiv(floor - sea.highestMm(), step);
    long high = Math.max(1, Math.ceilDiv(ceiling - sea.lowestMm(), step));
    LongFunction<String> format =
        hundreds -> isPressure ? TypedHeight.flightLevel(hundreds) : 100 * hundreds + " ft AMSL";
    return (low <= 0 ? "GND" : format.apply(low))
        + "–"
        + (ceiling == datum.most() ? "UNL" : format.apply(high));
  }

  /** Formats a band so that the text contains it at every place. */
  public static String anywhere(FlightViews.Band band) {
    return of(band.datum(), band.floor(), band.ceiling(), () -> ANY_SEA_LEVEL);
  }
}
