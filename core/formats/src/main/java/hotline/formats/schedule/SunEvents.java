package hotline.formats.schedule;

import hotline.airspace.Position;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.shredzone.commons.suncalc.SunPosition;
import org.shredzone.commons.suncalc.SunTimes;

/**
 * Computes the earliest and latest times of sunrise or sunset within an area. During polar day,
 * both events are placed at solar midnight; during polar night, both are placed at solar noon.
 */
final class SunEvents {
  private static final long MINUTES_PER_HALF_DAY = 720;

  /**
   * The altitudes of the sun's centre at which sunrise and sunset are computed. They lie on either
   * side of the standard -0.83°, because atmospheric refraction varies.
   */
  private static final double[] SUN_ALTITUDES_AT_HORIZON_DEGREES = {-1.1, -0.5};

  private SunEvents() {}

  /** Returns the range of sunrise or sunset times on a local date, in minutes since the epoch. */
  static LongSummaryStatistics epochMinuteRange(
      boolean isSunrise, long epochDay, List<Position> boundingBoxCorners) {
    var times = new LongSummaryStatistics();
    double firstLng = boundingBoxCorners.getFirst().lngNanodegrees() / 1e9;
    for (Position corner : boundingBoxCorners) {
      double lat = corner.latNanodegrees() / 1e9;
      double lng = corner.lngNanodegrees() / 1e9;
      // Unwrap the longitude, so that all points of an area that crosses the antimeridian use the
      // same local date.
      double unwrappedLng = firstLng + Math.IEEEremainder(lng - firstLng, 360);
      long midnight = epochDay * 2 * MINUTES_PER_HALF_DAY - Math.round(4 * unwrappedLng);
      ZonedDateTime transit = sunTimesStartingAt(midnight, lat, lng).execute().getNoon();
      long noon = transit == null ? midnight + MINUTES_PER_HALF_DAY : transit.toEpochSecond() / 60;
      for (double altitude : SUN_ALTITUDES_AT_HORIZON_DEGREES) {
        SunTimes halfDayEvents =
            sunTimesStartingAt(isSunrise ? noon - MINUTES_PER_HALF_DAY : noon, lat, lng)
                .twilight(altitude)
                .limit(Duration.ofMinutes(MINUTES_PER_HALF_DAY))
                .execute();
        ZonedDateTime event = isSunrise ? halfDayEvents.getRise() : halfDayEvents.getSet();
        long solarMidnight = noon + (isSunrise ? -MINUTES_PER_HALF_DAY : MINUTES_PER_HALF_DAY);
        boolean upAtNoon =
            event == null
                && SunPosition.compute()
                        .on(Instant.ofEpochSecond(60 * noon))
                        .at(lat, lng)
                        .execute()
                        .getTrueAltitude()
                    > altitude;
        times.accept(event != null ? event.toEpochSecond() / 60 : upAtNoon ? solarMidnight : noon);
      }
    }
    return times;
  }

  private static SunTimes.Parameters sunTimesStartingAt(long epochMinute, double lat, double lng) {
    return SunTimes.compute().utc().on(Instant.ofEpochSecond(60 * epochMinute)).at(lat, lng);
  }
}
