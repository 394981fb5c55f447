package hotline.demo.stage;

import hotline.traffic.RecordedTrack;
import hotline.traffic.TrackPoint;
import hotline.traffic.report.AircraftLimits;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;

/**
 * Renders recorded tracks as the SBS output of an ADS-B receiver. The recorded rows are 10 s apart.
 * Positions and heights are interpolated linearly, and speed, track and rate of climb are derived
 * from positions 10 s apart.
 */
final class SbsText {
  private static final long ROW_INTERVAL_US = 10_000_000;
  private static final double METRES_PER_DEGREE = 111_132;
  private static final DateTimeFormatter SBS_TIME_FORMAT =
      DateTimeFormatter.ofPattern("yyyy/MM/dd,HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  private SbsText() {}

  /**
   * Appends the report of a track's position at {@code atUs}, with {@code now} as its timestamp.
   * Appends nothing if the aircraft is not flying at that time.
   */
  static void appendReport(
      RecordedTrack track, int address, long atUs, Instant now, StringBuilder into) {
    Optional<TrackPoint> at = track.at(atUs);
    if (at.isEmpty() || track.endUs() - track.startUs() < ROW_INTERVAL_US) {
      return;
    }
    long from =
        Math.clamp(atUs - ROW_INTERVAL_US / 2, track.startUs(), track.endUs() - ROW_INTERVAL_US);
    TrackPoint before = track.at(from).orElseThrow();
    TrackPoint after = track.at(from + ROW_INTERVAL_US).orElseThrow();
    double seconds = ROW_INTERVAL_US / 1e6;
    double north =
        (after.latNanodegrees() - before.latNanodegrees()) * 1e-9 * METRES_PER_DEGREE / seconds;
    double east =
        (after.lngNanodegrees() - before.lngNanodegrees())
            * 1e-9
            * METRES_PER_DEGREE
            * Math.cos(Math.toRadians(before.latNanodegrees() * 1e-9))
            / seconds;
    double climb = (after.heightFt() - before.heightFt()) * 60 / seconds;
    String time = SBS_TIME_FORMAT.format(now);
    into.append(
        String.format(
            Locale.ROOT,
            "MSG,3,1,1,%06X,1,%s,%s,%s,%d,%.1f,%.1f,%.6f,%.6f,%.0f,,0,0,0,0\r\n",
            address,
            time,
            time,
            track.callsign(),
            at.get().heightFt(),
            Math.hypot(north, east) * AircraftLimits.KNOTS_PER_MPS,
            (Math.toDegrees(Math.atan2(east, north)) + 360) % 360,
            at.get().latNanodegrees() * 1e-9,
            at.get().lngNanodegrees() * 1e-9,
            climb));
  }
}
