package hotline.bench.outcome;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.bench.CompressedTables;
import hotline.line.commitment.ExactVolume;
import hotline.line.planning.FlightPathConverter;
import hotline.line.terms.TermsDefaults;
import hotline.traffic.RecordedTrack;
import hotline.traffic.RecordedTraffic;
import hotline.traffic.TrackPoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;

/**
 * A recorded flight whose times are counted from its first position.
 *
 * @param route the volumes that an officer would declare for it; see {@link #plan}
 */
record RecordedFlight(int number, FlownPath path, List<ExactVolume> route) {
  static final int DURATION_MAX_S = 1_800;

  /** The time at which each route begins. A volume cannot begin before 1970. */
  static final long ROUTE_START_S = 3_600;

  private static final int DURATION_MIN_S = 2 * Premises.RUN_UP_S;
  private static final long GAP_MAX_US = 20_000_000;
  private static final double CLIMB_MAX_FT_PER_S = 150;
  private static final int SMOOTHING_S = 4;
  private static final double MPS_PER_KNOT = 1_852 / 3_600.0;

  /** An officer adds a point where the flight is this far from the line between two others. */
  private static final FlownPath.Box PLAN_TOLERANCE = new FlownPath.Box(1_852, 1_000);

  /** Reads the unbroken flights of a compressed table. */
  static List<RecordedFlight> read(Path file) throws IOException {
    RecordedTraffic traffic = CompressedTables.read(file);
    List<RecordedFlight> flights = new ArrayList<>();
    for (RecordedTrack track : traffic.tracks()) {
      for (List<TrackPoint> piece : unbrokenPieces(track)) {
        if (piece.getLast().timeUs() - piece.getFirst().timeUs() >= DURATION_MIN_S * 1_000_000L) {
          FlownPath path = smoothed(new RecordedTrack("", "", piece));
          if (LongStream.range(0, path.endS())
              .allMatch(each -> path.speedMpsAt(each) < FlownPath.SPEED_MAX_MPS)) {
            flights.add(new RecordedFlight(flights.size(), path, toVolumes(plan(path))));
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

  /** Returns the flight as an officer would plan it: a few points with levels, and one speed. */
  private static FlightPath plan(FlownPath path) {
    NavigableSet<Long> corners = new TreeSet<>(List.of(0L, path.endS()));
    while (corners.size() < Premises.PLAN_POINTS_MAX) {
      long worstS = 0;
      double worst = 1;
      for (long atS = 5; atS < path.endS(); atS += 10) {
        double deviation =
            deviation(path, corners.headSet(atS).last(), corners.tailSet(atS).first(), atS);
        if (deviation > worst) {
          worst = deviation;
          worstS = atS;
        }
      }
      if (!corners.add(worstS)) {
        break;
      }
    }
    double stepMps = Premises.PLAN_SPEED_STEP_KNOTS * MPS_PER_KNOT;
    double meanMps =
        LongStream.range(0, path.endS()).mapToDouble(path::speedMpsAt).average().orElseThrow();
    double speedMps = stepMps * Math.max(1, Math.round(meanMps / stepMps));
    List<PathPoint> points = new ArrayList<>();
    for (long corner : corners) {
      Position position = path.positionAt(corner, 0, 0);
      long timeS =
          points.isEmpty()
              ? ROUTE_START_S
              : points.getLast().timeUs() / 1_000_000
                  + (long)
                      Math.ceil(metres(points.getLast().position(), position) / speedMps + 0.01);
      long step = Premises.PLAN_LEVEL_STEP_FT;
      points.add(
          new PathPoint(
              timeS * 1_000_000, position, step * Math.round(path.feetAt(corner) / step)));
    }
    return new FlightPath(points, Datum.STANDARD_PRESSURE);
  }

  /** Returns how far a point is from the leg between two others, in units of the tolerance. */
  private static double deviation(FlownPath path, long fromS, long toS, long atS) {
    Position from = path.positionAt(fromS, 0, 0);
    Position to = path.positionAt(toS, 0, 0);
    Position at = path.positionAt(atS, 0, 0);
    double leg = Math.max(1, metres(from, to));
    double before = metres(from, at);
    double after = metres(at, to);
    double along = Math.clamp((before * before - after * after + leg * leg) / (2 * leg), 0, leg);
    double aside = along == leg ? after : Math.sqrt(Math.max(0, before * before - along * along));
    double legFt = path.feetAt(fromS) + (path.feetAt(toS) - path.feetAt(fromS)) * along / leg;
    return Math.max(
        aside / PLAN_TOLERANCE.metres(),
        Math.abs(path.feetAt(atS) - legFt) / PLAN_TOLERANCE.feet());
  }

  private static double metres(Position from, Position to) {
    return from.distanceMm(to) / 1e3;
  }

  private static List<ExactVolume> toVolumes(FlightPath plan) {
    return switch (FlightPathConverter.toVolumes(
        plan, TermsDefaults.SEPARATION, TermsDefaults.PLANNING, TermsDefaults.LIMITS)) {
      case FlightPathConverter.Result.Volumes(List<ExactVolume> volumes) -> volumes;
      case FlightPathConverter.Result.Refused refused ->
          throw new IllegalArgumentException(refused.sentence());
    };
  }
}
