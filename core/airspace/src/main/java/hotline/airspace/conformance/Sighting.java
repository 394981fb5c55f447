package hotline.airspace.conformance;

import static hotline.airspace.Datum.TENTHS_OF_MM_PER_FOOT;

import hotline.airspace.Datum;
import hotline.airspace.Position;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * An observation of an aircraft at one instant.
 *
 * @param timeUs UTC, in microseconds since 1970
 * @param pressureFt the pressure altitude on 1013.25 hPa; null if unknown
 * @param geometricMm the height above the W84 ellipsoid; null if unknown
 * @param motion its velocity; null if unknown, in which case nothing is predicted
 */
public record Sighting(
    long timeUs,
    Position position,
    @Nullable Long pressureFt,
    @Nullable Long geometricMm,
    @Nullable Motion motion) {
  private static final long MICROS_PER_SECOND = 1_000_000;

  /** Treats a height outside its datum's range as unknown. */
  public Sighting {
    pressureFt = nullIfOutOfRange(Datum.STANDARD_PRESSURE, pressureFt);
    geometricMm = nullIfOutOfRange(Datum.W84, geometricMm);
  }

  private static @Nullable Long nullIfOutOfRange(Datum datum, @Nullable Long height) {
    return height == null || height < datum.least() || height > datum.most() ? null : height;
  }

  /**
   * The velocity of an aircraft.
   *
   * @param speedMmPerS the ground speed, not negative
   * @param trackMillidegrees the ground track, clockwise from true north
   * @param climbFpm the vertical rate in feet per minute, which applies to both heights
   */
  public record Motion(long speedMmPerS, long trackMillidegrees, long climbFpm) {
    /** The maximum ground speed, in mm/s (3 km/s). */
    public static final long SPEED_MAX = 3_000_000;

    /** The maximum rate of climb or descent, in ft/min. */
    public static final long CLIMB_MAX = 600_000;

    /** Rejects a speed or vertical rate that is out of range. */
    public Motion {
      if (speedMmPerS < 0 || speedMmPerS > SPEED_MAX || Math.abs(climbFpm) > CLIMB_MAX) {
        throw new IllegalArgumentException(
            "give 0 to %d mm/s and up to %d ft/min, not %d and %d"
                .formatted(SPEED_MAX, CLIMB_MAX, speedMmPerS, climbFpm));
      }
    }
  }

  /**
   * Returns the predicted sighting after the given number of seconds, assuming that the aircraft
   * follows a geodesic at a constant speed and rate of climb.
   */
  Sighting extrapolated(long seconds) {
    if (motion == null) {
      return this;
    }
    long feetTimes60 = motion.climbFpm() * seconds;
    return new Sighting(
        timeUs + seconds * MICROS_PER_SECOND,
        position.toward(motion.trackMillidegrees(), motion.speedMmPerS() * seconds),
        pressureFt == null ? null : pressureFt + feetTimes60 / 60,
        geometricMm == null ? null : geometricMm + feetTimes60 * TENTHS_OF_MM_PER_FOOT / 600,
        motion);
  }

  /** Returns the height in the given datum, if it is known. */
  OptionalLong height(Datum datum) {
    Long known =
        switch (datum) {
          case W84 -> geometricMm;
          case STANDARD_PRESSURE -> pressureFt;
        };
    return known == null ? OptionalLong.empty() : OptionalLong.of(known);
  }
}
