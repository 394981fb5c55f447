package hotline.node.service.traffic;

import hotline.airspace.CellSets;
import hotline.airspace.Cells;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.api.query.PositionApi;
import hotline.api.view.traffic.FlightCoverage;
import hotline.api.view.traffic.FlightCoverage.ExpectedFlight;
import hotline.api.view.traffic.FlightCoverage.FlightSighting;
import hotline.api.view.traffic.PositionViews;
import hotline.line.base.EntityId;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.node.base.BoundedMap;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ViewContext;
import hotline.node.watch.feed.LiveTraffic;
import hotline.safetynet.flight.ConformanceStatus;
import hotline.safetynet.flight.PlanAdherence;
import hotline.safetynet.picture.TermsMinima;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.track.Track;
import hotline.traffic.watch.AircraftState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Determines which active flights have no aircraft among those that the node checks. The result is
 * only information, and never suppresses an alert. This class is thread-safe.
 */
public final class FlightCoverageService {
  private static final long NEAR_MM = 15 * 1_852_000L;
  private static final long NEAR_FT = 3_000;
  private static final long TIME_MARGIN_US = 120_000_000;

  /** How long after its end a flight that is still activated counts as being in the air. */
  private static final long OVERDUE_MAX_US = 3_600_000_000L;

  private static final int SURROUNDING_CELL_LEVEL = 10;
  private static final int SURROUNDING_CELLS_MAX = 64;
  private static final int CACHED_SURROUNDINGS_MAX = 5_000;
  private static final int LISTED_MAX = 100;

  /** The number of other parties' flights for which a track is sought. The rest are not seen. */
  private static final int SEARCHED_MAX = 200;

  private final ViewContext context;
  private final PrivateStore store;
  private final LiveTraffic traffic;

  private final PositionApi positions;
  private final Map<Cells, Cells> cachedSurroundings =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_SURROUNDINGS_MAX));

  public FlightCoverageService(
      ViewContext context, PrivateStore store, LiveTraffic traffic, PositionApi positions) {

    this.positions = positions;
    this.context = context;
    this.store = store;
    this.traffic = traffic;
  }

  /** Returns the coverage at the present time. */
  public FlightCoverage compute() {
    long nowUs = Micros.fromInstant(context.clock().instant());
    long marginFt = TermsMinima.datumMarginFt(context.terms());
    List<Notice> present =
        context.read(state ->
            state.notices().liveNotices().stream().filter(each -> isPresent(each, nowUs)).toList());
    List<Notice> active =
        present.stream().filter(each -> each.state() != NoticeState.ACCEPTED).toList();
    if (active.isEmpty()) {
      return FlightCoverage.NONE;
    }
    List<Extent> ownAirspace =
        present.stream()
            .filter(this::isOwn)
            .flatMap(each -> presentExtents(each, nowUs).stream())
            .toList();
    TrafficPicture picture = traffic.picture();
    Set<EntityId> seen = findOwnFlightsSeen(picture);
    List<AircraftState> unidentified = new ArrayList<>(picture.trustedStates());
    unidentified.removeIf(each -> picture.isOwn(each.id()));
    List<ExpectedFlight> flights = new ArrayList<>();
    Set<String> reported =
        positions.sharedTraffic().tracks().stream()
            .filter(PositionViews.ReportedTrack::checked)
            .map(PositionViews.ReportedTrack::entity)
            .collect(Collectors.toSet());
    int searched = 0;
    for (Notice notice : active) {
      if (isOwn(notice)) {
        flights.add(
            toView(
                notice,
                seen.contains(notice.entity()) ? FlightSighting.SEEN : FlightSighting.NOT_SEEN));
      } else if (isNear(presentExtents(notice, nowUs), ownAirspace, marginFt)) {
        boolean found =
            searched++ < SEARCHED_MAX && claimAircraft(notice, unidentified, nowUs, marginFt);
        FlightSighting unreported = found ? FlightSighting.POSSIBLY_SEEN : FlightSighting.NOT_SEEN;
        flights.add(
            toView(
                notice,
                reported.contains(notice.entity().hex()) ? FlightSighting.REPORTED : unreported));
      }
    }
    flights.sort(Comparator.comparing(ExpectedFlight::sighting).thenComparing(each -> !each.own()));
    return new FlightCoverage(
        flights.size(),
        count(flights, FlightSighting.NOT_SEEN),
        count(flights, FlightSighting.POSSIBLY_SEEN),
        count(flights, FlightSighting.REPORTED),
        flights.stream().limit(LISTED_MAX).toList());
  }

  private static int count(List<ExpectedFlight> flights, FlightSighting sighting) {
    return (int) flights.stream().filter(each -> each.sighting() == sighting).count();
  }

  private boolean isOwn(Notice notice) {
    return notice.party().equals(context.party());
  }

  private boolean isPresent(Notice notice, long nowUs) {
    if (notice.mode() != context.config().mode()) {
      return false;
    }
    return notice.state() == NoticeState.ACCEPTED
        ? nowUs >= notice.startUs() - TIME_MARGIN_US && nowUs < notice.endUs()
        : notice.state().isDeviating() || nowUs < notice.endUs() + OVERDUE_MAX_US;
  }

  /**
   * Returns the extents in which a flight should be now, or else those that are nearest in time.
   */
  private static List<Extent> presentExtents(Notice notice, long nowUs) {
    long nearestUs =
        notice.extents().stream().mapToLong(each -> gapUs(each.times(), nowUs)).min().orElseThrow();
    return notice.extents().stream()
        .filter(each -> gapUs(each.times(), nowUs) <= nearestUs + TIME_MARGIN_US)
        .toList();
  }

  private static long gapUs(TimeInterval times, long nowUs) {
    return Math.max(0, Math.max(times.startUs() - nowUs, nowUs - times.endUs()));
  }

  private boolean isNear(List<Extent> extents, List<Extent> ownAirspace, long marginFt) {
    for (Extent own : ownAirspace) {
      for (Extent other : extents) {
        if (own.heights().compare(other.heights(), marginFt).gapFeet() <= NEAR_FT
            && surroundingsOf(own.cells()).meets(other.cells())) {
          return true;
        }
      }
    }
    return false;
  }

  private Cells surroundingsOf(Cells cells) {
    return cachedSurroundings.computeIfAbsent(
        cells,
        _ -> CellSets.widened(cells, NEAR_MM, SURROUNDING_CELL_LEVEL, SURROUNDING_CELLS_MAX));
  }

  private static Set<EntityId> findOwnFlightsSeen(TrafficPicture picture) {
    Set<EntityId> seen = new HashSet<>();
    for (ConformanceStatus status : picture.flights().statuses()) {
      Track track = status.track();
      if (picture.sees(status)
          || status.state() == PlanAdherence.ON_GROUND
          || (track != null && track.onGround() && track.state() == Track.State.LIVE)) {
        seen.add(status.notice().entity());
      }
    }
    return seen;
  }

  /**
   * Removes one aircraft that is in a flight's airspace from the candidates, so that it cannot also
   * stand for another flight. Returns false if there is none.
   */
  private static boolean claimAircraft(
      Notice notice, List<AircraftState> candidates, long nowUs, long marginFt) {
    for (Extent extent : presentExtents(notice, nowUs)) {
      for (int i = 0; i < candidates.size(); i++) {
        AircraftState aircraft = candidates.get(i);
        if (isWithin(extent.heights(), aircraft, marginFt)
            && extent
                .cells()
                .contains(Position.ofDegrees(aircraft.latDegrees(), aircraft.lngDegrees()))) {
          candidates.remove(i);
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isWithin(HeightBand band, AircraftState aircraft, long marginFt) {
    boolean byPressure =
        Double.isNaN(aircraft.geometricFt())
            || (band.datum().isInFeet() && !Double.isNaN(aircraft.pressureFt()));
    OptionalLong outsideFt =
        byPressure
            ? band.outsideFeet(Datum.STANDARD_PRESSURE, Math.round(aircraft.pressureFt()), marginFt)
            : band.outsideFeet(
                Datum.W84,
                Math.round(aircraft.geometricFt() * Datum.TENTHS_OF_MM_PER_FOOT / 10),
                marginFt);
    return outsideFt.orElse(0) == 0;
  }

  private ExpectedFlight toView(Notice notice, FlightSighting sighting) {
    String reference = NoticeText.shortReference(notice.entity());
    return new ExpectedFlight(
        notice.entity().hex(),
        isOwn(notice)
            ? store.label(notice.entity()).filter(label -> !label.isBlank()).orElse(reference)
            : reference,
        notice.party(),
        isOwn(notice),
        sighting);
  }
}
