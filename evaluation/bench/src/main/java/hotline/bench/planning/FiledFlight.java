package hotline.bench.planning;

import hotline.airspace.ProtectedVolume;
import hotline.line.commitment.ExactVolume;
import hotline.line.planning.FlightPathConverter;
import hotline.line.terms.TermsDefaults;
import hotline.planner.Displacement;
import hotline.planner.FlightVolume;
import hotline.traffic.RecordedTrack;
import java.util.List;
import java.util.Optional;

/**
 * A recorded flight, declared as a node would declare it under the default terms.
 *
 * @param track the track as recorded, without the offset
 * @param volumes the declared volumes, with the offset applied
 */
record FiledFlight(
    int id,
    RecordedTrack track,
    Displacement offset,
    List<ExactVolume> volumes,
    List<ProtectedVolume> protectedVolumes) {
  /**
   * The distance in longitude beyond which two flights cannot conflict, measured between their
   * start points. It is 10°, because the recorded Swiss traffic spans only 4.6°.
   */
  private static final long MAX_START_DISTANCE_NANODEGREES = 10_000_000_000L;

  /**
   * Converts a recorded track to a declared flight. Returns empty if the track cannot be expressed
   * as the volumes of a notice.
   */
  static Optional<FiledFlight> of(int id, RecordedTrack track) {
    return FlightPathConverter.toFlightPath(track)
        .map(path ->
            FlightPathConverter.toVolumes(
                path, TermsDefaults.SEPARATION, TermsDefaults.PLANNING, TermsDefaults.LIMITS))
        .flatMap(result ->
            result instanceof FlightPathConverter.Result.Volumes(List<ExactVolume> volumes)
                ? Optional.of(of(id, track, Displacement.NONE, volumes))
                : Optional.empty());
  }

  private static FiledFlight of(
      int id, RecordedTrack track, Displacement offset, List<ExactVolume> volumes) {
    List<ProtectedVolume> protectedVolumes =
        volumes.stream()
            .map(each ->
                ProtectedVolume.of(each.volume(), each.path(), TermsDefaults.SEPARATION.minima()))
            .toList();
    return new FiledFlight(id, track, offset, volumes, protectedVolumes);
  }

  FiledFlight movedBy(Displacement by) {
    return of(
        id,
        track,
        offset.plus(by),
        volumes.stream().map(each -> each.shifted(by.us(), by.feet()).orElseThrow()).toList());
  }

  boolean isMoved() {
    return !offset.equals(Displacement.NONE);
  }

  RecordedTrack trackWithOffset() {
    return track.moved(offset.us(), Math.toIntExact(offset.feet()));
  }

  List<FlightVolume> toPlannerVolumes() {
    return volumes.stream().map(each -> new FlightVolume(each.volume(), each.path())).toList();
  }

  /**
   * Returns whether this flight conflicts with the other. It compares their volumes directly, so
   * that the result is independent of the planner being measured.
   */
  boolean conflictsWith(FiledFlight other) {
    long eastNanodegrees =
        track.points().getFirst().lngNanodegrees()
            - other.track.points().getFirst().lngNanodegrees();
    if (Math.abs(eastNanodegrees) > MAX_START_DISTANCE_NANODEGREES) {
      return false;
    }
    if (protectedVolumes.getFirst().times().startUs()
            >= other.protectedVolumes.getLast().times().endUs()
        || other.protectedVolumes.getFirst().times().startUs()
            >= protectedVolumes.getLast().times().endUs()) {
      return false;
    }
    for (ProtectedVolume ownVolume : protectedVolumes) {
      for (ProtectedVolume otherVolume : other.protectedVolumes) {
        if (ownVolume.times().overlaps(otherVolume.times())
            && ownVolume.conflictsWith(otherVolume)) {
          return true;
        }
      }
    }
    return false;
  }
}
