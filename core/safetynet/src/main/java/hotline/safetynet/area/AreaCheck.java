package hotline.safetynet.area;

import hotline.line.base.EntityId;
import hotline.safetynet.boundary.CrossingLog;
import hotline.safetynet.danger.AreaTitle;
import hotline.safetynet.danger.CheckFindings;
import hotline.safetynet.danger.DangerFacts;
import hotline.safetynet.danger.Dangers;
import hotline.safetynet.flight.IdentifiedFlight;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.area.AreaWarning;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.area.Intrusion;
import hotline.traffic.area.ProtectedArea;
import hotline.traffic.watch.AircraftState;
import hotline.traffic.watch.Situation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The slow check, which compares every possible state of every aircraft with declared airspace and
 * keep-outs. This class is not thread-safe.
 */
public final class AreaCheck {
  /**
   * The outcome of one update.
   *
   * @param offTheirPaths the flights in conflicts of margins whose aircraft have left their paths
   */
  public record Result(Set<EntityId> offTheirPaths, boolean isComplete) {}

  /** An area without volumes of its own, whose intrusions a search of another kind has found. */
  record Searched(
      String id,
      AreaTitle title,
      Set<String> members,
      boolean isEnabled,
      Map<String, Intrusion> intrusions) {}

  private final Dangers dangers;
  private final AgreedLineAreas lines;
  private final ClosedAreas closedAreas = new ClosedAreas();
  private final AreaWatch watch = new AreaWatch();
  private final CorridorWatch corridors = new CorridorWatch();

  public AreaCheck(Dangers dangers, CrossingLog crossings) {
    this.dangers = dangers;
    lines = new AgreedLineAreas(crossings);
  }

  /**
   * Checks a picture.
   *
   * @param areas the areas within reach, and those of the dangers that have not ended. The warning
   *     for an area that is omitted ends, because its plan is then taken to be over.
   */
  public Result update(
      TrafficPicture picture,
      List<IdentifiedFlight> flights,
      List<DeclaredArea> areas,
      AgreedLineAreas.Watch lineWatch,
      CorridorSource source,
      long datumMarginFt) {
    Map<String, DeclaredArea> byId = new LinkedHashMap<>();
    areas.forEach(each -> byId.put(each.area().id(), each));
    List<Searched> searched =
        new ArrayList<>(lines.update(picture, flights, lineWatch, dangers.list(), datumMarginFt));
    searched.addAll(
        closedAreas.update(
            picture,
            areas.stream().filter(each -> each.title().forStrangers()).toList(),
            datumMarginFt));
    Map<String, Map<String, Intrusion>> intrusions = new HashMap<>();
    for (Searched each : searched) {
      byId.put(
          each.id,
          new DeclaredArea(
              null,
              each.title,
              new ProtectedArea(
                  each.id, true, List.of(), List.of(), each.members, each.isEnabled)));
      intrusions.put(each.id, each.isEnabled ? each.intrusions : Map.of());
    }
    observe(
        watch,
        picture,
        byId.values().stream().map(DeclaredArea::area).toList(),
        datumMarginFt,
        intrusions);
    Set<EntityId> offTheirPaths = corridors.update(picture, flights, source);
    Map<Long, DangerFacts> earlier = new HashMap<>();
    dangers.list().forEach(each -> earlier.put(each.warning().number(), each.facts()));
    Function<AreaWarning, @Nullable AreaTitle> titles =
        each -> {
          DeclaredArea area = byId.get(each.area());
          DangerFacts known = earlier.get(each.number());
          return area != null ? area.title() : known == null ? null : known.title();
        };
    // A warning that has once sounded is never quiet again.
    Predicate<AreaWarning> isQuiet =
        each -> {
          DeclaredArea area = byId.get(each.area());
          DangerFacts known = earlier.get(each.number());
          return (known == null || known.isQuiet())
              && each.lostContact() == null
              && (each.state() == Situation.State.PAST
                  || area == null
                  || each.intrusions().stream()
                      .allMatch(one -> closedAreas.wasThereAtStart(each.area(), one.track()))
                  || corridors.isSeparatedFromIntruders(area, each, source));
        };
    var findings =
        new CheckFindings(
            picture.nowUs(), picture.scene(), picture.tracks(), picture.flights().trackIds());
    boolean isComplete = watch.isComplete() && closedAreas.isComplete();
    dangers.update(
        findings.ofAreas(watch, titles, isQuiet, closedAreas::wasThereAtStart), isComplete);
    return new Result(offTheirPaths, isComplete);
  }

  /** Returns the warnings that some areas would raise now. Any thread may call this method. */
  public static List<AreaWarning> preview(
      TrafficPicture picture, List<ProtectedArea> areas, long datumMarginFt) {
    AreaWatch watch = new AreaWatch();
    observe(watch, picture, areas, datumMarginFt, Map.of());
    return watch.warnings();
  }

  private static void observe(
      AreaWatch watch,
      TrafficPicture picture,
      List<ProtectedArea> areas,
      long datumMarginFt,
      Map<String, Map<String, Intrusion>> searched) {
    List<AircraftState> states = areas.isEmpty() ? List.of() : picture.scene().possibleStates();
    watch.setOutages(picture.outages());
    watch.setClockOffsetUs(picture.clockOffsetUs());
    watch.update(
        new AreaWatch.Observation(
            picture.nowUs(), states, picture.flights().trackIds(), Set.of(), picture.tracks()),
        areas,
        datumMarginFt,
        searched);
  }
}
