package hotline.node.service.message;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.api.view.FlightViews;
import hotline.formats.AreaGeometry;
import hotline.line.message.KeepOutArea;
import hotline.node.base.Micros;
import hotline.node.message.PlaceText;
import hotline.node.service.common.LongEdges;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Determines what a keep-out protects, and what a new version of it no longer does. */
public final class KeepOutGeometry {
  private static final double TOLERANCE_M = 1;

  /** The accuracy with which {@link LongEdges} follows a parallel, which two versions can share. */
  private static final double SHARED_EDGE_TOLERANCE_M = 110;

  private KeepOutGeometry() {}

  /**
   * Returns the footprints of an area. A polygon's long edges are read in both ways. If that gives
   * no valid outline, the result is a circle around the area, because one keep-out must not prevent
   * the check of all others.
   */
  public static List<Footprint> footprintsOf(KeepOutArea area) {
    try {
      return area.isPolygon()
          ? List.of(LongEdges.addCorners(new Outline(area.points())))
          : area.footprints();
    } catch (RuntimeException _) {
      Position centre = area.points().getFirst();
      long reachMm = area.points().stream().mapToLong(centre::distanceMm).max().orElseThrow();
      return reachMm + area.radiusMm() <= Circle.RADIUS_MAX_MM || !area.isPolygon()
          ? List.of(new Circle(centre, reachMm + area.radiusMm()))
          : area.footprints();
    }
  }

  /** Returns the footprints that a receiver protects if it is sent these points and radius. */
  public static List<Footprint> footprintsOf(List<Position> points, long radiusMm) {
    Datum datum = Datum.STANDARD_PRESSURE;
    return footprintsOf(
        new KeepOutArea(
            points,
            radiusMm,
            new HeightBand(datum, datum.least(), datum.most()),
            new TimeInterval(0, TimeInterval.MAX_US)));
  }

  /**
   * States what {@code before} protects from {@code nowUs} on, but {@code after} does not. A
   * doubtful case counts as a loss.
   */
  public static Optional<Sentence> describeLoss(
      KeepOutArea before, KeepOutArea after, long nowUs, long datumMarginFt) {
    long fromUs = Math.max(nowUs, before.times().startUs());
    if (fromUs >= before.times().endUs()) {
      return Optional.empty();
    }
    List<Sentence> lost = new ArrayList<>();
    if (!coversGround(after, before)) {
      lost.add(Sentence.of("keep-out.loss.area"));
    }
    if (!coversLevels(after.heights(), before.heights(), datumMarginFt)) {
      lost.add(Sentence.of("keep-out.loss.levels"));
    }
    if (after.times().startUs() > fromUs) {
      lost.add(Sentence.of("keep-out.loss.before", Micros.toInstant(after.times().startUs())));
    }
    if (after.times().endUs() < before.times().endUs()) {
      lost.add(Sentence.of("keep-out.loss.after", Micros.toInstant(after.times().endUs())));
    }
    return lost.isEmpty() ? Optional.empty() : Optional.of(Sentence.of("keep-out.loss", lost));
  }

  private static boolean coversGround(KeepOutArea outer, KeepOutArea inner) {
    if (outer.isPolygon() == inner.isPolygon() && outer.points().equals(inner.points())) {
      return outer.radiusMm() >= inner.radiusMm();
    }
    boolean mayShareEdges =
        outer.isPolygon()
            && inner.isPolygon()
            && AreaGeometry.coversOnGrid(outer.points(), inner.points());
    return AreaGeometry.covers(
        footprintsOf(outer),
        footprintsOf(inner),
        mayShareEdges ? SHARED_EDGE_TOLERANCE_M : TOLERANCE_M);
  }

  private static boolean coversLevels(
      HeightBand outerBand, HeightBand innerBand, long datumMarginFt) {
    FlightViews.Band outer = PlaceText.describeBand(outerBand);
    FlightViews.Band inner = PlaceText.describeBand(innerBand);
    long marginFt = outer.datum() == inner.datum() ? 0 : datumMarginFt;
    return (outer.startsAtGround()
            || outer.toFeet(outer.floor()) + marginFt <= inner.toFeet(inner.floor()))
        && (outer.hasNoCeiling()
            || outer.toFeet(outer.ceiling()) - marginFt >= inner.toFeet(inner.ceiling()));
  }
}
