package hotline.bench.outcome;

import hotline.bench.CompressedTables;
import hotline.flight.FlownRoute;
import hotline.flight.Tolerances;
import hotline.traffic.RecordedTrack;
import hotline.traffic.RecordedTraffic;
import hotline.traffic.TrackPoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;

/**
 * A recorded flight whose times are counted from its first position.
 *
 * @param route what an officer would declare for it; see {@link SortiePlan}
 * @param centreLine the same route without tolerances, by which its party spaces its own flights
 */
record RecordedFlight(
    int number, FlownPath path, Tolerances tolerances, FlownRoute route, FlownRoute centreLine) {
  static final int DURATION_MAX_S = 1_800;

  private static final int DURATION_MIN_S = 2 * Premises.RUN_UP_S;
  private static final long GAP_MAX_US = 20_000_000;
  private static final double CLIMB_MAX_FT_PER_S = 150;
  private static final int SMOOTHING_S = 4;

  RecordedFlight(int number, FlownPath path, Tolerances tolerances) {
    this(
        number,
        path,
        tolerances,
        SortiePlan.of(path, tolerances),
        SortiePlan.of(path, Tolerances.NONE));
  }

  /** Returns whether the flight's level is locked, because it comes from or goes to an airfield. */
  boolean isApproachOrDeparture() {
    return Math.min(path.feetAt(0), path.feetAt(path.endS())) < Premises.TERMINAL_FT;
  }

  /** Reads the unbroken flights of a compressed table, and gives them the default tolerances. */
  static List<RecordedFlight> read(Path file) throws IOException {
    RecordedTraffic traffic = CompressedTables.read(file);
    List<RecordedFlight> flights = new ArrayList<>();
    for (RecordedTrack track : traffic.tracks()) {
      for (List<TrackPoint> piece : unbrokenPieces(track)) {
        if (piece.getLast().timeUs() - piece.getFirst().timeUs() >= DURATION_MIN_S * 1_000_000L) {
          FlownPath path = smoothed(new RecordedTrack("", "", piece));
          if (LongStream.range(0, path.endS())
              .allMatch(each -> path.speedMpsAt(each) < FlownPath.SPEED_MAX_MPS)) {
            flights.add(new RecordedFlight(flights.size(), path, Tolerances.DEFAULT));
          }
        }
      }
    }
    return flights;
  }

  /** Omits the repeated positions and garbled heights, and splits the track at each gap. */
  private static List<List<TrackPoint>> unbrokenPieces(RecordedTrack track) {
    List<List<TrackPoint>> pieces = new ArrayList<>();
    TrackPoint last = null;
    for (TrackPoint next : track.points()) {
      if (next.heightFt() < Premises.LOWEST_FT) {
        continue;
      }
      if (last == null || next.timeUs() - last.timeUs() > GAP_MAX_US) {
        pieces.add(new ArrayList<>());
      } else if (Math.abs(next.heightFt() - last.heightFt())
              > CLIMB_MAX_FT_PER_S * (next.timeUs() - last.timeUs()) / 1e6
          || (next.latNanodegrees() == last.latNanodegrees()
              && next.lngNanodegrees() == last.lngNanodegrees())) {
        continue;
      }
      pieces.getLast().add(next);
      last = next;
    }
    return pieces;
  }

  /** Averages over a few seconds, because the recorded times are rounded to whole seconds. */
  private static FlownPath smoothed(RecordedTrack track) {
    List<TrackPoint> points =
        LongStream.iterate(track.startUs(), us -> us <= track.endUs(), us -> us + 1_000_000)
            .limit(DURATION_MAX_S)
            .mapToObj(us -> track.at(us).orElseThrow())
            .toList();
    return new FlownPath(
        0,
        averages(points, each -> each.latNanodegrees() / 1e9),
        averages(points, each -> each.lngNanodegrees() / 1e9),
        averages(points, TrackPoint::heightFt));
  }

  private static double[] averages(List<TrackPoint> points, ToDoubleFunction<TrackPoint> value) {
    var averages = new double[points.size() - 2 * SMOOTHING_S];
    for (int i = 0; i < averages.length; i++) {
      averages[i] =
          points.subList(i, i + 2 * SMOOTHING_S + 1).stream()
              .mapToDouble(value)
              .average()
              .orElseThrow();
    }
    return averages;
  }
}
