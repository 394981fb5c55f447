package hotline.bench.planning;

import hotline.airspace.Minima;
import hotline.traffic.LossSearch;
import hotline.traffic.RecordedTrack;
import hotline.traffic.RecordedTraffic;
import hotline.traffic.TrackPoint;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The flights of two parties in the same hour. The lists are mutable, so that a planning method can
 * replace a flight with its moved version.
 */
record TwoPartyFlights(List<FiledFlight> north, List<FiledFlight> south) {
  private static final long HOUR_US = 3_600_000_000L;

  /**
   * The eastward distance between copies of the recording. It slightly exceeds the width of the
   * Swiss recording, so the copies lie side by side.
   */
  private static final long COPY_SPACING_NANODEGREES = 4_600_000_000L;

  /**
   * The minima for comparing recorded tracks: 5 NM and 800 ft. The vertical minimum is reduced
   * because the recorded heights of aircraft 1,000 ft apart fluctuate.
   */
  private static final Minima FLOWN_TRACK_MINIMA = new Minima(9_260_000, 800);

  /** The ids of two flights, with the lower id first. */
  record FlightPair(int first, int second) {}

  /**
   * Creates each party's flights from one hour of recorded traffic. The traffic is repeated {@code
   * copies} times, side by side from west to east.
   */
  static TwoPartyFlights of(RecordedTraffic traffic, Instant north, Instant south, int copies) {
    long northUs = north.getEpochSecond() * 1_000_000;
    long southUs = south.getEpochSecond() * 1_000_000;
    TwoPartyFlights parties = new TwoPartyFlights(new ArrayList<>(), new ArrayList<>());
    for (int copy = 0; copy < copies; copy++) {
      for (RecordedTrack track : traffic.during(northUs, northUs + HOUR_US)) {
        FiledFlight.of(parties.flightCount(), shiftedEast(track, copy))
            .ifPresent(parties.north::add);
      }
      for (RecordedTrack track : traffic.during(southUs, southUs + HOUR_US)) {
        FiledFlight.of(parties.flightCount(), shiftedEast(track.moved(northUs - southUs, 0), copy))
            .ifPresent(parties.south::add);
      }
    }
    return parties;
  }

  private static RecordedTrack shiftedEast(RecordedTrack track, int copy) {
    List<TrackPoint> points =
        track.points().stream()
            .map(point ->
                new TrackPoint(
                    point.timeUs(),
                    point.latNanodegrees(),
                    point.lngNanodegrees() + copy * COPY_SPACING_NANODEGREES,
                    point.heightFt()))
            .toList();
    return new RecordedTrack(track.aircraft(), track.callsign(), points);
  }

  TwoPartyFlights copy() {
    return new TwoPartyFlights(new ArrayList<>(north), new ArrayList<>(south));
  }

  /** Returns a view of these flights in which North's and South's lists are exchanged. */
  TwoPartyFlights withPartiesSwapped() {
    List<FiledFlight> newNorth = south;
    List<FiledFlight> newSouth = north;
    return new TwoPartyFlights(newNorth, newSouth);
  }

  int flightCount() {
    return north.size() + south.size();
  }

  List<FiledFlight> movedFlights() {
    return Stream.concat(north.stream(), south.stream()).filter(FiledFlight::isMoved).toList();
  }

  /** Returns the pairs of conflicting flights that belong to different parties. */
  Set<FlightPair> conflicts() {
    return conflicts(north, south);
  }

  /** Returns the conflicts between flights of the same party. */
  Set<FlightPair> samePartyConflicts() {
    Set<FlightPair> pairs = conflicts(north, north);
    pairs.addAll(conflicts(south, south));
    return pairs;
  }

  /** Returns the pairs of one party's aircraft that lose separation when flown as recorded. */
  Set<FlightPair> samePartyLosses(Set<FlightPair> samePartyConflicts) {
    Map<Integer, List<RecordedTrack>> flown = new HashMap<>();
    Stream.concat(north.stream(), south.stream())
        .forEach(each -> flown.put(each.id(), List.of(each.trackWithOffset())));
    // Only conflicting flights can lose separation, so the tracks of other pairs need not be
    // compared.
    Set<FlightPair> pairs = new HashSet<>();
    for (FlightPair pair : samePartyConflicts) {
      List<RecordedTrack> first = flown.getOrDefault(pair.first(), List.of());
      List<RecordedTrack> second = flown.getOrDefault(pair.second(), List.of());
      if (!LossSearch.continuous(first, second, FLOWN_TRACK_MINIMA).isEmpty()) {
        pairs.add(pair);
      }
    }
    return pairs;
  }

  private static Set<FlightPair> conflicts(List<FiledFlight> some, List<FiledFlight> others) {
    Set<FlightPair> pairs = new HashSet<>();
    for (FiledFlight one : some) {
      for (FiledFlight other : others) {
        if (one.id() != other.id() && one.conflictsWith(other)) {
          pairs.add(orderedPair(one, other));
        }
      }
    }
    return pairs;
  }

  private static FlightPair orderedPair(FiledFlight a, FiledFlight b) {
    return new FlightPair(Math.min(a.id(), b.id()), Math.max(a.id(), b.id()));
  }
}
