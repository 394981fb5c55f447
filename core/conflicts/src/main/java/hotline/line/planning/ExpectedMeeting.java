package hotline.line.planning;

import hotline.airspace.DeclaredVolume;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Estimates where and when two flights meet, if at least one flies along a corridor of blocks. Such
 * blocks begin to overlap many miles and minutes before that.
 *
 * <p>A punctual aircraft passes the middle of each piece in the middle of its period, which gives
 * the planned track. The meeting is where the two tracks are nearest, or where a track enters a
 * stay or an area. A difference in time counts for little. A delay therefore does not move a
 * crossing, but two flights on the same line meet where both are at the same time.
 *
 * <p>This class is not thread-safe.
 */
final class ExpectedMeeting {
  /** The distance that counts as much as one microsecond. It corresponds to about 30 kt. */
  private static final double MM_PER_US = 0.015;

  private static final double MM_PER_DEGREE = 111_200_000;
  private static final int STEPS_PER_PIECE = 12;

  /** Bounds the work, because the other party chooses how many volumes it has. */
  private static final int PAIRS_MAX = 128;

  /** A place and a time. */
  record Point(Position position, long timeUs) {
    Point toward(Point other, double fraction) {
      long mm = Math.round(fraction * position.distanceMm(other.position));
      long bearing = position.initialBearingMillidegrees(other.position);
      return new Point(
          mm == 0
              ? position
              : position.toward(mm < 0 ? (bearing + 180_000) % 360_000 : bearing, Math.abs(mm)),
          timeUs + Math.round(fraction * (double) (other.timeUs - timeUs)));
    }
  }

  private final CorridorPieces own;
  private final CorridorPieces other;
  private final IdentityHashMap<DeclaredVolume, List<Point>> tracks = new IdentityHashMap<>();
  private int pairCount;
  private @Nullable Point best;
  private double bestDistanceMm = Double.MAX_VALUE;

  ExpectedMeeting(List<DeclaredVolume> own, List<DeclaredVolume> other) {
    this.own = new CorridorPieces(own.stream().map(DeclaredVolume::volume).toList());
    this.other = new CorridorPieces(other.stream().map(DeclaredVolume::volume).toList());
  }

  /** Returns the meeting, or empty if no pair contains a block of a corridor. */
  Optional<Point> find() {
    return Optional.ofNullable(best);
  }

  /** Examines two volumes that conflict during some time. Pairs must be added in order of time. */
  void add(DeclaredVolume ours, DeclaredVolume theirs, TimeInterval times) {
    if ((ours.path() != null && theirs.path() != null) || ++pairCount > PAIRS_MAX) {
      return;
    }
    List<Point> ourTrack = tracks.computeIfAbsent(ours, _ -> trackIn(ours.volume(), own));
    List<Point> theirTrack = tracks.computeIfAbsent(theirs, _ -> trackIn(theirs.volume(), other));
    if (!ourTrack.isEmpty() && !theirTrack.isEmpty()) {
      addTracks(ourTrack, theirTrack, times);
    } else if (!ourTrack.isEmpty() && ours.path() == null) {
      addEntry(ourTrack, theirs.volume(), times);
    } else if (theirs.path() == null) {
      addEntry(theirTrack, ours.volume(), times);
    }
  }

  private void addTracks(List<Point> ours, List<Point> theirs, TimeInterval times) {
    for (Point a : ours) {
      for (Point b : theirs) {
        double mm = roughMm(a.position, b.position) + MM_PER_US * Math.abs(a.timeUs - b.timeUs);
        if (mm < bestDistanceMm) {
          keep(a.toward(b, 0.5), mm, times);
        }
      }
    }
  }

  private void addEntry(List<Point> track, Volume area, TimeInterval times) {
    for (Point each : track) {
      long outsideUs = Math.abs(each.timeUs - nearestIn(area.times(), each.timeUs));
      if (MM_PER_US * outsideUs < bestDistanceMm) {
        double mm = area.footprint().distanceMm(each.position) + MM_PER_US * outsideUs;
        if (mm < bestDistanceMm) {
          keep(each, mm, times);
        }
      }
    }
  }

  private void keep(Point point, double distanceMm, TimeInterval times) {
    best = new Point(point.position, nearestIn(times, point.timeUs));
    bestDistanceMm = distanceMm;
  }

  private static long nearestIn(TimeInterval times, long us) {
    return Math.clamp(us, times.startUs(), times.endUs());
  }

  /** Returns a distance on a flat earth, which is good enough to rank points that are close. */
  private static double roughMm(Position a, Position b) {
    double east = Math.IEEEremainder((a.lngNanodegrees() - b.lngNanodegrees()) / 1e9, 360);
    double north = (a.latNanodegrees() - b.latNanodegrees()) / 1e9;
    double latitude = Math.toRadians(a.latNanodegrees() / 1e9);
    return MM_PER_DEGREE * Math.hypot(east * Math.cos(latitude), north);
  }

  /** Returns points of the planned track, or none if a volume is not a piece of a corridor. */
  private static List<Point> trackIn(Volume piece, CorridorPieces corridor) {
    Optional<Point> before = corridor.before(piece).map(ExpectedMeeting::middleOf);
    Optional<Point> after = corridor.after(piece).map(ExpectedMeeting::middleOf);
    if (before.isEmpty() && after.isEmpty()) {
      return List.of();
    }
    Point middle = middleOf(piece);
    Point from =
        before
            .map(it -> middle.toward(it, 0.5))
            .orElseGet(() -> middle.toward(after.orElseThrow(), -0.5));
    Point to = after.map(it -> middle.toward(it, 0.5)).orElseGet(() -> middle.toward(from, -1));
    return IntStream.rangeClosed(0, STEPS_PER_PIECE)
        .mapToObj(step -> from.toward(to, (double) step / STEPS_PER_PIECE))
        .toList();
  }

  private static Point middleOf(Volume piece) {
    TimeInterval times = piece.times();
    return new Point(
        CommonPosition.meanOf(((Outline) piece.footprint()).vertices()),
        (times.startUs() + times.endUs()) / 2);
  }
}
