package hotline.console.map;

import hotline.alarms.TitleNames;
import hotline.api.alarm.TodoSection;
import hotline.api.input.Distances;
import hotline.api.view.ConflictState;
import hotline.api.view.FlightViews;
import hotline.api.view.TermsViews;
import hotline.console.conflict.ConflictLevels;
import hotline.console.conflict.ConflictText;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Texts;
import hotline.console.present.FlightText;
import hotline.console.present.LevelText;
import hotline.text.Sentence;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Everything on the map except the traffic, as JSON. The tables contain the same items. As on every
 * page, characters that reverse or hide text are replaced by their visible code points.
 *
 * <p>Every flight is listed, but its geometry is included only as far as {@link MapDetail} asks for
 * it. Times are in milliseconds since 1970, and coordinates are in nanodegrees.
 *
 * @param made the node's current time, or the replayed instant
 * @param notices the flights, soonest first
 * @param left the number of flights that were omitted because there are too many
 * @param leftSoon how many of the omitted flights begin within 15 minutes
 * @param bounds two opposite corners of a box around all flights; empty if there are none
 */
public record MapData(
    long made,
    boolean past,
    List<FlightShape> notices,
    int left,
    long leftSoon,
    List<Long> bounds,
    List<ConflictMarker> conflicts,
    List<MessageMarker> messages,
    List<KeepOutFigure> keepOuts,
    TermsShapes terms) {
  /** The path from which the page's script loads this data. */
  public static final String MAP_DATA_PATH = "map.json";

  static final int NOTICES_MAX = 2_000;
  private static final int CONFLICTS_MAX = 500;

  /**
   * A conflict on the map and on the time bar.
   *
   * @param name its short name, which both parties see
   * @param flights the selection keys of its two flights
   * @param position its latitude and longitude; empty if only coarse areas are known to overlap
   */
  record ConflictMarker(
      String key,
      String name,
      String words,
      String levels,
      long lowFeet,
      long highFeet,
      long start,
      long end,
      List<String> flights,
      List<Long> position,
      String address) {}

  public static MapData of(PageContext page) {
    List<FlightViews.Conflict> conflicts =
        page.activeConflicts()
            .filter(conflict -> conflict.state() != ConflictState.CLEARED)
            .sorted(Comparator.comparing(FlightViews.Conflict::overlapStart))
            .toList();
    List<MessageMarker> messages = MessageMarker.listFor(page);
    MapDetail detail = MapDetail.read(page, conflicts, messages);
    List<FlightViews.Notice> upcoming = page.upcomingNotices().toList();
    List<FlightViews.Notice> flights = limitFlights(page, upcoming, detail);
    Map<String, String> tracks = FlightShape.trackIdsByEntity(page);
    Map<String, FlightViews.Notice> flightsByEntity = new HashMap<>();
    Stream.concat(upcoming.stream(), flights.stream())
        .forEach(flight -> flightsByEntity.put(flight.entity(), flight));
    return new MapData(
        page.now().toEpochMilli(),
        page.isReplay(),
        flights.stream()
            .map(flight -> FlightShape.of(page, flight, detail, tracks.get(flight.entity())))
            .toList(),
        Math.max(0, upcoming.size() - NOTICES_MAX),
        upcoming.stream()
            .skip(NOTICES_MAX)
            .filter(flight -> TodoSection.isImminent(flight.start(), page.now()))
            .count(),
        Outlines.boundingBox(flights),
        Stream.concat(
                conflicts.stream().limit(CONFLICTS_MAX),
                conflicts.stream().skip(CONFLICTS_MAX).filter(detail::isSelected))
            .map(conflict ->
                toConflictMarker(
                    page, conflict, entity -> Optional.ofNullable(flightsByEntity.get(entity))))
            .toList(),
        messages,
        KeepOutFigure.listFor(page),
        TermsShapes.ofCurrentTerms(page));
  }

  /** Returns the first flights, and the selected ones even if they are later or have ended. */
  private static List<FlightViews.Notice> limitFlights(
      PageContext page, List<FlightViews.Notice> upcoming, MapDetail detail) {
    List<FlightViews.Notice> first = upcoming.stream().limit(NOTICES_MAX).toList();
    Stream<FlightViews.Notice> missing =
        detail.selectedEntities().stream()
            .flatMap(entity -> page.findNotice(entity).stream())
            .filter(
                found -> first.stream().noneMatch(each -> each.entity().equals(found.entity())));
    return Stream.concat(first.stream(), missing).toList();
  }

  private static ConflictMarker toConflictMarker(
      PageContext page,
      FlightViews.Conflict conflict,
      Function<String, Optional<FlightViews.Notice>> findFlight) {
    String ownName =
        findFlight
            .apply(conflict.ownEntity())
            .map(FlightText::nameOf)
            .orElse(conflict.ownReference());
    return new ConflictMarker(
        ConflictText.selectionKey(conflict),
        conflict.name(),
        displayText(
            Sentence.displayNameOf("notice.conflict", conflict.certainty()),
            ownName + " × " + TitleNames.flightOf(conflict.otherParty(), conflict.otherReference()),
            Sentence.verbatim(Format.describeClosestApproach(conflict)),
            Sentence.verbatim(
                Format.periodText(conflict.overlapStart(), conflict.overlapEnd(), page.now()))),
        displayText(
            conflict.overlapBand().atStandardPressure()
                ? ConflictLevels.text(conflict, findFlight)
                : new ConflictText(page, conflict).levels().toPlainText()),
        MapFilter.lowestPressureAltitudeFt(conflict.overlapBand()),
        MapFilter.highestPressureAltitudeFt(conflict.overlapBand()),
        conflict.overlapStart().toEpochMilli(),
        conflict.overlapEnd().toEpochMilli(),
        List.of(
            FlightShape.selectionKey(conflict.ownEntity()),
            FlightShape.selectionKey(conflict.otherEntity())),
        toLatLng(conflict.place()),
        page.noticeUrl(conflict.ownEntity()));
  }

  /** Returns the latitude and longitude of a place, or an empty list if it is null. */
  static List<Long> toLatLng(FlightViews.@Nullable Place place) {
    return place == null ? List.of() : List.of(place.latNanodegrees(), place.lngNanodegrees());
  }

  /** Describes an agreed line by its title, width and heights. */
  public static Sentence describeLine(TermsViews.Terms.Line line) {
    FlightViews.Band band = line.band();
    return Sentence.join(
        ", ",
        List.of(
            Html.Text.revealHiddenCharacters(line.title()),
            line.widthMm() == 0
                ? ""
                : Sentence.of("map.wide", Distances.formatSeparation(line.widthMm())),
            band == null ? Sentence.of("condition.any-height") : LevelText.text(band)));
  }

  /** Joins the non-empty parts in the officer's language, and makes hidden characters visible. */
  static String displayText(CharSequence... parts) {
    List<CharSequence> visible =
        Stream.of(parts)
            .<CharSequence>map(
                each -> each instanceof String text ? Html.Text.revealHiddenCharacters(text) : each)
            .toList();
    return Texts.language().format(Sentence.join(", ", visible));
  }

  public byte[] toJson() {
    return JsonMapper.shared().writeValueAsBytes(this);
  }
}
