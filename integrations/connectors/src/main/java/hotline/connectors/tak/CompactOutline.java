package hotline.connectors.tak;

import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.geom.Polygon;
import org.locationtech.jts.operation.buffer.BufferOp;
import org.locationtech.jts.operation.buffer.BufferParameters;
import org.locationtech.jts.operation.overlayng.OverlayNG;
import org.locationtech.jts.operation.overlayng.OverlayNGRobust;
import org.locationtech.jts.simplify.TopologyPreservingSimplifier;

/**
 * Reduces the corners of a polygon, so that it fits into one CoT event. The result always contains
 * the original, because a crew must never take declared airspace for free.
 */
final class CompactOutline {
  static final int CORNERS_MAX = 24;

  private static final double TOLERANCE_GROWTH_FACTOR = 1.5;

  /** An additional margin of about 2 m, which exceeds the rounding of the encoded corners. */
  private static final double MARGIN_DEGREES = 0.000_02;

  private static final BufferParameters MITRED_CORNERS =
      new BufferParameters(1, BufferParameters.CAP_SQUARE, BufferParameters.JOIN_MITRE, 5);

  private CompactOutline() {}

  /** Returns a polygon of at most {@link #CORNERS_MAX} corners that contains the given one. */
  static Polygon enclosing(Polygon exact) {
    if (fits(exact)) {
      return exact;
    }
    Geometry world = exact.getFactory().toGeometry(new Envelope(-180, 180, -90, 90));
    double size = exact.getEnvelopeInternal().maxExtent();
    for (double tolerance = Math.max(size / 2_000, MARGIN_DEGREES);
        tolerance < size;
        tolerance *= TOLERANCE_GROWTH_FACTOR) {
      Geometry simplified = TopologyPreservingSimplifier.simplify(exact, tolerance);
      if (fits(simplified)) {
        Geometry widened =
            BufferOp.bufferOp(simplified, tolerance + MARGIN_DEGREES, MITRED_CORNERS);
        if (OverlayNGRobust.overlay(widened, world, OverlayNG.INTERSECTION)
            instanceof Polygon clipped) {
          Polygon filled = exact.getFactory().createPolygon(clipped.getExteriorRing());
          if (fits(filled) && filled.covers(exact)) {
            return filled;
          }
        }
      }
    }
    return (Polygon) exact.getEnvelope();
  }

  private static boolean fits(Geometry outline) {
    // A ring repeats its first corner at the end.
    return outline.getNumPoints() <= CORNERS_MAX + 1;
  }
}
