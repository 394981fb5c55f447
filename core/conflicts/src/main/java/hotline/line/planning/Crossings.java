package hotline.line.planning;

import hotline.airspace.Cells;
import hotline.airspace.Extent;
import hotline.airspace.FlightPath;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.AgreedLine;
import hotline.line.terms.Terms;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Determines which of the boundary lines and corridors defined in the terms a flight crosses or
 * uses. Create one instance for each version of the terms. This class is immutable.
 *
 * <p>If only a notice's extents are known, the flight may cross a line if they share a grid cell
 * with it. If the exact volumes are known, a volume crosses a line if its footprint intersects the
 * line at heights to which the line applies. A line is taken to extend {@value
 * #BOUNDARY_HALF_WIDTH_MM} mm to each side, and a corridor to its width. The crossing time is when
 * the flight path reaches the line or, if that is unknown, when the volume begins.
 */
public final class Crossings {
  private static final long BOUNDARY_HALF_WIDTH_MM = 1_000;

  /**
   * The maximum length, in millimetres, of the pieces into which a boundary line or corridor is
   * divided for intersection tests.
   */
  private static final long BOUNDARY_PIECE_LENGTH_MAX_MM = 100_000_000;

  /**
   * The maximum number of pieces between two consecutive points of a boundary line. If the points
   * are too far apart for this limit, the pieces are made longer.
   */
  private static final int PIECES_PER_LEG_MAX = 256;

  private static final double FULL_TURN_NANODEGREES = 360e9;
  private static final int COVERING_GRID_LEVEL = 11;
  private static final int COVERING_CELLS_PER_LINE_MAX = 512;
  private static final int COVERING_CELLS_PER_PIECE_MAX = 64;

  /**
   * A boundary line or corridor from the terms, with the outlines of its pieces and the grid cells
   * that cover them.
   */
  private record LineGeometry(AgreedLine line, List<Outline> pieces, Cells cover) {}

  private final List<LineGeometry> lines;
  private final long datumMarginFt;

  /** Precomputes the shapes of the boundary lines and corridors in the given terms. */
  public Crossings(Terms terms) {
    lines = terms.agreedLines().stream().map(Crossings::computeGeometry).toList();
    datumMarginFt = terms.separation().datumMarginFt();
  }

  private static LineGeometry computeGeometry(AgreedLine line) {
    long radiusMm = Math.max(BOUNDARY_HALF_WIDTH_MM, line.widthMm() / 2);
    List<Outline> pieces = new ArrayList<>();
    for (int i = 1; i < line.points().size(); i++) {
      Position from = line.points().get(i - 1);
      Position to = line.points().get(i);
      long lengthMm = from.distanceMm(to);
      int count =
          Math.clamp(Math.ceilDiv(lengthMm, BOUNDARY_PIECE_LENGTH_MAX_MM), 1, PIECES_PER_LEG_MAX);
      long bearing = from.initialBearingMillidegrees(to);
      Position before = from;
      for (int piece = 1; piece <= count; piece++) {
        Position next = piece == count ? to : from.toward(bearing, lengthMm / count * piece);
        pieces.add(Outline.around(List.of(before, next), radiusMm));
        before = next;
      }
    }
    List<Cells> covers =
        pieces.stream()
            .map(piece -> Cells.covering(piece, COVERING_GRID_LEVEL, COVERING_CELLS_PER_PIECE_MAX))
            .toList();
    return new LineGeometry(line, pieces, Cells.union(covers, COVERING_CELLS_PER_LINE_MAX));
  }

  /** Returns whether the terms define no boundary lines or corridors. */
  public boolean hasNoLinesOrCorridors() {
    return lines.isEmpty();
  }

  /**
   * Returns the boundary lines and corridors that a notice's extents may cross, in the order in
   * which the terms list them.
   *
   * @param signedAtUs when the notice was signed
   */
  public List<LineCrossing> findPossibleCrossings(List<Extent> extents, long signedAtUs) {
    List<LineCrossing> found = new ArrayList<>();
    for (LineGeometry geometry : lines) {
      extents.stream()
          .filter(extent -> appliesAtHeights(geometry.line(), extent.heights()))
          .filter(extent -> geometry.cover().meets(extent.cells()))
          .mapToLong(extent -> extent.times().startUs())
          .min()
          .ifPresent(
              atUs -> found.add(new LineCrossing(geometry.line(), false, atUs, atUs - signedAtUs)));
    }
    return found;
  }

  /**
   * Returns the boundary lines and corridors that the exact volumes cross, in the order in which
   * the terms list them.
   */
  public List<LineCrossing> findExactCrossings(List<ExactVolume> volumes, long signedAtUs) {
    List<LineCrossing> found = new ArrayList<>();
    for (LineGeometry geometry : lines) {
      volumes.stream()
          .flatMapToLong(volume -> crossingTimeUs(geometry, volume).stream())
          .min()
          .ifPresent(
              atUs -> found.add(new LineCrossing(geometry.line(), true, atUs, atUs - signedAtUs)));
    }
    return found;
  }

  /**
   * Returns the boundary lines and corridors that another party's flight may cross. A crossing is
   * exact if a disclosed volume shows it, and is otherwise estimated from the notice's extents.
   */
  public List<LineCrossing> findBestKnownCrossings(
      List<Extent> extents, List<ExactVolume> disclosedVolumes, long signedAtUs) {
    List<LineCrossing> coarse = findPossibleCrossings(extents, signedAtUs);
    if (coarse.isEmpty() || disclosedVolumes.isEmpty()) {
      return coarse;
    }
    List<LineCrossing> exact = findExactCrossings(disclosedVolumes, signedAtUs);
    return coarse.stream()
        .map(possible ->
            exact.stream()
                .filter(each -> each.line().equals(possible.line()))
                .findFirst()
                .orElse(possible))
        .toList();
  }

  private boolean appliesAtHeights(AgreedLine line, HeightBand heights) {
    return line.band().map(band -> band.overlaps(heights, datumMarginFt)).orElse(true);
  }

  private OptionalLong crossingTimeUs(LineGeometry geometry, ExactVolume volume) {
    if (!appliesAtHeights(geometry.line(), volume.volume().heights())
        || geometry.pieces().stream().noneMatch(volume.volume().footprint()::intersects)) {
      return OptionalLong.empty();
    }
    OptionalLong onPath = pathCrossingTimeUs(geometry, volume.path());
    return onPath.isPresent() ? onPath : OptionalLong.of(volume.volume().times().startUs());
  }

  /**
   * Returns when a flight path first enters a corridor or reaches a boundary line. Returns empty if
   * it never does, or if the path is null.
   */
  private static OptionalLong pathCrossingTimeUs(LineGeometry geometry, @Nullable FlightPath path) {
    if (path == null) {
      return OptionalLong.empty();
    }
    List<PathPoint> points = path.points();
    for (int i = 0; i < points.size(); i++) {
      PathPoint to = points.get(i);
      OptionalLong legCrossingUs =
          i == 0 ? OptionalLong.empty() : legCrossingTimeUs(geometry, points.get(i - 1), to);
      if (legCrossingUs.isPresent()) {
        return legCrossingUs;
      }
      if (geometry.pieces().stream().anyMatch(piece -> piece.contains(to.position()))) {
        return OptionalLong.of(to.timeUs());
      }
    }
    return OptionalLong.empty();
  }

  /**
   * Returns when a leg of a flight path first crosses a boundary line or the centre line of a
   * corridor, or empty if it does not. Both are treated as straight in latitude and longitude,
   * which is accurate enough for a time in minutes.
   */
  private static OptionalLong legCrossingTimeUs(
      LineGeometry geometry, PathPoint from, PathPoint to) {
    List<Position> line = geometry.line().points();
    double abX = eastwardOffsetNanodegrees(from.position(), to.position());
    double abY = northwardOffsetNanodegrees(from.position(), to.position());
    double earliestFraction = 2;
    for (int i = 1; i < line.size(); i++) {
      double acX = eastwardOffsetNanodegrees(from.position(), line.get(i - 1));
      double acY = northwardOffsetNanodegrees(from.position(), line.get(i - 1));
      double cdX = eastwardOffsetNanodegrees(line.get(i - 1), line.get(i));
      double cdY = northwardOffsetNanodegrees(line.get(i - 1), line.get(i));
      double cross = abX * cdY - abY * cdX;
      double onPath = (acX * cdY - acY * cdX) / cross;
      double onLine = (acX * abY - acY * abX) / cross;
      if (cross != 0 && onPath >= 0 && onPath <= 1 && onLine >= 0 && onLine <= 1) {
        earliestFraction = Math.min(earliestFraction, onPath);
      }
    }
    return earliestFraction > 1
        ? OptionalLong.empty()
        : OptionalLong.of(
            from.timeUs() + Math.round(earliestFraction * (to.timeUs() - from.timeUs())));
  }

  /**
   * Returns the eastward difference in longitude, in nanodegrees, taking the shorter way around the
   * globe.
   */
  private static double eastwardOffsetNanodegrees(Position from, Position to) {
    return Math.IEEEremainder(
        (double) to.lngNanodegrees() - from.lngNanodegrees(), FULL_TURN_NANODEGREES);
  }

  private static double northwardOffsetNanodegrees(Position from, Position to) {
    return (double) to.latNanodegrees() - from.latNanodegrees();
  }
}
