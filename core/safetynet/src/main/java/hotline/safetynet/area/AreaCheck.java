package hotline.safetynet.area;

import hotline.line.base.EntityId;
import hotline.safetynet.boundary.CrossingLog;
import hotline.safetynet.danger.AreaFindings;
import hotline.safetynet.danger.AreaTitle;
import hotline.safetynet.danger.CheckedTraffic;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.Dangers;
import hotline.safetynet.danger.Sightings;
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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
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
  private final Dangers alerts;
  private final RepeatedApproaches approaches = new RepeatedApproaches();
  private final AgreedLineAreas lines;
  private final ClosedAreas closedAreas = new ClosedAreas();
  private final AreaWatch watch = new AreaWatch();
  private final Landings landings = new Landings();
  private final Sightings sightings = new Sightings();
  private final CorridorWatch corridors = new CorridorWatch();

  public AreaCheck(Dangers dangers, Dangers alerts, CrossingLog crossings) {
    this.alerts = alerts;
    this.dangers = dangers;
    lines = new AgreedLineAreas(crossings);
  }

  /**
   * Checks a picture.
   *
   * @param areas the areas within reach, and those of the dangers that have not ended. If neither
   *     an area nor a new version of it is given, its plan is over.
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
    landings.update(picture, dangers.list());
    List<Searched> searched =
        new ArrayList<>(lines.update(picture, flights, lineWatch, dangers.list(), datumMarginFt));
    approaches.update(searched, picture);
    searched.addAll(
        closedAreas.update(
            picture,
            areas.stream().filter(each -> each.title().forStrangers()).toList(),
            landings,
            datumMarginFt));
    Map<String, Map<String, Intrusion>> intrusions = new HashMap<>();
    areas.stream()
        .filter(each -> each.title().isKeepOut())
        .forEach(each -> intrusions.put(each.area().id(), landings.intrusionsIn(each, picture)));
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
    boolean isComplete = watch.isComplete() && closedAreas.isComplete();
    var traffic =
        new CheckedTraffic(
            picture.nowUs(),
            picture.scene(),
            picture.tracks(),
            picture.flights().trackIds(),
            picture.outages(),
            isComplete);
    dangers.update(
        new AreaFindings(
            traffic,
            watch,
            new CurrentAreas(byId, source),
            dangers.list(),
            alerts.list(),
            sightings),
        picture.nowUs(),
        picture.utcUs());
    return new Result(offTheirPaths, isComplete);
  }

  /** The areas of one update. */
  private final class CurrentAreas implements AreaFindings.Areas {
    private final Map<String, DeclaredArea> byId;
    private final CorridorSource source;

    /** The numbers of the warnings that have sounded, and are therefore never quiet again. */
    private final Set<Long> sounded = new HashSet<>();

    CurrentAreas(Map<String, DeclaredArea> byId, CorridorSource source) {
      this.byId = byId;
      this.source = source;
      dangers.list().stream()
          .filter(each -> !each.facts().isQuiet())
          .forEach(each -> sounded.add(each.warning().number()));
    }

    @Override
    public @Nullable ProtectedArea find(String id) {
      DeclaredArea found = byId.get(id);
      return found == null ? null : found.area();
    }

    @Override
    public @Nullable AreaTitle successorOf(Danger danger) {
      return byId.values().stream()
          .filter(each -> each.area().enabled())
          .map(DeclaredArea::title)
          .filter(each -> each.continues(danger.title()))
          .findFirst()
          .orElse(null);
    }

    @Override
    public AreaTitle titleOf(AreaWarning warning) {
      return Objects.requireNonNull(byId.get(warning.area())).title();
    }

    @Override
    public boolean isQuiet(AreaWarning warning) {
      return isLeftToAlerts(warning.area())
          || (!sounded.contains(warning.number())
              && (warning.state() == Situation.State.PAST
                  || warning.intrusions().stream()
                      .allMatch(each -> wasThereWhenSent(warning.area(), each.track()))
                  || corridors.isSeparatedFromIntruders(
                      Objects.requireNonNull(byId.get(warning.area())), warning, source)));
    }

    @Override
    public boolean isLeftToAlerts(String area) {
      return corridors.isFlownInSight(Objects.requireNonNull(byId.get(area)), source);
    }

    @Override
    public boolean isRepeated(String area, Intrusion intrusion) {
      return approaches.isRepeated(area, intrusion.track());
    }

    @Override
    public boolean hasLanded(String track) {
      return landings.contains(track);
    }

    @Override
    public boolean wasThereWhenSent(String area, String track) {
      return closedAreas.wasThereWhenSent(area, track);
    }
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
