package hotline.safetynet.boundary;

import hotline.airspace.Position;
import hotline.line.terms.AgreedLine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The geometry of an agreed line, as seen by one party. This class is immutable. */
final class WatchedLine {
  /** Over this length, a great circle is within a metre of the geodesic. */
  private static final long PIECE_MAX_MM = 100_000_000;

  /** A part of the line, with the directions to its left and along it. */
  private record Piece(SpherePoint from, SpherePoint to, SpherePoint left, SpherePoint along) {
    boolean isBeside(SpherePoint point) {
      return point.dot(from) > 0
          && point.dot(along) >= from.dot(along)
          && point.dot(along) <= to.dot(along);
    }
  }

  /** A point at which a path meets the centre line, as a share of that path. */
  record Cut(double share, boolean toLeft) {}

  final AgreedLine agreed;
  final double halfWidthM;
  private final String party;
  private final List<Piece> pieces = new ArrayList<>();

  WatchedLine(AgreedLine agreed, String party) {
    this.agreed = agreed;
    this.party = party;
    halfWidthM = agreed.widthMm() / 2_000.0;
    for (int i = 1; i < agreed.points().size(); i++) {
      Position start = agreed.points().get(i - 1);
      Position end = agreed.points().get(i);
      for (long left = Math.ceilDiv(start.distanceMm(end), PIECE_MAX_MM); left > 0; left--) {
        Position next =
            left == 1
                ? end
                : start.toward(start.initialBearingMillidegrees(end), start.distanceMm(end) / left);
        SpherePoint from = SpherePoint.of(start);
        SpherePoint to = SpherePoint.of(next);
        pieces.add(
            new Piece(
                from, to, from.poleWith(to), from.poleWith(to).poleWith(from.towards(to, 0.5))));
        start = next;
      }
    }
  }

  /** Returns the distance of a point from the centre line, which is negative on the right. */
  double leftM(SpherePoint point) {
    double nearestM = Double.MAX_VALUE;
    double side = 0;
    for (Piece each : pieces) {
      double across = point.dot(each.left);
      double distanceM =
          each.isBeside(point)
              ? Math.abs(across) * SpherePoint.RADIUS_M
              : Math.min(point.distanceM(each.from), point.distanceM(each.to));
      if (distanceM <= nearestM) {
        // Beyond a sharp corner, only both of its pieces together tell the side.
        side = distanceM < nearestM ? across : side + across;
        nearestM = distanceM;
      }
    }
    return Math.copySign(nearestM, side);
  }

  /** Returns where a straight path meets the centre line, in the order in which it does. */
  List<Cut> cuts(SpherePoint start, SpherePoint end) {
    List<Cut> cuts = new ArrayList<>();
    SpherePoint leftOfPath = start.poleWith(end);
    for (Piece each : pieces) {
      double before = start.dot(each.left);
      double after = end.dot(each.left);
      if ((before > 0) != (after > 0)
          && (each.from.dot(leftOfPath) > 0) != (each.to.dot(leftOfPath) > 0)
          && start.dot(each.from) > 0) {
        cuts.add(new Cut(before / (before - after), after > 0));
      }
    }
    cuts.sort(Comparator.comparingDouble(Cut::share));
    return cuts;
  }

  /**
   * Returns whether a side is this party's. One without a name is if the other is another party's.
   */
  boolean isOurSide(boolean left) {
    return (left ? agreed.left() : agreed.right())
        .map(party::equals)
        .orElseGet(() ->
            (left ? agreed.right() : agreed.left())
                .filter(each -> !each.equals(party))
                .isPresent());
  }

  boolean appliesAt(PathFix fix, long datumMarginFt) {
    return agreed.band().map(band -> fix.mayBeWithin(band, 0, datumMarginFt)).orElse(true);
  }
}
