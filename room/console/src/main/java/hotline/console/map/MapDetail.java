package hotline.console.map;

import hotline.api.alarm.TodoSection;
import hotline.api.query.IfRecordOpen;
import hotline.api.view.Certainty;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.traffic.FlightCoverage;
import hotline.console.conflict.ConflictText;
import hotline.console.page.PageContext;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides which geometry the map receives. The corridors of a busy hour amount to several
 * megabytes, whereas the map draws only what is selected or near the instant that it shows.
 *
 * <p>The script sends three query parameters: {@code select} is the selection key, {@code ahead} is
 * the number of minutes by which the map looks into the future, and {@code cells=all} asks for the
 * coarse cells of all flights. A malformed value is ignored.
 *
 * @param from the start of the period for which geometry is included
 * @param until the end of that period
 * @param selectedEntities the flights that belong to the selection
 * @param uncertainEntities the flights that are in a possible conflict during the period
 * @param unseenEntities the active flights whose aircraft no feed shows
 * @param alwaysDrawnEntities the flights that are drawn even if they are not selected and have no
 *     aircraft or area on the map
 */
record MapDetail(
    String selection,
    Instant from,
    Instant until,
    boolean allCells,
    Set<String> selectedEntities,
    Set<String> uncertainEntities,
    Set<String> unseenEntities,
    Set<String> alwaysDrawnEntities) {
  /** More routes and coarse areas than this would hide the traffic and each other's labels. */
  static final int ALWAYS_DRAWN_MAX = 24;

  private static final Duration LOOK_BEHIND = Duration.ofMinutes(5);

  /** The map shows 15 minutes ahead, and the script rounds {@code ahead} down to five minutes. */
  private static final Duration LOOK_AHEAD = Duration.ofMinutes(21);

  static MapDetail read(
      PageContext page, List<FlightViews.Conflict> conflicts, List<MessageMarker> messages) {
    String selection = page.request().queryParameter("select");
    String ahead = page.request().queryParameter("ahead");
    Instant shown =
        page.now()
            .plus(Duration.ofMinutes(ahead.matches("[0-9]{1,5}") ? Long.parseLong(ahead) : 0));
    Instant from = shown.minus(LOOK_BEHIND);
    Instant until = shown.plus(LOOK_AHEAD);

    Set<String> selected = new HashSet<>();
    Set<String> uncertain = new HashSet<>();
    FlightShape.entityOf(selection).ifPresent(selected::add);
    for (FlightViews.Conflict conflict : conflicts) {
      if (ConflictText.selectionKey(conflict).equals(selection)) {
        selected.addAll(List.of(conflict.ownEntity(), conflict.otherEntity()));
      }
      if (conflict.certainty() != Certainty.EXACT && conflict.overlapStart().isBefore(until)) {
        uncertain.add(conflict.otherEntity());
      }
    }
    messages.stream()
        .filter(message -> message.key().equals(selection))
        .flatMap(message -> message.flights().stream())
        .forEach(key -> FlightShape.entityOf(key).ifPresent(selected::add));
    if (selection.startsWith("message:")) {
      page.findKeepOut(selection.substring("message:".length()))
          .ifPresent(keepOut -> selected.addAll(KeepOutFigure.affectedEntities(keepOut)));
    }
    boolean allCells = page.request().queryParameter("cells").equals("all");
    return new MapDetail(
        selection,
        from,
        until,
        allCells,
        selected,
        uncertain,
        findUnseen(page),
        selectAlwaysDrawn(page, shown));
  }

  /**
   * Selects the flights that are always drawn, up to the limit. Those of the next 15 minutes have
   * priority; among them, this party's come first, and then those that start earliest.
   */
  private static Set<String> selectAlwaysDrawn(PageContext page, Instant shown) {
    return page.upcomingNotices()
        .filter(flight -> flight.end().isAfter(shown))
        .filter(flight -> flight.start().isBefore(shown.plus(LOOK_AHEAD)))
        .sorted(
            Comparator.comparing(
                    (FlightViews.Notice flight) -> !TodoSection.isImminent(flight.start(), shown))
                .thenComparing(flight -> !flight.own())
                .thenComparing(FlightViews.Notice::start))
        .limit(ALWAYS_DRAWN_MAX)
        .map(FlightViews.Notice::entity)
        .collect(Collectors.toSet());
  }

  boolean isAlwaysDrawn(FlightViews.Notice flight) {
    return alwaysDrawnEntities.contains(flight.entity());
  }

  /** Returns whether the whole route of a flight is needed, because it may not have begun. */
  boolean includesRouteOf(FlightViews.Notice flight) {
    return isAlwaysDrawn(flight) && flight.start().isAfter(from);
  }

  /**
   * Without a source of positions no aircraft is seen, and marking every flight would add nothing.
   */
  private static Set<String> findUnseen(PageContext page) {
    if (page.isReplay()) {
      return Set.of();
    }
    return IfRecordOpen.queryOrEmptyList(() ->
            page.api().traffic().feeds().isEmpty()
                    && !page.api().positions().sharedTraffic().receivesAny()
                ? List.<FlightCoverage.ExpectedFlight>of()
                : page.api().flightAttention().flightCoverage().unseenFlights())
        .stream()
        .map(FlightCoverage.ExpectedFlight::entity)
        .collect(Collectors.toSet());
  }

  boolean isUnseen(FlightViews.Notice flight) {
    return unseenEntities.contains(flight.entity());
  }

  boolean isSelected(FlightViews.Conflict conflict) {
    return ConflictText.selectionKey(conflict).equals(selection);
  }

  boolean isSelected(FlightViews.Notice flight) {
    return selectedEntities.contains(flight.entity());
  }

  boolean overlaps(Instant start, Instant end) {
    return start.isBefore(until) && end.isAfter(from);
  }

  boolean includesCellsOf(FlightViews.Notice flight) {
    return isSelected(flight)
        || isAlwaysDrawn(flight)
        || isOffPlan(flight)
        || isUnseen(flight)
        || uncertainEntities.contains(flight.entity())
        || ((allCells || flight.own()) && overlaps(flight.start(), flight.end()));
  }

  static boolean isOffPlan(FlightViews.Notice flight) {
    return flight.state() == NoticeStatus.NONCONFORMING
        || flight.state() == NoticeStatus.CONTINGENT;
  }
}
