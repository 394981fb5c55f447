package hotline.traffic.csv;

import hotline.traffic.report.TargetReport;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads one row of a recording that has every column. */
public final class SingleRow {
  private static final String HEADER_ROW =
      "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,"
          + "vertical_rate_fpm,on_ground,squawk";

  private SingleRow() {}

  /** Returns the row's report, or an empty result if the row is rejected. */
  public static Optional<TargetReport> read(String row) {
    return read(row, _ -> {});
  }

  static Optional<TargetReport> read(String row, Consumer<RecordingReader.Problem> problems) {
    return Optional.ofNullable(
        new RecordingReader(List.of(HEADER_ROW, row).iterator(), problems).nextReport());
  }
}
