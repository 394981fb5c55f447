package hotline.demo.stage;

import hotline.traffic.RecordedTrack;
import hotline.traffic.TrackPoint;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * The traffic that flies throughout the demo, and has no part in its story. It is a third recorded
 * hour, in which controllers kept the aircraft apart. It is flown 12,000 ft lower than recorded,
 * and therefore below the flights of the story.
 */
public final class RoutineTraffic {
  private static final String RECORDING_RESOURCE = "swiss-third-hour.csv.gz";
  private static final Instant RECORDED_START = Instant.parse("2018-08-01T13:00:00Z");
  private static final int LOWERED_BY_FT = 12_000;

  /** Flights that were recorded above this height would not stay below the story's flights. */
  private static final int RECORDED_HEIGHT_MAX_FT = 41_100;

  /** A flight is declared only if it begins this soon, and has at least the second time left. */
  private static final long DECLARED_START_MAX_US = 20 * 60_000_000L;

  private static final long DECLARED_REMAINDER_MIN_US = 4 * 60_000_000L;

  /** A declared flight above this height could be in the way of the busy hour's moves. */
  private static final int DECLARED_HEIGHT_MAX_FT = 26_100;

  /** An aircraft that is further away than this raises no area proximity warning. */
  private static final Clearance FROM_OTHER_AIRCRAFT = new Clearance(8, 700, 210);

  /** A flight that is further away than this has no volume in common with another. */
  private static final Clearance FROM_OTHER_FLIGHTS = new Clearance(10, 1_100, 300);

  /** Tracks are compared at every third point, which is every 30 s. */
  private static final int POINT_STEP = 3;

  private RoutineTraffic() {}

  /** How far apart two points of different flights must be, in at least one dimension. */
  private record Clearance(double nauticalMiles, int feet, long seconds) {
    boolean holdsBetween(RecordedTrack one, RecordedTrack other) {
      for (int i = 0; i < one.points().size(); i += POINT_STEP) {
        for (int j = 0; j < other.points().size(); j += POINT_STEP) {
          if (!holdsBetween(one.points().get(i), other.points().get(j))) {
            return false;
          }
        }
      }
      return true;
    }

    private boolean holdsBetween(TrackPoint one, TrackPoint other) {
      if (Math.abs(one.timeUs() - other.timeUs()) > seconds * 1_000_000
          || Math.abs(one.heightFt() - other.heightFt()) >= feet) {
        return true;
      }
      double northNm = (one.latNanodegrees() - other.latNanodegrees()) * 60e-9;
      double eastNm =
          (one.lngNanodegrees() - other.lngNanodegrees())
              * 60e-9
              * Math.cos(Math.toRadians(one.latNanodegrees() * 1e-9));
      return Math.hypot(northNm, eastNm) >= nauticalMiles;
    }
  }

  /** Returns the tracks of the hour, shifted so that it begins at {@code startUs}. */
  static List<RecordedTrack> read(long startUs) {
    long shiftUs = startUs - SwissHours.toEpochMicros(RECORDED_START);
    return SwissHours.readResource(RECORDING_RESOURCE).tracks().stream()
        .filter(track -> staysAtOrBelow(track, RECORDED_HEIGHT_MAX_FT))
        .map(track -> track.moved(shiftUs, -LOWERED_BY_FT))
        .toList();
  }

  /**
   * Chooses early flights for each side to declare as its own, such that they cause no conflict and
   * no warning. The remaining aircraft belong to neither side.
   *
   * @return the chosen flights by party
   */
  public static Map<String, List<RecordedTrack>> chooseOwnFlights(List<RecordedTrack> tracks) {
    long startUs = tracks.stream().mapToLong(RecordedTrack::startUs).min().orElseThrow();
    List<RecordedTrack> candidates =
        tracks.stream()
            .filter(track -> track.startUs() <= startUs + DECLARED_START_MAX_US)
            .filter(track -> track.endUs() - track.startUs() >= DECLARED_REMAINDER_MIN_US)
            .filter(track -> staysAtOrBelow(track, DECLARED_HEIGHT_MAX_FT))
            .filter(track -> isClear(track, tracks, FROM_OTHER_AIRCRAFT))
            .sorted(Comparator.comparingLong(RecordedTrack::startUs))
            .toList();
    List<RecordedTrack> north = new ArrayList<>();
    List<RecordedTrack> south = new ArrayList<>();
    for (RecordedTrack track : candidates) {
      boolean fitsNorth = isClear(track, south, FROM_OTHER_FLIGHTS);
      boolean fitsSouth = isClear(track, north, FROM_OTHER_FLIGHTS);
      if (fitsNorth && (!fitsSouth || north.size() <= south.size())) {
        north.add(track);
      } else if (fitsSouth) {
        south.add(track);
      }
    }
    return Map.of(
        DemoNames.NORTH, withoutConflicts(north), DemoNames.SOUTH, withoutConflicts(south));
  }

  /** Omits each flight that may conflict with an earlier one of the same party. */
  private static List<RecordedTrack> withoutConflicts(List<RecordedTrack> flights) {
    List<RecordedTrack> kept = new ArrayList<>();
    for (RecordedTrack flight : flights) {
      if (isClear(flight, kept, FROM_OTHER_FLIGHTS)) {
        kept.add(flight);
      }
    }
    return kept;
  }

  private static boolean isClear(
      RecordedTrack track, List<RecordedTrack> others, Clearance needed) {
    return others.stream()
        .allMatch(other -> other.equals(track) || needed.holdsBetween(track, other));
  }

  private static boolean staysAtOrBelow(RecordedTrack track, int feet) {
    return track.points().stream().allMatch(point -> point.heightFt() <= feet);
  }
}
