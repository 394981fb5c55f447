package hotline.node.watch.proximity;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.line.base.EntityId;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.watch.WatchContext;
import hotline.node.watch.keepout.KeepOutObstacle;
import hotline.safetynet.area.AgreedLineAreas;
import hotline.safetynet.area.DeclaredArea;
import hotline.safetynet.danger.AreaTitle;
import hotline.safetynet.flight.IdentifiedFlight;
import hotline.safetynet.flight.LevelBuffer;
import hotline.traffic.area.AreaWatch;
import hotline.traffic.area.ProtectedArea;
import hotline.traffic.watch.AircraftState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects the areas that the area proximity warning must check for the next minute. These are all
 * areas of this party's notices, the keep-outs, and the areas of other parties' notices that are
 * near this party's aircraft. The other parties' notices are found through a spatial index, so the
 * cost does not depend on the total number of notices. This class is not thread-safe.
 */
final class DeclaredAreas {
  private static final int FOREIGN_NOTICES_MAX = 5_000;
  private static final int SEARCH_AREA_CELLS_MAX = 8;

  /** How long the result of a search for notices near an aircraft is reused, in microseconds. */
  private static final long NEARBY_NOTICE_REFRESH_INTERVAL_US = 2_000_000;

  private static final long SEARCH_HORIZON_US =
      AreaWatch.LOOK_AHEAD_S * 1_000_000L + 2 * NEARBY_NOTICE_REFRESH_INTERVAL_US;
  private static final long SEARCH_RADIUS_MARGIN_MM = 2_000_000;
  private static final HeightBand ALL_HEIGHTS =
      new HeightBand(
          Datum.STANDARD_PRESSURE, Datum.STANDARD_PRESSURE.least(), Datum.STANDARD_PRESSURE.most());

  private record NearbyNotices(long foundUs, List<Notice> notices) {}

  private final WatchContext context;
  private final ProximityExclusionStore exclusions;
  private Map<String, NearbyNotices> nearbyNoticesByAircraftId = Map.of();
  private boolean includedAllForeignNotices = true;

  DeclaredAreas(WatchContext context, ProximityExclusionStore exclusions) {
    this.context = context;
    this.exclusions = exclusions;
  }

  /**
   * Returns the areas at a time in µs since 1970 UTC.
   *
   * @param endangered the flights of other parties that have a warning. They are included even if
   *     no aircraft is seen near them, because that aircraft may be lost.
   */
  List<DeclaredArea> areasAt(
      long nowUs,
      List<IdentifiedFlight> flights,
      List<AircraftState> ownAircraft,
      List<EntityId> endangered) {
    List<DeclaredArea> areas = new ArrayList<>();
    addOwnAreas(nowUs, flights, areas);
    for (KeepOutObstacle each : context.keepOuts().obstacles()) {
      // Whoever has sent a keep-out, this party's aircraft are checked against it.
      areas.add(
          new DeclaredArea(
              null,
              AreaTitle.ofKeepOut(each.id(), each.replaces(), each.party(), false),
              each.toArea(false)));
      if (each.own()) {
        AreaTitle title = AreaTitle.ofKeepOut(each.id(), each.replaces(), each.party(), true);
        areas.add(
            new DeclaredArea(
                null,
                title,
                new ProtectedArea(
                    each.id() + "/strangers",
                    false,
                    each.volumes(),
                    List.of(),
                    Set.of(),
                    !exclusions.isExcluded(title, true))));
      }
    }
    List<Notice> foreign = findForeignNoticesNear(nowUs, ownAircraft, endangered);
    includedAllForeignNotices = foreign.size() <= FOREIGN_NOTICES_MAX;
    foreign.stream().limit(FOREIGN_NOTICES_MAX).forEach(each -> areas.add(foreignArea(each)));
    return areas;
  }

  /**
   * Returns false if the last call to {@link #areasAt} omitted some notices of other parties
   * because there were too many.
   */
  boolean hasIncludedAllForeignNotices() {
    return includedAllForeignNotices;
  }

  /** Adds one area for each flight, so that an intruder is one danger in all of its volumes. */
  private void addOwnAreas(long nowUs, List<IdentifiedFlight> flights, List<DeclaredArea> areas) {
    for (IdentifiedFlight flight : flights) {
      Notice notice = flight.notice();
      if (notice.mode() == context.config().mode()
          && notice.startUs() <= nowUs + SEARCH_HORIZON_US
          && notice.endUs() > nowUs) {
        List<Extent> extents = flight.volumes().isEmpty() ? notice.extents() : List.of();
        areas.add(newDeclaredArea(notice, flight.volumes(), extents, flight.tracks()));
      }
    }
  }

  private List<Notice> findForeignNoticesNear(
      long nowUs, List<AircraftState> ownAircraft, List<EntityId> endangered) {
    Map<String, NearbyNotices> next = new HashMap<>();
    Map<EntityId, Notice> found = new LinkedHashMap<>();
    for (EntityId each : endangered) {
      context
          .notices()
          .find(each)
          .filter(notice -> notice.endUs() > nowUs)
          .ifPresent(notice -> found.put(each, notice));
    }
    Map<String, Integer> stateCounts = new HashMap<>();
    for (AircraftState aircraft : ownAircraft) {
      String key = aircraft.id() + " " + stateCounts.merge(aircraft.id(), 1, Integer::sum);
      NearbyNotices known = nearbyNoticesByAircraftId.get(key);
      if (known == null || Math.abs(nowUs - known.foundUs()) >= NEARBY_NOTICE_REFRESH_INTERVAL_US) {
        known = new NearbyNotices(nowUs, findNoticesWithinReach(nowUs, aircraft));
      }
      next.put(key, known);
      for (Notice notice : known.notices()) {
        found.merge(notice.entity(), notice, (a, b) -> a.version() < b.version() ? b : a);
      }
    }
    nearbyNoticesByAircraftId = next;
    return List.copyOf(found.values());
  }

  private List<Notice> findNoticesWithinReach(long nowUs, AircraftState aircraft) {
    double speedMps = Math.hypot(aircraft.eastMps(), aircraft.northMps());
    Circle reach =
        new Circle(
            Position.ofDegrees(aircraft.latDegrees(), aircraft.lngDegrees()),
            Math.round(speedMps * SEARCH_HORIZON_US / 1_000) + SEARCH_RADIUS_MARGIN_MM);
    Extent around =
        new Extent(
            Cells.covering(reach, Cells.LEVEL_MAX, SEARCH_AREA_CELLS_MAX),
            ALL_HEIGHTS,
            new TimeInterval(nowUs, nowUs + SEARCH_HORIZON_US));
    return context
        .notices()
        .findOverlapping(around, HeightBand.DATUM_MARGIN_MAX_FEET, /* includeOwn= */ false)
        .stream()
        .limit(FOREIGN_NOTICES_MAX + 1)
        .toList();
  }

  /**
   * Builds the area of another party's notice. The area always includes the notice's extents,
   * because this node cannot know whether all of the exact volumes have been disclosed to it.
   */
  private DeclaredArea foreignArea(Notice notice) {
    List<Volume> disclosed =
        context.flights().volumesOf(notice.versionRef()).stream().map(ExactVolume::volume).toList();
    List<Extent> extents = notice.extents().stream().map(LevelBuffer::below).toList();
    return newDeclaredArea(notice, disclosed, extents, Set.of());
  }

  private DeclaredArea newDeclaredArea(
      Notice notice, List<Volume> volumes, List<Extent> extents, Set<String> memberTrackIds) {
    boolean own = notice.party().equals(context.party());
    String id = notice.entity().hex() + "/0";
    boolean enabled = !exclusions.isExcluded(notice, own);
    boolean unanswered = !own && context.flights().inPossibleConflict().contains(notice.entity());
    return new DeclaredArea(
        notice,
        titleOf(notice),
        new ProtectedArea(id, own, volumes, extents, memberTrackIds, enabled, unanswered));
  }

  private AreaTitle titleOf(Notice notice) {
    String label =
        notice.party().equals(context.party()) ? context.label(notice.entity()).orElse(null) : null;
    return new AreaTitle(
        notice.entity().hex(), notice.party(), notice.category(), label, 0, null, false);
  }

  AgreedLineAreas.Watch lineWatch() {
    return new AgreedLineAreas.Watch(
        context.party(),
        context.terms().map(Terms::agreedLines).orElse(List.of()),
        this::titleOf,
        flight ->
            !exclusions.contains(
                new ProximityExclusionStore.Subject(
                    ProximityExclusionStore.Scope.LINE_WARNING, flight)));
  }
}
