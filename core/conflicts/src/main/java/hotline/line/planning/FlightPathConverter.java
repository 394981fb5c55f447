package hotline.line.planning;

import static hotline.airspace.Datum.TENTHS_OF_MM_PER_FOOT;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.Limits;
import hotline.line.terms.Planning;
import hotline.line.terms.SeparationTerms;
import hotline.traffic.RecordedTrack;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Converts a flight path into the volumes of a notice. The path is cut into pieces no longer than
 * the terms allow, and each volume contains one piece with the agreed buffers around it.
 *
 * <p>If each buffer is at least half of the corresponding separation minimum, two flights that
 * infringe both minima at the same instant have overlapping volumes. This is because each footprint
 * and height band includes everything within the buffer of its piece, and both pieces include that
 * instant.
 */
public final class FlightPathConverter {
  /**
   * A margin of 10 m, added to the horizontal buffer so that interpolation cannot hide a conflict.
   * Recordings are interpolated linearly in latitude and longitude, and so deviate from a path's
   * geodesics by up to 8 m on a one-minute leg (0.2 m on a 10 s leg).
   */
  static final long INTERPOLATION_MARGIN_MM = 10_000;

  /**
   * The maximum distance, in millimetres, from the start of one piece of a flight path to any other
   * point of that piece. The limit ensures that all points are within 250 km of their centre, as
   * {@link Outline} requires.
   */
  private static final long PATH_PIECE_RADIUS_MAX_MM = 125_000_000;

  private FlightPathConverter() {}

  /** The result of converting a flight path into the volumes of a notice. */
  public sealed interface Result {
    /**
     * A successful conversion of a flight path, with the resulting volumes in chronological order.
     */
    record Volumes(List<ExactVolume> volumes) implements Result {}

    /**
     * A failed conversion: the flight path exceeds a limit of the terms or of the encoding, and so
     * cannot be declared.
     */
    record Refused(String code, String sentence) implements Result {}
  }

  /** Converts a recorded track into a path, or returns empty if it has fewer than two points. */
  public static Optional<FlightPath> toFlightPath(RecordedTrack track) {
    return track.points().size() < 2
        ? Optional.empty()
        : Optional.of(
            new FlightPath(
                track.points().stream()
                    .map(point ->
                        new PathPoint(
                            point.timeUs(),
                            new Position(point.latNanodegrees(), point.lngNanodegrees()),
                            point.heightFt()))
                    .toList(),
                Datum.STANDARD_PRESSURE));
  }

  /**
   * Returns the volumes of a path under the given terms, or the reason why it cannot be declared.
   */
  public static Result toVolumes(
      FlightPath path, SeparationTerms separation, Planning planning, Limits limits) {
    List<ExactVolume> volumes = new ArrayList<>();
    TimeInterval times = path.times().widenedBy(separation.bufferTimeUs());
    if (times.endUs() - times.startUs() > limits.noticeDurationUs()) {
      return new Result.Refused(
          "notice-too-long",
          "Declare the flight in several notices: the terms limit the duration of a notice.");
    }
    for (PathPiece piece : splitIntoPieces(path, planning.segmentUs())) {
      if (volumes.size() == limits.volumesPerNotice()) {
        return new Result.Refused(
            "too-many-volumes",
            "Declare the flight in several notices: the terms allow %d volumes in one."
                .formatted(limits.volumesPerNotice()));
      }
      if (exceedsMaxPieceRadius(piece.points())) {
        return new Result.Refused(
            "piece-too-wide",
            "Add more points to the flight path: the part of the flight in one volume must stay within 125 km of its start.");
      }
      Optional<HeightBand> heights =
          bufferedHeights(piece, path.datum(), separation.bufferVerticalFt());
      if (heights.isEmpty()) {
        return new Result.Refused(
            "height-out-of-range",
            "The flight is too high or too low: its heights must leave room for the vertical buffer above and below.");
      }
      volumes.add(bufferedVolume(piece.points(), path.datum(), heights.get(), separation));
    }
    return new Result.Volumes(List.copyOf(volumes));
  }

  /**
   * Returns whether a piece of a flight path extends too far to be enclosed by one {@link Outline}.
   */
  private static boolean exceedsMaxPieceRadius(List<PathPoint> piece) {
    Position begin = piece.getFirst().position();
    return piece.stream()
        .anyMatch(point -> begin.distanceMm(point.position()) > PATH_PIECE_RADIUS_MAX_MM);
  }

  /**
   * A piece of a flight path, with the lowest and highest heights that the aircraft can have along
   * it.
   */
  private record PathPiece(List<PathPoint> points, long minHeight, long maxHeight) {}

  private static ExactVolume bufferedVolume(
      List<PathPoint> piece, Datum datum, HeightBand heights, SeparationTerms separation) {
    FlightPath path = new FlightPath(piece, datum);
    long bufferRadiusMm = separation.bufferHorizontalMm() + INTERPOLATION_MARGIN_MM;
    List<Position> positions = piece.stream().map(PathPoint::position).distinct().toList();
    return new ExactVolume(
        new Volume(
            positions.size() == 1
                ? new Circle(positions.getFirst(), bufferRadiusMm)
                : Outline.around(positions, bufferRadiusMm),
            heights,
            path.times().widenedBy(separation.bufferTimeUs())),
        path);
  }

  /**
   * Cuts a path into pieces, each beginning where the previous one ends. A piece is shorter than
   * {@code segmentUs} if it would otherwise have too many points.
   */
  private static List<PathPiece> splitIntoPieces(FlightPath path, long segmentUs) {
    List<PathPoint> points = path.points();
    List<PathPiece> pieces = new ArrayList<>();
    CutPoint begin = CutPoint.at(points.getFirst());
    int next = 1;
    while (next < points.size()) {
      long limitUs = begin.point().timeUs() + segmentUs;
      List<PathPoint> piece = new ArrayList<>(List.of(begin.point()));
      long lowest = begin.minHeight();
      long highest = begin.maxHeight();
      while (next < points.size()
          && points.get(next).timeUs() <= limitUs
          && piece.size() < ExactVolume.PATH_POINTS_MAX) {
        PathPoint point = points.get(next++);
        piece.add(point);
        lowest = Math.min(lowest, point.height());
        highest = Math.max(highest, point.height());
      }
      begin = CutPoint.at(piece.getLast());
      if (next < points.size()
          && piece.size() < ExactVolume.PATH_POINTS_MAX
          && begin.point().timeUs() < limitUs) {
        begin =
            CutPoint.between(
                points.get(next - 1), points.get(next), path.at(limitUs).orElseThrow());
        piece.add(begin.point());
        lowest = Math.min(lowest, begin.minHeight());
        highest = Math.max(highest, begin.maxHeight());
      }
      pieces.add(new PathPiece(piece, lowest, highest));
    }
    return pieces;
  }

  /**
   * The point at which one piece of a flight path ends and the next begins, with the lowest and
   * highest height that the aircraft can have there. An interpolated height is rounded, so the true
   * height may be one unit higher or lower. The range is limited to the heights of the two
   * neighbouring path points, so that rounding cannot create a conflict between flights that are
   * exactly at the minimum separation.
   */
  private record CutPoint(PathPoint point, long minHeight, long maxHeight) {
    static CutPoint at(PathPoint point) {
      return new CutPoint(point, point.height(), point.height());
    }

    static CutPoint between(PathPoint before, PathPoint after, PathPoint point) {
      return new CutPoint(
          point,
          Math.max(Math.min(before.height(), after.height()), point.height() - 1),
          Math.min(Math.max(before.height(), after.height()), point.height() + 1));
    }
  }

  private static Optional<HeightBand> bufferedHeights(PathPiece piece, Datum datum, long bufferFt) {
    long buffer = datum.isInFeet() ? bufferFt : Math.ceilDiv(bufferFt * TENTHS_OF_MM_PER_FOOT, 10L);
    long floor = piece.minHeight() - buffer;
    long ceiling = Math.max(piece.maxHeight() + buffer, floor + 1);
    return HeightBand.check(datum, floor, ceiling).isPresent()
        ? Optional.empty()
        : Optional.of(new HeightBand(datum, floor, ceiling));
  }
}
