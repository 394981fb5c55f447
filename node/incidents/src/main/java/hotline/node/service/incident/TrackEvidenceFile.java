package hotline.node.service.incident;

import hotline.api.view.traffic.TrafficViews;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects recorded aircraft positions into a CSV file that can be sealed as evidence. The first
 * columns are those from which a bundle of version 1 draws a track. An instance is used by one
 * thread.
 */
final class TrackEvidenceFile {
  private static final String HEADER =
      "time,lat,lng,pressure_ft,geometric_ft,ground_speed_kt,track_deg,vertical_rate_fpm,"
          + "aircraft,callsign\n";

  /** The row limit, which keeps a file below 20 MB. Later positions are dropped. */
  private static final int ROWS_MAX = 150_000;

  /** One position of one aircraft. */
  record Row(Instant at, long latNanodegrees, long lngNanodegrees, TrafficViews.Track track) {}

  private final List<Row> rows = new ArrayList<>();
  private final Map<String, Row> lastRowByAircraft = new HashMap<>();

  /**
   * Adds an aircraft's position from a snapshot, unless it has none or has not moved since the
   * previous snapshot.
   */
  void add(Instant snapshotTime, TrafficViews.Track track) {
    Long lat = track.latNanodegrees();
    Long lng = track.lngNanodegrees();
    if (lat == null || lng == null || rows.size() >= ROWS_MAX) {
      return;
    }
    Row last = lastRowByAircraft.get(track.id());
    if (last == null || last.latNanodegrees() != lat || last.lngNanodegrees() != lng) {
      Instant at = snapshotTime.minusMillis(Objects.requireNonNullElse(track.placeAgeMs(), 0L));
      Row row = new Row(at.truncatedTo(ChronoUnit.MILLIS), lat, lng, track);
      rows.add(row);
      lastRowByAircraft.put(track.id(), row);
    }
  }

  boolean isEmpty() {
    return rows.isEmpty();
  }

  /** Returns whether the file has enough positions to be drawn. */
  boolean hasLine() {
    return rows.size() > 1;
  }

  /** Returns the position whose time is nearest to an instant. */
  Optional<Row> rowNearest(Instant instant) {
    return rows.stream()
        .min(Comparator.comparingLong(row -> Math.abs(ChronoUnit.MILLIS.between(row.at, instant))));
  }

  byte[] toCsv() {
    return rows.stream()
        .map(TrackEvidenceFile::formatRow)
        .collect(Collectors.joining("", HEADER, ""))
        .getBytes(StandardCharsets.UTF_8);
  }

  private static String formatRow(Row row) {
    TrafficViews.Track track = row.track();
    return Stream.<@Nullable Object>of(
            row.at(),
            formatDegrees(row.latNanodegrees()),
            formatDegrees(row.lngNanodegrees()),
            track.pressureFt(),
            track.geometricFt(),
            track.speedKnots(),
            track.trackDegrees(),
            track.climbFpm(),
            sanitise(track.id()),
            sanitise(track.callsign()))
        .map(value -> Objects.toString(value, ""))
        .collect(Collectors.joining(",", "", "\n"));
  }

  private static String formatDegrees(long nanodegrees) {
    return BigDecimal.valueOf(nanodegrees, 9).stripTrailingZeros().toPlainString();
  }

  /** Replaces the characters of a feed's text that could end a field or start a formula. */
  private static String sanitise(@Nullable String text) {
    return text == null ? "" : text.replaceAll("[^A-Za-z0-9/. ]", "_");
  }
}
