package hotline.safetynet.boundary;

import org.jspecify.annotations.Nullable;

/**
 * Follows one path past one line. It is the only definition of a crossing, for reported and for
 * predicted paths: a path crosses where it passes the near edge, provided that it then goes well
 * beyond it. This class is not thread-safe.
 */
final class LinePassage {
  /** How far beyond the edge a path must lead, so that jitter along the line is no crossing. */
  static final double MARGIN_M = 926;

  /** How long it must stay there, so that an outlier is none either. */
  private static final long CONFIRMATION_US = 4_000_000;

  /** Where a path has passed the near edge. */
  record Edge(PathFix fix, boolean toLeft) {}

  private final WatchedLine line;
  private PathFix last;
  private double leftM;

  /** False from a crossing of a wide line until the path has left that line. */
  private boolean isArmed;

  private boolean isBeyondCentre;
  private @Nullable Edge edge;
  private long deepSinceUs = Long.MAX_VALUE;

  LinePassage(WatchedLine line, PathFix first) {
    this.line = line;
    last = first;
    leftM = line.leftM(first.point());
    isArmed = Math.abs(leftM) >= line.halfWidthM;
  }

  /** Returns a copy, which can be continued along a prediction. */
  LinePassage copy() {
    var copy = new LinePassage(line, last);
    copy.isArmed = isArmed;
    copy.isBeyondCentre = isBeyondCentre;
    copy.edge = edge;
    return copy;
  }

  PathFix last() {
    return last;
  }

  /** Returns how far the path is outside the line. */
  double clearanceM() {
    return Math.abs(leftM) - line.halfWidthM;
  }

  boolean isLeft() {
    return leftM > 0;
  }

  boolean isPastEdge() {
    return edge != null;
  }

  /** Returns the crossing that lacks only its confirmation, which counts if the path ends here. */
  @Nullable Edge unconfirmed() {
    return deepSinceUs == Long.MAX_VALUE ? null : edge;
  }

  /** Continues the path, and returns the crossing that this confirms, if any. */
  @Nullable Edge moveTo(PathFix next) {
    PathFix before = last;
    double beforeM = leftM;
    last = next;
    leftM = line.leftM(next.point());
    if (!isArmed) {
      isArmed = clearanceM() > MARGIN_M;
      return null;
    }
    double toEdgeM = Math.max(0, Math.abs(beforeM) - line.halfWidthM);
    for (WatchedLine.Cut cut : line.cuts(before.point(), next.point())) {
      isBeyondCentre = !isBeyondCentre;
      if (edge == null) {
        edge =
            new Edge(
                before.towards(next, toEdgeM == 0 ? 0 : cut.share() * toEdgeM / Math.abs(beforeM)),
                cut.toLeft());
      }
    }
    double depthM = isBeyondCentre ? line.halfWidthM + Math.abs(leftM) : -clearanceM();
    if (depthM <= 0 && !isBeyondCentre) {
      edge = null;
    } else if (edge == null) {
      edge = new Edge(before.towards(next, toEdgeM / (toEdgeM + depthM)), beforeM < 0);
    }
    deepSinceUs = depthM > MARGIN_M ? Math.min(deepSinceUs, next.timeUs()) : Long.MAX_VALUE;
    if (deepSinceUs > next.timeUs() - CONFIRMATION_US) {
      return null;
    }
    Edge crossed = edge;
    edge = null;
    isBeyondCentre = false;
    isArmed = clearanceM() > MARGIN_M;
    deepSinceUs = Long.MAX_VALUE;
    return crossed;
  }
}
