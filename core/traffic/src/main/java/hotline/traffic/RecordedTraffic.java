package hotline.traffic;

import hotline.traffic.csv.RecordingReader;
import hotline.traffic.report.Place;
import hotline.traffic.report.Rejects;
import hotline.traffic.report.TargetReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The tracks of a recording, and the number of rows that were rejected.
 *
 * @param tracks sorted by aircraft and then by time; each continuous part of a flight is one track
 * @param rejects the number of rejected rows for each reason that occurred
 */
public record RecordedTraffic(List<RecordedTrack> tracks, Map<Reject, Long> rejects) {
  /**
   * The longest gap that is interpolated: one minute. Recordings have a row at least every 10 s, so
   * this bridges five consecutive lost rows. An airliner flies about 15 km in a minute, and a
   * standard-rate turn (3° per second) within the gap can take it half that distance off the
   * straight line. That exceeds any separation minimum, so longer gaps cannot be interpolated.
   */
  public static final long GAP_LIMIT_US = 60_000_000;

  /**
   * The maximum number of rows that are read. Further rows are counted as {@link Reject#TOO_MANY}.
   */
  public static final int ROWS_LIMIT = 1_000_000;

  private static final int MIN_HEIGHT_FT = -2_000;
  private static final int MAX_HEIGHT_FT = 100_000;

  /** The reason why a row was rejected. */
  public enum Reject {
    /** The required columns were not found in the header row, so nothing was read. */
    HEADER,
    /** The row has the wrong number of columns or an invalid value. */
    MALFORMED,
    /** The latitude or longitude is out of range. */
    OFF_THE_GLOBE,
    /** The height is not known. */
    NO_HEIGHT,
    /** The height is implausible: below −2,000 ft or above 100,000 ft. */
    IMPOSSIBLE_HEIGHT,
    /** The time is not later than that of the same aircraft's previous row. */
    NOT_LATER,
    /** The recording has more than {@link #ROWS_LIMIT} rows. */
    TOO_MANY
  }

  /** Makes unmodifiable copies, with the rejects in enum order. */
  public RecordedTraffic {
    tracks = List.copyOf(tracks);
    Map<Reject, Long> ordered = new EnumMap<>(Reject.class);
    ordered.putAll(rejects);
    rejects = Collections.unmodifiableMap(ordered);
  }

  /**
   * Parses a recording. Invalid rows are counted and never cause an exception.
   *
   * @param csv text in the format of {@link RecordingReader}, with each aircraft's rows in time
   *     order
   */
  public static RecordedTraffic read(String csv) {
    Rejects<Reject> rejects = new Rejects<>(Reject.class);
    SortedMap<String, TrackBuilder> aircraft = new TreeMap<>();
    RecordingReader reader =
        new RecordingReader(
            csv.lines().iterator(), problem -> rejects.add(toRejectReason(problem)));
    int rows = 0;
    for (TargetReport row = reader.nextReport(); row != null; row = reader.nextReport()) {
      if (++rows > ROWS_LIMIT) {
        rejects.add(Reject.TOO_MANY);
      } else {
        addRow(row, aircraft).ifPresent(rejects::add);
      }
    }
    List<RecordedTrack> tracks = new ArrayList<>();
    aircraft.forEach((address, builder) -> builder.finishInto(address, tracks));
    return new RecordedTraffic(tracks, rejects.counts());
  }

  /** Returns the tracks, restricted to {@code fromUs ≤ time < untilUs}. */
  public List<RecordedTrack> during(long fromUs, long untilUs) {
    return tracks.stream().flatMap(track -> track.during(fromUs, untilUs).stream()).toList();
  }

  private static Reject toRejectReason(RecordingReader.Problem problem) {
    return switch (problem.reason()) {
      case HEADER -> Reject.HEADER;
      case MALFORMED, NO_PLACE -> Reject.MALFORMED;
      case IMPOSSIBLE -> Reject.OFF_THE_GLOBE;
    };
  }

  private static Optional<Reject> addRow(
      TargetReport row, SortedMap<String, TrackBuilder> aircraft) {
    Integer feet = row.pressureFt();
    if (feet == null || feet < MIN_HEIGHT_FT || feet > MAX_HEIGHT_FT) {
      return Optional.of(feet == null ? Reject.NO_HEIGHT : Reject.IMPOSSIBLE_HEIGHT);
    }
    String address = Objects.requireNonNull(row.aircraft());
    Place place = Objects.requireNonNull(row.place());
    TrackPoint point =
        new TrackPoint(row.timeUs(), place.latNanodegrees(), place.lngNanodegrees(), feet);
    TrackBuilder builder = aircraft.computeIfAbsent(address, _ -> new TrackBuilder());
    return builder.addPoint(address, row.callsign(), point)
        ? Optional.empty()
        : Optional.of(Reject.NOT_LATER);
  }

  /** Accumulates the tracks of one aircraft. */
  private static final class TrackBuilder {
    private final List<RecordedTrack> finishedTracks = new ArrayList<>();
    private final List<TrackPoint> points = new ArrayList<>();
    private String callsign = "";

    /**
     * Appends a point, starting a new track after a long gap. Returns false if the point is not
     * later than the previous one.
     */
    boolean addPoint(String address, @Nullable String reportedCallsign, TrackPoint point) {
      if (!points.isEmpty()) {
        long gapUs = point.timeUs() - points.getLast().timeUs();
        if (gapUs <= 0) {
          return false;
        }
        if (gapUs > GAP_LIMIT_US) {
          finishCurrentTrack(address);
        }
      }
      if (callsign.isEmpty() && reportedCallsign != null) {
        callsign = reportedCallsign;
      }
      points.add(point);
      return true;
    }

    void finishInto(String address, List<RecordedTrack> into) {
      if (!points.isEmpty()) {
        finishCurrentTrack(address);
      }
      into.addAll(finishedTracks);
    }

    private void finishCurrentTrack(String address) {
      finishedTracks.add(new RecordedTrack(address, callsign, points));
      points.clear();
      callsign = "";
    }
  }
}
