package hotline.traffic.modes;

import hotline.traffic.report.Place;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the positions of one aircraft from compact position reports (CPR, DO-260B appendix
 * A.1.7).
 *
 * <p>An even and an odd report at most ten seconds apart give a globally unambiguous position.
 * After that, each report is decoded locally, relative to the last position. If the result is
 * farther away than the aircraft could have flown, it is discarded and decoding starts again.
 * Surface reports can be decoded only locally.
 *
 * <p>The resolution is 5.1 m in the air and 1.25 m on the ground. Rounding errors are nine orders
 * of magnitude smaller. This class is not thread-safe.
 */
public final class CompactPosition {
  private static final int BINS_PER_ZONE = 1 << 17;
  private static final int LATITUDE_ZONES_PER_QUADRANT = 15;
  static final long EVEN_ODD_PAIR_MAX_GAP_US = 10_000_000;
  static final long REFERENCE_AGE_MAX_US = 180_000_000;

  private static final double MAX_SPEED_MPS = 1_000;
  private static final double POSITION_TOLERANCE_M = 1_000;
  private static final double METRES_PER_DEGREE = 111_195;

  /**
   * The encoded position in one message.
   *
   * @param odd whether it uses the odd grid
   * @param lat the latitude, in 17 bits
   * @param lng the longitude, in 17 bits
   */
  public record Half(boolean odd, int lat, int lng) {}

  private record ReceivedCprReport(Half half, long timeUs, boolean surface) {}

  private @Nullable ReceivedCprReport latestEvenReport;
  private @Nullable ReceivedCprReport latestOddReport;
  private double lastLatDegrees = Double.NaN;
  private double lastLngDegrees = Double.NaN;
  private long lastPositionTimeUs;

  /** Decodes an airborne position, or returns null if it cannot be determined yet. */
  public @Nullable Place airborne(Half half, long timeUs) {
    return decodePosition(half, timeUs, false);
  }

  /** Decodes a surface position, or returns null if it cannot be determined yet. */
  public @Nullable Place surface(Half half, long timeUs) {
    return decodePosition(half, timeUs, true);
  }

  private @Nullable Place decodePosition(Half half, long timeUs, boolean surface) {
    ReceivedCprReport seen = new ReceivedCprReport(half, timeUs, surface);
    if (half.odd()) {
      latestOddReport = seen;
    } else {
      latestEvenReport = seen;
    }
    double[] found = null;
    if (!Double.isNaN(lastLatDegrees)
        && Math.abs(timeUs - lastPositionTimeUs) <= REFERENCE_AGE_MAX_US) {
      found = decodeLocally(half, lastLatDegrees, lastLngDegrees, surface ? 90 : 360);
      double[] last = {lastLatDegrees, lastLngDegrees};
      if (!isReachable(last, found, timeUs - lastPositionTimeUs)) {
        discardReferencePosition(half.odd());
        found = null;
      }
    }
    if (found == null && !surface) {
      found = decodeGlobally(half.odd());
    }
    if (found == null || !(Math.abs(found[0]) <= 90)) {
      return null;
    }
    lastLatDegrees = found[0];
    lastLngDegrees = found[1];
    lastPositionTimeUs = timeUs;
    return new Place(Math.round(found[0] * 1e9), Math.round(found[1] * 1e9));
  }

  static boolean isReachable(double[] from, double[] to, long elapsedUs) {
    return distanceM(from, to) <= POSITION_TOLERANCE_M + MAX_SPEED_MPS * Math.abs(elapsedUs) / 1e6;
  }

  /** Returns the distance between two nearby positions, each given as latitude and longitude. */
  static double distanceM(double[] from, double[] to) {
    double north = to[0] - from[0];
    double east = normaliseLongitude(to[1] - from[1]) * Math.cos(Math.toRadians(to[0]));
    return METRES_PER_DEGREE * Math.sqrt(north * north + east * east);
  }

  /** Discards the last position and the older report, retaining only the one just received. */
  private void discardReferencePosition(boolean keepOdd) {
    lastLatDegrees = Double.NaN;
    if (keepOdd) {
      latestEvenReport = null;
    } else {
      latestOddReport = null;
    }
  }

  /** Decodes a position locally, relative to a reference that is within half a zone of it. */
  static double[] decodeLocally(Half half, double lat, double lng, double span) {
    double zoneLat = span / (4 * LATITUDE_ZONES_PER_QUADRANT - (half.odd() ? 1 : 0));
    double partLat = (double) half.lat() / BINS_PER_ZONE;
    double j = Math.floor(lat / zoneLat) + Math.floor(0.5 + fractionOfZone(lat, zoneLat) - partLat);
    double newLat = zoneLat * (j + partLat);
    double zoneLng = span / Math.max(1, longitudeZoneCount(newLat) - (half.odd() ? 1 : 0));
    double partLng = (double) half.lng() / BINS_PER_ZONE;
    double m = Math.floor(lng / zoneLng) + Math.floor(0.5 + fractionOfZone(lng, zoneLng) - partLng);
    return new double[] {newLat, normaliseLongitude(zoneLng * (m + partLng))};
  }

  private static double fractionOfZone(double value, double zone) {
    return value / zone - Math.floor(value / zone);
  }

  /**
   * Decodes the newer of an even and an odd airborne report globally, or returns null if that is
   * not possible.
   */
  private double @Nullable [] decodeGlobally(boolean newerIsOdd) {
    ReceivedCprReport one = latestEvenReport;
    ReceivedCprReport other = latestOddReport;
    if (one == null
        || other == null
        || one.surface()
        || other.surface()
        || Math.abs(one.timeUs() - other.timeUs()) > EVEN_ODD_PAIR_MAX_GAP_US) {
      return null;
    }
    return newerIsOdd
        ? decodeGlobally(one.half(), other.half())
        : decodeGlobally(other.half(), one.half());
  }

  /**
   * Decodes the newer of two reports of different parity, or returns null if their zones differ.
   */
  static double @Nullable [] decodeGlobally(Half older, Half newer) {
    boolean newerIsOdd = newer.odd();
    Half even = newerIsOdd ? older : newer;
    Half odd = newerIsOdd ? newer : older;
    double evenLat = (double) even.lat() / BINS_PER_ZONE;
    double oddLat = (double) odd.lat() / BINS_PER_ZONE;
    double j = Math.floor(59 * evenLat - 60 * oddLat + 0.5);
    double latOfEven = toSignedLatitude(360.0 / 60 * (Math.floorMod((long) j, 60L) + evenLat));
    double latOfOdd = toSignedLatitude(360.0 / 59 * (Math.floorMod((long) j, 59L) + oddLat));
    int longitudeZoneCount = longitudeZoneCount(latOfEven);
    if (longitudeZoneCount != longitudeZoneCount(latOfOdd)) {
      return null;
    }
    double evenLng = (double) even.lng() / BINS_PER_ZONE;
    double oddLng = (double) odd.lng() / BINS_PER_ZONE;
    double m = Math.floor(evenLng * (longitudeZoneCount - 1) - oddLng * longitudeZoneCount + 0.5);
    int count = Math.max(1, longitudeZoneCount - (newerIsOdd ? 1 : 0));
    double lng =
        360.0 / count * (Math.floorMod((long) m, (long) count) + (newerIsOdd ? oddLng : evenLng));
    return new double[] {newerIsOdd ? latOfOdd : latOfEven, normaliseLongitude(lng)};
  }

  private static double toSignedLatitude(double lat) {
    return lat >= 270 ? lat - 360 : lat;
  }

  private static double normaliseLongitude(double lng) {
    return lng - 360 * Math.floor((lng + 180) / 360);
  }

  /** Returns NL, the number of longitude zones of the even grid at the given latitude. */
  static int longitudeZoneCount(double lat) {
    double absLat = Math.abs(lat);
    if (absLat >= 87) {
      return absLat > 87 ? 1 : 2;
    }
    if (absLat == 0) {
      return 59;
    }
    double cos = Math.cos(Math.toRadians(absLat));
    double cosZoneWidth =
        1 - (1 - Math.cos(Math.PI / (2 * LATITUDE_ZONES_PER_QUADRANT))) / (cos * cos);
    return (int) Math.floor(2 * Math.PI / Math.acos(cosZoneWidth));
  }
}
