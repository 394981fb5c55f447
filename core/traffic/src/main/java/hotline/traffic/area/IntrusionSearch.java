package hotline.traffic.area;

import hotline.traffic.separation.Interval;
import hotline.traffic.watch.AircraftState;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Finds the intrusions of one instant, with a bounded amount of work. Not thread-safe. */
final class IntrusionSearch {
  private static final int SHAPE_TESTS_MAX = 2_000_000;
  private static final int INTRUSIONS_MAX = 100_000;

  /**
   * An aircraft that leaves its own volumes for less than this time is treated as staying inside,
   * because such gaps are rounding errors.
   */
  private static final double ROUNDING_TOLERANCE_S = 0.001;

  private final AreaIndex index;
  private final long nowUs;
  private final long datumMarginFt;
  private final Function<AircraftState, Set<String>> areasAtEveryLevel;
  private final Map<String, Map<String, Intrusion>> intrusionsByArea = new HashMap<>();
  private int shapeTestCount;
  private int intrusionCount;
  private boolean complete = true;

  IntrusionSearch(
      AreaIndex index,
      long nowUs,
      long datumMarginFt,
      Function<AircraftState, Set<String>> areasAtEveryLevel) {
    this.areasAtEveryLevel = areasAtEveryLevel;
    this.index = index;
    this.nowUs = nowUs;
    this.datumMarginFt = datumMarginFt;
  }

  void checkAircraft(AircraftState aircraft, boolean own) {
    if (shapeTestCount > SHAPE_TESTS_MAX || intrusionCount > INTRUSIONS_MAX) {
      complete = false;
      return;
    }
    Trajectory trajectory = new Trajectory(aircraft);
    // A stranger without a height is checked only against the selected areas. Otherwise, every
    // primary radar track below a volume would raise a warning.
    Set<String> onlyAreas =
        !own && trajectory.hasNoHeight() ? areasAtEveryLevel.apply(aircraft) : null;
    if (onlyAreas != null && onlyAreas.isEmpty()) {
      return;
    }
    List<Interval> declared = null;
    for (AreaIndex.AreaPart part : index.partsNear(trajectory, own)) {
      shapeTestCount++;
      if (part.area().members().contains(aircraft.id())
          || (onlyAreas != null && !onlyAreas.contains(part.area().id()))) {
        continue;
      }
      List<Interval> entered = part.intervalsInside(trajectory, datumMarginFt);
      if (entered.isEmpty()) {
        continue;
      }
      if (declared == null) {
        declared = intervalsInDeclaredVolumes(aircraft.id(), trajectory);
      }
      // Once the other party has disclosed its volumes near our plans, its extents are no reason
      // to warn about an aircraft that is within its own volumes.
      boolean always = !part.area().own() && (part.exact() || part.area().unanswered());
      double entryS = firstTimeOutsideS(entered, always ? List.of() : declared);
      if (!Double.isNaN(entryS)) {
        recordIntrusion(
            part.area().id(),
            new Intrusion(
                aircraft.id(),
                entryS == 0,
                nowUs + Math.round(entryS * 1e6),
                part.exact(),
                !trajectory.hasNoHeight() && !trajectory.reportsHeightIn(part.heights().datum())));
      }
    }
  }

  /** Returns when an aircraft is certainly within the volumes that were declared for it. */
  private List<Interval> intervalsInDeclaredVolumes(String track, Trajectory trajectory) {
    return index.volumesDeclaredFor(track).stream()
        .flatMap(part -> part.intervalsInside(trajectory, -datumMarginFt).stream())
        .sorted(Comparator.comparingDouble(Interval::fromS))
        .toList();
  }

  /** Returns the first time in {@code times} that is in none of {@code excluded}, or NaN. */
  private static double firstTimeOutsideS(List<Interval> times, List<Interval> excluded) {
    for (Interval each : times) {
      double atS = each.fromS();
      for (Interval skipped : excluded) {
        if (skipped.fromS() <= atS + ROUNDING_TOLERANCE_S) {
          atS = Math.max(atS, skipped.untilS());
        }
      }
      if (atS == each.fromS() || atS + ROUNDING_TOLERANCE_S < each.untilS()) {
        return atS;
      }
    }
    return Double.NaN;
  }

  /**
   * Records an intrusion. If the aircraft already has one in the area, an exact intrusion takes
   * precedence over a coarse one, and otherwise the earlier one does.
   */
  private void recordIntrusion(String area, Intrusion next) {
    Map<String, Intrusion> byTrack = intrusionsByArea.computeIfAbsent(area, _ -> new HashMap<>());
    Intrusion known = byTrack.get(next.track());
    if (known == null) {
      intrusionCount++;
    }
    if (known == null
        || (known.exact() == next.exact() ? next.entryUs() < known.entryUs() : next.exact())) {
      byTrack.put(next.track(), next);
    }
  }

  /** Returns the intrusions by area and track. */
  Map<String, Map<String, Intrusion>> intrusionsByArea() {
    return intrusionsByArea;
  }

  boolean isComplete() {
    return complete;
  }
}
