package hotline.safetynet.area;

import hotline.line.base.EntityId;
import hotline.safetynet.danger.AreaTitle;
import hotline.safetynet.danger.CheckFindings;
import hotline.safetynet.danger.DangerFacts;
import hotline.safetynet.danger.Dangers;
import hotline.safetynet.flight.IdentifiedFlight;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.area.AreaWarning;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.area.ProtectedArea;
import hotline.traffic.watch.AircraftState;
import hotline.traffic.watch.Situation;
import java.util.HashMap;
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

  private final Dangers dangers;
  private final AreaWatch watch = new AreaWatch();
  private final CorridorWatch corridors = new CorridorWatch();

  public AreaCheck(Dangers dangers) {
    this.dangers = dangers;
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
      CorridorSource source,
      long datumMarginFt) {
    observe(watch, picture, areas.stream().map(DeclaredArea::area).toList(), datumMarginFt);
    Set<EntityId> offTheirPaths = corridors.update(picture, flights, source);
    Map<String, DeclaredArea> byId = new HashMap<>();
    areas.forEach(each -> byId.put(each.area().id(), each));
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
                  || corridors.isSeparatedFromIntruders(area, each, source));
        };
    var findings =
        new CheckFindings(
            picture.nowUs(), picture.scene(), picture.tracks(), picture.flights().trackIds());
    dangers.update(findings.ofAreas(watch, titles, isQuiet), watch.isComplete());
    return new Result(offTheirPaths, watch.isComplete());
  }

  /** Returns the warnings that some areas would raise now. Any thread may call this method. */
  public static List<AreaWarning> preview(
      TrafficPicture picture, List<ProtectedArea> areas, long datumMarginFt) {
    AreaWatch watch = new AreaWatch();
    observe(watch, picture, areas, datumMarginFt);
    return watch.warnings();
  }

  private static void observe(
      AreaWatch watch, TrafficPicture picture, List<ProtectedArea> areas, long datumMarginFt) {

    List<AircraftState> states = areas.isEmpty() ? List.of() : picture.scene().possibleStates();
    watch.setOutages(picture.outages());
    watch.setClockOffsetUs(picture.clockOffsetUs());
    watch.update(
        new AreaWatch.Observation(
            picture.nowUs(), states, picture.flights().trackIds(), Set.of(), picture.tracks()),
        areas,
        datumMarginFt);
  }
}
