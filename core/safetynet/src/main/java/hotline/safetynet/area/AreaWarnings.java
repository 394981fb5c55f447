package hotline.safetynet.area;

import hotline.positions.ReportedTracks;
import hotline.safetynet.danger.AirspaceSounds;
import hotline.safetynet.danger.AreaFindings;
import hotline.safetynet.danger.AreaTitle;
import hotline.safetynet.danger.CheckedTraffic;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.Dangers;
import hotline.safetynet.danger.IntruderMemory;
import hotline.safetynet.danger.Sightings;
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
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares the aircraft of one source with declared airspace and keep-outs, and maintains the
 * resulting dangers. The feeds and each party's reports have an instance each, so that all aircraft
 * go through the same checks. This class is not thread-safe.
 */
public final class AreaWarnings {
  /** The least speed of a primary track, about 30 kt. A slower one is a vehicle or clutter. */
  private static final double MOVING_MPS = 15;

  /**
   * The airspace of one update.
   *
   * @param areas the areas within reach, and those of the dangers that have not ended. If neither
   *     an area nor a new version of it is given, its plan is over.
   * @param soundsAll whether the settings make every alert sound
   */
  public record Airspace(
      List<DeclaredArea> areas, FlightsInSight inSight, long datumMarginFt, boolean soundsAll) {}

  /** An area whose intrusions the caller has already found, so that its volumes are not needed. */
  record Searched(
      String id,
      AreaTitle title,
      Set<String> members,
      boolean isEnabled,
      Map<String, Intrusion> intrusions) {}

  final IntruderMemory intruders = new IntruderMemory();

  private final Dangers dangers;
  private final Dangers alerts;
  private final boolean checksReports;
  private final ClosedAreas closedAreas;
  private final RepeatedApproaches approaches = new RepeatedApproaches();
  private final AreaWatch watch = new AreaWatch();
  private final Landings landings = new Landings();
  private final Sightings sightings = new Sightings();

  /**
   * Creates the check of one source.
   *
   * @param alerts the alerts between pairs that rest on the same source
   * @param checksReports whether it checks the reported aircraft of a picture, and not the seen
   *     ones
   */
  public AreaWarnings(Dangers dangers, Dangers alerts, boolean checksReports) {
    this.dangers = dangers;
    this.alerts = alerts;
    this.checksReports = checksReports;
    closedAreas = new ClosedAreas(!checksReports);
  }

  /** Checks a picture. */
  public void update(TrafficPicture picture, Airspace airspace) {
    update(picture, airspace, List.of(), (_, _) -> false);
  }

  /**
   * Checks a picture, and adds the warnings of agreed lines.
   *
   * @param isSeparated tests whether the aircraft of an area stays separated from its intruders
   */
  void update(
      TrafficPicture picture,
      Airspace airspace,
      List<Searched> lines,
      BiPredicate<DeclaredArea, AreaWarning> isSeparated) {
    Map<String, DeclaredArea> byId = new LinkedHashMap<>();
    airspace.areas.forEach(each -> byId.put(each.area().id(), each));
    List<AircraftState> states = byId.isEmpty() && lines.isEmpty() ? List.of() : statesOf(picture);
    landings.update(picture, dangers.list());
    List<Searched> searched = new ArrayList<>(lines);
    searched.addAll(
        closedAreas.update(
            picture,
            states,
            airspace.areas.stream().filter(each -> each.title().forStrangers()).toList(),
            landings,
            airspace.datumMarginFt));
    Map<String, Map<String, Intrusion>> intrusions = new HashMap<>();
    airspace.areas.stream()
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
    // The pair check cannot protect an aircraft that is not seen. Its area therefore also warns of
    // traffic without a height.
    Set<String> hiding =
        airspace.areas.stream()
            .filter(airspace.inSight::hidesAircraft)
            .map(each -> each.area().id())
            .collect(Collectors.toSet());
    watch.setAreasAtEveryLevel(each -> isClutter(each) ? Set.of() : hiding);
    observe(
        watch,
        picture,
        states,
        byId.values().stream().map(DeclaredArea::area).toList(),
        airspace.datumMarginFt,
        intrusions);
    var current = new CurrentAreas(byId, airspace, isSeparated);
    approaches.update(watch, current::mayRepeat, picture);
    var traffic =
        new CheckedTraffic(
            picture.nowUs(),
            picture.scene(),
            picture.tracks(),
            picture.flights().trackIds(),
            picture.outages(),
            isComplete());
    var findings =
        new AreaFindings(
            traffic, watch, current, dangers.list(), alerts.list(), sightings, intruders);
    dangers.update(findings, picture.nowUs(), picture.utcUs());
    findings.alertsOfNewIntruders().forEach(each -> alerts.soundForWarning(each, picture.utcUs()));
  }

  private List<AircraftState> statesOf(TrafficPicture picture) {
    List<AircraftState> all = picture.scene().possibleStates();
    return checksReports
        ? all.stream().filter(each -> ReportedTracks.isReported(each.id())).toList()
        : all;
  }

  /**
   * Returns whether a track is slow and is shown only by a radar. Only the ID of such a track
   * contains a slash.
   */
  private boolean isClutter(AircraftState state) {
    return !checksReports
        && state.id().contains("/")
        && Math.hypot(state.eastMps(), state.northMps()) < MOVING_MPS;
  }

  /** Returns false if the last update reached a limit, so that warnings may be missing. */
  public boolean isComplete() {
    return watch.isComplete() && closedAreas.isComplete();
  }

  static void observe(
      AreaWatch watch,
      TrafficPicture picture,
      List<AircraftState> states,
      List<ProtectedArea> areas,
      long datumMarginFt,
      Map<String, Map<String, Intrusion>> searched) {
    watch.setOutages(picture.outages());
    watch.setClockOffsetUs(picture.clockOffsetUs());
    watch.update(
        new AreaWatch.Observation(
            picture.nowUs(), states, picture.flights().trackIds(), Set.of(), picture.tracks()),
        areas,
        datumMarginFt,
        searched);
  }

  /** The areas of one update. */
  private final class CurrentAreas implements AreaFindings.Areas {
    private final Map<String, DeclaredArea> byId;
    private final Airspace airspace;
    private final BiPredicate<DeclaredArea, AreaWarning> isSeparated;

    /** The numbers of the warnings that have sounded, and are therefore never quiet again. */
    private final Set<Long> sounded = new HashSet<>();

    CurrentAreas(
        Map<String, DeclaredArea> byId,
        Airspace airspace,
        BiPredicate<DeclaredArea, AreaWarning> isSeparated) {
      this.byId = byId;
      this.airspace = airspace;
      this.isSeparated = isSeparated;
      dangers.list().stream()
          .filter(each -> !each.facts().isQuiet())
          .forEach(each -> sounded.add(each.warning().number()));
    }

    /** Returns whether a warning sounds now, and its repetition on a later lap may be silent. */
    boolean mayRepeat(AreaWarning warning) {
      return byId.containsKey(warning.area())
          && (!airspace.soundsAll || titleOf(warning).line() != null)
          && rowOf(warning.area()).soundsForApproach()
          && !isQuiet(warning);
    }

    @Override
    public @Nullable ProtectedArea find(String id) {
      DeclaredArea found = byId.get(id);
      return found == null ? null : found.area();
    }

    @Override
    public @Nullable AreaTitle successorOf(Danger danger) {
      // Release 0.7.0 stored the dangers of reported aircraft without a title.
      AreaTitle title = danger.facts().title();
      return byId.values().stream()
          .filter(each -> each.area().enabled())
          .map(DeclaredArea::title)
          .filter(each -> title != null && each.continues(title))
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
                  || isSeparated.test(Objects.requireNonNull(byId.get(warning.area())), warning)));
    }

    @Override
    public boolean isLeftToAlerts(String area) {
      return airspace.inSight.isLeftToAlerts(Objects.requireNonNull(byId.get(area)));
    }

    @Override
    public AirspaceSounds rowOf(String area) {
      return airspace.soundsAll
          ? AirspaceSounds.EVERY_STEP
          : airspace.inSight.rowOf(Objects.requireNonNull(byId.get(area)));
    }

    @Override
    public List<String> airborneIn(String area) {
      return airspace.inSight.airborneIn(Objects.requireNonNull(byId.get(area)));
    }

    @Override
    public boolean isRepeated(String area, Intrusion intrusion) {
      return approaches.isRepeated(area, intrusion);
    }

    @Override
    public boolean isRenewed(String area, Intrusion intrusion) {
      return approaches.isRenewed(area, intrusion);
    }

    @Override
    public boolean joinsSteps() {
      return !airspace.soundsAll;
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
}
