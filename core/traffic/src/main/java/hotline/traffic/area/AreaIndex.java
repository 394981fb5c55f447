package hotline.traffic.area;

import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.traffic.separation.Interval;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.index.strtree.STRtree;

/**
 * A spatial index of the volumes and extents that are active within the next minute.
 *
 * <p>Shapes are projected onto one plane. A projection never makes a distance longer, so the index
 * misses nothing at a pole or at the antimeridian. This class is not thread-safe.
 */
final class AreaIndex {
  /**
   * One exact volume or one coarse extent of an area. {@code active} is the period in which it
   * applies, in seconds from now.
   */
  record AreaPart(
      ProtectedArea area, GroundShape shape, HeightBand heights, Interval active, boolean exact) {
    /** Returns the times at which a trajectory is in this part, in ascending order. */
    List<Interval> intervalsInside(Trajectory trajectory, long datumMarginFt) {
      return trajectory
          .intervalInHeightBand(heights, datumMarginFt)
          .flatMap(active::meet)
          .flatMap(window ->
              trajectory.intervalInSphere(shape.centre, shape.radiusM).flatMap(window::meet))
          .map(window -> shape.intervals(trajectory, window))
          .orElse(List.of());
    }
  }

  private final IdentityHashMap<Object, GroundShape> shapeCache = new IdentityHashMap<>();
  private final Map<String, List<AreaPart>> volumesByMemberTrack = new HashMap<>();
  private final STRtree ownAreaTree = new STRtree();
  private final STRtree foreignAreaTree = new STRtree();
  private final Vector3 xAxis;
  private final Vector3 yAxis;

  /** Builds the index, reusing the shapes that the previous index has prepared. */
  AreaIndex(Collection<ProtectedArea> areas, long nowUs, Optional<AreaIndex> previous) {
    List<AreaPart> parts = new ArrayList<>();
    for (ProtectedArea area : areas) {
      int first = parts.size();
      for (Volume each : area.volumes()) {
        activeInterval(each.times(), nowUs)
            .ifPresent(active -> {
              GroundShape shape =
                  cachedShape(each, previous, () -> GroundShape.of(each.footprint()));
              parts.add(new AreaPart(area, shape, each.heights(), active, true));
            });
      }
      for (String member : area.members()) {
        volumesByMemberTrack
            .computeIfAbsent(member, _ -> new ArrayList<>())
            .addAll(parts.subList(first, parts.size()));
      }
      for (Extent each : area.extents()) {
        activeInterval(each.times(), nowUs)
            .ifPresent(active -> {
              GroundShape shape = cachedShape(each, previous, () -> GroundShape.of(each.cells()));
              parts.add(new AreaPart(area, shape, each.heights(), active, false));
            });
      }
    }
    Vector3 up =
        parts.stream()
            .map(each -> each.shape().centre)
            .reduce(new Vector3(0, 0, 0), Vector3::plus)
            .normalised();
    xAxis = up.perpendicular();
    yAxis = up.cross(xAxis);
    for (AreaPart part : parts) {
      if (part.area().enabled()) {
        Envelope box = projectedEnvelope(part.shape().centre, part.shape().centre);
        box.expandBy(part.shape().radiusM);
        (part.area().own() ? ownAreaTree : foreignAreaTree).insert(box, part);
      }
    }
  }

  private GroundShape cachedShape(
      Object key, Optional<AreaIndex> previous, Supplier<GroundShape> make) {
    return shapeCache.computeIfAbsent(
        key, _ -> previous.map(index -> index.shapeCache.get(key)).orElseGet(make));
  }

  private static Optional<Interval> activeInterval(TimeInterval times, long nowUs) {
    return Interval.of(
        Math.max(0, (times.startUs() - nowUs) / 1e6),
        Math.min(AreaWatch.LOOK_AHEAD_S, (times.endUs() - nowUs) / 1e6));
  }

  private Envelope projectedEnvelope(Vector3 from, Vector3 to) {
    return new Envelope(from.dot(xAxis), to.dot(xAxis), from.dot(yAxis), to.dot(yAxis));
  }

  /** Returns the parts of enabled areas that a trajectory may enter. */
  List<AreaPart> partsNear(Trajectory trajectory, boolean alsoForeign) {
    Envelope box =
        projectedEnvelope(trajectory.ecefAt(0), trajectory.ecefAt(AreaWatch.LOOK_AHEAD_S));
    List<AreaPart> found = new ArrayList<>();
    if (alsoForeign) {
      foreignAreaTree.query(box, part -> found.add((AreaPart) part));
    }
    ownAreaTree.query(box, part -> found.add((AreaPart) part));
    return found;
  }

  /** Returns the volumes that were declared for a track. */
  List<AreaPart> volumesDeclaredFor(String track) {
    return volumesByMemberTrack.getOrDefault(track, List.of());
  }
}
