package hotline.airspace;

import com.google.common.geometry.S1Angle;
import com.google.common.geometry.S2Cap;
import com.google.common.geometry.S2Cell;
import com.google.common.geometry.S2CellId;
import com.google.common.geometry.S2LatLngRect;
import com.google.common.geometry.S2Point;
import com.google.common.geometry.S2Region;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Presents a union of {@link GroundFigure}s as an S2 region, so that S2 can cover it with cells.
 * Every approximation enlarges the region, so no part of a figure is missed.
 *
 * <p>The sides of a figure are bisected until they deviate from a great circle by less than {@link
 * #DEVIATION_TOLERANCE_RADIANS}. Each is then treated as an arc widened by its deviation and by at
 * least {@link #PADDING_MIN_RADIANS}, which absorbs the rounding error of S2's squared chord
 * lengths (at most 0.2 m).
 */
final class CoveringRegion implements S2Region {
  /** The minimum padding around each shape: one metre, expressed in radians. */
  private static final double PADDING_MIN_RADIANS = 1 / Ellipsoid.CURVATURE_RADIUS_MIN_M;

  /**
   * The deviation from a great circle at which the bisection of an edge stops: ten metres,
   * expressed in radians. This is far smaller than the finest cell.
   */
  private static final double DEVIATION_TOLERANCE_RADIANS = 10 / Ellipsoid.CURVATURE_RADIUS_MIN_M;

  /** An upper bound for the diagonal of a cell of level 0. It halves with each further level. */
  private static final double FACE_DIAGONAL_MAX_RADIANS = 2.44;

  private final List<Shape> shapes;

  CoveringRegion(Footprint footprint) {
    this(List.of(GroundFigure.of(footprint)));
  }

  /** Creates the union of one or more figures. */
  CoveringRegion(List<GroundFigure> figures) {
    shapes = figures.stream().map(CoveringRegion::toShape).toList();
  }

  private static Shape toShape(GroundFigure figure) {
    return figure.isDisc() ? new DiscShape(figure) : new EdgeChainShape(figure);
  }

  @Override
  public S2Cap getCapBound() {
    S2Point axis = shapes.get(shapes.size() / 2).capCentre();
    double radius = 0;
    for (Shape shape : shapes) {
      radius =
          Math.max(
              radius, toVec(axis).angleTo(toVec(shape.capCentre())) + shape.capRadiusRadians());
    }
    return S2Cap.fromAxisAngle(axis, S1Angle.radians(Math.min(Math.PI, radius)));
  }

  @Override
  public S2LatLngRect getRectBound() {
    return getCapBound().getRectBound();
  }

  @Override
  public boolean contains(S2Cell cell) {
    return shapes.stream().anyMatch(shape -> shape.contains(cell));
  }

  @Override
  public boolean contains(S2Point point) {
    throw new UnsupportedOperationException(
        "this region supports only cell queries, not point queries");
  }

  @Override
  public boolean mayIntersect(S2Cell cell) {
    return shapes.stream().anyMatch(shape -> shape.mayIntersect(cell));
  }

  /** Works like {@link #mayIntersect(S2Cell)}, but rejects a distant cell without building it. */
  boolean mayIntersect(S2CellId id) {
    Vec centre = toVec(id.toPoint());
    double cellReachRadians = FACE_DIAGONAL_MAX_RADIANS / (1 << id.level());
    for (Shape shape : shapes) {
      // A chord is never longer than its arc.
      double gapRadians =
          centre.chordLength(toVec(shape.capCentre()))
              - shape.capRadiusRadians()
              - cellReachRadians;
      if (gapRadians <= 2 * DEVIATION_TOLERANCE_RADIANS && shape.mayIntersect(new S2Cell(id))) {
        return true;
      }
    }
    return false;
  }

  private static S2Point toS2Point(Vec vec) {
    return new S2Point(vec.x(), vec.y(), vec.z());
  }

  private static Vec toVec(S2Point point) {
    return new Vec(point.getX(), point.getY(), point.getZ());
  }

  private sealed interface Shape {
    S2Point capCentre();

    /**
     * Returns the radius, in radians, of a spherical cap around {@link #capCentre} that contains
     * the shape and its padding.
     */
    double capRadiusRadians();

    /** Returns true only if the shape certainly contains the cell. */
    boolean contains(S2Cell cell);

    /** Returns false only if the padded shape is certainly disjoint from the cell. */
    boolean mayIntersect(S2Cell cell);
  }

  private static final class DiscShape implements Shape {
    private final S2Point centre;
    private final double innerRadiusRadians;
    private final double outerRadiusRadians;

    DiscShape(GroundFigure figure) {
      centre = toS2Point(figure.capCentre());
      innerRadiusRadians =
          figure.marginM() / Ellipsoid.CURVATURE_RADIUS_MAX_M - PADDING_MIN_RADIANS;
      outerRadiusRadians =
          figure.marginM() / Ellipsoid.CURVATURE_RADIUS_MIN_M + PADDING_MIN_RADIANS;
    }

    @Override
    public S2Point capCentre() {
      return centre;
    }

    @Override
    public double capRadiusRadians() {
      return outerRadiusRadians;
    }

    @Override
    public boolean contains(S2Cell cell) {
      return cell.getMaxDistance(centre).toAngle().radians() <= innerRadiusRadians;
    }

    @Override
    public boolean mayIntersect(S2Cell cell) {
      return cell.getDistance(centre).toAngle().radians() <= outerRadiusRadians;
    }
  }

  private static final class EdgeChainShape implements Shape {
    private final GroundFigure figure;
    private final @Nullable RingEdgeCache sides;
    private final double paddingRadians;
    private final List<GeodesicEdge> subdividedEdges = new ArrayList<>();

    EdgeChainShape(GroundFigure figure) {
      this.figure = figure;
      OutlineRing ring = figure.ring();
      sides = ring == null ? null : new RingEdgeCache(ring);
      paddingRadians = PADDING_MIN_RADIANS + figure.marginM() / Ellipsoid.CURVATURE_RADIUS_MIN_M;
    }

    private void subdivide(GeodesicEdge edge) {
      if (edge.deviationRadians() <= DEVIATION_TOLERANCE_RADIANS) {
        subdividedEdges.add(edge);
      } else {
        subdivide(edge.firstHalfEdge());
        subdivide(edge.secondHalfEdge());
      }
    }

    @Override
    public S2Point capCentre() {
      return toS2Point(figure.capCentre());
    }

    @Override
    public double capRadiusRadians() {
      return figure.capRadiusRadians() + paddingRadians;
    }

    @Override
    public boolean contains(S2Cell cell) {
      return enclosesCentre(cell) && !borderMayIntersect(cell);
    }

    @Override
    public boolean mayIntersect(S2Cell cell) {
      return borderMayIntersect(cell) || enclosesCentre(cell);
    }

    private boolean enclosesCentre(S2Cell cell) {
      return sides != null && sides.ringContains(toVec(cell.getCenter()));
    }

    private boolean borderMayIntersect(S2Cell cell) {
      Vec centre = toVec(cell.getCenter());
      double cellRadius = 0;
      for (int i = 0; i < 4; i++) {
        cellRadius = Math.max(cellRadius, centre.chordLength(toVec(cell.getVertex(i))));
      }
      if (subdividedEdges.isEmpty()) {
        figure.newEdges().forEach(this::subdivide);
      }
      for (GeodesicEdge piece : subdividedEdges) {
        // Test the bounding balls first. This is safe because a chord is never longer than its arc.
        if (piece.midpoint().chordLength(centre) - piece.boundingChordRadius() - cellRadius
                <= paddingRadians
            && cell.getDistanceToEdge(toS2Point(piece.from()), toS2Point(piece.to()))
                    .toAngle()
                    .radians()
                <= piece.deviationRadians() + paddingRadians) {
          return true;
        }
      }
      return false;
    }
  }
}
