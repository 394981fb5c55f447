package hotline.safetynet.area;

import hotline.line.base.EntityId;
import hotline.safetynet.boundary.CrossingLog;
import hotline.safetynet.danger.Dangers;
import hotline.safetynet.danger.IntruderMemory;
import hotline.safetynet.flight.IdentifiedFlight;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.area.AreaWarning;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.area.ProtectedArea;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The slow check, which compares every possible state of every aircraft with declared airspace and
 * keep-outs. This class is not thread-safe.
 */
public final class AreaCheck {
  /**
   * The outcome of one update.
   *
   * @param offTheirPaths the flights in conflicts of buffers whose aircraft have left their paths
   */
  public record Result(Set<EntityId> offTheirPaths, boolean isComplete) {}

  private final Dangers dangers;
  private final AgreedLineAreas lines;
  private final AreaWarnings warnings;
  private final CorridorWatch corridors = new CorridorWatch();
  private volatile FlightsInSight inSight = FlightsInSight.NONE;

  public AreaCheck(Dangers dangers, Dangers alerts, CrossingLog crossings) {
    this.dangers = dangers;
    lines = new AgreedLineAreas(crossings);
    warnings = new AreaWarnings(dangers, alerts, false);
  }

  /**
   * Checks a picture.
   *
   * @param areas see {@link AreaWarnings.Airspace}
   */
  public Result update(
      TrafficPicture picture,
      List<IdentifiedFlight> flights,
      List<DeclaredArea> areas,
      AgreedLineAreas.Watch lineWatch,
      CorridorSource source,
      long datumMarginFt,
      boolean soundsAll) {
    Set<EntityId> offTheirPaths = corridors.update(picture, flights, source);
    inSight = corridors.findFlightsInSight(picture, flights, areas, source);
    warnings.update(
        picture,
        new AreaWarnings.Airspace(areas, inSight, datumMarginFt, soundsAll),
        lines.update(picture, flights, lineWatch, dangers.list(), datumMarginFt),
        (area, warning) -> corridors.isSeparatedFromIntruders(area, warning, source));
    return new Result(offTheirPaths, warnings.isComplete());
  }

  /**
   * Continues the paths of the strips from before a restart, so that a line which an aircraft has
   * crossed meanwhile is noticed. Any thread may call this method.
   */
  public void resumeFrom(List<Strip> stored) {
    lines.resumeFrom(stored);
  }

  /** Returns the flights that the feeds show at a time. Any thread may call this method. */
  public FlightsInSight flightsInSight(long nowUs) {
    return inSight.at(nowUs);
  }

  /** Returns {@link IntruderMemory#intrudingPairs}. Any thread may call this method. */
  public Set<Set<String>> intrudingPairs() {
    return warnings.intruders.intrudingPairs();
  }

  /** Returns the warnings that some areas would raise now. Any thread may call this method. */
  public static List<AreaWarning> preview(
      TrafficPicture picture, List<ProtectedArea> areas, long datumMarginFt) {
    AreaWatch watch = new AreaWatch();
    AreaWarnings.observe(
        watch, picture, picture.scene().possibleStates(), areas, datumMarginFt, Map.of());
    return watch.warnings();
  }
}
