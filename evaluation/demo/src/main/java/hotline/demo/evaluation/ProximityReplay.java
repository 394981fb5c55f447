package hotline.demo.evaluation;

import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.planning.FlightPathConverter;
import hotline.line.terms.TermsDefaults;
import hotline.traffic.area.AreaWarning;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.area.Intrusion;
import hotline.traffic.area.ProtectedArea;
import hotline.traffic.watch.AircraftState;
import hotline.traffic.watch.Recording;
import hotline.traffic.watch.Replay;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Measures the area proximity warning on a recording, with the same {@link AreaWatch} that a node
 * uses. Every second aircraft, in the order of their names, counts as ours and the rest as another
 * party's. Each flight is declared along the path that it flew, under the default terms.
 */
final class ProximityReplay {
  /**
   * The longest gap between two reports of one flight, in microseconds. A longer gap starts a new
   * flight.
   */
  private static final long REPORT_GAP_MAX_US = 60_000_000;

  private static final double HOUR_US = 3.6e9;
  private static final long DATUM_MARGIN_FT = TermsDefaults.SEPARATION.datumMarginFt();

  /**
   * The measured rate for one kind of area.
   *
   * @param areaHours the total time for which our areas are active
   * @param items the number of items that the officer's list would have shown
   * @param alarms the number of times that an item would have needed an acknowledgement
   * @param entered the number of items in which an aircraft entered the exact volume
   * @param medianLeadS the median time from such an item's first alarm until the aircraft entered
   */
  record Rate(
      String areas,
      double areaHours,
      int items,
      int alarms,
      double itemsPerAreaHour,
      double alarmsPerAreaHour,
      int entered,
      long medianLeadS) {}

  private record DeclaredFlight(
      String aircraft, boolean own, TimeInterval times, List<ExactVolume> volumes) {}

  private record TimedArea(TimeInterval times, ProtectedArea area) {}

  private final Recording recording;
  private final Set<String> ownAircraftIds = new HashSet<>();
  private final List<DeclaredFlight> declaredFlights = new ArrayList<>();
  private long recordingStartUs = Long.MAX_VALUE;
  private long recordingEndUs;

  ProximityReplay(Recording recording) {
    this.recording = recording;
    for (int i = 0; i < recording.flights().size(); i += 2) {
      ownAircraftIds.add(recording.flights().get(i).name());
    }
    Map<String, List<PathPoint>> paths = new TreeMap<>();
    Replay.forEachInstantState(
        recording,
        (timeUs, states) -> {
          recordingStartUs = Math.min(recordingStartUs, timeUs);
          recordingEndUs = timeUs;
          for (AircraftState each : states) {
            List<PathPoint> path = paths.computeIfAbsent(each.id(), _ -> new ArrayList<>());
            if (path.size() == FlightPath.POINTS_MAX
                || (!path.isEmpty() && timeUs - path.getLast().timeUs() > REPORT_GAP_MAX_US)) {
              declare(each.id(), path);
              path.clear();
            }
            Position position = Position.ofDegrees(each.latDegrees(), each.lngDegrees());
            path.add(new PathPoint(timeUs, position, Math.round(each.pressureFt())));
          }
        });
    paths.forEach(this::declare);
  }

  /**
   * Declares a flight. If the default terms refuse it, it remains undeclared and adds no area
   * hours.
   */
  private void declare(String aircraft, List<PathPoint> points) {
    if (FlightPath.check(points, Datum.STANDARD_PRESSURE).isPresent()) {
      return;
    }
    FlightPath path = new FlightPath(points, Datum.STANDARD_PRESSURE);
    if (FlightPathConverter.toVolumes(
            path, TermsDefaults.SEPARATION, TermsDefaults.PLANNING, TermsDefaults.LIMITS)
        instanceof FlightPathConverter.Result.Volumes(List<ExactVolume> volumes)) {
      declaredFlights.add(
          new DeclaredFlight(aircraft, ownAircraftIds.contains(aircraft), path.times(), volumes));
    }
  }

  /** Measures the warnings of other traffic in the corridors of our flights. */
  Rate measureOwnCorridors() {
    return measureWarningRate("our corridors", ownFlightHours(), ownAreas(true));
  }

  /** Measures the warnings of our aircraft in the other party's airspace, as a node knows it. */
  Rate measureForeignCorridors() {
    List<TimedArea> areas = ownAreas(false);
    List<Extents> asked =
        declaredFlights.stream()
            .filter(DeclaredFlight::own)
            .map(each ->
                Extents.enclosingWithMinima(
                    each.volumes(),
                    TermsDefaults.SEPARATION.minimaWith(List.of()),
                    TermsDefaults.GRANULARITY))
            .toList();
    for (DeclaredFlight flight : declaredFlights) {
      if (!flight.own()) {
        Extents extents = Extents.enclosing(flight.volumes(), TermsDefaults.GRANULARITY);
        List<Extents> near =
            asked.stream().filter(it -> it.overlaps(extents, DATUM_MARGIN_FT)).toList();
        List<Volume> disclosed =
            flight.volumes().stream()
                .filter(volume ->
                    near.stream().anyMatch(each -> each.intersects(volume, DATUM_MARGIN_FT)))
                .map(ExactVolume::volume)
                .toList();
        String id = Integer.toString(areas.size());
        areas.add(
            new TimedArea(
                flight.times(),
                new ProtectedArea(id, false, disclosed, extents.list(), Set.of(), true)));
      }
    }
    return measureWarningRate("the other party's corridors", ownFlightHours(), areas);
  }

  /** Measures the warnings for one block that is active for the whole recording. */
  Rate measureBlock(Footprint footprint, HeightBand heights) {
    if (recordingEndUs <= recordingStartUs) {
      return measureWarningRate("the block", 0, List.of());
    }
    TimeInterval times = new TimeInterval(recordingStartUs, recordingEndUs);
    List<Volume> volumes = List.of(new Volume(footprint, heights, times));
    var area = new ProtectedArea("block", true, volumes, List.of(), Set.of(), true);
    return measureWarningRate(
        "the block",
        (recordingEndUs - recordingStartUs) / HOUR_US,
        List.of(new TimedArea(times, area)));
  }

  private double ownFlightHours() {
    return declaredFlights.stream()
        .filter(DeclaredFlight::own)
        .mapToDouble(each -> (each.times().endUs() - each.times().startUs()) / HOUR_US)
        .sum();
  }

  private List<TimedArea> ownAreas(boolean enabled) {
    List<TimedArea> areas = new ArrayList<>();
    for (DeclaredFlight flight : declaredFlights) {
      if (flight.own()) {
        List<Volume> volumes = flight.volumes().stream().map(ExactVolume::volume).toList();
        for (List<Volume> group : ProtectedArea.group(volumes)) {
          String id = Integer.toString(areas.size());
          areas.add(
              new TimedArea(
                  flight.times(),
                  new ProtectedArea(
                      id, true, group, List.of(), Set.of(flight.aircraft()), enabled)));
        }
      }
    }
    return areas;
  }

  private Rate measureWarningRate(String name, double hours, List<TimedArea> areas) {
    AreaWatch watch = new AreaWatch();
    Map<Long, Integer> revisions = new HashMap<>();
    Map<Long, Long> leadsS = new HashMap<>();
    long aroundUs = 5 * REPORT_GAP_MAX_US;
    Replay.forEachInstantState(
        recording,
        (timeUs, states) -> {
          List<ProtectedArea> near =
              areas.stream()
                  .filter(each ->
                      each.times().startUs() - aroundUs < timeUs
                          && timeUs < each.times().endUs() + aroundUs)
                  .map(TimedArea::area)
                  .toList();
          watch.update(
              new AreaWatch.Observation(timeUs, states, ownAircraftIds, Set.of()),
              near,
              DATUM_MARGIN_FT);
          if (!watch.isComplete()) {
            throw new RefusedException(
                RefusalCodes.TOO_LARGE,
                "The recording raises too many warnings at once. Fold fewer hours.");
          }
          for (AreaWarning each : watch.warnings()) {
            revisions.put(each.number(), each.revision());
            for (Intrusion intrusion : each.intrusions()) {
              if (intrusion.inside() && intrusion.exact()) {
                leadsS.putIfAbsent(each.number(), (timeUs - each.raisedUs()) / 1_000_000);
              }
            }
          }
        });
    int alarms = revisions.values().stream().mapToInt(Integer::intValue).sum();
    List<Long> leads = leadsS.values().stream().sorted().toList();
    return new Rate(
        name,
        hours,
        revisions.size(),
        alarms,
        hours == 0 ? 0 : revisions.size() / hours,
        hours == 0 ? 0 : alarms / hours,
        leads.size(),
        leads.isEmpty() ? 0 : leads.get(leads.size() / 2));
  }
}
