package hotline.traffic.area;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.traffic.separation.Interval;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The horizontal shape of a volume or an extent, precomputed so that many trajectories can be
 * tested against it.
 */
abstract sealed class GroundShape {
  /** The centre of a bounding sphere that contains the shape. */
  final Vector3 centre;

  final double radiusM;

  private GroundShape(Vector3 centre, double radiusM) {
    this.centre = centre;
    this.radiusM = radiusM;
  }

  /** Encloses the corners, with an allowance for the curved edges between them. */
  private GroundShape(List<Vector3> corners) {
    Vector3 direction = corners.stream().reduce(Vector3::plus).orElseThrow().normalised();
    Vector3 middle = Vector3.of(direction.times(6_371_000).toPosition());
    double farthestM =
        corners.stream().mapToDouble(each -> each.minus(middle).length()).max().orElseThrow();
    // A ball that covers more than a hemisphere need not contain the edges between its points.
    this(middle, farthestM > 8_000_000 ? 13_000_000 : 1.01 * farthestM + 100);
  }

  static GroundShape of(Footprint footprint) {
    return switch (footprint) {
      case Circle circle -> new Disc(circle);
      case Outline outline -> new Polygon(outline.vertices().stream().map(Vector3::of).toList());
    };
  }

  static GroundShape of(Cells cells) {
    return new CellSet(cells);
  }

  /**
   * Returns the times at which a trajectory is inside, in ascending order.
   *
   * @param window a finite interval during which the trajectory is within the enclosing ball
   */
  abstract List<Interval> intervals(Trajectory trajectory, Interval window);

  /**
   * A circular shape, represented as the part of the Earth's surface inside its bounding sphere.
   */
  private static final class Disc extends GroundShape {
    Disc(Circle circle) {
      Vector3 middle = Vector3.of(circle.centre());
      Position edge = circle.centre().toward(45_000, circle.radiusMm());
      super(middle, Vector3.of(edge).minus(middle).length());
    }

    @Override
    List<Interval> intervals(Trajectory trajectory, Interval window) {
      return List.of(window);
    }
  }

  /**
   * A polygon in the gnomonic projection, where both its edges and a trajectory are straight. The
   * edges are thus great ellipses, which are within 1 m of a geodesic of 100 km.
   */
  private static final class Polygon extends GroundShape {
    private final Vector3 projectionNormal;
    private final Vector3 xAxis;
    private final Vector3 yAxis;
    private final double[] projectedXs;
    private final double[] projectedYs;

    Polygon(List<Vector3> corners) {
      super(corners);
      projectionNormal = centre.normalised();
      xAxis = projectionNormal.perpendicular();
      yAxis = projectionNormal.cross(xAxis);
      projectedXs = corners.stream().mapToDouble(each -> project(each, xAxis)).toArray();
      projectedYs = corners.stream().mapToDouble(each -> project(each, yAxis)).toArray();
    }

    private double project(Vector3 point, Vector3 axis) {
      return point.dot(axis) / point.dot(projectionNormal);
    }

    /** Cuts the window wherever an edge is crossed, and tests the middle of each part. */
    @Override
    List<Interval> intervals(Trajectory trajectory, Interval window) {
      Vector3 from = trajectory.ecefAt(window.fromS());
      Vector3 to = trajectory.ecefAt(window.untilS());
      double x = project(from, xAxis);
      double y = project(from, yAxis);
      double dx = project(to, xAxis) - x;
      double dy = project(to, yAxis) - y;
      double[] cuts = new double[projectedXs.length + 2];
      int count = 1;
      for (int i = 0, j = projectedXs.length - 1; i < projectedXs.length; j = i++) {
        double sideI = dx * (projectedYs[i] - y) - dy * (projectedXs[i] - x);
        double sideJ = dx * (projectedYs[j] - y) - dy * (projectedXs[j] - x);
        if ((sideI > 0) != (sideJ > 0)) {
          double share =
              ((projectedXs[i] - x) * (projectedYs[j] - y)
                      - (projectedYs[i] - y) * (projectedXs[j] - x))
                  / (sideJ - sideI);
          cuts[count++] = Math.clamp(share, 0, 1);
        }
      }
      cuts[count++] = 1;
      Arrays.sort(cuts, 0, count);
      List<Interval> intervals = new ArrayList<>();
      double lengthS = window.untilS() - window.fromS();
      for (int i = 1; i < count; i++) {
        double middle = (cuts[i - 1] + cuts[i]) / 2;
        if (cuts[i - 1] < cuts[i] && contains(x + middle * dx, y + middle * dy)) {
          Interval.of(window.fromS() + cuts[i - 1] * lengthS, window.fromS() + cuts[i] * lengthS)
              .ifPresent(intervals::add);
        }
      }
      return intervals;
    }

    private boolean contains(double x, double y) {
      boolean intervals = false;
      for (int i = 0, j = projectedXs.length - 1; i < projectedXs.length; j = i++) {
        if ((projectedYs[i] > y) != (projectedYs[j] > y)
            && x
                < projectedXs[i]
                    + (y - projectedYs[i])
                        / (projectedYs[j] - projectedYs[i])
                        * (projectedXs[j] - projectedXs[i])) {
          intervals = !intervals;
        }
      }
      return intervals;
    }
  }

  /**
   * A shape made of grid cells. Cells are at least 1 km wide, so a trajectory is sampled once per
   * second.
   */
  private static final class CellSet extends GroundShape {
    private final Cells cells;

    CellSet(Cells cells) {
      super(
          Arrays.stream(cells.ids())
              .boxed()
              .flatMap(id -> Cells.corners(id).stream())
              .map(Vector3::of)
              .toList());
      this.cells = cells;
    }

    @Override
    List<Interval> intervals(Trajectory trajectory, Interval window) {
      List<Interval> intervals = new ArrayList<>();
      for (int step = 0; window.fromS() + step < window.untilS(); step++) {
        double atS = window.fromS() + step;
        if (cells.contains(trajectory.positionAt(atS))) {
          intervals.add(new Interval(atS, Math.min(atS + 1, window.untilS())));
        }
      }
      return intervals;
    }
  }
}
