package hotline.demo.chapter;

import hotline.record.merkle.Merkle;
import hotline.traffic.RecordedTrack;
import hotline.traffic.TrackPoint;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Formats a flight's track as the CSV file that a party retains outside the record. */
final class TrackFile {
  private static final String CSV_HEADER = "time,lat,lng,height_ft_std,callsign\n";
  private static final int DEGREE_DECIMAL_PLACES = 9;

  private TrackFile() {}

  static byte[] toCsv(RecordedTrack track) {
    StringBuilder csv = new StringBuilder(CSV_HEADER);
    for (TrackPoint point : track.points()) {
      csv.append(Instant.EPOCH.plus(point.timeUs(), ChronoUnit.MICROS))
          .append(',')
          .append(formatDegrees(point.latNanodegrees()))
          .append(',')
          .append(formatDegrees(point.lngNanodegrees()))
          .append(',')
          .append(point.heightFt())
          .append(',')
          .append(track.callsign())
          .append('\n');
    }
    return csv.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static String formatDegrees(long nanodegrees) {
    return BigDecimal.valueOf(nanodegrees, DEGREE_DECIMAL_PLACES).toPlainString();
  }

  /** Returns the digest with which such a file is sealed. */
  static String sha256Hex(byte[] bytes) {
    return Merkle.plain(bytes).hex();
  }

  /**
   * Returns the offset of the first digit in the second half of the file. Flipping its lowest bit
   * gives another digit.
   */
  static int digitOffset(byte[] csv) {
    int at = csv.length / 2;
    while (csv[at] < '0' || csv[at] > '9') {
      at++;
    }
    return at;
  }
}
