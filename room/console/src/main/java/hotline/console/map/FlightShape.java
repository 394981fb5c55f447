package hotline.console.map;

import static hotline.console.map.MapData.displayText;

import com.fasterxml.jackson.annotation.JsonInclude;
import hotline.api.query.IfRecordOpen;
import hotline.api.view.ConformanceViews;
import hotline.api.view.FlightViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.console.page.Format;
import hotline.console.page.PageContext;
import hotline.console.present.FlightText;
import hotline.console.present.LevelText;
import hotline.text.Sentence;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A declared flight in {@link MapData}.
 *
 * @param side {@code n}, {@code s} or empty, which selects the party's colour
 * @param offPlan the name of its state if it is not flying as declared; otherwise empty
 * @param unseen the words "not seen" if it is active and no feed shows it; otherwise empty
 * @param alwaysDrawn whether its route or its cells are drawn when it has no aircraft or area on
 *     the map; see {@link MapDetail#ALWAYS_DRAWN_MAX}
 * @param track the id of the track that flies it; null if there is none, and in a replay
 * @param lowFeet the lowest pressure altitude that it may reach
 * @param highFeet the highest pressure altitude that it may reach
 * @param cells the outlines of the coarse cells that contain it, if they were asked for
 * @param blocks the outlines that the other parties know, if it is broad and selected
 * @param seen the position that its party reported after it left its volumes, or null
 */
record FlightShape(
    String key,
    String name,
    boolean own,
    String side,
    String offPlan,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String unseen,
    @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean alwaysDrawn,
    @Nullable String track,
    String words,
    String levels,
    String period,
    long lowFeet,
    long highFeet,
    long start,
    long end,
    List<VolumeShape> volumes,
    List<List<Long>> cells,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<List<Long>> blocks,
    @Nullable Sighting seen,
    String address) {
  private static final String KEY_PREFIX = "flight:";

  /**
   * An exact volume.
   *
   * @param outline its corners, or the centre of a circle. It is empty for a piece of a corridor,
   *     unless the flight is selected.
   * @param path the aircraft's path through the volume; empty if it was declared as an area
   */
  record VolumeShape(
      long start,
      long end,
      List<Long> outline,
      @Nullable Long radiusMm,
      List<MapPath.Waypoint> path) {}

  /** A position, and the time at which the aircraft was there. */
  record Sighting(long at, List<Long> position) {}

  static String selectionKey(String entity) {
    return KEY_PREFIX + entity;
  }

  /** Returns the entity that a selection key names, or empty if it is not the key of a flight. */
  static Optional<String> entityOf(String selectionKey) {
    return Optional.of(selectionKey)
        .filter(key -> key.matches(KEY_PREFIX + "[0-9a-f]{1,64}"))
        .map(key -> key.substring(KEY_PREFIX.length()));
  }

  /** Returns the track that flies each of this party's flights. This is not stored for a replay. */
  static Map<String, String> trackIdsByEntity(PageContext page) {
    Map<String, String> tracks = new HashMap<>();
    if (!page.isReplay()) {
      for (ConformanceViews.Flight flight :
          IfRecordOpen.queryOrEmptyList(() -> page.api().ownAircraft().conformance())) {
        TrafficViews.Aircraft aircraft = flight.aircraft();
        if (aircraft != null) {
          tracks.put(flight.entity(), aircraft.id());
        }
      }
    }
    return tracks;
  }

  static FlightShape of(
      PageContext page, FlightViews.Notice flight, MapDetail detail, @Nullable String track) {
    boolean isWhole = detail.isSelected(flight) || detail.includesRouteOf(flight);
    List<FlightViews.Volume> all = flight.flownVolumes();
    List<Integer> shown =
        IntStream.range(0, all.size())
            .filter(i -> isWhole || detail.overlaps(all.get(i).start(), all.get(i).end()))
            .boxed()
            .toList();
    List<List<MapPath.Waypoint>> lines = shown.isEmpty() ? List.of() : MapPath.waypoints(all);
    List<VolumeShape> volumes =
        shown.stream()
            .map(i -> toVolumeShape(all.get(i), lines.get(i), detail.isSelected(flight)))
            .toList();
    // Reading how a flight was entered takes a query, which the points of a path make unnecessary.
    boolean isLabelled = isWhole || shown.stream().anyMatch(i -> all.get(i).path() == null);
    FlightText text =
        isLabelled
            ? FlightText.of(page, flight)
            : volumes.isEmpty() ? null : FlightText.ofVolumes(page, flight);
    String period =
        text == null
            ? Format.periodText(flight.start(), flight.end(), page.now())
            : Format.periodText(text.start(), text.end(), page.now());
    Sentence state = Sentence.displayNameOf("notice.state", flight.state());
    ConformanceViews.Seen seen = flight.seen();
    return new FlightShape(
        selectionKey(flight.entity()),
        displayText(FlightText.nameOf(flight)),
        flight.own(),
        page.partyStyleCode(flight.party()),
        MapDetail.isOffPlan(flight) ? displayText(state) : "",
        detail.isUnseen(flight) ? displayText(Sentence.of("map.flight.unseen")) : "",
        detail.isAlwaysDrawn(flight),
        track,
        displayText(
            Format.party(flight.party()),
            flight.category(),
            (!flight.own() || FlightText.nameOf(flight).equals(flight.reference()))
                ? ""
                : flight.reference(),
            state,
            Sentence.verbatim(period),
            flight.late() && flight.start().isAfter(page.now())
                ? Sentence.of("flights.remark.late")
                : "",
            flight.volumes().isEmpty() ? Sentence.of("map.somewhere") : ""),
        displayText(text == null ? LevelText.flyable(flight.band()) : text.levelsText()),
        period,
        MapFilter.lowestPressureAltitudeFt(flight.band()),
        MapFilter.highestPressureAltitudeFt(flight.band()),
        flight.start().toEpochMilli(),
        flight.end().toEpochMilli(),
        volumes,
        detail.includesCellsOf(flight) ? Outlines.coarseOutlines(flight) : List.of(),
        flight.broad() != null && detail.isSelected(flight)
            ? Outlines.of(flight.volumes())
            : List.of(),
        seen == null
            ? null
            : new Sighting(seen.at().toEpochMilli(), MapData.toLatLng(seen.place())),
        page.noticeUrl(flight.entity()));
  }

  private static VolumeShape toVolumeShape(
      FlightViews.Volume volume, List<MapPath.Waypoint> path, boolean withOutline) {
    return new VolumeShape(
        volume.start().toEpochMilli(),
        volume.end().toEpochMilli(),
        withOutline || path.isEmpty() ? volume.outlineLatLngNanodegrees() : List.of(),
        volume.radiusMm(),
        path);
  }
}
