package hotline.demo.stage;

import hotline.traffic.RecordedTrack;
import java.time.Instant;
import java.util.List;

/**
 * The traffic that flies throughout the demo, and belongs to neither side. It is a third recorded
 * hour, in which controllers kept the aircraft apart. It is flown 12,000 ft lower than recorded,
 * and therefore below the flights of the busy hour.
 */
final class RoutineTraffic {
  private static final String RECORDING_RESOURCE = "swiss-third-hour.csv.gz";
  private static final Instant RECORDED_START = Instant.parse("2018-08-01T13:00:00Z");
  private static final int LOWERED_BY_FT = 12_000;

  /** Flights that were recorded above this height would not stay below the busy hour. */
  private static final int RECORDED_HEIGHT_MAX_FT = 41_100;

  private RoutineTraffic() {}

  /** Returns the tracks of the hour, shifted so that it begins at {@code startUs}. */
  static List<RecordedTrack> read(long startUs) {
    long shiftUs = startUs - SwissHours.toEpochMicros(RECORDED_START);
    return SwissHours.readResource(RECORDING_RESOURCE).tracks().stream()
        .filter(track -> staysAtOrBelow(track, RECORDED_HEIGHT_MAX_FT))
        .map(track -> track.moved(shiftUs, -LOWERED_BY_FT))
        .toList();
  }

  private static boolean staysAtOrBelow(RecordedTrack track, int feet) {
    return track.points().stream().allMatch(point -> point.heightFt() <= feet);
  }
}
