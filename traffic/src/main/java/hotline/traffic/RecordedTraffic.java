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
 * A recording as tracks, and the parts that were left out.
 *
 * @param tracks by aircraft, then by time; an aircraft has one track for each unbroken stretch
 * @param rejects how many rows were left out, for each reason that occurred
 */
public record RecordedTraffic(List<RecordedTrack> tracks, Map<Reject, Long> rejects) {
  /**
   * The longest gap that is interpolated: one minute. Recordings have a row every 10 s or better,
   * so five lost in a row are bridged. In a minute an airliner flies some 15 km; a turn begun and
   * ended inside it at a standard rate (3° a second) can put it half of that off the straight way,
   * more than any separation, so across more nothing may be claimed.
   */
  public static final long GAP_LIMIT_US = 60_000_000;

  /** The most rows that are read; more are counted as {@link Reject#TOO_MANY}. */
  public static final int ROWS_LIMIT = 1_000_000;

  private static final int LOWEST_FT = -2_000;
  private static final int HIGHEST_FT = 100_000;

  /** Why a row was left out. */
  public enum Reject {
    /** The needed columns were not found: nothing was read. */
    HEADER,
    /** Not as many columns as the heading, or an invalid value. */
    MALFORMED,
    /** A latitude or longitude beyond the globe. */
    OFF_THE_GLOBE,
    /** The height is not known. */
    NO_HEIGHT,
    /** A height that no altimeter in use reports truly: below −2,000 ft or above 100,000 ft. */
    IMPOSSIBLE_HEIGHT,
    /** Not later than the row before it of the same aircraft. */
    NOT_LATER,
    /** Beyond {@link #ROWS_LIMIT}. */
    TOO_MANY
  }

  /** Keeps unmodifiable copies, the rejects in the order of their enum. */
  public RecordedTraffic {
    tracks = List.copyOf(tracks);
    Map<Reject, Long> ordered = new EnumMap<>(Reject.class);
    ordered.putAll(rejects);
    rejects = Collections.unmodifiableMap(ordered);
  }

  /**
   * Reads a recording. Total: whatever the text, tracks come back and the rest is counted.
   *
   * @param csv as {@link RecordingReader} reads it, the rows of each aircraft in the order of time
   */
  public static RecordedTraffic read(String csv) {
    Rejects<Reject> rejects = new Rejects<>(Reject.class);
    SortedMap<String, Building> aircraft = new TreeMap<>();
    RecordingReader reader =
        new RecordingReader(csv.lines().iterator(), problem -> rejects.add(reason(problem)));
    int rows = 0;
    for (TargetReport row = reader.nextReport(); row != null; row = reader.nextReport()) {
      if (++rows > ROWS_LIMIT) {
        rejects.add(Reject.TOO_MANY);
      } else {
        add(row, aircraft).ifPresent(rejects::add);
      }
    }
    List<RecordedTrack> tracks = new ArrayList<>();
    aircraft.forEach((address, building) -> building.finish(address, tracks));
    return new RecordedTraffic(tracks, rejects.counts());
  }

  /** The tracks cut to {@code fromUs ≤ time < untilUs}. */
  public List<RecordedTrack> during(long fromUs, long untilUs) {
    return tracks.stream().flatMap(track -> track.during(fromUs, untilUs).stream()).toList();
  }

  private static Reject reason(RecordingReader.Problem problem) {
    return switch (problem.reason()) {
      case HEADER -> Reject.HEADER;
      case MALFORMED, NO_PLACE -> Reject.MALFORMED;
      case IMPOSSIBLE -> Reject.OFF_THE_GLOBE;
    };
  }

  private static Optional<Reject> add(TargetReport row, SortedMap<String, Building> aircraft) {
    Integer feet = row.pressureFt();
    if (feet == null || feet < LOWEST_FT || feet > HIGHEST_FT) {
      return Optional.of(feet == null ? Reject.NO_HEIGHT : Reject.IMPOSSIBLE_HEIGHT);
    }
    String address = Objects.requireNonNull(row.aircraft());
    Place place = Objects.requireNonNull(row.place());
    TrackPoint point =
        new TrackPoint(row.timeUs(), place.latNanodegrees(), place.lngNanodegrees(), feet);
    Building building = aircraft.computeIfAbsent(address, _ -> new Building());
    return building.add(address, row.callsign(), point)
        ? Optional.empty()
        : Optional.of(Reject.NOT_LATER);
  }

  /** The tracks of one aircraft while they are read. */
  private static final class Building {
    private final List<RecordedTrack> done = new ArrayList<>();
    private final List<TrackPoint> points = new ArrayList<>();
    private String callsign = "";

    /** Appends the row, after a split where the gap is too long; false: not later. */
    boolean add(String address, @Nullable String reported, TrackPoint point) {
      if (!points.isEmpty()) {
        long gapUs = point.timeUs() - points.getLast().timeUs();
        if (gapUs <= 0) {
          return false;
        }
        if (gapUs > GAP_LIMIT_US) {
          close(address);
        }
      }
      if (callsign.isEmpty() && reported != null) {
        callsign = reported;
      }
      points.add(point);
      return true;
    }

    void finish(String address, List<RecordedTrack> into) {
      if (!points.isEmpty()) {
        close(address);
      }
      into.addAll(done);
    }

    private void close(String address) {
      done.add(new RecordedTrack(address, callsign, points));
      points.clear();
      callsign = "";
    }
  }
}
