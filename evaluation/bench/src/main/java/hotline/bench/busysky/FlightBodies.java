package hotline.bench.busysky;

import hotline.airspace.Datum;
import hotline.airspace.Outline;
import hotline.airspace.Volume;
import hotline.airspace.typed.TypedHeight;
import hotline.airspace.typed.TypedPathPoint;
import hotline.airspace.typed.TypedPosition;
import hotline.airspace.typed.TypedTime;
import hotline.line.commitment.ExactVolume;
import hotline.line.planning.FlightPathConverter;
import hotline.line.terms.TermsDefaults;
import hotline.traffic.RecordedTrack;
import hotline.traffic.RecordedTraffic;
import hotline.traffic.TrackPoint;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/** Turns an hour of recorded traffic into the bodies of {@code POST notices}. */
final class FlightBodies {
  /** Slightly more than the width of the Swiss recording, so that copies lie side by side. */
  private static final long COPY_SPACING_NANODEGREES = 4_600_000_000L;

  private FlightBodies() {}

  /**
   * Returns the JSON text of each flight.
   *
   * @param hour the start of the recorded hour
   * @param begin the time to which that start is moved
   * @param flightsMax the number of flights to take, earliest first, which preserves the density
   * @param copies the number of times that those flights are repeated, from west to east
   */
  static List<String> of(
      RecordedTraffic traffic, Instant hour, Instant begin, int flightsMax, int copies) {
    List<RecordedTrack> tracks =
        traffic.during(toMicros(hour), toMicros(hour.plus(Duration.ofHours(1)))).stream()
            .sorted(Comparator.comparingLong(RecordedTrack::startUs))
            .limit(flightsMax)
            .map(track -> track.moved(toMicros(begin) - toMicros(hour), 0))
            .toList();
    List<String> bodies = new ArrayList<>();
    for (int copy = 0; copy < copies; copy++) {
      for (RecordedTrack track : tracks) {
        toBody(movedEast(track, copy * COPY_SPACING_NANODEGREES)).ifPresent(bodies::add);
      }
    }
    return bodies;
  }

  private static long toMicros(Instant time) {
    return ChronoUnit.MICROS.between(Instant.EPOCH, time);
  }

  private static RecordedTrack movedEast(RecordedTrack track, long nanodegrees) {
    return new RecordedTrack(
        track.aircraft(),
        track.callsign(),
        track.points().stream()
            .map(point ->
                new TrackPoint(
                    point.timeUs(),
                    point.latNanodegrees(),
                    point.lngNanodegrees() + nanodegrees,
                    point.heightFt()))
            .toList());
  }

  private static Optional<String> toBody(RecordedTrack track) {
    return FlightPathConverter.toFlightPath(track)
                .map(path ->
                    FlightPathConverter.toVolumes(
                        path,
                        TermsDefaults.SEPARATION,
                        TermsDefaults.PLANNING,
                        TermsDefaults.LIMITS))
                .orElse(null)
            instanceof FlightPathConverter.Result.Volumes(List<ExactVolume> volumes)
        ? Optional.of(
            JsonMapper.shared()
                .writeValueAsString(
                    Map.of(
                        "category",
                        LineFolders.CATEGORY,
                        "volumes",
                        volumes.stream().map(FlightBodies::toMembers).toList())))
        : Optional.empty();
  }

  private static Map<String, Object> toMembers(ExactVolume exact) {
    Volume volume = exact.volume();
    Datum datum = volume.heights().datum();
    return Map.of(
        "outline",
        ((Outline) volume.footprint()).vertices().stream().map(TypedPosition::write).toList(),
        "floor",
        TypedHeight.write(datum, volume.heights().floor()),
        "ceiling",
        TypedHeight.write(datum, volume.heights().ceiling()),
        "start",
        TypedTime.write(volume.times().startUs()),
        "end",
        TypedTime.write(volume.times().endUs()),
        "path",
        Objects.requireNonNull(TypedPathPoint.lines(exact.path())));
  }
}
